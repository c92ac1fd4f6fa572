using TaskSwarm.Crews;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Allocation;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;
using TaskSwarm.Scenarios.Format;
using static System.FormattableString;

namespace TaskSwarm.Assignments;

internal sealed class AssignmentPlans(ScenarioReading<AssignmentSections> scenario, Groups groups)
{
    // With costs and budgets, arms that optimise load or completion time leave tasks unassigned.
    private static readonly IReadOnlyList<string> ArmsForCost = ["lp", "load-balancing", "priority", "static"];

    private readonly IReadOnlyList<AgentDeclaration> _agents = groups.Agents;
    private readonly IReadOnlyList<TaskDeclaration> _tasks = groups.Tasks;
    private readonly SkillCatalog _skills = new(scenario);
    private readonly SimTime _opening = SimTime.Zero + scenario.Sections.Planning;
    private int[] _types = [];

    /// <summary>Costs or profits as declared in the scenario.</summary>
    public PairTable Written { get; private set; } = PairTable.Same(0);

    private double GreatestProfit => _tasks.Max(task => task.Cost?.Value.Max() ?? 0);

    private bool KeepsDeadlines => !scenario.Sections.IgnoreDeadlines;

    /// <summary>The plan; null if problems were reported.</summary>
    public CrewPlan? Make()
    {
        IReadOnlyList<IReadOnlyList<TaskInput>>? inputs =
            new PrecedenceReader(scenario, [.. _tasks.Select(t => t.Name)])
                .Resolve(_tasks.Select(t => t.After.DistinctBy(a => a.Value).Select(a => (a, 0.0))));
        bool areUnique = scenario.RequireUniqueNames(
            _agents.Select(a => (a.Name, NumberedNames.Of(a.Name.Value, 1))), CrewAgents.DispatcherName);
        if (!areUnique || inputs is null)
        {
            return null;
        }

        var names = _agents.Select(a => a.Name.Value).ToHashSet(StringComparer.Ordinal);
        foreach (TaskDeclaration task in _tasks)
        {
            Check(task, names);
        }

        _types = AgentTypes();
        Written = TableOf((a, t) => _tasks[t].Cost is { } cost ? At(cost.Value, a) : 0);
        HashSet<string>?[] only =
            [.. _tasks.Select(t => t.Only?.Select(o => o.Value).ToHashSet(StringComparer.Ordinal))];
        var whole = new AllocationProblem
        {
            Now = _opening,
            Agents = [.. _agents.Select(AgentOf)],
            Tasks = [.. _tasks.Select((task, t) => TaskOf(task, t, inputs[t]))],
            Duration = TableOf((a, t) => only[t]?.Contains(_agents[a].Name.Value) ?? true
                ? At(_tasks[t].Duration.Value, a).Micros
                : double.PositiveInfinity),
            Need = TableOf((a, t) => At(_tasks[t].Need.Value, a)),
            Cost = scenario.Sections.Sense == Sense.Min ? Written : LossesAgainstBest(),
            Objective = WithLostProfit(scenario.Allocation.Objective ?? DefaultObjective()),
        };
        WarnOfUnfitTasks(whole);
        if (scenario.HasPeers || scenario.ShortestReach is null)
        {
            scenario.WarnIfGiven(
                scenario.HasPeers ? "peers have no dispatcher" : "the network has no range or fading", "dispatcher");
        }

        CrewPlan plan = CrewPlan.Of(scenario, whole)
            .Without(scenario, ("tasks", scenario.Sections.Cancelled), ("agents", scenario.Sections.Retired));
        return plan with
        {
            KnownFrom = [.. _tasks.Select(t => t.Known is { } known ? _opening + known : SimTime.Zero)],
            Options = plan.Options.Arms.Count > 0 || whole.Objective.IsTimed
                ? plan.Options
                : plan.Options with { Arms = ArmsForCost },
            AgentTypes = _types,
            HasMarket = true,
            DispatcherPlace = scenario.Sections.Dispatcher?.At,
            WrittenCost = Written,
            IsProfit = scenario.Sections.Sense == Sense.Max,
            SkillNames = _skills.Names,
        };
    }

    private void WarnOfUnfitTasks(AllocationProblem whole)
    {
        ulong[] alone = [.. whole.Agents.Select(agent => agent.Skills).Distinct()];
        ulong[] together = [alone.Aggregate((some, others) => some | others)];
        string? FaultOf(TaskDeclaration own, AllocationTask task)
        {
            if (!(task.IsCoalition ? together : alone).Any(skills => (task.Skills & ~skills) == 0))
            {
                return $"fits no agent: none has {Lacking(own.Skills.Value, together[0])}";
            }

            return task.Demand.HasRepeats && task.Demand.Less(whole.Agents).Counts().ToArray() is [var missing, ..]
                ? $"fits no team: too few agents have the skill {_skills.Names[missing.Skill]}"
                : null;
        }

        scenario.Warn(_tasks.Zip(whole.Tasks, (own, task) => (own.Name, FaultOf(own, task))));
    }

    /// <summary>The skills that no agent has, or else all, since none has them together.</summary>
    private string Lacking(IReadOnlyList<string> needed, ulong ofAnyAgent)
    {
        string[] present = [.. _skills.Names.Where((_, bit) => (ofAnyAgent & (1UL << bit)) != 0)];
        string WithSuggestion(string skill) =>
            Suggestion.DidYouMean(skill, present) is string meant ? $"{skill} ({meant})" : skill;
        string[] missing = [.. needed.Except(present).Select(WithSuggestion)];
        return missing is []
            ? $"the skills {string.Join(" and ", needed)} together"
            : $"the skill {string.Join(" or ", missing)}";
    }

