using System.IO.Compression;
using System.Text;
using Microsoft.AspNetCore.Http;
using TaskSwarm.Hosting.Runs;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Reports.Export.Routes;
using TaskSwarm.Reports.Export.Trajectories;
using TaskSwarm.Scenarios.Import;
using TaskSwarm.Scenarios.Import.Mappings;

namespace TaskSwarm.Web;

/// <summary>A file that the page offers: what it is, and what follows the name of the run in its own. Without
/// a dash, that is the whole name.</summary>
internal sealed record RunDownload(string Title, string Ending);

/// <summary>The files of a run that its user takes away, as <c>export</c> writes them.</summary>
internal sealed class RunDownloads(RunArchive archive, PersistedRun run)
{
    public IEnumerable<RunDownload> Offered => All().Select(one => one.Offer);

    /// <exception cref="RequestException">The run has no such file.</exception>
    public byte[] Write(string? ending)
    {
        Action<Stream> write = All().FirstOrDefault(one => one.Offer.Ending == ending).Write
            ?? throw new RequestException(StatusCodes.Status404NotFound, "The run has no such file.");
        using var stream = new MemoryStream();
        write(stream);
        return stream.ToArray();
    }

    private IEnumerable<(RunDownload Offer, Action<Stream> Write)> All()
    {
        bool isWhole = run is { HasEnded: true, HasEvents: true };
        if (isWhole && run.Simulation.CreateReaders().OfType<IRouteSource>().Any())
        {
            yield return Routes("route sheets for Excel", "-routes.xlsx");
            yield return Routes("route sheets as CSV", "-routes.csv");
            yield return Routes("route sheets to print", "-routes.html");
        }

        if (isWhole && run.Record.Kind == "formation-flight")
        {
            yield return Paths("paths for Skybrush", "skybrush");
            if (run.Simulation.Map is not null)
            {
                yield return Paths("flight plans for QGroundControl", "qgc");
            }
        }

        if (TableMappings.In(run.Description.Scenarios[^1].Companions).Text is { Length: > 0 } text)
        {
            byte[] mapping = Encoding.UTF8.GetBytes(MappingFile.Introduction + text);
            yield return (new RunDownload("mapping", "mapping.yaml"), stream => stream.Write(mapping));
        }
    }

    private (RunDownload, Action<Stream>) Routes(string title, string ending) =>
        (new(title, ending), stream => RouteFile.Write(RouteSheet.Of(new StoredHistory(archive, run)), ending, stream));

    private (RunDownload, Action<Stream>) Paths(string title, string name)
    {
        string ending = $"-{name}.zip";
        return (new(title, ending), Write);

        void Write(Stream stream)
        {
            TrajectoryFormat format = TrajectoryFormat.All.Single(known => known.Name == name);
            var set = TrajectorySet.Of(new StoredHistory(archive, run), new(SimTime.Zero, SimTime.Never));
            IReadOnlyList<string> notes = format.Check(set, ending);
            format.Write(set, ending, stream, CancellationToken.None);

            // A pilot must know what the format loses, and a download has no terminal to say it.
            if (notes.Count > 0)
            {
                using var zip = new ZipArchive(stream, ZipArchiveMode.Update, leaveOpen: true);
                using var readme = new StreamWriter(zip.CreateEntry("README.txt").Open());
                readme.WriteLine(string.Join(Environment.NewLine, notes));
            }
        }
    }
}
