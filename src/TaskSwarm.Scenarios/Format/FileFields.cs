using System.Text.Json.Nodes;
using TaskSwarm.Kernel.World;
using TaskSwarm.Scenarios.Import;
using static System.FormattableString;

namespace TaskSwarm.Scenarios.Format;

/// <summary>A field of a kind in which the name of a file may stand for the value, such as
/// <c>waypoints: survey.plan</c>. The value replaces the name before the fields are read, so neither the kind's
/// sections nor a stored run know of the file.</summary>
/// <param name="Path">The field: keys separated by dots, <c>*</c> for every key of a map and <c>[]</c> for every
/// item of a list: <c>mission.legs.[].waypoints</c>.</param>
/// <param name="Read">Makes the value; null if it has reported a problem.</param>
public sealed record FileField(string Path, Func<NamedFile, JsonNode?> Read)
{
    /// <summary>The key that gets the value, if it is another one than that of the file's name.</summary>
    public string? ValueKey { get; init; }
}

/// <summary>A file whose name stands in a <see cref="FileField"/>.</summary>
public sealed class NamedFile
{
    private readonly FileFields _fields;

    internal NamedFile(FileFields fields, Located<string> name)
    {
        _fields = fields;
        Name = name;
    }

    /// <summary>The name as the scenario has it.</summary>
    public Located<string> Name { get; }

    /// <summary>Where on the Earth the scenario takes place. If it is null, a file in degrees sets it, to at most seven
    /// decimals, and it becomes the scenario's <c>origin</c>.</summary>
    public MapProjection? Map
    {
        get => _fields.Map;
        set => _fields.Map ??= value;
    }

    /// <summary>A field at the top of the scenario, as it is written; null if there is none.</summary>
    public JsonNode? Section(string key) => _fields.Root.Find(key)?.Value.ToJson();

    /// <summary>The bytes of a file, uncompressed; null if a problem was reported.</summary>
    /// <param name="path">The file, relative to the scenario's folder.</param>
    /// <param name="most">Most bytes.</param>
    public byte[]? ReadBytes(string path, int most) => _fields.ReadBytes(Name with { Value = path }, most);

    /// <summary>Adds what else the file holds to another list of the scenario, unless that list has it already.
    /// </summary>
    /// <param name="path">The list, written like <see cref="FileField.Path"/>. It must be a field of one of the maps
    /// that hold the file's name, as <c>mission.rally</c> is for <c>mission.legs.[].waypoints</c>.</param>
    /// <param name="items">The items; without any, the scenario stays as it is.</param>
    public void Append(string path, JsonArray items)
    {
        if (items.Count > 0)
        {
            _fields.Additions.Add((path.Split('.'), (ListNode)TableSections.ToNode(items, Name.Place)));
        }
    }

    /// <summary>Shows a note before the run on what was assumed or left out.</summary>
    public void Note(string sentence) => _fields.Notes.Add(sentence);

    /// <summary>Reports a problem; the scenario is then rejected.</summary>
    public void Problem(Problem problem) => _fields.Problems.Add(problem);
}

/// <summary>Replaces the names of files in the fields of one scenario by what the files hold.</summary>
internal sealed record FileFields(MapNode Root, CompanionFiles Companions, Problems Problems, List<string> Notes)
{
    private const string EveryKey = "*";
    private const string EveryItem = "[]";

    public MapProjection? Map { get; set; } = EarthPlaces.ProjectionOf(Root);

    /// <summary>The items that files add to other lists, until the map with that list is rebuilt.</summary>
    public List<(string[] Steps, ListNode List)> Additions { get; } = [];

    /// <summary>Lets these fields of a JSON Schema also accept a string, the file name.</summary>
    public static void AllowNames(JsonNode schema, IEnumerable<FileField> fields)
    {
        foreach (JsonNode found in fields.Where(field => field.ValueKey is null).SelectMany(
            field => field.Path.Split('.').Aggregate<string, IEnumerable<JsonNode>>([schema], Inside)))
        {
            found["type"] = new JsonArray(found["type"]!.DeepClone(), "string");
        }

        static IEnumerable<JsonNode> Inside(IEnumerable<JsonNode> schemas, string step) => schemas
            .Select(inner => step switch
            {
                EveryKey => inner["additionalProperties"],
                EveryItem => inner["items"],
                _ => inner["properties"]?[step],
            })
            .SelectMany(inner => inner?["anyOf"] as JsonArray ?? (IEnumerable<JsonNode?>)[inner]).OfType<JsonNode>();
    }

