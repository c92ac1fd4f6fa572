using System.Text.Json.Nodes;
using Shouldly;
using TaskSwarm.App;
using TaskSwarm.App.Fleets;
using TaskSwarm.Experiments.Fleets;
using TaskSwarm.Kernel.Faults;
using TaskSwarm.Kernel.Random;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Logistics;
using TaskSwarm.Logistics.Days;
using Xunit;

namespace TaskSwarm.Tests.App;

public sealed class FleetDayTests : FleetCommandTest
{
    /// <summary>A Friday, a Monday and a Tuesday, with 20, 40 and 60 km. Only the truck can carry the piano.</summary>
    internal const string Week = Head + """
        start: 2026-03-06
        days: 5
        duration: 5d
        requests:
          - { name: a, delivery: { at: [10km, 0km], window: [2026-03-06 08:00, 2026-03-06 16:00] } }
          - { name: b, delivery: { at: [10km, 0km], window: [2026-03-06 08:00, 2026-03-06 16:00] } }
          - { name: c, delivery: { at: [20km, 0km], window: [2026-03-09 08:00, 2026-03-09 16:00] } }
          - { name: d, delivery: { at: [20km, 0km], window: [2026-03-09 08:00, 2026-03-09 16:00] } }
          - { name: e, delivery: { at: [30km, 0km], window: [2026-03-10 08:00, 2026-03-10 16:00] } }
          - { name: piano, load: { kg: 300 },
              delivery: { at: [30km, 0km], window: [2026-03-10 08:00, 2026-03-10 16:00] } }
        """;

    private const string Head = """
        taskswarm: 1
        kind: logistics
        name: town
        allocation: { heartbeat: 30min, effort: 0.01 }
        depots: { hub: [0km, 0km] }
        vehicles:
          - { name: van, depot: hub, speed: 60km/h, capacity: { kg: 100 }, shift: 08:00-18:00, costPerDay: 50 }
          - { name: truck, depot: hub, speed: 60km/h, capacity: { kg: 900 }, shift: 08:00-18:00, costPerDay: 200 }

        """;

    private const string Day = Head + """
        duration: 20h
        requests:
          - { name: a, delivery: { at: [1km, 0km] } }
          - { name: b, delivery: { at: [2km, 1km] } }
          - { name: c, delivery: { at: [3km, 0km] } }
          - { name: d, delivery: { at: [4km, 2km] } }

        """;

    [Theory]
    [Trait("Category", "Long")]
    [InlineData("3")]
    [InlineData("4")]
    public void Each_date_counts_once_and_an_unserved_order_is_not_on_time(string days)
    {
        JsonNode report = Json("sweep", Write("week.yaml", Week), "--set", "vehicles[1].count=0,1", "--days", days);

        JsonNode van = report["days"]!["fleets"]![0]!;
        Mean(van, "onTime").ShouldBe(5.0 / 6, 1e-9);
        Mean(van, "costPerDay").ShouldBe(50 + 40, 1e-3);
        Mean(van, "costPerOrder").ShouldBe(270.0 / 5, 1e-3);
        Mean(van, "costDifference").ShouldBe(-200, 1e-3);

        // A deviation of 20 km, and Student's 4.303 for three dates.
        ((double)van["costPerDay"]!["high"]!).ShouldBe(90 + (4.303 * 20 / Math.Sqrt(3)), 0.01);
        $"{van["worstDay"]!["date"]}".ShouldBe("2026-03-10");
        $"{report["days"]!["verdict"]}".ShouldStartWith("The days do not decide");
    }

    [Fact]
    [Trait("Category", "Long")]
    public void The_cheapest_fleet_that_meets_the_level_is_named()
    {
        string report = Do(
            ExitCode.Done, "sweep", Write("day.yaml", Day), "--set", "vehicles[1].count=1,0", "--days", "10",
            "--service-level", "80%", "--format", "markdown");

        report.ShouldContain("1 × van + 0 × truck is the cheapest fleet with at least 80 % of the orders on time.");
        report.ShouldContain("resampled from one day of 4 orders");
        report.ShouldNotContain("audit");
        report.ShouldNotContain("Open the worst day");
        report.ShouldNotContain("daily costs");
    }

