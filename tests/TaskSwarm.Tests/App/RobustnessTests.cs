using System.Text.Json.Nodes;
using Shouldly;
using TaskSwarm.App;
using TaskSwarm.Experiments.Robustness;
using TaskSwarm.Kernel.Random;
using Xunit;
using static System.FormattableString;

namespace TaskSwarm.Tests.App;

/// <summary>A dispatcher asks whether a plan will hold. Expected chances are closed forms.</summary>
public sealed class RobustnessTests : CommandLineTest
{
    /// <summary>A kilometre takes a minute: the van is at a after 30, at b after 80, and back after 150.</summary>
    private const string Day = """
        taskswarm: 1
        kind: logistics
        name: day
        duration: 5h
        allocation: { heartbeat: 10min, effort: 0.1 }
        variation: { distribution: normal, travel: 0%, service: 0%, dayJam: 0%, areaJam: 0% }
        depots: { hub: [0km, 0km] }
        vehicles:
          - { name: van, count: 2, depot: hub, speed: 60km/h, shift: [0h, 160min] }
        requests:
          - { name: a, load: { kg: 1 }, delivery: { at: [30km, 0km], window: [0h, 36min], service: 10min } }
          - { name: b, load: { kg: 1 }, delivery: { at: [70km, 0km], window: [0h, 90min] } }
        """;

    private const string Spreads = "variation.travel=20%;variation.service=30%";

    public RobustnessTests() => Write("day.yaml", Day);

    [Theory]
    [Trait("Category", "Long")]
    [InlineData(Spreads, 0.8413, 0.8309, "slow traffic")] // 6 / 6 and 10 / sqrt(36 + 9 + 64) deviations
    [MoreData("variation.dayJam=10%", 0.9772, 0.9234, "slow traffic")] // 6 / 3 and 10 / 7
    [MoreData("variation.areaJam=10%;variation.areaSize=100km", 0.9772, 0.9234, "slow traffic")]
    [MoreData("variation.areaJam=20%", 0.8413, 0.8413, "slow traffic")]
    [InlineData("variation.service=100%;variation.distribution=lognormal", 1, 0.8941, "long stops")]
    [MoreData("variation.notAtHome=30%;variation.notAtHomeDelay=15min", 1, 0.7, "customers not at home")]
    [InlineData("variation.breakdowns=100%;requests[1].load=null", 0.75, 0.5, "breakdowns")] // 40 and 80 of 160
    [MoreData("variation.lateOrders=50%;variation.lateBy=10min", 0.5265, 0.666, "late orders")]
    [MoreData("variation.travelFactor=1.15", 1, 0, "slow traffic")]
    public void The_chances_of_one_tour_agree_with_the_closed_form(string sets, double a, double b, string cause)
    {
        JsonNode plan = Drive(sets, "--days", "2000");

        Chances(plan).Zip([a, b]).ShouldAllBe(
            p => Math.Abs(p.First - p.Second) <= 3 * Math.Sqrt(p.Second * (1 - p.Second) / 2000));
        $"{plan["culprits"]![0]!["cause"]}".ShouldBe(cause);
    }

    [Theory]
    [Trait("Category", "Long")]
    [InlineData("file: on-time.csv", null)]
    [InlineData("file: on-time.csv, central: true", 1.0)]
    public void A_plan_counts_as_made_centrally_if_the_scenario_says_so_whatever_its_name(string plan, double? central)
    {
        Write("on-time.csv", "vehicle,order\nvan-1,a\nvan-1,b\n");
        Write("kept.yaml", Day + $"\nfromPlan: {{ {plan}, asIs: true }}");

        JsonNode run = Json("run", PathOf("kept.yaml"), "--host", "sequential");

        ((double?)run["metrics"]!["planning.central"]).ShouldBe(central);
    }

