using System.CommandLine;
using System.IO.Compression;
using TaskSwarm.App.Output;
using TaskSwarm.Hosting;
using TaskSwarm.Hosting.Export;
using TaskSwarm.Hosting.Export.Routes;
using TaskSwarm.Hosting.Export.Trajectories;
using TaskSwarm.Hosting.Runs;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Scenarios;

namespace TaskSwarm.App.Runs;

/// <summary><c>export</c>, also <c>runs export</c>: exports a stored run to files for other programs.</summary>
internal sealed class ExportCommand(Terminal terminal, ScenarioCatalog catalog)
{
    private const string Perfetto = "perfetto";
    private const string Routes = "routes";

    public static readonly string[] Examples =
    [
        "export k7f2 --out k7f2", "export k7f2 --out k7f2 --format csv --from 1h --to 2h",
        "export k7f2 --out k7f2.json.gz --format perfetto", "export k7f2 --out routes.xlsx --format routes",
        "export k7f2 --out show.zip --format skybrush --rate 25",
    ];

    private readonly Argument<string> _run = StoreOption.Run();

    private readonly Option<string?> _format = Options.Choice(
        "--format", "The files' format: parquet (default), csv, or jsonl, one JSON object a line; or perfetto, one "
        + "file that ui.perfetto.dev and chrome://tracing open; or routes, one file with the stops of each vehicle; "
        + "or the trajectories of a flight for Skybrush, Crazyswarm, QGroundControl, maps, or as logs of PX4.",
        ["parquet", "csv", "jsonl", Perfetto, Routes, .. TrajectoryFormat.All.Select(format => format.Name)]);

    private readonly Option<string> _out = Options.Required(
        "--out", "PATH", "The folder of the files, one for each table; it is made if it is not there. With perfetto, "
        + "the file; one that ends in .gz is compressed. With routes, the file, whose ending selects what it is: "
        + RouteFile.Endings
        + ". With trajectories, a folder or .zip with a file for each drone; with geojson, the file.");

    private readonly Option<bool> _force = new("--force") { Description = "Replace the files of an earlier export." };

    private readonly Option<SimTime?> _from = Options.Instant(
        "--from", "From when events, messages and positions are exported, in simulated time.");

    private readonly Option<SimTime?> _to = Options.Instant(
        "--to", "Up to when events, messages and positions are exported, in simulated time.");

    private readonly StoreOption _store = new(terminal, catalog);

    private readonly TrajectoryExport _trajectories = new(terminal);

    public Command Build() => new DocumentedCommand(
        "export", "Write a run's events, messages, positions, figures, agents and tasks into files for pandas, DuckDB, "
        + "Excel and others.", Examples)
    {
        _run, _format, _out, _force, _from, _to, _trajectories.Rate, _trajectories.Origin, _store,
    }.Does(parsed => _store.Use(parsed, _run, (archive, run) => parsed.GetValue(_format) switch
    {
        var name when TrajectoryFormat.All.FirstOrDefault(format => format.Name == name) is { } format =>
            ExportTrajectories(archive, run, format, parsed),
        _ when parsed.GetValue(_trajectories.Rate) is not null || parsed.GetValue(_trajectories.Origin) is not null =>
            throw new UsageException(
                "--rate and --origin belong to the formats of trajectories: "
                + string.Join(", ", TrajectoryFormat.All.Select(format => format.Name))),
        Perfetto => ExportTrace(archive, run, parsed),
        Routes => ExportRoutes(archive, run, parsed),
        _ => Export(archive, run, parsed),
    }));

