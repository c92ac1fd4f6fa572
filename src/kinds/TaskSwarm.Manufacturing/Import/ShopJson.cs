using System.Text.Json;

namespace TaskSwarm.Manufacturing.Import;

/// <summary>
/// Reads job shops, flexible or not, in the JSON of three public collections:
/// <list type="bullet">
/// <item>SchedulingLab's fjsp-instances: <c>jobs[job][operation]</c> lists <c>{machine, processing}</c>;</item>
/// <item>ScheduleOpt's benchmarks: <c>data</c> lists <c>{job, operation, machine, duration}</c>; for flexible shops,
/// <c>operations</c> lists <c>{operation, machine, duration}</c> and <c>precedences</c> <c>{before, after}</c>;</item>
/// <item>JobShopLib: <c>duration_matrix</c> and <c>machines_matrix</c>, also as an object of named instances.</item>
/// </list>
/// </summary>
internal sealed class ShopJson(JsonInstance json)
{
    private const int MostItems = 1_000_000;
    private const string Durations = "duration_matrix";
    private const string Machines = "machines_matrix";

    /// <summary>Converts an instance of a file; the parameters are those of <see cref="ShopText.Convert"/>.</summary>
    public static ImportResult Convert(
        string text, string file, string? wanted, Func<ShopInstance, ImportResult> convert)
    {
        var json = new JsonInstance(file);
        if (json.Root(text) is not { } root)
        {
            return new ImportResult(null, json.Problems);
        }

        JsonProperty[] named = [.. root.EnumerateObject().Where(p => IsList(p.Value, Durations))];
        ListedInstance[] listed = named.Length == 0
            ? [new(null, "the only instance")]
            : [.. named.Select(p => new ListedInstance(
                p.Name, Invariant($"{p.Value.GetProperty(Durations).GetArrayLength()} jobs")))];
        if (InstanceChoice.Of(file, listed, wanted, out ImportResult? refusal) is not { } choice)
        {
            return refusal!;
        }

        var reader = new ShopJson(json);
        List<List<ShopOperation>> jobs = named.Length == 0
            ? reader.Jobs(root)
            : reader.OfMatrices(named[choice.Index].Value, named[choice.Index].Name + ".");
        int? stated = root.TryGetProperty("machines", out JsonElement count) && count.ValueKind == JsonValueKind.Number
            ? reader.Whole(count, "machines", 1, ShopInstance.MostMachines)
            : null;
        if (json.Problems.Count == 0 && (jobs.Count == 0 || jobs.Exists(job => job.Count == 0)))
        {
            json.Add("jobs", "no job, or one without operations", "jobs with at least one operation each");
        }

        if (json.Problems.Count > 0)
        {
            return new ImportResult(null, json.Problems);
        }

        int[] used = [.. jobs.SelectMany(j => j).SelectMany(o => o).Select(p => p.Machine)];
        return convert(new ShopInstance(choice, stated ?? used.Max() + (used.Contains(0) ? 1 : 0), jobs));
    }

    private static bool IsList(JsonElement of, string name) =>
        JsonInstance.Find(of, name)?.ValueKind == JsonValueKind.Array;

    private List<List<ShopOperation>> Jobs(JsonElement root)
    {
        if (IsList(root, "jobs"))
        {
            return Each(root.GetProperty("jobs"), "jobs", (job, path) => Each(job, path, Alternatives));
        }

        return IsList(root, "data") ? OfRows(root)
            : IsList(root, "operations") ? OfPrecedences(root)
            : IsList(root, Durations) ? OfMatrices(root, "")
            : Refuse("instance", "JSON of another form", $"a list named jobs, data, operations or {Durations}");
    }

    private ShopOperation Alternatives(JsonElement list, string path) =>
        Operation(Each(list, path, (item, at) => Alternative(item, at, "processing")), path);

    private List<List<ShopOperation>> OfRows(JsonElement root) =>
    [
        .. Each(root.GetProperty("data"), "data", (item, path) => (
                Job: Field(item, path + ".job", MostItems), Step: Field(item, path + ".operation", MostItems),
                On: Alternative(item, path, "duration")))
            .GroupBy(row => row.Job).OrderBy(job => job.Key).Select(job => job
                .GroupBy(row => row.Step, row => row.On).OrderBy(step => step.Key)
                .Select(step => Operation(step, "data")).ToList()),
    ];

