using System.Text.Json.Nodes;
using Shouldly;
using Xunit;

namespace TaskSwarm.Tests.Kinds.Logistics;

/// <summary>Rules of companies on route sheets. The van drives a kilometre a minute.</summary>
public sealed class CompanyRuleTests : DispatcherTest
{
    private const string Electric = "range: 100km, chargeTime: 50min";

    /// <summary>140 km with a range of 100: 40 km are charged, at 2 km a minute.</summary>
    [Theory]
    [InlineData("contract-net")]
    [InlineData("large-neighbourhood-search")]
    public void An_electric_van_charges_what_it_needs_at_the_charger_on_its_way(string strategy)
    {
        Run(Van(Electric) + """
            chargers: { aside: [50km, 20km], inn: [50km, 0km] }
            requests: [{ name: far, delivery: { at: [70km, 0km] } }]
            """, "--strategy", strategy);

        Sheet("what arrival departure address").ShouldBe(
            ["start 08:00", "charge 08:50 09:10 inn", "visit 09:30 09:30", "end 10:40"]);
    }

    [Fact]
    public void A_van_in_a_hurry_charges_on_its_way_back()
    {
        Run(Van(Electric) + """
            chargers: { inn: [50km, 0km] }
            requests: [{ name: far, delivery: { at: [70km, 0km], window: 09:00-09:10 } }]
            """);

        Sheet("what arrival").ShouldBe(["start", "visit 09:10", "charge 09:30", "end 10:40"]);
    }

    /// <summary>The jam costs ten minutes on the first 10 km, and the delay stays at that.</summary>
    [Fact]
    public void A_driver_who_is_late_does_not_wait_for_the_break()
    {
        Run(Van("breaks: [{ window: 12:00-13:00, duration: 30min }]") + """
            traffic: [{ during: 08:00-08:20, factor: 0.5 }]
            requests:
              - { name: a, load: { kg: 1 }, delivery: { at: [10km, 0km], window: 08:10-08:10 } }
              - { name: b, load: { kg: 1 }, delivery: { at: [20km, 0km], window: 08:20-08:20 } }
              - { name: c, load: { kg: 1 }, delivery: { at: [30km, 0km], window: 14:00-15:00 } }
            """);

        Sheet("order arrival").ShouldBe(["", "a 08:20", "b 08:30", "12:00", "c 14:00", "14:30"]);
        _out.ToString().Split('\n')[0].ShouldContain("2 orders late");
    }

    /// <summary>400 km, of which 300 are charged in 150 minutes.</summary>
    [Fact]
    public void A_long_way_leads_from_charger_to_charger()
    {
        Run(Van(Electric) + """
            chargers: { second: [170km, 0km], first: [80km, 0km] }
            requests: [{ name: far, delivery: { at: [200km, 0km] } }, { name: beyond, delivery: { at: [230km, 0km] } }]
            """);

        Sheet("address order").ShouldBe(["", "first", "second", "far", "second", "first", "", "beyond"]);
        Sheet("what arrival")[^2..].ShouldBe(["end 17:10", "not done"]);
    }

    /// <summary>The 80 km of the first tour take 40 minutes to charge.</summary>
    [Fact]
    public void A_van_is_charged_in_its_depot_between_two_tours()
    {
        Run(Van(Electric + ", capacity: { kg: 1 }, turnaround: 5min") + """
            requests:
              - { name: a, load: { kg: 1 }, delivery: { at: [40km, 0km] } }
              - { name: b, load: { kg: 1 }, delivery: { at: [0km, 40km] } }
            """);

        Sheet("departure").ShouldBe(["08:00", "08:40", "", "10:00", "10:40", ""]);
    }

    [Fact]
    public void Two_orders_at_one_place_are_set_up_once()
    {
        Run(Van("end: last-stop") + """
            requests:
              - { name: a, delivery: { at: [10km, 0km], setup: "0:15", service: 2min } }
              - { name: b, delivery: { at: [10km, 0km], setup: 15min, service: 2min } }
            start: 2026-03-02T07:00
            """);

        Sheet("what arrival total_km")[^1].ShouldBe("end 2026-03-02 08:29 10.0");
    }

