using System.Collections.Immutable;
using TaskSwarm.Crews.Protocols;
using TaskSwarm.Kernel.Allocation;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Crews.Lots;

/// <summary>How one worker prices queues in a session. All its drafts share these terms, which never leave it.
/// </summary>
internal sealed class QueueTerms(CrewTaskTable tasks) : IRestorable
{
    private BidderState? _state;
    private ImmutableArray<double> _markups = [];
    private double _factor = 1;

    [Transient]
    private QueueValuation? _valuation;
    [Transient]
    private QueueValue _empty;
    [Transient]
    private double _endWeight;

    public PeakPrice Finish { get; set; }

    public PeakPrice Load { get; set; }

    /// <inheritdoc cref="QueueValuation.IsDetourEnough"/>
    [field: Transient]
    public bool IsDetourEnough { get; private set; }

    public QueueValuation Valuation => _valuation!;

    /// <param name="state">The worker after the tasks that cannot move, and the tasks of the session.</param>
    /// <param name="markups">What the worker's own bid adds for each task; empty without one.</param>
    /// <param name="factor">Multiplies all that it states; 1 unless it lies.</param>
    public void Begin(BidderState state, ImmutableArray<double> markups, double factor)
    {
        (_state, _markups, _factor) = (state, markups, factor);
        (Finish, Load) = (default, default);
        OnRestored();
    }

    public void End()
    {
        (_state, _markups) = (null, []);
        OnRestored();
    }

    public void OnRestored()
    {
        _valuation = null;
        if (_state is { } state)
        {
            _endWeight = tasks.Objective.EndWeight;
            AllocationProblem problem = state.ToProblem(tasks);
            _valuation = new QueueValuation(problem, agent: 0, tasks.HasTravel, state.ReadyAt, ValueOf);
            _empty = _valuation.ValueOf([])!.Value;
            IsDetourEnough = QueueValuation.IsDetourEnough(problem) && !tasks.Objective.HasPriorities;
        }
    }

    /// <summary>False also for a number from an earlier session, whose call has come late.</summary>
    public bool MayTake(int task) =>
        task < _state!.Tasks.Count && (_markups.IsEmpty || double.IsFinite(_markups[task]));

    /// <summary>The value that the worker states for a queue. A lie is about what the tasks add.</summary>
    public QueueValue Stated(QueueValue value) => _factor == 1 ? value : new(
        _empty.Sum + (_factor * (value.Sum - _empty.Sum)),
        _empty.Seconds + (_factor * (value.Seconds - _empty.Seconds)),
        _empty.Load + (_factor * (value.Load - _empty.Load)));

    /// <summary>Infinity for a queue that breaks a limit.</summary>
    public double PriceOf(QueueValue? value)
    {
        if (value is null)
        {
            return double.PositiveInfinity;
        }

        AllocationProblem whole = tasks.Plan.Whole;
        (double price, double seconds, double load) = Stated(value.Value);
        price += whole.Objective.Makespan > 0 ? whole.Objective.Makespan * Finish.Of(seconds) : 0;
        return whole.Objective.Imbalance > 0
            ? price + (whole.Objective.Imbalance * (Load.Of(load) - (load / whole.Agents.Count)))
            : price;
    }

    private double ValueOf(int at, long start, long end)
    {
        var until = new SimTime(end);
        double value = _markups.IsEmpty ? 0 : _markups[at];
        value += _endWeight > 0 ? _endWeight * (until - _state!.From).Seconds : 0;
        if (IsDetourEnough)
        {
            return value;
        }

        // Urgent tasks go first, even where their times cost nothing.
        int task = _state!.Tasks[at].Task;
        return value + tasks.Objective.Of(task, until) - tasks.Objective.WorthOf(task, 1, new SimTime(start))
            + (QueueForecast.LeastPace * tasks[task].Priority * (until - _state.From).Seconds);
    }
}
