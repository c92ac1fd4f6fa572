using TaskSwarm.Kernel.Random;

namespace TaskSwarm.Serving.Traces;

/// <summary>What tells the session of a row or a span, and when that arrives.</summary>
/// <param name="Start">Its time in microseconds of the trace, if a session may begin with it.</param>
/// <param name="IsCall">Whether it calls a model.</param>
/// <param name="Keys">Entries with a key in common may be of one session.</param>
internal readonly record struct TraceEntry(long? Start, bool IsCall, IEnumerable<string?> Keys);

/// <summary>Finds the entries of a large trace that a part of it needs, with some 50 bytes for each. It may find more,
/// so the part is still chosen among their sessions.</summary>
internal sealed class SessionIndex
{
    private readonly Dictionary<ulong, int> _firstWith = [];

    /// <summary>For each entry, an earlier one of its group, or itself (union-find). The first has the facts of all.
    /// </summary>
    private readonly List<int> _towardsFirst = [];
    private readonly List<Group> _groups = [];

    public void Add(TraceEntry entry)
    {
        int own = _groups.Count;
        _towardsFirst.Add(own);
        _groups.Add(new Group(entry.Start ?? long.MaxValue, entry.Start ?? long.MinValue, entry.IsCall));
        foreach (ulong key in entry.Keys.OfType<string>().Select(StableHash.Of))
        {
            if (!_firstWith.TryAdd(key, own))
            {
                Join(FirstOf(_firstWith[key]), FirstOf(own));
            }
        }
    }

    /// <summary>The numbers of the entries of a part, and of the earliest session, from which its times count.
    /// </summary>
    /// <param name="from">Microseconds after the earliest session.</param>
    /// <param name="length">Microseconds from then on.</param>
    /// <param name="most">Most sessions.</param>
    /// <param name="later">The number of sessions that arrive after the part.</param>
    public HashSet<int> Select(long from, long length, int most, out int later)
    {
        int[] sessions = [.. Enumerable.Range(0, _groups.Count).Where(i => FirstOf(i) == i && _groups[i].HasCall)];
        long origin = sessions.Min(i => (long?)_groups[i].Earliest) ?? 0;

        // A session without any time arrives with the earliest one.
        long ArrivalOf(int i) => _groups[i].Earliest == long.MaxValue ? 0 : _groups[i].Earliest - origin;
        bool ReachesPart(int i) => ArrivalOf(i) == 0 || _groups[i].Latest - origin >= from;
        HashSet<int> wanted =
        [
            .. sessions.Where(i => ArrivalOf(i) < from && ReachesPart(i)),
            .. sessions.Where(i => ArrivalOf(i) >= from && ArrivalOf(i) - from < length).OrderBy(ArrivalOf).Take(most),
        ];
        later = sessions.Count(i => ArrivalOf(i) - from >= length);
        return [.. Enumerable.Range(0, _groups.Count).Where(i => wanted.Contains(FirstOf(i)))];
    }

    private int FirstOf(int entry)
    {
        while (_towardsFirst[entry] != entry)
        {
            entry = _towardsFirst[entry] = _towardsFirst[_towardsFirst[entry]];
        }

        return entry;
    }

    private void Join(int one, int other)
    {
        (Group a, Group b) = (_groups[one], _groups[other]);
        int first = Math.Min(one, other);
        _towardsFirst[Math.Max(one, other)] = first;
        _groups[first] = new(Math.Min(a.Earliest, b.Earliest), Math.Max(a.Latest, b.Latest), a.HasCall || b.HasCall);
    }

    private readonly record struct Group(long Earliest, long Latest, bool HasCall);
}
