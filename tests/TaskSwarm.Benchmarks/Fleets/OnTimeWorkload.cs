using System.Collections.Concurrent;
using System.Text.Json.Nodes;
using TaskSwarm.Benchmarks.Growth;
using static System.FormattableString;

namespace TaskSwarm.Benchmarks.Fleets;

/// <summary>Company days with <c>--on-time 95%</c>, and with all windows closing earlier by the least buffer that
/// reaches 95% too. Both plans are driven through the same unseen days.</summary>
internal sealed class OnTimeWorkload(RoutingBench bench, string day)
{
    public const string Name = "on-time";

    private const int StepMinutes = 5;
    private const int MostMinutes = 50;

    public static int Run(string benchmarks, int count)
    {
        string folder = Directory.CreateTempSubdirectory("taskswarm-on-time-").FullName;
        string RowOf(int number)
        {
            string day = $"{(number % 2 == 0 ? "city" : "region")}-{1 + (number / 2)}";
            string own = Directory.CreateDirectory(Path.Combine(folder, day)).FullName;
            return new OnTimeWorkload(new RoutingBench(MeasuredRun.BuiltProgram, benchmarks, own), day).Row();
        }

        int[] days = [.. Enumerable.Range(0, count)];
        string[] rows = [.. Partitioner.Create(days, loadBalance: true).AsParallel().AsOrdered().Select(RowOf)];
        Console.WriteLine("| day | least chance | cost | buffer, min | its least chance | its cost | planning, s "
            + "| 1,000 days, s |\n|---|---:|---:|---:|---:|---:|---:|---:|");
        Array.ForEach(rows, Console.WriteLine);
        Directory.Delete(folder, recursive: true);
        return 0;
    }

    private string Row()
    {
        string problem = bench.Problem(day);
        MeasuredPlan planned = bench.Solve(problem, "--on-time", "95%");
        File.Move(bench.PathOf("imported.yaml"), bench.PathOf("day.yaml"));
        (double least, double cost, double seconds) = Drive();

        // Goes down while a buffer holds, or up until one does.
        SortedDictionary<int, (double Least, double Cost, double)> tried = [];
        int usual = day.StartsWith("city", StringComparison.Ordinal) ? 30 : 45;
        for (int minutes = usual; minutes is >= 0 and <= MostMinutes && !tried.ContainsKey(minutes);)
        {
            bench.Solve(Buffered(problem, minutes));
            minutes += (tried[minutes] = Drive()).Least >= 0.95 ? -StepMinutes : StepMinutes;
        }

        (int buffer, (double theirLeast, double theirCost, _)) =
            tried.FirstOrDefault(plan => plan.Value.Least >= 0.95, tried.Last());
        return Invariant($"| {day} | {least:0.0%} | {cost:N0} | {buffer} | {theirLeast:0.0%} ")
            + Invariant($"| {(theirCost / cost) - 1:+0.0%;-0.0%} | {planned.Seconds:0} | {seconds:0} |");
    }

    private string Buffered(string problem, int minutes)
    {
        JsonNode root = JsonNode.Parse(File.ReadAllText(problem))!;
        foreach (JsonNode? window in root["jobs"]!.AsArray().SelectMany(job => job!["time_windows"]?.AsArray() ?? []))
        {
            window![1] = (int)window[1]! - (60 * minutes);
        }

        File.WriteAllText(bench.PathOf("buffered.json"), root.ToJsonString());
        return bench.PathOf("buffered.json");
    }

    /// <summary>The last routes under the true windows. An order that is left out has no chance.</summary>
    private (double Least, double Cost, double Seconds) Drive()
    {
        MeasuredRun run = bench.Command(
            "robustness", bench.Routes, "--scenario", bench.PathOf("day.yaml"), "--renegotiate", "0", "--format",
            "json");
        JsonNode plan = run.Report!["plans"]![0]!;
        double least = plan["leftOut"]!.AsArray().Count + plan["findings"]!.AsArray().Count > 0 ? 0
            : plan["stops"]!.AsArray().Min(stop => (double)stop!["onTime"]!);
        Console.WriteLine(Invariant($"{day}: least chance {least:0.0%}, mean cost {plan["cost"]!["mean"]}"));
        return (least, (double)plan["cost"]!["mean"]!, run.Seconds);
    }
}