    [Theory]
    [InlineData("vehicles[1].count", "0 × drone + 9 others")]
    [InlineData("vehicles[0].count vehicles[1].count", "2 × van + 0 × drone + 7 others")]
    [InlineData("vehicles[0].count balance", "own name")]
    [InlineData("", "own name")]
    public void A_fleet_of_many_groups_is_named_by_the_counts_that_are_set(string paths, string label) => FleetLabel.Of(
        new("own name", new()) { NamedPaths = paths.Split(' ', StringSplitOptions.RemoveEmptyEntries) },
        [("van", 2), ("drone", 0), ("bike", 3), ("truck", 4)]).ShouldBe(label);

    [Fact]
    [Trait("Category", "Long")]
    public void The_cheapest_of_the_punctual_is_the_reference_and_the_next_cheaper_shows_its_worst_day()
    {
        string report = Do(
            ExitCode.Done, "sweep", Write("week.yaml", Week), "--set", "vehicles[1].count=2,1,0", "--days", "3");

        report.ShouldContain("Against 1 × van + 1 × truck");
        report.ShouldContain("Open the worst day of 1 × van + 0 × truck, 2026-03-10");
        report.ShouldNotContain("Open the worst day of 1 × van + 1 × truck");
    }

    [Theory]
    [Trait("Category", "Long")]
    [InlineData("1,0", "2 10")]
    [InlineData("0,1", "8 8")]
    public void All_fleets_load_where_the_first_does(string vans, string kilometres)
    {
        string file = Write("day.yaml", Head + """
            duration: 20h
            start: 2026-03-06
            requests:
              - { name: e, load: { kg: 1 }, delivery: { at: [1km, 0km], window: [2026-03-06 08:00, 2026-03-06 16:00] } }
            """);

        string[] rows = Do(
            ExitCode.Done, "sweep", file, "--set", "depots.east=[5km, 0km]", "--set", "vehicles[1].depot=east", "--set",
            "vehicles[0].count=" + vans, "--days", "1", "--format", "csv").Trim().Split('\n');

        string[] titles = rows[0].Trim().Split(',');
        Index distance = ^(titles.Length - Array.IndexOf(titles, "distance.km"));
        string.Join(' ', rows[1..].Select(row => row.Trim().Split(',')[distance])).ShouldBe(kilometres);
    }

    [Fact]
    [Trait("Category", "Long")]
    public void Tables_that_list_the_same_vehicles_in_another_order_cost_the_same()
    {
        const string Titles = "vehicle,start,max_kg\n";
        const string West = "west van,\"48.15, 11.5\",90\n";
        const string East = "east van,\"48.15, 11.7\",90\n";

        string[] rows = Do(
            ExitCode.Done, "compare", Write("o.csv", "order,lat,lon,kg,date\na,48.1,11.5,5,2026-03-06"), "--vehicles",
            Write("one.csv", Titles + West + East), Write("two.csv", Titles + East + West), "--days", "1", "--format",
            "csv").Trim().Split('\n');

        int cost = Array.IndexOf(rows[0].Trim().Split(','), "cost.total");
        rows[2].Split(',')[cost].ShouldBe(rows[1].Split(',')[cost]);
    }