    /// <summary>The scenario with values for names; null if a file was refused. Fields are read in the given order,
    /// so the first file in degrees gives the origin.</summary>
    public MapNode? Read(IEnumerable<FileField> fields)
    {
        int before = Problems.Count;
        var read = (MapNode)fields.Aggregate<FileField, SourceNode>(
            Root, (node, field) => Replace(node, field.Path.Split('.'), NodePath.Root, field));

        // A stored run with more could not be read again.
        if (read.Weight > Math.Max(Root.Weight, ScenarioLimits.Nodes))
        {
            Problems.Add(
                new Problem(
                    Root.Place, "", "more values than the limit in the files that it names",
                    Invariant($"at most {ScenarioLimits.Nodes}")));
        }

        if (Problems.Count > before)
        {
            return null;
        }

        return Map is null ? read : EarthPlaces.WithOrigin(read, Map);
    }

    public byte[]? ReadBytes(Located<string> path, int most)
    {
        try
        {
            return Companions.ReadBytes(path.Value, file =>
                InstanceFile.ReadBytes(file, out Problem? error, most) ?? throw new InvalidDataException(error!.Found));
        }
        catch (InvalidDataException e)
        {
            Problems.Add(path.Problem(
                $"\"{ScalarNode.Shorten(path.Value)}\": {e.Message}",
                FormattableString.Invariant($"a file of at most {most >> 20} MB, named from the scenario's folder")));
            return null;
        }
    }

    private SourceNode Replace(SourceNode node, string[] steps, NodePath path, FileField field) => (node, steps) switch
    {
        // File names have an extension; any other word is left to the field, which reports what it expects.
        (ScalarNode { Kind: ScalarKind.Text } name, []) when name.Text.Contains('.', StringComparison.Ordinal)
            && field.Read(new NamedFile(this, new Located<string>(name.Text, name.Place, path.ToString()))) is { } value
            => TableSections.ToNode(value, name.Place),
        (ListNode list, [EveryItem, .. var rest]) => new ListNode(
            list.Place, [.. list.Items.Select((item, i) => Replace(item, rest, path.Item(i), field))]),
        (MapNode map, [var key, .. var rest]) => new MapNode(map.Place, WithAdditions(
            [
                .. map.Entries.Select(entry => key == EveryKey || key == entry.Key
                    ? With(entry, Replace(entry.Value, rest, path.Field(entry.Key), field), rest is [] ? field : null)
                    : entry).Reverse().DistinctBy(entry => entry.Key).Reverse(),
            ],
            depth: field.Path.Split('.').Length - rest.Length)),
        _ => node,
    };

    /// <summary>The entries of a map with the additions whose paths end in it, after <paramref name="depth"/> steps.
    /// An entry that is no list stays, so that its field reports what it expects.</summary>
    private List<MapEntry> WithAdditions(List<MapEntry> entries, int depth)
    {
        foreach ((string[] steps, ListNode added) in Additions.Where(addition => addition.Steps.Length == depth))
        {
            int place = entries.FindIndex(entry => entry.Key == steps[^1]);
            if (place < 0)
            {
                entries.Add(new MapEntry(steps[^1], added.Place, added));
            }
            else if (entries[place].Value is ListNode list)
            {
                HashSet<string> known = [.. list.Items.Select(item => $"{item.ToJson()}")];
                IEnumerable<SourceNode> fresh = added.Items.Where(item => !known.Contains($"{item.ToJson()}"));
                entries[place] = entries[place] with { Value = new ListNode(list.Place, [.. list.Items, .. fresh]) };
            }
        }

        Additions.RemoveAll(addition => addition.Steps.Length == depth);
        return entries;
    }

    private static MapEntry With(MapEntry entry, SourceNode value, FileField? field) =>
        value == entry.Value ? entry : entry with { Key = field?.ValueKey ?? entry.Key, Value = value };
}
