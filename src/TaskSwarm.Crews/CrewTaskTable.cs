using TaskSwarm.Crews.Recovery;
using TaskSwarm.Kernel.Allocation;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using static System.FormattableString;

namespace TaskSwarm.Crews;

/// <summary>
/// All tasks that can be awarded, by task number: first the tasks of the plan, by index, then all possible parts of
/// divisible ones, then each task that a fork has added, with its parts. Immutable; shared by all agents of a crew.
/// </summary>
[Immutable]
internal sealed class CrewTaskTable
{
    private readonly AllocationProblem _whole;
    private readonly AllocationTask[] _declared;
    private readonly Lazy<CrewObjective> _objective;
    private readonly Lazy<string> _bidUnit;
    private readonly Lazy<TieBreaks> _tieBreaks;
    private readonly Lazy<Reservations> _reservations;
    private readonly int[] _wholeOf;
    private readonly int[] _numberOf;
    private readonly int[] _firstPart;
    private readonly int[] _rank;
    private readonly DivisibleTask?[] _divisible;
    private readonly ILookup<int, int> _successors;
    private readonly ILookup<int, PlannedAbsence> _absences;

    /// <exception cref="ArgumentException">The inputs of the plan's tasks form a cycle.</exception>
    public CrewTaskTable(CrewPlan plan)
    {
        Plan = plan;
        _whole = plan.Whole;
        int tasks = _whole.Tasks.Count;
        _divisible = new DivisibleTask?[tasks];
        _firstPart = new int[tasks];
        foreach (DivisibleTask divisible in plan.Divisible)
        {
            _divisible[divisible.Task] = divisible;
        }

        int first = tasks - plan.Added;
        _numberOf = [.. Enumerable.Range(0, tasks)];
        var wholeOf = new List<int>(Enumerable.Range(0, first));
        for (int whole = 0; whole < tasks; whole++)
        {
            if (whole >= first)
            {
                _numberOf[whole] = wholeOf.Count;
                wholeOf.Add(whole);
            }

            _firstPart[whole] = wholeOf.Count;
            wholeOf.AddRange(Enumerable.Repeat(whole, _divisible[whole]?.GreatestParts ?? 0));
        }

        _wholeOf = [.. wholeOf];
        _declared = [.. wholeOf.Select(whole => _whole.Tasks[whole])];
        _objective = new(() => new CrewObjective(this));
        _bidUnit = new(() => Runs.CrewObjectiveTerms.BidUnit(this));
        _tieBreaks = new(() => new TieBreaks(this));
        _reservations = new(() => new Reservations(this));
        HasTravel = _whole.HasTravel;
        _successors = TaskOrder.Successors(_whole.Tasks.Select(task => task.Inputs));
        _absences = plan.Absences.ToLookup(a => a.Agent);
        _rank = TopologicalOrder.Of(tasks, SuccessorsOf) is var order && order.Count == tasks
            ? OpenTaskProblem.Inverse(order, tasks)
            : throw new ArgumentException("The inputs of the plan's tasks form a cycle.");
        Links = new AgentLatencyClassifier(plan);
        Abilities = new CrewAbilities(plan);
        HasWindows = Enumerable.Range(0, Count).Any(HasWindow);
        AreIndependent = !HasWindows && !_whole.HasPrecedence && plan.Divisible.Count == 0
            && !_whole.Tasks.Any(t => t.IsCoalition);
        AreCalledLate = plan.IsLarge && plan.ContractNet.Directory is not null && plan.HasArrivals && !HasWindows
            && _whole.Objective.Makespan == 0;
    }

    public CrewPlan Plan { get; }

    public CrewAbilities Abilities { get; }

    public CrewObjective Objective => _objective.Value;

    /// <inheritdoc cref="Runs.CrewObjectiveTerms.BidUnit"/>
    public string BidUnit => _bidUnit.Value;

    public AgentLatencyClassifier Links { get; }

    public TieBreaks TieBreaks => _tieBreaks.Value;

    public Reservations Reservations => _reservations.Value;

    /// <inheritdoc cref="AllocationProblem.HasTravel"/>
    public bool HasTravel { get; }

    /// <summary>Whether the times of each task depend on the queue of one agent only.</summary>
    public bool AreIndependent { get; }

    /// <summary>
    /// Whether the call for proposals for a task waits until the tasks that produce its inputs have begun. A task that
    /// is awarded earlier blocks its agent while waiting for them, and with a directory no re-auction corrects that.
    /// False with a makespan objective or time windows, which need early awards.
    /// </summary>
    public bool AreCalledLate { get; }

    /// <summary>Whether any task has a deadline or a latest start.</summary>
    public bool HasWindows { get; }

    public int Count => _wholeOf.Length;

    /// <summary>The declaration of a task, or of the task to which a part belongs.</summary>
    public AllocationTask this[int task] => _declared[task];

