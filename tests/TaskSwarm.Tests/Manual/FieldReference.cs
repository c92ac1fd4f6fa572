using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using TaskSwarm.Scenarios;
using TaskSwarm.Scenarios.Format;
using TaskSwarm.Scenarios.Format.Sections;

namespace TaskSwarm.Tests.Manual;

/// <summary>The fields of scenario files as nested lists, made from their JSON Schema.</summary>
internal sealed partial class FieldReference(Entries entries, string anchor)
{
    public static string Of(ScenarioCatalog catalog)
    {
        var entries = new Entries();
        JsonNode[] schemas = Items(JsonNode.Parse(catalog.Schema())!["anyOf"]);
        string[] common = [.. SectionFields.Of(typeof(ScenarioHead)).Fields.Select(field => field.Name)];

        // Squads repeat the section supervision, where readers look first.
        List<string> lines = ["## All kinds", "", .. new FieldReference(entries, "all-kinds")
            .Fields(ForAnyKind(schemas[0]), common.OrderBy(name => name == "squads"), "")];
        foreach (IScenarioKind kind in catalog.Kinds)
        {
            JsonNode schema = schemas.First(one => (string?)one["title"] == kind.Name);
            lines.AddRange(["", "## " + kind.Name, "", .. new FieldReference(entries, kind.Name)
                .Fields(schema, Names(schema).Except(common), "")]);
        }

        return string.Join('\n', lines);
    }

    /// <summary>A field's name, default, values and meaning.</summary>
    public static string Line(string name, JsonNode field, bool isRequired)
    {
        string description = (string)field["description"]!;
        Match expected = Expected().Match(description);
        string meaning = (expected.Success ? description[..expected.Index] : description)
            .Replace("*", @"\*", StringComparison.Ordinal);
        string max = expected.Groups["max"].Value;
        string values = expected.Groups["min"].Success
            ? Range(expected.Groups["above"].Success, expected.Groups["min"].Value, max == Quantity.Time.Max ? "" : max)
            : Values(field);
        string head = Yaml(field["default"]) is not ("" or "[]" or "{}") and var or ? $"{name}={or}" : name;
        bool repeatsName = meaning == name || meaning == "the " + name || NameOfThe().IsMatch($"{name}: {meaning}");
        values = IsInstant(field) ? $"instant, {values}".TrimEnd(',', ' ') : values;
        return Entries.Code(head, isRequired) + (values == "" ? "" : $" ({values})")
            + (repeatsName ? "" : ": " + meaning);
    }

    private static bool IsInstant(JsonNode? schema) => schema is JsonObject
        && ((string?)schema["title"] == TimeSchema.Instant
            || Items(schema["anyOf"]).Append(schema["items"]).Any(IsInstant));

    /// <summary>A kind's schema without the choices that depend on the kind: the page of strategies has them.</summary>
    private static JsonNode ForAnyKind(JsonNode ofKind)
    {
        JsonNode schema = ofKind.DeepClone();
        schema["properties"]!["kind"] = new JsonObject { ["description"] = "one of the kinds below" };
        JsonNode allocation = schema["properties"]!["allocation"]!["properties"]!;
        allocation["strategy"] = new JsonObject { ["description"] = "a [strategy](strategies.md)" };
        allocation["rule"]!.AsObject().Remove("enum");
        allocation["arms"]!["items"] = new JsonObject();
        return schema;
    }

    private List<string> Fields(JsonNode section, IEnumerable<string> names, string path) => entries.List(
        $"[{(path == "" ? anchor : path)}](#{anchor})",
        [
            .. from name in names
               let schema = section["properties"]![name]!
               let isRequired = Required(section).Contains(name)
               let line = Line(name, schema, isRequired)
               select new Entry(Entries.Code(name, isRequired), line)
               {
                   Key = line + schema.ToJsonString(),
                   Children = () => Below(schema, $"{path}.{name}".TrimStart('.')),
               },
        ]);

