using TaskSwarm.Crews.Agents;
using TaskSwarm.Crews.Recovery;
using TaskSwarm.Kernel.Allocation;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Crews;

/// <summary>The state of a task, as known to the dispatcher.</summary>
internal enum TaskPhase
{
    /// <summary>Not known yet, or a part that is not used.</summary>
    Hidden,

    /// <summary>Not awarded.</summary>
    Open,

    /// <summary>Awarded and, as far as is known, not started.</summary>
    Held,

    Running,

    Done,

    /// <summary>Failed, expired or cancelled.</summary>
    Failed,
}

/// <summary>The dispatcher's record of one task. Only <see cref="CrewState.Move"/> changes phase and team.
/// </summary>
internal sealed class TaskProgress
{
    public TaskPhase Phase { get; set; }

    /// <summary>Indices of the agents that hold, do or did it; the first leads.</summary>
    public IReadOnlyList<int> Team { get; set; } = [];

    public QueuePosition Order { get; set; }

    /// <summary>Actual or expected start.</summary>
    public SimTime Start { get; set; } = SimTime.Never;

    /// <summary>Actual or expected end.</summary>
    public SimTime End { get; set; } = SimTime.Never;

    /// <summary>When its holders were awarded the task and requested its inputs.</summary>
    public SimTime HeldSince { get; set; }

    /// <summary>When it was last postponed because no agent took it.</summary>
    public SimTime PutOffAt { get; set; }

    /// <summary>How often it has been taken back as a straggler.</summary>
    public int Repeat { get; set; }

    /// <summary>The members of each team that has returned it, ascending.</summary>
    public List<IReadOnlyList<int>> FailedTeams { get; } = [];

    /// <summary>The attempt number of the award under which it was done; 0 until then.</summary>
    public int DoneAttempt { get; set; }

    /// <summary>All coalitions to which it was awarded, in order.</summary>
    public List<(int Attempt, IReadOnlyList<int> Team)> Teams { get; } = [];

    /// <summary>Other awards under which it was done too, with their leaders; they also used budget.</summary>
    public List<(int Attempt, int Agent)> Redundant { get; } = [];

    public bool IsAwarded => Phase is TaskPhase.Held or TaskPhase.Running;

    /// <summary>Sets the queue position and the expected times that follow from it.</summary>
    public void Schedule(QueuePosition order)
    {
        Order = order;
        Start = order.Start;
        End = order.End;
    }

    /// <summary>Records work that was done twice, since it uses budget twice.</summary>
    public void RecordRedundant(int attempt, int leader)
    {
        bool counts = Phase == TaskPhase.Done && (attempt, leader) == (DoneAttempt, Team[0]);
        if (!counts && !Redundant.Contains((attempt, leader)))
        {
            Redundant.Add((attempt, leader));
        }
    }

    /// <summary>The agents that work under an award with a given holder.</summary>
    public IReadOnlyList<int> TeamOf(int attempt, int leader) =>
        Teams.Find(t => t.Attempt == attempt && t.Team[0] == leader).Team ?? [leader];
}

/// <summary>The dispatcher's knowledge of all tasks and agents.</summary>
internal sealed class CrewState
{
    // Lists, since a fork may add tasks. A task beyond the end of a list is not known yet.
    private readonly List<TaskProgress> _progress = [];
    private readonly List<int> _parts = [];
    private readonly bool[] _up;
    private readonly double[] _speedFactor;
    private readonly (Leg Leg, SimTime AsOf)[] _legs;
    [Transient]
    private CrewTaskIndex? _index;
    [Transient]
    private Action<int>? _onMoved;

    public CrewState(CrewTaskTable tasks)
    {
        Tasks = tasks;
        Promises = new Promises(this);
        Load = new ArrivalLoad(this);
        Transfers = new TransferForecast(this);
        int agents = tasks.Plan.Whole.Agents.Count;
        _up = [.. Enumerable.Repeat(true, agents)];
        _speedFactor = [.. Enumerable.Repeat(1.0, agents)];
        _legs = [.. Enumerable.Range(0, agents).Select(agent => (Leg.AtStart(tasks.Plan, agent), SimTime.Zero))];
    }

