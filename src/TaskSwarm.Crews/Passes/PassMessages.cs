using System.Collections.Immutable;
using TaskSwarm.Crews.Lots;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Routing.Lots;

namespace TaskSwarm.Crews.Passes;

// The messages of a PassAuction. Replies hold only times and prices.

/// <summary>Opens a session, and asks a worker when it would be free without the tasks on offer.</summary>
/// <param name="At">The step.</param>
/// <param name="Began">See <see cref="OpenMarket"/>.</param>
/// <param name="Tasks">The tasks on offer, ascending.</param>
/// <param name="Parts">For each, the number of parts into which its task was split.</param>
/// <param name="HandedOver">When the awards of the session will have arrived.</param>
/// <param name="Discount">The factor on the worker's prices, from the promises that it has broken.</param>
internal sealed record OpenPasses(
    RoundStep At, SimTime Began, ImmutableArray<int> Tasks, ImmutableArray<int> Parts, SimTime HandedOver,
    double Discount) : OpenMarket(At, Began)
{
    public override int SizeBytes => HeaderBytes + (2 * NumberBytes * Tasks.Length);
}

/// <summary>A worker without the tasks on offer.</summary>
/// <param name="At">The step.</param>
/// <param name="Done">When it is done, and home.</param>
/// <param name="Load">Its seconds of work.</param>
/// <param name="Waits">The times of those on offer that it holds; empty without <see cref="Reservations"/>.</param>
internal sealed record PassesOpened(RoundStep At, SimTime Done, double Load, ImmutableArray<WaitingTask> Waits)
    : RoundReply(At)
{
    public override int SizeBytes => RoundCall.HeaderBytes + (PassBid.Bytes * Waits.Length);
}

/// <summary>What a worker is to do with a task in a pass.</summary>
internal enum PassAction : byte
{
    /// <summary>Bid for it.</summary>
    Bid,

    /// <summary>Bid for it, and take it unless it refuses, since nobody else is asked.</summary>
    Take,

    /// <summary>Like <see cref="Take"/>, but behind all its tasks.</summary>
    Append,

    /// <summary>Take it at the given times, since its bid has won. This gets no answer.</summary>
    Won,
}

/// <summary>One task in one pass.</summary>
/// <param name="Action">What is asked.</param>
/// <param name="Lane">Tells apart the passes that run at once; a later pass reuses it.</param>
/// <param name="Pass">The number of the pass.</param>
/// <param name="Task">The task or part.</param>
/// <param name="Parts">The number of parts into which its task was split.</param>
/// <param name="From">When its inputs reach the worker; the start of a task that is won.</param>
/// <param name="Until">The end of a task that is won.</param>
internal readonly record struct PassRequest(
    PassAction Action, int Lane, int Pass, int Task, int Parts, SimTime From, SimTime Until = default)
{
    public const int Bytes = 24;
}

internal sealed record CallForPassBids(RoundStep At, ImmutableArray<PassRequest> Requests) : RoundCall(At)
{
    public override int SizeBytes => HeaderBytes + (PassRequest.Bytes * Requests.Length);
}

/// <summary>The times that a worker offers for a task, and its price.</summary>
/// <param name="Start">When it would start.</param>
/// <param name="End">When it would end.</param>
/// <param name="Done">When the worker would then be done with all tasks, and home.</param>
/// <param name="Busy">The seconds for which the task occupies it, with the travel or set-up that it adds.</param>
/// <param name="Cost">What the task adds to the terms of the objective that do not depend on time; infinity for a
/// refusal.</param>
internal readonly record struct PassBid(SimTime Start, SimTime End, SimTime Done, double Busy, double Cost)
{
    public const int Bytes = 40;

    public static PassBid Refusal => new(SimTime.Never, SimTime.Never, SimTime.Never, 0, double.PositiveInfinity);

    public bool IsRefusal => double.IsPositiveInfinity(Cost);
}

/// <summary>A bid for each request that asks for one, in their order; a default array if the worker has left the
/// session.</summary>
internal sealed record PassBidsMade(RoundStep At, ImmutableArray<PassBid> Bids) : RoundReply(At)
{
    public override int SizeBytes => RoundCall.HeaderBytes + (Bids.IsDefault ? 0 : PassBid.Bytes * Bids.Length);
}
