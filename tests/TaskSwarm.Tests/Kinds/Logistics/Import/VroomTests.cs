using System.Text.Json;
using System.Text.Json.Nodes;
using Shouldly;
using TaskSwarm.App;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Random;
using TaskSwarm.Logistics;
using Xunit;
using static System.FormattableString;

namespace TaskSwarm.Tests.Kinds.Logistics.Import;

/// <summary>Problems and solutions mean what VROOM's API.md says. Driving round rows 0, 1, 2, 3 takes 100 s for each
/// leg, any other way 1,000 s.</summary>
public sealed class VroomTests : DispatcherTest
{
    private const string Round = "'start_index': 0, 'end_index': 0";
    private const string Job = "'jobs': [{ 'id': 1, 'location_index': 1 }]";

    private static readonly int[][] Seconds =
        [[0, 100, 1000, 1000], [1000, 0, 100, 1000], [1000, 1000, 0, 100], [100, 1000, 1000, 0]];

    public static TheoryData<int> Seeds => [.. Enumerable.Range(0, 8)];

    [Fact]
    public void A_job_that_delivers_and_collects_is_one_step_where_there_is_room()
    {
        JsonNode plan = Solve(Round + ", 'capacity': [4], 'max_tasks': 2, 'description': 'Ada'", """
            'jobs': [{ 'id': 5, 'location_index': 1, 'delivery': [1], 'pickup': [4], 'description': 'Baker' },
                     { 'id': 6, 'location_index': 2, 'delivery': [2], 'priority': 30, 'description': 'Inn' }]
            """);

        Steps(plan, "description", "location_index", "load")
            .ShouldBe(["start 0 [3]", "job Inn 2 [1]", "job Baker 1 [4]", "end 0 [4]"]);
        Fields(plan["routes"]![0], "description", "priority", "delivery", "pickup").ShouldBe("Ada 30 [3] [4]");
    }

    [Fact]
    public void An_amount_beside_a_pickup_is_no_delivery() => Steps(
        Solve(Round + ", 'capacity': [5]", "'jobs': [{ 'id': 1, 'location_index': 1, 'amount': [2], 'pickup': [1] }]"),
        "load").ShouldBe(["start [0]", "job [1]", "end [1]"]);

    [Fact]
    public void Rows_with_equal_coordinates_come_back_with_them() => Steps(
        Solve(
            Round + ", 'start': [11.5, 48.123]",
            "'jobs': [{ 'id': 1, 'location_index': 3, 'location': [11.5, 48.123] }]"),
        "location").ShouldBe(["start [11.5,48.123]", "job [11.5,48.123]", "end [11.5,48.123]"]);

    [Fact]
    [Trait("Category", "Long")]
    public void A_pickup_at_the_start_is_a_task_and_not_yet_aboard() => Steps(
        Solve(Round + ", 'capacity': [5], 'max_tasks': 2", """
            'jobs': [{ 'id': 1, 'location_index': 1 }], 'shipments': [{ 'amount': [1], 'priority': 1,
              'pickup': { 'id': 1, 'location_index': 0 }, 'delivery': { 'id': 2, 'location_index': 1 } }]
            """), "load").ShouldBe(["start [0]", "pickup [1]", "delivery [0]", "end [0]"]);

    [Fact]
    public void Priority_40_comes_before_2() => Steps(
        Solve(Round + ", 'max_tasks': 1", """
            'jobs': [{ 'id': 1, 'location_index': 1, 'priority': 2 }, { 'id': 2, 'location_index': 2, 'priority': 40 }]
            """), "id").ShouldBe(["start", "job 2", "end"]);

    /// <summary>The vehicle has room for job 1, or for the three others.</summary>
    [Theory]
    [InlineData(5, Trades, "1")]
    [InlineData(6, Trades, "1")]
    [InlineData(7, Trades, "2 3 4")]
    [InlineData(5, "allocation.rule=reauction", "1")]
    [InlineData(7, "allocation.rule=reauction", "2 3 4")]
    [InlineData(5, Central, "1")]
    public void The_highest_sum_of_priorities_is_served_and_then_the_most_jobs(int first, string by, string left)
    {
        JsonNode plan = Solve(Round + ", 'capacity': [3]", Invariant($$"""
            'jobs': [{ 'id': 1, 'location_index': 1, 'delivery': [3], 'priority': {{first}} },
                     { 'id': 2, 'location_index': 1, 'delivery': [1], 'priority': 2 },
                     { 'id': 3, 'location_index': 2, 'delivery': [1], 'priority': 2 },
                     { 'id': 4, 'location_index': 3, 'delivery': [1], 'priority': 2 }]
            """), "--set", by);

        string.Join(' ', plan["unassigned"]!.AsArray().Select(job => (int)job!["id"]!).Order()).ShouldBe(left);
    }

