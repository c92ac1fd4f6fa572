namespace TaskSwarm.Reports.Playback;

/// <summary>Keeps evenly spaced entries of a sequence of unknown length: every n-th, where n doubles whenever there are
/// too many.</summary>
internal sealed class Thinned<T>(int max)
{
    private long _stride = 1;

    /// <summary>The length of the sequence.</summary>
    public long Total { get; private set; }

    public List<T> Kept { get; } = [];

    public Thinned<T> AddRange(IEnumerable<T> entries)
    {
        foreach (T entry in entries)
        {
            Add(entry);
        }

        return this;
    }

    public void Add(T entry)
    {
        if (Total++ % _stride != 0)
        {
            return;
        }

        Kept.Add(entry);
        if (Kept.Count > max)
        {
            _stride *= 2;
            int i = 0;
            Kept.RemoveAll(_ => i++ % 2 != 0);
        }
    }

    /// <summary>At most a number of the entries, evenly spaced.</summary>
    public IEnumerable<T> Take(int limit)
    {
        int stride = Math.Max(1, (Kept.Count + limit - 1) / Math.Max(1, limit));
        return limit <= 0 ? [] : Kept.Where((_, i) => i % stride == 0);
    }
}
