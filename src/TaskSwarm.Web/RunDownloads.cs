using System.IO.Compression;
using System.Text;
using Microsoft.AspNetCore.Http;
using TaskSwarm.Hosting.Runs;
using TaskSwarm.Reports.Export;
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
        var exporter = new KindExporter(archive, run);
        foreach (ExportOffer offer in exporter.Offers())
        {
            string name = $"-{offer.Format}{offer.Ending}";
            yield return (new(offer.Title, name), stream => Write(exporter.Prepare(offer.Format, name), name, stream));
        }

        if (TableMappings.In(run.Description.Scenarios[^1].Companions).Text is { Length: > 0 } text)
        {
            byte[] mapping = Encoding.UTF8.GetBytes(MappingFile.Introduction + text);
            yield return (new RunDownload("mapping", "mapping.yaml"), stream => stream.Write(mapping));
        }
    }

    private static void Write(PreparedExport export, string name, Stream stream)
    {
        export.Write(stream, CancellationToken.None);

        // A pilot must know what the format loses, and a download has no terminal to say it.
        if (export.Notes.Count > 0 && name.EndsWith(".zip", StringComparison.Ordinal))
        {
            using var zip = new ZipArchive(stream, ZipArchiveMode.Update, leaveOpen: true);
            using var readme = new StreamWriter(zip.CreateEntry("README.txt").Open());
            readme.WriteLine(string.Join(Environment.NewLine, export.Notes));
        }
    }
}
