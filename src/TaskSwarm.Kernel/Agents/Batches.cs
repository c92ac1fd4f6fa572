using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Protocols;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Kernel.Agents;

/// <summary>What agents do for each of several items, in their order.</summary>
internal static class Batches
{
    public static void EmitAll(this AgentContext context, IEnumerable<DomainEvent> events)
    {
        foreach (DomainEvent domainEvent in events)
        {
            context.Emit(domainEvent);
        }
    }

    public static void WatchAll(this PeerWatch watch, IEnumerable<AgentId> peers, SimTime now)
    {
        foreach (AgentId peer in peers)
        {
            watch.Watch(peer, now);
        }
    }
}