    /// <summary>The task of the plan to which a part belongs; the task itself if it is not a part.</summary>
    public int WholeOf(int task) => _wholeOf[task];

    /// <summary>Whether a task has a deadline or a latest start.</summary>
    public bool HasWindow(int task) => SimTime.Min(this[task].LatestStart, this[task].Deadline) < SimTime.Never;

    public bool IsTooLate(int task, SimTime start, SimTime end) =>
        start > this[task].LatestStart || end > this[task].Deadline;

    /// <summary>Whether doing a task takes an agent to another location, or into another set-up.</summary>
    public bool HasPlace(int task) => this[task].Place is not null || _whole.Travel is not null;

    public bool CanDo(int agent, int task) => _whole.CanDo(agent, _wholeOf[task]);

    public int NumberOf(int whole) => _numberOf[whole];

    /// <summary>The number of a part, from 1; 0 for a whole task.</summary>
    public int PartNumberOf(int task) =>
        task == _numberOf[_wholeOf[task]] ? 0 : task - _firstPart[_wholeOf[task]] + 1;

    /// <summary>The position of a task in the topological order.</summary>
    public int RankOf(int task) => _rank[_wholeOf[task]];

    public IEnumerable<int> SuccessorsFirst => Enumerable.Range(0, _rank.Length).OrderByDescending(w => _rank[w]);

    public IEnumerable<int> SuccessorsOf(int whole) => _successors[whole];

    /// <summary>How a task of the plan may be split; null if it may not.</summary>
    public DivisibleTask? DivisibleOf(int whole) => _divisible[whole];

    /// <summary>The parts of a task of the plan; itself if it may not be split.</summary>
    public IReadOnlyList<int> PartsOf(int whole, int parts) =>
        _divisible[whole] is null ? [_numberOf[whole]] : [.. Enumerable.Range(_firstPart[whole], parts)];

    /// <summary>The name of the task, with the number of the part if it is one.</summary>
    public string NameOf(int task) => PartNumberOf(task) is int part and > 0
        ? Invariant($"{this[task].Name}/{part}")
        : this[task].Name;

    /// <summary>Scales microseconds at full speed by a speed factor: at 0.5 they double.</summary>
    public static long AtSpeed(long micros, double speedFactor) =>
        speedFactor == 1 ? micros : AllocationProblem.PlannedMicros(micros / speedFactor);

    /// <summary>Duration of a task, or of one of its parts, at full speed, in whole microseconds.</summary>
    public long DurationOf(int agent, int task, int parts)
    {
        double whole = _whole.Duration[agent, _wholeOf[task]];
        if (_divisible[_wholeOf[task]] is not DivisibleTask divisible)
        {
            return (long)whole;
        }

        CheckpointModel? checkpoint = RecoveryOf(task).Checkpoint;
        double computing = checkpoint?.ComputingIn((long)whole) ?? whole;
        long part = (long)Math.Ceiling(computing / parts) + divisible.Overhead.Micros;
        return checkpoint?.AddTo(part) ?? part;
    }

    /// <summary>
    /// Duration in microseconds at a multiple of the plan's speed; infinite if the agent cannot do the task.
    /// </summary>
    public double DurationOf(int agent, int task, int parts, double speedFactor) =>
        double.IsFinite(_whole.Duration[agent, _wholeOf[task]])
            ? AtSpeed(DurationOf(agent, task, parts), speedFactor)
            : double.PositiveInfinity;

    /// <summary>Duration on the fastest agent at full speed, in seconds; 0 if no agent can do the task.</summary>
    public double FastestSeconds(int task, int parts) =>
        Abilities.ExamplesFor(_wholeOf[task]).Select(a => DurationOf(a, task, parts)).DefaultIfEmpty(0).Min() / 1e6;

    /// <summary>The budget that a task, or one of its parts, uses on an agent.</summary>
    public double NeedOf(int agent, int task, int parts) => _whole.Need[agent, _wholeOf[task]] / parts;

    /// <summary>The cost of a task, or of one of its parts, at a multiple of the plan's speed.</summary>
    public double CostOf(int agent, int task, int parts, double speedFactor) =>
        Plan.Prices.Count > 0 && DurationOf(agent, task, parts, speedFactor) is var micros && double.IsFinite(micros)
            ? BillFor(Plan.Prices[agent], this[task].Slots, micros)
            : _whole.Cost[agent, _wholeOf[task]] / parts;

    /// <summary>What some slots cost for a time, at a price for each slot and second.</summary>
    public static double BillFor(double price, int slots, double micros) => price * slots * micros / 1e6;

    public TaskRecoveryModels RecoveryOf(int task) =>
        Plan.Recoveries.Count == 0 ? default : Plan.Recoveries[_wholeOf[task]];

