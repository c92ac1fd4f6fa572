using System.Buffers;
using System.Globalization;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using TaskSwarm.Kernel;
using TaskSwarm.Kernel.Time;
using static System.FormattableString;

namespace TaskSwarm.Scenarios.Format;

/// <summary>A value with its source location. Immutable, so that aliases can share it.</summary>
internal abstract class SourceNode(SourcePlace place, long weight, int height)
{
    /// <summary>The start of the value.</summary>
    public SourcePlace Place { get; } = place;

    /// <summary>The number of nodes of this tree, including those repeated by aliases.</summary>
    public long Weight { get; } = weight;

    public int Height { get; } = height;

    /// <summary>A description of the value, as a noun phrase for "found ...".</summary>
    public abstract string Describe();

    public IReadOnlyList<SourceNode> ItemsOf(string key) =>
        (this as MapNode)?.Find(key)?.Value is ListNode list ? list.Items : [];

    public abstract JsonNode? ToJson();

    /// <summary>The values of a map or the items of a list, with their paths.</summary>
    public IEnumerable<(SourceNode Node, NodePath Path)> Children(NodePath path) => this is MapNode map
        ? map.Entries.Select(entry => (entry.Value, path.Field(entry.Key)))
        : (this as ListNode)?.Items.Select((item, i) => (item, path.Item(i))) ?? [];

    /// <summary>The same tree with some values replaced. Parts without a change are not copied.</summary>
    /// <param name="change">Returns the replacement of a value, or null to descend into it.</param>
    public SourceNode Rewrite(Func<SourceNode, SourceNode?> change) =>
        change(this) ?? WithChildren((_, child) => child.Rewrite(change));

    /// <summary>The same map or list with its values replaced; not a copy if none changes.</summary>
    /// <param name="change">Returns the replacement of a value, given its key, which is null in a list.</param>
    public SourceNode WithChildren(Func<string?, SourceNode, SourceNode> change)
    {
        switch (this)
        {
            case ListNode list:
                SourceNode[] items = [.. list.Items.Select(item => change(null, item))];
                return items.SequenceEqual(list.Items, ReferenceEqualityComparer.Instance)
                    ? list
                    : new ListNode(Place, items);
            case MapNode map:
                SourceNode[] values = [.. map.Entries.Select(entry => change(entry.Key, entry.Value))];
                return values.SequenceEqual(map.Entries.Select(e => e.Value), ReferenceEqualityComparer.Instance)
                    ? map
                    : new MapNode(Place, [.. map.Entries.Zip(values, (entry, value) => entry with { Value = value })]);
            default:
                return this;
        }
    }
}

/// <summary>A string, number, boolean or null.</summary>
internal sealed partial class ScalarNode(SourcePlace place, string text, bool isQuoted) : SourceNode(place, 1, 1)
{
    private const int LongestShown = 60;

    /// <summary>The text, with quotes and escapes resolved.</summary>
    public string Text { get; } = text;

    /// <summary>Whether it was quoted or a block scalar.</summary>
    public bool IsQuoted { get; } = isQuoted;

    /// <summary>Its type in YAML's core schema.</summary>
    public ScalarKind Kind { get; } = isQuoted ? ScalarKind.Text : Resolve(text);

    /// <summary>The simulated time of a clock time or a date, or the length of a duration such as <c>0:30</c>; null for
    /// other text.</summary>
    public SimDuration? Time { get; private init; }

    /// <summary>Whether <see cref="Time"/> is a length, and not an instant.</summary>
    public bool IsDuration { get; private init; }

    /// <summary><see cref="Time"/>, or else the text as a time with a unit; null if it is no time.</summary>
    public SimDuration? AsTime() => Time ?? TimeText.Parse(Text);

    /// <summary>Start and end of a period of the day, such as <c>08:30-12:00</c>; null for other text.</summary>
    public ListNode? Period { get; private init; }