    [Fact]
    [Trait("Category", "Long")]
    public void What_makes_tables_of_vehicles_unequal_follows_the_verdict()
    {
        const string Owned = "vehicle,start,max_kg,cost_per_day\nvan,\"48.15, 11.55\",90,70";
        string[] compare =
        [
            "compare", Write("o.csv", "order,lat,lon,kg,date\na,48.1,11.5,5,2026-03-06\nb,48.1,11.6,5,2026-03-09"),
            "--vehicles", Write("owned.csv", Owned),
            Write("leased.csv", "vehicle,start,max_kg,lease_per_month\nvan,\"48.2, 11.55\",90,900"),
            "--days", "2", "--effort", "0.01", "--format", "markdown",
        ];
        string[] kept = [.. compare, "--results", Path.Combine(_folder, "runs.jsonl")];

        string[] paragraphs = Do(ExitCode.Done, kept).Split("\n\n");

        paragraphs[2].ShouldStartWith("The loads lie at other places for leased.csv than for owned.csv");
        paragraphs[3].ShouldStartWith("Some fleets have daily costs, but not leased.csv,");
        paragraphs[4].ShouldStartWith("Assumptions about leased.csv could");
        $"{_error}".ShouldNotContain("warning: date");
        Do(ExitCode.Done, [.. compare, "--depot", "48.15,11.55"]).ShouldNotContain("The loads lie");
        Write("owned.csv", Owned + "0");
        Do(ExitCode.Usage, kept).ShouldContain("one of the input files was changed");
    }

    [Fact]
    public void A_fleet_that_was_always_late_may_be_on_time_on_other_days()
    {
        ConfidenceInterval share = RatioEstimate.Of(new double[20], [.. Enumerable.Repeat(2.0, 20)]).AsShare();

        // Poisson's upper limit for no event is 3.689, here of 40 orders.
        share.High.ShouldBe(3.689 / 40, 1e-4);
    }

    [Theory]
    [InlineData(4, 19)]
    [InlineData(3, 25)]
    [InlineData(1, 74)]
    public void A_fleet_that_is_never_late_needs_19_days_and_74_orders_to_show_95_percent(double orders, int days)
    {
        double[] all = [.. Enumerable.Repeat(orders, days)];

        RatioEstimate.Of(all, all).AsShare().Low.ShouldBeGreaterThan(0.95);
        RatioEstimate.Of(all[1..], all[1..]).AsShare().Low.ShouldBeLessThan(0.95);
    }

    [Fact]
    [Trait("Category", "Long")]
    public void A_lone_van_that_may_break_down_is_allowed_an_unseen_day_that_loses_half()
    {
        JsonNode report = Json(
            "sweep", Write("day.yaml", Day + "variation: { breakdowns: 0.1% }"), "--set", "vehicles[1].count=0,1",
            "--days", "10");

        double Low(int fleet) => (double)report["days"]!["fleets"]![fleet]!["onTime"]!["low"]!;
        Low(0).ShouldBe(1 - (3.689 * 0.5 / 10), 0.002);
        Low(1).ShouldBeGreaterThan(0.85);
    }

    [Fact]
    [Trait("Category", "Long")]
    public void At_least_90_of_100_intervals_hold_the_mean_of_the_simulated_days_that_they_are_drawn_from()
    {
        string file = Write("small.yaml", """
            taskswarm: 1
            kind: logistics
            name: small
            duration: 8h
            depots: { hub: [0km, 0km] }
            vehicles: [{ name: van, depot: hub, speed: 30km/h, shift: [0h, 6h] }]
            arrivals: { every: 20min, during: [0h, 4h], area: { centre: [0km, 0km], radius: 6km }, load: { kg: 5 },
                        within: 90min, service: 5min, expected: false }
            allocation: { heartbeat: 10min }
            reauction: { enabled: false }
            variation: { breakdowns: 5%, repair: 3h }
            """);
        JsonNode[] days =
            [.. Json("compare", file, "--days", "200")["runs"]!.AsArray().Select(run => run!["metrics"]!)];
        var random = new RandomStream(1, 1);
        JsonNode[] Month() => [.. Enumerable.Range(0, 30).Select(_ => days[(int)(random.NextDouble() * days.Length)])];
        static double[] Of(JsonNode[] some, string metric) => Array.ConvertAll(some, day => (double?)day[metric] ?? 0);
        static ConfidenceInterval OfLoneVan(RatioEstimate share) =>
            (share with { UnseenLoss = RatioEstimate.LoneBreakdownLoss }).AsShare();
        int Held(string part, string whole, Func<RatioEstimate, ConfidenceInterval> intervalOf)
        {
            double mean = Of(days, part).Sum() / Of(days, whole).Sum();
            return Enumerable.Range(0, 100).Select(_ => Month())
                .Select(month => intervalOf(RatioEstimate.Of(Of(month, part), Of(month, whole))))
                .Count(interval => interval.Low <= mean && mean <= interval.High);
        }

        Of(days, SampledDays.OnTime).Sum().ShouldBeLessThan(Of(days, SampledDays.Orders).Sum());
        Held(SampledDays.OnTime, SampledDays.Orders, OfLoneVan).ShouldBeGreaterThanOrEqualTo(90);
        Held(SampledDays.Cost, SampledDays.Served, cost => cost.AsMean()).ShouldBeGreaterThanOrEqualTo(90);
    }

