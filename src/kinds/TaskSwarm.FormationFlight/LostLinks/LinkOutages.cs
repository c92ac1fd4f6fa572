using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.FormationFlight.LostLinks;

/// <summary>Finds out which broadcasts of a large fleet have to be simulated for one drone. A real drone notes all that
/// it hears, but needs those of distant drones only to schedule its way out.</summary>
/// <remarks>This looks ahead at the network, so no decision of a drone may depend on it.</remarks>
internal sealed class LinkOutages(FlightPlan plan, AgentContext context)
{
    /// <summary>How long before an outage the whole fleet is called, in multiples of
    /// <see cref="LostLinkPlan.StopsAfter"/>. The station has time to announce the drones that were lost earlier.
    /// </summary>
    private const int Lead = 2;

    private LostLinkPlan Procedure => plan.LostLink!;

    private AgentId Station => context.World.MachineOf(plan.Ground);

    /// <summary>Whether the drone is, or will soon be, without the station and some other drone for so long that it
    /// has to fly its way out.</summary>
    public bool MayNeedSchedule()
    {
        bool losesStation = context.World.DownSince(plan.Ground) < SimTime.Never
            || HasOutage(Station, MetresToStation(context.Self));
        if (Procedure.Peers is not null || !losesStation)
        {
            return false;
        }

        // The distance does not count, since drones that fall silent by flying out of range are ignored.
        return plan.Drones.Any(drone => HasOutage(drone, metres: 0));
    }

    /// <summary>Whether the station can relay another drone's position now.</summary>
    public bool CanRelay(AgentId drone) =>
        Procedure.Peers is null && context.World.DownSince(plan.Ground) == SimTime.Never
        && AreLinked(context.Self, Station, context.Now, MetresToStation(context.Self))
        && AreLinked(drone, Station, context.Now, MetresToStation(drone));

    private double MetresToStation(AgentId drone) => context.World.HasBody(Station)
        ? context.World.BodyOf(drone).Position.DistanceTo(context.World.BodyOf(Station).Position)
        : 0;

    private bool AreLinked(AgentId one, AgentId other, SimTime at, double metres) => one == other
        || (context.Broadcasts.DelayOf(one, other, at, metres) is not null
            && context.Broadcasts.DelayOf(other, one, at, metres) is not null);

    /// <summary>Whether an outage of the link with another agent is under way or near, and lasts until about the link
    /// timeout. The search goes backwards from the end of each span, so that a good link takes few draws.</summary>
    private bool HasOutage(AgentId other, double metres)
    {
        SimDuration step = Procedure.RollPeriod;
        SimDuration span = Procedure.ReservedAfter - Procedure.StopsAfter;
        SimTime latest = context.Now + (Procedure.StopsAfter * Lead);
        var begins = new SimTime(Math.Max(0, context.Now.Micros - span.Micros));
        for (SimTime at = begins + span; begins <= latest;)
        {
            if (AreLinked(context.Self, other, at, metres))
            {
                begins = at + step;
                at = begins + span;
            }
            else if (at < begins + step)
            {
                return true;
            }
            else
            {
                at -= step;
            }
        }

        return false;
    }
}
