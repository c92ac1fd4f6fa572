using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Tasks;

namespace TaskSwarm.Allocation.Auctions;

/// <summary>
/// The central form of an auction: the same rounds, award rule and bids as between agents; bids are marginal costs on a
/// timetable. Tasks are offered once their predecessors are placed. Not optimal: awards are never revised.
/// </summary>
/// <param name="rule">Determines the winners of a round.</param>
internal sealed class AuctionAllocator(IAuctionRule rule) : IAllocator
{
    public string Name => rule.Name;

    /// <remarks>Limits the number of bids held at once.</remarks>
    public string? Objection(AllocationProblem problem) =>
        problem.CoalitionObjection(Name) ?? problem.SizeObjection(Name, 2_000_000);

    public Assignment Allocate(AllocationProblem problem, RandomStream random)
    {
        var auction = new Auction(problem, rule);
        while (auction.Round())
        {
            Interruption.ThrowIfRequested();
        }

        return auction.Timetable.ToAssignment(auction.Effort);
    }
}

/// <summary>State of a running auction: offered tasks, current bids, awards.</summary>
internal sealed class Auction
{
    private readonly IAuctionRule _rule;
    private readonly AgentSchedule[] _tracks;
    private readonly BundleBidder[] _books;
    private readonly IReadOnlyList<BundleBid>?[] _bids;
    private readonly SortedSet<int> _open = [];
    private readonly PrecedenceGraph _graph;

    /// <summary>Offers every task without predecessors.</summary>
    public Auction(AllocationProblem problem, IAuctionRule rule)
    {
        (_rule, Timetable) = (rule, new Timetable(problem));
        bool travels = problem.HasTravel;
        int agents = problem.Agents.Count;
        _tracks = [.. Enumerable.Range(0, agents).Select(a => new AgentSchedule(problem, a, travels))];
        _books =
        [
            .. Enumerable.Range(0, agents).Select(a => new BundleBidder(
                problem, _tracks[a], new AgentSchedule(problem, a, travels), t => Timetable.InputsAt(t, a))),
        ];
        _bids = new IReadOnlyList<BundleBid>?[agents];
        _graph = new PrecedenceGraph(problem);
        Offer(_graph.Sources());
    }

    /// <summary>The awards so far.</summary>
    public Timetable Timetable { get; }

    /// <summary>Placements tried by all bidders.</summary>
    public long Effort => _books.Sum(b => b.Tried);

    public bool Round()
    {
        for (int a = 0; a < _books.Length; a++)
        {
            _bids[a] ??= _books[a].Best(new AgentId(a), _rule.MaxBundle, _rule.BidsEach);
        }

        IReadOnlyList<BundleBid> winners = _rule.Decide([.. _bids.SelectMany(b => b!)]);
        foreach ((AgentId bidder, TaskId task) in winners.SelectMany(w => w.Tasks, (w, task) => (w.Bidder, task)))
        {
            Award(task, bidder.Index);
        }

        foreach (BundleBid winner in winners)
        {
            _books[winner.Bidder.Index].Renew(_open);
            _bids[winner.Bidder.Index] = null;
        }

        foreach (TaskId task in winners.SelectMany(w => w.Tasks))
        {
            Offer(_graph.Complete(task.Number));
        }

        return winners.Count > 0;
    }

    private void Award(TaskId task, int agent)
    {
        long start = _tracks[agent].EarliestStart(task.Number, Timetable.InputsAt(task.Number, agent));
        _tracks[agent].Add(task.Number, start);
        Timetable.Place(task.Number, agent, start);
        _open.Remove(task.Number);
        for (int a = 0; a < _books.Length; a++)
        {
            _books[a].Close(task.Number);
            _bids[a] = _bids[a]?.Any(b => b.Tasks.Contains(task)) == true ? null : _bids[a];
        }
    }

    private void Offer(IEnumerable<int> tasks)
    {
        foreach (int task in tasks)
        {
            _open.Add(task);
            Array.ForEach(_books, b => b.Open(task));
            Array.Clear(_bids);
        }
    }
}
