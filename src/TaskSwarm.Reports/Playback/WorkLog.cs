using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Faults;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Reports.Accounts;

namespace TaskSwarm.Reports.Playback;

/// <summary>A bar of the Gantt chart. Its task is -1 for none, its kind an index of
/// <see cref="WorkLog.Kinds"/>.</summary>
internal readonly record struct WorkBar(int Agent, SimTime From, SimTime To, int Task, byte Kind);

/// <summary>
/// When agents work, are down or have left. Working times are those that a kind's events state
/// (<see cref="IExplainedEvent.Work"/>), or else last from the start of a task to its end.
/// </summary>
internal sealed class WorkLog(RunAccount account)
{
    /// <summary>The numbers of the first <see cref="Kinds"/>, which <c>bars.ts</c> knows too.</summary>
    public const byte Work = 0, Down = 1;

    private const byte WaitingForParts = 2;

    private readonly OrderedDictionary<BarActivity, byte> _kinds = new()
    {
        [BarActivity.Of(ActivityType.Work)] = Work,
        [BarActivity.Of(ActivityType.Down)] = Down,
        [BarActivity.Of(ActivityType.WaitingForParts)] = WaitingForParts,
    };

    private readonly List<WorkBar> _stated = [];

    /// <summary>The activities, by their numbers.</summary>
    public IReadOnlyList<BarActivity> Kinds => _kinds.Keys;

    /// <summary>When agents left the run.</summary>
    public SortedDictionary<int, SimTime> Gone { get; } = [];

    public void OnEvent(in EventRecord record)
    {
        if (record.Event is AgentStopped)
        {
            Gone.TryAdd(record.Agent.Index, record.Time);
        }
        else if (record.Event is IExplainedEvent explained && explained.Work() is WorkInterval work)
        {
            byte kind = NumberOf(BarActivity.Of(work));
            SimTime until = work.Until ?? record.Time;
            if (until > work.From)
            {
                foreach (AgentId agent in work.Agents ?? [record.Agent])
                {
                    _stated.Add(new WorkBar(agent.Index, work.From, until, work.Task?.Number ?? -1, kind));
                }
            }
        }
    }

    /// <summary>All bars so far, by agent and start.</summary>
    public WorkBar[] Bars(SimTime now)
    {
        IEnumerable<WorkBar> begun = account.Lives.Values.SelectMany(
            task => task.Work(account.Outages).Select(
                w => new WorkBar(w.Agent.Index, w.From, SimTime.Min(w.Until, now), task.Id.Number, Work)));
        IEnumerable<WorkBar> work = _stated.Count > 0 ? _stated.Concat(Unstated(begun)) : begun;
        WorkBar[] bars =
        [
            .. work, .. OfPartners(), .. WaitsForParts(now),
            .. account.Outages.All.Where(o => o.Outage.Start is AgentCrashed).Select(o => new WorkBar(
                o.Agent.Index, o.Outage.From,
                SimTime.Min(o.Outage.Until, Gone.GetValueOrDefault(o.Agent.Index, now)), -1, Down)),
        ];
        Array.Sort(bars, static (a, b) => (a.Agent, a.From, a.To, a.Task).CompareTo((b.Agent, b.From, b.To, b.Task)));
        return bars;
    }

    /// <summary>Activities beyond the numbers of a byte count as plain work.</summary>
    private byte NumberOf(BarActivity activity)
    {
        if (_kinds.Count < byte.MaxValue)
        {
            _kinds.TryAdd(activity, (byte)_kinds.Count);
        }

        return _kinds.GetValueOrDefault(activity, Work);
    }

    /// <summary>The work of a team's partners on an attempt that was taken back. Only its leader states such work.
    /// </summary>
    private IEnumerable<WorkBar> OfPartners()
    {
        var stated = new Lazy<HashSet<(int, SimTime)>>(() => [.. _stated.Select(bar => (bar.Agent, bar.From))]);
        return from task in account.Lives.Values
               from award in task.Awards
               where award.Reason is not null
               from partner in award.Partners
               let until = account.Outages.Within(partner, award.StartedAt, award.OverAt)?.From ?? award.OverAt
               where award.StartedAt < until && !stated.Value.Contains((partner.Index, award.StartedAt))
               select new WorkBar(partner.Index, award.StartedAt, until, task.Id.Number, Work);
    }

    private IEnumerable<WorkBar> WaitsForParts(SimTime now) =>
        from task in account.Lives.Values
        where task.Waits is not null
        from held in task.Held
        from wait in task.Waits!.Of(held.Agent, held.From, SimTime.Min(held.Until, now))
        let until = account.Outages.Within(held.Agent, wait.From, wait.Until)?.From ?? wait.Until
        where until > wait.From
        select new WorkBar(held.Agent.Index, wait.From, until, task.Id.Number, WaitingForParts);

    /// <summary>The begun work that no event has stated, since a crash, another agent's result or the end of the run
    /// came first.</summary>
    private IEnumerable<WorkBar> Unstated(IEnumerable<WorkBar> begun)
    {
        ILookup<int, WorkBar> stated = _stated.ToLookup(bar => bar.Agent);
        foreach (IGrouping<int, WorkBar> own in begun.Where(bar => bar.From < bar.To).GroupBy(bar => bar.Agent))
        {
            // Bars come by their ends, so the stated ones that begin before an end only become more.
            var ahead = new Queue<WorkBar>(stated[own.Key].OrderBy(bar => bar.From));
            SimTime statedUntil = SimTime.Zero;
            bool isOfNoTask = false;
            foreach (WorkBar bar in own.OrderBy(bar => bar.To))
            {
                while (ahead.TryPeek(out WorkBar next) && next.From < bar.To)
                {
                    statedUntil = SimTime.Max(statedUntil, ahead.Dequeue().To);
                    isOfNoTask = next is { Task: < 0, Kind: Work };
                }

                if (statedUntil <= bar.From)
                {
                    yield return bar;
                }
                else if (isOfNoTask && statedUntil < bar.To
                    && account.Outages.Within(new AgentId(bar.Agent), bar.To, bar.To)?.From == bar.To)
                {
                    // An engine states its work on all tasks from time to time, and loses the last piece in a crash.
                    yield return bar with { From = statedUntil, Task = -1 };
                    statedUntil = bar.To;
                }
            }
        }
    }
}
