using Shouldly;
using TaskSwarm.Kernel.Random;
using TaskSwarm.Kernel.Routing;
using TaskSwarm.Kernel.World;
using Xunit;

namespace TaskSwarm.Tests.Kernel.Routing;

public sealed class BreakPlacementTests
{
    private const long Minute = 60_000_000;

    /// <summary>Routes whose stops have lists of windows are computed in another way; a list of one window must not
    /// change the times.</summary>
    [Property(MaxTest = 3000)]
    public void A_list_of_one_window_is_as_good_as_the_window(int seed)
    {
        (bool quick, long[] quickTimes) = TimesOf(seed, isListed: false);
        (bool tried, long[] triedTimes) = TimesOf(seed, isListed: true);

        quick.ShouldBe(tried);
        if (tried)
        {
            quickTimes.ShouldBe(triedTimes);
        }
    }

    [Fact]
    public void Random_test_days_include_feasible_and_infeasible_ones() =>
        Enumerable.Range(0, 300).Count(seed => TimesOf(seed, isListed: false).IsInTime).ShouldBeInRange(60, 290);

    private static (bool IsInTime, long[] Times) TimesOf(int seed, bool isListed)
    {
        var random = new RandomStream((ulong)(uint)seed, "day", "test");
        List<Stop> day = [];
        int stops = 1 + random.NextInt(7);
        for (int stop = 0; stop < stops; stop++)
        {
            long ready = random.NextInt(300) * Minute;
            TimeWindow window = random.NextInt(3) == 0
                ? TimeWindow.Always
                : new TimeWindow(ready, ready + ((60 + random.NextInt(240)) * Minute));
            var site = new ServiceSite(new Vec3(random.NextInt(40_000), 0, 0), window, random.NextInt(20) * Minute)
            {
                Windows = isListed ? [window] : null,
            };
            day.Add(new Stop(new TransportRequest(stop, "order", LoadVector.Zero, null, site), StopKind.DropOff, site));
        }

        DriverBreak[] breaks =
        [
            .. Enumerable.Range(1, 1 + random.NextInt(2)).Select(number => new DriverBreak(
                new TimeWindow(number * 100 * Minute, ((number * 100) + random.NextInt(90)) * Minute),
                (10 + random.NextInt(40)) * Minute)),
        ];
        var vehicle = new VehicleSpec(
            "van", Vec3.Zero, LoadVector.Zero, PaceNanos: 60_000, DetourPermille: 1000, VehicleSpec.Unlimited,
            new TimeWindow(0, 700 * Minute), CostPerMillimetre: 1, FixedCost: 0)
        {
            Duty = new DutyRules { Breaks = breaks, CostPerSecond = 1 },
        };
        var route = new Route(vehicle, Route.StartInDepot(vehicle, 0), day);
        return (route.IsFeasible,
            [route.ReturnTime, route.Cost, route.LeaveTime, .. Enumerable.Range(0, stops).Select(route.BeginOf)]);
    }
}
