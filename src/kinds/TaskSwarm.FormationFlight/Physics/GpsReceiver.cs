using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;
using TaskSwarm.Scenarios.Format;

namespace TaskSwarm.FormationFlight.Physics;

/// <summary>The field <c>drones.gps</c>: how well drones know where they are.</summary>
[Section("a satellite receiver")]
internal sealed record GpsSection(
    [Field("standard deviation of a fix on each axis", Min = "0m", Max = "100m", Default = "0.03m")] double Noise,
    [Field("fixes per second", Min = 0.1, Max = 1000, Default = 5)] double Rate,
    [Duration("age of a fix when it arrives", Max = "10s", Default = "100ms")] SimDuration Delay) : IShaped<GpsSection>
{
    /// <summary>The true position at all times.</summary>
    public static readonly GpsSection Off = new(0, 0, SimDuration.Zero);

    public static Shape<GpsSection> Shaped { get; } = Shape.Form(
        scalar: Shape.Choice(
            ("off", Off),
            ("rtk", new GpsSection(0.03, 5, SimDuration.FromMillis(100))),
            ("standard", new GpsSection(0.7, 5, SimDuration.FromMillis(200)))),
        map: Shape.Fields<GpsSection>());
}

/// <summary>A drone's estimate of its position: the latest fix that has arrived, extrapolated with the mean of the
/// velocities at the fix and now.</summary>
internal sealed class GpsReceiver(FlightPlan plan)
{
    /// <summary>The true states at the times of the fixes, oldest first. Only the first has arrived at the drone.
    /// </summary>
    private readonly List<(SimTime At, Body Fix)> _fixes = [];
    private SimTime _next;

    /// <summary>Forgets all fixes, after a restart.</summary>
    public void Reset() => _fixes.Clear();

    /// <summary>The estimated position now, m.</summary>
    public Vec3 Estimate(AgentContext context, Body truth)
    {
        GpsSection gps = plan.Gps;
        if (gps.Rate <= 0)
        {
            return truth.Position;
        }

        if (_fixes.Count == 0 || context.Now >= _next)
        {
            _fixes.Add((context.Now, truth));
            _next = Ticks.After(context.Now, SimDuration.FromSeconds(1 / gps.Rate));
        }

        while (_fixes.Count > 1 && _fixes[1].At + gps.Delay <= context.Now)
        {
            _fixes.RemoveAt(0);
        }

        (SimTime at, Body fix) = _fixes[0];
        return fix.Position + plan.GpsErrors.Of(plan, context.Self.Index, context.Now)
            + ((fix.Velocity + truth.Velocity) * (0.5 * (context.Now - at).Seconds));
    }
}

/// <summary>Aligns instants to whole multiples of a period, so that all drones act at the same times.</summary>
internal static class Ticks
{
    /// <summary>The first multiple of a period after an instant.</summary>
    public static SimTime After(SimTime instant, SimDuration period) =>
        new(instant.Micros - (instant.Micros % period.Micros) + period.Micros);
}
