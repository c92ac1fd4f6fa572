using System.Text.Json;
using TaskSwarm.Hosting;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Reports.Accounts;

namespace TaskSwarm.Reports.Playback;

/// <summary>
/// Writes the page's Gantt chart with the meaning of the kind's plot: bars of work (<c>bar.*</c>), bars for states that
/// are no work (<c>state.*</c>), and how each activity looks (<c>activity.looks</c>, JSON in UTF-8).
/// </summary>
internal sealed class ActivityColumns(PlaybackBuilder run, GanttBar[] described)
{
    private readonly ILookup<(int Agent, double From), GanttBar> _byStart =
        described.ToLookup(b => (b.Row, b.FromSeconds));

    private readonly ILookup<(int Agent, int? Task), GanttBar> _lost =
        described.Where(b => b.Type == ActivityType.Lost).ToLookup(b => (b.Row, b.Task?.Number));

    private readonly HashSet<GanttBar?> _stated = [];
    private readonly ActivityColours _colours = new(described.Length > 0
        ? described
        : run.Work.Kinds.Where(work => work.Type is null).Select(work => new GanttBar(0, 0, 0, work.Name)));

    private Dictionary<ActivityLook, byte> Numbers =>
        field ??= _colours.All.Index().ToDictionary(look => look.Item, look => (byte)look.Index);

    /// <summary>Writes the file's bars of work, by agent and start, and at most <paramref name="limit"/> for states.
    /// <paramref name="numberOf"/> gives the number of a task in the file.</summary>
    public void Write(PlaybackFile file, WorkBar[] bars, SimTime now, Func<int, int> numberOf, int limit)
    {
        void WriteBars(string name, WorkBar[] all, string kindColumn)
        {
            file.Add($"{name}.agent", all.Select(b => b.Agent));
            file.Add($"{name}.from", all.Select(b => run.Clock.Of(b.From)));
            file.Add($"{name}.to", all.Select(b => run.Clock.Of(b.To)));
            file.Add($"{name}.task", all.Select(b => numberOf(b.Task)));
            file.Add($"{name}.{kindColumn}", all.Select(b => b.Kind));
        }

        bars = Array.ConvertAll(bars, FitToLostWork);
        byte[] activities = [.. ActivitiesOf(bars)];
        IEnumerable<WorkBar> allStates = States().Concat(ClosedShifts(now).Take(limit)).Concat(Takeovers(now))
            .Where(s => s.To > s.From).OrderBy(s => s.Agent).ThenBy(s => s.From);
        WorkBar[] states = BarMerger.Merge([.. allStates], now, limit);

        // The file has only the looks that its bars use, after that of work, for tasks that have no bars.
        byte work = NumberOf(ActivityType.Work);
        byte[] used = [work, .. activities.Concat(states.Select(s => s.Kind)).Except([work]).Order()];
        byte Renumbered(byte look) => (byte)Array.IndexOf(used, look);
        WriteBars("bar", bars, "kind");
        file.Add("bar.activity", activities.Select(Renumbered));
        WriteBars("state", Array.ConvertAll(states, s => s with { Kind = Renumbered(s.Kind) }), "activity");
        IEnumerable<ActivityLook> looks = used.Select(number => _colours.All[number]);
        file.Add("activity.looks", JsonSerializer.SerializeToUtf8Bytes(looks.Select(look => new
        {
            name = look.Name,
            light = look.Colour.Light,
            dark = look.Colour.Dark,
            role = look.Role.Word(),
            pattern = look.Pattern.Word(),
        })));
    }

    /// <summary>A kind knows best which work was lost: it may have gone on after the award was withdrawn, or have begun
    /// only at a checkpoint. The bar then ends with the lost work, or before it.</summary>
    private WorkBar FitToLostWork(WorkBar bar)
    {
        if (_lost.Count == 0 || bar.Task < 0)
        {
            return bar;
        }

        foreach (GanttBar lost in _lost[(bar.Agent, bar.Task)])
        {
            SimTime from = InstantOf(lost.FromSeconds);
            if (bar.From <= from && from < bar.To)
            {
                return bar with { To = from == bar.From ? InstantOf(lost.ToSeconds) : from };
            }
        }

        return bar;
    }

    private IEnumerable<byte> ActivitiesOf(WorkBar[] bars)
    {
        GanttBar? last = null;
        foreach (WorkBar bar in bars)
        {
            // A kind may describe many short pieces of work without a task by one bar.
            bool goesOn = bar.Task < 0 && last?.Row == bar.Agent && bar.From.Seconds < last.ToSeconds;
            GanttBar? found = bar.Kind == WorkLog.Down ? null : Find(bar) ?? (goesOn ? last : null);
            _stated.Add(last = found ?? last);
            byte kind = described.Length == 0 || bar.Kind == WorkLog.Down ? bar.Kind : WorkLog.Work;
            yield return NumberOf(found is null ? run.Work.Kinds[kind] : BarActivity.Of(found));
        }
    }

    /// <summary>The kind's bar for some work: it begins at the same instant, and may name the task.</summary>
    private GanttBar? Find(WorkBar bar) => _byStart[(bar.Agent, bar.From.Seconds)]
        .Where(b => b.ToSeconds == bar.To.Seconds || _colours.Of(b).Role == ActivityRole.Work)
        .MaxBy(b => (b.Task?.Number == bar.Task, b.ToSeconds == bar.To.Seconds));

    /// <summary>The kind's bars that no work accounts for. Times down are left out: every run has those.</summary>
    private IEnumerable<WorkBar> States() =>
        from bar in described
        where !_stated.Contains(bar) && _colours.Of(bar).Role is not (ActivityRole.Work or ActivityRole.Down)
        select new WorkBar(
            bar.Row, InstantOf(bar.FromSeconds), InstantOf(bar.ToSeconds), bar.Task?.Number ?? -1,
            NumberOf(BarActivity.Of(bar)));

    private IEnumerable<WorkBar> ClosedShifts(SimTime now) =>
        from agent in Enumerable.Range(0, run.AgentCount)
        from time in run.Simulation.Facts?.Absences(new AgentId(agent), SimTime.Zero, now) ?? []
        where time.Use == TimeUse.Shift && time.From < SimTime.Min(time.Until, now)
        select new WorkBar(agent, time.From, SimTime.Min(time.Until, now), -1, NumberOf(ActivityType.ShiftClosed));

    private IEnumerable<WorkBar> Takeovers(SimTime now) =>
        from held in ActivityBars.Takeovers(run.Account.Outages, now)
        select new WorkBar(held.Role.Index, held.From, held.Until, -1, NumberOf(ActivityType.TakenOver));

    private byte NumberOf(BarActivity activity) => Numbers[_colours.Of(activity)];

    private byte NumberOf(ActivityType type) => NumberOf(BarActivity.Of(type));

    private static SimTime InstantOf(double seconds) => new((long)Math.Round(seconds * 1e6));
}
