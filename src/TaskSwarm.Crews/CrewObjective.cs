using TaskSwarm.Kernel.Allocation;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Crews;

/// <summary>
/// Each task's contribution to the plan's objective, given its times; used by bids and re-auctions. Heuristic terms
/// favour urgent tasks and, where more tasks will arrive, keep slack before due times and free agents early.
/// </summary>
[Immutable]
internal sealed class CrewObjective
{
    /// <summary>The weight of a tie-break relative to the objective's weights.</summary>
    private const double TieWeight = 1e-4;

    /// <summary>The most that the terms which only break ties add to a bid.</summary>
    private const double TieBreakOfBid = 1e-3;

    /// <summary>
    /// The share of the response weight that a task with successors gets under the default objective, where mainly the
    /// end of the whole job matters.
    /// </summary>
    private const double WithinJob = 0.02;

    /// <summary>
    /// Slack below this many mean durations counts as a risk, as in the apparent tardiness cost rule.
    /// </summary>
    private const double LookAhead = 3;

    /// <summary>
    /// The share of the tardiness weight that already applies at the due time, if the future is uncertain.
    /// </summary>
    private const double Caution = 0.3;

    private readonly CrewTaskTable _tasks;
    private readonly AllocationObjective _weights;
    private readonly TaskWeights[] _stakes;
    private readonly double _caution;
    private readonly double _margin;

    /// <summary>
    /// The weight per second of delay per second of work. This term is the same for every order of a queue without idle
    /// time, so it only keeps agents from waiting while they could work ahead.
    /// </summary>
    private readonly double _eagerness;

    public CrewObjective(CrewTaskTable tasks)
    {
        CrewPlan plan = tasks.Plan;
        _tasks = tasks;
        _weights = plan.Whole.Objective;
        _stakes = new TaskWeights[plan.Whole.Tasks.Count];
        Pace = _weights.Makespan + _weights.Response + (TieWeight * (_weights.Tardiness + _weights.Worth));
        int lowest = plan.Whole.Tasks.Select(static task => task.Priority).DefaultIfEmpty().Min();
        double shortest =
            tasks.SuccessorsFirst.Select(tasks.Abilities.MeanSeconds).Where(static s => s > 0).DefaultIfEmpty(1).Min();
        foreach (int whole in tasks.SuccessorsFirst)
        {
            _stakes[whole] = WeightsOf(whole, lowest, shortest);
        }

        HasPriorities = plan.Whole.Tasks.Any(task => task.Priority != lowest);
        MeanSeconds = _stakes.Select(static stakes => stakes.Seconds).DefaultIfEmpty().Average();
        bool hasDue = _weights.Tardiness > 0 && Array.Exists(_stakes, static stakes => double.IsFinite(stakes.Due));
        IsOrderOfInterest = tasks.HasTravel || hasDue || _weights.Worth > 0 || _weights.Response > TieWeight * Pace
            || Array.Exists(_stakes, static stakes => stakes.Urgency > 0);

        // Future tardiness is only a guess, so it is never traded against cost or an objective that the user stated.
        bool guesses = hasDue && _weights is { Cost: 0, Worth: 0, Imbalance: 0, Distance: 0 }
            && (plan.HasDefaultObjective || _weights is { Makespan: 0, Response: 0 });
        bool isUncertain = plan is { HasArrivals: true } or { HasBreakdowns: true } or { ReworkShare: > 0 }
            or { Stragglers: not null };
        _caution = guesses && isUncertain ? Caution : 0;
        _margin = LookAhead * MeanSeconds;

        // The assumed loss to tasks that have yet to arrive. The factors are tuned on the regret benchmark.
        double tardiness = guesses ? _weights.Tardiness : 0;
        double makespan = _weights.Makespan / plan.Whole.Agents.Count;
        FinishWeight = plan.HasArrivals
            ? (0.3 * _weights.Response) + (0.25 * makespan) + (0.01 * tardiness)
            : 10 * TieWeight * makespan;
        EndWeight = 2 * TieWeight * makespan;
        double forArrivals = plan.HasArrivals ? (0.2 * _weights.Response) + (0.03 * tardiness) : 0;

        // Any task may straggle and become the last to end, so no task should wait while an agent is idle.
        double forStragglers = plan.Stragglers is null ? 0 : 100 * TieWeight * makespan;
        _eagerness = MeanSeconds > 0 ? (forArrivals + forStragglers) / MeanSeconds : 0;
    }

    /// <summary>The approximate cost of delaying any task by a second; 0 if times do not matter.</summary>
    public double Pace { get; }

    /// <summary>The weight of each second until an agent is free, which future tasks would have to wait.</summary>
    public double FinishWeight { get; }

    /// <summary>The weight of each second until a task ends, in bids for a makespan. Without it, a task could wait for
    /// hours to save its agent a second.</summary>
    public double EndWeight { get; }

    public double MeanSeconds { get; }

    /// <summary>Whether the objective depends on how long tasks take, so that a false bid is a false duration.
    /// </summary>
    public bool CountsDurations => _weights.IsTimed || _weights.Imbalance > 0;

    /// <summary>Whether some task is more urgent than another.</summary>
    public bool HasPriorities { get; }

    /// <summary>Whether the order of a queue without idle time matters.</summary>
    public bool IsOrderOfInterest { get; }

    /// <summary>
    /// Seconds from the start of a task to the end of all its successors, by mean durations: its upward rank
    /// (Topcuoglu, Hariri and Wu, IEEE TPDS 13(3), 2002).
    /// </summary>
    public double RankOf(int task) => this[task].Seconds + this[task].Tail;

