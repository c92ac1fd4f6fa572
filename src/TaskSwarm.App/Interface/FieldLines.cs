using System.Text.Json.Nodes;

namespace TaskSwarm.App.Interface;

/// <summary>The fields of scenario files as lines, such as <c>field logistics.network.loss</c>, with the words that
/// they take. Sections that differ by a word have it in brackets: <c>collaboration[protocol=gossip]</c>.</summary>
internal static class FieldLines
{
    public static IEnumerable<string> Of(string schema) =>
        from kind in JsonNode.Parse(schema)!["anyOf"]!.AsArray()
        from line in Of(kind!, "field " + kind!["title"])
        select line;

    /// <summary>The lines of a field.</summary>
    /// <param name="schema">Its schema.</param>
    /// <param name="path">Its path.</param>
    /// <param name="variant">Tells sections apart of which each needs other fields.</param>
    private static IEnumerable<string> Of(JsonNode schema, string path, string variant = "")
    {
        JsonNode[] forms = [.. List(schema["anyOf"])];
        return
        [
            .. forms.SelectMany(form => Of(form, path + Word(form), Variant(form, forms))),
            .. schema["items"] is JsonNode items ? Of(items, path + "[]") : [],
            .. schema["additionalProperties"] is JsonObject values ? Of(values, path + ".*") : [],
            .. List(schema["enum"]).Select(word => $"{path} = {word}"),
            .. List(schema["required"]).Select(name => $"{InterfaceCommand.Required}{path}{variant}.{name}"),
            .. (schema["properties"] as JsonObject ?? [])
                .SelectMany(field => Of(field.Value!, $"{path}.{field.Key}").Prepend($"{path}.{field.Key}")),
        ];
    }

    /// <summary>The field that takes a single word in this form of a section, with the word.</summary>
    private static string Word(JsonNode form) => (form["properties"] as JsonObject ?? [])
        .Where(field => List(field.Value!["enum"]).Count() == 1)
        .Select(field => $"[{field.Key}={field.Value!["enum"]![0]}]").FirstOrDefault("");

    /// <summary>The field by which the parser knows this form of a section: it needs it, and no other form has
    /// it.</summary>
    private static string Variant(JsonNode form, JsonNode[] forms) => List(form["required"]).Select(f => f.ToString())
        .Where(field => Word(form).Length == 0
            && forms.All(other => other == form || other["properties"]?[field] is null))
        .Select(field => $"[{field}]").FirstOrDefault("");

    private static IEnumerable<JsonNode> List(JsonNode? node) => (node as JsonArray ?? []).OfType<JsonNode>();
}
