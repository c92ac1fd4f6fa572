using System.Collections.Immutable;
using TaskSwarm.Serving.Engine;

namespace TaskSwarm.Serving.Traces;

/// <summary>
/// The prompts of a trace as a radix tree of their blocks. Each turn of an agent repeats all before it, so the tree is
/// far smaller than the trace. Blocks between two branches are always used together, and become one segment.
/// </summary>
internal sealed class PromptTree
{
    /// <summary>A cache evicts whole segments, so longer ones would leave much of it unused.</summary>
    private const int MaxSegmentTokens = 4096;

    private readonly Dictionary<(Node? Parent, long FirstId), Node> _children = [];

    /// <summary>The end of a prompt, given the ids of its blocks; null if it has none.</summary>
    public Node? Add(ReadOnlySpan<long> ids, int blockTokens)
    {
        int most = Math.Max(1, MaxSegmentTokens / blockTokens);
        Node? node = null;
        for (int depth = 0; depth < ids.Length; depth = node.Depth)
        {
            ReadOnlySpan<long> rest = ids[depth..];
            if (_children.TryGetValue((node, rest[0]), out Node? child))
            {
                node = Cut(child, depth + rest.CommonPrefixLength(child.Ids.Span));
            }
            else
            {
                long[] own = rest[..Math.Min(rest.Length, most - (depth % most))].ToArray();
                node = _children[(node, rest[0])] = new Node(depth + own.Length) { Parent = node, Ids = own };
            }
        }

        return node;
    }

    /// <summary>The end of the first so many blocks of a prompt: at least one, and at most all.</summary>
    public Node Cut(Node end, int blocks)
    {
        Node node = end;
        while (node.Parent is { } parent && parent.Depth >= blocks)
        {
            node = parent;
        }

        if (node.Depth == blocks)
        {
            return node;
        }

        int kept = node.Depth - blocks;
        var upper = new Node(blocks) { Parent = node.Parent, Ids = node.Ids[..^kept] };
        (node.Parent, node.Ids) = (upper, node.Ids[^kept..]);
        _children[(upper.Parent, upper.Ids.Span[0])] = upper;
        _children[(upper, node.Ids.Span[0])] = node;
        return upper;
    }

    /// <summary>The segments of a prompt of so many tokens, whose last block may be partial. All prompts must have
    /// been added and cut.</summary>
    public static ImmutableArray<PrefixSegment> SegmentsOf(Node? end, int tokens, int blockTokens)
    {
        var segments = new List<PrefixSegment>();
        for (Node? node = end; node is not null; node = node.Parent)
        {
            long before = (long)(node.Parent?.Depth ?? 0) * blockTokens;
            long until = Math.Min(tokens, (long)node.Depth * blockTokens);
            segments.Add(new PrefixSegment(node.Ids.Span[^1], (int)(until - before)));
        }

        segments.Reverse();
        return [.. segments];
    }

    /// <summary>The blocks after those of its parent.</summary>
    internal sealed class Node(int depth)
    {
        /// <summary>The number of blocks from the start of a prompt to its end.</summary>
        public int Depth => depth;

        public Node? Parent { get; set; }

        public ReadOnlyMemory<long> Ids { get; set; }
    }
}
