using Akka.Actor;
using TaskSwarm.Kernel.Runs;

namespace TaskSwarm.Actors;

/// <summary>
/// An agent's actor reference, and the Akka objects through which a message to it passes. Akka reaches each object
/// through the previous one, which costs five cache misses in a row in a run with many agents. The objects are kept
/// here only to be prefetched, and are never called.
/// </summary>
/// <remarks>Prefetching gains a quarter to a third in the benchmarks <c>timers</c> and <c>contract-net</c>, with
/// 100,000 and 50,000 agents.</remarks>
internal readonly struct AgentActorHandle(ActorBase actor, IActorContext context)
{
    /// <summary>Estimated object sizes in bytes; a wrong estimate only costs time.</summary>
    private const int AddressSize = 64, ContextSize = 160, ActorSize = 32;

    private readonly object? _mailbox = (context as ActorCell)?.Mailbox;
    private readonly object? _queue = (context as ActorCell)?.Mailbox?.MessageQueue;
    private readonly object _context = context;

    /// <summary>Null if the agent has no actor.</summary>
    public IActorRef? Address { get; } = context.Self;

    public void ReadAhead()
    {
        Prefetch.ReadObject(Address, AddressSize);
        Prefetch.ReadObject(_context, ContextSize);
        Prefetch.ReadObject(_mailbox);
        Prefetch.ReadObject(_queue);
        Prefetch.ReadObject(actor, ActorSize);
    }
}
