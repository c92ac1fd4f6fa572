namespace TaskSwarm.Manufacturing;

/// <summary>How long each operation takes on each machine, in memory that grows with the names that operations use.
/// </summary>
internal sealed class OperationTimes
{
    private readonly IReadOnlyList<OperationDeclaration> _operations;
    private readonly double[] _speeds;

    /// <summary>For each operation, the machines that each entry of its <c>on</c> names, ascending.</summary>
    private readonly int[][][] _machines;

    /// <param name="operations">The operations, by task.</param>
    /// <param name="speeds">The speed of each machine.</param>
    /// <param name="find">The machines that a name or pattern stands for, ascending.</param>
    public OperationTimes(
        IReadOnlyList<OperationDeclaration> operations, double[] speeds, Func<Located<string>, IEnumerable<int>> find)
    {
        (_operations, _speeds) = (operations, speeds);
        var found = new Dictionary<string, int[]>(StringComparer.Ordinal);
        List<int>[] namedBy = [.. speeds.Select(_ => new List<int>())];
        int[] MachinesOf(Located<string> pattern)
        {
            if (!found.TryGetValue(pattern.Value, out int[]? machines))
            {
                found[pattern.Value] = machines = [.. find(pattern)];
                Array.ForEach(machines, machine => namedBy[machine].Add(found.Count));
            }

            return machines;
        }

        _machines = [.. operations.Select(operation => operation.On.Select(MachinesOf).ToArray())];
        var numbers = new Dictionary<(double, string), int>();
        MachineTypes =
        [
            .. speeds.Select((speed, machine) => (speed, string.Join(',', namedBy[machine])))
                .Select(type => numbers.TryAdd(type, numbers.Count) ? numbers.Count - 1 : numbers[type]),
        ];
    }

    /// <summary>A number for each machine, the same for those with one speed that the same patterns name.</summary>
    public IReadOnlyList<int> MachineTypes { get; }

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
