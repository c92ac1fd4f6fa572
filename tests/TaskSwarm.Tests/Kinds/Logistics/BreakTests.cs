using Shouldly;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Logistics.Runs;
using Xunit;

namespace TaskSwarm.Tests.Kinds.Logistics;

/// <summary>Breaks of drivers.</summary>
public sealed class BreakTests
{
    private const string Break = "breaks: [{ window: [3h, 4h], duration: 30min }]";

    /// <summary>A van at 60 km/h with a load for each place and window.</summary>
    private static (double[] Began, double Back) Day(string strategy, params (int Km, string Window)[] stops)
    {
        string requests = string.Join("\n", stops.Select((s, n) =>
            $"  - {{ name: s-{n}, load: {{ kg: 1 }}, delivery: {{ at: [{s.Km}km, 0km], window: {s.Window} }} }}"));
        (RunResult result, SomeTown.EventKeeper events) = SomeTown.Watch(SomeTown.With(requests)
            .Replace("count: 2, depot: home, ", $"depot: home, {Break}, ", StringComparison.Ordinal)
            .Replace("allocation: {", $"allocation: {{ strategy: {strategy},", StringComparison.Ordinal));

        result.Ledger.Done.ShouldBe(stops.Length);
        events.Of<StopServed>().ShouldAllBe(s => s.LateMicros == 0);
        SimTime back = events.Records.Last(r => r.Event is TourEnded).Time;
        return ([.. events.Of<StopServed>().Select(s => Minute(s.Began.Seconds))], Minute(back.Seconds));
    }

    private static double Minute(double seconds) => Math.Round(seconds / 60) - 5;

    /// <summary>From 2:30 on the road, at 3:00 at the first stop, then 30 minutes of break.</summary>
    [Theory]
    [InlineData("contract-net")]
    [InlineData("large-neighbourhood-search")]
    public void A_driver_has_his_break_between_two_stops(string strategy)
    {
        (double[] began, double back) = Day(strategy, (30, "[2h, 3h]"), (90, "[4h, 9h]"));

        began.ShouldBe([180, 270]);
        back.ShouldBe(360);
    }

    [Theory]
    [InlineData("[0h, 2h]", 120)]
    [InlineData("[5h, 6h]", 300)]
    public void A_driver_who_is_in_his_depot_in_time_has_no_break_on_tour(string window, int latest)
    {
        (double[] began, double back) = Day("contract-net", (60, window));

        began.ShouldHaveSingleItem().ShouldBeLessThanOrEqualTo(latest);
        back.ShouldBe(began[0] + 60);
    }

    [Fact]
    public void A_break_is_on_the_way_home_if_that_is_long()
    {
        (double[] began, double back) = Day("contract-net", (120, "[0h, 3h]"), (180, "[3h, 3h]"));

        began.ShouldBe([120, 180]);
        back.ShouldBe(180 + 30 + 180);
    }
}
