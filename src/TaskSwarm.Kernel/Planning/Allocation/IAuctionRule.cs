using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Tasks;

namespace TaskSwarm.Kernel.Allocation;

/// <summary>
/// Winner determination for one round of a multi-task auction: all agents bid, some bids win, and the other tasks are
/// offered again until none is left or nobody bids. Pure: the same bids give the same winners.
/// </summary>
public interface IAuctionRule
{
    /// <summary>The strategy's name in scenario files.</summary>
    string Name { get; }

    /// <summary>Maximum number of tasks in a bid; 1 in single-item auctions.</summary>
    int MaxBundle { get; }

    /// <summary>Number of bids per agent and round, best first; 1 if only the best one counts.</summary>
    int BidsEach { get; }

    /// <summary>Selects the winning bids; no two share a bidder or a task.</summary>
    /// <param name="bids">All bids of the round, ordered by bidder.</param>
    IReadOnlyList<BundleBid> Decide(IReadOnlyList<BundleBid> bids);
}

/// <summary>An all-or-nothing bid for a bundle of tasks.</summary>
/// <param name="Bidder">The bidding agent.</param>
/// <param name="Tasks">The tasks, in the order in which the bidder would do them.</param>
/// <param name="Cost">Marginal cost of the bundle for the bidder; lower is better.</param>
public sealed record BundleBid(AgentId Bidder, IReadOnlyList<TaskId> Tasks, double Cost);

/// <summary>
/// One agent's bids in a multi-task auction: the marginal costs (<see cref="PlacementBid"/>) of all open tasks, kept
/// sorted, and bundles of the cheapest ones. A bundle is priced by adding its tasks to the schedule: the cheapest first
/// if agents travel, otherwise in ascending order. Bundles are ranked by mean cost per task. Bundles that cost at least
/// as much as leaving their tasks undone are not bid for.
/// </summary>
/// <param name="problem">The problem.</param>
/// <param name="schedule">The agent's schedule, updated by its owner.</param>
/// <param name="trial">A scratch schedule of the same agent.</param>
/// <param name="ready">Returns the time at which all inputs of a task are available at the agent, in microseconds.
/// </param>
internal sealed class BundleBidder(
    AllocationProblem problem, AgentSchedule schedule, AgentSchedule trial, Func<int, long> ready)
{
    /// <summary>Number of cheapest tasks from which bundles are formed.</summary>
    public const int Pool = 7;

    private readonly AllocationProblem _problem = problem;
    private readonly Func<int, long> _ready = ready;
    private readonly AgentSchedule _schedule = schedule;
    private readonly AgentSchedule _trial = trial;
    private readonly bool _travels = problem.HasTravel;
    private readonly double[] _cost = new double[problem.Tasks.Count];
    private readonly SortedSet<(double Cost, int Task)> _singles = [];

    /// <summary>Number of placements tried.</summary>
    public long Tried { get; private set; }

    /// <summary>Adds an offered task.</summary>
    public void Open(int task)
    {
        Tried++;
        double cost = Price(_schedule, task, out _);
        if (cost < _problem.Objective.Unplaced)
        {
            _cost[task] = cost;
            _singles.Add((cost, task));
        }
    }

    /// <summary>Removes a task that is no longer offered.</summary>
    public void Close(int task) => _singles.Remove((_cost[task], task));

    /// <summary>Recomputes all marginal costs after a change of the agent's schedule.</summary>
    /// <param name="open">All tasks on offer.</param>
    public void Renew(IEnumerable<int> open)
    {
        _singles.Clear();
        foreach (int task in open)
        {
            Open(task);
        }
    }

    /// <summary>The best bids, best first.</summary>
    /// <param name="bidder">The agent's number in the run.</param>
    /// <param name="maxBundle">Maximum number of tasks in a bid.</param>
    /// <param name="count">Maximum number of bids.</param>
    public IReadOnlyList<BundleBid> Best(AgentId bidder, int maxBundle, int count)
    {
        if (maxBundle == 1)
        {
            return [.. _singles.Take(count).Select(s => new BundleBid(bidder, [new TaskId(s.Task)], s.Cost))];
        }

        IEnumerable<int> cheapest = _singles.Take(Pool).Select(s => s.Task);
        int[] pool = [.. _travels ? cheapest : cheapest.Order()];
        var bids = new List<(double Mean, int[] Tasks, double Cost)>();
        for (int set = 1; set < 1 << pool.Length; set++)
        {
            if (int.PopCount(set) <= maxBundle)
            {
                int[] tasks = [.. pool.Where((_, at) => (set & (1 << at)) != 0)];
                double cost = Price(tasks);
                if (cost < tasks.Length * _problem.Objective.Unplaced)
                {
                    bids.Add((cost / tasks.Length, tasks, cost));
                }
            }
        }

        // OrderBy is stable: equal bids keep their creation order.
        return
        [
            .. bids.OrderBy(b => b.Mean).Take(count)
                .Select(b => new BundleBid(bidder, [.. b.Tasks.Select(t => new TaskId(t))], b.Cost)),
        ];
    }

    private double Price(int[] tasks)
    {
        if (tasks.Length == 1)
        {
            return _cost[tasks[0]];
        }

        _trial.CopyFrom(_schedule);
        double sum = 0;
        foreach (int task in tasks)
        {
            Tried++;
            sum += Price(_trial, task, out long start);
            if (double.IsPositiveInfinity(sum))
            {
                return sum;
            }

            _trial.Add(task, start);
        }

        return sum;
    }

    private double Price(AgentSchedule schedule, int task, out long start)
    {
        start = schedule.EarliestStart(task, _ready(task));
        return start == Timetable.Impossible
            ? double.PositiveInfinity
            : PlacementBid.Of(_problem, task, schedule.Agent, start, schedule.Load)
                + (_problem.Objective.Distance * schedule.DetourTo(task));
    }
}
