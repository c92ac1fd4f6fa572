using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Time;
using Change = (uint At, int Busy, int Down, int Held, int Gone);
using Row = (uint At, TaskSwarm.Reports.Playback.PlaybackStatus Status, ushort Held);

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
internal static class StatusColumns
{
    /// <summary>Writes at most a number of changes, the times of which are rounded if necessary.</summary>
    public static void Write(PlaybackFile file, PlaybackBuilder run, WorkBar[] bars, int limit)
    {
        const uint Pixels = 16_000;
        Change[][] changes = [.. ChangesOf(run, bars.ToLookup(bar => bar.Agent))];
        Row[][] RowsWith(uint step) => Array.ConvertAll(changes, own => RowsOf(own, step).ToArray());

        Row[][] byAgent = RowsWith(1);
        uint end = run.Clock.Of(run.Now);
        for (uint step = 1 + (end / Pixels); byAgent.Sum(own => own.Length) > limit && step <= end; step *= 2)
        {
            byAgent = RowsWith(step);
        }

        List<Row> rows = file.AddGroups("status", byAgent);
        file.Add("status.time", rows.Select(row => row.At));
        file.Add("status.value", rows.Select(row => (byte)row.Status));
        file.Add("status.held", rows.Select(row => row.Held));
    }

    /// <summary>The changes of each agent, in order of time.</summary>
    private static IEnumerable<Change[]> ChangesOf(PlaybackBuilder run, ILookup<int, WorkBar> bars)
    {
        ILookup<int, (AgentId Agent, SimTime From, SimTime Until)> held =
            run.Account.Lives.Values.SelectMany(task => task.Held).ToLookup(h => h.Agent.Index);
        bool hasWork = run.Account.Lives.Count > 0 || !run.Changes.Work.IsEmpty;
        Change[] During(WorkBar bar, int busy, int down) =>
            [(run.Clock.Of(bar.From), busy, down, 0, 0), (run.Clock.Of(bar.To), -busy, -down, 0, 0)];

        for (int agent = 0; agent < run.AgentCount; agent++)
        {
            IReadOnlyList<(uint Tick, int Value)> work = run.Changes.Work.Of(agent);
            Change[] changes =
            [
                (0, hasWork && run.Coordinates(agent) ? 1 : 0, 0, 0, 0),
                .. bars[agent].SelectMany(bar => bar.Kind == WorkLog.Down ? During(bar, 0, 1) : During(bar, 1, 0)),
                .. work.Select((w, i) => (w.Tick, w.Value - (i == 0 ? 0 : work[i - 1].Value), 0, 0, 0)),
                .. held[agent].Select(h => (run.Clock.Of(h.From), 0, 0, 1, 0)),
                .. held[agent].Where(h => h.Until < SimTime.Never).Select(h => (run.Clock.Of(h.Until), 0, 0, -1, 0)),
                run.Work.Gone.TryGetValue(agent, out SimTime gone) ? (run.Clock.Of(gone), 0, 0, 0, 1) : default,
            ];
            Array.Sort(changes, static (a, b) => a.At.CompareTo(b.At));
            yield return changes;
        }
    }

    /// <summary>Changes within <paramref name="step"/> ticks become one.</summary>
    private static IEnumerable<Row> RowsOf(Change[] changes, uint step)
    {
        int busy = 0;
        int down = 0;
        int held = 0;
        int gone = 0;
        Row before = default;
        foreach ((int i, Change change) in changes.Index())
        {
            busy += change.Busy;
            down += change.Down;
            held += change.Held;
            gone += change.Gone;
            PlaybackStatus status = PlaybackStatus.Idle;
            if (gone > 0)
            {
                status = PlaybackStatus.Gone;
            }
            else if (down > 0)
            {
                status = PlaybackStatus.Down;
            }
            else if (busy > 0)
            {
                status = PlaybackStatus.Busy;
            }

            Row now = (change.At, status, (ushort)Math.Clamp(held, 0, ushort.MaxValue));
            bool endsStep = i == changes.Length - 1 || changes[i + 1].At / step != change.At / step;
            if (endsStep && (now.Status, now.Held) != (before.Status, before.Held))
            {
                yield return before = now;
            }
        }
    }
}
