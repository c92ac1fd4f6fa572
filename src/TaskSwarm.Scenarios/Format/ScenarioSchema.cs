using System.Security.Cryptography;
using System.Text;
using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Nodes;
using TaskSwarm.Kernel.Allocation;
using TaskSwarm.Scenarios.Format.Sections;

namespace TaskSwarm.Scenarios.Format;

/// <summary>The JSON Schema of scenario files (draft 7, which the YAML support of editors accepts), derived from the
/// declarations that the parser uses.</summary>
/// <remarks>The parser also checks what JSON Schema cannot express: bounds of numbers with units, and constraints
/// between fields and agents.</remarks>
internal static class ScenarioSchema
{
    private const string ExtensionPrefix = "x-";

    private static readonly JsonSerializerOptions Readable = new()
    {
        WriteIndented = true,
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
    };

    /// <summary>The schema as indented JSON.</summary>
    public static string ToJson(IReadOnlyList<IScenarioKind> kinds, StrategyCatalog strategies) => new JsonObject
    {
        ["$schema"] = "http://json-schema.org/draft-07/schema#",
        ["title"] = "TaskSwarm scenario",
        ["anyOf"] = new JsonArray([.. kinds.Select(kind => SchemaOf(kind, strategies))]),
    }.ToJsonString(Readable);

    /// <summary>Whether a top-level key is an extension, which may hold anchors and is ignored.</summary>
    internal static bool IsExtension(string key) => key.StartsWith(ExtensionPrefix, StringComparison.Ordinal);

    private static JsonObject SchemaOf(IScenarioKind kind, StrategyCatalog strategies)
    {
        var schema = IScenarioFields.Of(kind, strategies).Schema();
        FileFields.AllowNames(schema, kind.FileFields);
        schema.Insert(0, "title", kind.Name);
        schema.Insert(1, "description", kind.Description);
        schema["patternProperties"] = new JsonObject { ["^" + ExtensionPrefix] = new JsonObject() };
        return schema;
    }
}

/// <summary>The canonical form of a scenario, for its hash and for stored runs.</summary>
internal static class ResolvedScenario
{
    /// <summary>The tree as JSON with sorted keys, without extensions.</summary>
    public static string ToJson(SourceNode root) => WithoutExtensions(Sort(root.ToJson()));

    /// <summary>The tree as JSON with keys in file order, which determines the order of agents.</summary>
    public static string ToOrderedJson(SourceNode root) => WithoutExtensions(root.ToJson());

    private static string WithoutExtensions(JsonNode? root)
    {
        if (root is JsonObject map)
        {
            foreach (var name in map.Select(pair => pair.Key).Where(ScenarioSchema.IsExtension).ToList())
            {
                map.Remove(name);
            }
        }
        return root?.ToJsonString() ?? "null";
    }

    /// <summary>The hash of a resolved scenario.</summary>
    public static string Hash(string resolved) =>
        Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(resolved)));

    private static JsonNode? Sort(JsonNode? node) => node switch
    {
        JsonObject map => new JsonObject(map
            .OrderBy(pair => pair.Key, StringComparer.Ordinal)
            .Select(pair => KeyValuePair.Create(pair.Key, Sort(pair.Value)))),
        JsonArray list => new JsonArray([.. list.Select(Sort)]),
        _ => node?.DeepClone(),
    };
}
