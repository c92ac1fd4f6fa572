using System.Text;
using System.Text.Json;

namespace TaskSwarm.Scenarios.Import;

/// <summary>Counts the records of a table without keeping them, so that one that is too long is refused at once. Where
/// a file is irregular, the count is too low, never too high.</summary>
internal static class RecordCount
{
    /// <summary>The rows with text, or the records of JSON, up to one more than a limit.</summary>
    public static int Of(byte[] bytes, int most)
    {
        ReadOnlySpan<byte> text = bytes is [0xEF, 0xBB, 0xBF, ..] ? bytes.AsSpan(3) : bytes;
        using var reader = new StreamReader(new MemoryStream(bytes), Encoding.Latin1);
        while (reader.Peek() >= 0 && char.IsWhiteSpace((char)reader.Peek()))
        {
            reader.Read();
        }

        return reader.Peek() is '{' or '[' ? OfJson(text, most) : OfRows(reader, most);
    }

    private static int OfRows(StreamReader reader, int most)
    {
        (int rows, bool hasText, bool isQuoted) = (0, false, false);
        for (int next = reader.Read(); next >= 0 && rows <= most; next = reader.Read())
        {
            isQuoted ^= next == '"';
            if (next is '\n' or '\r' && !isQuoted)
            {
                hasText = false;
            }
            else if (!hasText && char.IsAsciiLetterOrDigit((char)next))
            {
                (rows, hasText) = (rows + 1, true);
            }
        }

        return rows;
    }

    /// <summary>The records are lines, or the items of the first list at the top or in the first object.</summary>
    private static int OfJson(ReadOnlySpan<byte> text, int most)
    {
        var reader = new Utf8JsonReader(text, new JsonReaderOptions { AllowMultipleValues = true });
        (int lines, int items, int depthOfItems, bool hasEnded) = (0, 0, -1, false);
        try
        {
            while (lines <= most && items <= most && reader.Read())
            {
                if (reader.TokenType is JsonTokenType.EndArray or JsonTokenType.EndObject)
                {
                    hasEnded |= reader.CurrentDepth < depthOfItems;
                    continue;
                }

                lines += reader.CurrentDepth == 0 ? 1 : 0;
                items += reader.CurrentDepth == depthOfItems && !hasEnded ? 1 : 0;
                if (depthOfItems < 0 && reader is { TokenType: JsonTokenType.StartArray, CurrentDepth: <= 1 })
                {
                    depthOfItems = reader.CurrentDepth + 1;
                }
            }
        }
        catch (JsonException)
        {
            // Reading the table reports it, with its place.
        }

        return lines > 1 ? lines : Math.Max(lines, items);
    }
}
