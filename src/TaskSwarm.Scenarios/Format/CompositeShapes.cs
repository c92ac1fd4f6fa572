using System.Diagnostics.CodeAnalysis;

namespace TaskSwarm.Scenarios.Format;

internal sealed class ListShape<T>(Shape<T> item, int min, int max) : Shape<IReadOnlyList<T>>
{
    internal override string Expected => (min, max) switch
    {
        (0, Shape.LongestList) => "a list",
        (1, Shape.LongestList) => "a list that is not empty",
        (_, Shape.LongestList) => Invariant($"a list of at least {min} items"),
        _ when min == max => Invariant($"a list of {min} items"),
        (0, _) => Invariant($"a list of at most {max} items"),
        _ => Invariant($"a list of {min} to {max} items"),
    };

    // A list of a fixed length is one value, such as a place.
    internal override SourceNode? Empty(SourcePlace place) => min == max ? null : new ListNode(place, []);

    internal override JsonObject Schema() =>
        ScalarShapes.SchemaOf("array", ("items", item.Schema()), ("minItems", min), ("maxItems", max));

    internal override bool TryRead(
        SourceNode node, NodePath path, Problems problems, [MaybeNullWhen(false)] out IReadOnlyList<T> value)
    {
        value = null;
        node = (node as ScalarNode)?.Period ?? node;
        // The count is checked first, so that too long a list is not read.
        if (node is not ListNode list || list.Items.Count < min || list.Items.Count > max)
        {
            return Refuse(node, path, problems);
        }
        var items = new List<T>(list.Items.Count);
        for (int i = 0; i < list.Items.Count; i++)
        {
            if (item.TryRead(list.Items[i], path.Item(i), problems, out T? read))
            {
                items.Add(read);
            }
        }
        value = items;
        return items.Count == list.Items.Count;
    }
}

/// <summary>A map from user-defined names to values of one shape, in file order.</summary>
internal sealed class MapShape<T>(Shape<string> key, Shape<T> item, int min, int max)
    : Shape<IReadOnlyList<KeyValuePair<string, T>>>
{
    internal override string Expected => max == Shape.LongestList
        ? "a map of names"
        : Invariant($"a map of {min} to {max} names");

    internal override SourceNode? Empty(SourcePlace place) => new MapNode(place, []);

    internal override JsonObject Schema() => ScalarShapes.SchemaOf(
        "object", ("propertyNames", key.Schema()), ("additionalProperties", item.Schema()), ("minProperties", min),
        ("maxProperties", max));

    internal override bool TryRead(
        SourceNode node, NodePath path, Problems problems,
        [MaybeNullWhen(false)] out IReadOnlyList<KeyValuePair<string, T>> value)
    {
        value = null;
        if (node is not MapNode map || map.Entries.Count < min || map.Entries.Count > max)
        {
            return Refuse(node, path, problems);
        }
        var items = new List<KeyValuePair<string, T>>(map.Entries.Count);
        foreach (MapEntry entry in map.Entries)
        {
            // Keys are read as if quoted, so that 7 is a valid name.
            var name = new ScalarNode(entry.Place, entry.Key, isQuoted: true);
            bool isNamed = key.TryRead(name, path.Field(entry.Key), problems, out _);
            if (item.TryRead(entry.Value, path.Field(entry.Key), problems, out T? read) && isNamed)
            {
                items.Add(KeyValuePair.Create(entry.Key, read));
            }
        }
        value = items;
        return items.Count == map.Entries.Count;
    }
}

/// <summary>A value that may be a scalar, a list or a map, each with its own shape.</summary>
internal sealed class FormShape<T>(Shape<T>? scalar, Shape<T>? list, Shape<T>? map) : Shape<T>
{
    private IEnumerable<Shape<T>> Forms => new[] { scalar, list, map }.OfType<Shape<T>>();

    internal override string Expected => string.Join(", or ", Forms.Select(form => form.Expected));

    internal override SourceNode? Empty(SourcePlace place) =>
        (scalar is null ? list?.Empty(place) : null) ?? map?.Empty(place);

    internal override JsonObject Schema() => new()
    {
        ["anyOf"] = new JsonArray([.. Forms.Select(form => form.Schema())]),
    };

    internal override bool TryRead(
        SourceNode node, NodePath path, Problems problems, [MaybeNullWhen(false)] out T value)
    {
        Shape<T>? form =
            node switch { ScalarNode { Period: null } => scalar, ScalarNode or ListNode => list, _ => map };
        value = default;
        return form is null ? Refuse(node, path, problems) : form.TryRead(node, path, problems, out value);
    }
}

/// <summary>A shape whose value is converted after reading, with its source location at hand.</summary>
internal sealed class SelectShape<TIn, TOut>(Shape<TIn> inner, Func<TIn, SourcePlace, NodePath, TOut> convert)
    : Shape<TOut>
{
    internal override string Expected => inner.Expected;

    internal override string? Note => inner.Note;

    internal override SourceNode? Empty(SourcePlace place) => inner.Empty(place);

    internal override JsonObject Schema() => inner.Schema();

    internal override bool TryRead(
        SourceNode node, NodePath path, Problems problems, [MaybeNullWhen(false)] out TOut value)
    {
        bool isGood = inner.TryRead(node, path, problems, out TIn? read);
        value = isGood ? convert(read!, node.Place, path) : default;
        return isGood;
    }
}
