using TaskSwarm.Kernel.Allocation;
using TaskSwarm.Kernel.Random;
using TaskSwarm.Kernel.Runs;

namespace TaskSwarm.Crews.Protocols;

/// <summary>
/// Improves the queues of a re-auction by the contract types of Sandholm (AAAI Spring Symposium 1998): tasks and runs
/// of tasks move, are swapped or reversed, and two agents exchange the rest of their queues. Coalitions also change
/// their members (<see cref="CoalitionSearchMoves"/>). Slightly worse plans are accepted at first (threshold accepting;
/// Dueck and Scheuer, J. Comput. Phys. 90(1), 1990).
/// </summary>
internal sealed class QueueLocalSearch(QueuePlanEvaluator board, RandomStream random)
{
    /// <summary>
    /// The target share of worse plans accepted at the start. The threshold adapts to reach this share, so the search
    /// does not depend on the scale of prices.
    /// </summary>
    private const double Tolerance = 0.05;

    /// <summary>
    /// After this share of its budget, the search returns to the best plan and accepts no worse plans.
    /// </summary>
    private const double Cooling = 0.75;

    private const int LongestRun = 3;

    /// <summary>How many searches a plan with coalitions gets. Teams tie queues together, so that few single moves
    /// improve a plan, and one search often ends far from the best.</summary>
    private const int SearchesWithTeams = 20;

    private readonly AllocationProblem _problem = board.Problem;
    private readonly int _count = board.Problem.Tasks.Count;
    private readonly bool _travels = board.Problem.HasTravel;
    private readonly bool _hasInputs = board.Problem.HasPrecedence;
    private readonly int[][] _alone = [.. board.Problem.Agents.Select(static (_, agent) => new[] { agent })];
    private readonly int[]?[] _able = new int[board.Problem.Tasks.Count][];
    private readonly int[] _marks = new int[board.Problem.Tasks.Count];
    private readonly int[] _moved = new int[board.Problem.Tasks.Count];
    private readonly CoalitionSearchMoves? _teams =
        board.Problem.Tasks.Any(static task => task.IsCoalition)
            ? new CoalitionSearchMoves(board.Problem, random)
            : null;

    private int _mark;

    /// <summary>How many plans are worth trying: a few times the number of single moves.</summary>
    public static long PlansFor(AllocationProblem problem) =>
        15L * problem.Tasks.Count * (problem.Tasks.Count + problem.Agents.Count);

    /// <summary>
    /// The best plan found from <paramref name="start"/>, trying at most about <paramref name="tries"/> placements.
    /// </summary>
    public (QueuePlan Plan, double Price) Improve(QueuePlan start, long tries)
    {
        long until = board.Tried + tries;
        (QueuePlan Plan, double Price) best = Search(start, tries);
        for (int search = 1; _teams is not null && search < SearchesWithTeams && board.Tried < until; search++)
        {
            QueuePlan shaken = Shake(best.Plan, best.Price);
            (QueuePlan Plan, double Price) found = Search(shaken, until - board.Tried);
            if (found.Price < best.Price)
            {
                best = found;
            }
        }

        return best;
    }

    /// <summary>Makes random moves whatever they cost, but drops no task, so that the next search starts elsewhere
    /// (iterated local search).</summary>
    private QueuePlan Shake(QueuePlan plan, double price)
    {
        QueuePlan shaken = plan;
        for (int move = 0; move < 2 * _count; move++)
        {
            QueuePlan trial = shaken.Copy();
            if (Change(trial) is not null && board.Price(trial) - price < _problem.Objective.Unplaced / 2)
            {
                shaken = trial;
            }
        }

        return shaken;
    }

