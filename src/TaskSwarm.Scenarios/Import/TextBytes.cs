using System.Buffers;
using System.ComponentModel;
using System.Text;
using System.Text.Unicode;
using TaskSwarm.Scenarios.Format;
using TaskSwarm.Scenarios.Import.Encodings;
using static System.FormattableString;

namespace TaskSwarm.Scenarios.Import;

/// <summary>Detects the encoding of text files, as editors, spreadsheets and databases save them: by the byte order
/// mark; without one UTF-16 if every other byte is zero, else UTF-8 if it is valid, else Windows-1252.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public static class TextBytes
{
    /// <summary>Bytes at the start of a file that suffice to detect UTF-16.</summary>
    public const int HeadLength = 64;

    /// <summary>In the order of trial: the mark of UTF-32 begins with that of UTF-16.</summary>
    private static readonly Encoding[] Wide = [Encoding.UTF32, Encoding.Unicode, Encoding.BigEndianUnicode];

    private static readonly SearchValues<byte> WordEnds = SearchValues.Create(" \t\r\n,;|\"'{}[]<>"u8);

    /// <summary>The text of a file without its byte order mark.</summary>
    public static string Decode(ReadOnlySpan<byte> bytes) => EncodingOf(bytes).GetString(bytes[MarkLength(bytes)..]);

    /// <summary>The text of a file without its byte order mark, with a note if its encoding is a guess. It may be
    /// in any code page of Windows.</summary>
    /// <param name="bytes">The content.</param>
    /// <param name="file">The file, for the note.</param>
    /// <param name="notes">Receives the note; null to drop it.</param>
    public static string Decode(ReadOnlySpan<byte> bytes, string file, ICollection<string>? notes)
    {
        CodePage? page = IsUnicode(bytes) ? null : CodePageDetector.Detect(bytes);
        if (notes is not null && Guess(bytes, page ?? CodePage.Western) is { } guess)
        {
            notes.Add($"{Path.GetFileName(file)}: {guess}");
        }

        return page is null ? Decode(bytes) : Decode(bytes, page);
    }

    /// <summary>Reads the text of a file piece by piece.</summary>
    public static StreamReader Reader(byte[] bytes)
    {
        int mark = MarkLength(bytes);
        return new StreamReader(new MemoryStream(bytes, mark, bytes.Length - mark), EncodingOf(bytes), false);
    }

    /// <summary>The lines with text, numbered from 1.</summary>
    public static IEnumerable<(int Number, string Text)> Lines(Func<TextReader> open)
    {
        using TextReader reader = open();
        for (int number = 1; reader.ReadLine() is { } line; number++)
        {
            if (!string.IsNullOrWhiteSpace(line))
            {
                yield return (number, line);
            }
        }
    }

    /// <summary>A file without its byte order mark, and with one byte for each character of ASCII.</summary>
    internal static ReadOnlySpan<byte> Narrow(ReadOnlySpan<byte> bytes) =>
        WideEncodingOf(bytes) is null ? bytes[MarkLength(bytes)..] : Encoding.UTF8.GetBytes(Decode(bytes));

    /// <summary>What was guessed about the encoding of a file, as a sentence; null if nothing was.</summary>
    public static string? Guess(ReadOnlySpan<byte> bytes) => Guess(bytes, CodePage.Western);

    internal static bool IsUnicode(ReadOnlySpan<byte> bytes) =>
        WideEncodingOf(bytes) is not null || Utf8.IsValid(bytes);

    internal static string Decode(ReadOnlySpan<byte> bytes, CodePage page) =>
        page.Encoding.GetString(bytes[MarkLength(bytes)..]);

    private static ReadOnlySpan<byte> WordAt(ReadOnlySpan<byte> bytes, int at)
    {
        const int Reach = 30;
        int from = bytes[..at].LastIndexOfAny(WordEnds) + 1;
        int to = bytes[at..].IndexOfAny(WordEnds) is int end and >= 0 ? at + end : bytes.Length;
        return bytes[Math.Max(from, at - Reach)..Math.Min(to, at + Reach)];
    }

    private static string? Guess(ReadOnlySpan<byte> bytes, CodePage page)
    {
        if (WideEncodingOf(bytes) is not null)
        {
            return MarkLength(bytes) > 0 ? null : "read as UTF-16, although it has no byte order mark";
        }

        if (Utf8.IsValid(bytes))
        {
            return null;
        }

        int at = 0;
        while (Rune.DecodeFromUtf8(bytes[at..], out _, out int length) == OperationStatus.Done)
        {
            at += length;
        }

        int line = bytes[..at].Count((byte)'\n') + 1;
        string word = ScalarNode.Shorten(page.Encoding.GetString(WordAt(bytes, at)));
        string name = char.ToUpperInvariant(page.Name[0]) + page.Name[1..];
        return Invariant($"not UTF-8, so read as {name}; if \"{word}\" in line {line} is wrong, save it as UTF-8");
    }

    /// <summary>The encoding of a file whose characters take two or four bytes; null for any other.</summary>
    /// <param name="bytes">The file, or its first <see cref="HeadLength"/> bytes.</param>
    public static Encoding? WideEncodingOf(ReadOnlySpan<byte> bytes)
    {
        foreach (Encoding encoding in Wide)
        {
            if (bytes.StartsWith(encoding.Preamble))
            {
                return encoding;
            }
        }

        // Files begin with mostly Latin letters and digits, whose high byte is zero.
        int pairs = Math.Min(bytes.Length, HeadLength) / 2;
        int first = 0;
        int second = 0;
        for (int i = 0; i < pairs; i++)
        {
            first += bytes[2 * i] == 0 ? 1 : 0;
            second += bytes[(2 * i) + 1] == 0 ? 1 : 0;
        }

        if (first == 0 && 2 * second > pairs)
        {
            return Encoding.Unicode;
        }

        return second == 0 && 2 * first > pairs ? Encoding.BigEndianUnicode : null;
    }

    /// <summary>The encoding of a file by its first bytes, which may end within a character.</summary>
    internal static Encoding EncodingOfStart(ReadOnlySpan<byte> head) =>
        EncodingOf(head[..(head.LastIndexOfAnyInRange((byte)0, (byte)127) + 1)]);

    private static Encoding EncodingOf(ReadOnlySpan<byte> bytes) =>
        WideEncodingOf(bytes) ?? (Utf8.IsValid(bytes) ? Encoding.UTF8 : CodePage.Western.Encoding);

    private static int MarkLength(ReadOnlySpan<byte> bytes)
    {
        ReadOnlySpan<byte> mark = (WideEncodingOf(bytes) ?? Encoding.UTF8).Preamble;
        return bytes.StartsWith(mark) ? mark.Length : 0;
    }
}