    private int Export(RunArchive archive, PersistedRun run, ParseResult parsed)
    {
        ExportFormat format = parsed.GetValue(_format) switch
        {
            "csv" => ExportFormat.Csv,
            "jsonl" => ExportFormat.JsonLines,
            _ => ExportFormat.Parquet,
        };
        var request = new ExportRequest(format, parsed.GetRequiredValue(_out))
        {
            Force = parsed.GetValue(_force),
            From = parsed.GetValue(_from) ?? SimTime.Zero,
            To = parsed.GetValue(_to) ?? SimTime.Never,
        };
        using var signals = new TerminationSignals(() => { });
        try
        {
            ExportResult result =
                new RunExporter(archive, run).ExportAsync(request, signals.Token).GetAwaiter().GetResult();
            foreach (ExportedFile file in result.Files)
            {
                terminal.Out.WriteLine($"{file.Path}  {Readable.Of(file.Rows, "row")}");
            }

            terminal.Error.WriteLines(result.Notes);
            return ExitCode.Done;
        }
        catch (OperationCanceledException) when (signals.Token.IsCancellationRequested)
        {
            terminal.Error.WriteLine("Interrupted: nothing was exported.");
            return ExitCode.Interrupted;
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            terminal.Error.WriteLine($"{request.Folder}: cannot be written ({OutputFile.Reason(e)})");
            return ExitCode.Failed;
        }
    }

    private int ExportTrace(RunArchive archive, PersistedRun run, ParseResult parsed)
    {
        string file = parsed.GetRequiredValue(_out);
        SimTime from = parsed.GetValue(_from) ?? SimTime.Zero, to = parsed.GetValue(_to) ?? SimTime.Never;
        string? objection = from > to ? $"cannot be made: nothing lies between {from} and {to}"
            : OutputFile.Objection(file, parsed.GetValue(_force));
        if (objection is not null)
        {
            terminal.Error.WriteLine($"{file}: {objection}");
            return ExitCode.Usage;
        }

        var trace = new RunTrace(new StoredHistory(archive, run));
        return OutputFile.WriteLong(
            terminal, file, (draft, interrupts) =>
            {
                using FileStream plain = File.Create(draft);
                using Stream? packed = file.EndsWith(".gz", StringComparison.OrdinalIgnoreCase)
                    ? new GZipStream(plain, CompressionLevel.Optimal)
                    : null;
                trace.Write(packed ?? plain, from, to, interrupts);
            },
            "written; open it in https://ui.perfetto.dev or chrome://tracing", "nothing was exported");
    }

    private int ExportTrajectories(RunArchive archive, PersistedRun run, TrajectoryFormat format, ParseResult parsed)
    {
        string path = parsed.GetRequiredValue(_out);
        if (!run.HasEnded)
        {
            terminal.Error.WriteLine($"Run {run.Record.Id} has not come to its end: its paths are those so far.");
        }

        return run.Gap is string gap
            ? throw new UsageException($"{path}: cannot be made: {gap}")
            : _trajectories.Write(
                new StoredHistory(archive, run), format, path, parsed.GetValue(_force),
                parsed.GetValue(_from) ?? SimTime.Zero, parsed.GetValue(_to) ?? SimTime.Never, parsed);
    }

    private int ExportRoutes(RunArchive archive, PersistedRun run, ParseResult parsed)
    {
        string file = parsed.GetRequiredValue(_out);
        string? objection = !RouteFile.IsSupported(file) ? $"a file of routes ends in {RouteFile.Endings}"
            : parsed.GetValue(_from) is not null || parsed.GetValue(_to) is not null
                ? "routes are written whole, without --from and --to"
            : run.Gap is string gap ? $"cannot be made: {gap}"
            : OutputFile.Objection(file, parsed.GetValue(_force));
        if (objection is not null)
        {
            terminal.Error.WriteLine($"{file}: {objection}");
            return ExitCode.Usage;
        }

        // Unlike the simulation of the run, its timeline says why a scenario cannot be loaded.
        _ = run.Timeline;
        var sheet = RouteSheet.Of(new StoredHistory(archive, run));
        RouteFile.Check(sheet, file);
        if (!run.HasEnded)
        {
            terminal.Error.WriteLine($"Run {run.Record.Id} has not come to its end: its routes are those so far.");
        }

        int vehicles = sheet.Vehicles.Count();
        string undone = sheet.Undone.Count == 0 ? "" : $", and {Readable.Of(sheet.Undone.Count, "order")} not done";
        return OutputFile.WriteLong(
            terminal, file, (draft, _) =>
            {
                using FileStream stream = File.Create(draft);
                RouteFile.Write(sheet, file, stream);
            },
            $"written, with the stops of {Readable.Of(vehicles, "vehicle")}{undone}", "nothing was exported");
    }
}
