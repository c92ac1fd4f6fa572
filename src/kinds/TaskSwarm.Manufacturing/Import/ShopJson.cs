using TaskSwarm.Scenarios.Import;
using static System.FormattableString;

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
internal static class ShopJson
{
    private const int MaxItems = 1_000_000;
    private const string Durations = "duration_matrix";
    private const string Machines = "machines_matrix";

    public static ImportResult Convert(
        string text, string file, string? wanted, Func<ShopInstance, ImportResult> convert)
    {
        var json = new JsonInstance(file);
        if (json.OpenObject(text) is not { } root)
        {
            return new ImportResult(null, json.Problems);
        }

        (string Name, JsonPart Value)[] named = [.. root.Members.Where(p => p.Value[Durations].IsList)];
        ListedInstance[] listed = named.Length == 0
            ? [new(null, "the only instance")]
            : [.. named.Select(p => new ListedInstance(p.Name, Invariant($"{p.Value[Durations].Items.Count()} jobs")))];
        if (InstanceChoice.Of(file, listed, wanted, out ImportResult? refusal) is not { } choice)
        {
            return refusal!;
        }

        List<List<ShopOperation>> jobs = named.Length == 0 ? Jobs(root) : OfMatrices(named[choice.Index].Value);
        int? stated = root["machines"].Optional is null ? null : root["machines"].Whole(1, ShopInstance.MaxMachines);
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

    private static List<List<ShopOperation>> Jobs(JsonPart root)
    {
        if (root["jobs"].IsList)
        {
            return EachStep(root["jobs"], step => Operation(Each(step, on => On(on, "processing")), step));
        }

        if (root["data"].IsList)
        {
            return OfRows(root["data"]);
        }

        if (root["operations"].IsList)
        {
            return OfPrecedences(root);
        }

        if (root[Durations].IsList)
        {
            return OfMatrices(root);
        }

        return Refuse(root, "JSON of another form", $"a list named jobs, data, operations or {Durations}");
    }

    private static List<List<ShopOperation>> OfRows(JsonPart rows) =>
    [
        .. rows.Items.GroupBy(row => row["job"].Whole(0, MaxItems)).OrderBy(job => job.Key)
            .Select(job => ByOperation(job).OrderBy(step => step.Key).Select(step => Operation(step, rows)).ToList()),
    ];

    private static ILookup<int, (int, double)> ByOperation(IEnumerable<JsonPart> rows) =>
        rows.ToLookup(row => row["operation"].Whole(0, MaxItems), row => On(row, "duration"));

    private static List<List<ShopOperation>> OfPrecedences(JsonPart root)
    {
        ILookup<int, (int, double)> operations = ByOperation(root["operations"].Items);
        var next = new Dictionary<int, int>();
        var later = new HashSet<int>();
        foreach (JsonPart item in root["precedences"].List(MaxItems))
        {
            int before = item["before"].Whole(0, MaxItems);
            int after = item["after"].Whole(0, MaxItems);
            if (root.File.Problems.Count > 0)
            {
                return [];
            }

            if (!operations.Contains(before) || !operations.Contains(after))
            {
                return Refuse(item, Invariant($"{before} and {after}"), "the numbers of two operations");
            }

            if (!next.TryAdd(before, after) || !later.Add(after))
            {
                return Refuse(
                    item, "a job that branches or joins, as in assembly", "jobs whose operations follow in one line");
            }
        }

        var jobs = new List<List<ShopOperation>>();
        foreach (int first in operations.Select(o => o.Key).Where(o => !later.Contains(o)).Order())
        {
            jobs.Add([]);
            for (int at = first; at >= 0; at = next.GetValueOrDefault(at, -1))
            {
                jobs[^1].Add([.. operations[at]]);
            }
        }

        return jobs.Sum(job => job.Count) == operations.Count
            ? jobs
            : Refuse(root["precedences"], "a cycle", "jobs with a first and a last operation");
    }

    private static List<List<ShopOperation>> OfMatrices(JsonPart of)
    {
        List<List<double>> times = EachStep(of[Durations], time => time.Number(0, InstanceLimits.MaxNumber));
        List<List<List<int>>> machines = EachStep(of[Machines], on => on.IsList ? Each(on, Machine) : [Machine(on)]);
        return times.Select(job => job.Count).SequenceEqual(machines.Select(job => job.Count))
            ? [.. machines.Zip(times, (on, takes) => on.Zip(
                takes, (able, time) => Operation(able.Select(m => (m, time)), of[Machines])).ToList())]
            : Refuse(of[Machines], "another shape", $"an entry for each of {Durations}");
    }

    private static ShopOperation Operation(IEnumerable<(int, double)> alternatives, JsonPart at)
    {
        ShopOperation operation = [.. alternatives];
        if (operation.Count == 0 && at.File.Problems.Count == 0)
        {
            at.Refuse("at least one machine", "an operation without machines");
        }

        return operation;
    }

    private static int Machine(JsonPart number) => number.Whole(0, ShopInstance.MaxMachines);

    private static (int, double) On(JsonPart item, string time) =>
        (Machine(item["machine"]), item[time].Number(0, InstanceLimits.MaxNumber));

    private static List<T> Each<T>(JsonPart list, Func<JsonPart, T> read) => [.. list.List(MaxItems).Select(read)];

    private static List<List<T>> EachStep<T>(JsonPart jobs, Func<JsonPart, T> read) => Each(jobs, j => Each(j, read));

    private static List<List<ShopOperation>> Refuse(JsonPart part, string found, string expected)
    {
        part.Refuse(expected, found);
        return [];
    }
}
