using TaskSwarm.Kernel.Random;

namespace TaskSwarm.Routing.Lots;

/// <summary>A <see cref="LotAuction"/> without messages: a central search by whoever knows all plans.</summary>
/// <param name="tasks">The tasks.</param>
/// <param name="bidders">One for each agent, opened on its first plan.</param>
/// <param name="random">The searcher's stream.</param>
internal sealed class LocalAuction(ILotTasks tasks, IReadOnlyList<LotBidder> bidders, RandomStream random)
{
    private readonly LotAuction _auction = new(tasks);

    /// <param name="open">The tasks that are in no plan.</param>
    /// <param name="held">The tasks of each agent.</param>
    public void Open(IEnumerable<int> open, IReadOnlyList<IReadOnlyList<int>> held)
    {
        _auction.Open(Enumerable.Range(0, bidders.Count), open, static (_, at) => new AskForPrice(at));
        Exchange((agent, call) => new PlanPriced(call.At, bidders[agent].Price, [.. held[agent]]));
    }

    public void HoldRound(LotOptions options)
    {
        _auction.BeginRound(options, random);
        Exchange(Bid);
    }

    /// <inheritdoc cref="LotAuction.Improve"/>
    public void Improve(double effort)
    {
        _auction.Improve(effort, random);
        Exchange(Bid);
    }

    /// <returns>Each agent's part of the best allocation.</returns>
    public IPricedPlan[] Close() => [.. bidders.Select(bidder => bidder.Close(_auction.Allotment.Epoch))];

    private RoundReply Bid(int agent, RoundCall call) => bidders[agent].Answer(call, random)!;

    private void Exchange(Func<int, RoundCall, RoundReply> answer)
    {
        for (int next = 0; next < _auction.Outbox.Count; next++)
        {
            (int agent, RoundCall call) = _auction.Outbox[next];
            _auction.Receive(agent, answer(agent, call), random);
        }

        _auction.Outbox.Clear();
    }

    private sealed record AskForPrice(RoundStep At) : RoundCall(At);
}