    public ScalarNode WithTime(SimDuration time) => new(Place, Text, IsQuoted) { Time = time };

    public ScalarNode WithDuration(SimDuration length) =>
        new(Place, Text, IsQuoted) { Time = length, IsDuration = true };

    public ScalarNode WithPeriod(ListNode period) => new(Place, Text, IsQuoted) { Period = period };

    public override string Describe() => Kind switch
    {
        ScalarKind.Null => "nothing",
        ScalarKind.Text when Text.Length > 0 && Resolve(Text) != ScalarKind.Text => $"\"{Shorten(Text)}\" in quotes",
        ScalarKind.Text => $"\"{Shorten(Text)}\"",
        _ => Shorten(Text),
    };

    public override JsonNode? ToJson() => Kind switch
    {
        ScalarKind.Null => null,
        ScalarKind.Truth => JsonValue.Create(Text[0] is 't' or 'T'),
        ScalarKind.Number when long.TryParse(Text, CultureInfo.InvariantCulture, out long whole) =>
            JsonValue.Create(whole),
        ScalarKind.Number when double.IsFinite(Number) => JsonValue.Create(Number),
        _ => JsonValue.Create(Text),
    };

    /// <summary>The value of a scalar of kind <see cref="ScalarKind.Number"/>; infinite if it is too large.</summary>
    public double Number => double.Parse(Text, NumberStyles.Float, CultureInfo.InvariantCulture);

    /// <summary>Shortens a user's text to fit into one line of a message.</summary>
    public static string Shorten(string text)
    {
        string clean = new string([.. text.Take(LongestShown).Select(c => char.IsControl(c) ? ' ' : c)]);
        return text.Length > LongestShown ? clean + "..." : clean;
    }

    private static ScalarKind Resolve(string text) => text switch
    {
        "" or "~" or "null" or "Null" or "NULL" => ScalarKind.Null,
        "true" or "True" or "TRUE" or "false" or "False" or "FALSE" => ScalarKind.Truth,
        _ => NumberPattern().IsMatch(text) ? ScalarKind.Number : ScalarKind.Text,
    };

    [GeneratedRegex(@"\A[-+]?(\.[0-9]+|[0-9]+(\.[0-9]*)?)([eE][-+]?[0-9]+)?\z", RegexOptions.CultureInvariant)]
    private static partial Regex NumberPattern();
}

/// <summary>The type of a scalar in YAML's core schema.</summary>
internal enum ScalarKind
{
    /// <summary>An empty value, <c>~</c> or <c>null</c>.</summary>
    Null,

    /// <summary><c>true</c> or <c>false</c>.</summary>
    Truth,

    /// <summary>A decimal number, integer or not.</summary>
    Number,

    /// <summary>Any other scalar, and every quoted one.</summary>
    Text,
}

internal sealed class ListNode(SourcePlace place, IReadOnlyList<SourceNode> items)
    : SourceNode(
        place, 1 + items.Sum(item => item.Weight), 1 + items.Select(item => item.Height).DefaultIfEmpty().Max())
{
    public IReadOnlyList<SourceNode> Items { get; } = items;

    public override string Describe() => Items.Count switch
    {
        0 => "an empty list",
        1 => "a list of 1 item",
        var n => Invariant($"a list of {n} items"),
    };

    public override JsonNode ToJson() => new JsonArray([.. Items.Select(item => item.ToJson())]);
}

