using System.Globalization;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;

namespace TaskSwarm.Tests.AllKinds.Fields;

/// <summary>Makes other values for a field, as JSON. The loader decides which of them are valid.</summary>
internal static partial class OtherValues
{
    private static readonly decimal[] Factors = [0.5m, 2, 0.05m, 20];

    public static IEnumerable<string> Of(SchemaField field)
    {
        JsonNode? value = field.Value ?? field.Schema["default"];
        IEnumerable<string> words = SchemaField.FormsOf(field.Schema)
            .SelectMany(form => form["enum"]?.AsArray() ?? []).Select(word => word!.ToJsonString());
        return words.Concat(value is null or JsonArray { Count: 0 } ? Examples(field.Schema) : Near(value))
            .Concat(field.Value is null ? [] : ["null"]);
    }

    private static IEnumerable<string> Examples(JsonNode schema) => SchemaField.FormsOf(schema)
        .SelectMany(form => form["type"]?.ToString() switch
        {
            "boolean" => ["true", "false"],
            "integer" or "number" => ["1", "3", "0.01", "100"],
            "array" when form["items"] is JsonObject item => Examples(item).Select(one => $"[{one}]"),
            _ => ((string?)schema["description"] ?? "").Split("such as ")[^1].Split(' ', ',')
                .Where(word => Quantity().IsMatch(word)).Append("other").Select(word => $"\"{word}\""),
        });

    private static IEnumerable<string> Near(JsonNode value) => value switch
    {
        JsonArray { Count: > 0 } list =>
        [
            .. Near(list[^1]!).Select(last => With(list, copy => copy[list.Count - 1] = JsonNode.Parse(last))),
            .. Near(list[0]!).Select(first => With(list, copy => copy[0] = JsonNode.Parse(first))),
            With(list, copy => copy.AsArray().RemoveAt(list.Count - 1)),
        ],
        JsonObject map => map.SelectMany(entry =>
            Near(entry.Value!).Select(other => With(map, copy => copy[entry.Key] = JsonNode.Parse(other)))),
        _ when value.GetValueKind() is JsonValueKind.True or JsonValueKind.False => ["true", "false"],
        _ when Quantity().Match(value.ToString()) is { Success: true, Groups: var parts } =>
            Near(decimal.Parse(parts[1].Value, CultureInfo.InvariantCulture))
                .Select(number => number.ToString("0.#########", CultureInfo.InvariantCulture))
                .Select(number => parts[2].Length == 0 ? number : $"\"{number}{parts[2]}\""),
        _ => [$"\"{value}x\""],
    };

    private static decimal[] Near(decimal number) =>
        number == 0 ? [1, 0.5m, 50] : [.. Factors.Select(factor => factor * number), number - 1, 0];

    private static string With(JsonNode node, Action<JsonNode> change)
    {
        JsonNode copy = node.DeepClone();
        change(copy);
        return copy.ToJsonString();
    }

    [GeneratedRegex(@"\A(-?[0-9]+(?:\.[0-9]+)?)([A-Za-z%/]*2?)\z")]
    private static partial Regex Quantity();
}
