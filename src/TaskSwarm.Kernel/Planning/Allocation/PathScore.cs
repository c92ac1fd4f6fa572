using TaskSwarm.Kernel.Tasks;

namespace TaskSwarm.Kernel.Allocation;

/// <summary>
/// An agent's scores in CBBA. All have diminishing marginal gain, so the consensus reaches at least half of the optimal
/// total score. A task is scored at its best position in the path, where it must fit its time window and must not delay
/// tasks already in the path. If value counts, the score is the value at the start minus the cost; if only cost counts,
/// a constant minus the cost; otherwise the urgency (an integer, see <see cref="TaskOrder"/>) plus 1 / (1 + bid), with
/// the bid of <see cref="PlacementBid"/> in mean durations: the most urgent task goes to the agent that finishes it
/// first, and of equally urgent tasks an agent takes the one that it finishes first.
/// </summary>
/// <param name="basis">The parameters shared by all agents.</param>
/// <param name="agent">The agent, with slots busy as in <see cref="AllocationAgent.FreeFrom"/>.</param>
/// <param name="ready">When all inputs of a task are available if this agent does it, in microseconds, or
/// <see cref="Timetable.Impossible"/>.</param>
public sealed class PathScore(PathScoreBasis basis, int agent, Func<int, long> ready)
{
    /// <summary>What each of its skills adds to an agent's bids, in mean durations. Of equal bidders the specialist
    /// wins, not the first in the file, and the other stays free for tasks that need it.</summary>
    private const double SkillPremium = 1e-9;

    private readonly PathScoreBasis _basis = basis;
    private readonly AllocationProblem _problem = basis.Problem;
    private readonly Func<int, long> _ready = ready;
    private readonly int _agent = agent;
    private readonly AgentSchedule _base = new(basis.Problem, agent, basis.HasTravel);
    private readonly AgentSchedule _schedule = new(basis.Problem, agent, basis.HasTravel);
    private readonly List<TaskId> _path = [];
    private readonly List<(long Start, long End)> _times = [];

    /// <summary>Number of path positions tried.</summary>
    public long Tried { get; private set; }

    /// <summary>Fixes a path; later tasks are scheduled after it.</summary>
    public void Settle(IReadOnlyList<TaskId> path)
    {
        Turn(path);
        _base.CopyFrom(_schedule);
        _path.Clear();
        Follow();
    }

    /// <summary>The marginal gain of a task at its best position in a path, and that position; negative infinity if it
    /// does not fit.</summary>
    /// <param name="path">Tasks, as indices into <see cref="AllocationProblem.Tasks"/>.</param>
    /// <param name="task">A task outside the path.</param>
    public (double Gain, int Position) Of(IReadOnlyList<TaskId> path, TaskId task)
    {
        Turn(path);
        int t = task.Number;
        long ready = _schedule.HasRoomFor(t) ? _ready(t) : Timetable.Impossible;
        if (ready == Timetable.Impossible)
        {
            return (double.NegativeInfinity, 0);
        }

        ready = Math.Max(ready, Math.Max(_problem.Now.Micros, _problem.Tasks[t].Release.Micros));
        double best = double.NegativeInfinity;
        int at = _path.Count;
        for (int position = CanInsert ? 0 : _path.Count; position <= _path.Count; position++)
        {
            Tried++;
            long start = StartAt(position, t, ready);
            double gain = start == Timetable.Impossible ? double.NegativeInfinity : Gain(t, start);
            if (gain > best)
            {
                (best, at) = (gain, position);
            }
        }

        return (best, at);
    }

    // If agents do several tasks at once, or only cost counts, a task is appended to the path.
    private bool CanInsert => _problem.Agents[_agent].Slots == 1 && _problem.Objective.IsTimed;

    private double Gain(int task, long start)
    {
        AllocationObjective weights = _problem.Objective;
        if (weights.Worth > 0)
        {
            return -PlacementBid.Of(_problem, task, _agent, start, _schedule.Load);
        }

        if (!weights.IsTimed && weights.Imbalance == 0)
        {
            return _basis.CostCeiling - (weights.Cost * _problem.Cost[_agent, task]);
        }

        double bid = PlacementBid.Of(_problem, task, _agent, start, _schedule.Load) - Math.Min(0, _basis.LeastCost);
        double versatility = SkillPremium * ulong.PopCount(_problem.Agents[_agent].Skills);
        return _basis.Urgency[task] + (1 / (1 + Math.Max(0, bid / _basis.Scale) + versatility));
    }

    private long StartAt(int position, int task, long ready)
    {
        AllocationTask t = _problem.Tasks[task];
        bool isEnd = position == _path.Count;
        int before = position == 0 ? _base.Last : _path[position - 1].Number;
        long free = position == 0 ? _base.FreeAt(1) : _times[position - 1].End;
        long start = isEnd ? _schedule.StartBehind(task, ready) : Math.Max(ready, free + _base.Travel(before, task));
        long end = start + (long)_problem.Duration[_agent, task];
        bool fits = start <= t.LatestStart.Micros && end <= t.Deadline.Micros
            && (isEnd || end + _base.Travel(task, _path[position].Number) <= _times[position].Start);
        return fits ? start : Timetable.Impossible;
    }

    private void Turn(IReadOnlyList<TaskId> path)
    {
        if (!path.SequenceEqual(_path))
        {
            _path.Clear();
            _path.AddRange(path);
            Follow();
        }
    }

    // Schedules the path task by task, as a timetable would.
    private void Follow()
    {
        _times.Clear();
        _schedule.CopyFrom(_base);
        foreach (TaskId task in _path)
        {
            long start = _schedule.StartBehind(task.Number, _ready(task.Number));
            _schedule.Add(task.Number, start);
            _times.Add((start, start + (long)_problem.Duration[_agent, task.Number]));
        }
    }
}

/// <summary>Parameters that all agents must share so that their CBBA scores are comparable; computed once per
/// problem.</summary>
public sealed class PathScoreBasis
{
    private PathScoreBasis(
        AllocationProblem problem, IReadOnlyList<int> urgency, double leastCost, double costCeiling, double scale)
    {
        Problem = problem;
        HasTravel = problem.HasTravel;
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

    internal bool HasTravel { get; }

    /// <summary>Computes the parameters.</summary>
    public static PathScoreBasis Of(AllocationProblem problem)
    {
        // Taking the longer of two tasks first gains less than their difference, which must be worth a trip.
        bool keepsDueTimes = problem.Objective.Tardiness > 0;
        int[] urgency = TaskOrder.UrgenciesOf(problem, keepsDueTimes ? 0 : MeanTravelMicros(problem));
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

    /// <summary>The mean time in which an agent reaches a task that it can do.</summary>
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