    public CrewTaskTable Tasks { get; }

    public Promises Promises { get; }

    public ArrivalLoad Load { get; }

    public TransferForecast Transfers { get; }

    public RestorePoints RestorePoints { get; } = new();

    /// <summary>How often agents have reported that their speed or their times have changed.</summary>
    public int SpeedChanges { get; private set; }

    public CrewPlan Plan => Tasks.Plan;

    public int Agents => _up.Length;

    public IEnumerable<int> Up => Enumerable.Range(0, Agents).Where(IsUp);

    private CrewTaskIndex Index => _index ??= NewIndex();

    public TaskProgress this[int task]
    {
        get
        {
            while (_progress.Count <= task)
            {
                _progress.Add(new TaskProgress());
            }

            return _progress[task];
        }
    }

    public void Move(int task, TaskPhase phase, IReadOnlyList<int>? team = null)
    {
        TaskProgress progress = this[task];
        Index.Remove(task, progress);
        progress.Phase = phase;
        progress.Team = team ?? progress.Team;
        Index.Add(task, progress);
        _onMoved?.Invoke(task);
    }

    /// <summary>Subscribes a callback, which <see cref="Move"/> calls with each task that it changes.</summary>
    public void Follow(Action<int> onMoved) => _onMoved += onMoved;

    /// <summary>The number of parts into which a task, or the task of a part, was split; at least 1.</summary>
    public int PartCountOf(int task) => Math.Max(1, KnownParts(Tasks.WholeOf(task)));

    /// <summary>Records that a task of the plan is known, and its number of parts.</summary>
    public void Split(int whole, int parts)
    {
        while (_parts.Count <= whole)
        {
            _parts.Add(0);
        }

        _parts[whole] = parts;
    }

    /// <summary>Whether an agent can be given work.</summary>
    public bool IsUp(int agent) => _up[agent] && !Plan.Retired.Contains(agent);

    public void SetUp(int agent, bool up) => _up[agent] = up;

    /// <summary>An agent's speed as a multiple of the plan's: as reported, or as its times suggest.</summary>
    public double SpeedFactorOf(int agent) => _speedFactor[agent];

    /// <inheritdoc cref="RestorePoints.SpeedFor"/>
    public double SpeedFor(int agent, int task) => RestorePoints.SpeedFor(task, _speedFactor[agent]);

    public void SetSpeedFactor(int agent, double speedFactor, bool isNews)
    {
        _speedFactor[agent] = speedFactor;
        SpeedChanges += isNews ? 1 : 0;
    }

    /// <summary>Where an agent is or goes: as reported, or as its times suggest.</summary>
    public Leg LegOf(int agent) => _legs[agent].Leg;

    /// <summary>The instant for which the leg of an agent is known.</summary>
    public SimTime LegKnownAt(int agent) => _legs[agent].AsOf;

    /// <summary>Records an agent's leg as of the given time, unless a more recent leg is already recorded.</summary>
    public void RecordLeg(int agent, Leg leg, SimTime asOf)
    {
        if (asOf >= _legs[agent].AsOf)
        {
            _legs[agent] = (leg, asOf);
        }
    }

    /// <summary>Records that the team of a task was at its location at an instant.</summary>
    public void RecordPlace(int task, SimTime at)
    {
        if (!Tasks.HasPlace(task))
        {
            return;
        }

        foreach (int agent in this[task].Team)
        {
            RecordLeg(agent, LegOf(agent).After(Tasks, task), at);
        }
    }

    /// <summary>
    /// The tasks in a phase (open, held or running only), ascending. Do not call <see cref="Move"/> while enumerating
    /// them.
    /// </summary>
    public IReadOnlyCollection<int> In(TaskPhase phase) => Index.In(phase);

