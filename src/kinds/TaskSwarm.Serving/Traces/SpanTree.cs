namespace TaskSwarm.Serving.Traces;

/// <summary>Arranges the spans of one trace by their parents. Nothing recurses, since recorders that name the span
/// before as the parent make a tree as deep as the trace is long.</summary>
internal static class SpanTree
{
    /// <summary>The spans that are replayed, each after its parent, and siblings by their starts. The first is made
    /// up, and stands for the whole trace.</summary>
    public static List<SpanNode> Of(IReadOnlyList<RecordedSpan> trace)
    {
        List<SpanNode> nodes = TopDown([.. WithRequestsInCalls(trace), .. MissingParents(trace)]);
        for (int i = nodes.Count - 1; i > 0; i--)
        {
            nodes[i].Parent!.Include(nodes[i]);
        }

        List<SpanNode> replayed = [nodes[0]];
        foreach (SpanNode node in nodes.Skip(1))
        {
            if (node.Parent!.IsLeftOut)
            {
                node.Parent = node.Parent.Parent;
            }

            node.IsLeftOut = !node.HasWork || node.Parent!.HasAsPart(node);
            if (!node.IsLeftOut)
            {
                replayed.Add(node);
            }
        }

        return replayed;
    }

    /// <summary>Makes a POST request the child of a sibling call that encloses it. Recorders that work by callbacks do
    /// not make a call's span the current one, so that its own request lands beside it.</summary>
    private static IEnumerable<RecordedSpan> WithRequestsInCalls(IReadOnlyList<RecordedSpan> trace)
    {
        Dictionary<string, RecordedSpan> lastToEnd = [];
        foreach (RecordedSpan span in trace.OrderBy(span => (span.Start, span.Call is null)))
        {
            RecordedSpan? call = lastToEnd.GetValueOrDefault(span.Parent);
            if (span.Call is not null && (call is null || span.End > call.End))
            {
                lastToEnd[span.Parent] = span;
            }

            yield return span.IsPost && call is not null && new SpanNode(call).Encloses(new SpanNode(span))
                ? span with { Parent = call.Id }
                : span;
        }
    }

    /// <summary>A span for each parent that is named but not recorded, as long as its children together. If the trace
    /// has one root, it is the ancestor of all spans, and so of these.</summary>
    private static IEnumerable<RecordedSpan> MissingParents(IReadOnlyList<RecordedSpan> trace)
    {
        HashSet<string> known = ["", .. trace.Select(span => span.Id)];
        RecordedSpan? root = trace.Where(span => span.Parent == "").ToList() is [{ Call: null } only] ? only : null;
        IEnumerable<RecordedSpan> orphans = trace.Where(span => !known.Contains(span.Parent));
        foreach (IGrouping<string, RecordedSpan> children in orphans.GroupBy(span => span.Parent))
        {
            long start = children.Min(span => span.Start);
            long end = children.Max(span => span.End);
            string parent = root is not null && root.Start <= start && start < root.End ? root.Id : "";
            yield return new RecordedSpan(trace[0].Trace, children.Key, parent, start, end);
        }
    }

    /// <summary>Breadth first. Spans whose parents form a cycle are cut off at the earliest one.</summary>
    private static List<SpanNode> TopDown(List<RecordedSpan> spans)
    {
        SpanNode[] all = [.. spans.OrderBy(span => (span.Start, span.End)).Select(span => new SpanNode(span))];
        var children = all.GroupBy(node => node.Span.Parent).ToDictionary(same => same.Key, StringComparer.Ordinal);
        var whole = new SpanNode(new RecordedSpan("", "", "", all[0].Start, spans.Max(span => span.End)));
        List<SpanNode> nodes = [whole];
        int visited = 0;
        AddDescendants();
        foreach (SpanNode node in all)
        {
            Add(node, whole);
            AddDescendants();
        }

        return nodes;

        void Add(SpanNode node, SpanNode parent)
        {
            if (node.Parent is null)
            {
                node.Parent = parent;
                nodes.Add(node);
            }
        }

        void AddDescendants()
        {
            for (; visited < nodes.Count; visited++)
            {
                // Of spans with one id, only the first gets the children.
                children.Remove(nodes[visited].Span.Id, out IGrouping<string, SpanNode>? own);
                foreach (SpanNode child in own ?? Enumerable.Empty<SpanNode>())
                {
                    Add(child, nodes[visited]);
                }
            }
        }
    }
}

