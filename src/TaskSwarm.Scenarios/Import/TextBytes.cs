using System.Buffers;
using System.Text;
using System.Text.Unicode;
using TaskSwarm.Scenarios.Format;
using static System.FormattableString;

namespace TaskSwarm.Scenarios.Import;

/// <summary>Detects the encoding of text files, as editors, spreadsheets and databases save them: by the byte order
/// mark; without one UTF-16 if every other byte is zero, else UTF-8 if it is valid, else Windows-1252.</summary>
public static class TextBytes
{
    /// <summary>Bytes at the start of a file that suffice to detect UTF-16.</summary>
    public const int HeadLength = 64;

    private static readonly Encoding Windows1252 = CodePagesEncodingProvider.Instance.GetEncoding(1252)!;

    /// <summary>In the order of trial: the mark of UTF-32 begins with that of UTF-16.</summary>
    private static readonly Encoding[] Wide = [Encoding.UTF32, Encoding.Unicode, Encoding.BigEndianUnicode];

    private static readonly SearchValues<byte> WordEnds = SearchValues.Create(" \t\r\n,;|\"'{}[]<>"u8);

    /// <summary>The text of a file without its byte order mark.</summary>
    public static string Decode(ReadOnlySpan<byte> bytes) => EncodingOf(bytes).GetString(bytes[MarkLength(bytes)..]);

    /// <summary>The text of a file without its byte order mark, with a note if its encoding is a guess.</summary>
    /// <param name="bytes">The content.</param>
    /// <param name="file">The file, for the note.</param>
    /// <param name="notes">Receives the note; null to drop it.</param>
    public static string Decode(ReadOnlySpan<byte> bytes, string file, ICollection<string>? notes)
    {
        if (notes is not null && Guess(bytes) is { } guess)
        {
            notes.Add($"{Path.GetFileName(file)}: {guess}");
        }

        return Decode(bytes);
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
    public static string? Guess(ReadOnlySpan<byte> bytes)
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
        int from = bytes[..at].LastIndexOfAny(WordEnds) + 1;
        int to = bytes[at..].IndexOfAny(WordEnds) is int end and >= 0 ? at + end : bytes.Length;
        string word = ScalarNode.Shorten(Windows1252.GetString(bytes[Math.Max(from, at - 30)..Math.Min(to, at + 30)]));
        return Invariant(
            $"not UTF-8, so read as Windows-1252; if \"{word}\" in line {line} is wrong, save it as UTF-8");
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

    private static Encoding EncodingOf(ReadOnlySpan<byte> bytes) =>
        WideEncodingOf(bytes) ?? (Utf8.IsValid(bytes) ? Encoding.UTF8 : Windows1252);

    private static int MarkLength(ReadOnlySpan<byte> bytes)
    {
        ReadOnlySpan<byte> mark = (WideEncodingOf(bytes) ?? Encoding.UTF8).Preamble;
        return bytes.StartsWith(mark) ? mark.Length : 0;
    }
}