    /// <summary>
    /// The delay that link latency adds to a task's result on an agent: the longest, over the successors that the agent
    /// cannot do itself, of the latency to the nearest agent that can.
    /// </summary>
    public SimDuration ReturnTimeOf(int agent, int task)
    {
        long ToNearestFor(int next) => Abilities.AbleFor(next)
            .Select(other => _whole.TransferMicros(agent, other, bytes: 0)).DefaultIfEmpty().Min();
        return _whole.Latencies is null
            ? SimDuration.Zero
            : new SimDuration(SuccessorsOf(_wholeOf[task]).Where(next => !_whole.CanDo(agent, next))
                .Select(ToNearestFor).DefaultIfEmpty().Max());
    }

    public SimTime EarliestOf(int task) => SimTime.Max(Plan.Opening, this[task].Release);

    /// <summary>The earliest time at or after <paramref name="at"/> that is in a shift.</summary>
    public SimTime OpenFrom(SimTime at) => Plan.Shifts?.FirstFrom(at, Plan.Opening) ?? at;

    /// <summary>
    /// The earliest time at or after <paramref name="at"/> that is in a shift and outside the agent's absences.
    /// </summary>
    public SimTime OpenFrom(int agent, SimTime at) => StartOf(agent, task: -1, at, micros: 0);

    /// <summary>
    /// The earliest time at or after <paramref name="ready"/> at which shifts and absences let an agent begin
    /// <paramref name="micros"/> of work on a task.
    /// </summary>
    public SimTime StartOf(int agent, int task, SimTime ready, long micros)
    {
        SimTime start = OpenFrom(ready);
        while (Plan.Absences.Count > 0 && AbsenceIn(agent, task, start, micros) is PlannedAbsence away)
        {
            start = OpenFrom(away.Until);
        }

        return start;
    }

    /// <summary>
    /// When <paramref name="micros"/> of work or set-up for a task end, including pauses between shifts.
    /// </summary>
    public SimTime EndOf(int task, SimTime start, long micros)
    {
        if (micros == 0 || PausesOf(task) is not ShiftCalendar shifts)
        {
            return start + new SimDuration(micros);
        }

        // Work that fills its last shift ends with it, not at the beginning of the next.
        SimDuration worked = shifts.LengthUntil(start, Plan.Opening) + new SimDuration(micros - 1);
        return shifts.After(worked, Plan.Opening) + new SimDuration(1);
    }

    /// <summary>
    /// Until when a running task is assumed to occupy its agent. A straggler that has overrun its planned end is
    /// expected to need as much time again as it has already run.
    /// </summary>
    public SimTime BusyUntil(int agent, SimTime start, SimTime plannedEnd, SimTime now) =>
        Plan.Stragglers is not null && now > plannedEnd + Links.ArrivalAround(agent)
            ? now + (now - start)
            : SimTime.Max(now, plannedEnd);

    /// <summary>The time between two instants, without the breaks during which the task pauses.</summary>
    public SimDuration WorkedOn(int task, SimTime from, SimTime until) => PausesOf(task) is ShiftCalendar shifts
        ? shifts.LengthUntil(until, Plan.Opening) - shifts.LengthUntil(from, Plan.Opening)
        : until - from;

    /// <summary>When the dispatcher learns of a task of the plan.</summary>
    public SimTime KnownFrom(int whole) => Plan.KnownFrom.Count == 0 ? SimTime.Zero : Plan.KnownFrom[whole];

    public TaskSpec SpecOf(int task)
    {
        AllocationTask declared = this[task];
        return new TaskSpec(new TaskId(task), NameOf(task))
        {
            Skills = Plan.SkillsOf(declared.Skills),
            IsTeamwork = declared.IsCoalition,
            Work = Plan.ContractNet.Directory is null ? 0 : Abilities.MeanSeconds(_wholeOf[task]),
            Release = declared.Release,
            Due = declared.Due,
            Deadline = declared.Deadline,
            WindowEnd = declared.LatestStart,
            Priority = declared.Priority,
            Value = declared.Value,
            Locations = declared.Place is Kernel.World.Vec3 place ? [place] : [],
            After = [.. declared.Inputs.Select(i => new TaskId(_numberOf[i.Task]))],
        };
    }

    internal ShiftCalendar? PausesOf(int task) =>
        Plan.Pausing.Count > 0 && Plan.Pausing[_wholeOf[task]] ? Plan.Shifts : null;

    /// <summary>
    /// An absence that the work would overlap, or null. An absence within a pause between shifts does not count.
    /// </summary>
    private PlannedAbsence? AbsenceIn(int agent, int task, SimTime start, long micros)
    {
        SimTime end = EndOf(task, start, micros);
        return _absences[agent].FirstOrDefault(away => start < away.Until && end > away.From
            && (start >= away.From || WorkedOn(task, away.From, SimTime.Min(end, away.Until)).Micros > 0));
    }
}