    /// <summary>Clocks are put forward in the night between both days.</summary>
    [Fact]
    public void What_does_not_fit_into_a_day_is_done_on_the_next_at_the_same_time_of_the_clock()
    {
        Run(Van("maxStops: 1") + """
            start: 2026-03-28
            timeZone: Europe/Berlin
            days: 2
            requests:
              - { name: a, delivery: { at: [10km, 0km], window: 09:00-10:00, daily: true } }
              - { name: b, delivery: { at: [20km, 0km], window: 09:00-10:00, daily: true } }
            """);

        Sheet("what vehicle begin window_to").Where(row => row[0] == 'v').ShouldBe(
            ["visit van/day-1 2026-03-28 09:00 2026-03-28 10:00", "visit van/day-2 2026-03-29 09:00 2026-03-29 10:00"]);
        JsonNode.Parse(Export("plan.json"))!["routes"]!.AsArray().Select(route => (string?)route!["shift"])
            .ShouldBe(["van/day-1", "van/day-2"]);
    }

    /// <summary>90 km at 1 each, and two hours at 30.</summary>
    [Fact]
    public void The_sheet_has_the_break_the_true_end_and_the_wages()
    {
        Run(Van("end: [90km, 0km], costPerHour: 30, breaks: [{ window: 09:00-09:10, duration: 30min }]")
            + "requests: [{ name: a, delivery: { at: [60km, 0km], window: 09:00-09:00 } }]");

        Sheet("what arrival departure x_m").ShouldBe(
            ["start 08:00 0.0", "visit 09:00 09:00 60000.0", "break 09:00 09:30 60000.0", "end 10:00 90000.0"]);
        ((int)JsonNode.Parse(Export("plan.json"))!["summary"]!["cost"]!).ShouldBe(150);
        Do("runs", "show", "last", "--all");
        _out.ToString().ShouldMatch(@"\n  van +150 ");
    }

    [Fact]
    public void Without_late_service_an_order_that_cannot_be_in_time_stays_undone()
    {
        Run(Van("count: 1") + """
            lateService: false
            requests: [{ name: a, delivery: { at: [60km, 0km], window: 08:00-08:30 } }]
            """);

        Sheet("what").ShouldBe(["not done"]);
    }

    [Fact]
    public void A_day_in_clock_times_is_explained_in_clock_times()
    {
        Run(Van("count: 1") + "requests: [{ name: a, delivery: { at: [60km, 0km] } }]");

        Do("explain", "last", "a");

        _out.ToString().ShouldContain("a was done by van at 09:00");
        _out.ToString().ShouldMatch("ended +10:00");
    }

    /// <summary>The van leaves at 22:00, and needs three hours each way.</summary>
    [Fact]
    public void A_night_ends_on_the_next_day()
    {
        Run(Van("count: 1").Replace("08:00-18:00", "22:00-06:00", StringComparison.Ordinal)
            + "requests: [{ name: a, delivery: { at: [180km, 0km] } }]");

        _out.ToString().ShouldMatch("ended +day 2 04:00");
    }

    /// <summary>From row 0 to row 3 by 2 and 1 takes 100 + 200 + 300 seconds, by 1 and 2 it takes 2,700. The third job
    /// would need a second tour.</summary>
    [Fact]
    [Trait("Category", "Long")]
    public void A_problem_for_VROOM_with_a_matrix_is_answered_by_its_rules_and_ids()
    {
        Do("import", "vroom", Save("problem.json", """
            { "vehicles": [{ "id": 7, "start_index": 0, "end_index": 3, "capacity": [2] }],
              "jobs": [{ "id": 11, "location_index": 1, "delivery": [1], "pickup": [0], "priority": 9, "setup": 40 },
                       { "id": 22, "location_index": 2, "delivery": [1], "priority": 9 },
                       { "id": 33, "location_index": 2, "delivery": [2] }],
              "matrices": { "car": { "durations":
                [[0, 900, 100, 500], [900, 0, 900, 300], [100, 200, 0, 900], [500, 300, 900, 0]] } } }
            """), "--out", PathOf("day.yaml"));
        Do("run", PathOf("day.yaml"), "--set", "reauction.rounds=20");

        JsonNode plan = JsonNode.Parse(Export("plan.json"))!, route = plan["routes"]!.AsArray().Single()!;

        File.ReadAllText(PathOf("day.yaml")).ShouldContain("matrix: \"problem.json\"");
        $"{route["vehicle"]} {route["cost"]} {route["setup"]} {plan["unassigned"]![0]!["id"]}".ShouldBe("7 600 40 33");
        route["steps"]!.AsArray().Select(s => $"{s!["type"]}{s["id"]} {s["arrival"]}").ShouldBe(
            ["start 0", "job22 100", "job11 300", "end 640"]);
    }

    private static string Van(string fields) => $$"""
        depots: { hub: [0km, 0km] }
        vehicles: [{ name: van, depot: hub, speed: 60km/h, shift: 08:00-18:00, {{fields}} }]

        """;
}
