using System.Globalization;
using static System.FormattableString;

namespace TaskSwarm.Benchmarks.Growth;

/// <summary>
/// Time, memory and messages of every kind at its usual size and at multiples of it. <c>--only a,b</c> selects cases,
/// <c>--sizes 1,10,100</c> the multiples, <c>--limit SECONDS</c> stops a run, <c>--program DLL</c> measures another
/// build; <c>--out DIR</c> writes the scenario files and runs nothing.
/// </summary>
internal static class GrowthWorkload
{
    public const string Name = "growth";

    /// <summary>Runs of the start and of the smallest size, whose difference is small beside the noise.</summary>
    private const int Repeats = 3;

    private static IEnumerable<GrowthCase> Cases =>
        [.. FlightCases.All, .. LogisticsCases.All, .. CrewCases.All, .. ModelCases.All, .. GridCases.All];

    /// <summary>Prints a markdown table.</summary>
    /// <param name="option">The value of an option; null if it is not given.</param>
    /// <returns>0 if every run was completed, 1 if not, 2 if nothing can be measured.</returns>
    public static int Run(Func<string, string?> option)
    {
        string[]? only = option("--only")?.Split(',');
        if (only?.Except(Cases.Select(c => c.Name)).FirstOrDefault() is string unknown)
        {
            Console.Error.WriteLine($"No case {unknown}; there are {string.Join(", ", Cases.Select(c => c.Name))}.");
            return 2;
        }

        GrowthCase[] cases = [.. Cases.Where(c => only?.Contains(c.Name) ?? true)];
        int[] sizes = [.. (option("--sizes") ?? "1,10,100").Split(',').Select(Whole)];
        if (option("--out") is string kept)
        {
            Directory.CreateDirectory(kept);
            Array.ForEach(cases, one => Array.ForEach(sizes, size => Console.WriteLine(Write(one, size, kept))));
            return 0;
        }

        string program = option("--program") ?? MeasuredRun.BuiltProgram;
        if (Array.Find([program, MeasuredRun.Timer], file => !File.Exists(file)) is string missing)
        {
            Console.Error.WriteLine(
                $"There is no {missing}: install GNU time, build the solution, and run this in the root of a clone.");
            return 2;
        }

        DirectoryInfo folder = Directory.CreateTempSubdirectory("taskswarm-growth-");
        int limit = Whole(option("--limit") ?? "600");
        string columns = string.Join(", ", sizes);
        Console.WriteLine($"| case | usual size | seconds at {columns} | time ratio | MB at {columns} | MB ratio "
            + $"| messages a task at {columns} |");
        Console.WriteLine("|---|---|---|---:|---|---:|---|");
        int failed = cases.Count(one => !PrintRow(one, sizes, program, limit, folder.FullName));
        folder.Delete(recursive: true);
        return failed == 0 ? 0 : 1;
    }

    private static bool PrintRow(GrowthCase one, int[] sizes, string program, int limit, string folder)
    {
        MeasuredRun Median(int repeats, params string[] arguments) => Enumerable.Range(0, repeats)
            .Select(_ => MeasuredRun.Of(program, limit, arguments)).OrderBy(r => r.Seconds).ElementAt(repeats / 2);

        MeasuredRun start = Median(
            Repeats, [Write(one, 1, folder), "--duration", "2us", "--set", "faults=[]", .. one.StartOptions]);
        MeasuredRun[] runs = [.. sizes.Select(size => Median(size == 1 ? Repeats : 1, Write(one, size, folder)))];
        double[] seconds = [.. runs.Select(run => run.Seconds - start.Seconds)];
        double[] megabytes = [.. runs.Select(run => run.Megabytes - start.Megabytes)];
        string[] troubles =
        [
            .. TroubleOf(start) is "refused" ? ["the start is refused"] : (string[])[],
            .. sizes.Zip(runs, (size, run) => TroubleOf(run) is string t ? Invariant($"{t} at {size}") : null)
                .OfType<string>(),
        ];
        Console.WriteLine(
            $"| {one.Name}{string.Concat(troubles.Select(t => $", **{t}**"))} | {one.UsualSize} | {Cells(seconds)} "
            + $"| {Cell(seconds[^1] / seconds[0])} | {Cells(megabytes)} | {Cell(megabytes[^1] / megabytes[0])} "
            + $"| {Cells(runs.Select(run => run.MessagesPerTask))} |");
        return troubles.Length == 0;
    }

    private static string? TroubleOf(MeasuredRun run) => (string?)run.Report?["outcome"] switch
    {
        null => "stopped",
        "completed" => run.Report["undone"]!.AsArray().Count == 0 ? null : "tasks undone",
        string other => other,
    };

    private static string Write(GrowthCase one, int size, string folder)
    {
        string file = Path.Combine(folder, Invariant($"{one.Name}-{size}.yaml"));
        File.WriteAllText(file, one.Scenario(size));
        return file;
    }

    private static string Cells(IEnumerable<double> values) => string.Join(", ", values.Select(Cell));

    private static string Cell(double value) => !double.IsFinite(value)
        ? "-"
        : value.ToString(value < 1 ? "0.00" : value < 10 ? "0.0" : "0", CultureInfo.InvariantCulture);

    private static int Whole(string text) => int.Parse(text, CultureInfo.InvariantCulture);
}
