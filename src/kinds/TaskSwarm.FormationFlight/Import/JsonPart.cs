using System.Text.Json;
using TaskSwarm.Scenarios.Import;

namespace TaskSwarm.FormationFlight.Import;

/// <summary>A value of a JSON file, which may be missing. It knows its path, so that an error has a line.</summary>
internal readonly record struct JsonPart(JsonInstance File, JsonElement Value, string Path)
{
    public bool Exists => Value.ValueKind is not (JsonValueKind.Undefined or JsonValueKind.Null);

    public bool IsList => Value.ValueKind == JsonValueKind.Array;

    /// <summary>The items of a list; none of anything else.</summary>
    public IEnumerable<JsonPart> Items
    {
        get
        {
            (JsonInstance file, string path) = (File, Path);
            return IsList
                ? Value.EnumerateArray().Select((item, i) => new JsonPart(file, item, Invariant($"{path}[{i}]")))
                : [];
        }
    }

    /// <summary>The text; null if it is none.</summary>
    public string? Text
    {
        get
        {
            try
            {
                return Value.ValueKind == JsonValueKind.String ? Value.GetString() : null;
            }
            catch (InvalidOperationException)
            {
                throw Error("a text without halves of characters");
            }
        }
    }

    /// <summary>The truth value; null if it is none.</summary>
    public bool? Truth => Value.ValueKind is JsonValueKind.True or JsonValueKind.False ? Value.GetBoolean() : null;

    /// <summary>The finite number; null if it is none.</summary>
    public double? Optional =>
        Value.ValueKind == JsonValueKind.Number && Value.TryGetDouble(out double number) && double.IsFinite(number)
            ? number
            : null;

    public JsonPart this[string key] => new(
        File, Value.ValueKind == JsonValueKind.Object && Value.TryGetProperty(key, out JsonElement v) ? v : default,
        Path.Length == 0 ? key : $"{Path}.{key}");

    public JsonPart this[int index] => new(
        File, IsList && index < Value.GetArrayLength() ? Value[index] : default, Invariant($"{Path}[{index}]"));

    /// <summary>The object that a file holds.</summary>
    public static JsonPart Of(FlightFile file)
    {
        var json = new JsonInstance(file.Name);
        return json.Root(file.Text) is { } root
            ? new JsonPart(json, root, "")
            : throw new FlightFileException(json.Problems);
    }

    /// <summary>This value, or another if it is missing.</summary>
    public JsonPart Or(JsonPart other) => Exists || !other.Exists ? this : other;

    /// <summary>The number, which must be there and within bounds.</summary>
    public double Number(double min, double max) =>
        Optional is { } number && number >= min && number <= max
            ? number
            : throw Error(Invariant($"a number from {min} to {max}"));

    public FlightFileException Error(string expected, string? hint = null)
    {
        File.Add(Path, Exists ? InstanceText.Quoted(Value.GetRawText()) : "nothing", expected);
        return new FlightFileException([File.Problems[^1] with { Hint = hint }]);
    }
}
