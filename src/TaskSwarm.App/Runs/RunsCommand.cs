using System.CommandLine;
using System.Globalization;
using System.Text.Json.Nodes;
using Spectre.Console;
using TaskSwarm.App.Output;
using TaskSwarm.Hosting;
using TaskSwarm.Hosting.Runs;
using TaskSwarm.Scenarios;
using TaskSwarm.Scenarios.Format;
using TaskSwarm.Scenarios.Import;
using TaskSwarm.Store;

namespace TaskSwarm.App.Runs;

/// <summary><c>runs</c>: lists, shows, copies and deletes the stored runs.</summary>
internal sealed class RunsCommand(Terminal terminal, ScenarioCatalog catalog)
{
    private readonly StoreOption _store = new(terminal, catalog);
    private readonly Option<string?> _format = Options.Format("a table");
    private readonly Option<bool> _all = Options.AllMetrics();
    private readonly Option<string?> _scenario = Options.Text("--scenario", "NAME", "Only runs of this scenario");
    private readonly Option<string?> _kind = Options.Text("--kind", "KIND", "Only runs of this kind");

    private readonly Option<DateTimeOffset?> _since = Moment(
        "--since", "Only runs started since a date or a time ago, such as 2026-03-31 or 2h");

    private readonly Option<DateTimeOffset?> _until = Moment("--until", "Only runs started before this time");

    private readonly DeleteOptions _delete = new(terminal, "run", "Run IDs or unique prefixes");
    private readonly Argument<string> _run = StoreOption.Run();

    public Command Build() => new DocumentedCommand(
        "runs", "Manage stored runs",
        [
            "runs list --kind logistics --since 2d", "runs show k7f2", .. ExportCommand.Examples, CopyCommand.Example,
            "runs delete k7f2", "runs delete --older-than 30d --dry-run",
        ])
    {
        new DocumentedCommand("list", "List stored runs, oldest first")
        {
            _scenario, _kind, _since, _until, _format, _store,
        }.Does(parsed => _store.Use(
            parsed, archive => List(archive, parsed), missing: () => Write(new RunListing([], []), parsed))),
        new DocumentedCommand("show", "Show the details and the summary of a stored run")
        {
            _run, _format, _all, _store,
        }.Does(parsed => _store.Use(parsed, _run, (archive, run) => Show(archive, run, parsed))),
        new ExportCommand(terminal, catalog).Build(),
        new CopyCommand(terminal, catalog).Build(),
        new DocumentedCommand("delete", "Delete stored runs")
        {
            _delete.Names, _delete.OlderThan, _delete.DryRun, _store,
        }.Does(Delete),
    };

    private int List(RunArchive archive, ParseResult parsed) => Write(
        archive.Store.ListAsync(new RunFilter(
            parsed.GetValue(_scenario), parsed.GetValue(_kind), parsed.GetValue(_since), parsed.GetValue(_until)))
            .GetAwaiter().GetResult(),
        parsed);

    private int Write(RunListing runs, ParseResult parsed)
    {
        terminal.Out.WriteLine(runs switch
        {
            _ when parsed.GetValue(_format) == "json" => RunListText.Json(runs),
            { Runs: [], Damaged: [] } => "no runs",
            _ => RunListText.Table(runs, terminal),
        });
        terminal.Error.WriteLines(runs.Damaged.Select(run => run.Reason));
        return runs.Damaged.Count == 0 ? ExitCode.Done : ExitCode.Differs;
    }

    private int Show(RunArchive archive, PersistedRun run, ParseResult parsed)
    {
        if (parsed.GetValue(_format) == "json")
        {
            terminal.Out.WriteLine(RunListText.Json(run));
            return ExitCode.Done;
        }

        new RunOutput(terminal, json: false, parsed.GetValue(_all), parsed.GetValue(_store)).Show(run, archive);
        terminal.Out.WriteLine();
        terminal.DrawOut(console => console.Write(RunListText.Details(run)));
        return ExitCode.Done;
    }

    private int Delete(ParseResult parsed)
    {
        DeleteOptions.Choice choice = _delete.Read(parsed);
        int Nothing() => _delete.SayNothingGoes(choice);
        return _store.Use(parsed, archive => Delete(archive.Store, choice), choice.Before is null ? null : Nothing);
    }

    private int Delete(RunStore store, DeleteOptions.Choice choice)
    {
        // Look up all ids before deleting any run, so that a mistyped id has no effect.
        string[] ids = [.. choice.Names.Select(run => store.FindIdAsync(run).GetAwaiter().GetResult())];
        RunDeletionPlan plan = (choice.Before is DateTimeOffset before
            ? RunDeletionPlan.OlderThanAsync(store, before)
            : RunDeletionPlan.OfAsync(store, ids)).GetAwaiter().GetResult();
        _delete.Announce(choice, plan.Going.Count, () => TableOf(store, plan.Going));
        List<UndeletableRun> kept = [.. plan.Kept];
        if (!choice.IsDryRun)
        {
            kept.AddRange(
                plan.CarryOutAsync(store, id => terminal.Out.WriteLine($"deleted {id}")).GetAwaiter().GetResult());

            // Also if nothing has gone: an earlier deletion may have been interrupted.
            store.ReclaimAsync().GetAwaiter().GetResult();
        }

        return _delete.Finish(choice, [.. kept.Select(static run => run.Reason)]);
    }

    private static string TableOf(RunStore store, IReadOnlyList<string> ids)
    {
        RunListing all = store.ListAsync().GetAwaiter().GetResult();
        HashSet<string> wanted = [.. ids];
        return RunListText.Table(new RunListing(
            [.. all.Runs.Where(run => wanted.Contains(run.Id))],
            [.. all.Damaged.Where(run => wanted.Contains(run.Id))]));
    }