    [Fact]
    public void Twenty_small_jobs_outweigh_one_whose_priority_is_a_little_less_than_their_sum()
    {
        string small = string.Join(',', Enumerable.Range(2, 20).Select(
            id => Invariant($"{{ 'id': {id}, 'location_index': {1 + (id % 3)}, 'delivery': [1], 'priority': 3 }}")));

        JsonNode plan = Solve(
            Round + ", 'capacity': [20]",
            $"'jobs': [{{ 'id': 1, 'location_index': 1, 'delivery': [20], 'priority': 55 }}, {small}]",
            "--set", Trades);

        Fields(plan["summary"], "priority").ShouldBe("60");
    }

    [Theory]
    [InlineData("job 1,job 2,job 3")]
    [InlineData("job 3,job 1", "--as-is")]
    public void Steps_are_improved_unless_they_are_driven_as_is(string jobs, params string[] options) => Steps(
        Solve(Round + ", 'steps': [{ 'type': 'start' }, { 'type': 'job', 'id': 3 }, { 'type': 'job', 'id': 1 }]", """
            'jobs': [{ 'id': 1, 'location_index': 1 }, { 'id': 2, 'location_index': 2 },
                     { 'id': 3, 'location_index': 3 }]
            """, options), "id")[1..^1].ShouldBe(jobs.Split(','));

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Of_two_equal_vehicles_the_one_with_the_steps_keeps_them(bool isSecond)
    {
        const string Own = ", 'steps': [{ 'type': 'pickup', 'id': 4 }, { 'type': 'delivery', 'id': 5 }]";

        JsonNode plan = Solve($"{Round}{(isSecond ? "" : Own)} }}, {{ 'id': 2, {Round}{(isSecond ? Own : "")}", """
            'shipments': [{ 'pickup': { 'id': 4, 'location_index': 1 }, 'delivery': { 'id': 5, 'location_index': 2 } }]
            """);

        Fields(plan["routes"]!.AsArray().Single(), "vehicle").ShouldBe(isSecond ? "2" : "1");
        Said.ShouldNotContain("warning");
    }

    [Fact]
    public void A_forced_time_is_refused_only_where_steps_are_driven_as_is()
    {
        string problem =
            Save("problem.json", Problem(Round + ", 'steps': [{ 'type': 'job', 'id': 1, 'service_at': 500 }]", Job));

        Do("run", problem);
        Try("run", problem, "--as-is").ShouldBe(ExitCode.Usage);

        Said.ShouldContain("vehicles[0].steps[0].service_at");
    }

    /// <summary>The vehicle is back at 1,100 s, and rests from 2,000 to 2,060 s.</summary>
    [Fact]
    public void The_day_ends_after_a_break_that_follows_the_tour()
    {
        const string Duty = ", 'time_window': [0, 3600], 'breaks': [{ 'service': 60, 'time_windows': [[2000, 2000]] }]";

        Do("run", Save("problem.json", Problem(Round + Duty, Job)));

        _out.ToString().ShouldMatch("ended +00:34:20");
    }

    [Fact]
    public void The_longest_travel_time_is_named_as_the_reason() =>
        Solve(Round + ", 'max_travel_time': 980", Job)["unassigned"]![0]!["reason"]!.ToString()
            .ShouldContain("prevented by maxDriving: fits with 2 min more");

    [Fact]
    public void Breaks_before_and_after_the_tour_are_steps() => Steps(
        Solve(Round + """
            , 'breaks': [{ 'id': 7, 'service': 500, 'time_windows': [[0, 0]] },
                         { 'id': 8, 'service': 60, 'time_windows': [[2000, 2000]] }, { 'id': 9, 'service': 40 }]
            """, Job), "id", "arrival", "waiting_time")
        .ShouldBe(["start 0 0", "break 7 0 0", "job 1 600 0", "break 8 1600 400", "break 9 2060 0", "end 2100 0"]);

