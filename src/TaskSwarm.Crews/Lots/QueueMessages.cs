using System.Collections.Immutable;
using TaskSwarm.Kernel.Allocation;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Routing.Lots;

namespace TaskSwarm.Crews.Lots;

// What a crew adds to the messages of a LotAuction. Within a session, a task is its index in OpenQueue.Tasks.

/// <summary>Opens a session, and asks a worker for the price of its queue.</summary>
/// <param name="At">The step.</param>
/// <param name="Began">See <see cref="OpenMarket"/>.</param>
/// <param name="Tasks">The tasks that may move, ascending.</param>
/// <param name="Held">Those that the dispatcher has awarded to this worker, in the order of their positions.</param>
/// <param name="HandedOver">When the awards of the session will have arrived.</param>
/// <param name="Discount">The factor on the worker's prices, from the promises that it has broken.</param>
internal sealed record OpenQueue(
    RoundStep At, SimTime Began, ImmutableArray<int> Tasks, ImmutableArray<int> Held, SimTime HandedOver,
    double Discount) : OpenMarket(At, Began)
{
    public override int SizeBytes => HeaderBytes + (NumberBytes * (Tasks.Length + Held.Length));
}

/// <summary>Says how the time at which a worker is done, and its load, are priced from now on.</summary>
internal sealed record SetLevels(RoundStep At, PeakPrice Finish, PeakPrice Load) : RoundCall(At);

/// <summary>The price of a worker's queue, and the parts from which that is made.</summary>
internal sealed record QueuePriced(RoundStep At, double Price, ImmutableArray<int> Tasks, QueueValue Stated)
    : PlanPriced(At, Price, Tasks);

/// <summary>The times that a worker offers for the tasks that it has won or kept, ascending by task.</summary>
internal sealed record TimesOffered(
    RoundStep At, QueueValue Stated, ImmutableArray<(int Task, SimTime Start, SimTime End)> Times)
    : PlanAdopted(At, Taken: true)
{
    public override int SizeBytes =>
        RoundCall.HeaderBytes + ((RoundCall.NumberBytes + (2 * RoundCall.PriceBytes)) * Times.Length);
}
