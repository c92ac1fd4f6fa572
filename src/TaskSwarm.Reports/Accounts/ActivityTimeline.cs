using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Metrics;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Reports.Playback;

namespace TaskSwarm.Reports.Accounts;

/// <summary>What an agent does in every view. Of several at once, the last in this order counts.</summary>
internal enum ReportedActivity
{
    Idle,

    /// <summary>It only directs others, as a dispatcher does.</summary>
    Coordinating,

    /// <summary>It cannot go on: in a queue, in a break, in maintenance, or without its parts.</summary>
    Waiting,

    /// <summary>Data are on their way to it.</summary>
    Transferring,
    Working,

    /// <summary>It loads a model or goods. Some kinds state that as work too.</summary>
    Loading,
    Down,

    /// <summary>It has left the run.</summary>
    Gone,
}

/// <summary>From an instant on, an agent has an activity, and holds a number of tasks.</summary>
internal readonly record struct ActivityChange(SimTime At, ReportedActivity Activity, int Held);

/// <summary>Gives each agent one activity at each instant.</summary>
/// <param name="account">Has the tasks that agents hold.</param>
/// <param name="log">Has the activities of the bars, and knows who has left.</param>
/// <param name="bars">The work and the outages of agents.</param>
/// <param name="described">The kind's own bars (see <see cref="IActivitySource"/>).</param>
internal sealed class ActivityTimeline(RunAccount account, WorkLog log, WorkBar[] bars, GanttBar[] described)
{
    private static readonly int Activities = Enum.GetValues<ReportedActivity>().Length;

    private readonly ILookup<int, WorkBar> _bars = bars.ToLookup(bar => bar.Agent);
    private readonly ILookup<int, GanttBar> _described = described.ToLookup(bar => bar.Row);
    private readonly ILookup<int, (AgentId Agent, SimTime From, SimTime Until)> _held =
        account.Lives.Values.SelectMany(task => task.Held).ToLookup(held => held.Agent.Index);

    /// <summary>When an agent begins and ceases to work without a task, in turn.</summary>
    public required Func<int, IEnumerable<(SimTime At, bool IsBusy)>> BusyInScene { get; init; }

    public required Predicate<int> Coordinates { get; init; }

    public ReportedActivity At(int agent, SimTime at) => Of(agent).LastOrDefault(change => change.At <= at).Activity;

    /// <summary>The changes of an agent, in order of time and at most one for an instant. It is idle before the first.
    /// </summary>
    public IEnumerable<ActivityChange> Of(int agent)
    {
        Step[] steps = [.. StepsOf(agent).Where(step => step.At < SimTime.Never)];
        Array.Sort(steps, static (a, b) => a.At.CompareTo(b.At));
        int[] under = new int[Activities];
        int held = 0;
        foreach ((int i, Step step) in steps.Index())
        {
            under[(int)step.Activity] += step.Begun;
            held += step.Held;
            if (i == steps.Length - 1 || steps[i + 1].At > step.At)
            {
                var activity = (ReportedActivity)Math.Max(0, Array.FindLastIndex(under, static count => count > 0));
                yield return new ActivityChange(step.At, activity, held);
            }
        }
    }

    /// <summary>Null for work, of which the events of the run tell.</summary>
    private static ReportedActivity? Reported(ActivityType? type) => type switch
    {
        ActivityType.Transfer => ReportedActivity.Transferring,
        ActivityType.Loading => ReportedActivity.Loading,
        ActivityType.Queueing or ActivityType.Standing or ActivityType.Blocked or ActivityType.Break
            or ActivityType.Maintenance or ActivityType.WaitingForParts => ReportedActivity.Waiting,
        ActivityType.SetUp or ActivityType.Lost or ActivityType.FailedCheck => ReportedActivity.Working,
        _ => null,
    };

    private IEnumerable<Step> StepsOf(int agent)
    {
        if (Coordinates(agent))
        {
            yield return new Step(SimTime.Zero, ReportedActivity.Coordinating, Begun: 1);
        }

        if (log.Gone.TryGetValue(agent, out SimTime gone))
        {
            yield return new Step(gone, ReportedActivity.Gone, Begun: 1);
        }

        foreach ((SimTime at, bool isBusy) in BusyInScene(agent))
        {
            yield return new Step(at, ReportedActivity.Working, isBusy ? 1 : -1);
        }

        foreach ((ReportedActivity activity, SimTime from, SimTime until) in SpansOf(agent))
        {
            yield return new Step(from, activity, Begun: 1);
            yield return new Step(until, activity, Begun: -1);
        }

        foreach ((_, SimTime from, SimTime until) in _held[agent])
        {
            yield return new Step(from, Held: 1);
            yield return new Step(until, Held: -1);
        }
    }

    private IEnumerable<(ReportedActivity, SimTime, SimTime)> SpansOf(int agent)
    {
        foreach (Outage outage in account.Outages.Find(new AgentId(agent)))
        {
            yield return (ReportedActivity.Down, outage.From, outage.Until);
        }

        foreach (WorkBar bar in _bars[agent].Where(bar => bar.Kind != WorkLog.Down))
        {
            yield return (Reported(log.Kinds[bar.Kind].Type) ?? ReportedActivity.Working, bar.From, bar.To);
        }

        foreach (GanttBar bar in _described[agent])
        {
            if (Reported(bar.Type) is ReportedActivity activity)
            {
                yield return (activity, SimTime.FromSeconds(bar.FromSeconds), SimTime.FromSeconds(bar.ToSeconds));
            }
        }
    }

    /// <summary>An activity begins (1) or ends (-1), or the number of held tasks changes.</summary>
    private readonly record struct Step(SimTime At, ReportedActivity Activity = default, int Begun = 0, int Held = 0);
}