    [Fact]
    public void A_vehicle_without_a_start_begins_at_its_first_job_and_waits_at_the_second() => Steps(
        Solve("'end_index': 0", """
            'jobs': [{ 'id': 1, 'location_index': 2, 'setup': 30, 'time_windows': [[0, 0]] },
                     { 'id': 2, 'location_index': 3, 'time_windows': [[500, 600]] }]
            """), "location_index", "arrival", "waiting_time")
        .ShouldBe(["start 2 0 0", "job 2 0 0", "job 3 130 370", "end 0 600 0"]);

    [Theory]
    [InlineData("'max_task': 2", "left out 'max_task' (first in line 2: vehicles[0].max_task)")]
    [InlineData("'capacity': ['2']", "numbers in quotes are read as numbers")]
    [InlineData("'capacity': [null]", "an amount of null is taken as 0")]
    [InlineData("'capacity': [true]", ":2:14: vehicles[0].capacity[0]: found 'true'")]
    [InlineData("'breaks': [{ 'id': 1 }, { 'id': 1 }]", "an id is repeated")]
    [InlineData("'time_window': [0, 900], 'breaks': [{ 'time_windows': [[950, 990]] }]", "left out a break outside")]
    [InlineData("'time_window': [9, 8]", "expected an end that is not before the start")]
    public void What_is_not_honoured_is_named(string field, string message)
    {
        Try("import", "vroom", Save("problem.json", Problem($"{Round},\n{field}", Job)), "--out", PathOf("day.yaml"));

        (Said + _out).ShouldContain(message);
    }

    /// <summary>The setup lasts from 2000 to 2600 s, and the service until 2900 s.</summary>
    [Fact]
    public void A_setup_waits_for_the_window_to_open() => Steps(
        Solve(Round, """
            'jobs': [{ 'id': 1, 'location_index': 3, 'setup': 600, 'service': 300, 'time_windows': [[2000, 2100]] }]
            """), "arrival")[^1].ShouldBe("end 3000");

    /// <summary>After job 1, job 2 is reached at 3000 s. After job 2, job 1 is reached at 3460 s.</summary>
    [Fact]
    public void A_job_that_fits_only_after_an_early_setup_is_never_planned() => Solve(Round, """
        'jobs': [{ 'id': 1, 'location_index': 1, 'setup': 600, 'service': 300, 'time_windows': [[2000, 2100]] },
                 { 'id': 2, 'location_index': 2, 'service': 60, 'time_windows': [[2400, 2500]] }]
        """)["unassigned"]!.AsArray().Single()!["reason"]!.ToString().ShouldContain("prevented by its window");

    [Fact]
    public void A_second_job_at_one_place_needs_no_setup_and_begins_when_its_window_opens() => Steps(
        Solve(Round, """
            'jobs': [{ 'id': 1, 'location_index': 1, 'setup': 50, 'time_windows': [[100, 100]] },
                     { 'id': 2, 'location_index': 1, 'setup': 50, 'time_windows': [[200, 200]] }]
            """), "arrival", "setup").ShouldBe(["start 0 0", "job 100 50", "job 150 0", "end 1200 0"]);

    [Theory]
    [InlineData("'type': 'novice'", "job 200 1800")]
    [InlineData("'type': 'expert'", "job 20 300")]
    [InlineData("'type': 'novice' }, { 'id': 2, 'start_index': 0, 'skills': [7]", "job 20 300", 7)]
    public void The_times_of_the_only_type_that_may_serve_a_job_count(string fleet, string job, params int[] skills) =>
        Steps(Solve($"{Round}, {fleet}", $$"""
            'jobs': [{ 'id': 1, 'location_index': 1, 'setup': 20, 'service': 300,
                       'skills': [{{string.Join(',', skills)}}],
                       'setup_per_type': { 'novice': 200 }, 'service_per_type': { 'novice': 1800 } }]
            """), "setup", "service")[1].ShouldBe(job);

    /// <summary>1,100 s of driving at 1 a second, and 400 s of work at 0.5.</summary>
    [Fact]
    public void The_time_at_tasks_has_its_price_where_nobody_waits() => Fields(
        Solve(
            Round + ", 'costs': { 'per_task_hour': 1800 }",
            "'jobs': [{ 'id': 1, 'location_index': 1, 'setup': 100, 'service': 300 }]")["summary"],
        "cost").ShouldBe("1300");