    private (QueuePlan Plan, double Price) Search(QueuePlan start, long tries)
    {
        QueuePlan best = start.Copy();
        QueuePlan current = start.Copy();
        QueuePlan trial = start.Copy();
        long from = board.Tried;
        long plans = PlansFor(_problem);
        double least = Keep(best);
        double price = least;
        double threshold = 0;
        bool isCold = false;
        for (long plan = 0; plan < plans && board.Tried - from < tries; plan++)
        {
            ReactionCancellation.ThrowIfRequested();
            double left = 1 - (Math.Max((double)plan / plans, (double)(board.Tried - from) / tries) / Cooling);
            if (left <= 0 && !isCold)
            {
                current.CopyFrom(best);
                isCold = true;
                threshold = 0;
                price = Keep(current);
            }

            trial.CopyFrom(current);
            double other = Change(trial) is { } changed ? board.Price(trial, changed) : double.PositiveInfinity;
            bool isAccepted = other <= price + threshold;
            if (!isCold && other > price && other - price < _problem.Objective.Unplaced / 2)
            {
                threshold = threshold == 0
                    ? (other - price) * Tolerance
                    : threshold * (1 + (0.3 * ((Tolerance * left) - (isAccepted ? 1 : 0))));
            }

            if (isAccepted)
            {
                (current, trial) = (trial, current);
                price = other;
                board.Keep();
            }

            if (price < least)
            {
                best.CopyFrom(current);
                least = price;
            }
        }

        return (best, least);
    }

    private double Keep(QueuePlan plan)
    {
        double price = board.Price(plan);
        board.Keep();
        return price;
    }

    /// <summary>Changes a plan at random.</summary>
    /// <returns>
    /// The two agents whose queues have changed, with -1 meaning any agent; null if nothing has changed.
    /// </returns>
    private (int, int)? Change(QueuePlan plan)
    {
        int at = random.NextInt(_count);
        int near = 2 * (_problem.Agents.Count + 1);
        int to = random.NextInt(3) == 0
            ? random.NextInt(_count)
            : Math.Clamp(at + random.NextInt((2 * near) + 1) - near, 0, _count - 1);
        if (_teams is not null && _problem.Tasks[plan.Order[at]].IsCoalition && random.NextInt(2) == 0)
        {
            return ChangeTeams(_teams, plan, at, to) ? (-1, -1) : null;
        }

        return random.NextInt(10) switch
        {
            < 2 when _travels => MoveBehindNeighbour(plan, at),
            < 3 when _travels && !_hasInputs => Reverse(plan, Math.Min(at, to), Math.Max(at, to)),
            < 6 => Move(plan, at, to, random.NextInt(2) == 0 ? plan.LeaderOf(plan.Order[at]) : AnyFor(plan.Order[at])),
            < 9 => Swap(plan, at, to),
            _ => ExchangeRest(plan, at, AnyFor(plan.Order[at])),
        };
    }

    /// <summary>
    /// At random: changes a task's team, changes its team and position, or swaps two agents in all teams from this task
    /// on.
    /// </summary>
    private bool ChangeTeams(CoalitionSearchMoves teams, QueuePlan plan, int at, int to)
    {
        int choice = random.NextInt(3);
        if (choice == 0)
        {
            return teams.ExchangeRest(plan, at);
        }

        bool hasChanged = teams.Recruit(plan, plan.Order[at]);
        if (choice == 1 || at == to)
        {
            return hasChanged;
        }

        Shift(plan.Order, at, to);
        return true;
    }

    /// <summary>Moves a task to a position and an agent, sometimes together with the next tasks of its queue.</summary>
    private (int, int)? Move(QueuePlan plan, int at, int to, int agent)
    {
        int task = plan.Order[at];
        int from = plan.LeaderOf(task);
        if (agent != from ? !Give(plan, task, agent) : at == to)
        {
            return null;
        }

        Span<int> run = stackalloc int[LongestRun];
        int length = 0;
        int wanted = from < 0 || !_travels ? 1 : Math.Max(1, random.NextInt(2 * LongestRun) - LongestRun + 1);
        for (int i = at; i < _count && length < wanted; i++)
        {
            if (i == at || (plan.LeaderOf(plan.Order[i]) == from && Give(plan, plan.Order[i], agent)))
            {
                run[length++] = plan.Order[i];
            }
        }

        Shift(plan.Order, at, to);
        for (int i = 1; i < length; i++)
        {
            ShiftBehind(plan.Order, run[i], run[i - 1]);
        }

        return (from, agent);
    }

    /// <summary>
    /// Samples three other tasks, and moves a task behind the sampled task with the shortest travel or set-up to it.
    /// </summary>
    private (int, int)? MoveBehindNeighbour(QueuePlan plan, int at)
    {
        int task = plan.Order[at];
        int best = -1;
        long shortest = long.MaxValue;
        for (int draw = 0; draw < 3; draw++)
        {
            int other = random.NextInt(_count);
            int agent = plan.LeaderOf(plan.Order[other]);
            long way = other != at && agent >= 0 && _problem.CanDo(agent, task)
                ? _problem.TravelMicros(agent, plan.Order[other], task)
                : long.MaxValue;
            if (way < shortest)
            {
                (best, shortest) = (other, way);
            }
        }

        return best < 0 ? null : Move(plan, at, best < at ? best + 1 : best, plan.LeaderOf(plan.Order[best]));
    }

