using System.Collections.Immutable;

namespace TaskSwarm.ContentDelivery;

/// <summary>The contents stored in a cache, and the target contents once all awards are carried out.</summary>
/// <remarks>Neither exceeds the storage. Stored contents outside the target stay until their space is needed.</remarks>
internal sealed class ContentStore(ImmutableArray<int> sizes, long storage)
{
    private readonly SortedDictionary<int, long> _held = [];
    private readonly SortedSet<int> _wanted = [];
    private long _uses;

    public long Storage => storage;

    /// <summary>The stored contents, in ascending order.</summary>
    public ImmutableArray<int> Held => [.. _held.Keys];

    /// <summary>The target contents, in ascending order.</summary>
    public IReadOnlyCollection<int> Wanted => _wanted;

    public bool Holds(int content) => _held.ContainsKey(content);

    /// <summary>Whether a content is in the target.</summary>
    public bool Wants(int content) => _wanted.Contains(content);

    /// <summary>Storage not taken by the target, bytes.</summary>
    public long Unclaimed => storage - _wanted.Sum(c => (long)sizes[c]);

    public int SizeOf(int content) => sizes[content];

    public void Use(int content) => _held[content] = ++_uses;

    public void Want(int content) => _wanted.Add(content);

    public void Forgo(int content) => _wanted.Remove(content);

    public bool IsFor(ImmutableArray<int> otherSizes, long otherStorage) =>
        storage == otherStorage && sizes.SequenceEqual(otherSizes);

    /// <summary>A store of other dimensions, without a target, with the most recently used contents that fit.</summary>
    public ContentStore Resized(ImmutableArray<int> otherSizes, long otherStorage)
    {
        var resized = new ContentStore(otherSizes, otherStorage);
        foreach ((int content, _) in _held.Where(h => otherSizes[h.Key] <= otherStorage).OrderBy(h => h.Value))
        {
            resized.Store(content);
        }

        return resized;
    }

    /// <summary>Stores a content that is no larger than the storage.</summary>
    /// <returns>The evicted contents: the least recently used ones outside the target.</returns>
    public IReadOnlyList<int> Store(int content)
    {
        var evicted = new List<int>();
        long free = storage - sizes[content] - _held.Keys.Sum(c => (long)sizes[c]);
        while (free < 0)
        {
            int victim = _held.Where(h => !_wanted.Contains(h.Key)).MinBy(h => h.Value).Key;
            _held.Remove(victim);
            evicted.Add(victim);
            free += sizes[victim];
        }

        Use(content);
        return evicted;
    }
}

/// <summary>A cache's bid for a content, net of the contents to be evicted.</summary>
/// <remarks>
/// Sequential single-item auctions whose bids depend on the bidder's earlier awards (Lagoudakis et al., RSS 2005;
/// Koenig et al., AAAI 2006): after each award all caches bid again, so bids fall as storage fills. With contents of
/// equal size and no eviction this is the greedy algorithm for a submodular function over a partition matroid, which
/// guarantees half of the optimum (Fisher, Nemhauser and Wolsey 1978); otherwise there is no guarantee.
/// </remarks>
/// <param name="Content">The content.</param>
/// <param name="Saving">Waiting time of clients saved per second, net of the increase for evicted contents, s.</param>
/// <param name="Victims">The contents to evict, in order.</param>
internal sealed record CacheBid(int Content, double Saving, IReadOnlyList<int> Victims)
{
    /// <summary>
    /// The best positive bid over the lots; null if there is none. Ties go to the lower content number.
    /// </summary>
    /// <param name="store">The target contents of the cache.</param>
    /// <param name="lots">The contents on offer.</param>
    /// <param name="valueOf">Value of storing a content: waiting time saved per second, s.</param>
    public static CacheBid? Best(ContentStore store, IEnumerable<int> lots, Func<int, double> valueOf)
    {
        (int Content, double Value)[] wanted = [.. InOrderOfLoss(store, valueOf)];
        CacheBid? best = null;
        foreach (int lot in lots.Order())
        {
            if (!store.Wants(lot) && store.SizeOf(lot) <= store.Storage)
            {
                CacheBid bid = Of(lot, store, wanted, valueOf(lot));
                if (bid.Saving > (best?.Saving ?? 0))
                {
                    best = bid;
                }
            }
        }

        return best;
    }

    /// <summary>The contents to evict for a content that is no larger than the storage.</summary>
    public static IReadOnlyList<int> VictimsOf(int content, ContentStore store, Func<int, double> valueOf) =>
        Of(content, store, InOrderOfLoss(store, valueOf), 0).Victims;

    private static IEnumerable<(int Content, double Value)> InOrderOfLoss(
        ContentStore store, Func<int, double> valueOf) =>
        store.Wanted.Select(c => (Content: c, Value: valueOf(c)))
            .OrderBy(c => c.Value / store.SizeOf(c.Content)).ThenBy(c => c.Content);

    private static CacheBid Of(
        int content, ContentStore store, IEnumerable<(int Content, double Value)> wanted, double value)
    {
        long free = store.Unclaimed;
        var victims = new List<int>();
        foreach ((int victim, double loss) in wanted)
        {
            if (free >= store.SizeOf(content))
            {
                break;
            }

            victims.Add(victim);
            free += store.SizeOf(victim);
            value -= loss;
        }

        return new CacheBid(content, value, victims);
    }
}
