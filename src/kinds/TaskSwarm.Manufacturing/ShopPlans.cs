using TaskSwarm.Kernel.Faults;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Random;
using TaskSwarm.Kernel.Tasks;

namespace TaskSwarm.Manufacturing;

/// <summary>
/// Builds the crew's plan from the sections of a scenario: machines are its agents, operations its tasks. Transport is
/// the transfer of an input whose bytes are microseconds, at a megabyte a second; a set-up is travel between tasks.
/// </summary>
internal sealed class ShopPlans(ScenarioReading<ManufacturingSections> scenario)
{
    private const int MostOperations = 100_000;
    private const int MostBreakdowns = 10_000;
    private const double TransportRate = 1e6;

    private readonly ManufacturingSections _declared = scenario.Sections;
    private readonly SimTime _opening = SimTime.Zero + scenario.Sections.Planning;
    private readonly List<PlannedJob> _jobs = [];
    private readonly SortedDictionary<string, int[]> _found = new(StringComparer.Ordinal);
    private string[] _names = [];
    private double[] _speeds = [];

    /// <summary>The jobs in the order of their operations in the plan.</summary>
    public IReadOnlyList<PlannedJob> Jobs => _jobs;

    /// <summary>The breakdowns of the run, as crashes with their repair times.</summary>
    public IReadOnlyList<Fault> Breakdowns { get; private set; } = [];

    /// <summary>The machines by type, in the order of the file.</summary>
    public IReadOnlyList<AgentGroup> Groups()
    {
        int machine = 0;
        return
        [
            .. _declared.Machines.Select(group => new AgentGroup(
                group.Name.Value, [.. group.Names.Select(_ => new AgentId(++machine))])),
        ];
    }

    /// <summary>The plan; null if problems were reported.</summary>
    public CrewPlan? Make()
    {
        if (!FindMachines() || !AddJobs())
        {
            return null;
        }

        var tasks = new List<AllocationTask>();
        var operations = new List<OperationDeclaration>();
        for (int j = 0; j < _jobs.Count; j++)
        {
            _jobs[j] = _jobs[j] with { First = tasks.Count };
            AddOperations(_jobs[j], tasks);
            operations.AddRange(_jobs[j].Routing.Operations);
        }

        var times = new OperationTimes(operations, _speeds, pattern => Find([pattern]));
        var setups = new SetupTimes(scenario, _declared.Setups, _names.Length, _jobs, Find);
        Breakdowns = DrawBreakdowns();
        var whole = new AllocationProblem
        {
            Now = _opening,
            Agents =
            [
                .. _names.Select((name, m) => new AllocationAgent(new AgentId(m + 1), name)
                {
                    BytesPerSecond = _declared.Transport.Micros > 0 ? TransportRate : double.PositiveInfinity,
                }),
            ],
            Tasks = tasks,
            Duration = PairTable.Computed(_names.Length, tasks.Count, times.Micros, m => times.MachineTypes[m]),
            Objective = scenario.Allocation.Objective ?? DefaultObjective(),
            Travel = _declared.Setups.Count > 0 ? setups.Micros : null,
        };
        CrewPlan plan = CrewPlan.Of(scenario, whole);
        return plan with
        {
            ContractNet = plan.ContractNet with
            {
                // An operation waits for its only machine however long the repair takes, unless that is gone for good.
                MaxReannouncements = new ContractNetOptions().MaxReannouncements,
                KeepsPossibleTasks = true,
                // Parts wait for hours: whoever asks each second what has become of them fills the day with windows.
                RetryAfter = new SimDuration(
                    Math.Max(plan.ContractNet.RetryAfter.Micros, plan.ContractNet.Heartbeat.Micros / 4)),
            },
            KnownFrom = [.. _jobs.SelectMany(job => Enumerable.Repeat(job.Known, job.Operations))],
            AgentTypes = times.MachineTypes,
            Shifts = _declared.Shifts,
            ReworkShare = _declared.Rework,
            ScrapShare = _declared.Scrap,
            Buffer = _declared.Buffers,
            AreInputsData = false,
            Wear = _declared.Wear,
            Conditions = Conditions(),
            Absences =
            [
                .. _declared.Maintenance.SelectMany(m => Find(m.On).Select(machine => new PlannedAbsence(
                    machine, _opening + m.At, _opening + m.At + m.Takes))),
            ],
        };
    }

