using TaskSwarm.Crews;
using TaskSwarm.Crews.Recovery;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Allocation;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Scenarios.Format;

namespace TaskSwarm.Workflow;

internal sealed class WorkflowPlans(ScenarioReading<WorkflowSections> scenario)
{
    private readonly UnitPool _units = new(scenario);
    private readonly SkillCatalog _skills = new(scenario);
    private readonly SimTime _opening = SimTime.Zero + scenario.Sections.Planning;
    private readonly List<PlannedTask> _tasks = [];
    private readonly int _added = scenario.Sections.Tasks.Count
        - scenario.CountAtStart(nameof(WorkflowSections.Tasks), scenario.Sections.Tasks.Count);

    /// <summary>The number of tasks that are neither of jobs nor added by forks.</summary>
    private int _first;

    public IReadOnlyList<PlannedTask> Tasks => _tasks;

    public IReadOnlyList<PlannedJob> Jobs { get; private set; } = [];

    /// <summary>The starts of the phases of job arrivals.</summary>
    public IEnumerable<Moment> Phases => scenario.Sections.Jobs?.Starts()
        .Select(start => new Moment((_opening + start.At).Seconds, start.Phase.Name.Value)) ?? [];

    /// <summary>The plan; null if problems were reported.</summary>
    public CrewPlan? Make()
    {
        bool isSound = scenario.RequireOpening(_opening) & _units.Fill() & AddTasks();
        if (!isSound || !scenario.Require(
            _tasks.Count > 0, nameof(WorkflowSections.Tasks), "no task, and no job that arrives",
            "at least one of either"))
        {
            return null;
        }

        IReadOnlyList<(string Name, UnitGroup Group)> units = _units.All;
        int[] types = _units.TypesFor([.. _tasks.Select(t => t.Declared)]);
        var whole = new AllocationProblem
        {
            Now = _opening,
            Agents = [.. units.Select((unit, u) => AgentOf(unit.Name, unit.Group, u))],
            Tasks = [.. _tasks.Select(TaskOf)],
            Duration = PairTable.Computed(units.Count, _tasks.Count, DurationOf, u => types[u]),
            Cost = units.All(u => u.Group.Price == 0)
                ? PairTable.Same(0)
                : PairTable.Computed(units.Count, _tasks.Count, CostOf, u => types[u]),
            Objective = scenario.Allocation.Objective ?? DefaultObjective(),
        };
        return CanAllBeDone(whole, [.. Enumerable.Range(0, units.Count).DistinctBy(u => types[u])])
            ? CrewPlan.Of(scenario, whole)
                .Without(scenario, ("tasks", scenario.Sections.Cancelled), ("units", scenario.Sections.Retired)) with
            {
                AgentTypes = types,
                SkillNames = _skills.Names,
                RatesOf = u => (units[u].Group.Speed, units[u].Group.Price, units[u].Group.Storage),
                IsDrawn = t => Jobs.Count > 0 && t >= _first && t < Jobs[^1].FirstTask + Jobs[^1].Tasks,
                Added = _added,
                KnownFrom = [.. _tasks.Select(t => t.Known)],
                Prices = [.. units.Select(u => u.Group.Price)],
                Recoveries = [.. _tasks.Select(t => new TaskRecoveryModels(t.Declared.Checkpoint, t.Declared.Failure))],
                SharesLinks = scenario.Sections.SharedLinks,
                Stragglers = scenario.Sections.Stragglers,
                Divisible = [.. Enumerable.Range(0, _tasks.Count).Select(DivisibleOf).OfType<DivisibleTask>()],
            }
            : null;
    }

    /// <summary>Due times come first. The makespan says little about work that arrives bit by bit.</summary>
    private AllocationObjective DefaultObjective()
    {
        (double tardiness, double time) = _tasks.Exists(t => t.Due < SimTime.Never) ? (1, 0.01) : (0, 1);
        bool isStream = 2 * _tasks.Take(_first).Count(task => task.Known > _opening) > _first;
        return Jobs.Count > 0 || isStream
            ? new AllocationObjective { Tardiness = tardiness, Response = time }
            : new AllocationObjective { Tardiness = tardiness, Makespan = time, Response = 1e-6 * time };
    }