    private List<string> Below(JsonNode field, string path)
    {
        JsonNode[] forms = [.. Sections(field)];

        // A list of sections may stand for one, as that of the types of drone does.
        if (forms is [.., var only] && (forms.Length == 1 || forms.All(form => !Required(form).Any())))
        {
            return Fields(only, Names(only), path);
        }

        // Forms differ by a word, such as shape: vee, or else by a field that only one of them has.
        string? key = forms.Take(1).SelectMany(Names)
            .FirstOrDefault(name => forms.All(form => Items(form["properties"]![name]?["enum"]).Length == 1));
        string Word(JsonNode form) => key is null
            ? Required(form).First(name => forms.Count(other => Names(other).Contains(name)) == 1)
            : (string)form["properties"]![key]!["enum"]![0]!;
        IEnumerable<string> Own(JsonNode form) => Names(form).Where(name => name != key);

        return
        [
            .. forms.GroupBy(form => string.Concat(Own(form).Select(name => name + form["properties"]![name])))
                .SelectMany(same => Entries
                    .Nested(Fields(same.First(), Own(same.First()), Word(same.First())))
                    .Prepend($"- With `{(key is null ? "" : key + "=")}{string.Join('|', same.Select(Word))}`:")),
        ];
    }

    private static IEnumerable<JsonNode> Sections(JsonNode? schema) =>
        schema is not JsonObject ? []
        : schema["properties"] is not null ? [schema]
        : Items(schema["anyOf"]).Append(schema["items"]).Append(schema["additionalProperties"]).SelectMany(Sections);

    /// <summary>What a field takes; empty for a text, a section, or a boolean whose default shows it.</summary>
    private static string Values(JsonNode schema)
    {
        JsonNode[] forms = Items(schema["anyOf"]);
        JsonNode? types = schema["type"];
        string[] values = [.. forms.Select(Values).Where(value => value != "").Distinct()];
        return (string?)(types is JsonArray ? types[0] : types) switch
        {
            _ when schema["enum"] is JsonArray words => $"`{string.Join('|', words)}`",
            _ when forms.Any(form => Required(form).Contains("lat")) => "place",

            // The bounds of a bare number do not hold for the same value with a unit.
            _ when forms is [var text, var number] && text["pattern"] is not null && number["items"] is null => "",
            "array" when types is JsonArray && schema["items"]!["type"] is not JsonArray =>
                Container(schema) + " or file",
            "array" => Container(schema),
            "object" when schema["additionalProperties"] is JsonObject value => Holding("map", value),
            "boolean" when schema["default"] is null => "`true|false`",
            "integer" or "number" when (schema["minimum"] ?? schema["exclusiveMinimum"]) is { } min =>
                Range(schema["minimum"] is null, $"{min}", $"{schema["maximum"]}"),
            _ when values is [var one, var many] && many == "list of " + one => one + " or list",
            _ => string.Join(" or ", values),
        };
    }

    private static string Container(JsonNode list) => $"{list["minItems"]}..{list["maxItems"]}" switch
    {
        "2..2" => Holding("pair", list["items"]!),
        "3..3" => "vector",
        _ => Holding("list", list["items"]!),
    };

    private static string Holding(string container, JsonNode item) =>
        Values(item) is { Length: > 0 } values ? $"{container} of {Noun().Replace(values, "$0s")}" : container;

    private static string Range(bool isAbove, string min, string max) => Millions().Replace(
        min == max ? min : (isAbove ? ">" : max == "" ? "≥" : "") + min + (max == "" ? "" : ".." + max),
        zeros => $"e{zeros.Length}").Replace("E-0", "e-", StringComparison.Ordinal);

    private static string Yaml(JsonNode? value) => value switch
    {
        JsonArray list => $"[{string.Join(',', list.Select(Yaml))}]",
        JsonObject map => $"{{{string.Join(", ", map.Select(pair => $"{pair.Key}: {Yaml(pair.Value)}"))}}}",
        _ => $"{value}",
    };

    private static IEnumerable<string> Names(JsonNode section) =>
        section["properties"]!.AsObject().Select(field => field.Key);

    private static IEnumerable<string> Required(JsonNode section) => Items(section["required"]).Select(n => $"{n}");

    private static JsonNode[] Items(JsonNode? list) => [.. (list as JsonArray ?? []).OfType<JsonNode>()];

    /// <summary>The end of a description, which says what the parser expects. Only there does the schema have bounds
    /// with units.</summary>
    [GeneratedRegex(@": (?:an? [a-z ]+? (?:from|of at least|(?<above>above)) (?<min>-?\d[^ ,]*)"
        + @"(?:(?:, up)? to (?<max>[^ ,]+))?(?:, such as [^:]+)?"
        + @"|(?:one of|the number|a (?:name|text) of 1 to) [^:]+|true or false)$")]
    private static partial Regex Expected();

    [GeneratedRegex(@"(?<=\b[1-9])0{5,}\b")]
    private static partial Regex Millions();

    [GeneratedRegex(@"^name: name of the \w+$")]
    private static partial Regex NameOfThe();

    [GeneratedRegex("^[a-z]+")]
    private static partial Regex Noun();
}