    /// <summary>The makespan if all jobs are there from the start and none has a due date; otherwise tardiness, and the
    /// time that jobs spend in the shop.</summary>
    private AllocationObjective DefaultObjective() =>
        _declared.Products.Count == 0 && _jobs.TrueForAll(j => j.Due == SimTime.Never)
            ? AllocationObjective.ForMakespan
            : new AllocationObjective { Tardiness = 1, Response = 0.01 };

    private bool FindMachines()
    {
        if (!Require(
            _opening < scenario.End, nameof(ManufacturingSections.Planning),
            $"{_opening} of planning in a run of {scenario.End}", "less than the run's duration")
            || !Require(
                _declared.Machines.Sum(g => (long)g.Count) < ScenarioLimits.Agents,
                nameof(ManufacturingSections.Machines), "too many machines", $"fewer than {ScenarioLimits.Agents}"))
        {
            return false;
        }

        var seen = new HashSet<string>(StringComparer.Ordinal) { CrewAgents.DispatcherName };
        foreach (MachineGroup group in _declared.Machines)
        {
            if (group.Names.FirstOrDefault(name => !seen.Add(name)) is { } taken)
            {
                scenario.Problem(group.Name.Problem(
                    $"two agents called \"{taken}\"",
                    $"names that are unique; the dispatcher's is \"{CrewAgents.DispatcherName}\""));
                return false;
            }
        }

        _names = [.. _declared.Machines.SelectMany(g => g.Names)];
        _speeds = [.. _declared.Machines.SelectMany(g => Enumerable.Repeat(g.Speed, g.Count))];
        return true;
    }

    private bool AddJobs()
    {
        var seen = new HashSet<string>(StringComparer.Ordinal);
        IEnumerable<Located<string>> names = _declared.Jobs.Select(j => j.Name)
            .Concat(_declared.Products.Select(p => p.Name));
        if (names.FirstOrDefault(name => !seen.Add(name.Value)) is { Value: not null } twice)
        {
            scenario.Problem(twice.Problem(
                $"\"{twice.Value}\" a second time", "a name that no other job or product has"));
            return false;
        }

        PlannedJob[] declared =
        [
            .. _declared.Jobs.Select(j => new PlannedJob(
                j.Name.Value, j.Name.Value, j.Routing, _opening + j.Release, SimTime.Zero,
                j.Due is SimDuration due ? _opening + due : SimTime.Never)),
        ];

        // Jobs that forks have added come last, so that all others keep their numbers.
        int first = scenario.CountAtStart(nameof(ManufacturingSections.Jobs), declared.Length);
        _jobs.AddRange(declared.Take(first));
        _jobs.AddRange(_declared.Products.SelectMany(OrdersOf).Take(MostOperations + 1).OrderBy(o => o.Release));
        _jobs.AddRange(declared.Skip(first));
        long operations = _jobs.Sum(j => (long)j.Operations);
        return Require(
            operations > 0, nameof(ManufacturingSections.Jobs), "no job, and no order in the time of the run",
            "at least one of either")
            && Require(
                operations <= MostOperations, nameof(ManufacturingSections.Jobs),
                $"more than {MostOperations} operations", $"at most {MostOperations}");
    }