    private AllocationAgent AgentOf(AgentDeclaration agent, int index) => new(new AgentId(index + 1), agent.Name.Value)
    {
        Skills = _skills.BitsOf(agent.Skills),
        Budget = agent.Budget ?? double.PositiveInfinity,
        MaxTasks = agent.MaxTasks ?? int.MaxValue,
        Place = agent.At ?? Vec3.Zero,
        Home = agent.Home,
        Speed = agent.Speed ?? double.PositiveInfinity,
    };

    private AllocationTask TaskOf(TaskDeclaration task, int index, IReadOnlyList<TaskInput> inputs) =>
        new(new TaskId(index), task.Name.Value)
        {
            Demand = _skills.DemandOf(task.Skills),
            IsCoalition = task.NeedsTeam,
            Release = _opening + task.Release,
            Due = task.DueToEnd() is { } due ? _opening + due : SimTime.Never,
            Deadline = KeepsDeadlines && task.Deadline is { } deadline ? _opening + deadline : SimTime.Never,
            LatestStart = KeepsDeadlines && task.LatestStart is { } latest ? _opening + latest : SimTime.Never,
            Priority = task.Priority,
            Value = task.Value,
            Decay = task.Decay,
            Place = task.At,
            Inputs = inputs,
        };

    private PairTable TableOf(Func<int, int, double> value) =>
        PairTable.Computed(_agents.Count, _tasks.Count, value, _types.Length > 0 ? a => _types[a] : null);

    /// <summary>Agents that no task names are alike, unless tasks have values for each agent.</summary>
    private int[] AgentTypes()
    {
        var named = _tasks.SelectMany(t => t.Only ?? []).Select(o => o.Value).ToHashSet(StringComparer.Ordinal);
        return _tasks.Any(t => t.Duration.Value.Count > 1 || t.Need.Value.Count > 1 || t.Cost?.Value.Count > 1)
            ? []
            : [.. _agents.Select((agent, a) => named.Contains(agent.Name.Value) ? a : -1)];
    }

    /// <summary>Strategies minimise, so a profit becomes its difference to the largest profit.</summary>
    private PairTable LossesAgainstBest()
    {
        double greatest = GreatestProfit;
        return TableOf((a, t) => greatest - Written[a, t]);
    }

    /// <summary>An optional task that is left out has a profit of 0, so it loses all of the largest profit.</summary>
    private AllocationObjective WithLostProfit(AllocationObjective objective) =>
        scenario.Sections.Sense == Sense.Max && objective.HasOptionalTasks()
            ? objective with { Unplaced = objective.Unplaced + (objective.Cost * GreatestProfit) }
            : objective;

    /// <summary>Due times come first. The makespan says little about tasks that arrive one by one.</summary>
    private AllocationObjective DefaultObjective()
    {
        bool hasDue = _tasks.Any(t => t.DueToEnd() is not null);
        bool decays = _tasks.Any(t => t.Decay > 0);
        IReadOnlyList<TaskDeclaration> listed = scenario.Sections.Tasks;
        bool hasArrivals = listed.Take(scenario.CountAtStart(nameof(AssignmentSections.Tasks), listed.Count))
            .Any(t => t.Known > SimDuration.Zero || t.Random?.Arrival is not null);
        double time = hasDue ? 0.01 : 1;
        if (_tasks.Any(t => t.Cost is not null))
        {
            return new AllocationObjective { Cost = 1, Tardiness = hasDue ? 100 : 0 };
        }

        if (decays && hasDue)
        {
            return new AllocationObjective { Worth = 1, Tardiness = 100 };
        }

        if (decays)
        {
            return new AllocationObjective { Worth = 1, Unplaced = 0 };
        }

        if (hasArrivals)
        {
            return new AllocationObjective { Tardiness = hasDue ? 1 : 0, Response = time };
        }

        return new AllocationObjective { Tardiness = hasDue ? 1 : 0, Makespan = time };
    }

    // A list of the wrong length has been reported; the plan built with this substitute never runs.
    private static T At<T>(IReadOnlyList<T> values, int agent) => values[Math.Min(agent, values.Count - 1)];

    private void Check(TaskDeclaration task, HashSet<string> names)
    {
        CheckLength(task.Duration);
        CheckLength(task.Need);
        if (task.Cost is { } cost)
        {
            CheckLength(cost);
        }

        foreach (Located<string> name in task.Only ?? [])
        {
            if (!names.Contains(name.Value))
            {
                scenario.Problem(name.Problem(
                    $"no agent \"{name.Value}\"", "the name of an agent",
                    Suggestion.DidYouMean(name.Value, _agents.Select(a => a.Name.Value))));
            }
        }
    }

    private void CheckLength<T>(Located<IReadOnlyList<T>> values)
    {
        if (values.Value.Count != 1 && values.Value.Count != _agents.Count)
        {
            scenario.Problem(values.Problem(
                Invariant($"{values.Value.Count} values"),
                Invariant($"one value, or {_agents.Count}, one for each agent in their order")));
        }
    }
}