    /// <summary>Seconds from the end of a task to the end of all its successors, by mean durations.</summary>
    public double TailOf(int task) => this[task].Tail;

    /// <summary>
    /// The highest priority among a task and those of its successors that are known no later than the task.
    /// </summary>
    public int PriorityOf(int task) => this[task].Priority;

    /// <summary>
    /// The latest end, in seconds, at which a task and all its successors can still meet their due times.
    /// </summary>
    public double DueOf(int task) => this[task].Due;

    /// <summary>A task's contribution to the objective, excluding that of its successors.</summary>
    public double Of(int task, SimTime end)
    {
        AllocationTask declared = _tasks[task];
        ref readonly TaskWeights stakes = ref this[task];
        double weight = stakes.Response + stakes.Urgency + (_eagerness * stakes.Seconds * declared.Slots);
        double sum = weight * ((end.Micros - declared.Release.Micros) / 1e6);
        if (declared.Due < SimTime.Never && _weights.Tardiness > 0)
        {
            double late = Math.Max(0, end.Micros - declared.Due.Micros) / 1e6;
            sum += _weights.Tardiness * declared.Weight * (late + RiskOf(end, declared.Due));
        }

        return sum;
    }

    /// <summary>
    /// A bidder's estimate of a task's contribution, including the successors' tardiness as derived from the plan.
    /// </summary>
    public double Estimate(int task, SimTime end)
    {
        ref readonly TaskWeights stakes = ref this[task];
        return ((_weights.Response + stakes.Urgency) * ((end.Micros - _tasks[task].Release.Micros) / 1e6))
            + (_weights.Tardiness * stakes.Weight * Math.Max(0, end.Seconds - stakes.Due));
    }

    /// <summary>Whether leaving a task out costs less than a bid for it. Under a makespan, a bid is an end, and does
    /// not tell what the task adds.</summary>
    public bool IsLoss(double bid) => _weights is { Makespan: 0, Imbalance: 0 }
        && _weights.HasOptionalTasks() && bid > _weights.Unplaced + TieBreakOfBid;

    /// <summary>The weighted value of a task, or of one of its parts, if it starts at the given time.</summary>
    public double WorthOf(int task, int parts, SimTime start) =>
        _weights.Worth > 0 ? _weights.Worth * PlacementBid.Worth(_tasks[task], start.Micros) / parts : 0;

    private ref readonly TaskWeights this[int task] => ref _stakes[_tasks.WholeOf(task)];

    /// <summary>
    /// The penalty for low slack, in seconds of tardiness. Time between shifts does not count as slack.
    /// </summary>
    private double RiskOf(SimTime end, SimTime due)
    {
        if (_caution == 0 || _margin == 0)
        {
            return 0;
        }

        CrewPlan plan = _tasks.Plan;
        SimDuration slack = plan.Shifts is { } shifts
            ? shifts.LengthUntil(due, plan.Opening) - shifts.LengthUntil(end, plan.Opening)
            : due - end;
        double lacking = Math.Clamp(_margin - slack.Seconds, 0, _margin);
        return _caution * lacking * lacking / (2 * _margin);
    }

    private TaskWeights WeightsOf(int whole, int lowestPriority, double shortestSeconds)
    {
        AllocationTask task = _tasks.Plan.Whole.Tasks[whole];
        double tail = 0;
        double weight = task.Weight;
        bool isLast = true;
        double due = task.Due < SimTime.Never ? task.Due.Seconds : double.PositiveInfinity;
        foreach (TaskWeights next in _tasks.SuccessorsOf(whole).Select(successor => _stakes[successor]))
        {
            tail = Math.Max(tail, next.Seconds + next.Tail);
            isLast = false;
            if (next.Due - next.Seconds < due)
            {
                (due, weight) = (next.Due - next.Seconds, next.Weight);
            }
        }

        int priority = _tasks.SuccessorsOf(whole).Where(next => _tasks.KnownFrom(next) <= _tasks.KnownFrom(whole))
            .Select(next => _stakes[next].Priority).Append(task.Priority).Max();

        // The sum of response times is minimal when tasks are ordered by weight over size (Smith's rule, NRLQ 3, 1956).
        // So a large urgent task needs a weight in proportion to its size, or it would wait for all small tasks.
        double seconds = _tasks.Abilities.MeanSeconds(whole);
        double size = Math.Max(1, seconds * task.Slots / shortestSeconds);
        return new TaskWeights(
            seconds, tail, due, weight, priority,
            Response: _weights.Response * (isLast || !_tasks.Plan.HasDefaultObjective ? 1 : WithinJob),
            Urgency: Math.Max(size * _weights.Response, 100 * TieWeight * Pace) * (task.Priority - lowestPriority));
    }

    /// <param name="Seconds">The task's mean duration.</param>
    /// <param name="Tail">See <see cref="TailOf"/>.</param>
    /// <param name="Due">See <see cref="DueOf"/>.</param>
    /// <param name="Weight">
    /// The weight of the task, this one or a successor, whose due time determines <c>Due</c>.
    /// </param>
    /// <param name="Priority">See <see cref="PriorityOf"/>.</param>
    /// <param name="Response">The weight of its response time.</param>
    /// <param name="Urgency">The extra weight on its response time that its priority gives it.</param>
    private readonly record struct TaskWeights(
        double Seconds, double Tail, double Due, double Weight, int Priority, double Response, double Urgency);
}
