using System.Text.Json.Nodes;
using Shouldly;
using Xunit;

namespace TaskSwarm.Tests.Manual;

/// <summary>Generates the commands and tables of the benchmark pages from the benchmarks' saved results.</summary>
public sealed class BenchmarkPageTests
{
    private const string Page = "reference/benchmarks.md";
    private const string FurtherResults = "../tests/TaskSwarm.Benchmarks/Results/README.md";
    private const string ShortTails = "worst response at most twice";

    /// <summary>The parts that the manual shows. The others are shown beside the saved results.</summary>
    private static readonly string[] Headlines =
    [
        "market", "vroom", "survival", "throughput", "scaling", "regret", "planning", "routing", "li-lim", "bidding",
        "idle", "queue", "crews",
    ];

    private static readonly SortedDictionary<string, BenchmarkResult> Results = BenchmarkResult.ReadAll();

    /// <summary>A part shows the results whose file names start with its name.</summary>
    private static readonly (string Name, Func<JsonObject[], string> Show)[] Parts =
    [
        ("regret", Regret),
        ("streams", Without()),
        ("storms", Without()),
        ("gaps", Without()),
        ("market", Without()),
        ("crews", Without()),
        ("vroom", Without()),
        ("survival", Without()),
        ("routing", Without("goal", "seconds", "MB")),
        ("rounds", Without()),
        ("waves", Without("seconds", "longest wave")),
        ("hindsight", Without()),
        ("same-day", Without("seconds")),
        ("on-time", Without("planning", "1,000 days")),
        ("li-lim", Without()),
        ("bidding", Without()),
        ("quality", Quality),
        ("traffic", Traffic),
        ("directory", Without("km", "processor, s")),
    ];

    /// <summary>The parts whose figures depend on the machine. Each is one result, and so from one sitting.</summary>
    private static readonly (string Name, Func<JsonObject[], string> Show)[] Timings =
    [
        ("planning", Without("goal")),
        ("throughput", Without()),
        ("persistence", Without("pairs", "stored, s", "events")),
        ("start", Without("fastest", "times an empty program")),
        ("streets", Without()),
        ("addresses", Without()),
        ("barrier", Without("of it waiting", "processor time", "bytes")),
        ("scaling", Without()),
        ("idle", Without("events", "seconds", "ms")),
        ("queue", Without()),
    ];

    [Fact]
    public void The_benchmark_tables_show_the_saved_results()
    {
        foreach ((string part, Func<JsonObject[], string> show) in Parts.Concat(Timings))
        {
            BenchmarkResult[] results = [.. Results.Where(file => Starts(file.Key, part)).Select(file => file.Value)];
            string commands = string.Concat(
                results.Select(result =>
                    $"    {result.Command.Replace("--workload", "bench", StringComparison.Ordinal)}\n"));
            results.ShouldNotBeEmpty($"No result of {part} has been saved.");
            string machine = Timings.Any(timing => timing.Name == part)
                ? $"Measured on {ProcessorOf(results.ShouldHaveSingleItem())}.\n\n"
                : "";
            string table = show([.. results.SelectMany(result => result.Rows)]);
            string text = $"{commands}\n{machine}{table}";
            ManualPage.ShouldHave(Headlines.Contains(part) ? Page : FurtherResults, part, text);
        }
    }

    [Theory]
    [InlineData("market", "morning, plain", "cost")]
    [InlineData("market", "morning, tight", "cost")]
    [InlineData("market", "arrivals in a mixed fleet", "worst")]
    [InlineData("vroom", "mean", "central")]
    [InlineData("vroom", "mean", "bids only")]
    [InlineData("vroom", "mean", "VROOM")]
    [InlineData("vroom", "worst", "bids only")]
    [InlineData("survival", "all", "runs")]
    [InlineData("survival", "all", "recovered")]
    [InlineData("survival", "all", "worst")]
    [InlineData("throughput", "contract-net", "actors")]
    [InlineData("throughput", "contract-net", "baseline")]
    [InlineData("scaling", "flock", "on 8")]
    [InlineData("scaling", "traffic", "on 8")]
    public void The_front_page_has_a_saved_figure_beside_its_command(string result, string row, string column)
    {
        string command = Results[result].Command.Replace("--workload", "bench", StringComparison.Ordinal);
        JsonObject saved = Results[result].Rows.First(cells => (string?)cells.First().Value == row);

        File.ReadLines(WorkingCopy.PathOf("README.md"))
            .Single(line => line.Contains($"`{command}`", StringComparison.Ordinal))
            .ShouldContain(Cell(saved, column).TrimStart('+'));
    }