    /// <summary>Orders at random are drawn for the whole time and count if they fall into a shift, so that within
    /// shifts they are a Poisson process.</summary>
    private IEnumerable<PlannedJob> OrdersOf(ProductDeclaration product)
    {
        var times = new List<SimTime>(product.At.Select(at => _opening + at));
        if (product.Every is SimDuration every)
        {
            var stream = new RandomStream(scenario.Seed, "products/" + product.Name.Value, "orders");
            SimTime end = product.Until is SimDuration until ? _opening + until : scenario.End;
            for (SimTime at = _opening; at < end && times.Count <= MostOperations;)
            {
                at += SimDuration.FromSeconds(stream.NextExponential(every.Seconds));
                if (at < end && (_declared.Shifts?.FirstFrom(at, _opening) ?? at) == at)
                {
                    times.Add(at);
                }
            }
        }

        string[] names = [.. NumberedNames.Of(product.Name.Value, Math.Max(2, times.Count)).Take(times.Count)];
        return times.Order().Select((at, order) => new PlannedJob(
            names[order], product.Name.Value, product.Routing, at, at,
            product.Due is SimDuration due ? at + due : SimTime.Never));
    }

    private void AddOperations(PlannedJob job, List<AllocationTask> tasks)
    {
        for (int o = 0; o < job.Operations; o++)
        {
            int task = tasks.Count;
            tasks.Add(new AllocationTask(new TaskId(task), Invariant($"{job.Name}/{o + 1}"))
            {
                Release = job.Release,
                Due = o == job.Operations - 1 ? job.Due : SimTime.Never,
                Value = job.Routing.Weight,
                Inputs = o == 0 ? [] : [new TaskInput(task - 1, _declared.Transport.Micros)],
            });
        }
    }

    /// <summary>How each machine degrades; the first entry that names it counts.</summary>
    private ConditionModel?[] Conditions()
    {
        var conditions = new ConditionModel?[_declared.Condition.Count == 0 ? 0 : _names.Length];
        foreach (ConditionModel condition in _declared.Condition)
        {
            foreach (int machine in Find(condition.On))
            {
                conditions[machine] ??= condition;
            }
        }

        return conditions;
    }

    private IEnumerable<int> Find(IReadOnlyList<Located<string>> patterns)
    {
        foreach (Located<string> pattern in patterns.Where(p => !_found.ContainsKey(p.Value)))
        {
            _found.Add(pattern.Value, [.. scenario.Find([pattern], _names)]);
        }

        return patterns.SelectMany(p => _found[p.Value]).Distinct();
    }

    /// <summary>
    /// Draws all breakdowns in the order of time, since a machine waits for the next free repair crew. A machine does
    /// not break down again before it is repaired.
    /// </summary>
    private List<Fault> DrawBreakdowns()
    {
        var faults = new List<Fault>();
        if (_declared.Breakdowns is not { } section)
        {
            return faults;
        }

        var next = new SortedSet<(SimTime At, int Machine)>();
        var streams = new SortedDictionary<int, RandomStream>();
        foreach (int machine in Find(section.On))
        {
            streams.Add(machine, new RandomStream(scenario.Seed, _names[machine], "breakdowns"));
            next.Add((_opening + Draw(streams[machine], section.Mtbf), machine));
        }

        var freeFrom = new SimTime[section.Crews];
        while (next.Count > 0 && next.Min.At < scenario.End && faults.Count <= MostBreakdowns)
        {
            (SimTime at, int machine) = next.Min;
            next.Remove((at, machine));
            int crew = Array.IndexOf(freeFrom, freeFrom.Min());
            freeFrom[crew] = SimTime.Max(at, freeFrom[crew]) + Draw(streams[machine], section.Mttr);
            faults.Add(new Fault.Crash(new AgentId(machine + 1), at, "breakdown")
            {
                RepairAfter = freeFrom[crew] - at,
            });
            next.Add((freeFrom[crew] + Draw(streams[machine], section.Mtbf), machine));
        }

        Require(
            faults.Count <= MostBreakdowns, nameof(ManufacturingSections.Breakdowns),
            $"more than {MostBreakdowns} breakdowns", "a longer mean time between them");
        return faults;
    }

    private static SimDuration Draw(RandomStream stream, SimDuration mean) =>
        SimDuration.FromSeconds(stream.NextExponential(mean.Seconds)) + new SimDuration(1);

