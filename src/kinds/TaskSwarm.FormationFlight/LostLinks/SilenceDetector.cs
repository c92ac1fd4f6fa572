using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.FormationFlight.LostLinks;

internal enum LinkState
{
    Heard,

    /// <summary>Several consecutive periodic messages are missing.</summary>
    Silent,

    /// <summary>The silence has outlasted <c>control.linkTimeout</c>.</summary>
    Lost,
}

/// <summary>The detector of silence that the station and all drones use, so that both ends of a link agree on its
/// state.</summary>
internal static class SilenceDetector
{
    /// <summary>Spans two of the station's periodic messages.</summary>
    private static readonly SimDuration TwoPeriods = SimDuration.FromMillis(1100);

    public static SimDuration SilentAfter(FlightPlan plan) => TwoPeriods + plan.Control.Beacon + plan.TalkTime;

    public static SimDuration LostAfter(FlightPlan plan) => plan.Control.LinkTimeout + plan.TalkTime;

    public static LinkState StateOf(FlightPlan plan, SimTime heardAt, SimTime now)
    {
        if (now - heardAt > LostAfter(plan))
        {
            return LinkState.Lost;
        }

        return now - heardAt > SilentAfter(plan) ? LinkState.Silent : LinkState.Heard;
    }
}
