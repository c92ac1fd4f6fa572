using System.Buffers;
using YamlDotNet.Core;
using YamlDotNet.Core.Events;
using static System.FormattableString;

namespace TaskSwarm.Scenarios.Format;

/// <summary>Parses YAML text into nodes with source locations: resolves anchors, aliases and merge keys, enforces
/// limits, and rejects duplicate keys.</summary>
internal sealed class YamlReader(SourceText source, Problems problems, Func<string, string, int?>? maxItems)
{
    private const string MergeKey = "<<";

    /// <summary>Items up to which a list is read whatever its limit, so that all problems are reported.</summary>
    private const int LongList = 20_000;

    private static readonly SearchValues<char> Indicators = SearchValues.Create(",:-?[{");

    private readonly SafeYamlParser _parser = new(new Scanner(new StringReader(source.Text), skipComments: true));
    private readonly Dictionary<string, SourceNode?> _anchors = new(StringComparer.Ordinal);
    private string? _kind;
    private int _nodes;
    private int _aliases;

    /// <summary>Reads a text with a single document; null if it is invalid, with problems reported.</summary>
    /// <param name="source">The text.</param>
    /// <param name="problems">Receives problems.</param>
    /// <param name="maxItems">The limit of a list at the top of a scenario, by its kind and the list's key; null for
    /// none. Reading stops in a list that is far too long.</param>
    public static SourceNode? Read(SourceText source, Problems problems, Func<string, string, int?>? maxItems = null)
    {
        try
        {
            new YamlReader(source, problems, null).CheckText();
            return new YamlReader(source, problems, maxItems).ReadDocument();
        }
        catch (Exception e) when (e is YamlException or FileRefusedException)
        {
            problems.Add((e as FileRefusedException)?.Problem ?? YamlMistakes.Explain(source, (YamlException)e));
            return null;
        }
    }

    /// <summary>Refuses a text with wrong characters, or with too many values before they take memory. Stops at any
    /// other error, which <see cref="ReadDocument"/> reports.</summary>
    private void CheckText()
    {
        if (source.Text.Length > ScenarioLimits.FileBytes)
        {
            throw Refuse(source.Start, Invariant($"{source.Text.Length} characters"),
                Invariant($"at most {ScenarioLimits.FileBytes}"));
        }
        if (source.FindForbidden() is { } at)
        {
            throw Refuse(
                source.PlaceAt(at), $"the character U+{(int)source.Text[at]:X4}", "text without control characters");
        }
        // An indicator introduces at most two values, so most texts need not be parsed twice.
        if (1 + (2L * source.Text.AsSpan().CountAny(Indicators)) <= ScenarioLimits.Nodes)
        {
            return;
        }
        try
        {
            int depth = 0;
            while (depth <= ScenarioLimits.Depth && _parser.MoveNext() && _parser.Current is not DocumentEnd)
            {
                if (_parser.Current is NodeEvent start)
                {
                    CountNode(PlaceOf(start.Start));
                }
                depth += _parser.Current is StreamStart or DocumentStart ? 0 : _parser.Current!.NestingIncrease;
            }
        }
        catch (YamlException)
        {
            // ReadDocument reports it, together with earlier problems.
        }
    }

    private SourceNode? ReadDocument()
    {
        _parser.Consume<StreamStart>();
        if (_parser.Accept<StreamEnd>(out _))
        {
            return new ScalarNode(source.Start, "", isQuoted: false);
        }
        _parser.Consume<DocumentStart>();
        SourceNode root = ReadNode(NodePath.Root, 1);
        _parser.Consume<DocumentEnd>();
        if (_parser.TryConsume<DocumentStart>(out DocumentStart? second))
        {
            problems.Add(PlaceOf(second.Start), "", "a second document", "one document a file");
        }
        return root;
    }

    // Recursion is bounded by ScenarioLimits.Depth.
    private SourceNode ReadNode(NodePath path, int depth)
    {
        if (_parser.TryConsume<AnchorAlias>(out AnchorAlias? alias))
        {
            return Resolve(alias, depth);
        }
        NodeEvent start = _parser.Consume<NodeEvent>();
        SourcePlace place = PlaceOf(start.Start);
        CountNode(place);
        if (depth > ScenarioLimits.Depth)
        {
            throw TooDeep(place);
        }
        if (!start.Tag.IsEmpty && !start.Tag.IsNonSpecific)
        {
            string tag = ScalarNode.Shorten(start.Tag.Value);
            problems.Add(place, path.ToString(), $"the tag {tag}", "a value without a tag");
        }
        string? anchor = start.Anchor.IsEmpty ? null : start.Anchor.Value;
        if (anchor is not null)
        {
            // Null marks an anchor whose value is still being read: an alias to it would be recursive.
            _anchors[anchor] = null;
        }
        SourceNode node = start switch
        {
            Scalar scalar => new ScalarNode(place, scalar.Value, scalar.Style != ScalarStyle.Plain),
            SequenceStart => ReadList(place, path, depth),
            _ => ReadMap(place, path, depth),
        };
        if (anchor is not null)
        {
            _anchors[anchor] = node;
        }
        return node.Weight <= ScenarioLimits.Nodes ? node : throw TooManyNodes(place);
    }

