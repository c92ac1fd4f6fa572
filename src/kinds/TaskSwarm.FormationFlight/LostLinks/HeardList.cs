using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.FormationFlight.LostLinks;

/// <summary>
/// The part of a drone's broadcast that says when it last knew of each other drone. A lost drone gives way to all that
/// it missed, even if they are back by now, so those who reserve its space must go by its list and not by their own.
/// </summary>
/// <remarks>No message is made of a broadcast. As with positions, a listener works out what it said.</remarks>
internal sealed class HeardList(LostLinkPlan procedure, AgentContext context, LastPosition sender)
{
    /// <summary>An older contact counts as this old, which only makes a reservation longer.</summary>
    private static readonly SimDuration Oldest = SimDuration.FromMillis(120_000);

    /// <summary>A listener's roll without the sender, in which those whom the sender missed are missing too.</summary>
    public Roll Apply(Roll roll) => roll with
    {
        Drones =
        [
            .. roll.Drones.Where(other => other.Id != sender.Id)
                .Select(other => other.At < roll.At ? other : AsListed(other)),
        ],
    };

    private LastPosition AsListed(LastPosition other)
    {
        SimDuration tick = procedure.Flight.Tick;
        SimTime at = sender.At;
        while (at.Micros >= tick.Micros && sender.At - at < Oldest && !Knew(other.Id, at))
        {
            at = new SimTime(at.Micros - tick.Micros);
        }

        bool isMissed = at + procedure.Patience(isRelayed: false) < sender.At;
        return isMissed ? other with { At = procedure.RollAt(at) } : other;
    }

    private bool Knew(AgentId other, SimTime at)
    {
        bool Reaches(AgentId from, AgentId to) => context.Broadcasts.DelayOf(from, to, at, context.World) is not null;
        AgentId station = procedure.Flight.Ground;
        return !context.World.HasBody(other) || !context.World.HasBody(sender.Id)
            || (Reaches(other, sender.Id) && Reaches(sender.Id, other))
            || (Reaches(other, station) && Reaches(sender.Id, station));
    }
}
