using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Allocation;
using TaskSwarm.Kernel.Audits;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Faults;
using TaskSwarm.Kernel.Metrics;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Crews.Runs;

/// <summary>The successful execution of a task or part.</summary>
/// <param name="Task">The index of the task in the plan.</param>
/// <param name="Part">The number of the part, from 1; 0 for a task that was not split.</param>
/// <param name="Agents">Indices of its agents, ascending.</param>
/// <param name="Start">When work began.</param>
/// <param name="End">When work ended.</param>
internal sealed record CrewExecution(int Task, int Part, IReadOnlyList<int> Agents, SimTime Start, SimTime End);

/// <summary>Records the execution of a crew's tasks; computes the metrics and the Gantt chart.</summary>
/// <param name="plan">The scenario.</param>
/// <param name="name">The scenario's name, for plots.</param>
internal sealed class CrewLog(CrewPlan plan, string name) : IRunReader, IPlotSource, IActivitySource
{
    private readonly CrewTaskTable _tasks = new(plan);
    private readonly List<CrewExecution> _done = [];
    private readonly List<CrewExecution> _worked = [];
    private readonly SortedDictionary<(int Task, int Attempt), CrewExecution> _committed = [];
    private readonly SortedDictionary<int, int> _parts = [];
    private readonly SortedSet<int> _givenUp = [];
    private readonly LostAgents _lost = new();
    private readonly SortedDictionary<int, SimTime> _homeAt = [];
    private readonly List<Moment> _moments = [];
    private readonly TransferLog _transfers = new();
    private SimTime _now;
    private int _takenBack;
    private int _reallocated;
    private (long Count, long Micros) _thinking;
    private PlanBounded? _bounded;
    private int _proven;
    private (int Count, int Parts, double Idle, double Overhead) _splits;

    /// <summary>The scenario.</summary>
    public CrewPlan Plan { get; } = plan;

    /// <summary>The scenario's name.</summary>
    public string Name { get; } = name;

    /// <summary>The executions whose results were accepted, in the order in which they were reported.</summary>
    public IReadOnlyList<CrewExecution> Done => _done;

    /// <summary>All successful work, in the order of its commits; includes redundant and late work.</summary>
    public IReadOnlyList<CrewExecution> Worked => _worked;

    /// <summary>The number of parts of each split task.</summary>
    public IReadOnlyDictionary<int, int> Parts => _parts;

    internal WorkHistory History { get; } = new();

    [Transient]
    internal CrewPlanTimeline Periods { get; set; } = new(plan, []);

    /// <summary>Groups executions by agent index, keeping their order. A team's execution is listed under each member.
    /// </summary>
    public static ILookup<int, CrewExecution> ByAgent(IEnumerable<CrewExecution> executions) => executions
        .SelectMany(execution => execution.Agents.Distinct(), (execution, agent) => (execution, agent))
        .ToLookup(share => share.agent, share => share.execution);

    /// <summary>Maps a task id to the task's index in the plan and its part number, which is 0 for a whole task.
    /// </summary>
    public (int Task, int Part) PlaceOf(TaskId task) =>
        (_tasks.WholeOf(task.Number), _tasks.PartNumberOf(task.Number));

    /// <summary>The end of each task of which all parts are done, by its index in the plan.</summary>
    public Dictionary<int, SimTime> Ends() => _done.GroupBy(d => d.Task)
        .Where(task => task.Count() >= _parts.GetValueOrDefault(task.Key, 1))
        .ToDictionary(task => task.Key, task => task.Max(d => d.End));

    /// <summary>Whether a job (a range of consecutive tasks) is late: it ended after its due time, or will never be
    /// done. For an unfinished job, pass the current time as <paramref name="end"/>.</summary>
    internal bool IsLate(int first, int tasks, SimTime due, SimTime end) =>
        end > due || (due < SimTime.Never && Enumerable.Range(first, tasks).Any(IsNeverDone));

