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
    private readonly Dictionary<ulong, int> _groupWith = [];
    private readonly List<int> _groupOfEntry = [];

    /// <summary>For each group, an earlier one that it was joined with, or itself (union-find). The first has the facts
    /// of all.</summary>
    private readonly List<int> _towardsFirst = [];
    private readonly List<Group> _groups = [];

    public void Add(TraceEntry entry)
    {
        ulong[] keys = [.. entry.Keys.OfType<string>().Select(StableHash.Of)];
        int[] known = [.. keys.Where(_groupWith.ContainsKey).Select(key => FirstOf(_groupWith[key]))];
        int own = known.DefaultIfEmpty(_groups.Count).Min();
        var group = new Group(entry.Start ?? long.MaxValue, entry.Start ?? long.MinValue, entry.IsCall);
        if (known.Length == 0)
        {
            _towardsFirst.Add(own);
            _groups.Add(group);
        }

        foreach (int other in known)
        {
            _towardsFirst[other] = own;
            _groups[own] = group = group.With(_groups[other]).With(_groups[own]);
        }

        _groupOfEntry.Add(own);
        foreach (ulong key in keys)
        {
            _groupWith.TryAdd(key, own);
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
        return [.. Enumerable.Range(0, _groupOfEntry.Count).Where(i => wanted.Contains(FirstOf(_groupOfEntry[i])))];
    }

    private int FirstOf(int group)
    {
        while (_towardsFirst[group] != group)
        {
            group = _towardsFirst[group] = _towardsFirst[_towardsFirst[group]];
        }

        return group;
    }

    private readonly record struct Group(long Earliest, long Latest, bool HasCall)
    {
        public Group With(Group other) =>
            new(Math.Min(Earliest, other.Earliest), Math.Max(Latest, other.Latest), HasCall || other.HasCall);
    }
}
