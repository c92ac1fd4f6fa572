using System.CommandLine;
using TaskSwarm.App.Clusters;
using TaskSwarm.App.Output;
using TaskSwarm.App.Runs;
using TaskSwarm.Experiments.Comparison;
using TaskSwarm.Scenarios;
using TaskSwarm.Scenarios.Format;

namespace TaskSwarm.App.Comparisons;

/// <summary><c>compare</c>: runs a scenario under several strategies with the same seeds.</summary>
internal sealed class CompareCommand(Terminal terminal, ScenarioCatalog catalog)
{
    private readonly Argument<string[]> _subjects = Options.Several(
        "FILE|RUN", "A scenario file, with --strategies or --initiators, or two or more stored runs");

    private readonly Option<string?> _strategies = Options.Text(
        "--strategies", "a,b,c", $"Strategies to compare (see '{CommandLine.Program} kinds')");

    private readonly Option<string?> _initiators = Options.Text(
        "--initiators", "a,b,c", "Forms to compare under the same faults: centre, election, ideal, peers");

    private readonly StoreOption _store = new(terminal, catalog);

    private readonly Option<string[]> _set = Options.Set("Override a scenario value in all runs (repeatable)");

    private readonly ComparisonOptions _common = new();

    public Command Build() => new DocumentedCommand(
        "compare", "Compare strategies or stored runs",
        "compare city-couriers --strategies contract-net,iterated-contract-net",
        "compare scenario.yaml --strategies static,mip --seeds 1..30 --format markdown --out table.md",
        "compare two-valleys --initiators centre,election,peers",
        "compare k7f2 p3ab")
    {
        _subjects, _strategies, _initiators, _set, _store, _common.All,
    }.Does(Compare);

    private int Compare(ParseResult parsed)
    {
        if (parsed.GetValue(_strategies) is null && parsed.GetValue(_initiators) is null)
        {
            RefuseSeveralFiles(parsed.GetRequiredValue(_subjects));
        }

        var session = new ComparisonSession(terminal, catalog, _common, parsed);
        string[] subjects = Options.Words(parsed, _subjects);

        string[] strategies = Names(parsed, _strategies);
        string[] initiators = Names(parsed, _initiators);
        if (parsed.GetValue(_strategies) is null && initiators.Length == 0)
        {
            return subjects.Length > 1
                ? _store.Use(parsed, archive => session.Show(StoredComparison.Of(
                    archive, [.. subjects.Select(id => archive.FindAsync(id).GetAwaiter().GetResult())],
                    _common.Metrics(parsed))))
                : throw new UsageException(
                    "compare: expected --strategies or --initiators with a scenario, or two or more runs");
        }

        if (subjects is not [string file])
        {
            throw new UsageException($"{(initiators.Length > 0 ? _initiators : _strategies).Name}: expected one "
                + "scenario; to compare stored runs, omit this option");
        }

        string[] set = parsed.GetValue(_set) ?? [];
        return session.Make(file, "strategy",
        [
            .. from initiator in initiators.DefaultIfEmpty()
               from strategy in initiator is null ? strategies : strategies.DefaultIfEmpty()
               select new ComparisonColumn(
                   $"{initiator} {strategy}".Trim(),
                   new ScenarioOverrides { Set = [.. set, .. SettingsOf(initiator)], Strategy = strategy }),
        ]);
    }

    /// <summary>The id of a run has no ending, so a file that is called like one is not meant.</summary>
    private void RefuseSeveralFiles(string[] words)
    {
        string[] files = [.. words.TakeWhile(word => Path.HasExtension(word) && File.Exists(word))];
        if (files.Length < 2)
        {
            return;
        }

        string[] options = [.. words.SkipWhile(word => !word.StartsWith("--", StringComparison.Ordinal))];
        string Line(string[] command) => "  " + ShellCommand.AsStarted(terminal, ShellCommand.Of(command));
        throw new UsageException(
        [
            "compare: expected one scenario, or stored runs. Run each file, then compare the ids of the runs:",
            .. files.Select(file => Line(["run", file, .. options])),
            Line(["compare", "RUN1", "RUN2"]),
        ]);
    }

    private static string[] Names(ParseResult parsed, Option<string?> option) =>
        [.. ClusterOptions.Words(parsed.GetValue(option)).Distinct()];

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
