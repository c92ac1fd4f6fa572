using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;
using TaskSwarm.Scenarios.Format;
using static System.FormattableString;

namespace TaskSwarm.Logistics.Days;

[Section("the variation of days")]
internal sealed record VariationSection(
    [Field("seed of the day that this run drives; 0: all goes as planned", Min = 0, Max = int.MaxValue, Default = 0)]
    int Day,
    [Field("standard deviation of each trip's time, as a share of it", Max = "100%", Default = "20%")] double Travel,
    [Field("the same for each service time", Max = "100%", Default = "30%")] double Service,
    [Field("the same for a factor on all trips of a day", Max = "100%", Default = "8%")] double DayJam,
    [Field("the same for a factor on a day's trips into one area", Max = "100%", Default = "10%")] double AreaJam,
    [Field("side of the square areas", Min = "100m", Max = "20000km", Default = "5km")] double AreaSize,
    [Field("distribution of these factors", Default = "lognormal")] FactorDistribution Distribution,
    [Field("mean travel time over the planned one", Min = 0.1, Max = 10, Default = 1)] double TravelFactor,
    [Field("mean service time over the planned one", Min = 0.1, Max = 10, Default = 1)] double ServiceFactor,
    [Field("chance that a customer is not at home", Default = "0%")] double NotAtHome,
    [Duration("time to phone or find a neighbour then", Max = "1d", Default = "10min")] SimDuration NotAtHomeDelay,
    [Field("chance that a vehicle breaks down in its shift", Default = "0%")] double Breakdowns,
    [Duration("time for which it stands then", Above = "0s", Max = "12h", Default = "1h")] SimDuration Repair,
    [Field("chance that an order is released late", Default = "0%")] double LateOrders,
    [Duration("mean of that delay, from the first shift's start", Above = "0s", Max = "12h", Default = "30min")]
    SimDuration LateBy)
{
    public string InWords() => Invariant($"{(Distribution == FactorDistribution.Normal ? "normal " : "")}spreads: ")
        + Invariant($"travel {Travel:0.#%}{Times(TravelFactor)}, service {Service:0.#%}{Times(ServiceFactor)}, ")
        + Invariant($"dayJam {DayJam:0.#%}, areaJam {AreaJam:0.#%}; chances: notAtHome {NotAtHome:0.##%}, ")
        + Invariant($"breakdowns {Breakdowns:0.##%}, lateOrders {LateOrders:0.##%}");

    public (long East, long North) AreaOf(Vec3 place) =>
        ((long)Math.Floor(place.X / AreaSize), (long)Math.Floor(place.Y / AreaSize));

    private static string Times(double factor) => factor == 1 ? "" : Invariant($" around {factor:0.###} x planned");
}

internal enum FactorDistribution
{
    Lognormal,
    Normal,
}