/// <summary>A span in its tree, with what its descendants tell about it. Times are microseconds of the trace.</summary>
/// <param name="span">The span.</param>
internal sealed class SpanNode(RecordedSpan span)
{
    /// <summary>Clocks differ, and recorders close spans late, so that spans of a sequence overlap a little.</summary>
    private const long MaxSkewMicros = 10_000;

    /// <summary>Skew is at most a hundredth of a span, so that short spans can still run side by side.</summary>
    private const long DurationPerSkew = 100;

    private const long Never = long.MaxValue;

    // The earliest starts among its descendants. An own call is one that no tool or agent in between has made.
    private long _firstCall = Never;
    private long _firstOwnCall = Never;
    private long _firstTool = Never;

    private long _lastDescendantOver = long.MinValue;

    public RecordedSpan Span => span;

    /// <summary>Null for the whole trace.</summary>
    public SpanNode? Parent { get; set; }

    /// <summary>Its start, or that of a descendant whose clock is behind.</summary>
    public long Start { get; private set; } = span.Start;

    public long End => span.End;

    /// <summary>From when it counts as ended: its end less the skew, but not before the spans within it.</summary>
    public long Over { get; private set; } =
        span.End - Math.Min(MaxSkewMicros, (span.End - span.Start) / DurationPerSkew);

    /// <summary>False for an agent without any other span below it.</summary>
    public bool HasWork { get; private set; } = span.Kind != SpanKind.Agent;

    public bool IsLeftOut { get; set; }

    /// <summary>Whether it is replayed as one call or tool. Any other span only groups those inside it.</summary>
    public bool IsStep => span.Kind switch
    {
        SpanKind.Call => !IsUnderWayAt(_firstOwnCall),
        SpanKind.Tool => !IsUnderWayAt(_firstCall),
        SpanKind.Other => !IsUnderWayAt(Math.Min(_firstCall, _firstTool)),
        _ => false,
    };

    /// <summary>Whether a descendant begins and ends within it.</summary>
    public bool Encloses(SpanNode inner) => IsUnderWayAt(inner.Start) && inner.Over <= End;

    /// <summary>Whether a descendant is part of its step, as an HTTP request is of a call. The tools and agents that a
    /// call has asked for are not.</summary>
    public bool HasAsPart(SpanNode inner) =>
        IsStep && Encloses(inner) && (span.Kind != SpanKind.Call || inner.Span.Kind == SpanKind.Other);

    /// <summary>Takes account of a child, after that has taken account of its own.</summary>
    public void Include(SpanNode child)
    {
        SpanKind kind = child.Span.Kind;
        Start = Math.Min(Start, child.Start);
        HasWork |= child.HasWork;
        _firstCall = Math.Min(_firstCall, kind == SpanKind.Call ? child.Start : child._firstCall);
        _firstTool = Math.Min(_firstTool, kind == SpanKind.Tool ? child.Start : child._firstTool);
        if (kind is SpanKind.Call or SpanKind.Other)
        {
            _firstOwnCall = Math.Min(_firstOwnCall, kind == SpanKind.Call ? child.Start : child._firstOwnCall);
        }

        long last = Math.Max(child.Over, child._lastDescendantOver);
        _lastDescendantOver = Math.Max(_lastDescendantOver, last);
        if (child.Over <= End)
        {
            Over = Math.Max(Over, last <= End ? last : child.Over);
        }
    }

    private bool IsUnderWayAt(long instant) => instant < Over || instant == Start;
}
