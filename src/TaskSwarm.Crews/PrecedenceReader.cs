using TaskSwarm.Kernel.Allocation;
using TaskSwarm.Scenarios.Format;
using static System.FormattableString;

namespace TaskSwarm.Crews;

/// <summary>
/// Reads the precedence of tasks that a scenario declares: resolves task names, reports unknown names, duplicates and
/// cycles.
/// </summary>
/// <param name="scenario">Where problems are reported.</param>
/// <param name="names">The tasks' names.</param>
internal sealed class PrecedenceReader(ScenarioReading scenario, IReadOnlyList<Located<string>> names)
{
    private const int MaxShown = 8;

    private readonly SortedDictionary<string, int> _numbers = new(StringComparer.Ordinal);

    /// <summary>The inputs of each task, by task index; null if there are problems, which are all reported.</summary>
    /// <param name="declared">For each task, the names of its predecessors and the bytes fetched from each.</param>
    public IReadOnlyList<IReadOnlyList<TaskInput>>? Resolve(
        IEnumerable<IEnumerable<(Located<string> From, double Bytes)>> declared)
    {
        ArgumentNullException.ThrowIfNull(declared);
        bool isSound = true;
        for (int t = 0; t < names.Count; t++)
        {
            isSound &= _numbers.TryAdd(names[t].Value, t)
                || Refuse(names[t], $"\"{names[t].Value}\" a second time", "a name that no other task has");
        }

        var inputs = new List<IReadOnlyList<TaskInput>>();
        foreach (IEnumerable<(Located<string> From, double Bytes)> task in declared)
        {
            var own = new SortedDictionary<int, double>();
            foreach ((Located<string> from, double bytes) in task)
            {
                isSound &= _numbers.TryGetValue(from.Value, out int number)
                    ? own.TryAdd(number, bytes)
                        || Refuse(from, $"\"{from.Value}\" a second time", "each task once among inputs and after")
                    : Refuse(
                        from, $"no task \"{from.Value}\"", "the name of a task",
                        Suggestion.DidYouMean(from.Value, _numbers.Keys));
            }

            inputs.Add([.. own.Select(i => new TaskInput(i.Key, i.Value))]);
        }

        return !HasCycle(inputs) && isSound ? inputs : null;
    }

    private bool Refuse(Located<string> name, string found, string expected, string? hint = null)
    {
        scenario.Problem(name.Problem(found, expected, hint));
        return false;
    }

    /// <summary>
    /// Tasks that the topological sort leaves out are on a cycle or depend on one. Each cycle is reported and then cut,
    /// so that the next cycle can be found.
    /// </summary>
    private bool HasCycle(List<IReadOnlyList<TaskInput>> inputs)
    {
        ILookup<int, int> successors = TaskOrder.Successors(inputs);
        HashSet<int> cut = [];
        IEnumerable<int> Uncut(int task) => successors[task].Where(s => !cut.Contains(s));
        for (int cycles = 0; cycles < Problems.Limit; cycles++)
        {
            HashSet<int> sorted = [.. TopologicalOrder.Of(inputs.Count, Uncut)];
            if (sorted.Count == inputs.Count)
            {
                break;
            }

            int[] cycle = CycleFrom(Enumerable.Range(0, inputs.Count).First(t => !sorted.Contains(t)), inputs, sorted);
            Report(cycle);
            cut.UnionWith(cycle);
        }

        return cut.Count > 0;
    }

    /// <summary>
    /// The tasks of a cycle, each followed by its predecessor, starting with the task that is first in the file.
    /// </summary>
    private static int[] CycleFrom(int start, List<IReadOnlyList<TaskInput>> inputs, HashSet<int> sorted)
    {
        var way = new List<int>();
        var places = new Dictionary<int, int>();
        int task = start;
        while (places.TryAdd(task, way.Count))
        {
            way.Add(task);
            task = inputs[task].First(i => !sorted.Contains(i.Task)).Task;
        }

        int[] cycle = [.. way.Skip(places[task])];
        int first = Array.IndexOf(cycle, cycle.Min());
        return [.. cycle.Skip(first), .. cycle.Take(first)];
    }

    private void Report(int[] cycle)
    {
        string rest = cycle.Length > MaxShown ? Invariant($" after {cycle.Length - MaxShown} others") : "";
        IEnumerable<string> shown = cycle.Take(MaxShown).Select(t => $"\"{names[t].Value}\"");
        Refuse(
            names[cycle[0]], $"a cycle: {string.Join(" after ", shown)}{rest} after \"{names[cycle[0]].Value}\"",
            "tasks that do not depend on themselves");
    }
}
