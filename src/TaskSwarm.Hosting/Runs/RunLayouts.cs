using System.Collections.Concurrent;
using System.IO.Compression;
using System.Reflection;
using System.Text;
using TaskSwarm.Kernel.Codec;

namespace TaskSwarm.Hosting.Runs;

/// <summary>How stored runs are laid out. The store keeps each layout once, compressed, under its id.</summary>
internal static class RunLayouts
{
    private static readonly ConcurrentDictionary<Assembly, StoredLayout> Windows = new();
    private static readonly ConcurrentDictionary<Assembly, StoredLayout> Snapshots = new();
    private static readonly Assembly Own = typeof(RunLayouts).Assembly;

    /// <summary>The layout of the first released version, commit <c>edeebfbd</c>, whose runs do not name
    /// theirs.</summary>
    public static StoredLayout First => field ??= StoredLayout.Parse(Own.ReadText("FirstLayout.txt"));

    /// <summary>Whether a run that names no layout in the store can be one of the first released version. Older
    /// programs laid their events out otherwise.</summary>
    /// <param name="kind">The run's kind.</param>
    /// <param name="hash">The hash of its event and message types that the run names instead. It is known for the kinds
    /// of that version only.</param>
    public static bool MayBeFirst(string kind, string hash) =>
        Own.ReadText("FirstHashes.txt").Split('\n', StringSplitOptions.TrimEntries)
            .Select(line => line.Split(' ')).All(known => known[0] != kind || known[1] == hash);

    /// <summary>This program's layout of windows and endings.</summary>
    public static StoredLayout OfWindows(Assembly kind) =>
        Windows.GetOrAdd(kind, static k => StoredLayout.OfRecords(k, typeof(EndingData)));

    /// <summary>This program's layout of snapshots.</summary>
    public static StoredLayout OfSnapshots(Assembly kind) =>
        Snapshots.GetOrAdd(kind, static k => StoredLayout.OfState(k));

    /// <summary>Compresses a layout for the store.</summary>
    public static ReadOnlyMemory<byte> Pack(StoredLayout layout)
    {
        using var packed = new MemoryStream();
        using (var brotli = new BrotliStream(packed, CompressionLevel.Optimal))
        {
            brotli.Write(Encoding.UTF8.GetBytes(layout.ToString()));
        }

        return packed.ToArray();
    }

    /// <summary>Reads what <see cref="Pack"/> wrote.</summary>
    /// <exception cref="InvalidDataException">The bytes are damaged.</exception>
    /// <exception cref="FormatException">The text is no layout.</exception>
    public static StoredLayout Unpack(ReadOnlyMemory<byte> packed)
    {
        using var brotli = new BrotliStream(new MemoryStream(packed.ToArray()), CompressionMode.Decompress);
        return StoredLayout.Parse(new StreamReader(brotli).ReadToEnd());
    }
}

internal static class EmbeddedFiles
{
    /// <summary>An embedded text with line feeds, whatever line ends its source had. Browsers, too, read a script so
    /// before they compare its hash.</summary>
    public static string ReadText(this Assembly assembly, string name)
    {
        using var text = new StreamReader(assembly.GetManifestResourceStream(name)
            ?? throw new InvalidOperationException($"The program has no resource {name}."));

        // ReplaceLineEndings would also change the form feeds and Unicode separators in a script's strings.
        return text.ReadToEnd().Replace("\r\n", "\n", StringComparison.Ordinal);
    }
}
