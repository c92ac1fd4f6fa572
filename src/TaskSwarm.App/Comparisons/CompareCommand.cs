using System.CommandLine;
using TaskSwarm.App.Clusters;
using TaskSwarm.App.Output;
using TaskSwarm.App.Runs;
using TaskSwarm.App.Scenarios;
using TaskSwarm.Experiments.Comparison;
using TaskSwarm.Scenarios;
using TaskSwarm.Scenarios.Format;

namespace TaskSwarm.App.Comparisons;

/// <summary><c>compare</c>: runs several scenarios, fleets or strategies with the same seeds.</summary>
internal sealed class CompareCommand(Terminal terminal, ScenarioCatalog catalog)
{
    private readonly Argument<string[]> _subjects = Options.Several(
        "FILE|RUN", "Scenario files, a table of orders with --vehicles, or two or more stored runs");

    private readonly Option<string[]> _strategies = Options.Repeated(
        "--strategies", "a,b,c", $"Strategies to compare (see '{CommandLine.Program} kinds')");

    private readonly Option<string?> _initiators = Options.Text(
        "--initiators", "a,b,c", "Forms to compare under the same faults: centre, election, ideal, peers");

    private readonly StoreOption _store = new(terminal, catalog);

    private readonly Option<string[]> _set = Options.Set("Override a scenario value in all runs (repeatable)");

    private readonly ComparisonOptions _common = new();

    public Command Build() => new DocumentedCommand(
        "compare", "Compare strategies, fleets or stored runs",
        "compare city-couriers --strategies contract-net,priority --plot couriers.png",
        "compare scenario.yaml --strategies static,mip --seeds 1..30 --format markdown --out table.md",
        "compare two-valleys --initiators centre,election,peers",
        "compare orders.csv --vehicles three.csv four.csv --days 30 --plot fleets.png",
        "compare k7f2 p3ab")
    {
        _subjects, _strategies, _initiators, _set, _store, _common.Plot, _common.All,
    }.Does(Compare);

    private int Compare(ParseResult parsed)
    {
        var session = new ComparisonSession(terminal, catalog, _common, parsed);
        string[] subjects = Options.Words(parsed, _subjects);
        string[] strategies = Names(string.Join(',', parsed.GetValue(_strategies) ?? []));
        string[] initiators = Names(parsed.GetValue(_initiators));
        bool hasStrategies = parsed.GetResult(_strategies) is not null || initiators.Length > 0;

        // The id of a run has no ending and no hyphen, but it can look like the name c101.
        bool IsFile(string word) =>
            Path.HasExtension(word.Contains('-', StringComparison.Ordinal) ? FileOf(word) : word);
        if (subjects.Length > 1 && !subjects.Any(IsFile))
        {
            return CompareRuns(parsed, session, subjects);
        }

        ComparedInput[] inputs = _common.Inputs.Of(parsed, [.. subjects.Select(FileOf).Distinct()]);
        string[] set = parsed.GetValue(_set) ?? [];
        if (!hasStrategies)
        {
            return inputs.Length > 1 || _common.Days.AreGiven(parsed)
                ? session.Make(inputs, "setting", [new ComparisonColumn("", new ScenarioOverrides { Set = set })])
                : throw new UsageException("compare: expected --strategies or --initiators with a scenario, or two or "
                    + "more runs, scenarios or tables of --vehicles");
        }

        return session.Make(inputs, inputs.Length > 1 ? "setting" : "strategy",
        [
            .. from initiator in initiators.DefaultIfEmpty()
               from strategy in initiator is null ? strategies : strategies.DefaultIfEmpty()
               select new ComparisonColumn(
                   $"{initiator} {strategy}".Trim(),
                   new ScenarioOverrides { Set = [.. set, .. SettingsOf(initiator)], Strategy = strategy }),
        ]);
    }

    private int CompareRuns(ParseResult parsed, ComparisonSession session, string[] ids)
    {
        Option[] ofScenarios =
            [_strategies, _initiators, _common.Inputs.Effort, .. _common.Days.All, .. _common.Inputs.All];
        if (Options.Given(parsed, ofScenarios).FirstOrDefault() is [string option, ..])
        {
            throw new UsageException($"{option}: expected scenarios; to compare stored runs, omit this option");
        }

        OutputFile.RequirePlot(parsed.GetValue(_common.Plot));
        return _store.Use(parsed, archive => session.Show(StoredComparison.Of(
            archive, [.. ids.Select(id => archive.FindAsync(id).GetAwaiter().GetResult())], _common.Metrics(parsed))));
    }

    /// <summary>The file of a shipped scenario, or else the word.</summary>
    private static string FileOf(string word) => File.Exists(word)
        ? word
        : ShippedScenarios.Files().FirstOrDefault(file => ShippedScenarios.AsTyped(file) == word, word);

    private static string[] Names(string? list) => [.. ClusterOptions.Words(list).Distinct()];

    private static string[] SettingsOf(string? initiator) => initiator switch
    {
        null => [],
        "centre" => ["allocation.initiator=centre", "supervision.succession=none"],
        "election" or "succession" => ["allocation.initiator=centre", "supervision.succession=election"],
        "ideal" => ["allocation.initiator=centre", "supervision.succession=ideal"],
        "peers" => ["allocation.initiator=peers"],
        _ => throw new UsageException(
            $"--initiators: found \"{initiator}\", expected centre, election, ideal or peers"),
    };
}