    /// <summary>Adds the drawn and the declared tasks, then those of jobs, then those that forks have added.</summary>
    private bool AddTasks()
    {
        IReadOnlyList<WorkDeclaration>? drawn =
            scenario.Sections.Graph is { } graph ? graph.Draw(scenario, [.. _units.All.Select(u => u.Group)]) : [];
        IReadOnlyList<WorkDeclaration> declared = [.. drawn ?? [], .. scenario.Sections.Tasks];
        _first = declared.Count - _added;
        IReadOnlyList<IReadOnlyList<TaskInput>>? inputs = WorkDeclaration.InputsOf(scenario, declared);
        PlannedTask[] tasks =
        [
            .. declared.Select((task, t) => new PlannedTask(
                task, task.Name.Value, _opening, task.Known is SimDuration later ? _opening + later : SimTime.Zero,
                inputs?[t] ?? [])),
        ];
        _tasks.AddRange(tasks.Take(_first));
        bool isSound = _units.Knows(declared) & AddJobs();
        int ofJobs = _tasks.Count - _first;
        _tasks.AddRange(tasks.Skip(_first));
        for (int t = 0; t < tasks.Length && _first < tasks.Length; t++)
        {
            _tasks[t < _first ? t : t + ofJobs] = tasks[t] with
            {
                Inputs = [.. tasks[t].Inputs.Select(i => i.Task < _first ? i : i with { Task = i.Task + ofJobs })],
            };
        }

        return isSound && inputs is not null && drawn is not null;
    }

    private bool AddJobs()
    {
        IReadOnlyList<PlannedJob>? jobs = scenario.Sections.Jobs is { } section
            ? new JobPlans(scenario, section, _units).AddTo(_tasks, _opening)
            : [];
        Jobs = jobs ?? [];
        return jobs is not null;
    }

    /// <summary>Reports tasks that no unit can execute as errors of the scenario.</summary>
    private bool CanAllBeDone(AllocationProblem whole, int[] examples)
    {
        var seen = new HashSet<WorkDeclaration>(ReferenceEqualityComparer.Instance);
        bool isSound = true;
        for (int t = 0; t < _tasks.Count; t++)
        {
            Located<string> name = _tasks[t].Declared.Name;
            if (seen.Add(_tasks[t].Declared) && !examples.Any(unit => whole.CanDo(unit, t)))
            {
                scenario.Problem(name.Problem(
                    $"\"{name.Value}\", which no unit can do", MissingUnit(_tasks[t].Declared)));
                isSound = false;
            }
        }

        return isSound;
    }

    /// <summary>Names the needs that no unit meets, or else those that none meets together.</summary>
    private string MissingUnit(WorkDeclaration task)
    {
        UnitGroup[] allowed = [.. _units.All.Where(unit => task.MayRunOn(unit.Name)).Select(unit => unit.Group)];
        if (allowed is [])
        {
            return "a unit that may do it";
        }

        (string Text, int Units)[] needs =
        [
            .. (task.Skills.Value ?? []).Select(
                skill => ($"the skill {skill}", allowed.Count(unit => unit.Skills.Value?.Contains(skill) == true))),
            (FormattableString.Invariant($"{task.Cores} cores"), allowed.Count(unit => unit.Cores >= task.Cores)),
            ("enough storage", allowed.Length - allowed.Count(unit => task.Storage > unit.Storage)),
            ("enough memory", allowed.Length - allowed.Count(unit => task.Memory > unit.Memory)),
        ];
        int mostUnits = needs.Any(need => need.Units == 0) ? 0 : allowed.Length - 1;
        string lack = string.Join(" and ", needs.Where(need => need.Units <= mostUnits).Select(need => need.Text));
        return $"a unit with {lack}{(allowed.Length < _units.All.Count ? " among those that may do it" : "")}";
    }

    private double DurationOf(int unit, int task)
    {
        (string name, UnitGroup group) = _units.All[unit];
        WorkDeclaration declared = _tasks[task].Declared;
        long computing = AllocationProblem.PlannedMicros(_tasks[task].WorkOn(unit) / group.Speed * 1e6);
        return declared.Storage > group.Storage || !declared.MayRunOn(name)
            ? double.PositiveInfinity
            : declared.Checkpoint?.AddTo(computing) ?? computing;
    }

    private double CostOf(int unit, int task)
    {
        double micros = DurationOf(unit, task);
        return double.IsFinite(micros)
            ? CrewTaskTable.BillFor(_units.All[unit].Group.Price, _tasks[task].Declared.Cores, micros)
            : 0;
    }

    private DivisibleTask? DivisibleOf(int task) => _tasks[task].Declared.Divisible is { } division
        ? new DivisibleTask(task, division.Least, division.Greatest, division.Overhead)
        {
            Family = _tasks[task].Declared.Family,
        }
        : null;

    private AllocationAgent AgentOf(string name, UnitGroup group, int unit) => new(new AgentId(unit + 1), name)
    {
        Skills = _skills.BitsOf(group.Skills),
        Slots = group.Cores,
        Memory = group.Memory ?? long.MaxValue,
        BytesPerSecond = group.Bandwidth / 8.0 ?? double.PositiveInfinity,
    };

