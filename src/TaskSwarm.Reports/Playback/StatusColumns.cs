namespace TaskSwarm.Reports.Playback;

/// <summary>The values of the column <c>status.value</c>.</summary>
internal enum PlaybackStatus : byte
{
    Idle,
    Busy,
    Down,
    Gone,
}

/// <summary>Whether agents work, wait, are down or have left, and how many tasks they hold.</summary>
internal sealed class StatusColumns
{
    private readonly List<uint> _first = [0];
    private readonly List<(uint At, PlaybackStatus Status, ushort Held)> _rows = [];
    private readonly List<(uint At, int Busy, int Down, int Held, int Gone)> _changes = [];
    private readonly uint _step;

    /// <summary>Changes within <paramref name="step"/> ticks become one; bars are ordered by agent.</summary>
    private StatusColumns(PlaybackBuilder run, WorkBar[] bars, uint step)
    {
        _step = step;
        ILookup<int, (AgentId Agent, SimTime From, SimTime Until)> held =
            run.Account.Lives.Values.SelectMany(task => task.Held).ToLookup(h => h.Agent.Index);
        bool hasWork = run.Account.Lives.Count > 0 || run.Changes.HasWork;
        int bar = 0;
        for (int agent = 0; agent < run.AgentCount; agent++)
        {
            _changes.Clear();
            for (; bar < bars.Length && bars[bar].Agent <= agent; bar++)
            {
                AddBar(run.Clock, bars[bar]);
            }

            AddActivities(run.Changes.WorkOf(agent));
            if (hasWork && run.Coordinates(agent))
            {
                _changes.Add((0, 1, 0, 0, 0));
            }

            foreach ((_, SimTime from, SimTime until) in held[agent])
            {
                _changes.Add((run.Clock.Of(from), 0, 0, 1, 0));
                if (until < SimTime.Never)
                {
                    _changes.Add((run.Clock.Of(until), 0, 0, -1, 0));
                }
            }

            if (run.Work.Gone.TryGetValue(agent, out SimTime gone))
            {
                _changes.Add((run.Clock.Of(gone), 0, 0, 0, 1));
            }

            AddRows();
            _first.Add((uint)_rows.Count);
        }
    }

    /// <summary>Writes at most a number of changes, the times of which are rounded if necessary.</summary>
    public static void Write(PlaybackFile file, PlaybackBuilder run, WorkBar[] bars, int limit)
    {
        const uint Pixels = 16_000;
        var columns = new StatusColumns(run, bars, 1);
        uint end = run.Clock.Of(run.Now);
        for (uint step = 1 + (end / Pixels); columns._rows.Count > limit && step <= end; step *= 2)
        {
            columns = new StatusColumns(run, bars, step);
        }

        file.Add("status.first", columns._first);
        file.Add("status.time", columns._rows.Select(row => row.At));
        file.Add("status.value", columns._rows.Select(row => (byte)row.Status));
        file.Add("status.held", columns._rows.Select(row => row.Held));
    }

    private void AddBar(in PlaybackClock clock, in WorkBar bar)
    {
        (uint from, uint to) = (clock.Of(bar.From), clock.Of(bar.To));
        (int busy, int down) = bar.Kind == WorkLog.Down ? (0, 1) : (1, 0);
        _changes.Add((from, busy, down, 0, 0));
        _changes.Add((to, -busy, -down, 0, 0));
    }

    private void AddActivities(IReadOnlyList<(uint Tick, int Value)> work) =>
        _changes.AddRange(work.Select((w, i) => (w.Tick, w.Value - (i == 0 ? 0 : work[i - 1].Value), 0, 0, 0)));

    private void AddRows()
    {
        _changes.Sort(static (a, b) => a.At.CompareTo(b.At));
        (int busy, int down, int held, int gone) = (0, 0, 0, 0);
        (PlaybackStatus, ushort) before = (PlaybackStatus.Idle, 0);
        for (int i = 0; i < _changes.Count; i++)
        {
            (uint at, int moreBusy, int moreDown, int moreHeld, int moreGone) = _changes[i];
            (busy, down, held, gone) = (busy + moreBusy, down + moreDown, held + moreHeld, gone + moreGone);
            if (i + 1 < _changes.Count && _changes[i + 1].At / _step == at / _step)
            {
                continue;
            }

            PlaybackStatus status = gone > 0 ? PlaybackStatus.Gone : down > 0 ? PlaybackStatus.Down
                : busy > 0 ? PlaybackStatus.Busy : PlaybackStatus.Idle;
            (PlaybackStatus Status, ushort Held) now = (status, (ushort)Math.Clamp(held, 0, ushort.MaxValue));
            if (now != before)
            {
                _rows.Add((at, now.Status, now.Held));
                before = now;
            }
        }
    }
}