    [Theory]
    [InlineData("'type': 'a' }, { 'id': 2, 'end_index': 0", ":3:41: jobs[0].service_per_type: found")]
    [InlineData("'costs': { 'per_task_hour': 7200 }", ":2:29: vehicles[0].costs.per_task_hour: found '7200'")]
    [InlineData("'breaks': [{ 'id': 1 }], 'costs': { 'per_task_hour': 9 }", "costs.per_task_hour: found '9'")]
    [InlineData("'capacity': [9], 'breaks': [{ 'max_load': [3] }]", ":2:43: vehicles[0].breaks[0].max_load: found")]
    [InlineData("'breaks': [{ 'time_windows': [[0, 9], [20, 29]] }]", "expected one window for a break")]
    [InlineData("'capacity': [9], 'breaks': [{ 'max_load': [4] }]", null)]
    [InlineData("'capacity': [3], 'breaks': [{ 'max_load': [3] }]", null)]
    public void A_rule_that_cannot_count_is_refused_unless_it_changes_nothing(string field, string? refusal)
    {
        const string Jobs = """

            'jobs': [{ 'id': 1, 'service_per_type': { 'a': 9 }, 'location_index': 1, 'delivery': [4] }]
            """;

        Try("validate", Save("problem.json", Problem($"{Round},\n{field}", Jobs)))
            .ShouldBe(refusal is null ? ExitCode.Done : ExitCode.Usage, Said + _out);

        (Said + _out).ShouldContain(refusal ?? "valid");
    }

    [Fact]
    public void A_matrix_of_costs_is_refused()
    {
        string problem = Problem(Round, Job)
            .Replace("\"durations", "\"costs\": [[0, 1], [1, 0]], \"durations", StringComparison.Ordinal);

        Try("validate", Save("problem.json", problem)).ShouldBe(ExitCode.Usage);

        (Said + _out).ShouldContain("problem.json:2:35: matrices.car.costs: found a matrix of costs");
    }

    [Fact]
    public void A_bicycle_without_a_matrix_is_not_as_fast_as_a_car()
    {
        string problem = Save("problem.json", """
            { "vehicles": [{ "id": 1, "profile": "cycling-regular", "start": [11.5, 48.1] }],
              "jobs": [{ "id": 1, "location": [11.6, 48.1] }] }
            """);

        Do("import", "vroom", problem, "--out", PathOf("day.yaml"));

        File.ReadAllText(PathOf("day.yaml")).ShouldContain("15km/h");
    }

    [Fact]
    public void Charging_is_a_break_with_an_id_of_its_own_that_names_the_charger()
    {
        Run("""
            depots: { hub: [0km, 0km] }
            chargers: { kiosk: [30km, 0km] }
            vehicles: [{ name: van, depot: hub, speed: 60km/h, shift: 08:00-17:00, range: 60km, chargeTime: 1h,
                         breaks: [{ id: 1, window: 16:00-16:30, duration: 10min }] }]
            requests: [{ name: farm, delivery: { at: [40km, 0km] } }]
            """);

        Steps(JsonNode.Parse(Export("plan.json"))!, "id", "description").ShouldContain("break 2 charging at kiosk");
    }

    /// <summary>After charging, the van is at the farm at about 09:15. With its break first, it would be late.
    /// </summary>
    [Fact]
    public void Charging_in_a_kept_solution_is_not_the_break_of_the_driver()
    {
        const string Day = """
            depots: { hub: [0km, 0km] }
            chargers: { kiosk: [40km, 0km] }
            vehicles: [{ name: van, depot: hub, speed: 60km/h, shift: 08:00-17:00, range: 60km, chargeTime: 30min,
                         breaks: [{ window: 08:30-12:00, duration: 30min }] }]
            requests:
              - { name: farm, delivery: { at: [62km, 0km], window: 08:00-09:30 } }
              - { name: mill, delivery: { at: [20km, 0km], window: 13:00-14:00 } }
            """;
        Run(Day);

        Run(Day, "--from-plan", Save("kept.json", Export("plan.json")));

        Sheet("what order late_min")[1..3].ShouldBe(["charge", "visit farm 0.0"]);
    }

    [Fact]
    public void Routes_are_no_part_of_what_a_run_records() => StoredLayout
        .OfRecordsWithout(typeof(LogisticsKind).Assembly, type => type.IsAssignableTo(typeof(IUnrecordedMessage)))
        .ToString().ShouldNotMatch("TransportRequest|VehicleSpec|DutyLog");