    [Theory]
    [Trait("Category", "Long")]
    [InlineData("van-1,a\nvan-1,b\n", false)]
    [InlineData("van-1,a\n", true)]
    public void Only_a_plan_that_lacks_orders_is_remarked_on(string rows, bool isRemarkedOn)
    {
        Write("plan.csv", "vehicle,order\n" + rows);

        Output("robustness", PathOf("plan.csv"), "--scenario", PathOf("day.yaml"), "--days", "2", "--renegotiate", "0");

        _error.ToString().Contains("of 2 orders taken over", StringComparison.Ordinal).ShouldBe(isRemarkedOn);
    }

    [Fact]
    public void The_labels_of_risky_stops_that_lie_together_do_not_cover_each_other()
    {
        string neighbours = string.Join(';', Enumerable.Range(1, 3).Select(
            k => Invariant($"requests[]={{name: b{k}, delivery: {{at: [70km, {k}m], window: [0h, 90min]}}}}")));

        Drive($"variation.travelFactor=1.15;{neighbours}", "--days", "10", "--out", PathOf("risk.html"));

        // All four are at one pixel, and their letters are 13 high.
        double[] lines = [.. File.ReadLines(PathOf("risk.html"))
            .Where(line => line.StartsWith("<text x=", StringComparison.Ordinal))
            .Select(line => Number(line.Split('\'')[3])).Order()];
        lines.Length.ShouldBe(4);
        lines.Zip(lines.Skip(1), (above, below) => below - above).ShouldAllBe(gap => gap > 13);
    }

    [Fact]
    [Trait("Category", "Long")]
    public void Overtime_and_the_range_for_the_customer_are_quantiles_of_the_sums()
    {
        JsonNode plan = Drive(Spreads, "--days", "2000");

        ((double)plan["overtimeMinutes"]!["p95"]!).ShouldBe((1.645 * Math.Sqrt(305)) - 10, 2.5);
        plan["stops"]![1]!["range"]!.AsArray().Select(Minutes).ShouldBe([62.8, 97.2], 1.5);
    }

    [Fact]
    [Trait("Category", "Long")]
    public void No_late_day_in_a_hundred_leaves_a_doubt_of_almost_four_percent() =>
        ((double)Drive("seed=1", "--days", "100")["stops"]![0]!["interval"]![0]!).ShouldBe(100 / 103.8415, 1e-5);

    [Fact]
    [Trait("Category", "Long")]
    public void The_days_depend_on_their_own_seed_and_neither_on_threads_nor_on_that_of_the_plan()
    {
        string Of(string sets, params string[] options) => $"{Drive(sets, ["--days", "90", .. options])["lateStops"]}";

        Of(Spreads + ";seed=7", "--workers", "3").ShouldBe(Of(Spreads, "--workers", "1"));
        Of(Spreads, "--seed", "2").ShouldNotBe(Of(Spreads));
    }

    [Fact]
    [Trait("Category", "Long")]
    public void The_worst_day_opens_as_a_run_with_its_cost_and_verifies()
    {
        const string Sets = Spreads + ";vehicles[0].costPerHour=30;variation.breakdowns=20%;variation.notAtHome=20%";
        JsonNode worst = Drive(Sets, "--days", "50")["worstDay"]!;

        JsonNode run = Json(["robustness", PathOf("day.yaml"), .. Set(Sets), "--day", $"{worst["day"]}"]);

        ((double)run["metrics"]!["cost.total"]!).ShouldBe((double)worst["cost"]!, 1e-3);
        ((int)run["metrics"]!["stops.late"]!).ShouldBe(2);
        Output("replay", "last", "--verify").ShouldContain("is genuine");
    }