    internal static Option<DateTimeOffset?> Moment(string name, string description) => Options.Of(
        name, "WHEN", description, ReadMoment,
        "a date from 1970 on, such as 2026-03-31 or 2026-03-31T18:00, or a time ago, such as 30min, 2h or 90d");

    private static DateTimeOffset? ReadMoment(string text)
    {
        DateTimeOffset now = DateTimeOffset.UtcNow;
        if (TimeText.Parse(text) is not { } ago)
        {
            // Only the year first is read alike in all countries, and a wrong date would delete other runs.
            if (text is [_, _, _, _, '-', ..] && DateTimeOffset.TryParse(
                text, CultureInfo.InvariantCulture, DateTimeStyles.AssumeLocal, out DateTimeOffset moment))
            {
                return moment;
            }

            return null;
        }

        // Some mean months by "3m", and would delete all but the last minutes.
        if (text.TrimEnd() is not [.., 'm' or 'M']
            && ago.Micros <= (now - DateTimeOffset.UnixEpoch).Ticks / TimeSpan.TicksPerMicrosecond)
        {
            return now - TimeSpan.FromMicroseconds(ago.Micros);
        }

        return null;
    }
}

/// <summary>Stored runs as text and as JSON.</summary>
internal static class RunListText
{
    private static readonly string[] Headers =
        ["run", "scenario", "kind", "strategy", "seed", "state", "started", "simulated", "size"];

    public static string Table(RunListing runs, Terminal? screen = null) => ScreenText.Columns(screen,
    [
        Headers,
        .. runs.Runs.Select(run => (string[])
        [
            run.Id, run.Scenario, run.Kind, run.Strategy, run.Seed.ToString(CultureInfo.InvariantCulture),
            run.State.Word(), When(run.StartedAt), Readable.Time(run.SimulatedMicros / 1e6), Readable.Bytes(run.Bytes),
        ]),
        .. runs.Damaged.Select(run => (string[])[run.Id, "?", "?", "?", "?", "damaged", "?", "?", "?"]),
    ]);

    /// <summary>One line per row, never wrapped, for tools such as grep and cut.</summary>
    public static string Table(string[] headers, IEnumerable<string[]> rows) =>
        ScreenText.Columns(terminal: null, [headers, .. rows]);

    public static Grid Details(PersistedRun run)
    {
        RunRecord record = run.Record;
        Grid grid = Terminal.NamedValues();
        void Add(string name, string value) => grid.AddRow(new Markup($"[grey]{name}[/]"), new Text(value));
        Add("run", record.Id);
        Add("state", record.State.Word());
        Add("file", run.Description.File);
        Add("started", When(record.StartedAt) + (record.EndedAt is DateTimeOffset end ? $", ended {When(end)}" : ""));
        Add("version", record.Version);
        Add("scenario hash", record.ScenarioHash);
        Add("kept", record.Keep.Word());
        string perEvent = record.Events == 0
            ? ""
            : $", {Readable.Digits((double)record.Bytes / record.Events)} bytes per event";
        string epochs = Readable.Of(record.Epochs - record.ForkEpoch, "epoch");
        Add("stored", $"{Readable.Bytes(record.Bytes)} in {epochs}{perEvent}");
        if (record.Parent is string parent)
        {
            Add("fork of", $"{parent}, of which it shares {Readable.Of(record.ForkEpoch, "epoch")}");
        }

        foreach (ScenarioSegment segment in run.Description.Scenarios.Skip(1))
        {
            string changes = segment.Changes.Count == 0 ? "nothing" : string.Join(", ", segment.Changes);
            Add($"changed at {SimTimeFormatter.Of(run.Simulation).LabelOf(segment.From)}", changes);
        }

        return grid;
    }

    public static string Json(RunListing runs) => RunJson.Text(new
    {
        runs = runs.Runs.Select<RunRecord, object>(Object).Concat(
            runs.Damaged.Select(run => new { run = run.Id, state = "damaged", reason = run.Reason })),
    });

    public static string Json(PersistedRun run)
    {
        Dictionary<string, object?> json = Object(run.Record);
        json["file"] = run.Description.File;
        json["changes"] = run.Description.Scenarios.Skip(1).Select(
            s => new { fromSeconds = s.From.Seconds, set = s.Changes });
        json["mapping"] = TableMappings.In(run.Description.Scenarios[^1].Companions).Text.TrimStart();
        json["resolvedScenario"] = JsonNode.Parse(run.Description.Scenarios[^1].Document);
        return RunJson.Text(json);
    }

    private static Dictionary<string, object?> Object(RunRecord run) => new()
    {
        ["run"] = run.Id,
        ["scenario"] = run.Scenario,
        ["kind"] = run.Kind,
        ["strategy"] = run.Strategy,
        ["seed"] = run.Seed,
        ["state"] = run.State.Word(),
        ["started"] = run.StartedAt.UtcDateTime.ToString("O", CultureInfo.InvariantCulture),
        ["ended"] = run.EndedAt?.UtcDateTime.ToString("O", CultureInfo.InvariantCulture),
        ["version"] = run.Version,
        ["scenarioHash"] = run.ScenarioHash,
        ["keep"] = run.Keep.Word(),
        ["parent"] = run.Parent,
        ["sharedEpochs"] = run.ForkEpoch,
        ["digest"] = run.Digest,
        ["events"] = run.Events,
        ["simulatedSeconds"] = run.SimulatedMicros / 1e6,
        ["epochs"] = run.Epochs,
        ["bytes"] = run.Bytes,
    };

    public static string When(DateTimeOffset moment) =>
        moment.ToLocalTime().ToString("yyyy-MM-dd HH:mm:ss", CultureInfo.InvariantCulture);
}
