using System.Collections.Concurrent;
using System.IO.Compression;
using System.Security.Cryptography;
using System.Text;
using TaskSwarm.Kernel;
using TaskSwarm.Scenarios.Format;
using TaskSwarm.Scenarios.Import;

namespace TaskSwarm.Scenarios.Data;

/// <summary>A file of other people that a shipped scenario or a benchmark uses, and that TaskSwarm does not contain. It
/// is known by its checksum, so every copy gives the same run.</summary>
/// <param name="Name">Its name on the command line.</param>
/// <param name="Credit">What it is, who made it, and its licence.</param>
/// <param name="FileNames">The names that copies have, without <c>.gz</c>; it is installed under the first.</param>
/// <param name="Sha256">See <see cref="ChecksumOf"/>.</param>
/// <param name="Sources">Where to download it, in order of preference: the URL of the file or of a zip archive that
/// holds it, or <c>npm:PACKAGE@VERSION</c>.</param>
internal sealed record PublicData(
    string Name, string Credit, IReadOnlyList<string> FileNames, string Sha256, IReadOnlyList<string> Sources)
{
    /// <summary>Most bytes of a file or archive: ten times the largest.</summary>
    public const int MaxBytes = 32 << 20;

    private static readonly ConcurrentDictionary<string, byte[]> Found = new(StringComparer.Ordinal);

    private static readonly EnumerationOptions Everywhere = new()
    {
        RecurseSubdirectories = true,
        MaxRecursionDepth = 8,
    };

    /// <summary>What a scenario writes for it in place of a file.</summary>
    public string Reference => "dataset:" + Name;

    /// <summary>The released scenario that named it by a path, and that path; null if there is none.</summary>
    public (string Scenario, string Path)? Former { get; init; }

    /// <summary>The importer that makes lists of a scenario from it; null if there is none.</summary>
    public string? Format { get; init; }

    /// <summary>How many lines from the start of the makers' file it consists of; null for all.</summary>
    public int? Lines { get; init; }

    public bool IsBinary { get; init; }

    public string InstalledPath => Path.Combine(DataSetFolders.Root, Name, FileNames[0]);

    /// <summary>Its content: installed, or else in <see cref="DataSetFolders.From"/>; null if it is in neither.
    /// </summary>
    public byte[]? Open()
    {
        if (!Found.TryGetValue(InstalledPath, out byte[]? content)
            && (content = FindIn(InstalledPath) ?? (DataSetFolders.From is string from ? FindIn(from) : null))
                is not null)
        {
            Found[InstalledPath] = content;
        }

        return content;
    }

    /// <summary>The problem of a scenario that needs it while it is missing.</summary>
    public Problem Missing(SourcePlace place, string field) => new(
        place, field, $"no copy of the data set {Name}",
        $"an installed data set: taskswarm data get {Name}")
    {
        MissingDataSet = Name,
    };

    /// <summary>Its content from a file, or from a folder at any depth; null if none there has its checksum.</summary>
    /// <param name="place">The file, which may be compressed or a zip archive, or the folder.</param>
    /// <param name="others">Receives the files that have its name but another content.</param>
    public byte[]? FindIn(string place, ICollection<string>? others = null)
    {
        IEnumerable<string> files = [];
        if (File.Exists(place))
        {
            files = [place];
        }
        else if (Directory.Exists(place))
        {
            files = Directory.EnumerateFiles(place, "*", Everywhere).Where(MayHoldIt);
        }

        foreach (string file in files)
        {
            if (InstanceFile.ReadBytes(file, out _, MaxBytes) is { } bytes && Extract(bytes) is { } content)
            {
                return content;
            }

            others?.Add(file);
        }

        return null;
    }

    /// <summary>Its content from the bytes of a copy, or of a zip archive with one; null if they have another checksum.
    /// </summary>
    public byte[]? Extract(byte[] file)
    {
        if (file is not [(byte)'P', (byte)'K', 3, 4, ..])
        {
            return Verified(file);
        }

        try
        {
            using var zip = new ZipArchive(new MemoryStream(file));
            return zip.Entries.Where(entry => HasItsName(entry.Name) && entry.Length <= MaxBytes)
                .Select(entry => Verified(PackedFile.ContentOf(entry))).FirstOrDefault(content => content is not null);
        }
        catch (Exception e) when (e is InvalidDataException or IOException or NotSupportedException)
        {
            return null;
        }
    }

    /// <summary>The SHA-256 of a file. Copies of a text differ in line ends, blanks and comments, so it counts by its
    /// words: separated by one space, each line ended by a line feed, without empty lines and those that begin with #.
    /// </summary>
    public string ChecksumOf(byte[] content) => Convert.ToHexStringLower(SHA256.HashData(IsBinary
        ? content
        : Encoding.UTF8.GetBytes(string.Concat(
            LinesOf(content).Select(line => line.Split([' ', '\t'], StringSplitOptions.RemoveEmptyEntries))
                .Where(words => words is [[not '#', ..], ..]).Select(words => string.Join(' ', words) + "\n")))));

    private static string[] LinesOf(byte[] text) =>
        TextBytes.Decode(text).Split(["\r\n", "\n", "\r"], StringSplitOptions.None);

    private byte[]? Verified(byte[] file)
    {
        byte[] content = Lines is int count
            ? Encoding.UTF8.GetBytes(string.Concat(LinesOf(file).Take(count).Select(line => line + "\n")))
            : file;
        return ChecksumOf(content) == Sha256 ? content : null;
    }

    private bool HasItsName(string name) => FileNames.Contains(name, StringComparer.OrdinalIgnoreCase);

    private bool MayHoldIt(string path) => Path.GetFileName(path) is var name
        && (HasItsName(name.EndsWith(".gz", StringComparison.Ordinal) ? name[..^3] : name)
            || Sources.Any(source => source.EndsWith("/" + name, StringComparison.Ordinal)));
}
