using TaskSwarm.Kernel.Tasks;

namespace TaskSwarm.Kernel.Allocation;

/// <summary>Computes an agent's scores in CBBA. A task is scored at its best position in the path, minus the cost of
/// delaying later tasks, and all tasks must keep their time windows. If gains diminish, the consensus reaches at least
/// half of the optimal total score. If the objective includes value, the score is the value at the start minus the
/// cost. If it includes only cost, the score is a constant minus the cost. Otherwise the score is the urgency (an
/// integer, see <see cref="TaskOrder"/>) plus 1 / (1 + bid), with the bid of <see cref="PlacementBid"/> in mean
/// durations: the most urgent task goes to the agent that finishes it first, and among equally urgent tasks an agent
/// takes the one that it finishes first.</summary>
/// <param name="basis">The parameters shared by all agents.</param>
/// <param name="agent">The agent, with slots busy as in <see cref="AllocationAgent.FreeFrom"/>.</param>
/// <param name="ready">When all inputs of a task are available if this agent does it, in microseconds, or
/// <see cref="Timetable.Impossible"/>.</param>
internal sealed class PathScore(PathScoreBasis basis, int agent, Func<int, long> ready)
{
    /// <summary>A tiny surcharge on an agent's bids for each skill, in mean durations. Among equal bidders the
    /// specialist thus wins, not the first in the file, and the versatile agent stays free for tasks that need it.
    /// </summary>
    private const double SkillPremium = 1e-9;

    private readonly PathScoreBasis _basis = basis;
    private readonly AllocationProblem _problem = basis.Problem;
    private readonly int _agent = agent;
    private readonly PathInsertion _insertion = new(basis.Problem, agent, ready);

    /// <summary>Number of path positions tried.</summary>
    public long Tried => _insertion.Tried;

    /// <summary>Fixes a path; later tasks are scheduled after it.</summary>
    public void Settle(IReadOnlyList<TaskId> path)
    {
        _insertion.Follow(path);
        _insertion.Settle();
    }

    /// <summary>The marginal gain of a task at its best position in a path, and that position; negative infinity if it
    /// does not fit.</summary>
    /// <param name="path">Tasks, as indices into <see cref="AllocationProblem.Tasks"/>.</param>
    /// <param name="task">A task outside the path.</param>
    public (double Gain, int Position) Of(IReadOnlyList<TaskId> path, TaskId task)
    {
        _insertion.Follow(path);
        return _insertion.Cheapest(task.Number) is { } place
            ? (Gain(task.Number, place.Cost), place.Position)
            : (double.NegativeInfinity, 0);
    }

    private double Gain(int task, double cost)
    {
        AllocationObjective weights = _problem.Objective;
        if (weights.Worth > 0)
        {
            return -cost;
        }

        if (!weights.IsTimed && weights.Imbalance == 0)
        {
            return _basis.CostCeiling - (weights.Cost * _problem.Cost[_agent, task]);
        }

        double bid = cost - Math.Min(0, _basis.LeastCost);
        double versatility = SkillPremium * ulong.PopCount(_problem.Agents[_agent].Skills);
        return _basis.Urgency[task] + (1 / (1 + Math.Max(0, bid / _basis.Scale) + versatility));
    }
}

/// <summary>Parameters that all agents must share so that their CBBA scores are comparable; computed once per
/// problem.</summary>
internal sealed class PathScoreBasis
{
    private PathScoreBasis(
        AllocationProblem problem, IReadOnlyList<int> urgency, double leastCost, double costCeiling, double scale)
    {
        Problem = problem;
        Urgency = urgency;
        LeastCost = leastCost;
        CostCeiling = costCeiling;
        Scale = scale;
    }

    /// <summary>The problem.</summary>
    public AllocationProblem Problem { get; }

    /// <summary>The constant from which the weighted cost is subtracted if only cost counts: the penalty of an
    /// unassigned task, or, where that is more than a thousand times any cost, the highest cost plus 1.</summary>
    public double CostCeiling { get; }

    /// <summary>Urgency of each task; the highest number goes first; see <see cref="TaskOrder"/>. Equally urgent tasks
    /// have the same number.</summary>
    public IReadOnlyList<int> Urgency { get; }

    /// <summary>The lowest weighted cost of any assignment.</summary>
    public double LeastCost { get; }

    /// <summary>Mean duration of a task in seconds.</summary>
    public double Scale { get; }

    /// <summary>Computes the parameters.</summary>
    public static PathScoreBasis Of(AllocationProblem problem)
    {
        // Starting the longer of two tasks first saves less than the difference of their durations. So tasks count as
        // equally urgent unless that difference exceeds a mean trip.
        bool keepsDueTimes = problem.Objective.Tardiness > 0;
        double trip = problem.Objective.Distance > 0 ? double.PositiveInfinity : MeanTravelMicros(problem);
        int[] urgency = TaskOrder.UrgenciesOf(problem, keepsDueTimes ? 0 : trip);
        double least = 0;
        double most = 0;
        double sum = 0;
        long count = 0;
        for (int t = 0; t < problem.Tasks.Count; t++)
        {
            for (int a = 0; a < problem.Agents.Count; a++)
            {
                if (problem.CanDo(a, t))
                {
                    double cost = problem.Objective.Cost * problem.Cost[a, t];
                    (least, most) = count == 0 ? (cost, cost) : (Math.Min(least, cost), Math.Max(most, cost));
                    sum += problem.Duration[a, t] / 1e6;
                    count++;
                }
            }
        }

        double unplaced = problem.Objective.Unplaced;
        bool isModerate = unplaced <= 1000 * (1 + Math.Max(Math.Abs(least), Math.Abs(most)));
        double scale = count > 0 && sum > 0 ? sum / count : 1;
        return new PathScoreBasis(problem, urgency, least, isModerate ? unplaced : most + 1, scale);
    }

    /// <summary>Combines parameters computed by another agent with this agent's own problem.</summary>
    /// <param name="problem">The tasks, and at least this agent.</param>
    /// <param name="urgency">See <see cref="Urgency"/>.</param>
    /// <param name="leastCost">See <see cref="LeastCost"/>.</param>
    /// <param name="costCeiling">See <see cref="CostCeiling"/>.</param>
    /// <param name="scale">See <see cref="Scale"/>.</param>
    public static PathScoreBasis Told(
        AllocationProblem problem, IReadOnlyList<int> urgency, double leastCost, double costCeiling, double scale) =>
        new PathScoreBasis(problem, urgency, leastCost, costCeiling, scale);

    /// <summary>The mean travel time from an agent's position to a task, over all pairs in which the agent can do the
    /// task.</summary>
    private static double MeanTravelMicros(AllocationProblem problem)
    {
        if (!problem.HasTravel)
        {
            return 0;
        }

        double sum = 0;
        long count = 0;
        for (int task = 0; task < problem.Tasks.Count; task++)
        {
            for (int agent = 0; agent < problem.Agents.Count; agent++)
            {
                if (problem.CanDo(agent, task))
                {
                    sum += problem.TravelMicros(agent, -1, task);
                    count++;
                }
            }
        }

        return sum / Math.Max(1, count);
    }
}
