using System.Buffers.Binary;
using System.ComponentModel;
using System.IO.Compression;
using System.Text;
using TaskSwarm.Kernel;
using TaskSwarm.Scenarios.Format;
using static System.FormattableString;

namespace TaskSwarm.Scenarios.Import;

/// <summary>Opens files that may be compressed: gzip, or a <c>.zip</c> with one file.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public static class PackedFile
{
    private const string Gzip = ".gz";
    private const int NamesShown = 3;

    /// <summary>The name of what a file holds: its own without <c>.gz</c>, or that of the only file of a <c>.zip</c>.
    /// Throws no exception.</summary>
    public static string InnerName(string path)
    {
        ArgumentNullException.ThrowIfNull(path);
        try
        {
            using FileStream? file = IsZip(path) && new FileInfo(path).Length > 0 ? Open(path) : null;
            using ZipArchive? zip = file is null ? null : new ZipArchive(file);
            if (zip is not null && FilesOf(zip) is [var only])
            {
                return only.Name;
            }

            return path.EndsWith(Gzip, StringComparison.OrdinalIgnoreCase) ? path[..^Gzip.Length] : path;
        }
        catch (Exception e) when (IsUnreadable(e))
        {
            // Reading the file reports the cause.
            return path;
        }
    }

    /// <summary>Whether a path within an archive or folder is hidden, or metadata of macOS.</summary>
    public static bool IsHidden(string path) =>
        path.Split('/', '\\').Any(part => part is "__MACOSX" or (['.', _, ..] and not ".."));

    /// <summary>Reads the uncompressed content of a file as a stream.</summary>
    /// <param name="path">The file.</param>
    /// <param name="read">Reads the stream, which is closed afterwards.</param>
    /// <exception cref="InvalidDataException">The archive is damaged or has several files; the message is a noun
    /// phrase.</exception>
    /// <exception cref="IOException">The file cannot be read.</exception>
    public static T Read<T>(string path, Func<Stream, T> read)
    {
        ArgumentNullException.ThrowIfNull(read);
        using FileStream file = Open(path);
        using Stream content = ContentOf(file, path);
        return read(content);
    }

    /// <summary>Opens the uncompressed text of a regular file.</summary>
    /// <inheritdoc cref="Read" path="/exception"/>
    internal static TextReader OpenText(string path, Encoding encoding)
    {
        FileStream file = Open(path);
        return new FileReader(file, ContentOf(file, path), encoding);
    }

    /// <summary>Whether the uncompressed content of a regular file has at most so many bytes. Keeps none of them.
    /// </summary>
    /// <inheritdoc cref="Read" path="/exception"/>
    internal static bool HasAtMost(string path, int max)
    {
        using FileStream file = Open(path);
        using Stream content = ContentOf(file, path);
        if (content == file)
        {
            return file.Length <= max;
        }

        return Unpacking(IsZip(path) ? "zip" : "gzip", () =>
        {
            long length = Copy(content, Stream.Null, max + 1L);
            return length > max || IsZip(path) || IsWhole(file, length)
                ? length <= max
                : throw new EndOfStreamException();
        });
    }

    /// <summary>The first bytes of the uncompressed content of a regular file, up to a number.</summary>
    /// <inheritdoc cref="Read" path="/exception"/>
    public static byte[] Head(string path, int length) => Read(path, content =>
    {
        // The length is often a limit of megabytes, and the file a page of text.
        long known = content is FileStream { CanSeek: true, Length: > 0 } ? content.Length : length;
        byte[] head = new byte[Math.Min(length, known)];
        return head[..content.ReadAtLeast(head, head.Length, throwOnEndOfStream: false)];
    });

    /// <summary>The same as <see cref="Head"/>; empty for a pipe, and for a file that cannot be read.</summary>
    public static byte[] HeadOrNothing(string path, int length)
    {
        try
        {
            return (File.ResolveLinkTarget(path, true) ?? new FileInfo(path)) is FileInfo { Exists: true, Length: > 0 }
                ? Head(path, length)
                : [];
        }
        catch (Exception e) when (IsUnreadable(e))
        {
            return [];
        }
    }

    /// <summary>The uncompressed content of a file; null if it has more than a number of bytes.</summary>
    /// <param name="path">The file.</param>
    /// <param name="max">The most bytes.</param>
    /// <param name="unzips">Whether a <c>.zip</c> stands for its only file, not for itself.</param>
    /// <inheritdoc cref="Read" path="/exception"/>
    internal static byte[]? ReadAll(string path, int max, bool unzips)
    {
        using FileStream file = Open(path);
        if (unzips && IsZip(path))
        {
            using ZipArchive zip = Unpacking("zip", () => new ZipArchive(file));
            ZipArchiveEntry entry = OnlyFileOf(zip);
            return (ulong)entry.Length > (ulong)max ? null : Unpacking("zip", () => ContentOf(entry));
        }

        return IsGzip(file) ? Unpacking("gzip", () => Gunzip(file, max)) : ToEnd(file, max);
    }

    internal static bool IsZip(string path) => path.EndsWith(".zip", StringComparison.OrdinalIgnoreCase);

    internal static bool IsUnreadable(Exception e) =>
        e is IOException or InvalidDataException or UnauthorizedAccessException or ArgumentException;

    /// <summary>Also opens a file that another program may write, as Excel on Windows does with all that it shows.
    /// </summary>
    private static FileStream Open(string path) =>
        new(path, FileMode.Open, FileAccess.Read, FileShare.ReadWrite | FileShare.Delete);

    /// <summary>An archive that is only read holds nothing but its file.</summary>
    private static Stream ContentOf(FileStream file, string path)
    {
        if (IsZip(path))
        {
            return Unpacking("zip", OnlyFileOf(Unpacking("zip", () => new ZipArchive(file))).Open);
        }

        return IsGzip(file) ? new GZipStream(file, CompressionMode.Decompress) : file;
    }

    /// <summary>Checks the magic number, since browsers unpack a download and keep its name.</summary>
    private static bool IsGzip(FileStream file)
    {
        if (!file.CanSeek || file.Length < 2)
        {
            return file.Name.EndsWith(Gzip, StringComparison.OrdinalIgnoreCase);
        }

        bool hasMagic = file.ReadByte() == 0x1F && file.ReadByte() == 0x8B;
        file.Position = 0;
        return hasMagic;
    }

    private static ZipArchiveEntry[] FilesOf(ZipArchive zip) =>
        [.. zip.Entries.Where(entry => entry.Name.Length > 0 && !IsHidden(entry.FullName))];

    private static ZipArchiveEntry OnlyFileOf(ZipArchive zip) => Unpacking("zip", () => FilesOf(zip)) switch
    {
        [{ IsEncrypted: true }] => throw new InvalidDataException("a zip archive with a password"),
        [var only] => only,
        [] => throw new InvalidDataException("an empty zip archive"),
        var files => throw new InvalidDataException(Invariant($"a zip archive of {files.Length} files (")
            + Listing.Some(files.Select(file => ScalarNode.Shorten(file.FullName)), NamesShown) + ")"),
    };

    private static T Unpacking<T>(string format, Func<T> unpack)
    {
        try
        {
            return unpack();
        }
        catch (Exception e) when (e is InvalidDataException or EndOfStreamException or NotSupportedException)
        {
            throw new InvalidDataException($"damaged {format} data", e);
        }
    }

    /// <summary>The unpacked content of a file in a zip archive.</summary>
    public static byte[] ContentOf(ZipArchiveEntry entry)
    {
        byte[] content = new byte[entry.Length];
        using Stream stream = entry.Open();
        stream.ReadExactly(content);
        return content;
    }

    private static byte[]? Gunzip(FileStream packed, int max)
    {
        if (packed.CanSeek && UnpacksToMore(packed, max))
        {
            return null;
        }

        using var content = new GZipStream(packed, CompressionMode.Decompress, leaveOpen: true);
        byte[]? bytes = ToEnd(content, max);
        return bytes is null || !packed.CanSeek || IsWhole(packed, bytes.Length)
            ? bytes
            : throw new EndOfStreamException();
    }

    /// <summary>A truncated gzip file uncompresses without an error, and would silently lose its last lines.</summary>
    private static bool IsWhole(FileStream packed, long length) =>
        StatedLength(packed) == length || HasWholeMembers(packed, length);

    /// <summary>Whether a file of several members, which states only the length of its last, is complete. Only then
    /// does one more member, appended to it, unpack as itself.</summary>
    private static bool HasWholeMembers(FileStream packed, long length)
    {
        ReadOnlySpan<byte> mark = "the end of the file"u8;
        using var longer = new MemoryStream();
        packed.Position = 0;
        bool isCopied = packed.Length > 0 && TryCopy(packed, longer, Array.MaxLength / 2);
        using (var member = new GZipStream(longer, CompressionMode.Compress, leaveOpen: true))
        {
            member.Write(mark);
        }

        longer.Position = 0;
        using var content = new GZipStream(longer, CompressionMode.Decompress);
        return isCopied && Copy(content, Stream.Null, length) == length
            && ToEnd(content, mark.Length) is { } rest && mark.SequenceEqual(rest);
    }

    /// <summary>Reads to the end, since pipes, compressed files and some devices have no known length; null if there
    /// are too many bytes.</summary>
    private static byte[]? ToEnd(Stream file, int max)
    {
        long known = file.CanSeek ? file.Length - file.Position : 0;
        if (known > max)
        {
            return null;
        }

        using var content = new MemoryStream((int)known);
        if (!TryCopy(file, content, max))
        {
            return null;
        }

        return content.Length == content.Capacity ? content.GetBuffer() : content.ToArray();
    }

    /// <summary>Copies a stream; false as soon as it has too many bytes.</summary>
    private static bool TryCopy(Stream from, Stream to, long max) => Copy(from, to, max + 1) <= max;

    /// <summary>Copies up to a number of bytes, and returns how many there were.</summary>
    private static long Copy(Stream from, Stream to, long most)
    {
        byte[] chunk = new byte[65536];
        long left = most;
        for (; left > 0 && from.Read(chunk, 0, (int)Math.Min(left, chunk.Length)) is int read and > 0; left -= read)
        {
            to.Write(chunk, 0, read);
        }

        return most - left;
    }

    /// <summary>Whether a gzip file whose trailer exceeds the limit really has that many bytes, and is not merely
    /// damaged. Counts them without keeping them, and rewinds the file.</summary>
    private static bool UnpacksToMore(FileStream packed, int max)
    {
        using var content = new GZipStream(packed, CompressionMode.Decompress, leaveOpen: true);
        bool isMore = StatedLength(packed) > max && !TryCopy(content, Stream.Null, max);
        packed.Position = 0;
        return isMore;
    }

    /// <summary>The length of the data that a compressed file states at its end (RFC 1952, ISIZE); -1 if it is too
    /// short for that.</summary>
    private static long StatedLength(FileStream packed)
    {
        Span<byte> size = stackalloc byte[sizeof(uint)];
        int read = RandomAccess.Read(packed.SafeFileHandle, size, Math.Max(0, packed.Length - size.Length));
        return read < size.Length ? -1 : BinaryPrimitives.ReadUInt32LittleEndian(size);
    }

    /// <summary>Reads the content of a file, and closes the file with it.</summary>
    private sealed class FileReader(FileStream file, Stream content, Encoding encoding)
        : StreamReader(content, encoding, detectEncodingFromByteOrderMarks: false, bufferSize: 65536)
    {
        protected override void Dispose(bool disposing)
        {
            base.Dispose(disposing);
            file.Dispose();
        }
    }
}
