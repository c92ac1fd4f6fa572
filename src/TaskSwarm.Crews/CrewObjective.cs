using TaskSwarm.Kernel.Allocation;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Crews;

/// <summary>
/// What the times of single tasks add to the plan's objective, for bids and re-auctions. Beyond the objective itself,
/// they prefer urgent tasks, and where more is to come they keep slack before due times and free agents early.
/// </summary>
[Immutable]
internal sealed class CrewObjective
{
    /// <summary>The weight of a tie-break beside the objective's own.</summary>
    private const double Slight = 1e-4;

    /// <summary>What counts of the end of a task that others wait for, if the ends of jobs are what matters.</summary>
    private const double WithinJob = 0.02;

    /// <summary>Slack below so many mean durations is a risk, as in the rule of apparent tardiness cost.</summary>
    private const double LookAhead = 3;

    /// <summary>The share of its weight that tardiness has at the due time already, where the future is uncertain.
    /// </summary>
    private const double Caution = 0.3;

    private readonly CrewTasks _tasks;
    private readonly AllocationObjective _weights;
    private readonly Stakes[] _stakes;
    private readonly double _caution;
    private readonly double _margin;

    /// <summary>The weight of each second of delay of each second of work. It is the same for any order of a queue
    /// without idle time, and keeps agents from waiting while they could work ahead.</summary>
    private readonly double _eagerness;

    public CrewObjective(CrewTasks tasks)
    {
        CrewPlan plan = tasks.Plan;
        _tasks = tasks;
        _weights = plan.Whole.Objective;
        _stakes = new Stakes[plan.Whole.Tasks.Count];
        Pace = _weights.Makespan + _weights.Response + (Slight * (_weights.Tardiness + _weights.Worth));
        int lowest = plan.Whole.Tasks.Select(static task => task.Priority).DefaultIfEmpty().Min();
        double shortest =
            tasks.SuccessorsFirst.Select(tasks.Abilities.MeanSeconds).Where(static s => s > 0).DefaultIfEmpty(1).Min();
        foreach (int whole in tasks.SuccessorsFirst)
        {
            _stakes[whole] = StakesOf(whole, lowest, shortest);
        }

        HasPriorities = plan.Whole.Tasks.Any(task => task.Priority != lowest);
        MeanSeconds = _stakes.Select(static stakes => stakes.Seconds).DefaultIfEmpty().Average();
        bool hasDue = _weights.Tardiness > 0 && Array.Exists(_stakes, static stakes => double.IsFinite(stakes.Due));
        IsOrderOfInterest = tasks.HasTravel || hasDue || _weights.Worth > 0 || _weights.Response > Slight * Pace
            || Array.Exists(_stakes, static stakes => stakes.Urgency > 0);

        // Tardiness that may come is only a guess, for which no cost, and nothing that was stated, is given up.
        bool guesses = hasDue && _weights is { Cost: 0, Worth: 0, Imbalance: 0, Distance: 0 }
            && (plan.HasDefaultObjective || _weights is { Makespan: 0, Response: 0 });
        bool isUncertain = plan is { HasArrivals: true } or { HasBreakdowns: true } or { ReworkShare: > 0 }
            or { Stragglers: not null };
        _caution = guesses && isUncertain ? Caution : 0;
        _margin = LookAhead * MeanSeconds;

        // What tasks that are yet to come are taken to lose. The factors are tuned on the benchmark of regret.
        double tardiness = guesses ? _weights.Tardiness : 0;
        double makespan = _weights.Makespan / plan.Whole.Agents.Count;
        Tidiness = plan.HasArrivals
            ? (0.3 * _weights.Response) + (0.25 * makespan) + (0.01 * tardiness)
            : 10 * Slight * makespan;
        double forArrivals = plan.HasArrivals ? (0.2 * _weights.Response) + (0.03 * tardiness) : 0;

        // Any task may straggle and then end last, so none should wait beside an idle agent.
        double forStragglers = plan.Stragglers is null ? 0 : 100 * Slight * makespan;
        _eagerness = MeanSeconds > 0 ? (forArrivals + forStragglers) / MeanSeconds : 0;
    }

    /// <summary>What a second of delay of any task costs, roughly; 0 if times do not matter.</summary>
    public double Pace { get; }

    /// <summary>The weight of each second until an agent is free: tasks that are yet to come wait for it.</summary>
    public double Tidiness { get; }

