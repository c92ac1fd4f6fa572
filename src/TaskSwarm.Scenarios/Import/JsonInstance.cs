using System.Globalization;
using System.Text;
using System.Text.Json;
using TaskSwarm.Scenarios.Format;
using static System.FormattableString;

namespace TaskSwarm.Scenarios.Import;

/// <summary>A JSON instance: returns values and collects problems with them. Comments, trailing commas and numbers in
/// quotes are read, since editors and exporters produce them.</summary>
public sealed class JsonInstance(string file)
{
    private static readonly JsonDocumentOptions Lenient =
        new() { AllowTrailingCommas = true, CommentHandling = JsonCommentHandling.Skip };

    private readonly List<Problem> _problems = [];
    private JsonPlaces? _places;

    /// <summary>The problems found.</summary>
    public IReadOnlyList<Problem> Problems => _problems;

    /// <summary>Parses a document whose root is an object; otherwise reports a problem and returns null.</summary>
    public JsonElement? Root(string text)
    {
        JsonElement? root = Parse(text, "a complete JSON object");
        if (root is { ValueKind: not JsonValueKind.Object })
        {
            Add("instance", "JSON that is not an object", "one object");
            return null;
        }

        return root;
    }

    /// <summary>Parses a document whose root is a list; otherwise reports a problem and returns no items.</summary>
    public IReadOnlyList<JsonElement> RootList(string text, int atMost) =>
        Parse(text, "a complete JSON list") is { } root
            ? ItemsOf(root, "instance", "JSON that is no such list", atMost)
            : [];

    private JsonElement? Parse(string text, string expected)
    {
        try
        {
            string bare = text.TrimStart('\uFEFF');
            _places = new JsonPlaces(file, bare);
            return JsonDocument.Parse(bare, Lenient).RootElement;
        }
        catch (JsonException e)
        {
            _places = null;
            _problems.Add(NotJson(e, file, "instance", expected));
            return null;
        }
    }

    internal static Problem NotJson(JsonException error, string file, string field, string expected) => new(
        new SourcePlace(file, (int)(error.LineNumber ?? 0) + 1, (int)(error.BytePositionInLine ?? 0) + 1), field,
        "text that is not JSON", expected);

    /// <summary>Reports a problem with a field, given by its path from the root if that is known.</summary>
    public void Add(string field, string found, string expected)
    {
        if (_problems.Count < InstanceLimits.MaxErrors)
        {
            _problems.Add(new Problem(_places?.Find(field) ?? new SourcePlace(file, 1, 1), field, found, expected));
        }
    }

    /// <summary>The last name of a field's path.</summary>
    public static string LastOf(string path) => path[(path.LastIndexOf('.') + 1)..];

    /// <summary>The value of a key that may be left out; null if it is, if it is null, or if there is no object.
    /// </summary>
    public static JsonElement? Find(JsonElement of, string key) =>
        of.ValueKind == JsonValueKind.Object && of.TryGetProperty(key, out JsonElement value)
        && value.ValueKind != JsonValueKind.Null
            ? value
            : null;

    /// <summary>The items of a list, found by the last name of a path; empty and a problem if it is invalid.</summary>
    public IReadOnlyList<JsonElement> List(JsonElement of, string field, int atMost) =>
        ItemsOf(Find(of, LastOf(field)), field, "no such list", atMost);

    private JsonElement[] ItemsOf(JsonElement? value, string field, string found, int atMost)
    {
        if (value is { ValueKind: JsonValueKind.Array } list && list.GetArrayLength() <= atMost)
        {
            return [.. list.EnumerateArray()];
        }

        Add(field, found, $"a list of at most {atMost} items");
        return [];
    }

    /// <summary>A text, or a number as it is written, since ids are either; found by the last name of a path. Empty
    /// and a problem if there is none.</summary>
    public string Text(JsonElement of, string field)
    {
        JsonElement? value = Find(of, LastOf(field));
        if (value is { ValueKind: JsonValueKind.String or JsonValueKind.Number } text)
        {
            return text.ToString();
        }

        Add(field, value is { } other ? InstanceText.Quoted(other.GetRawText()) : "nothing", "a text");
        return "";
    }

