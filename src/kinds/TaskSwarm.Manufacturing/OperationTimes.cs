using TaskSwarm.Crews;
using TaskSwarm.Kernel.Allocation;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Scenarios.Format;
using static System.FormattableString;

namespace TaskSwarm.Manufacturing;

/// <summary>How long each operation takes on each machine, in memory that grows with the names that operations use.
/// </summary>
internal sealed class OperationTimes
{
    private readonly IReadOnlyList<OperationDeclaration> _operations;
    private readonly double[] _speeds;

    /// <summary>For each operation, the machines that each entry of its <c>on</c> names, ascending.</summary>
    private readonly int[][][] _machines;

    public OperationTimes(IReadOnlyList<OperationDeclaration> operations, MachinePark park)
    {
        _operations = operations;
        _speeds = park.Speeds;
        var found = new Dictionary<string, int[]>(StringComparer.Ordinal);
        List<int>[] namedBy = [.. _speeds.Select(_ => new List<int>())];
        int[] MachinesOf(Located<string> pattern)
        {
            if (!found.TryGetValue(pattern.Value, out int[]? machines))
            {
                found[pattern.Value] = machines = [.. park.Find([pattern])];
                foreach (int machine in machines)
                {
                    namedBy[machine].Add(found.Count);
                }
            }

            return machines;
        }

        _machines = [.. operations.Select(operation => operation.On.Select(MachinesOf).ToArray())];
        Types = CrewReading.TypesOf(_speeds.Zip(namedBy, (speed, patterns) => (speed, string.Join(',', patterns))));
    }

    /// <summary>A number for each machine, the same for those with one speed that the same patterns name.</summary>
    public IReadOnlyList<int> Types { get; }

    /// <summary>Microseconds by the first entry that names the machine; infinite if none does.</summary>
    public double Micros(int machine, int task)
    {
        IReadOnlyList<SimDuration> takes = _operations[task].Takes;
        for (int entry = 0; entry < _machines[task].Length; entry++)
        {
            if (Array.BinarySearch(_machines[task][entry], machine) >= 0)
            {
                return AllocationProblem.PlannedMicros(
                    takes[Math.Min(entry, takes.Count - 1)].Micros / _speeds[machine]);
            }
        }

        return double.PositiveInfinity;
    }
}

/// <summary>The time that each machine needs to change over between two families of products.</summary>
internal sealed class SetupTimes
{
    private const long MaxEntries = 20_000_000;

    // By machine, then by family before (0 for none) and after. Machines with the same entries share a table.
    private readonly long[][] _micros;
    private readonly int[] _familyOf;
    private readonly int _families;

    /// <summary>Builds the tables, given the family of each task.</summary>
    public SetupTimes(ScenarioReading<ManufacturingSections> scenario, MachinePark park, string[] families)
    {
        IReadOnlyList<SetupDeclaration> setups = scenario.Sections.Setups;
        int machines = park.Names.Length;
        string[] names = setups.Count == 0 ? [] : [.. families.Distinct()];
        _micros = new long[machines][];
        _families = names.Length;
        _familyOf = CrewReading.TypesOf(families);
        List<int>[] own = [.. Enumerable.Range(0, machines).Select(_ => new List<int>())];
        for (int s = 0; s < setups.Count; s++)
        {
            foreach (int machine in setups[s].On is { } on ? park.Find(on) : Enumerable.Range(0, machines))
            {
                own[machine].Add(s);
            }
        }

        ILookup<string, int> alike = Enumerable.Range(0, machines).ToLookup(m => string.Join(',', own[m]));
        if (alike.Count * (names.Length + 1L) * names.Length > MaxEntries)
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

    private static long[] TableOf(IReadOnlyList<SetupDeclaration> setups, string[] names) =>
    [
        .. names.Prepend(null).SelectMany(
            _ => names, (from, to) => setups.FirstOrDefault(s => IsFor(s, from, to))?.Takes.Micros ?? 0),
    ];

    /// <summary>Within a family, only an entry that names it twice asks for a set-up.</summary>
    private static bool IsFor(SetupDeclaration setup, string? from, string to) => from == to
        ? setup.From == from && setup.To == to
        : (setup.From is null || setup.From == from) && (setup.To is null || setup.To == to);
}
