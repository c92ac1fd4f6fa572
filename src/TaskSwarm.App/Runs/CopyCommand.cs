using System.CommandLine;
using TaskSwarm.App.Output;
using TaskSwarm.Hosting;
using TaskSwarm.Hosting.Runs;
using TaskSwarm.Scenarios;
using TaskSwarm.Scenarios.Format;
using TaskSwarm.Store;
using TaskSwarm.Store.Copying;

namespace TaskSwarm.App.Runs;

/// <summary><c>runs copy</c>: copies a run into another store.</summary>
internal sealed class CopyCommand(Terminal terminal, ScenarioCatalog catalog)
{
    public const string Example = "runs copy k7f2 --to paper.db";

    private readonly Argument<string> _run = StoreOption.Run();
    private readonly Option<string?> _format = Options.Format("a line for each run");
    private readonly StoreOption _store = new(terminal, catalog);

    private readonly Option<string> _to = Options.Required(
        "--to", "STORE", "A new or existing store: an SQLite file, postgresql://USER@HOST/DATABASE, or a .conf file");

    public Command Build() => new DocumentedCommand(
        "copy", "Copy a run with its ancestors, files and answers into another store",
        Example, "runs copy last --store paper.db --to postgresql://me@db/runs")
    {
        _run, _to, _format, _store,
    }.Does(parsed => _store.Use(parsed, _run, (archive, run) => Copy(archive.Store, run, parsed)));

    private int Copy(RunStore source, PersistedRun run, ParseResult parsed)
    {
        string id = run.Record.Id;
        string to = parsed.GetRequiredValue(_to);
        if (to == StoreOption.None)
        {
            throw new UsageException($"--to {to}: expected a store, such as paper.db");
        }

        var target = StoreAddress.Parse(to);
        StoreOption.WarnOfBackslash(terminal, target);
        terminal.Error.WriteLines(FilesLeftOut(run.Description));
        CopyResult result = Make(source, id, target);
        terminal.Error.WriteLines(Remarks(result, target));
        if (parsed.GetValue(_format) == "json")
        {
            terminal.Out.WriteLine(Json(result, id, target));
            return ExitCode.Done;
        }

        terminal.Out.WriteLines(result.Runs.Select(copied => Line(copied, id, StoreAddress.WithoutPassword(to))));
        return ExitCode.Done;
    }

    private IEnumerable<string> FilesLeftOut(RunDescription run)
    {
        ScenarioSegment last = run.Scenarios[^1];
        ScenarioResult loaded =
            catalog.Loader.LoadText(run.File, last.Document, ScenarioOverrides.Stored, last.StoredFiles());
        if (loaded.ForReading is not null)
        {
            return [$"warning: the run can be read, but not simulated again: {loaded.Problems[0]}"];
        }

        return loaded.NotesOn(NoteTopic.UnstoredFile)
            .Select(static note => $"warning: the copy lacks a file, since {note}");
    }

    private CopyResult Make(RunStore source, string id, StoreAddress target)
    {
        string status = $"checking {id}";
        var copy = new RunCopier(source, id, target)
        {
            Redact = PasswordEraser.TryErase,
            Progress = (done, all) => status = $"copying {id}: {Readable.Bytes(done)} of {Readable.Bytes(all)}",
        };
        using var signals = TerminationSignals.Announced(terminal, "Stopping");
        using var display = new ProgressDisplay(terminal, (_, width) => StatusLine.Fit(width, "", status));
        try
        {
            return copy.MakeAsync(signals.Token).GetAwaiter().GetResult();
        }
        catch (OperationCanceledException)
        {
            // A driver's exception need not name the token, by which the command line knows an interruption.
            signals.Token.ThrowIfCancellationRequested();
            throw;
        }
    }

    private static IEnumerable<string> Remarks(CopyResult result, StoreAddress target)
    {
        (RunRecord run, CopyOutcome outcome) = result.Runs[^1];
        if (run.State is RunState.Running or RunState.Interrupted && outcome != CopyOutcome.Kept)
        {
            string state = run.State == RunState.Running ? "is still running" : "was interrupted";
            yield return $"warning: run {run.Id} {state}, so its copy is unfinished; resume that, or copy the run "
                + "again when it has ended";
        }

        if (result.NeedsLog)
        {
            yield return $"warning: a part of the store is still in {target.SqlitePath}-wal, since another program "
                + "uses it or the disk is full; repeat this command before you pass the file on";
        }

        if (result.Last != run.Id)
        {
            yield return $"note: in that store, '{RunStore.Last}' means run {result.Last}, which was started later";
        }
    }

    private static string Line(RunCopyDecision copied, string id, string store)
    {
        RunRecord run = copied.Run;
        string name = run.Id == id ? $"run {id}" : $"ancestor {run.Id}";
        return copied.Outcome switch
        {
            CopyOutcome.Copied => $"copied {name} to {store} ({Readable.Bytes(run.Bytes)})",
            CopyOutcome.Updated => $"updated {name} in {store} ({Readable.Bytes(run.Bytes)})",
            CopyOutcome.Unchanged => $"{name} is already in {store}",
            _ => $"{name} has gone on in {store}, and is kept as it is there",
        };
    }

    private static string Json(CopyResult result, string id, StoreAddress target) => RunJson.Text(new
    {
        run = id,
        to = target.ToString(),
        runs = result.Runs.Select(static copied => new
        {
            run = copied.Run.Id,
            outcome = copied.Outcome.Word(),
            state = copied.Run.State.Word(),
            bytes = copied.Run.Bytes,
        }),
    });
}