    /// <summary>The tasks that an agent holds or works on, ascending.</summary>
    public IReadOnlyList<int> CurrentOf(int agent) => Index.CurrentOf(agent);

    /// <summary>The tasks that an agent holds, works on or has done, ascending.</summary>
    public IEnumerable<int> AllOf(int agent) => Index.CurrentOf(agent).Concat(Index.DoneBy(agent)).Order();

    /// <summary>
    /// The tasks that keep an agent busy after <paramref name="now"/>, including tasks reported done ahead of their
    /// end. <paramref name="now"/> must not decrease between calls.
    /// </summary>
    public IEnumerable<int> PendingOf(int agent, SimTime now) =>
        CurrentOf(agent).Concat(Index.EndingOf(agent, task => _progress[task].End <= now));

    public bool IsIdle(int agent) => IsUp(agent) && CurrentOf(agent).Count == 0;

    /// <summary>
    /// Whether a task fits an agent's budget and task limit, given the tasks that the agent has done or holds.
    /// </summary>
    public bool HasRoomFor(int agent, int task)
    {
        AllocationAgent limits = Plan.Whole.Agents[agent];
        double NeedOf(int one) => Tasks.NeedOf(agent, one, PartCountOf(one));
        return CurrentOf(agent).Count + Index.DoneBy(agent).Count < limits.MaxTasks
            && (double.IsPositiveInfinity(limits.Budget)
                || AllOf(agent).Aggregate(NeedOf(task), (need, other) => need + NeedOf(other)) <= limits.Limit);
    }

    /// <summary>The parts of a task of the plan; itself if it was not split; empty before it is known.</summary>
    public IReadOnlyList<int> PartsOf(int whole) =>
        KnownParts(whole) is int parts and > 0 ? Tasks.PartsOf(whole, parts) : [];

    /// <summary>Whether all inputs of a task are known, and none has failed.</summary>
    public bool HasKnownInputs(int task) =>
        Tasks[task].Inputs.All(i => PartsOf(i.Task) is { Count: > 0 } makers
            && makers.All(m => this[m].Phase is not TaskPhase.Hidden and not TaskPhase.Failed));

    /// <summary>Whether all inputs of a task are finished or awarded.</summary>
    public bool HasPlacedInputs(int task) =>
        Tasks[task].Inputs.All(i => PartsOf(i.Task) is { Count: > 0 } makers && makers.All(m =>
            this[m].Phase is TaskPhase.Held or TaskPhase.Running or TaskPhase.Done));

    public bool IsDone(int whole) =>
        PartsOf(whole) is { Count: > 0 } tasks && tasks.All(i => this[i].Phase == TaskPhase.Done);

    /// <summary>The tasks whose outputs a task fetches, with the size of each.</summary>
    public IEnumerable<(int Task, double Bytes)> InputsOf(int task)
    {
        int parts = PartCountOf(task);
        foreach (TaskInput input in Tasks[task].Inputs)
        {
            IReadOnlyList<int> makers = PartsOf(input.Task);
            foreach (int maker in makers)
            {
                yield return (maker, input.Bytes / parts / makers.Count);
            }
        }
    }

    public IEnumerable<int> SuccessorsOf(int task) => Tasks.SuccessorsOf(Tasks.WholeOf(task)).SelectMany(PartsOf);

    /// <summary>The agent that produces or stores the output of a task.</summary>
    public InputSource SourceOf(int task, double bytes = 0) => this[task] switch
    {
        { Phase: TaskPhase.Done } done =>
            new(task, bytes, _up[done.Team[0]] ? done.Team[0] : InputSource.Store, done.End),
        { IsAwarded: true } awarded => new(task, bytes, awarded.Team[0], awarded.End),
        _ => new(task, bytes, InputSource.Unknown, SimTime.Zero),
    };

