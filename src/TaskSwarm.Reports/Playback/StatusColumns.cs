using TaskSwarm.Reports.Accounts;
using Row = (uint At, TaskSwarm.Reports.Playback.PlaybackStatus Status, ushort Held);

namespace TaskSwarm.Reports.Playback;

/// <summary>The values of the column <c>status.value</c>.</summary>
internal enum PlaybackStatus : byte
{
    Idle,
    Busy,
    Down,
    Gone,
    Transferring,
    Loading,
    Waiting,
}

/// <summary>Writes what agents do, and how many tasks they hold.</summary>
internal static class StatusColumns
{
    /// <summary>Writes at most a number of changes, the times of which are rounded if necessary.</summary>
    public static void Write(PlaybackFile file, PlaybackBuilder run, ActivityTimeline activities, int limit)
    {
        const uint Pixels = 16_000;
        Row RowOf(ActivityChange change) =>
            (run.Clock.Of(change.At), StatusOf(change.Activity), (ushort)Math.Clamp(change.Held, 0, ushort.MaxValue));
        Row[][] all = [.. Enumerable.Range(0, run.AgentCount).Select(a => activities.Of(a).Select(RowOf).ToArray())];
        Row[][] RowsWith(uint step) => Array.ConvertAll(all, own => Thinned(own, step).ToArray());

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

    private static PlaybackStatus StatusOf(ReportedActivity activity) => activity switch
    {
        ReportedActivity.Working or ReportedActivity.Coordinating => PlaybackStatus.Busy,
        ReportedActivity.Transferring => PlaybackStatus.Transferring,
        ReportedActivity.Loading => PlaybackStatus.Loading,
        ReportedActivity.Waiting => PlaybackStatus.Waiting,
        ReportedActivity.Down => PlaybackStatus.Down,
        ReportedActivity.Gone => PlaybackStatus.Gone,
        _ => PlaybackStatus.Idle,
    };

    /// <summary>Keeps the last row within each <paramref name="step"/> ticks, if it changes anything.</summary>
    private static IEnumerable<Row> Thinned(Row[] rows, uint step)
    {
        Row before = default;
        foreach ((int i, Row row) in rows.Index())
        {
            bool endsStep = i == rows.Length - 1 || rows[i + 1].At / step != row.At / step;
            if (endsStep && (row.Status, row.Held) != (before.Status, before.Held))
            {
                yield return before = row;
            }
        }
    }
}