    [Fact]
    [Trait("Category", "Long")]
    public void The_command_of_the_worst_day_repeats_it_from_tables_whose_ids_repeat()
    {
        const string Near = "vehicle,start,cost_per_day\nvan,\"48.15, 11.55\",70\n";
        string orders = Write("my orders.csv", """
            order_id,lat,lon,delivery_date
            1,48.1,11.5,2026-03-06
            2,48.2,11.5,2026-03-06
            1,48.1,11.6,2026-03-09
            """);

        JsonNode report = Json(
            "compare", orders, "--vehicles", Write("near.csv", Near), Write("far.csv", Near + "far,\"48.4, 11.9\",5"),
            "--days", "2", "--effort", "0.01");

        JsonNode far = report["days"]!["fleets"]![1]!;
        Mean(far, "costDifference").ShouldBe(5, 1e-6);
        $"{RunWorstDay(far)["digest"]}".ShouldBe($"{report["runs"]![2]!["digest"]}");
    }

    [Fact]
    public void A_van_breaks_down_at_the_same_times_in_fleets_of_any_size()
    {
        const string Faults =
            "variation: { day: 3, breakdowns: 100% }\nfaults: [{ mtbf: 2h, mttr: 9min, agents: van-* }]";
        static Fault.Crash[] OfFirstVan(int count) =>
        [
            .. Load(Day + Faults, "sampleDay=3", $"vehicles[0].count={count}").Faults.OfType<Fault.Crash>()
                .Where(crash => crash.Agent.Index == 1),
        ];

        OfFirstVan(1).Length.ShouldBeGreaterThan(2);
        OfFirstVan(2).ShouldBe(OfFirstVan(1));
        OfFirstVan(10).ShouldBe(OfFirstVan(1));
    }

    [Fact]
    public void The_faults_of_absent_vehicles_are_left_out_but_a_misspelt_name_is_refused()
    {
        const string None = "vehicles[1].count=0";

        Load(Day + "faults: [{ at: 1h, crash: [truck-2, van] }]", None).Faults.Count.ShouldBe(1);
        Do(ExitCode.Usage, "sweep", Write("a.yaml", Day + "faults: [{ at: 1h, crash: truk }]"), "--set", None)
            .ShouldContain("no agent is called");
    }

    [Fact]
    [Trait("Category", "Long")]
    public void Resampled_days_have_as_many_orders_on_average_and_no_two_at_one_door()
    {
        IReadOnlyList<RequestDeclaration>[] days =
        [
            .. from day in Enumerable.Range(1, 100)
               select ((DaySimulationBuilder)Load(Day, $"sampleDay={day}").Days!).Sections.Requests!,
        ];

        days.Average(day => day.Count).ShouldBe(4, tolerance: 0.6);
        days.Max(day => day.Count).ShouldBeGreaterThan(6);
        days.ShouldAllBe(day => day.DistinctBy(order => order.Delivery!.At).Count() == day.Count);
    }

