using System.Collections.Immutable;

namespace TaskSwarm.Routing.Lots;

// The messages of a LotAuction. Replies hold only prices and sets of tasks. A set is in ascending order, so that it
// does not show the sequence of a plan. An epoch is the number of the best allocation so far.

/// <summary>The price of an agent's plan, and the tasks of it that may move; a default array if it takes no part.
/// </summary>
internal record PlanPriced(RoundStep At, double Price, ImmutableArray<int> Tasks) : RoundReply(At)
{
    public override int SizeBytes =>
        RoundCall.HeaderBytes + (Tasks.IsDefault ? 0 : RoundCall.NumberBytes * Tasks.Length);
}

/// <summary>Asks an agent to offer up to so many of its tasks in a lot: one, and those that it would do next to it.
/// </summary>
internal readonly record struct OfferRequest(int Lot, int Task, int Count);

internal sealed record CallForOffers(RoundStep At, ImmutableArray<OfferRequest> Requests) : RoundCall(At)
{
    public override int SizeBytes => HeaderBytes + (3 * NumberBytes * Requests.Length);
}

/// <summary>The tasks that an agent puts in a lot, and by how much its price falls without them.</summary>
internal readonly record struct Offer(ImmutableArray<int> Tasks, double Saving);

/// <summary>An offer for each request, in the order of the call.</summary>
internal sealed record OffersMade(RoundStep At, ImmutableArray<Offer> Offers) : RoundReply(At)
{
    public override int SizeBytes => RoundCall.HeaderBytes
        + Offers.Sum(static offer => RoundCall.PriceBytes + (RoundCall.NumberBytes * offer.Tasks.Length));
}

/// <summary>Asks for a bid on the next task of a lot.</summary>
/// <param name="Lot">The lot's number in its round.</param>
/// <param name="Task">The task.</param>
/// <param name="Won">The lot's previous task if the agent has won that; else <see cref="Lot.NoTask"/>.</param>
/// <param name="Ceiling">A higher bid cannot win.</param>
internal readonly record struct BidRequest(int Lot, int Task, int Won, double Ceiling);

internal sealed record CallForLotBids(RoundStep At, ImmutableArray<BidRequest> Requests) : RoundCall(At)
{
    public override int SizeBytes => HeaderBytes + (((3 * NumberBytes) + PriceBytes) * Requests.Length);
}

/// <summary>For each request, by how much the agent's price rises with the task; infinity for a refusal.</summary>
internal sealed record BidsMade(RoundStep At, ImmutableArray<double> Bids) : RoundReply(At)
{
    public override int SizeBytes => RoundCall.HeaderBytes + (RoundCall.PriceBytes * Bids.Length);
}

/// <summary>An agent's part of a sold lot: it gives up what it has offered, and takes the tasks that it has won, in
/// this order.</summary>
internal readonly record struct Share(int Lot, ImmutableArray<int> Won)
{
    public int SizeBytes => RoundCall.NumberBytes * (1 + Won.Length);
}

/// <summary>A lot may be kept. The agent tells the <see cref="LotOptions.Clearer"/> what its share would need.
/// </summary>
internal sealed record TryLot(RoundStep At, Share Share) : RoundCall(At)
{
    public override int SizeBytes => HeaderBytes + Share.SizeBytes;
}

internal sealed record LotTried(RoundStep At, bool Fits) : RoundReply(At);

/// <summary>The agents whose plans a lot changes, and the most that it may add to the price of their waits.</summary>
internal readonly record struct LotToClear(ImmutableArray<int> Agents, double Ceiling);

/// <summary>Asks which lots can be kept together, in this order of preference. <c>Members</c> are the agents of the
/// auction.</summary>
internal sealed record CallForClearance(RoundStep At, ImmutableArray<int> Members, ImmutableArray<LotToClear> Lots)
    : RoundCall(At)
{
    public override int SizeBytes => HeaderBytes + (PriceBytes * Lots.Length)
        + (NumberBytes * (Members.Length + Lots.Sum(static lot => lot.Agents.Length)));
}

/// <summary>For each lot, by how much it changes the price of all waits; infinity if it cannot be kept.</summary>
internal sealed record LotsCleared(RoundStep At, ImmutableArray<double> Changes) : RoundReply(At)
{
    public override int SizeBytes => RoundCall.HeaderBytes + (RoundCall.PriceBytes * Changes.Length);
}

/// <summary>A lot is kept. That voids the agent's bids in the others, so it is asked what its shares of those that may
/// still be kept cost now.</summary>
internal sealed record KeepLot(RoundStep At, Share Kept, ImmutableArray<Share> Others, int Epoch) : RoundCall(At)
{
    public override int SizeBytes => HeaderBytes + Kept.SizeBytes + Others.Sum(static share => share.SizeBytes);
}

/// <summary>The new price of the plan, and by how much each other share changes it. Infinity stands for a share that
/// does not fit.</summary>
internal sealed record LotKept(RoundStep At, double Price, ImmutableArray<double> Changes) : RoundReply(At)
{
    public override int SizeBytes => RoundCall.HeaderBytes + (RoundCall.PriceBytes * Changes.Length);
}

/// <summary>Asks an agent for a cheaper way to do its own tasks, with an effort of about 1.</summary>
internal sealed record ImprovePlan(RoundStep At, double Effort, int Epoch) : RoundCall(At);

internal sealed record PlanImproved(RoundStep At, double Price) : RoundReply(At);

/// <summary>Ends an auction: the agent follows its part of the best allocation, until <see cref="SettleRound"/> commits
/// or undoes that.</summary>
internal sealed record AdoptPlan(RoundStep At, int Epoch) : RoundCall(At);

/// <summary>The plan is not taken if it is no longer possible, as after a delay.</summary>
internal record PlanAdopted(RoundStep At, bool Taken) : RoundReply(At);