    public CrewTerms TermsOf(int task)
    {
        TaskProgress progress = this[task];
        IEnumerable<InputSource> inputs =
            InputsOf(task).Select(input => Transfers.Stated(SourceOf(input.Task, input.Bytes), progress.Team));
        return new CrewTerms(PartCountOf(task), [.. inputs], progress.Order, progress.Team, progress.Repeat);
    }

    /// <summary>
    /// When a task's award and its inputs (those that <paramref name="counts"/> selects, or all) are expected to reach
    /// an agent. For a holder, transfers began with its award; any other agent is assumed to be awarded the task now.
    /// </summary>
    public SimTime InputsAt(int task, int agent, SimTime now, Predicate<int>? counts = null)
    {
        TaskProgress progress = this[task];
        SimTime awarded = progress.Phase == TaskPhase.Held && progress.Team.Contains(agent) ? progress.HeldSince : now;
        SimTime asked = awarded + Plan.LatencyOf(-1, agent);
        if (Tasks[task].Inputs.Count == 0)
        {
            return asked;
        }

        IEnumerable<(int Task, double Bytes)> inputs = InputsOf(task).Where(i => counts?.Invoke(i.Task) ?? true);
        return SimTime.Max(asked, Link.ArrivalOf(Plan, agent, inputs.Select(input =>
        {
            if (Transfers.ArrivalOf(input.Task, agent) is SimTime arrival)
            {
                return (agent, 0, arrival);
            }

            InputSource source = SourceOf(input.Task, input.Bytes);
            int from = this[input.Task].Team.Contains(agent) ? agent : source.Agent;
            return (from, input.Bytes, Transfers.TurnOf(source, agent, Link.FetchedFrom(Plan, from, agent, asked)));
        })));
    }

    /// <summary>The mean duration of a task or part over the agents that can do it.</summary>
    public double MeanSecondsOf(int task) => Tasks.Abilities.MeanSeconds(Tasks.WholeOf(task)) / PartCountOf(task);

    public long ExpectedMicros(int agent, int task) =>
        CrewTaskTable.AtSpeed(Tasks.DurationOf(agent, task, PartCountOf(task)), SpeedFor(agent, task));

    /// <summary>Sets the start of a task, and its expected end by the slowest member.</summary>
    public void Expect(int task, IReadOnlyList<int> team, SimTime start)
    {
        this[task].Start = start;
        this[task].End = Tasks.EndOf(task, start, team.Max(a => ExpectedMicros(a, task)));
    }

    public double CostOf(int task) => this[task].Team.Sum(agent => CostOf(agent, task));

    public double CostOf(int agent, int task) => Tasks.CostOf(agent, task, PartCountOf(task), SpeedFor(agent, task));

    /// <summary>What a re-auction adds to the price of a task on an agent: for ties, for the tasks that are yet to
    /// arrive, and for the time that handing it over takes, which a move must gain.</summary>
    /// <param name="agent">The agent.</param>
    /// <param name="task">The task.</param>
    /// <param name="now">The current time.</param>
    /// <param name="agents">The agents of the re-auction. Only one ends last, so they share the makespan's weight.
    /// </param>
    /// <param name="handOver">0 if the task stays, or if there is time enough.</param>
    public double PremiumOf(int agent, int task, SimTime now, int agents, SimDuration handOver)
    {
        AllocationObjective weights = Plan.Whole.Objective;
        double tie = (weights.Response + (weights.Makespan / agents)) * Tasks.TieBreaks.SecondsOf(agent, task);
        return (Tasks.Objective.Pace * handOver.Seconds) + tie + (weights.Response * Load.DelayBy(agent, task, now));
    }

    private CrewTaskIndex NewIndex()
    {
        var index = new CrewTaskIndex(Agents);
        for (int task = 0; task < _progress.Count; task++)
        {
            index.Add(task, _progress[task]);
        }

        return index;
    }

    /// <summary>The number of parts of a task of the plan; 0 before it is known.</summary>
    private int KnownParts(int whole) => whole < _parts.Count ? _parts[whole] : 0;
}
