using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.FormationFlight.LostLinks;

/// <summary>
/// The part of a drone's broadcast that says when it last knew of each other drone. A lost drone gives way to all that
/// it missed, even if they are back by now, so those who reserve its space must go by its list, beside their own.
/// </summary>
/// <remarks>No message is made of a broadcast. As with positions, a listener works out what it said.</remarks>
internal sealed class HeardList(LostLinkPlan procedure, AgentContext context, LastPosition sender)
{
    /// <summary>A last contact is sought in steps of so many ticks, and then tick by tick among so many steps.
    /// </summary>
    private const int Stride = 10, FineStrides = 5;

    /// <summary>A listener's roll with the sender's times of last contact. The positions stay the listener's.</summary>
    public Roll Apply(Roll roll) => roll with
    {
        Drones = [.. roll.Drones.Select(other => other with { At = MissedSince(other.Id) ?? roll.At })],
    };

    /// <returns>Null if the sender counted the other drone as present.</returns>
    private SimTime? MissedSince(AgentId other)
    {
        long tick = procedure.Flight.Tick.Micros;
        SimTime coarse = LastContact(other, sender.At, Stride * tick);
        var from = SimTime.Min(sender.At, new SimTime(coarse.Micros + (FineStrides * Stride * tick)));
        SimTime last = LastContact(other, from, tick);
        return last + procedure.Patience(isRelayed: false) < sender.At ? procedure.RollAt(last) : null;
    }

    private SimTime LastContact(AgentId other, SimTime from, long stepMicros)
    {
        SimTime at = from;
        while (at.Micros >= stepMicros && !Knew(other, at))
        {
            at = new SimTime(at.Micros - stepMicros);
        }

        return at;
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
