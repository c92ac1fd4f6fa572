using System.Buffers;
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

    public static string ToJson(IReadOnlyList<IScenarioKind> kinds, StrategyCatalog strategies) => new JsonObject
    {
        ["$schema"] = "http://json-schema.org/draft-07/schema#",
        ["title"] = "TaskSwarm scenario",
        ["anyOf"] = new JsonArray(
            [.. kinds.Concat(FormerKind.Of(kinds)).Select(kind => SchemaOf(kind, strategies))]),
    }.ToJsonString(Readable);

    /// <summary>Whether a top-level key is an extension, which may hold anchors and is ignored.</summary>
    internal static bool IsExtension(string key) => key.StartsWith(ExtensionPrefix, StringComparison.Ordinal);

    private static JsonObject SchemaOf(IScenarioKind kind, StrategyCatalog strategies)
    {
        JsonObject schema = IScenarioFields.Of(kind, strategies).Schema();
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
    public static string ToJson(SourceNode root) => Write(root, sortsKeys: true);

    /// <summary>The tree as JSON with keys in file order, which determines the order of agents.</summary>
    public static string ToOrderedJson(SourceNode root) => Write(root, sortsKeys: false);

    public static string Hash(string resolved) =>
        Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(resolved)));

    private static string Write(SourceNode root, bool sortsKeys)
    {
        var bytes = new ArrayBufferWriter<byte>();
        using (var json = new Utf8JsonWriter(bytes))
        {
            Write(json, (root as MapNode)?.Without(ScenarioSchema.IsExtension) ?? root, sortsKeys);
        }
        return Encoding.UTF8.GetString(bytes.WrittenSpan);
    }

    // A second tree of JSON nodes would take more memory than the scenario.
    private static void Write(Utf8JsonWriter json, SourceNode node, bool sortsKeys)
    {
        switch (node)
        {
            case MapNode map:
                json.WriteStartObject();
                foreach (MapEntry entry in sortsKeys
                    ? map.Entries.OrderBy(entry => entry.Key, StringComparer.Ordinal)
                    : map.Entries.AsEnumerable())
                {
                    json.WritePropertyName(entry.Key);
                    Write(json, entry.Value, sortsKeys);
                }
                json.WriteEndObject();
                break;
            case ListNode list:
                json.WriteStartArray();
                foreach (SourceNode item in list.Items)
                {
                    Write(json, item, sortsKeys);
                }
                json.WriteEndArray();
                break;
            case var _ when node.ToJson() is { } value:
                value.WriteTo(json);
                break;
            default:
                json.WriteNullValue();
                break;
        }
    }
}