    private bool Require(bool isMet, string section, string found, string expected)
    {
        if (!isMet)
        {
            scenario.Problem(section, found, expected);
        }

        return isMet;
    }
}

/// <summary>A job, or one order of a product, as planned for the crew.</summary>
/// <param name="Name">Its name in the run, the prefix of its operations' names.</param>
/// <param name="Product">The name of its declaration.</param>
/// <param name="Routing">Its operations.</param>
/// <param name="Release">Earliest start.</param>
/// <param name="Known">When the dispatcher learns of it.</param>
/// <param name="Due">Due date.</param>
internal sealed record PlannedJob(
    string Name, string Product, Routing Routing, SimTime Release, SimTime Known, SimTime Due)
{
    public int Operations => Routing.Operations.Count;

    public string Family => Routing.Family ?? Product;

    /// <summary>Index of its first operation among the tasks of the plan; the others follow.</summary>
    public int First { get; init; }
}

/// <summary>The time that each machine needs to change over between two families of products.</summary>
internal sealed class SetupTimes
{
    private const long MostEntries = 20_000_000;

    // By machine, then by family before (0 for none) and after. Machines with the same entries share a table.
    private readonly long[][] _micros;
    private readonly int[] _familyOf;
    private readonly int _families;

    public SetupTimes(
        ScenarioReading scenario, IReadOnlyList<SetupDeclaration> setups, int machines, IReadOnlyList<PlannedJob> jobs,
        Func<IReadOnlyList<Located<string>>, IEnumerable<int>> find)
    {
        _micros = new long[machines][];
        string[] names = setups.Count == 0 ? [] : [.. jobs.Select(j => j.Family).Distinct()];
        var numbers = new SortedDictionary<string, int>(
            names.Select((name, i) => (name, i)).ToDictionary(n => n.name, n => n.i), StringComparer.Ordinal);
        _families = names.Length;
        _familyOf =
            [.. jobs.SelectMany(j => Enumerable.Repeat(numbers.GetValueOrDefault(j.Family), j.Operations))];
        List<int>[] own = [.. Enumerable.Range(0, machines).Select(_ => new List<int>())];
        for (int s = 0; s < setups.Count; s++)
        {
            foreach (int machine in setups[s].On is { } on ? find(on) : Enumerable.Range(0, machines))
            {
                own[machine].Add(s);
            }
        }

        ILookup<string, int> alike = Enumerable.Range(0, machines).ToLookup(m => string.Join(',', own[m]));
        if (alike.Count * (names.Length + 1L) * names.Length > MostEntries)
        {
            scenario.Problem(
                nameof(ManufacturingSections.Setups), Invariant($"set-ups between {names.Length} families"),
                "fewer families, each with more jobs");
            return;
        }

        foreach (IGrouping<string, int> group in alike)
        {
            long[] table = TableOf([.. own[group.First()].Select(s => setups[s])], names);
            foreach (int machine in group)
            {
                _micros[machine] = table;
            }
        }
    }

    /// <summary>The set-up time between two tasks; -1 for none before or after.</summary>
    public long Micros(int machine, int from, int to) => to < 0
        ? 0
        : _micros[machine][((from < 0 ? 0 : _familyOf[from] + 1) * _families) + _familyOf[to]];

    private static long[] TableOf(IReadOnlyList<SetupDeclaration> setups, string[] names)
    {
        long[] table = new long[(names.Length + 1) * names.Length];
        for (int before = -1; before < names.Length; before++)
        {
            for (int after = 0; after < names.Length; after++)
            {
                string? from = before < 0 ? null : names[before];
                table[((before + 1) * names.Length) + after] = setups
                    .FirstOrDefault(s => IsFor(s, from, names[after]))?.Takes.Micros ?? 0;
            }
        }

        return table;
    }

    /// <summary>Within a family, only an entry that names it twice asks for a set-up.</summary>
    private static bool IsFor(SetupDeclaration setup, string? from, string to) => from == to
        ? setup.From == from && setup.To == to
        : (setup.From is null || setup.From == from) && (setup.To is null || setup.To == to);
}