    [Theory]
    [Trait("Category", "Long")]
    [InlineData("vehicle,what,order,departure\nvan-1,start,,00:04\nvan-1,,a,\nvan-1,break,,\nvan-1,,b,", 34, 89)]
    [InlineData("vehicle,order\nvan-1,a\nvan-1,b", 30, 85)]
    [InlineData("""
        { "routes": [{ "vehicle": 0, "description": "van-1", "steps": [{ "type": "start", "arrival": 120 },
          { "type": "job", "id": 1, "description": "a" }, { "type": "job", "id": 2, "description": "b" }] }] }
        """, 32, 87)]
    public void A_plan_of_somebody_else_is_driven_from_its_own_departure(string text, double a, double b)
    {
        JsonNode report = Json(
            "robustness", Write("plan.csv", text), "--scenario", PathOf("day.yaml"), "--days", "1", "--set",
            "vehicles[0].breaks=[{ window: [35min, 50min], duration: 5min }]");

        report["plans"]![0]!["stops"]!.AsArray().Select(stop => Minutes(stop!["planned"])).ShouldBe([a, b]);
    }

    [Theory]
    [InlineData(",a,,;end,,,;start,,,01:10;break,,01:10,01:40;,b,,", "[1h, 2h]", 183)] // 33 + 10 + 33 + 30 + 77
    [InlineData("break,,00:20,00:50;,b,,", "[20min, 2h]", 107)]
    [InlineData(",a,00:30,00:40;break,,01:00,01:30;,b,,", "[1h, 2h]", 117)]
    public void A_break_in_the_depot_or_on_the_road_delays_the_next_stop_by_its_length(string rows, string at, int b)
    {
        string sheet = $"vehicle,what,order,arrival,departure;start,,,00:00;{rows}"
            .Replace(";", "\nvan-1,", StringComparison.Ordinal);
        string sets = $"variation.travelFactor=1.1;vehicles[0].breaks=[{{ window: {at}, duration: 30min }}]";

        JsonNode plan = Json(
            ["robustness", Write("plan.csv", sheet), "--scenario", PathOf("day.yaml"), "--days", "1", .. Set(sets)]);

        Minutes(plan["plans"]![0]!["stops"]!.AsArray()[^1]!["range"]![0]).ShouldBe(b);
    }

    [Fact]
    public void Who_misses_a_daily_window_is_late_and_does_not_wait_for_the_next_day() => Chances(Drive(
        "days=2;duration=2d;requests[1].delivery.daily=true;variation.travelFactor=1.15", "--days", "1"))
        .ShouldBe([1, 0]);

    [Fact]
    public void Two_orders_at_one_door_lose_the_time_for_an_absent_customer_once() => ((double)Drive(
        "requests[1].delivery.at=[30km, 0km];variation.notAtHome=100%;vehicles[0].costPerHour=60", "--days", "1")
        ["cost"]!["mean"]!).ShouldBe(60 + 70 + 10, 1e-3);

    [Fact]
    [Trait("Category", "Long")]
    public void A_run_with_a_breakdown_is_rated_by_its_plan_and_not_by_the_rescue()
    {
        Output("run", PathOf("day.yaml"), "--set", "faults=[{ at: 55min, crash: van-1, permanent: true }]");

        ((double)Json("robustness", "last", "--days", "1")["plans"]![0]!["plannedCost"]!).ShouldBe(140);
    }

    [Fact]
    [Trait("Category", "Long")]
    public void A_long_service_that_begins_in_time_is_not_late() =>
        Output(["run", PathOf("day.yaml"), .. Set("variation.day=1;variation.serviceFactor=1.9"), "--strict"])
            .ShouldNotContain("order late");

    [Fact]
    [Trait("Category", "Long")]
    [Trait("Category", "Exhaustive")]
    public void Slack_yields_to_the_longest_duty()
    {
        OnTime("variation.travel=20%;cancelled[]=b;vehicles[0].maxDuty=72min;requests[0].delivery.window=[1h, 1h]")
            .ShouldContain("NOT reached");

        Json("robustness", "last", "--days", "1")["plans"]![0]!["findings"]!.AsArray().ShouldBeEmpty();
    }

    [Fact]
    [Trait("Category", "Long")]
    public void A_plan_does_not_become_the_best_by_leaving_an_order_out()
    {
        string half = Write("half.csv", "vehicle,order\nvan-1,a");
        string apart = Write("apart.csv", "vehicle,order\nvan-1,a\nvan-2,b");

        string text = Output(["robustness", PathOf("day.yaml"), half, apart, .. Set(Spreads), "--renegotiate", "0"]);

        text.ShouldContain("half.csv leaves out 1 order: b");
        text.ShouldContain($"Best: {apart}, unless");
    }

