using System.CommandLine;
using TaskSwarm.App.Output;
using TaskSwarm.App.Runs;
using TaskSwarm.Hosting.Comparison;
using TaskSwarm.Scenarios;
using TaskSwarm.Scenarios.Format;

namespace TaskSwarm.App.Comparisons;

/// <summary><c>compare</c>: runs a scenario under several strategies with the same seeds.</summary>
internal sealed class CompareCommand(Terminal terminal, ScenarioCatalog catalog)
{
    private readonly Argument<string[]> _subjects = Options.Several(
        "FILE|RUN", "A scenario file, with --strategies, or two or more stored runs");

    private readonly Option<string?> _strategies = Options.Text(
        "--strategies", "a,b,c", $"Strategies to compare (see '{CommandLine.Program} kinds')");

    private readonly StoreOption _store = new(terminal, catalog);

    private readonly Option<string[]> _set = Options.Set("Override a scenario value in all runs (repeatable)");

    private readonly ComparisonOptions _common = new();

    public Command Build() => new DocumentedCommand(
        "compare", "Compare strategies or stored runs",
        "compare city-couriers --strategies contract-net,iterated-contract-net",
        "compare scenario.yaml --strategies static,mip --seeds 1..30 --format markdown --out table.md",
        "compare k7f2 p3ab")
    {
        _subjects, _strategies, _set, _store, _common.All,
    }.Does(Compare);

    private int Compare(ParseResult parsed)
    {
        var session = new ComparisonSession(terminal, catalog, _common, parsed);
        string[] subjects = parsed.GetRequiredValue(_subjects);
        if (parsed.GetValue(_strategies) is not string strategies)
        {
            return subjects.Length > 1
                ? _store.Use(parsed, archive => session.Show(StoredComparison.Of(
                    archive, [.. subjects.Select(id => archive.FindAsync(id).GetAwaiter().GetResult())],
                    _common.Metrics(parsed))))
                : throw new UsageException("compare: expected --strategies with a scenario, or two or more runs");
        }

        return subjects is not [string file]
            ? throw new UsageException("--strategies: expected one scenario; to compare stored runs, omit this option")
            : session.Make(file, "strategy",
            [
                .. strategies.Split(',', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries)
                    .Distinct().Select(name => new ComparisonColumn(
                        name, new ScenarioOverrides { Set = parsed.GetValue(_set) ?? [], Strategy = name })),
            ]);
    }
}
