using System.Globalization;
using System.Text;
using TaskSwarm.Scenarios.Import;
using static System.FormattableString;

namespace TaskSwarm.Assignments.Import;

/// <summary>
/// Converts a coalition problem of heterogeneous robots with precedence (MRTA-Benchmark, J. Bichler) to a scenario of
/// kind assignment: Q robots x skills, R tasks x skills, T_e durations, task_locations, precedence_constraints; the
/// first node is the start and the last the end of all robots. A unit of length becomes a metre, a unit of time a
/// second; all robots travel at 1 m/s.
/// </summary>
internal sealed class MrtaImporter : IScenarioImporter
{
    private const int MaxNodes = 1002;
    private const int MaxRobots = 1000;

    /// <summary>How far a travel time may be from its distance: tables are written with two decimals or more.</summary>
    private const double Rounding = 0.01;

    public string Name => "mrta";

    public string Description => "robots in coalitions with precedence (MRTA-Benchmark, Bichler)";

    public ImportResult Import(string text, string file)
    {
        var json = new JsonInstance(file);
        if (json.OpenObject(text) is not { } root)
        {
            return new ImportResult(null, json.Problems);
        }

        JsonPart[] needs = root["R"].List(MaxNodes);
        JsonPart[] robots = root["Q"].List(MaxRobots);
        if (needs.Length < 3 || robots.Length == 0)
        {
            json.Add("R", "fewer than three nodes, or no robot", "a start, at least one task, an end, and robots");
            return new ImportResult(null, json.Problems);
        }

        const double Far = InstanceLimits.MaxNumber;
        int skills = Math.Min(64, robots[0].Items.Count());
        var instance = new Instance(
            [.. robots.Select(r => r.Numbers(skills, 0, 1))], [.. needs.Select(r => r.Numbers(skills, 0, 1))],
            [.. root["T_e"].List(MaxNodes).Select(v => v.Number(0, Far))],
            [.. root["task_locations"].List(MaxNodes).Select(v => v.Numbers(2, -Far, Far))],
            [.. root["precedence_constraints"].OptionalList(100_000).Select(v => v.Numbers(2, 1, needs.Length - 2))]);
        if (instance.Lengths.Length != needs.Length || instance.Places.Length != needs.Length)
        {
            json.Add("T_e", "lists of different lengths", "R, T_e and task_locations of the same length");
        }

        if (json.Problems.Count == 0)
        {
            CheckTravelTimes(json, root["T_t"].OptionalList(MaxNodes), instance.Places);
        }

        return json.Problems.Count > 0
            ? new ImportResult(null, json.Problems)
            : new ImportResult(Write(instance, file), []);
    }

    /// <summary>The published instances repeat the distances of their places as a table; another table is refused.
    /// </summary>
    private static void CheckTravelTimes(JsonInstance json, JsonPart[] rows, double[][] places)
    {
        for (int from = 0; from < Math.Min(rows.Length, places.Length) && json.Problems.Count == 0; from++)
        {
            double[] times = rows[from].Numbers(places.Length, 0, double.MaxValue);
            for (int to = 0; to < times.Length && json.Problems.Count == 0; to++)
            {
                double distance = StableMath.Hypot(places[from][0] - places[to][0], places[from][1] - places[to][1]);
                if (Math.Abs(times[to] - distance) > Rounding)
                {
                    json.Add(
                        Invariant($"T_t[{from}][{to}]"), ImportText.Number(times[to]),
                        Invariant($"{distance:0.##}, as robots go straight from place to place; or leave out T_t"));
                }
            }
        }
    }

    private string Write(Instance instance, string file)
    {
        int last = instance.Needs.Length - 1;
        double extent = instance.Places.Max(p => Math.Max(Math.Abs(p[0]), Math.Abs(p[1])));
        long end = (long)Math.Ceiling(instance.Lengths.Sum() + (2 * extent * (last + 1))) + 600;
        StringBuilder text = InstanceChoice.Whole(file).Begin(
            this, "assignment", $"{last - 1} tasks for coalitions of {instance.Robots.Length} robots", end,
            "1 unit of length is 1 m, 1 unit of time is 1 s, all robots go 1 m/s.");
        text.Append("allocation: { strategy: contract-net, objective: { makespan: 1 } }\nplanning: 1min\n\nagents:\n");
        for (int r = 0; r < instance.Robots.Length; r++)
        {
            text.Append(
                CultureInfo.InvariantCulture,
                $"  - {{ name: robot-{r}, skills: {Skills(instance.Robots[r])}, at: {Place(instance.Places[0])}, "
                + $"home: {Place(instance.Places[last])}, speed: 1m/s }}\n");
        }

        text.Append("tasks:\n");
        for (int t = 1; t < last; t++)
        {
            IEnumerable<string> after = instance.Order.Where(o => (int)o[1] == t).Select(o => $"task-{(int)o[0]}");
            text.Append(
                CultureInfo.InvariantCulture,
                $"  - {{ name: task-{t}, skills: {Skills(instance.Needs[t])}, team: true, "
                + $"at: {Place(instance.Places[t])}, duration: {ImportText.Seconds(instance.Lengths[t])}, "
                + $"after: {ImportText.List(after)} }}\n");
        }

        return text.ToString();
    }

    private static string Skills(double[] row) => ImportText.List(
        Enumerable.Range(0, row.Length).Where(s => row[s] > 0).Select(s => $"skill-{s}"));

    private static string Place(double[] at) => $"[{ImportText.Number(at[0])}m, {ImportText.Number(at[1])}m]";

    private sealed record Instance(
        double[][] Robots, double[][] Needs, double[] Lengths, double[][] Places, double[][] Order);
}
