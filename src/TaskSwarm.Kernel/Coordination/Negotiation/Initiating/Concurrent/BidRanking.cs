using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Tasks;

namespace TaskSwarm.Kernel.Negotiation;

/// <summary>The bids of one call, with the costs at which they compete now. A bid is stale if its bidder has since won
/// another task, or an earlier task waits for that bidder, unless the forecast says that the bid is unaffected. A stale
/// bid competes at the forecast cost of a new bid.</summary>
/// <remarks>Awards are assumed to raise bids, so only bids that could still be the lowest are forecast (lazy greedy
/// selection; Minoux, Optimization Techniques, 1978).</remarks>
internal sealed class BidRanking
{
    private readonly Bid[] _bids;

    /// <summary>The bidders whose bids are stale, or may be.</summary>
    private readonly HashSet<AgentId> _stale = [];

    /// <param name="context">The initiator's context.</param>
    /// <param name="open">The task.</param>
    /// <param name="bids">The task's valid bids, ordered by bidder.</param>
    /// <param name="earlier">The pending calls that precede this one.</param>
    /// <param name="bidders">The awards that have been sent.</param>
    /// <param name="forecast">Forecasts stale bids.</param>
    public BidRanking(
        AgentContext context, OpenTask open, Bid[] bids, UndecidedCallSummary earlier, Bidders bidders,
        IBidForecast forecast)
    {
        TaskSpec task = open.Task;
        Dictionary<int, ReceivedBid> received = open.LastCall.Concurrent!.Bids;
        _bids = Array.ConvertAll(
            bids, bid => bid with { Cost = bid.Cost + forecast.PremiumOf(context, task, bid.Bidder) });
        bool areCoupled = forecast.AreBidsCoupled(task);
        bool PrecedesAward(AgentId bidder) => areCoupled
            ? bids.Any(other => bidders.HasWonSince(other.Bidder, received[bidder.Index].Call))
            : bidders.HasWonSince(bidder, received[bidder.Index].Call);
        var doubtful = new List<int>();
        foreach ((int at, (AgentId bidder, double cost)) in _bids.Index())
        {
            if (PrecedesAward(bidder) || earlier.WaitingFor(bidder).Count > 0)
            {
                doubtful.Add(at);
                _stale.Add(bidder);
            }
            else
            {
                Lowest = Math.Min(Lowest, cost);
            }
        }

        foreach (int at in doubtful.OrderBy(at => _bids[at].Cost))
        {
            (AgentId bidder, double cost) = _bids[at];
            if (cost > Lowest && !task.IsTeamwork)
            {
                break;
            }

            ExpectedBid expected = forecast.Revise(context, task, received[bidder.Index], earlier.WaitingFor(bidder));
            cost = Math.Min(cost + (expected.Cost - bids[at].Cost), double.MaxValue / 2);
            if (expected.Holds)
            {
                _stale.Remove(bidder);
            }

            // Raise a stale bid minimally, so that a tie goes to the bid that needs no further round.
            _bids[at] = new Bid(bidder, expected.Holds ? cost : Math.BitIncrement(cost));
            Lowest = Math.Min(Lowest, _bids[at].Cost);
        }
    }

    /// <summary>The bids with their adjusted or forecast costs, ordered by bidder.</summary>
    public Bid[] Bids => _bids;

    /// <summary>The lowest cost among <see cref="Bids"/>; infinite without bids.</summary>
    public double Lowest { get; } = double.PositiveInfinity;

    /// <summary>The bidders whose bids are stale, ascending.</summary>
    public IEnumerable<AgentId> Stale => _bids.Select(static bid => bid.Bidder).Where(IsStale);

    public bool IsStale(AgentId bidder) => _stale.Contains(bidder);
}