    /// <summary>A finite number within bounds, found by the last name of a path; if invalid, 0 and a problem.</summary>
    public double Number(JsonElement of, string field, double min, double max)
    {
        if (of.ValueKind == JsonValueKind.Object && of.TryGetProperty(LastOf(field), out JsonElement value))
        {
            return Value(value, field, min, max);
        }

        Add(field, "nothing", "a number");
        return 0;
    }

    /// <summary>A finite number within bounds; 0 and a problem if it is invalid.</summary>
    public double Value(JsonElement value, string field, double min, double max)
    {
        double number = 0;
        bool isNumber = value.ValueKind == JsonValueKind.String
            ? double.TryParse(value.GetString(), NumberStyles.Float, CultureInfo.InvariantCulture, out number)
            : value.ValueKind == JsonValueKind.Number && value.TryGetDouble(out number);
        if (isNumber && number >= min && number <= max)
        {
            return number;
        }

        Add(field, InstanceText.Quoted(value.GetRawText()), Invariant(
            $"a number from {min} to {max}"));
        return 0;
    }

    /// <summary>A list of numbers of a given length.</summary>
    public double[] Numbers(JsonElement list, string field, int length, double min, double max)
    {
        if (list.ValueKind == JsonValueKind.Array && list.GetArrayLength() == length)
        {
            return [.. list.EnumerateArray().Select(v => Value(v, field, min, max))];
        }

        Add(field, "no such list", Invariant($"a list of {length} numbers"));
        return new double[length];
    }
}

/// <summary>
/// Finds the location of a value in a JSON text by its path, such as <c>tasks[3].id</c>. Parses the text again for each
/// call, since it is only used for errors.
/// </summary>
internal sealed class JsonPlaces(string file, string text)
{
    private byte[] Bytes => field ??= Encoding.UTF8.GetBytes(text);

    /// <summary>The location of a value; if it is missing, of the innermost object or list on its path.</summary>
    public SourcePlace Find(string path)
    {
        var reader = new Utf8JsonReader(
            Bytes, new JsonReaderOptions { AllowTrailingCommas = true, CommentHandling = JsonCommentHandling.Skip });
        var way = new Stack<(string Path, int Index)>();
        long best = 0;
        int matched = -1;
        string name = "";
        while (reader.Read())
        {
            if (reader.TokenType == JsonTokenType.PropertyName)
            {
                name = reader.GetString()!;
                continue;
            }

            if (reader.TokenType is JsonTokenType.EndArray or JsonTokenType.EndObject)
            {
                way.Pop();
                continue;
            }

            string here = "";
            if (way.TryPop(out (string Path, int Index) within))
            {
                here = within.Index < 0
                    ? (within.Path.Length == 0 ? name : $"{within.Path}.{name}")
                    : Invariant($"{within.Path}[{within.Index}]");
                way.Push(within.Index < 0 ? within : (within.Path, within.Index + 1));
            }

            if (IsOnTheWay(here, path) && here.Length > matched)
            {
                (best, matched) = (reader.TokenStartIndex, here.Length);
            }

            if (here.Length == path.Length && matched == here.Length)
            {
                break;
            }

            if (reader.TokenType is JsonTokenType.StartArray or JsonTokenType.StartObject)
            {
                way.Push((here, reader.TokenType == JsonTokenType.StartArray ? 0 : -1));
            }
        }

        return At((int)best);
    }

    private static bool IsOnTheWay(string here, string path) => path.StartsWith(here, StringComparison.Ordinal)
        && (here.Length is 0 || here.Length == path.Length || path[here.Length] is '.' or '[');

    private SourcePlace At(int offset)
    {
        ReadOnlySpan<byte> before = Bytes.AsSpan(0, offset);
        int line = before.Count((byte)'\n') + 1;
        int column = Encoding.UTF8.GetCharCount(before[(before.LastIndexOf((byte)'\n') + 1)..]) + 1;
        return new SourcePlace(file, line, column);
    }
}
