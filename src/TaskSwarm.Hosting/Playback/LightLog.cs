using TaskSwarm.Kernel.Events;

namespace TaskSwarm.Hosting.Playback;

/// <summary>The colours of the agents' lights over time.</summary>
internal sealed class LightLog(PlaybackClock clock)
{
    private const int MostChanges = 4_000_000;

    private readonly SortedDictionary<int, List<(uint Tick, int Rgb)>> _changes = [];
    private int _count;

    /// <summary>Adds the light of an event.</summary>
    public void OnEvent(in EventRecord record)
    {
        if (record.Event is not ILightEvent light)
        {
            return;
        }

        _changes.GetOrAdd(record.Agent.Index, static _ => []).Add((clock.Of(record.Time), light.Rgb & 0xFFFFFF));
        if (++_count > MostChanges)
        {
            uint step = StepFor(MostChanges / 2);
            foreach (int agent in _changes.Keys.ToList())
            {
                _changes[agent] = [.. Thinned(_changes[agent], step)];
            }

            _count = _changes.Values.Sum(changes => changes.Count);
        }
    }

    /// <summary>Writes the columns, with at most some changes or one for each agent; none for a run without lights.
    /// </summary>
    public void Write(PlaybackFile file, int agents, int limit)
    {
        if (_count == 0)
        {
            return;
        }

        uint step = StepFor(limit);
        (List<uint> first, List<(uint Tick, int Rgb)> all) = ([0], []);
        for (int agent = 0; agent < agents; agent++)
        {
            all.AddRange(Thinned(_changes.GetValueOrDefault(agent) ?? [], step));
            first.Add((uint)all.Count);
        }

        file.Add("light.first", first);
        file.Add("light.time", all.Select(change => change.Tick));
        file.Add("light.rgb", all.Select(change => change.Rgb));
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
    private static IEnumerable<(uint Tick, int Rgb)> Thinned(List<(uint Tick, int Rgb)> changes, uint step) =>
        changes.Where((change, i) => i == changes.Count - 1 || changes[i + 1].Tick / step != change.Tick / step);
}
