using Shouldly;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Logistics.Runs;
using Xunit;
using static System.FormattableString;

namespace TaskSwarm.Tests.Kinds.Logistics;

/// <summary>Prices of lateness and of unserved orders, goods that are kept apart, and unloading. The values are worked
/// by hand; vehicles drive a kilometre a minute, at a cost of 1.</summary>
public sealed class OrderTermsTests
{
    private const string Van =
        "vehicles: [{ name: van, depot: hub, speed: 60km/h, capacity: { kg: 500 }, shift: 08:00-16:00 }]\n";

    public static TheoryData<string> Planners =>
        ["rule: reauction", "rule: central", "strategy: large-neighbourhood-search"];

    public static TheoryData<int> Seeds => [.. LawSeeds.From(1, TestExtent.Of(4, 200))];

    /// <summary>One van costs 162, and reaches b 5 min late. Two cost 322. Without b, one costs 160.</summary>
    private static string TwoStops(string termsOfB) => $$"""
        vehicles: [{ name: van, count: 2, depot: hub, speed: 60km/h, shift: 08:00-16:00, fixedCost: 100 }]
        requests:
          - { name: a, delivery: { at: [30km, 0km], window: 08:00-08:30, service: 10min } }
          - { name: b, {{termsOfB}} delivery: { at: [31km, 0km], window: 08:00-08:36, service: 10min } }

        """;

    [Theory]
    [MemberData(nameof(Planners))]
    public void An_order_is_late_or_unserved_where_that_is_cheapest(string planner)
    {
        double CostWith(string terms) => Day(planner, TwoStops(terms)).Metric("cost.total");

        CostWith("costPerLateMinute: 2,").ShouldBe(172, 0.01);
        CostWith("costPerLateMinute: 40,").ShouldBe(322, 0.01);
        CostWith("costPerLateMinute: 2, costIfUnserved: 9,").ShouldBe(169, 0.01);
    }

    [Fact]
    public void The_objective_prices_lateness_for_the_plan_but_not_in_the_cost()
    {
        StopDay day = Day("objective: { cost: 1, tardiness: 0.01 }", TwoStops(""));

        day.Metric("cost.total").ShouldBe(162, 0.01);
        day.Metric("stops.tardiness.seconds").ShouldBe(300, 1);
    }

    [Theory]
    [MemberData(nameof(Planners))]
    public void Orders_that_pay_only_together_are_served_or_left_together(string planner)
    {
        double CostAt(int price) => Day(planner, Van + "requests:\n" + string.Concat(Enumerable.Range(1, 3).Select(
            n => $"  - {{ name: o{n}, costIfUnserved: {price}, delivery: {{ at: [30km, 0km] }} }}\n")))
            .Metric("cost.total");

        CostAt(25).ShouldBe(60, 0.01);
        CostAt(15).ShouldBe(45, 0.01);
    }

    [Fact]
    public void An_order_of_the_day_that_is_too_dear_is_left_out_and_the_run_ends()
    {
        StopDay day = Day("rule: reauction", Van + """
            requests: [{ name: far, release: 09:00, costIfUnserved: 50, delivery: { at: [30km, 0km] } }]
            """);

        day.Metric("cost.total").ShouldBe(50);
        UndoneTasks.Of(day.Result).ShouldHaveSingleItem().Why.IsLeftOut.ShouldBeTrue();
        day.Result.SimulatedTime.Seconds.ShouldBeLessThan(10 * 3600);
    }

    [Theory]
    [MemberData(nameof(Planners))]
    public void Goods_that_must_be_apart_go_on_tours_of_their_own(string planner) => Day(planner, Van + """
        apart: [[food, solvent]]
        requests:
          - { name: bread, goods: food, load: { kg: 50 }, delivery: { at: [10km, 0km] } }
          - { name: thinner, goods: solvent, load: { kg: 50 }, delivery: { at: [11km, 0km] } }
          - { name: boxes, load: { kg: 50 }, delivery: { at: [12km, 0km] } }
        """).Metric("cost.total").ShouldBe(20 + 24, 0.01);

    [Fact]
    public void A_van_with_a_return_aboard_takes_it_home_before_it_fetches_goods_that_must_be_apart() =>
        Day("rule: reauction", Van + """
            apart: [[food, solvent]]
            requests:
              - { name: used, goods: solvent, load: { kg: 5 }, pickup: { at: [10km, 0km], service: 10min } }
              - { name: meal, goods: food, release: 08:15, pickup: { at: [10km, 0km] }, delivery: { at: [5km, 0km] } }
            """).Metric("cost.total").ShouldBe(20 + 20, 0.01);