/// <summary>A map of keys to values, in file order, with merge keys resolved.</summary>
internal sealed class MapNode(SourcePlace place, IReadOnlyList<MapEntry> entries)
    : SourceNode(
        place,
        1 + entries.Sum(entry => entry.Value.Weight),
        1 + entries.Select(entry => entry.Value.Height).DefaultIfEmpty().Max())
{
    private const int KeysShown = 4;

    /// <summary>Maps up to this size are searched linearly: an index would take more memory than the values.</summary>
    private const int MaxUnindexed = 8;

    private readonly Dictionary<string, MapEntry>? _byKey =
        entries.Count > MaxUnindexed ? entries.ToDictionary(entry => entry.Key, StringComparer.Ordinal) : null;

    public IReadOnlyList<MapEntry> Entries { get; } = entries;

    public MapEntry? Find(string key) =>
        _byKey is null ? Entries.FirstOrDefault(entry => entry.Key == key) : _byKey.GetValueOrDefault(key);

    /// <summary>The same map with a value for a key, which keeps its place or else comes last.</summary>
    public MapNode With(string key, SourceNode value) => new(Place, Find(key) is null
        ? [.. Entries, new MapEntry(key, value.Place, value)]
        : [.. Entries.Select(entry => entry.Key == key ? entry with { Value = value } : entry)]);

    public MapNode Without(Func<string, bool> isLeftOut) => new(Place, [.. Entries.Where(e => !isLeftOut(e.Key))]);

    public override string Describe()
    {
        string keys = Listing.Some(Entries.Select(entry => ScalarNode.Shorten(entry.Key)), KeysShown);
        return Entries.Count == 0 ? "an empty map" : $"a map with {keys}";
    }

    public override JsonNode ToJson() => new JsonObject(
        Entries.Select(entry => KeyValuePair.Create(entry.Key, entry.Value.ToJson())));
}

internal sealed record MapEntry(string Key, SourcePlace Place, SourceNode Value);

/// <summary>The path from the root of a file to a value, as a linked list; its text is created on demand.</summary>
internal sealed class NodePath(NodePath? parent, string? key, int index)
{
    public static NodePath Root { get; } = new(null, null, 0);

    public NodePath Field(string name) => new(this, name, 0);

    public NodePath Item(int position) => new(this, null, position);

    /// <summary>The path in the notation of users: <c>faults[2].at</c>.</summary>
    /// <remarks><see cref="ScenarioLimits.Depth"/> limits the length of the chain, and so the recursion.</remarks>
    public override string ToString()
    {
        if (parent is null)
        {
            return "";
        }

        if (key is null)
        {
            return Invariant($"{parent}[{index}]");
        }

        return parent.ToString() is [_, ..] outer ? $"{outer}.{key}" : key;
    }
}

/// <summary>A text with its origin, a file or a command-line option. Locations include line and column only with
/// <paramref name="HasLines"/>.</summary>
internal sealed record SourceText(string File, string Text, bool HasLines = true)
{
    private const string OtherSpaces = "\u00A0\u2007\u2009\u202F";

    private static readonly SearchValues<char> ForbiddenCharacters = SearchValues.Create(
        [.. Enumerable.Range(0, 0xA0).Select(c => (char)c)
            .Where(c => char.IsControl(c) && c is not ('\n' or '\r' or '\t' or '\u0085'))]);

    public SourcePlace Start => PlaceAt(1, 1);

    /// <summary>The location of a line and column, both from 1.</summary>
    public SourcePlace PlaceAt(long line, long column) =>
        HasLines ? new SourcePlace(File, (int)line, (int)column) : new SourcePlace(File, 0, 0);

    public SourcePlace PlaceAt(int index)
    {
        ReadOnlySpan<char> before = Text.AsSpan(0, index);
        return PlaceAt(before.Count('\n') + 1, index - before.LastIndexOf('\n'));
    }

    /// <summary>The index of the first control character that YAML does not permit.</summary>
    public int? FindForbidden() => Text.AsSpan().IndexOfAny(ForbiddenCharacters) is >= 0 and int index ? index : null;

    /// <summary>The same text with spaces for its no-break and thin spaces; null if it has none.</summary>
    public SourceText? WithPlainSpaces() => Text.AsSpan().ContainsAny(OtherSpaces)
        ? this with { Text = OtherSpaces.Aggregate(Text, (text, space) => text.Replace(space, ' ')) }
        : null;
}
