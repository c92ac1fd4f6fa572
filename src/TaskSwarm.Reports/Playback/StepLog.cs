using TaskSwarm.Kernel;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Reports.Playback;

/// <summary>A whole number over time for each of several owners, such as the colour of each agent's light; 0 at first.
/// </summary>
internal sealed class StepLog(PlaybackClock clock)
{
    private const int MaxChanges = 4_000_000;

    private readonly SortedDictionary<int, List<(uint Tick, int Value)>> _changes = [];
    private int _count;

    public bool IsEmpty => _count == 0;

    /// <summary>The changes of an owner, in order of time.</summary>
    public IReadOnlyList<(uint Tick, int Value)> Of(int owner) => _changes.GetValueOrDefault(owner) ?? [];

    /// <summary>Sets a value from a time on, and forgets what was set for later times. With
    /// <paramref name="isAlways"/>, it is kept even if it changes nothing.</summary>
    public void Set(int owner, SimTime from, int value, bool isAlways = false)
    {
        uint tick = clock.Of(from);
        List<(uint Tick, int Value)> changes = _changes.GetOrAdd(owner, static _ => []);
        for (; changes.Count > 0 && changes[^1].Tick >= tick; _count--)
        {
            changes.RemoveAt(changes.Count - 1);
        }

        if (!isAlways && value == (changes.Count == 0 ? 0 : changes[^1].Value))
        {
            return;
        }

        changes.Add((tick, value));
        if (++_count > MaxChanges)
        {
            uint step = StepFor(MaxChanges / 2);
            foreach (int other in _changes.Keys.ToList())
            {
                _changes[other] = [.. Thinned(_changes[other], step)];
            }

            _count = _changes.Values.Sum(kept => kept.Count);
        }
    }

    /// <summary>Writes columns with at most some changes or one for each owner; none without a change.</summary>
    public void Write(PlaybackFile file, (string Rows, string Values) names, int owners, int limit)
    {
        if (_count == 0)
        {
            return;
        }

        uint step = StepFor(limit);
        List<(uint Tick, int Value)> all = file.AddGroups(
            names.Rows, Enumerable.Range(0, owners).Select(o => Thinned(_changes.GetValueOrDefault(o) ?? [], step)));
        file.Add($"{names.Rows}.time", all.Select(change => change.Tick));
        file.Add($"{names.Rows}.{names.Values}", all.Select(change => change.Value));
    }

    /// <summary>The ticks within which changes must become one to keep a limit.</summary>
    private uint StepFor(int limit)
    {
        const uint Growth = 4;
        uint step = 1;
        while (step < uint.MaxValue / Growth && _changes.Values.Sum(changes => Thinned(changes, step).Count()) > limit)
        {
            step *= Growth;
        }

        return step;
    }

    /// <summary>The last change within each step.</summary>
    private static IEnumerable<(uint Tick, int Value)> Thinned(List<(uint Tick, int Value)> changes, uint step) =>
        changes.Where((change, i) => i == changes.Count - 1 || changes[i + 1].Tick / step != change.Tick / step);
}