    [Fact]
    public void The_benchmark_page_names_the_systems_of_the_saved_results() => ManualPage.ShouldHave(
        Page, "system", $"The system was {string.Join(", or ", Results.Values.Select(SystemOf).Distinct())}.");

    [Fact]
    public void Every_saved_result_is_shown_in_exactly_one_table() =>
        Results.Keys.Where(file => Parts.Concat(Timings).Count(part => Starts(file, part.Name)) != 1).ShouldBeEmpty();

    private static string ProcessorOf(BenchmarkResult result) =>
        result.Machine.Split(", ", 2)[0].Replace("1 cores", "1 core", StringComparison.Ordinal);

    private static string SystemOf(BenchmarkResult result) => result.Machine.Split(", ", 2)[1];

    private static Func<JsonObject[], string> Without(params string[] hidden) => rows =>
    {
        string[] columns = [.. rows[0].Select(cell => cell.Key).Where(name => !hidden.Any(h => Starts(name, h)))];
        return Table(columns, rows.Select(row => columns.Select(column => Cell(row, column))));
    };

    private static string Regret(JsonObject[] rows) => Table(
        ["kind", "scenarios", "within 5%", "worst", "best rule"],
        rows.Select(row => (string[])
        [
            Cell(row, "kind"), Cell(row, "scenarios"), Cell(row, "within 5 % of the best rule"), Cell(row, "worst"),
            Cell(row, "rules against the default").Split(',')[0],
        ])) + "\n" + WorstResponses([.. rows.Where(row => (string?)row[ShortTails] is { Length: > 0 })]);

    private static string WorstResponses(JsonObject[] rows) => Table(
        ["crews", "within 5% without allowance", ShortTails, "without allowance"],
        rows.Select(row => (string[])
        [
            Cell(row, "kind"), Cell(row, "without allowance"), Cell(row, ShortTails),
            Cell(row, "worst response without allowance"),
        ]));

    private static string Quality(JsonObject[] rows)
    {
        const string Total = "all of ";
        static string Gap(JsonObject row) =>
            $"`{Cell(row, "strategy")}` {Cell(row, "mean gap")} ({Cell(row, "worst")}"
            + Note(row, "left over", "incomplete") + Note(row, "refused", "refused") + ")";
        static string Note(JsonObject row, string column, string word) =>
            Cell(row, column) == "0" ? "" : $", {Cell(row, column)} {word}";

        return string.Join('\n', rows.Where(row => Starts(Cell(row, "set"), Total))
            .GroupBy(row => $"- **{Cell(row, "set")[Total.Length..]}**, {Cell(row, "cases")} cases:", Gap)
            .Select(set => $"{set.Key}\n  {string.Join(",\n  ", set)}."));
    }

    private static string Traffic(JsonObject[] rows) => Table(
        ["instance", .. rows.Select(row => Cell(row, "control")).Distinct()],
        rows.GroupBy(row => Cell(row, "instance"), row => Cell(row, "difference"))
            .Select(instance => instance.Prepend(instance.Key)));

    private static string Table(string[] columns, IEnumerable<IEnumerable<string>> rows) =>
        $"{Line(columns)}|---|{string.Concat(columns.Skip(1).Select(_ => "---:|"))}\n"
        + string.Concat(rows.Select(Line));

    private static string Line(IEnumerable<string> cells) => $"| {string.Join(" | ", cells)} |\n";

    private static string Cell(JsonObject row, string column) =>
        ((string?)row[column]).ShouldNotBeNull($"There is no column '{column}' in {row}")
            .Replace(" %", "%", StringComparison.Ordinal);

    private static bool Starts(string text, string prefix) => text.StartsWith(prefix, StringComparison.Ordinal);
}
