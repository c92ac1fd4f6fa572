using System.Collections.Immutable;
using TaskSwarm.Serving.Requests;

namespace TaskSwarm.Serving.Engine;

/// <summary>A segment of a prompt; requests with equal first segments share a prefix. Equal segments after an equal
/// prefix have equal ids.</summary>
/// <param name="Id">Its id.</param>
/// <param name="Tokens">Its length.</param>
/// <param name="Version">Rises when a checker has the segment written again. An older version is of no use.</param>
internal readonly record struct PrefixSegment(long Id, int Tokens, int Version = 0);

/// <summary>
/// The memory for keys and values in blocks of 16 tokens, as vLLM divides it. Segments of prompts that no sequence uses
/// any more stay cached until their memory is needed: the least recently used goes first, and of one prompt its end.
/// </summary>
internal sealed class KvCache(int blocks)
{
    public const int BlockTokens = 16;

    private readonly SortedDictionary<long, CachedSegment> _segments = [];
    private readonly SortedDictionary<long, long> _idle = [];
    private long _uses;

    public int Used { get; private set; }

    /// <summary>Blocks of cached segments that no sequence uses.</summary>
    public int Idle { get; private set; }

    /// <summary>Blocks that sequences can get; cached segments make room for them.</summary>
    public int Available => blocks - Used;

    public static int BlocksFor(int tokens) => (tokens + BlockTokens - 1) / BlockTokens;

    /// <summary>Takes blocks for the whole context of a sequence, and finds the prefix of its prompt that is cached.
    /// </summary>
    /// <returns>Whether there is room; if not, nothing has changed.</returns>
    public bool TryAdmit(Sequence sequence)
    {
        (int segments, int tokens, int unused) = Find(sequence.Request);
        int own = BlocksFor(sequence.Known) - (tokens / BlockTokens);
        if (own + unused > Available)
        {
            return false;
        }

        for (int i = 0; i < segments; i++)
        {
            Use(_segments[sequence.Request.Prefix[i].Id]);
        }

        // One token at least is computed, since the next token follows from it.
        int found = Math.Min(tokens, sequence.Known - 1);
        sequence.Segments = segments;
        sequence.SharedTokens = tokens;
        sequence.Computed = found - (found % BlockTokens);
        Allocate(sequence, own);
        return true;
    }

    public int CachedTokens(Request request) => Find(request).Tokens;

    public void Reset()
    {
        _segments.Clear();
        _idle.Clear();
        Used = 0;
        Idle = 0;
    }

    /// <summary>Takes the blocks that a running sequence lacks for a number of tokens.</summary>
    /// <returns>Whether there is room; if not, nothing has changed.</returns>
    public bool TryGrow(Sequence sequence, int tokens)
    {
        int lacking = Lacking(sequence, tokens);
        if (lacking > Available)
        {
            return false;
        }

        Allocate(sequence, lacking);
        return true;
    }

    public static int Lacking(Sequence sequence, int tokens) =>
        Math.Max(0, BlocksFor(tokens) - (sequence.SharedTokens / BlockTokens) - sequence.Blocks);

    /// <summary>Makes the computed segments of a prompt available to other sequences, and when the sequence is
    /// finished also those that reach into its output.</summary>
    public void Share(Sequence sequence, bool isFinished)
    {
        Request request = sequence.Request;
        int computed = request.Prompt + (isFinished ? request.Output : 0);
        while (sequence.Segments < request.Prefix.Length)
        {
            PrefixSegment segment = request.Prefix[sequence.Segments];
            int end = sequence.SharedTokens + segment.Tokens;
            if (end > computed)
            {
                return;
            }

            int size = (end / BlockTokens) - (sequence.SharedTokens / BlockTokens);
            if (!_segments.TryGetValue(segment.Id, out CachedSegment? cached))
            {
                cached = new CachedSegment { Id = segment.Id, Blocks = size };
                _segments.Add(segment.Id, cached);
                Idle += size;
                _idle.Add(cached.LastUse = ++_uses, segment.Id);
            }

            // The sequence's own copy becomes the cached one, or is given back if there is one already.
            Used -= size;
            sequence.Blocks -= size;
            cached.Version = Math.Max(cached.Version, segment.Version);
            Use(cached);
            sequence.Segments++;
            sequence.SharedTokens = end;
        }
    }

    /// <summary>Gives back all blocks of a sequence; shared segments stay cached.</summary>
    public void Release(Sequence sequence)
    {
        Used -= sequence.Blocks;
        for (int i = sequence.Segments - 1; i >= 0; i--)
        {
            CachedSegment segment = _segments[sequence.Request.Prefix[i].Id];
            segment.Users--;
            if (segment.Users == 0)
            {
                Used -= segment.Blocks;
                Idle += segment.Blocks;
                _idle.Add(segment.LastUse = ++_uses, segment.Id);
            }
        }

        sequence.Blocks = 0;
        sequence.Segments = 0;
        sequence.SharedTokens = 0;
        sequence.Computed = 0;
    }

    /// <summary>The cached prefix of a prompt: number of segments, their tokens, and those of their blocks that
    /// no sequence uses.</summary>
    private (int Segments, int Tokens, int Idle) Find(Request request)
    {
        int segments = 0;
        int tokens = 0;
        int idle = 0;
        foreach (PrefixSegment segment in request.Prefix)
        {
            if (!_segments.TryGetValue(segment.Id, out CachedSegment? cached) || cached.Version < segment.Version
                || tokens + segment.Tokens > request.Prompt)
            {
                break;
            }

            segments++;
            tokens += segment.Tokens;
            idle += cached.Users == 0 ? cached.Blocks : 0;
        }

        return (segments, tokens, idle);
    }

    private void Use(CachedSegment segment)
    {
        if (segment.Users == 0)
        {
            _idle.Remove(segment.LastUse);
            Idle -= segment.Blocks;
            Used += segment.Blocks;
        }

        segment.Users++;
    }

    private void Allocate(Sequence sequence, int count)
    {
        sequence.Blocks += count;
        Used += count;
        while (Used + Idle > blocks)
        {
            KeyValuePair<long, long> oldest = _idle.First();
            _idle.Remove(oldest.Key);
            _segments.Remove(oldest.Value, out CachedSegment? segment);
            Idle -= segment!.Blocks;
        }
    }
}

internal sealed class CachedSegment
{
    public long Id { get; set; }

    public int Version { get; set; }

    public int Blocks { get; set; }

    /// <summary>Running sequences that use it.</summary>
    public int Users { get; set; }

    /// <summary>Number of the use after which nobody used it any more.</summary>
    public long LastUse { get; set; }
}
