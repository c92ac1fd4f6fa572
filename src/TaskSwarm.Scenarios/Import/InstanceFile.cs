using System.ComponentModel;
using System.Text;
using TaskSwarm.Scenarios.Format;
using static System.FormattableString;

namespace TaskSwarm.Scenarios.Import;

/// <summary>Reads users' files, compressed (<see cref="PackedFile"/>) or not, in any usual encoding
/// (<see cref="TextBytes"/>).</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public static class InstanceFile
{
    /// <summary>A byte of text takes at least three in memory: itself, and its character.</summary>
    private const int BytesInMemory = 3;

    /// <summary>The start of a file that tells its format and its encoding.</summary>
    private const int HeadBytes = 1 << 16;

    /// <summary>The bytes that the process may use.</summary>
    private static long Memory => GC.GetGCMemoryInfo().TotalAvailableMemoryBytes;

    /// <summary>The text of a file, uncompressed; null and an error if it is unreadable or too large.</summary>
    public static string? ReadText(string path, out Problem? error, int most = ScenarioLimits.FileBytes) =>
        ReadText(path, null, out error, most);

    /// <summary>The text of a file, uncompressed; null and an error if it is unreadable or too large.</summary>
    /// <param name="path">The file.</param>
    /// <param name="notes">Receives a sentence if the encoding is a guess; null to drop it.</param>
    /// <param name="error">Why it cannot be read.</param>
    /// <param name="most">Most bytes, uncompressed.</param>
    public static string? ReadText(
        string path, ICollection<string>? notes, out Problem? error, int most = ScenarioLimits.FileBytes) =>
        ReadText(path, "an instance file", notes, most, out error);

    /// <summary>The bytes of a file, uncompressed, or of the only file of a <c>.zip</c>; null and an error if it is
    /// unreadable or too large.</summary>
    public static byte[]? ReadContent(string path, out Problem? error, int most = ScenarioLimits.FileBytes) =>
        Read(path, "an instance file", most, unzips: true, out error);

    /// <summary>The same as <see cref="ReadContent"/> for readers that look into archives themselves.</summary>
    public static byte[]? ReadBytes(string path, out Problem? error, int most = ScenarioLimits.FileBytes) =>
        Read(path, "an instance file", most, unzips: false, out error);

    /// <summary>Checks a regular file that is too large to be held, and returns what opens its text; null and an error
    /// if it is unreadable or has more than <paramref name="most"/> bytes. Its start decides its encoding.</summary>
    public static Func<TextReader>? OpenText(string path, out Problem? error, int most)
    {
        try
        {
            error = PackedFile.HasAtMost(path, most) ? null : TooLarge(path, most);
            Encoding encoding = TextBytes.EncodingOfStart(PackedFile.Head(path, HeadBytes));
            return error is null ? () => PackedFile.OpenText(path, encoding) : null;
        }
        catch (Exception e) when (PackedFile.IsUnreadable(e))
        {
            error = Unreadable(path, "an instance file", e);
            return null;
        }
    }

    internal static Problem TooLargeForMemory(string path) => new(
        new SourcePlace(path, 0, 0), "file", Invariant($"more than fits into {Memory >> 20} MB of memory"),
        "a smaller file", "leave out rows or long columns, or give the process more memory");

    internal static string? ReadText(string path, string what, ICollection<string>? notes, int most, out Problem? error)
    {
        byte[]? bytes = Read(path, what, most, unzips: true, out error);
        error ??= FileFormat.OfBinary(bytes)?.InsteadOf(what, path);
        return error is null ? TextBytes.Decode(bytes, path, notes) : null;
    }

    private static byte[]? Read(string path, string what, int most, bool unzips, out Problem? error)
    {
        ArgumentNullException.ThrowIfNull(path);
        try
        {
            int room = unzips ? (int)Math.Min(most, Memory / BytesInMemory) : most;
            if (PackedFile.ReadAll(path, room, unzips) is { } bytes)
            {
                error = null;
                return bytes;
            }

            error = room < most ? TooLargeForMemory(path) : TooLarge(path, most);
        }
        catch (Exception e) when (PackedFile.IsUnreadable(e) || e is NotSupportedException)
        {
            error = Unreadable(path, what, e);
        }

        return null;
    }

    private static Problem TooLarge(string path, int most)
    {
        FileFormat? format = FileFormat.OfFile(path) is { Importer: not null } instance
            ? instance
            : FileFormat.OfBinary(PackedFile.HeadOrNothing(path, HeadBytes));
        return new Problem(
            new SourcePlace(path, 0, 0), "file", format is null ? "more" : $"more, in {format.Name}",
            Invariant($"at most {most} bytes of text"), WindowsPath.HintOn(path));
    }

    private static Problem Unreadable(string path, string what, Exception e)
    {
        (string found, string expected) = e switch
        {
            FileNotFoundException or DirectoryNotFoundException => ("no such file", $"the path of {what}"),
            InvalidDataException { InnerException: null } => (e.Message, "one file in it: unpack the one to read"),
            InvalidDataException => (e.Message, $"a complete {(PackedFile.IsZip(path) ? "zip" : "gzip")} file"),
            IOException => ($"a read error ({e.Message})", "a readable file"),
            _ => ("something that cannot be read", "a readable file"),
        };
        return new Problem(new SourcePlace(path, 0, 0), "file", found, expected, WindowsPath.HintOn(path));
    }

    /// <summary>The name of an instance: its file name without folders and extensions.</summary>
    public static string NameOf(string file)
    {
        ArgumentNullException.ThrowIfNull(file);
        string name = Path.GetFileName(file);
        int dot = name.IndexOf('.', StringComparison.Ordinal);
        return dot > 0 ? name[..dot] : name;
    }
}

/// <summary>Size limits, checked before memory is allocated.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public static class InstanceLimits
{
    /// <summary>Nodes of an instance, including the depot.</summary>
    public const int MaxNodes = 20_001;

    /// <summary>Vehicles of an instance.</summary>
    public const int MaxVehicles = 10_000;

    /// <summary>Largest absolute value in a file: with it, no time or length can overflow.</summary>
    public const double MaxNumber = 10_000_000;

    /// <summary>Maximum number of listed errors; reading stops there.</summary>
    public const int MaxErrors = 50;
}