    private (int, int)? Swap(QueuePlan plan, int at, int to)
    {
        int task = plan.Order[at];
        int other = plan.Order[to];
        int first = plan.LeaderOf(task);
        int second = plan.LeaderOf(other);
        if (at == to || (first != second && !(Give(plan, task, second) && Give(plan, other, first))))
        {
            return null;
        }

        Shift(plan.Order, at, to);
        Shift(plan.Order, Array.IndexOf(plan.Order, other), at);
        return (first, second);
    }

    /// <summary>
    /// Reverses, between two positions, the queue of the agent that has the task at the first position (2-opt).
    /// </summary>
    private static (int, int)? Reverse(QueuePlan plan, int first, int last)
    {
        int agent = plan.LeaderOf(plan.Order[first]);
        int swaps = 0;
        while (first < last)
        {
            if (plan.LeaderOf(plan.Order[first]) != agent)
            {
                first++;
            }
            else if (plan.LeaderOf(plan.Order[last--]) == agent)
            {
                (plan.Order[first], plan.Order[last + 1]) = (plan.Order[last + 1], plan.Order[first]);
                first++;
                swaps++;
            }
        }

        return swaps == 0 ? null : (agent, agent);
    }

    private (int, int)? ExchangeRest(QueuePlan plan, int at, int other)
    {
        int agent = plan.LeaderOf(plan.Order[at]);
        if (agent < 0 || other < 0 || agent == other)
        {
            return null;
        }

        foreach (int task in plan.Order.AsSpan(at))
        {
            int holder = plan.LeaderOf(task);
            _ = (holder == agent || holder == other) && Give(plan, task, holder == agent ? other : agent);
        }

        return (agent, other);
    }

    /// <summary>Gives a task to one agent, or to none, if that is possible. Coalitions keep their members.</summary>
    private bool Give(QueuePlan plan, int task, int agent)
    {
        bool isPossible = agent < 0 || Array.BinarySearch(AbleFor(task), agent) >= 0;
        if (isPossible)
        {
            plan.Teams[task] = agent < 0 ? [] : _alone[agent];
        }

        return isPossible;
    }

    private int AnyFor(int task) => AbleFor(task) is { Length: > 0 } able ? able[random.NextInt(able.Length)] : -1;

    /// <summary>The agents that can do a task alone, ascending.</summary>
    private int[] AbleFor(int task) => _able[task] ??= FindAble(task);

    private int[] FindAble(int task) =>
    [
        .. Enumerable.Range(0, _problem.Agents.Count).Where(agent =>
            _problem.CanDo(agent, task) && _problem.Tasks[task].Demand.Less(_problem.Agents[agent].Skills).IsMet),
    ];

    private void ShiftBehind(int[] order, int task, int other)
    {
        int at = Array.IndexOf(order, task);
        int to = Array.IndexOf(order, other);
        Shift(order, at, to < at ? to + 1 : to);
    }

    /// <summary>
    /// Moves a task to another position. Its predecessors or successors in between move with it, to keep the order
    /// topological.
    /// </summary>
    private void Shift(int[] order, int at, int to)
    {
        int step = Math.Sign(to - at);
        int moved = 0;
        int next = at;
        _marks[order[at]] = ++_mark;
        for (int i = at; step != 0 && i != to + step; i += step)
        {
            int task = order[i];
            if (IsDragged(task, isForward: step > 0))
            {
                _moved[moved++] = task;
            }
            else
            {
                order[next] = task;
                next += step;
            }
        }

        for (int i = 0; i < moved; i++)
        {
            order[next + (i * step)] = _moved[i];
        }
    }

    private bool IsDragged(int task, bool isForward)
    {
        IReadOnlyList<TaskInput> inputs = _hasInputs ? _problem.Tasks[task].Inputs : [];
        for (int i = 0; i < inputs.Count; i++)
        {
            (int from, int to) = isForward ? (inputs[i].Task, task) : (task, inputs[i].Task);
            if (_marks[from] == _mark)
            {
                _marks[to] = _mark;
            }
        }

        return _marks[task] == _mark;
    }
}
