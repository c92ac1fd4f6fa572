using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Kernel.Negotiation;

/// <summary>Detects overdue answers, so that a round can end before its deadline. Timers are set only if an answer may
/// be lost, so a run without faults needs none.</summary>
internal sealed class OverdueAnswers(TaskBook tasks)
{
    private const int MaxDoublings = 16;

    public ReplyTimes Times { get; } = new();

    /// <summary>Called when a round has begun; sets reply timers if answers may be lost.</summary>
    public void Watch(AgentContext context, OpenTask open)
    {
        if (open.Call.Awaited.Any(agent => Times.MayNotAnswer(context, agent)))
        {
            SetTimer(context, open);
        }

        // An earlier call with an overdue answer is the first sign of a crash or a cut link, so start timing all calls.
        OpenTask? first =
            tasks.Calling.FirstOrDefault(static other => other.Call is { IsTimed: false, Awaited.Count: > 0 });
        if (first is not null && first.Call.Sent.LeftAt < context.Now && NextDue(context, first) <= context.Now)
        {
            foreach (OpenTask other in tasks.Calling.Where(static other => !other.Call.IsTimed))
            {
                SetTimer(context, other);
            }
        }
    }

    /// <summary>Handles an <see cref="OverdueTag"/>: marks the agents whose answers are overdue, and sets the next
    /// timer.</summary>
    public void Mark(AgentContext context, OpenTask open)
    {
        open.Call.Overdue.UnionWith(open.Call.Awaited.Where(agent => DueAt(context, open, agent) <= context.Now));
        SetTimer(context, open);
    }

    private void SetTimer(AgentContext context, OpenTask open)
    {
        open.Call.IsTimed = true;

        // Wait until the deadline: missing the agent that already has this subcontracted part would cost more than the
        // wait.
        if (open.SeeksKeeper)
        {
            return;
        }

        var due = SimTime.Max(NextDue(context, open), context.Now + new SimDuration(1));
        if (due < open.Call.ReplyBy)
        {
            context.Schedule(due - context.Now, new OverdueTag(open.ConversationOf(context), open.Round));
        }
    }

    private SimTime NextDue(AgentContext context, OpenTask open) => open.Call.Awaited
        .Where(agent => !open.Call.Overdue.Contains(agent)).Select(agent => DueAt(context, open, agent))
        .DefaultIfEmpty(SimTime.Never).Min();

    /// <summary>When an agent's answer becomes overdue. The timeout doubles with each unsuccessful round, so that an
    /// outage causes no flood of calls.</summary>
    private SimTime DueAt(AgentContext context, OpenTask open, AgentId agent) => Times.CanTimeOut(context, agent)
        ? open.Call.Sent.LeftAt
            + (Times.TimeoutOf(context, agent) * (1L << Math.Min(open.LastCall.RoundsInVain, MaxDoublings)))
        : SimTime.Never;

    internal sealed record OverdueTag(ConversationId Conversation, int Round) : IUnrecordedMessage;
}