    private ListNode ReadList(SourcePlace place, NodePath path, int depth)
    {
        var items = new List<SourceNode>();
        int? most = null;
        while (!_parser.TryConsume<SequenceEnd>(out _))
        {
            if (items.Count == LongList && depth == 2 && _kind is not null)
            {
                most = maxItems?.Invoke(_kind, path.ToString());
            }
            if (items.Count > most)
            {
                throw new FileRefusedException(new Problem(
                    place, path.ToString(), Invariant($"a list of more than {items.Count} items"),
                    Invariant($"a list of at most {most} items")));
            }
            items.Add(ReadNode(path.Item(items.Count), depth + 1));
        }
        if (YamlMistakes.DecimalCommaIn(items) is (var whole, var sentence))
        {
            // Either can be refused: the list for its length, the number for its lack of a unit.
            problems.Doubt(place, sentence, whole.Place);
        }
        return new ListNode(place, items);
    }

    private MapNode ReadMap(SourcePlace place, NodePath path, int depth)
    {
        var own = new OrderedDictionary<string, MapEntry>(StringComparer.Ordinal);
        var merged = new List<MapNode>();
        while (!_parser.TryConsume<MappingEnd>(out _))
        {
            SourceNode key = ReadNode(path, depth + 1);
            string name = key is ScalarNode named ? named.Text : "?";
            NodePath valuePath = path.Field(ScalarNode.Shorten(name));
            SourceNode value = ReadNode(valuePath, depth + 1);
            if (depth == 1 && name == "kind")
            {
                _kind = (value as ScalarNode)?.Text;
            }

            if (key is not ScalarNode scalar)
            {
                problems.Add(key.Place, path.ToString(), $"{key.Describe()} as a key", "a name as a key");
            }
            else if (scalar is { Text: MergeKey, IsQuoted: false })
            {
                IReadOnlyList<SourceNode> items = (value as ListNode)?.Items ?? [value];
                merged.AddRange(items.OfType<MapNode>());
                foreach (SourceNode item in items.Where(item => item is not MapNode))
                {
                    problems.Add(item.Place, $"{valuePath}", item.Describe(), "a map, or a list of maps, to merge");
                }
            }
            else if (YamlMistakes.InKey(scalar, value, own.Values.LastOrDefault()?.Value, path) is { } mistake)
            {
                throw new FileRefusedException(mistake);
            }
            else if (!own.TryAdd(name, new MapEntry(name, key.Place, value)))
            {
                problems.Add(key.Place, valuePath.ToString(), "the same key again",
                    Invariant($"every key once; the first is at line {own[name].Place.Line}"));
            }
        }
        // Own keys take precedence over merged ones, and earlier merged maps over later (YAML merge key, 2005 draft).
        foreach (MapEntry entry in merged.SelectMany(map => map.Entries))
        {
            if (own.TryAdd(entry.Key, entry))
            {
                CountNode(place);
            }
        }
        return new MapNode(place, [.. own.Values]);
    }

    private void CountNode(SourcePlace place)
    {
        if (++_nodes > ScenarioLimits.Nodes)
        {
            throw TooManyNodes(place);
        }
    }

    private SourceNode Resolve(AnchorAlias alias, int depth)
    {
        SourcePlace place = PlaceOf(alias.Start);
        string name = alias.Value.Value;
        if (++_aliases > ScenarioLimits.Aliases)
        {
            throw Refuse(place, "more aliases than the limit", Invariant($"at most {ScenarioLimits.Aliases}"));
        }
        if (!_anchors.TryGetValue(name, out SourceNode? node))
        {
            throw Refuse(place, $"*{ScalarNode.Shorten(name)}, an alias of nothing",
                "the name of an anchor (&name) further up, or a pattern in quotes");
        }
        if (node is null)
        {
            throw Refuse(place, $"*{ScalarNode.Shorten(name)} inside its own anchor",
                "an alias outside the value it repeats");
        }
        // Nested aliases could exceed any depth, although the file itself is not deeply nested.
        return depth + node.Height - 1 <= ScenarioLimits.Depth ? node : throw TooDeep(place);
    }

    private SourcePlace PlaceOf(Mark mark) => source.PlaceAt(mark.Line, mark.Column);

    public static FileRefusedException TooDeep(SourcePlace place) =>
        Refuse(place, "lists or maps nested deeper than the limit",
            Invariant($"at most {ScenarioLimits.Depth} levels"));

    private static FileRefusedException TooManyNodes(SourcePlace place) =>
        Refuse(place, "more values than the limit, counting what aliases repeat",
            Invariant($"at most {ScenarioLimits.Nodes}"));

    private static FileRefusedException Refuse(SourcePlace place, string found, string expected) =>
        new(new Problem(place, "", found, expected));
}

/// <summary>The library's parser, with all exceptions converted to the documented one: for some invalid texts its
/// scanner throws others.</summary>
internal sealed class SafeYamlParser(Scanner scanner) : IParser
{
    private readonly Parser _parser = new(scanner);

    public ParsingEvent? Current => _parser.Current;

    public bool MoveNext()
    {
        try
        {
            return _parser.MoveNext();
        }
        catch (Exception e) when (e is not YamlException)
        {
            Mark mark = scanner.CurrentPosition;
            throw new YamlException(mark, mark, "a character that makes no sense at its place", e);
        }
    }
}
