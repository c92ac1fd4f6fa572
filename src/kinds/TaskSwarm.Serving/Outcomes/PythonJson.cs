using System.Text.Json;

namespace TaskSwarm.Serving.Outcomes;

/// <summary>JSON as Python writes it, where a number may be <c>NaN</c> or <c>Infinity</c>.</summary>
internal static class PythonJson
{
    private static readonly byte[][] NoNumbers = [[.. "NaN"u8], [.. "Infinity"u8], [.. "-Infinity"u8]];

    /// <summary>The values of a JSON file, or the lines of JSON Lines. Those numbers become empty texts, also in the
    /// content.</summary>
    /// <exception cref="JsonException">It is no JSON.</exception>
    public static List<JsonElement> Parse(Span<byte> content)
    {
        content = content[(content.StartsWith("\uFEFF"u8) ? "\uFEFF"u8.Length : 0)..];
        bool isInText = false;
        for (int i = 0; i < content.Length; i++)
        {
            if (!isInText && content[i] is (byte)'N' or (byte)'I' or (byte)'-')
            {
                Blank(content[i..]);
            }

            isInText ^= content[i] == '"';
            i += content[i] == '\\' ? 1 : 0;
        }

        var reader = new Utf8JsonReader(content, new JsonReaderOptions { AllowMultipleValues = true, MaxDepth = 256 });
        var values = new List<JsonElement>();
        while (reader.Read())
        {
            values.Add(JsonElement.ParseValue(ref reader));
        }

        return values;
    }

    private static void Blank(Span<byte> rest)
    {
        foreach (byte[] word in NoNumbers)
        {
            if (rest.StartsWith(word))
            {
                rest[..word.Length].Fill((byte)' ');
                "\"\""u8.CopyTo(rest);
            }
        }
    }
}
