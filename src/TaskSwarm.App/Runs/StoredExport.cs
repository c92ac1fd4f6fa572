using System.IO.Compression;
using System.Text;
using TaskSwarm.App.Output;
using TaskSwarm.Hosting;
using TaskSwarm.Hosting.Runs;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Reports.Export;
using TaskSwarm.Reports.Export.Routes;
using TaskSwarm.Reports.Export.Trajectories;
using TaskSwarm.Serving.Teams;
using TaskSwarm.Serving.Teams.Rules;

namespace TaskSwarm.App.Runs;

/// <summary>Writes a stored run to a file or a folder, and reports it. Each format returns the exit code.</summary>
internal sealed class StoredExport(
    Terminal terminal, RunArchive archive, PersistedRun run, string path, bool mayReplace)
{
    public int Tables(ExportFormat format, SimTime from, SimTime to) =>
        OutputFile.Interruptible(terminal, path, interrupts =>
        {
            var request = new ExportRequest(format, path) { Force = mayReplace, From = from, To = to };
            ExportResult result =
                new RunExporter(archive, run).ExportAsync(request, interrupts).GetAwaiter().GetResult();
            terminal.Out.WriteLines(result.Files.Select(file => $"{file.Path}  {Readable.Of(file.Rows, "row")}"));
            terminal.Error.WriteLines(result.Notes);
            return ExitCode.Done;
        });

    public int Trace(SimTime from, SimTime to)
    {
        Refuse(from > to ? $"--from {from} is after --to {to}" : OutputFile.Objection(path, mayReplace));
        var trace = new RunTrace(new StoredHistory(archive, run));
        const string Written = "written; open it in https://ui.perfetto.dev or chrome://tracing";
        return OutputFile.Export(terminal, path, Written, (plain, interrupts) =>
        {
            using Stream? packed = path.EndsWith(".gz", StringComparison.OrdinalIgnoreCase)
                ? new GZipStream(plain, CompressionLevel.Optimal)
                : null;
            trace.Write(packed ?? plain, from, to, interrupts);
        });
    }

    public int Routes(bool hasInterval)
    {
        if (!RouteFile.IsSupported(path))
        {
            Refuse($"expected a file that ends in {RouteFile.Endings}");
        }

        if (hasInterval)
        {
            Refuse("routes are exported whole; omit --from and --to");
        }

        Refuse(run.Gap ?? OutputFile.Objection(path, mayReplace));

        // Unlike the simulation of the run, its timeline says why a scenario cannot be loaded.
        _ = run.Timeline;
        var sheet = RouteSheet.Of(new StoredHistory(archive, run));
        RouteFile.Check(sheet, path);
        WarnIfUnfinished("routes");
        terminal.Error.WriteLines(sheet.Findings.Select(finding => "audit: " + finding));
        string undone = sheet.Undone.Count == 0 ? "" : $", and {Readable.Of(sheet.Undone.Count, "order")} not done";
        return OutputFile.Export(
            terminal, path, $"written, with the stops of {Readable.Of(sheet.Vehicles.Count(), "vehicle")}{undone}",
            (stream, _) => RouteFile.Write(sheet, path, stream));
    }

    public int Rule(bool hasInterval)
    {
        Refuse(hasInterval ? "a rule has no times; omit --from and --to" : OutputFile.Objection(path, mayReplace));

        // This throws with the reason if the scenario cannot be loaded.
        _ = run.Timeline;
        TeamBaselines? team = (RunFacts.Of(run).Simulation.Facts as TeamFacts)?.Baselines;
        string? lack = team is null ? "it is no run on the outcomes of models" : team.LackOfRule;
        Refuse(lack is null ? null : $"run {run.Record.Id} has no rule: {lack}");
        return OutputFile.Export(
            terminal, path, "written", (stream, _) => stream.Write(Encoding.UTF8.GetBytes(team!.RuleText)));
    }

    public int Trajectories(TrajectoryFormat format, TrajectoryRequest request)
    {
        WarnIfUnfinished("paths");
        Refuse(run.Gap);
        var set = TrajectorySet.Of(new StoredHistory(archive, run), request);
        terminal.Error.WriteLines(format.Check(set, path));
        string written =
            $"written, with {Readable.Of(set.Agents.Count, "path")} of {Readable.Time(set.Millis / 1000.0)}";
        if (!format.IsOneFile(path))
        {
            return WriteFolder(set, format, written);
        }

        OutputFile.Require(path, mayReplace);
        return OutputFile.Export(
            terminal, path, written, (stream, interrupts) => format.Write(set, path, stream, interrupts));
    }

    private int WriteFolder(TrajectorySet set, TrajectoryFormat format, string written)
    {
        (string Path, FlightPath Agent)[] files =
            [.. format.FilesOf(set).Select(f => (Path.Combine(path, f.Name), f.Agent))];
        if (File.Exists(path))
        {
            Refuse("is a file; expected a folder or a .zip");
        }

        if (!mayReplace && files.Any(file => File.Exists(file.Path)))
        {
            Refuse("already contains these files; use --force to overwrite them");
        }

        try
        {
            Directory.CreateDirectory(path);
            foreach ((string file, FlightPath agent) in files)
            {
                if (OutputFile.WriteStream(file, stream => format.WriteAgent!(set, agent, stream)) is string reason)
                {
                    return OutputFile.Report(terminal, path, reason);
                }
            }

            // A show is all tables of its folder, so one of an earlier export would fly along.
            int others = Directory.GetFiles(path, "*" + format.Ending).Length - files.Length;
            string older = others > 0 ? $"; it also has {Readable.Of(others, "older file")}" : "";
            return OutputFile.Report(terminal, path, reason: null, written + older);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException or ArgumentException)
        {
            return OutputFile.Report(terminal, path, Readable.FileError(e));
        }
    }

    private void WarnIfUnfinished(string what)
    {
        if (!run.HasEnded)
        {
            terminal.Error.WriteLine($"Run {run.Record.Id} has not finished; exporting its {what} so far.");
        }
    }

    private void Refuse(string? objection)
    {
        if (objection is not null)
        {
            throw new UsageException($"{path}: {objection}");
        }
    }
}