    /// <summary>Whether a job (a range of consecutive tasks) was done by its due time; null if it has no due time, or
    /// can still meet it. For an unfinished job, pass <see cref="SimTime.Never"/> as <paramref name="end"/>.</summary>
    internal bool? IsOnTime(int first, int tasks, SimTime due, SimTime end, SimTime now)
    {
        if (IsLate(first, tasks, due, SimTime.Min(end, now)))
        {
            return false;
        }

        return due < SimTime.Never && end < SimTime.Never ? true : null;
    }

    /// <summary>Reports the gap to the best known result, if there is one and all tasks are done.
    /// <paramref name="reached"/> defaults to the makespan in seconds.</summary>
    public void ReportGap(MetricSet metrics, double? best, double? reached = null, bool isHigherBetter = false)
    {
        if (best is double known && Ends().Count == Plan.Whole.Tasks.Count)
        {
            double own = reached ?? (Last() - Plan.Opening).Seconds;
            metrics.Set(CrewMetrics.BestKnown, known);
            metrics.Set(CrewMetrics.BestKnownGapPercent, 100 * (isHigherBetter ? known - own : own - known) / known);
        }
    }

    /// <inheritdoc/>
    public void OnEvent(in EventRecord record)
    {
        _now = record.Time;
        _lost.OnEvent(record);
        History.OnEvent(record);
        switch (record.Event)
        {
            case WorkCommitted work:
                Add(work);
                break;
            case TaskCompleted completed when Find(completed) is CrewExecution done:
                _done.Add(done);
                AttemptOf(done)?.Counts = true;
                if (done.Part == 0)
                {
                    // The task is done, even if a leader on the other side of a network partition gave it up.
                    _givenUp.Remove(done.Task);
                }

                break;
            case TaskFailed or TaskExpired:
                _givenUp.Add(PlaceOf(((TaskEvent)record.Event).Task).Task);
                break;
            case HomeReached:
                _homeAt[CrewAgents.PlaceOf(record.Agent)] = record.Time;
                break;
            case TaskSplit split:
                _parts[PlaceOf(split.Task).Task] = split.Parts;
                break;
            case InputMoved moved:
                _transfers.OnMoved(record.Agent.Index, moved, Plan.AreInputsData);
                break;
            case PlanMade made:
                _thinking = (_thinking.Count + 1, _thinking.Micros + made.Thinking.Micros);
                break;
            case PlanBounded bounded:
                _proven += bounded.Bound >= bounded.Objective ? 1 : 0;
                _bounded = bounded.Tasks > (_bounded?.Tasks ?? -1) ? bounded : _bounded;
                break;
            case ReauctionDecided decided:
                _thinking.Micros += decided.Thinking.Micros;
                break;
            case StragglerTakenBack:
                _takenBack++;
                break;
            case TaskAwarded { Attempt: > 1 }:
                _reallocated++;
                break;
            case SplitJudged judged:
                _splits = (
                    _splits.Count + 1, _splits.Parts + judged.Parts, _splits.Idle + judged.IdleShare,
                    _splits.Overhead + judged.OverheadShare);
                break;
            case AgentCrashed:
                _transfers.OnCrashed(record.Agent.Index, record.Time);
                _moments.Add(new Moment(record.Time.Seconds, $"{NameOf(record.Agent)} crashes"));
                break;
        }
    }