    /// <summary>After 30 minutes the first driver learns at a that b is out of reach until minute 110. The idle van can
    /// then be there by minute 100, and no sooner.</summary>
    [Theory]
    [InlineData("105min", 1)]
    [InlineData("90min", 0)]
    public void Renegotiating_sends_the_idle_van_to_a_visit_that_the_other_would_miss(string closes, int savedStops)
    {
        string sets = "requests[1].load=null;variation.serviceFactor=4;vehicles[0].shift=[0h, 4h];"
            + $"requests[1].delivery.window=[0h, {closes}]";

        JsonNode saved = Json(["robustness", PathOf("day.yaml"), .. Set(sets), "--days", "2"])["plans"]![0]!;

        ((double)saved["renegotiationSaves"]!["lateStops"]!["mean"]!).ShouldBe(savedStops);
    }

    [Fact]
    public void A_visit_that_renegotiation_gives_up_is_named_beside_the_cost_that_this_saves() => Output(
        ["robustness", PathOf("day.yaml"), "--days", "2",
            .. Set("vehicles[0].count=1;requests[1].load=null;variation.serviceFactor=3")])
        .ShouldContain("but 1 of its late stops a day are not served at all");

    [Fact]
    [Trait("Category", "Long")]
    public void The_sheet_has_the_chances_and_the_page_keeps_names_as_text()
    {
        Drive("requests[0].delivery.address=<script>", "--out", PathOf("risk.csv"), "--out", PathOf("risk.html"));

        File.ReadLines(PathOf("risk.csv")).ElementAt(3).ShouldEndWith(",1.0,01:20,01:20");
        File.ReadAllText(PathOf("risk.html")).ShouldSatisfyAllConditions(
            page => page.ShouldContain("<title>b: 100 %</title>"), page => page.ShouldNotContain("<script>"));
    }

    [Fact]
    [Trait("Category", "Long")]
    public void Slack_takes_a_second_van_where_only_that_is_in_time_and_says_its_price()
    {
        // In one tour b has 10 minutes for a deviation of 11, alone 20 for 7.
        string text = OnTime("variation.travel=10%;variation.service=100%");

        text.ShouldContain("slack costs +42.9 %: 200 for 2 orders with 2 vehicles, against 140");
        Chances(Json("robustness", "last")["plans"]![0]!).ShouldAllBe(chance => chance >= 0.95);
        Output("replay", "last", "--verify").ShouldContain("is genuine");
    }

    [Fact]
    [Trait("Category", "Long")]
    public void A_paid_driver_leaves_just_as_much_earlier_as_the_window_needs()
    {
        OnTime("variation.travel=20%;cancelled[]=b;vehicles[0].costPerHour=60;requests[0].delivery.window=[1h, 1h]");

        // 60 km and 70 minutes, and 1.65 to 2.2 deviations of 6 minutes at the door.
        ((double)Json("robustness", "last")["plans"]![0]!["plannedCost"]!).ShouldBeInRange(139.9, 143.2);
    }

    [Fact]
    [Trait("Category", "Long")]
    public void A_stop_that_no_plan_can_reach_often_enough_is_still_served_and_named_first()
    {
        string text = OnTime("variation.travel=15%");

        text.ShouldStartWith("--on-time 95 % is NOT reached for 1 stop on 1,000 simulated days: a ");
        text.ShouldContain("2 of 2 done");
    }

    /// <summary>The ride to a takes 30 min, and so is too long whenever the traffic is 3 % slower.</summary>
    [Fact]
    [Trait("Category", "Long")]
    public void A_ride_that_gets_too_long_is_named_as_the_cause() =>
        Drive("variation.travel=20%;requests[0].maxRide=31min;requests[0].delivery.window=[0h, 2h]", "--days", "50")
            ["culprits"]![0]!["cause"]!.ToString().ShouldBe("rides beyond maxRide");