    /// <summary>The empty drum stays aboard, and the meal is ready only after the drum's window.</summary>
    [Fact]
    public void What_is_taken_back_counts_as_the_goods_that_were_brought() => Day("rule: reauction", Van + """
        apart: [[food, solvent]]
        requests:
          - { name: drum, goods: solvent, load: { kg: 9 }, takeBack: { kg: 1 },
              delivery: { at: [10km, 0km], window: 08:00-08:15 } }
          - { name: meal, goods: food, load: { kg: 1 }, pickup: { at: [10km, 0km], window: 09:00-12:00 } }
        """).Metric("cost.total").ShouldBe(20 + 20, 0.01);

    /// <summary>The van fetches both bins in 10 + 5 + 2 + 5 min, and is back 12 min later.</summary>
    [Fact]
    public void Returns_are_unloaded_in_one_time_however_many() => Day("rule: reauction", Van + """
        places: { hub: { unloading: 15min } }
        requests:
          - { name: a, load: { kg: 5 }, pickup: { at: [10km, 0km], service: 5min } }
          - { name: b, load: { kg: 5 }, pickup: { at: [12km, 0km], service: 5min } }
        """).TimesOf<TourEnded>().ShouldBe("08:49");

    /// <summary>The least cost is that of the best sequence of the best subset. The windows open with the shift, so a
    /// second tour never pays.</summary>
    [Theory]
    [Trait("Category", "Long")]
    [MemberData(nameof(Seeds))]
    public void A_van_with_six_priced_orders_costs_at_most_5_percent_more_than_the_best_of_all_tours(int seed)
    {
        var random = new Random(seed);
        Visit[] visits =
        [
            .. Enumerable.Range(0, 6).Select(_ => new Visit(
                random.Next(-15, 16), random.Next(-15, 16), Due: random.Next(10, 60), random.Next(1, 4),
                CostIfUnserved: random.Next(5, 45))),
        ];
        string orders = string.Concat(visits.Select((v, n) => Invariant(
            $"  - {{ name: o{n}, costPerLateMinute: {v.CostPerLateMinute}, costIfUnserved: {v.CostIfUnserved}, ")
            + Invariant($"delivery: {{ at: [{v.X}km, {v.Y}km], window: 08:00-08:{v.Due}, service: 5min }} }}\n")));

        double cost = Day(Rule(seed), $"{Van}requests:\n{orders}").Metric("cost.total");

        (cost / LeastCost(0, 0, minute: 0, visits)).ShouldBeInRange(0.9999, 1.05);
    }

    /// <summary>The audit of a <see cref="StopDay"/> finds goods that have met.</summary>
    [Theory]
    [Trait("Category", "Long")]
    [MemberData(nameof(Seeds))]
    public void Goods_stay_apart_on_a_day_with_arrivals_and_a_breakdown(int seed)
    {
        var random = new Random(seed);
        string Place() => $"{{ at: [{random.Next(-9, 10)}km, {random.Next(-9, 10)}km], service: 4min }}";
        string Stops() => random.Next(4) switch
        {
            3 => $"takeBack: {{ kg: 5 }}, delivery: {Place()}",
            0 => $"delivery: {Place()}",
            1 => $"pickup: {Place()}",
            _ => $"pickup: {Place()}, delivery: {Place()}",
        };
        string orders = string.Concat(Enumerable.Range(0, 16).Select(n =>
            $"  - {{ name: o{n}, goods: g{random.Next(4)}, load: {{ kg: 20 }}, {Stops()}"
            + (n % 2 == 0 ? $", release: {480 + random.Next(120)}min }}\n" : " }\n")));

        StopDay day = Day(Rule(seed), $$"""
            vehicles: [{ name: van, count: 3, depot: hub, speed: 60km/h, capacity: { kg: 200 }, shift: 08:00-18:00 }]
            apart: [[g0, g1], [g1, g2]]
            faults: [{ at: {{500 + random.Next(60)}}min, crash: van-1, repair: 40min }]
            requests:
            {{orders}}
            """);

        day.Metric("requests.served").ShouldBe(16);
    }

    private static double LeastCost(double x, double y, double minute, Visit[] open)
    {
        double least = double.Hypot(x, y) + open.Sum(visit => visit.CostIfUnserved);
        foreach ((int n, Visit next) in open.Index())
        {
            double way = double.Hypot(next.X - x, next.Y - y);
            double lateness = next.CostPerLateMinute * Math.Max(0, minute + way - next.Due);
            double rest = LeastCost(next.X, next.Y, minute + way + 5, [.. open[..n], .. open[(n + 1)..]]);
            least = Math.Min(least, way + lateness + rest);
        }

        return least;
    }

    private static string Rule(int seed) => seed % 2 == 0 ? "rule: reauction" : "rule: central";

    private static StopDay Day(string allocation, string sections) =>
        new($"allocation: {{ {allocation} }}\n{sections}");

    private sealed record Visit(int X, int Y, int Due, int CostPerLateMinute, int CostIfUnserved);
}