    /// <inheritdoc/>
    public void Report(MetricSet metrics)
    {
        ArgumentNullException.ThrowIfNull(metrics);

        // Work can go on after the last event.
        _now = SimTime.Max(_now, metrics.At);
        SimTime last = Last();
        metrics.Set(CrewMetrics.MakespanSeconds, (last - Plan.Opening).Seconds);
        metrics.Set(CrewMetrics.TasksDone, _done.Count);
        CrewExecution[] redundant = [.. Redundant()];
        double worth = 0;
        double cost = redundant.Sum(d => CostOf(d) / _parts.GetValueOrDefault(d.Task, 1));
        foreach (IGrouping<int, CrewExecution> task in _done.GroupBy(d => d.Task).OrderBy(g => g.Key))
        {
            cost += task.Sum(CostOf) / _parts.GetValueOrDefault(task.Key, 1);
            worth += PlacementBid.Worth(Plan.Whole.Tasks[task.Key], task.Min(d => d.Start.Micros));
        }

        metrics.Set(CrewMetrics.TardinessSeconds, TardyMicros(metrics.At) / 1e6);
        var work = new WorkMetrics(_tasks, Periods, [.. Spans(metrics.At)]);
        metrics.Set(CrewMetrics.Cost, Plan.Prices.Count > 0 ? work.Bill : cost);
        metrics.Set(CrewMetrics.Worth, worth);
        _transfers.Report(metrics, Plan.AreInputsData);
        metrics.Set(CrewMetrics.Plans, _thinking.Count);
        metrics.Set(CrewMetrics.ThinkingSeconds, _thinking.Micros / 1e6);
        metrics.Set(CrewMetrics.Reallocated, _reallocated);
        if (Plan.Strategy.Searches)
        {
            metrics.Set(CrewMetrics.PlansUnproven, _thinking.Count - _proven);
        }

        if (_bounded is not null)
        {
            metrics.Set(CrewMetrics.PlanObjective, _bounded.Objective);
            metrics.Set(CrewMetrics.PlanBound, _bounded.Bound);
            metrics.Set(CrewMetrics.PlanGapPercent, _bounded.GapPercent);
        }

        metrics.Set(CrewMetrics.StragglersTakenBack, _takenBack);
        metrics.Set(CrewMetrics.Parts, _splits.Parts);
        if (_splits.Count > 0)
        {
            metrics.Set(CrewMetrics.PartsIdleShare, _splits.Idle / _splits.Count);
            metrics.Set(CrewMetrics.PartsOverheadShare, _splits.Overhead / _splits.Count);
        }

        // Count redundant work from the events, since the dispatcher misses work not reported before the run ends.
        if (redundant.Length > 0)
        {
            metrics.Set(CommonMetrics.TasksRedundant, redundant.Length);
        }

        work.Report(metrics, last);
        ReportFairness(metrics);
    }

    /// <inheritdoc/>
    public RunPlot Plot(IReadOnlyList<string> agentNames)
    {
        string[] rows = [.. Plan.Whole.Agents.Select(a => a.Name)];
        return new RunPlot(Name, [new GanttPanel("Agents", rows, [.. Bars()], _moments)]);
    }

    /// <inheritdoc/>
    public IEnumerable<GanttBar> Activities() => Bars().Select(OfAgent).Concat(Transfers());

    /// <inheritdoc cref="TransferLog.Bars"/>
    internal IEnumerable<GanttBar> Transfers() => _transfers.Bars();

    /// <summary>Converts a Gantt bar's row from the agent's index in the plan to its index in the run.</summary>
    public static GanttBar OfAgent(GanttBar bar) => bar with { Row = CrewAgents.AgentOf(bar.Row).Index };

    /// <summary>The work that is not in <see cref="Done"/>: attempts that have ended without being accepted, and
    /// running work that is already lost.</summary>
    internal IEnumerable<WorkSpan> OtherSpans() =>
        Spans(_now).Where(static span => !span.Attempt.Counts
            && (span.IsLost || span.Attempt.State != AttemptState.Running));

    /// <summary>The inverse of <see cref="PlaceOf"/>.</summary>
    public TaskId IdOf(int task, int part) =>
        new(part == 0 ? _tasks.NumberOf(task) : _tasks.PartsOf(task, 1)[0] + part - 1);

    internal WorkAttempt? AttemptOf(CrewExecution work) =>
        History.LatestOf(IdOf(work.Task, work.Part), work.Agents[0], work.Start);

