using Shouldly;
using TaskSwarm.Kernel.Random;
using TaskSwarm.Kernel.Routing;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Logistics.Runs;
using Xunit;

namespace TaskSwarm.Tests.Kinds.Logistics;

/// <summary>Limits that count over all tours of a shift.</summary>
public sealed class DutyTests
{
    private static string Town(string van, string requests, string strategy = "contract-net") => SomeTown.With(requests)
        .Replace("count: 2, depot: home, ", $"depot: home, {van}, ", StringComparison.Ordinal)
        .Replace("allocation: {", $"allocation: {{ strategy: {strategy}, effort: 0.1,", StringComparison.Ordinal);

    /// <summary>Each load fills the van.</summary>
    private static string Loads(int count) => string.Join("\n", Enumerable.Range(1, count).Select(n =>
        $"  - {{ name: load-{n}, load: {{ kg: 10 }}, delivery: {{ at: [{n}km, 0km] }} }}"));

    [Theory]
    [Trait("Category", "Long")]
    [InlineData("contract-net")]
    [InlineData("lp")]
    [InlineData("large-neighbourhood-search")]
    public void Stops_are_counted_over_all_tours(string strategy)
    {
        (RunResult result, SomeTown.EventKeeper events) = SomeTown.Watch(Town("maxStops: 2", Loads(4), strategy));

        result.Ledger.Done.ShouldBe(2);
        events.Of<StopServed>().Count().ShouldBe(2);
    }

    /// <summary>The van breaks down on its way to the first of its two stops.</summary>
    [Fact]
    public void A_stop_that_a_breakdown_prevents_does_not_count()
    {
        string visits = string.Join("\n", Enumerable.Range(1, 3).Select(n =>
            $"  - {{ name: visit-{n}, delivery: {{ at: [{30 * n}km, 0km] }} }}"));

        SomeTown.Run(Town("maxStops: 2", visits + "\nfaults: [ { at: 20min, crash: van, repair: 5min } ]"))
            .Ledger.Done.ShouldBe(2);
    }

    [Fact]
    public void A_pickup_and_a_delivery_are_two_stops()
    {
        SomeTown.Run(Town("maxStops: 1", SomeTown.OneLoad)).Ledger.Done.ShouldBe(0);
        SomeTown.Run(Town("maxStops: 2", SomeTown.OneLoad)).Ledger.Done.ShouldBe(1);
    }

    /// <summary>The second tour lasts from 4:30 to 5:30, so the first one must begin after 4 h.</summary>
    [Theory]
    [InlineData("[0h, 9h]", 2)]
    [InlineData("[0h, 2h]", 1)]
    public void A_duty_lasts_from_first_leaving_to_the_last_return(string window, int done)
    {
        (RunResult result, SomeTown.EventKeeper events) = SomeTown.Watch(Town("maxDuty: 90min", $$"""
              - { name: near, load: { kg: 10 }, delivery: { at: [1km, 0km], window: {{window}} } }
              - { name: far, load: { kg: 10 }, delivery: { at: [30km, 0km], window: [5h, 9h] } }
            """));

        result.Ledger.Done.ShouldBe(done);
        SimTime left = events.Records.First(r => r.Event is TourBegan).Time;
        (events.Records.Last(r => r.Event is TourEnded).Time - left).Seconds.ShouldBeLessThanOrEqualTo(90 * 60);
    }

    [Property(MaxTest = 200)]
    public void No_insertion_exceeds_the_longest_duty(int seed)
    {
        RandomStream random = SomeLogistics.Stream(seed);
        var rules = new DutyRules { MaxDutyMicros = 120 * SomeLogistics.Minute, MaxStops = 1 + random.NextInt(9) };
        VehicleSpec vehicle = SomeLogistics.Vehicle() with { Duty = rules };
        var route = new Route(vehicle);
        for (int id = 0; id < 12; id++)
        {
            TransportRequest request = SomeLogistics.RandomRequest(id, random);
            if (route.BestInsertion(request) is { IsFeasible: true } insertion)
            {
                route.Insert(request, insertion);
                route.IsFeasible.ShouldBeTrue();
            }
        }

        (route.ReturnTime - route.LeaveTime).ShouldBeLessThanOrEqualTo(rules.MaxDutyMicros);
        route.Count.ShouldBeLessThanOrEqualTo(rules.MaxStops);
        IsLatest(route).ShouldBeTrue();
    }

    /// <summary>Whether a vehicle that leaves at the planned time is back as planned, and one that leaves later is
    /// not.</summary>
    private static bool IsLatest(Route route)
    {
        Route From(long time) => new(route.Vehicle with { Duty = null }, route.Start with { Time = time }, route.Stops);
        (Route planned, Route later) = (From(route.LeaveTime), From(route.LeaveTime + 1));
        return route.Count == 0 || (planned.IsFeasible && planned.ReturnTime == route.ReturnTime
            && (!later.IsFeasible || later.ReturnTime > route.ReturnTime));
    }
}