    public double MeanSeconds { get; }

    /// <summary>Whether some task is more urgent than another.</summary>
    public bool HasPriorities { get; }

    /// <summary>Whether the order of a queue without idle time matters.</summary>
    public bool IsOrderOfInterest { get; }

    /// <summary>Seconds from the start of a task to the end of all that waits for it, by mean durations: its upward
    /// rank (Topcuoglu, Hariri and Wu, IEEE TPDS 13(3), 2002).</summary>
    public double RankOf(int task) => this[task].Seconds + this[task].Tail;

    /// <summary>The same from its end.</summary>
    public double TailOf(int task) => this[task].Tail;

    /// <summary>The highest priority of a task, and of those that are known with it and wait for it.</summary>
    public int PriorityOf(int task) => this[task].Priority;

    /// <summary>The latest end, in seconds, that lets a task and all that waits for it be in time.</summary>
    public double DueOf(int task) => this[task].Due;

    /// <summary>What a task adds to the objective, where the tasks that wait for it are counted by themselves.
    /// </summary>
    public double Of(int task, SimTime end)
    {
        AllocationTask declared = _tasks[task];
        ref readonly Stakes stakes = ref this[task];
        double weight = stakes.Response + stakes.Urgency + (_eagerness * stakes.Seconds * declared.Slots);
        double sum = weight * ((end.Micros - declared.Release.Micros) / 1e6);
        if (declared.Due < SimTime.Never && _weights.Tardiness > 0)
        {
            double late = Math.Max(0, end.Micros - declared.Due.Micros) / 1e6;
            sum += _weights.Tardiness * declared.Weight * (late + RiskOf(end, declared.Due));
        }

        return sum;
    }

    /// <summary>The same as a bidder estimates it, who knows the tasks that wait for it by the plan only.</summary>
    public double Estimate(int task, SimTime end)
    {
        ref readonly Stakes stakes = ref this[task];
        return ((_weights.Response + stakes.Urgency) * ((end.Micros - _tasks[task].Release.Micros) / 1e6))
            + (_weights.Tardiness * stakes.Weight * Math.Max(0, end.Seconds - stakes.Due));
    }

    /// <summary>The weighted value of a task, or of one of its parts, with some start.</summary>
    public double WorthOf(int task, int parts, SimTime start) =>
        _weights.Worth > 0 ? _weights.Worth * PlacementBid.Worth(_tasks[task], start.Micros) / parts : 0;

    private ref readonly Stakes this[int task] => ref _stakes[_tasks.WholeOf(task)];

    /// <summary>Seconds of tardiness that little slack is taken for. Time between shifts is no slack.</summary>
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

    private Stakes StakesOf(int whole, int lowestPriority, double shortestSeconds)
    {
        AllocationTask task = _tasks.Plan.Whole.Tasks[whole];
        double tail = 0;
        double weight = task.Weight;
        bool isLast = true;
        double due = task.Due < SimTime.Never ? task.Due.Seconds : double.PositiveInfinity;
        foreach (Stakes next in _tasks.SuccessorsOf(whole).Select(successor => _stakes[successor]))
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

        // The sum of response times is least in the order of weight over size (Smith's rule, NRLQ 3, 1956). So a large
        // urgent task needs a weight in proportion, or it would wait for all small ones.
        double seconds = _tasks.Abilities.MeanSeconds(whole);
        double size = Math.Max(1, seconds * task.Slots / shortestSeconds);
        return new Stakes(
            seconds, tail, due, weight, priority,
            Response: _weights.Response * (isLast || !_tasks.Plan.HasDefaultObjective ? 1 : WithinJob),
            Urgency: Math.Max(size * _weights.Response, 100 * Slight * Pace) * (task.Priority - lowestPriority));
    }

    /// <param name="Seconds">The task's mean duration.</param>
    /// <param name="Tail">See <see cref="TailOf"/>.</param>
    /// <param name="Due">See <see cref="DueOf"/>.</param>
    /// <param name="Weight">The weight of the task whose due time that follows from.</param>
    /// <param name="Priority">See <see cref="PriorityOf"/>.</param>
    /// <param name="Response">The weight of its response time.</param>
    /// <param name="Urgency">What its priority adds to that.</param>
    private readonly record struct Stakes(
        double Seconds, double Tail, double Due, double Weight, int Priority, double Response, double Urgency);
}
