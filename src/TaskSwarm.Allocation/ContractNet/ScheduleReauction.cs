using TaskSwarm.Allocation.Scheduling;
using TaskSwarm.Kernel.Allocation;
using TaskSwarm.Kernel.Random;
using TaskSwarm.Kernel.Runs;

namespace TaskSwarm.Allocation.ContractNet;

/// <summary>
/// Re-auction if times matter: one or two tasks are announced earlier or later than before, within precedence, and all
/// bids are repeated; bids may use idle gaps. The new order is kept if the objective does not rise.
/// </summary>
internal sealed class ScheduleReauction : IReauction
{
    private readonly AllocationProblem _problem;
    private readonly PrecedenceGraph _graph;
    private readonly Timetable _timetable;
    private readonly int[][] _able;
    private readonly int _bids;
    private int[] _order;
    private double _objective;
    private long _tried;

    /// <summary>Announces each task once.</summary>
    public ScheduleReauction(AllocationProblem problem)
    {
        _problem = problem;
        _graph = new PrecedenceGraph(problem);
        _timetable = new Timetable(problem);
        _order = [.. TaskOrder.Of(problem)];
        _able = [.. problem.Tasks.Select((_, t) => problem.AgentsFor(t).ToArray())];
        _bids = _able.Sum(static a => a.Length);
        _objective = Award(_order);
    }

    public bool Round(RandomStream random, long tries)
    {
        double before = _objective;
        long until = _tried + tries;
        while (_tried < until && _order.Length > 1)
        {
            ReactionCancellation.ThrowIfRequested();
            int[] order = [.. _order];
            for (int moves = 1 + random.NextInt(2); moves > 0; moves--)
            {
                _graph.Shift(order, random);
            }

            // Counted, so that the round also ends if no agent can do any task.
            _tried++;

            // Precedence often leaves a few tasks no other order, and the same order has the same awards.
            if (order.AsSpan().SequenceEqual(_order))
            {
                _tried += _bids;
                continue;
            }

            double objective = Award(order);
            if (objective <= _objective)
            {
                _order = order;
                _objective = objective;
            }
        }

        return _objective < before;
    }

    public Assignment ToAssignment()
    {
        Award(_order);
        return _timetable.ToAssignment(_tried);
    }

    private double Award(int[] order)
    {
        _tried += _bids;
        _timetable.Clear();
        foreach (int task in order)
        {
            if (_problem.Tasks[task].IsCoalition)
            {
                AwardCoalition(task);
            }
            else
            {
                AwardOne(task);
            }
        }

        return _timetable.Objective();
    }

    private void AwardOne(int task)
    {
        int winner = -1;
        long start = Timetable.Impossible;
        double best = _problem.Objective.Unplaced;
        foreach (int agent in _able[task])
        {
            long possible = _timetable.EarliestStart(task, agent, mayInsert: true);
            if (possible == Timetable.Impossible)
            {
                continue;
            }

            double bid = PlacementBid.Of(_problem, task, agent, possible, _timetable.LoadOf(agent));
            if (bid < best)
            {
                winner = agent;
                start = possible;
                best = bid;
            }
        }

        _timetable.TryPlace(task, winner, start);
    }

    // Agents with a missing skill join in the order of their earliest starts.
    private void AwardCoalition(int task)
    {
        IEnumerable<int> earliestFirst = _able[task].OrderBy(a => _timetable.EarliestStart(task, a))
            .TakeWhile(a => _timetable.EarliestStart(task, a) != Timetable.Impossible);
        if (_problem.TeamOf(task, earliestFirst) is { } members)
        {
            _timetable.TryPlace(task, members);
        }
    }
}
