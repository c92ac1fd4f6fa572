using System.Diagnostics.CodeAnalysis;
using System.Text.Json.Nodes;
using static System.FormattableString;

namespace TaskSwarm.Scenarios.Format;

/// <summary>A shape made of functions. What it reads is valid unless it reports a problem.</summary>
internal sealed class ValueShape<T>(string expected, Func<JsonObject> schema, Func<ShapeInput, T?> read) : Shape<T>
{
    internal override string Expected => expected;

    internal override JsonObject Schema() => schema();

    internal override bool TryRead(
        SourceNode node, NodePath path, Problems problems, [MaybeNullWhen(false)] out T value)
    {
        int before = problems.Count;
        value = read(new ShapeInput(node, path, problems, expected))!;
        return problems.Count == before;
    }
}

/// <summary>A node that a shape is reading. Its methods return the default after reporting a problem.</summary>
internal readonly record struct ShapeInput(SourceNode Node, NodePath Path, Problems Problems, string Expected)
{
    public T? As<T>(Shape<T> shape) => shape.TryRead(Node, Path, Problems, out T? value) ? value : default;

    public ShapeInput Field(string key, SourceNode value) => this with { Node = value, Path = Path.Field(key) };

    public T? Refuse<T>(string? hint = null)
    {
        Problems.Add(Node.Place, Path.ToString(), Node.Describe(), Expected, YamlMistakes.HintFor(Node) ?? hint);
        return default;
    }
}

internal static class CompositeShapes
{
    public static Shape<IReadOnlyList<T>> List<T>(Shape<T> item, int min, int max) => new ValueShape<IReadOnlyList<T>>(
        (min, max) switch
        {
            (0, Shape.LongestList) => "a list",
            (1, Shape.LongestList) => "a list that is not empty",
            (_, Shape.LongestList) => Invariant($"a list of at least {min} items"),
            _ when min == max => Invariant($"a list of {min} items"),
            (0, _) => Invariant($"a list of at most {max} items"),
            _ => Invariant($"a list of {min} to {max} items"),
        },
        () => ScalarShapes.SchemaOf("array", ("items", item.Schema()), ("minItems", min), ("maxItems", max)),
        at =>
        {
            at = at with { Node = (at.Node as ScalarNode)?.Period ?? at.Node };
            // The count is checked first, so that too long a list is not read.
            return at.Node is ListNode { Items: var items } && items.Count >= min && items.Count <= max
                ? [.. items.Select((node, i) => (at with { Node = node, Path = at.Path.Item(i) }).As(item)!)]
                : at.Refuse<List<T>>();
        })
    {
        // A list of a fixed length is one value, such as a place.
        Empty = place => min == max ? null : new ListNode(place, []),
        PartOf = (_, _) => new ShapePart(item),
    };

    /// <summary>A map from user-defined names to values of one shape, in file order. Keys are read as if quoted, so
    /// that 7 is a valid name.</summary>
    public static ValueShape<IReadOnlyList<KeyValuePair<string, T>>> Map<T>(Shape<T> item, int min, int max) => new(
        max == Shape.LongestList ? "a map of names" : Invariant($"a map of {min} to {max} names"),
        () => ScalarShapes.SchemaOf(
            "object", ("propertyNames", Key.Schema()), ("additionalProperties", item.Schema()),
            ("minProperties", min), ("maxProperties", max)),
        at => at.Node is MapNode { Entries: var entries } && entries.Count >= min && entries.Count <= max
            ? [.. entries.Select(entry => KeyValuePair.Create(
                at.Field(entry.Key, new ScalarNode(entry.Place, entry.Key, isQuoted: true)).As(Key)!,
                at.Field(entry.Key, entry.Value).As(item)!))]
            : at.Refuse<List<KeyValuePair<string, T>>>())
    {
        Empty = place => new MapNode(place, []),
        PartOf = (_, _) => new ShapePart(item),
    };

    /// <summary>A value that may be a scalar, a list or a map, each with its own shape.</summary>
    public static Shape<T> Form<T>(Shape<T>? scalar, Shape<T>? list, Shape<T>? map)
    {
        Shape[] forms = [.. new[] { scalar, list, map }.OfType<Shape>()];
        return new ValueShape<T>(
            string.Join(", or ", forms.Select(form => form.Expected)),
            () => AnyOf(forms.Select(form => form.Schema())),
            at => at.Node switch { ScalarNode { Period: null } => scalar, MapNode => map, _ => list } is { } form
                ? at.As(form)
                : at.Refuse<T>())
        {
            Empty = place => (scalar is null ? list?.Empty(place) : null) ?? map?.Empty(place),
            PartOf = (node, key) => (node is MapNode ? map : list)?.PartOf(node, key),
        };
    }

    public static JsonObject AnyOf(params IEnumerable<JsonObject> all) => new() { ["anyOf"] = new JsonArray([.. all]) };

    private static Shape<string> Key { get; } = Shape.Name();
}
