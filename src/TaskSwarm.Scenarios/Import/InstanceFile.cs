using System.Buffers.Binary;
using System.IO.Compression;
using TaskSwarm.Scenarios.Format;
using static System.FormattableString;

namespace TaskSwarm.Scenarios.Import;

/// <summary>Reads the text of instance files, compressed (<c>.gz</c>) or not.</summary>
public static class InstanceFile
{
    /// <summary>The text of a file, uncompressed; null and an error if it is unreadable or too large.</summary>
    public static string? ReadText(string path, out Problem? error, int most = ScenarioLimits.FileBytes) =>
        ReadBytes(path, out error, most) is { } bytes ? TextBytes.Decode(bytes) : null;

    /// <summary>The bytes of a file, uncompressed; null and an error if it is unreadable or too large.</summary>
    public static byte[]? ReadBytes(string path, out Problem? error, int most = ScenarioLimits.FileBytes)
    {
        ArgumentNullException.ThrowIfNull(path);
        string found, expected;
        try
        {
            using var file = File.OpenRead(path);
            var isPacked = path.EndsWith(".gz", StringComparison.OrdinalIgnoreCase);
            bool isTooLong = isPacked && UnpacksToMore(file, most);
            using Stream content = isPacked ? new GZipStream(file, CompressionMode.Decompress, leaveOpen: true) : file;
            if (!isTooLong && ScenarioFile.ReadBytes(content, most) is { } bytes)
            {
                // A truncated file uncompresses without an error, and would silently lose its last customers.
                error = null;
                return !isPacked || StatedLength(file) == bytes.Length ? bytes : throw new InvalidDataException(path);
            }
            (found, expected) = ("more", Invariant($"at most {most} bytes of text"));
        }
        catch (Exception e) when (e is FileNotFoundException or DirectoryNotFoundException)
        {
            (found, expected) = ("no such file", "the path of an instance file");
        }
        catch (InvalidDataException)
        {
            (found, expected) = ("damaged gzip data", "a complete gzip file");
        }
        catch (IOException e)
        {
            (found, expected) = ($"a read error ({e.Message})", "a readable file");
        }
        catch (Exception e) when (e is UnauthorizedAccessException or NotSupportedException or ArgumentException)
        {
            (found, expected) = ("something that cannot be read", "a readable file");
        }
        error = new Problem(new SourcePlace(path, 0, 0), "file", found, expected);
        return null;
    }

    /// <summary>The name of an instance: its file name without folders and extensions.</summary>
    public static string NameOf(string file)
    {
        ArgumentNullException.ThrowIfNull(file);
        var name = Path.GetFileName(file);
        var dot = name.IndexOf('.', StringComparison.Ordinal);
        return dot > 0 ? name[..dot] : name;
    }

    /// <summary>Whether a compressed file that states too many bytes has them, and is not merely damaged. They are
    /// counted, not kept. Leaves the file at its start.</summary>
    private static bool UnpacksToMore(FileStream packed, int most)
    {
        if (!packed.CanSeek)
        {
            return false;
        }

        long length = 0;
        if (StatedLength(packed) > most)
        {
            packed.Position = 0;
            using var content = new GZipStream(packed, CompressionMode.Decompress, leaveOpen: true);
            var chunk = new byte[65536];
            while (length <= most && content.Read(chunk) is int read and > 0)
            {
                length += read;
            }
        }

        packed.Position = 0;
        return length > most;
    }

    /// <summary>The length of the data that a compressed file states at its end (RFC 1952, ISIZE); -1 if it is too
    /// short for that.</summary>
    private static long StatedLength(FileStream packed)
    {
        if (packed.Length < sizeof(uint))
        {
            return -1;
        }

        Span<byte> size = stackalloc byte[sizeof(uint)];
        packed.Seek(-sizeof(uint), SeekOrigin.End);
        packed.ReadExactly(size);
        return BinaryPrimitives.ReadUInt32LittleEndian(size);
    }
}

/// <summary>Size limits, checked before memory is allocated.</summary>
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