    /// <summary>Each order fills a van. The second leaves the dock after 10 min, too late for its order.</summary>
    [Fact]
    [Trait("Category", "Long")]
    public void Slack_that_a_queue_defeats_names_the_dock() => OnTime(
        "places={ hub: { capacity: 1, loading: 5min } };vehicles[0].capacity={ kg: 1 };requests[1].delivery="
        + "{ at: [-30km, 0km], window: [0h, 36min] }").ShouldContain("vehicles queue at hub");

    /// <summary>Only the van that is loaded first has slack at the school, 14 min away. The other reaches the bakery
    /// after 30 of its 50 min.</summary>
    [Theory]
    [Trait("Category", "Long")]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(3)]
    public void A_plan_with_slack_gives_the_first_turn_at_the_dock_to_the_tighter_tour(int seed)
    {
        string file = Write("dock.yaml", Invariant($$"""
            taskswarm: 1
            kind: logistics
            name: dock
            seed: {{seed}}
            duration: 20h
            depots: { hub: [0km, 0km] }
            vehicles: [{ name: van, count: 2, depot: hub, speed: 60km/h, shift: 08:00-16:00 }]
            places: { hub: { capacity: 1, loading: 10min } }
            requests:
              - { name: bakery, delivery: { at: [10km, 0km], window: 08:00-08:50, service: 15min } }
              - { name: school, delivery: { at: [10km, 10km], window: 08:00-08:35, service: 15min } }
            """));

        Output(["run", file, "--on-time", "95%", "--host", "sequential"]).ShouldStartWith("--on-time 95 % holds");
    }

    [Theory]
    [Trait("Category", "Long")]
    [InlineData(0)]
    [InlineData(14)]
    public void A_log_of_stops_by_day_or_night_gives_back_the_variation_that_made_it(int hours)
    {
        var random = new RandomStream(1, 1);
        List<string> rows = ["Date;Van;ETA;Actual Arrival;Planned departure;Actual departure;Status"];
        string Clock(double minutes) => Invariant($@"{TimeSpan.FromMinutes(minutes + (60 * hours)):hh\:mm\:ss}");
        for (int day = 0; day < 200; day++)
        {
            (double jam, double now) = (1.2 * (1 + (0.1 * random.NextNormal())), 480);
            for (int stop = 1; stop <= 10; stop++)
            {
                double arrival = now + (20 * jam * (1 + (0.15 * random.NextNormal())));
                now = arrival + (10 * (1 + (0.25 * random.NextNormal())));
                rows.Add(
                    $"d{day};v;{Clock(470 + (30 * stop))};{Clock(arrival)};{Clock(480 + (30 * stop))};{Clock(now)};"
                    + (stop == 3 ? "not at home" : "done"));
            }
        }

        var fitted = new VariationFit(Write("stops.csv", string.Join('\n', rows)), new())
            .Read().Select(set => set.TrimEnd('%').Split('=')).ToDictionary(set => set[0][10..], set => Number(set[1]));

        new[] { fitted["travel"], fitted["dayJam"], fitted["service"], fitted["notAtHome"],
            50 * fitted["travelFactor"] }
            .ShouldBe([15, 10, 25, 10, 60], 1.5);
    }

    [Fact]
    [Trait("Category", "Long")]
    public void Clocks_that_are_rounded_to_minutes_add_no_spread()
    {
        // Trips of two to four minutes vary by a tenth, and stays of three minutes by a fifth.
        var random = new Random(1);
        double Varied(double time, double spread) =>
            time * (1 + (spread * Math.Sqrt(12) * (random.NextDouble() - 0.5)));
        static string Clock(double seconds) => Invariant($"{TimeSpan.FromMinutes(Math.Round(seconds / 60)):hh\\:mm}");
        List<string> rows = ["date,van,eta,ata,etd,atd"];
        for (int van = 0; van < 200; van++)
        {
            double planned = 28_800;
            double actual = planned;
            for (int stop = 0; stop < 40; stop++)
            {
                double trip = 120 + (120 * random.NextDouble());
                string arrivals = $"{Clock(planned += trip)},{Clock(actual += Varied(trip, 0.1))}";
                rows.Add(Invariant($"d,v{van},{arrivals},{Clock(planned += 180)},{Clock(actual += Varied(180, 0.2))}"));
            }
        }

        var fitted = new VariationFit(Write("stops.csv", string.Join('\n', rows)), new())
            .Read().Select(set => set.TrimEnd('%').Split('=')).ToDictionary(set => set[0][10..], set => Number(set[1]));

        new[] { fitted["travel"], fitted["service"] }.ShouldBe([10, 20], 1);
    }

    [Fact]
    public void Jams_that_two_areas_do_not_share_are_no_jams_of_the_day()
    {
        // Trips of ten minutes take 8 or 12, in all four combinations of the areas.
        IEnumerable<string> rows =
            from day in Enumerable.Range(0, 8)
            from area in Enumerable.Range(0, 2)
            from stop in Enumerable.Range(0, 3)
            select Invariant(
                $"d{day},v{area},08:{10 * stop:00},08:{(8 + (4 * (day >> area & 1))) * stop:00},5{area},9");

        new VariationFit(Write("stops.csv", string.Join('\n', rows.Prepend("date,van,eta,ata,lat,lon"))), new()).Read()
            .Where(set => set.Contains("Jam", StringComparison.Ordinal))
            .ShouldBe(["variation.areaJam=20%", "variation.dayJam=0%"]);
    }

    [Theory]
    [InlineData("--scenario", "robustness", "plan.csv")]
    [InlineData("robustness: unknown option \"--force\"", "robustness", "day.yaml", "--force")]
    [InlineData("expected a share from 50% to 99.9%", "run", "day.yaml", "--on-time", "100%")]
    [InlineData("--column actual_arrival=COLUMN", "robustness", "day.yaml", "--fit", "plan.csv")]
    public void A_wrong_command_gets_its_remedy(string remedy, params string[] words)
    {
        Write("plan.csv", "vehicle,order,arrival\nvan-1,a,08:00");

        Call(Shipped.Catalog, [.. words.Select(word => File.Exists(PathOf(word)) ? PathOf(word) : word)])
            .ShouldBe(ExitCode.Usage);
        _error.ToString().ShouldContain(remedy);
    }

    private static double Number(string text) => double.Parse(text, System.Globalization.CultureInfo.InvariantCulture);

    private static double Minutes(JsonNode? clock) =>
        $"{clock}".Split(':').Zip([60, 1, 1.0 / 60], (part, minutes) => Number(part) * minutes).Sum();

    private static IEnumerable<double> Chances(JsonNode plan) =>
        plan["stops"]!.AsArray().Select(stop => (double)stop!["onTime"]!);

    private static IEnumerable<string> Set(string sets) => sets.Split(';').SelectMany(set => new[] { "--set", set });

    private string OnTime(string sets) =>
        Output(["run", PathOf("day.yaml"), .. Set(sets), "--on-time", "95%", "--host", "sequential"]);

    private JsonNode Drive(string sets, params string[] options) =>
        Json(["robustness", PathOf("day.yaml"), .. Set(sets), "--renegotiate", "0", .. options])["plans"]![0]!;

    private string PathOf(string file) => Path.Combine(_folder, file);

    private string Write(string file, string text)
    {
        File.WriteAllText(PathOf(file), text);
        return PathOf(file);
    }

    private JsonNode Json(params string[] args) => JsonNode.Parse(Output([.. args, "--format", "json"]))!;

    private string Output(params string[] args)
    {
        _out.GetStringBuilder().Clear();
        Call(Shipped.Catalog, [.. args, "--store", PathOf("runs.db")]).ShouldBe(ExitCode.Done, _error.ToString());
        return _out.ToString();
    }
}
