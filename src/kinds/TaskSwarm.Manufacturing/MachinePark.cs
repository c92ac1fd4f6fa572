using TaskSwarm.Crews;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Allocation;
using TaskSwarm.Kernel.Faults;
using TaskSwarm.Kernel.Random;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Scenarios.Format;
using TaskSwarm.Scenarios.Import;

namespace TaskSwarm.Manufacturing;

/// <summary>The machines of a shop, and all that keeps them from working: shifts, maintenance, full buffers, failed
/// checks, wear and breakdowns.</summary>
internal sealed class MachinePark(ScenarioReading<ManufacturingSections> scenario, SimTime opening)
{
    private const int MaxBreakdowns = 10_000;

    /// <summary>Routings name the work, and lists of machines the tool.</summary>
    private static readonly string[][] Trades =
    [
        ["lathe", "turn", "turning", "drehen"], ["mill", "milling", "frasen"], ["saw", "sawing", "sagen"],
        ["grind", "grinder", "grinding", "schleifen"], ["drill", "drilling", "bohren"], ["weld", "welder", "welding"],
        ["qa", "qc", "quality", "inspect", "inspection", "prufen"], ["paint", "painting"], ["assembly", "assemble"],
    ];

    private readonly SortedDictionary<string, int[]> _found = new(StringComparer.Ordinal);

    public string[] Names => field ??= [.. Declared.Machines.SelectMany(g => g.Names)];

    public double[] Speeds => [.. Declared.Machines.SelectMany(g => Enumerable.Repeat(g.Speed, g.Count))];

    private ManufacturingSections Declared => scenario.Sections;

    private ILookup<string, int> Spellings => field ??= Declared.Machines
        .SelectMany(g => g.Names, (g, name) => new[] { name, g.Name.Value, name.TrimEnd([.. "0123456789"]) })
        .SelectMany((names, machine) => names.Select(TableColumn.Fold).Distinct().Select(key => (key, machine)))
        .ToLookup(pair => pair.key, pair => pair.machine);

    /// <summary>Whether the number and the names of the machines are valid; reports them otherwise.</summary>
    public bool Check() => scenario.Require(
            Declared.Machines.Sum(g => (long)g.Count) < ScenarioLimits.Agents, nameof(ManufacturingSections.Machines),
            "too many machines", $"fewer than {ScenarioLimits.Agents}")
        && scenario.RequireUniqueNames(Declared.Machines.Select(g => (g.Name, g.Names)), CrewAgents.DispatcherName);

    /// <summary>The machines by type, in the order of the file.</summary>
    public IReadOnlyList<AgentGroup> Groups()
    {
        List<AgentGroup> groups = [];
        int first = 1;
        foreach (MachineGroup group in Declared.Machines)
        {
            AgentId[] ids = [.. Enumerable.Range(first, group.Names.Count()).Select(index => new AgentId(index))];
            groups.Add(new AgentGroup(group.Name.Value, ids));
            first += ids.Length;
        }

        return groups;
    }

    public IEnumerable<int> Find(IReadOnlyList<Located<string>> patterns)
    {
        foreach (Located<string> pattern in patterns.Where(p => !_found.ContainsKey(p.Value)))
        {
            _found.Add(pattern.Value, WorkCentre(pattern.Value) ?? [.. scenario.Find([pattern], Names)]);
        }

        return patterns.SelectMany(p => _found[p.Value]).Distinct();
    }

    /// <summary>The machines that a name of no machine stands for: those of that name or group in another spelling,
    /// or with numbers behind it, or else those of its trade. Null if there are none.</summary>
    private int[]? WorkCentre(string name)
    {
        if (name.AsSpan().ContainsAny('*', '?') || Names.Contains(name))
        {
            return null;
        }

        string key = TableColumn.Fold(name);
        int[] found = [.. Spellings[key]];
        if (found.Length == 0
            && Array.Find(Trades, trade => trade.Contains(key))?.Where(Spellings.Contains).ToArray() is [var word])
        {
            found = [.. Spellings[word]];
            scenario.Note(
                $"no machine is called {name}: its work goes to {string.Join(", ", found.Select(m => Names[m]))}");
        }

        return found.Length > 0 ? found : null;
    }

    /// <summary>A plan whose workers are these machines. No other code sets these rules.</summary>
    public CrewPlan ApplyRules(CrewPlan plan) => plan with
    {
        Shifts = Declared.Shifts?.Calendar,
        HasBreakdowns = Declared.Breakdowns is not null || Declared.Condition.Count > 0,
        Absences =
        [
            .. Declared.Maintenance.SelectMany(m => Find(m.On).Select(machine => new PlannedAbsence(
                machine, opening + m.At, opening + m.At + m.Takes))),
        ],
        Buffer = Declared.Buffers,
        ReworkShare = Declared.Rework,
        ScrapShare = Declared.Scrap,
        Wear = Declared.Wear,
        Conditions = Conditions(),
    };

    /// <summary>
    /// Draws all breakdowns in the order of time, since a machine waits for the next free repair crew. A machine does
    /// not break down again before it is repaired.
    /// </summary>
    public List<Fault> DrawBreakdowns()
    {
        var faults = new List<Fault>();
        if (Declared.Breakdowns is not { } section)
        {
            return faults;
        }

        var next = new SortedSet<(SimTime At, int Machine)>();
        var streams = new SortedDictionary<int, RandomStream>();
        foreach (int machine in Find(section.On))
        {
            streams.Add(machine, new RandomStream(scenario.Seed, Names[machine], "breakdowns"));
            next.Add((opening + Draw(streams[machine], section.Mtbf), machine));
        }

        var freeFrom = new SimTime[section.Crews];
        while (next.Count > 0 && next.Min.At < scenario.End && faults.Count <= MaxBreakdowns)
        {
            (SimTime at, int machine) = next.Min;
            next.Remove((at, machine));
            int crew = Array.IndexOf(freeFrom, freeFrom.Min());
            freeFrom[crew] = SimTime.Max(at, freeFrom[crew]) + Draw(streams[machine], section.Mttr);
            faults.Add(new Fault.Crash(new AgentId(machine + 1), at, Reason.Breakdown)
            {
                RepairAfter = freeFrom[crew] - at,
            });
            next.Add((freeFrom[crew] + Draw(streams[machine], section.Mtbf), machine));
        }

        scenario.Require(
            faults.Count <= MaxBreakdowns, nameof(ManufacturingSections.Breakdowns),
            $"more than {MaxBreakdowns} breakdowns", "a longer mean time between them");
        return faults;
    }

    private static SimDuration Draw(RandomStream stream, SimDuration mean) =>
        SimDuration.FromSeconds(stream.NextExponential(mean.Seconds)) + new SimDuration(1);

    /// <summary>How each machine degrades; the first entry that names it counts.</summary>
    private ConditionModel?[] Conditions()
    {
        var conditions = new ConditionModel?[Declared.Condition.Count == 0 ? 0 : Names.Length];
        foreach (ConditionModel condition in Declared.Condition)
        {
            foreach (int machine in Find(condition.On))
            {
                conditions[machine] ??= condition;
            }
        }

        return conditions;
    }
}

/// <summary>
/// The time to carry a part from one machine to another. Allocation problems and the events of stored runs have only
/// transfers of some size at some rate, so a part has the size of its time at one unit per microsecond.
/// </summary>
internal readonly record struct TransportTime(SimDuration Takes)
{
    public AllocationAgent Connect(AllocationAgent machine) =>
        Takes.Micros > 0 ? machine with { BytesPerSecond = 1e6 } : machine;

    public TaskInput PartFrom(int operation) => new(operation, Takes.Micros);
}