    [Theory]
    [Trait("Category", "Long")]
    [MemberData(nameof(Seeds))]
    public void The_route_of_a_random_problem_keeps_all_rules(int seed)
    {
        RandomStream random = SomeLogistics.Stream(seed);
        int[] Window(int from) => [from, from + random.NextInt(3000)];
        Chore[] Chores(int count) => [.. Enumerable.Range(0, count).Select(id => new Chore(
            id, random.NextInt(4), random.NextInt(600), [random.NextInt(3)], [random.NextInt(3)],
            [random.NextInt(3) == 0 ? [0, 9000] : Window(random.NextInt(8000))]))];
        (Chore[] jobs, Chore[] breaks, int most) = (Chores(8), Chores(random.NextInt(4)), 1500 + random.NextInt(5000));
        string ends = ((string[])[Round, "'end_index': 1", "'start_index': 0", Round[..^1] + "2"])[seed % 4];

        JsonNode plan = Solve(
            Invariant($"{ends}, 'capacity': [5], 'time_window': [0, 9000], 'max_travel_time': {most}, 'max_tasks': 6, ")
            + "'breaks': " + Chore.Json(breaks), "'jobs': " + Chore.Json(jobs));

        foreach (JsonArray steps in plan["routes"]!.AsArray().Select(route => route!["steps"]!.AsArray()))
        {
            int[] Ids(string type) => [.. steps.Where(s => (string?)s!["type"] == type).Select(s => (int)s!["id"]!)];
            Ids("break").ShouldBe(breaks.Select(rest => rest.Id), ignoreOrder: true);
            Ids("job").Length.ShouldBe(8 - plan["unassigned"]!.AsArray().Count);
            Ids("job").Length.ShouldBeLessThanOrEqualTo(6);
            (int at, int time) = ((int)steps[0]!["location_index"]!, (int)steps[0]!["arrival"]!);
            (int load, int driven) = (Ids("job").Sum(id => jobs[id].Delivery[0]), 0);
            foreach (JsonNode? step in steps)
            {
                int Of(string field) => (int)step![field]!;
                string type = (string)step!["type"]!;
                Chore? chore = type == "job" ? jobs[Of("id")] : type == "break" ? breaks[Of("id")] : null;
                int there = type == "job" ? chore!.LocationIndex : Of("location_index");
                ((double)Of("arrival")).ShouldBe(time + Seconds[at][there], 1);
                (time, driven, at) = (Of("arrival") + Of("waiting_time"), driven + Seconds[at][there], there);
                time.ShouldBeInRange(chore?.TimeWindows[0][0] ?? 0, chore?.TimeWindows[0][1] ?? 9000);
                time += chore?.Service ?? 0;
                load += type == "job" ? chore!.Pickup[0] - chore.Delivery[0] : 0;
                ((int)step["load"]![0]!, load <= 5, driven <= most).ShouldBe((load, true, true));
            }
        }
    }

    private static string Problem(string vehicle, string tasks) => $$"""
        { 'vehicles': [{ 'id': 1, {{vehicle}} }], {{tasks}},
          'matrices': { 'car': { 'durations': {{JsonSerializer.Serialize(Seconds)}} } } }
        """.Replace('\'', '"');

    private static string Fields(JsonNode? of, params string[] names) =>
        string.Join(' ', names.Select(name => of![name]?.ToJsonString().Trim('"')).OfType<string>());

    private static string[] Steps(JsonNode plan, params string[] names) =>
        [.. plan["routes"]!.AsArray().Single()!["steps"]!.AsArray().Select(step => Fields(step, ["type", .. names]))];

    private JsonNode Solve(string vehicle, string tasks, params string[] options)
    {
        Do("import", "vroom", Save("problem.json", Problem(vehicle, tasks)), "--out", PathOf("day.yaml"));
        const string Rounds = "reauction={ rounds: 20, dayRounds: 2 }";
        Do(["run", PathOf("day.yaml"), "--host", "sequential", "--set", Rounds, .. options]);
        _out.ToString().ShouldNotContain("audit finding");
        return JsonNode.Parse(Export("plan.json"))!;
    }

    /// <summary>A job or a break.</summary>
    private sealed record Chore(
        int Id, int LocationIndex, int Service, int[] Delivery, int[] Pickup, int[][] TimeWindows)
    {
        private static readonly JsonSerializerOptions Snake =
            new() { PropertyNamingPolicy = JsonNamingPolicy.SnakeCaseLower };

        public static string Json(Chore[] chores) => JsonSerializer.Serialize(chores, Snake);
    }
}