    private AllocationTask TaskOf(PlannedTask task, int index) => new(new TaskId(index), task.Name)
    {
        Skills = _skills.BitsOf(task.Declared.Skills),
        Slots = task.Declared.Cores,
        Memory = task.Declared.Memory,
        Release = task.Release,
        Due = task.Due,
        Priority = task.Declared.Priority,
        Inputs = task.Inputs,
    };
}

/// <summary>A task as planned for the crew.</summary>
/// <param name="Declared">Its declaration in the scenario.</param>
/// <param name="Name">Its name in the run.</param>
/// <param name="Base">Reference time of its release and due date.</param>
/// <param name="Known">Time at which the dispatcher learns of it.</param>
/// <param name="Inputs">Its predecessors, by index among all tasks.</param>
internal sealed record PlannedTask(
    WorkDeclaration Declared, string Name, SimTime Base, SimTime Known, IReadOnlyList<TaskInput> Inputs)
{
    /// <summary>Factor on its job's work.</summary>
    public double Scale { get; init; } = 1;

    /// <summary>The due date of its job, if no other task of the job depends on it.</summary>
    public SimTime JobDue { get; init; } = SimTime.Never;

    public SimTime Release => SimTime.Max(Base + Declared.Release, Known);

    public SimTime Due => Declared.Due is SimDuration due ? SimTime.Min(Base + due, JobDue) : JobDue;

    /// <summary>Seconds on a unit, if its speed is 1.</summary>
    public double WorkOn(int unit) => Declared.Work.Value[Declared.Work.Value.Count == 1 ? 0 : unit] * Scale;
}

/// <summary>The processing units of a scenario, in the order of the file.</summary>
internal sealed class UnitPool(ScenarioReading<WorkflowSections> scenario)
{
    private readonly List<(string Name, UnitGroup Group)> _units = [];
    private readonly SortedSet<string> _names = new(StringComparer.Ordinal);

    public IReadOnlyList<(string Name, UnitGroup Group)> All => _units;

    /// <summary>Reads the groups; false if problems were reported.</summary>
    public bool Fill()
    {
        IReadOnlyList<UnitGroup> groups = scenario.Sections.Units;
        if (groups.Sum(g => (long)g.Count) >= ScenarioLimits.Agents)
        {
            scenario.Problem(nameof(WorkflowSections.Units), "too many units", $"fewer than {ScenarioLimits.Agents}");
            return false;
        }

        _units.AddRange(groups.SelectMany(group => group.Names, (group, name) => (name, group)));
        _names.UnionWith(_units.Select(unit => unit.Name));
        return scenario.RequireUniqueNames(groups.Select(g => (g.Name, g.Names)), CrewAgents.DispatcherName);
    }

    /// <summary>A number for each unit, which is the same for units that differ in nothing that matters to a task:
    /// not in speed, price, storage, memory, cores or skills, nor in being named by one.</summary>
    public int[] TypesFor(IReadOnlyList<WorkDeclaration> tasks)
    {
        bool areAllNamed = tasks.Any(t => t.Work.Value.Count > 1);
        var named = tasks.SelectMany(t => t.Only ?? []).Select(o => o.Value).ToHashSet(StringComparer.Ordinal);
        return CrewReading.TypesOf(_units.Select(u => (
            u.Group.Speed, u.Group.Price, u.Group.Storage, u.Group.Cores, string.Join('|', u.Group.Skills.Value),
            u.Group.Memory, areAllNamed || named.Contains(u.Name) ? u.Name : null)));
    }

    /// <summary>Whether all units that some tasks name, or list their work for, exist; reports the others.</summary>
    public bool Knows(IReadOnlyList<WorkDeclaration> tasks)
    {
        Located<string>[] unknown = [.. tasks.SelectMany(t => t.Only ?? []).Where(o => !_names.Contains(o.Value))];
        foreach (Located<string> only in unknown)
        {
            scenario.Problem(only.Problem(
                $"no unit \"{only.Value}\"", "the name of a unit",
                Suggestion.DidYouMean(only.Value, _units.Select(u => u.Name))));
        }

        Located<IReadOnlyList<double>>[] misfits =
            [.. tasks.Select(t => t.Work).Where(work => work.Value.Count != 1 && work.Value.Count != _units.Count)];
        foreach (Located<IReadOnlyList<double>> work in misfits)
        {
            scenario.Problem(work.Problem(
                $"{work.Value.Count} values", $"one value, or {_units.Count}, one for each unit in their order"));
        }

        return unknown.Length + misfits.Length == 0;
    }
}