    private IEnumerable<WorkSpan> Spans(SimTime now) => History.Spans(
        now, task => _givenUp.Contains(PlaceOf(task).Task) || Plan.Cancelled.Contains(PlaceOf(task).Task));

    private IEnumerable<GanttBar> Bars() =>
    [
        .. from done in _done
           let task = Plan.Whole.Tasks[done.Task].Name
           from agent in done.Agents
           select new GanttBar(agent, done.Start.Seconds, done.End.Seconds, task, task)
           {
               Colour = done.Task,
               Task = IdOf(done.Task, done.Part),
           },
        .. OtherSpans().SelectMany(span => span.Attempt.Team, BarOf),
    ];

    private GanttBar BarOf(WorkSpan span, int agent)
    {
        TaskId task = span.Attempt.Task;
        string label = _tasks[task.Number].Name;
        GanttBar bar = span.IsLost
            ? new(agent, span.From.Seconds, span.Until.Seconds, ActivityType.Lost, label)
            : new(agent, span.From.Seconds, span.Until.Seconds, label, label) { Colour = PlaceOf(task).Task };
        return bar with { Task = task };
    }

    internal string NameOf(AgentId agent) =>
        Plan.Whole.Agents.ElementAtOrDefault(CrewAgents.PlaceOf(agent))?.Name ?? CrewAgents.DispatcherName;

    /// <summary>The finished executions that duplicate the accepted execution of the same task or part.</summary>
    internal IEnumerable<CrewExecution> Redundant()
    {
        if (_worked.Count == _done.Count)
        {
            return [];
        }

        ILookup<(int, int), CrewExecution> done = _done.ToLookup(d => (d.Task, d.Part));
        return _worked.Where(work => done[(work.Task, work.Part)].Any(
            counted => counted.Start != work.Start || !counted.Agents.SequenceEqual(work.Agents)));
    }

    /// <summary>Whether a task will never be done: it was given up, or only lost agents could do it.</summary>
    private bool IsNeverDone(int task)
    {
        if (_givenUp.Contains(task))
        {
            return true;
        }

        return !_lost.IsEmpty && !Plan.Cancelled.Contains(task)
            && _tasks.Abilities.AbleFor(task).Select(CrewAgents.AgentOf).All(_lost.Contains)
            && _done.Count(done => done.Task == task) < _parts.GetValueOrDefault(task, 1);
    }

    /// <summary>The cost of an execution, at the prices in force when it began; a later fork does not change them.
    /// </summary>
    private double CostOf(CrewExecution work) => work.Agents.Sum(a => Periods.At(work.Start).Whole.Cost[a, work.Task]);

    /// <summary>The total tardiness of all tasks, in microseconds. An unfinished task counts as ending at
    /// <paramref name="now"/>.</summary>
    private long TardyMicros(SimTime now)
    {
        Dictionary<int, SimTime> ends = Ends();
        return Plan.Whole.Tasks.Select((task, t) => Math.Max(0, (ends.GetValueOrDefault(t, now) - task.Due).Micros))
            .Where((_, t) => !Plan.Cancelled.Contains(t)).Sum();
    }

    private void Add(WorkCommitted work)
    {
        (int task, int part) = PlaceOf(work.Task);
        var execution = new CrewExecution(task, part, [.. work.Team.Order()], work.Start, work.End);
        _worked.Add(execution);
        _committed[(work.Task.Number, work.Attempt)] = execution;
    }

    /// <summary>Finds the execution that a completion event reports. The award number alone is not enough: an agent may
    /// report earlier work under a new award, and leaders in different partitions may use the same number.</summary>
    private CrewExecution? Find(TaskCompleted completed)
    {
        (int, int) place = PlaceOf(completed.Task);
        bool IsReported(CrewExecution work) => (work.Task, work.Part) == place && work.End == completed.CompletedAt
            && work.Agents.Contains(CrewAgents.PlaceOf(completed.By));
        CrewExecution? awarded = _committed.GetValueOrDefault((completed.Task.Number, completed.Attempt));
        return awarded is not null && IsReported(awarded) ? awarded : _worked.FindLast(IsReported) ?? awarded;
    }

