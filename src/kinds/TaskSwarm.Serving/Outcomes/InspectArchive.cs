using System.Text.Json;
using SharpCompress.Archives;
using SharpCompress.Archives.Zip;
using TaskSwarm.Scenarios.Import;

namespace TaskSwarm.Serving.Outcomes;

/// <summary>An <c>.eval</c> file of Inspect: a zip archive, packed by deflate or zstd, with a header and a file for
/// each sample.</summary>
internal static class InspectArchive
{
    /// <summary>The most that one of its files unpacks to, and all of them, bytes.</summary>
    private const long MaxEntry = 500_000_000, MaxTotal = 50_000_000_000;

    /// <summary>These make up most of a sample, and are not read.</summary>
    private static readonly string[] Transcripts = ["messages", "events", "events_data", "attachments", "store"];

    public static bool Matches(string path) => path.EndsWith(".eval", StringComparison.OrdinalIgnoreCase);

    /// <summary>The log as Inspect would write it in JSON.</summary>
    /// <exception cref="InputException">It cannot be read.</exception>
    public static byte[] ToJson(string path, bool withSamples)
    {
        try
        {
            using FileStream file = File.OpenRead(path);
            using IArchive zip = ZipArchive.OpenArchive(file);

            // A file that is written again is added under the same name.
            IArchiveEntry[] entries =
                [.. zip.Entries.Where(one => !one.IsDirectory).Reverse().DistinctBy(one => one.Key).Reverse()];
            if (entries.Any(entry => entry.Size is < 0 or > MaxEntry) || entries.Sum(entry => entry.Size) > MaxTotal)
            {
                throw new InputException(path, "too large a log", "at most 50 GB unpacked, and 500 MB for a sample");
            }

            // A run that was killed has only its journal.
            IArchiveEntry header = Array.Find(entries, entry => entry.Key == "header.json")
                ?? Array.Find(entries, entry => entry.Key == "_journal/start.json")
                ?? throw new InputException(path, "an archive without header.json", "a log of Inspect");
            return Join(
                header, entries.Where(one => withSamples && one.Key!.StartsWith("samples/", StringComparison.Ordinal)));
        }
        catch (Exception e) when (e is not InputException)
        {
            // Each decompressor has exceptions of its own.
            string found =
                File.Exists(path) ? $"a file that cannot be unpacked ({e.Message.TrimEnd('.')})" : "no such file";
            throw new InputException(path, found, "a whole log of Inspect");
        }
    }

    private static byte[] Join(IArchiveEntry header, IEnumerable<IArchiveEntry> samples)
    {
        using var log = new MemoryStream();
        using (var json = new Utf8JsonWriter(log))
        {
            json.WriteStartObject();
            CopyFields(header, json);
            json.WriteStartArray("samples");
            foreach (IArchiveEntry sample in samples)
            {
                json.WriteStartObject();
                CopyFields(sample, json);
                json.WriteEndObject();
            }

            json.WriteEndArray();
            json.WriteEndObject();
        }

        return log.ToArray();
    }

    private static void CopyFields(IArchiveEntry entry, Utf8JsonWriter json)
    {
        byte[] content = new byte[entry.Size];
        using Stream stream = entry.OpenEntryStream();
        stream.ReadExactly(content);
        foreach (JsonProperty field in PythonJson.Parse(content).SelectMany(EvaluationLog.FieldsOf)
            .Where(field => !Transcripts.Contains(field.Name)))
        {
            field.WriteTo(json);
        }
    }
}