    [Fact]
    [Trait("Category", "Long")]
    public void Resampled_orders_keep_their_rows_of_a_matrix()
    {
        IEnumerable<int> places = Enumerable.Range(0, 5);
        string rows =
            string.Join(',', places.Select(a => $"[{string.Join(',', places.Select(b => a == b ? 0 : 1000))}]"));
        string matrix = Write("ways.json", $$"""{ "durations": [{{rows}}], "distances": [{{rows}}] }""");

        JsonNode report = Json("compare", Write("day.yaml", Day), "--matrix", matrix, "--days", "6");

        foreach (JsonNode metrics in report["runs"]!.AsArray().Select(run => run!["metrics"]!))
        {
            ((double)metrics["distance.km"]!).ShouldBe(1 + Math.Min(4, (double)metrics["requests.total"]!), 1e-6);
        }
    }

    [Theory]
    [InlineData(0.03, 10)]
    [InlineData(0.1, 25)]
    [InlineData(0.5, 1)]
    public void The_interval_of_a_share_holds_its_mean_although_bad_days_are_rare(double chance, int lost)
    {
        var random = new RandomStream(1, 1);
        double[] orders = [.. Enumerable.Repeat(50.0, 30)];
        double mean = 1 - (chance * lost / 50);
        int held = 0;
        for (int repetition = 0; repetition < 1000; repetition++)
        {
            double[] onTime = Array.ConvertAll(orders, all => random.NextDouble() < chance ? all - lost : all);
            ConfidenceInterval share = RatioEstimate.Of(onTime, orders).AsShare();
            held += share.Low <= mean && mean <= share.High ? 1 : 0;
        }

        held.ShouldBeGreaterThan(930);
    }

    [Fact]
    [Trait("Category", "Long")]
    public void Results_without_days_say_so_and_are_not_taken_for_those_of_days()
    {
        string[] sweep =
        [
            "sweep", Write("day.yaml", Day), "--set", "vehicles[0].count=1", "--seeds", "1,2", "--results",
            Path.Combine(_folder, "runs.jsonl"),
        ];

        $"{Json(sweep)["note"]}".ShouldStartWith("These results are of one day");
        Do(ExitCode.Usage, [.. sweep, "--days", "2"]).ShouldContain("contains results of other runs");
    }

    [Fact]
    public void Days_need_orders_and_the_same_in_all_files()
    {
        Do(ExitCode.Usage, "compare", Write("w.yaml", Shipped.Kind("workflow").Template), "--days", "2")
            .ShouldContain("use --seeds");
        Do(ExitCode.Usage, "compare", Write("a.yaml", Day), Write("b.yaml", Day + "cancelled: [a]"), "--days", "2")
            .ShouldContain("b.yaml differs from the first fleet in its orders");
    }

    [Theory]
    [Trait("Category", "Long")]
    [InlineData("cbaa")]
    [InlineData("pi")]
    public void A_plan_of_peers_is_driven_through_days(string protocol) =>
        Do(ExitCode.Done, "robustness", Write("a.yaml", Day), "--set", $"allocation.strategy={protocol}", "--days", "2")
            .ShouldContain("4 stops");

    [Fact]
    [Trait("Category", "Long")]
    public void The_line_of_a_breakdown_is_dashed_in_SVG()
    {
        string plot = Path.Combine(_folder, "day.svg");
        string day = Write("day.yaml", Day + "faults: [{ at: 08:02, crash: van, repair: 5min }]");

        Do(ExitCode.Done, "run", day, "--store", "none", "--plot", plot);

        File.ReadAllText(plot).ShouldMatch("fill=\"#696969\"[^>]* d=\"(M[^M\"]+){3}");
    }

    private static double Mean(JsonNode fleet, string figure) => (double)fleet[figure]!["mean"]!;

    private static Simulation Load(string text, params string[] set) =>
        Shipped.Catalog.Loader.LoadText("day.yaml", text, new() { Set = set }).Simulation.ShouldNotBeNull();
}