    /// <summary>The end of all work, including the return of agents that must end at home.</summary>
    private SimTime Last()
    {
        SimTime last = _done.Select(d => d.End).Append(Plan.Opening).Max();
        foreach (IGrouping<int, CrewExecution> own in ByAgent(Plan.Whole.HasTravel ? _done : []))
        {
            if (Plan.Whole.Agents[own.Key].Home is not null || Plan.Whole.Travel is not null)
            {
                CrewExecution end = own.MaxBy(d => d.End)!;
                last = SimTime.Max(last, ReturnOf(own.Key, end));
            }
        }

        return last;
    }

    /// <summary>When an agent was back home after its last work. For an agent lost on the way, the end of that work;
    /// for an agent still travelling when the run ends, its earliest possible arrival.</summary>
    private SimTime ReturnOf(int agent, CrewExecution last)
    {
        if (_homeAt.TryGetValue(agent, out SimTime home) && home >= last.End)
        {
            return home;
        }

        bool isLost = Plan.Whole.Travel is null && _lost.Contains(CrewAgents.AgentOf(agent));
        return isLost ? last.End : last.End + new SimDuration(Plan.Whole.TravelMicros(agent, last.Task, -1));
    }

    /// <summary>Sets Jain's fairness index, counting every member of a team. This overwrites the ledger's value, which
    /// counts only team leaders.</summary>
    private void ReportFairness(MetricSet metrics)
    {
        double[] counts = [.. ByAgent(_done).Select(own => (double)own.Count())];
        double sum = counts.Sum();
        metrics.Set(
            CommonMetrics.TasksFairnessJain,
            sum * sum / (Plan.Whole.Agents.Count * counts.Sum(count => count * count)));
    }
}

/// <summary>Counts rounds and bids of auctions.</summary>
internal sealed class AuctionLog : IRunReader
{
    private long _rounds;
    private long _asked;
    private long _silent;
    private long _late;

    public void OnEvent(in EventRecord record)
    {
        if (record.Event is AuctionRoundDecided round)
        {
            _rounds++;
            _asked += round.Asked;
            _silent += round.Silent;
        }

        _late += record.Event is AuctionBidCameLate ? 1 : 0;
    }

    public void Report(MetricSet metrics)
    {
        metrics.Set(CrewMetrics.AuctionRounds, _rounds);
        metrics.Set(CrewMetrics.AuctionAsked, _asked);
        metrics.Set(CrewMetrics.AuctionSilent, _silent);
        metrics.Set(CrewMetrics.AuctionLate, _late);
    }
}

/// <summary>Counts re-auctions and the tasks that they moved.</summary>
internal sealed class ReauctionLog : IRunReader
{
    private long _decided;
    private long _central;
    private bool _isByBids;
    private long _overtaken;
    private long _moved;
    private long _silent;

    public void OnEvent(in EventRecord record)
    {
        if (record.Event is ReauctionDecided decided)
        {
            _decided++;
            _central += _isByBids ? 0 : 1;
            _moved += decided.Moved;
            _silent += decided.Silent;
        }

        _overtaken += record.Event is ReauctionOvertaken ? 1 : 0;

        // A market reports its messages just before its result.
        _isByBids = record.Event is QueuesNegotiated;
    }

    public void Report(MetricSet metrics)
    {
        metrics.Set(CrewMetrics.ReauctionDecided, _decided);
        metrics.Set(CrewMetrics.ReauctionCentral, _central);
        metrics.Set(CrewMetrics.ReauctionOvertaken, _overtaken);
        metrics.Set(CrewMetrics.ReauctionMoved, _moved);
        metrics.Set(CrewMetrics.ReauctionSilent, _silent);
    }
}