    private List<List<ShopOperation>> OfPrecedences(JsonElement root)
    {
        ILookup<int, (int, double)> operations = Each(root.GetProperty("operations"), "operations", (item, path) => (
                Number: Field(item, path + ".operation", MostItems), On: Alternative(item, path, "duration")))
            .ToLookup(row => row.Number, row => row.On);
        var next = new Dictionary<int, int>();
        var later = new HashSet<int>();
        foreach ((int i, JsonElement item) in json.List(root, "precedences", MostItems).Index())
        {
            string path = Invariant($"precedences[{i}]");
            int before = Field(item, path + ".before", MostItems), after = Field(item, path + ".after", MostItems);
            if (json.Problems.Count > 0)
            {
                return [];
            }

            if (!operations.Contains(before) || !operations.Contains(after))
            {
                return Refuse(path, Invariant($"{before} and {after}"), "the numbers of two operations");
            }

            if (!next.TryAdd(before, after) || !later.Add(after))
            {
                return Refuse(
                    path, "a job that branches or joins, as in assembly", "jobs whose operations follow in one line");
            }
        }

        var jobs = new List<List<ShopOperation>>();
        foreach (int first in operations.Select(o => o.Key).Where(o => !later.Contains(o)).Order())
        {
            jobs.Add([]);
            for (int at = first; at >= 0; at = next.GetValueOrDefault(at, -1))
            {
                jobs[^1].Add(Operation(operations[at], "operations"));
            }
        }

        return jobs.Sum(job => job.Count) == operations.Count
            ? jobs
            : Refuse("precedences", "a cycle", "jobs with a first and a last operation");
    }

    private List<List<ShopOperation>> OfMatrices(JsonElement of, string prefix)
    {
        List<List<double>> times = Each(of.GetProperty(Durations), prefix + Durations, (job, path) =>
            Each(job, path, (time, at) => json.Value(time, at, 0, InstanceLimits.MaxNumber)));
        of.TryGetProperty(Machines, out JsonElement matrix);
        List<List<List<int>>> machines = Each(matrix, prefix + Machines, (job, path) => Each(job, path, MachinesOf));
        return times.Select(job => job.Count).SequenceEqual(machines.Select(job => job.Count))
            ? [.. machines.Zip(times, (on, takes) => on.Zip(
                takes, (able, time) => Operation(able.Select(m => (m, time)), prefix + Machines)).ToList())]
            : Refuse(prefix + Machines, "another shape", $"an entry for each of {Durations}");
    }

    private List<int> MachinesOf(JsonElement entry, string path) => entry.ValueKind == JsonValueKind.Array
        ? Each(entry, path, (machine, at) => Whole(machine, at, 0, ShopInstance.MostMachines))
        : [Whole(entry, path, 0, ShopInstance.MostMachines)];

    private ShopOperation Operation(IEnumerable<(int, double)> alternatives, string path)
    {
        ShopOperation operation = [.. alternatives];
        if (operation.Count == 0 && json.Problems.Count == 0)
        {
            json.Add(path, "an operation without machines", "at least one machine");
        }

        return operation;
    }

    private (int, double) Alternative(JsonElement item, string path, string time) => (
        Field(item, path + ".machine", ShopInstance.MostMachines),
        json.Number(item, $"{path}.{time}", 0, InstanceLimits.MaxNumber));

    private List<T> Each<T>(JsonElement list, string path, Func<JsonElement, string, T> read)
    {
        if (list.ValueKind == JsonValueKind.Array)
        {
            return [.. list.EnumerateArray().Select((item, i) => read(item, Invariant($"{path}[{i}]")))];
        }

        json.Add(path, "no list", "a list");
        return [];
    }

    private int Field(JsonElement of, string path, int max) => Whole(json.Number(of, path, 0, max), path);

    private int Whole(JsonElement value, string path, int min, int max) =>
        Whole(json.Value(value, path, min, max), path);

    private int Whole(double number, string path)
    {
        if (!double.IsInteger(number))
        {
            json.Add(path, ImportText.Number(number), "a whole number");
        }

        return (int)number;
    }

    private List<List<ShopOperation>> Refuse(string path, string found, string expected)
    {
        json.Add(path, found, expected);
        return [];
    }
}
