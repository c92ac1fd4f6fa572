using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Kernel.Negotiation;

internal enum RecallPolicy
{
    /// <summary>The award ends at once, and counts towards the task's limit on re-announcements.</summary>
    Revoke,

    /// <summary>The award ends at once, and does not count towards the task's limit on re-announcements.</summary>
    Replace,

    /// <summary>The holder is asked to return the task until it answers, and keeps the task if it has begun. This does
    /// not count towards the task's limit on re-announcements.</summary>
    UnlessBegun,
}

/// <summary>Takes awards back from their holders.</summary>
internal sealed class Recalls(ContractNetOptions options, TaskBook tasks, Rounds rounds)
{
    /// <summary>Takes a task back from its holder and announces it again. If <paramref name="next"/> is given, the host
    /// gets that decision when the holder returns the task, and the task is not announced.</summary>
    public Outcome? Recall(
        AgentContext context, OpenTask open, Reason reason, RecallPolicy policy, Decision? next = null)
    {
        open.CancelAward(context, reason);
        if (policy == RecallPolicy.UnlessBegun)
        {
            if (open.IsAwarded)
            {
                open.Award.LeaveSharedLease();
                open.Award.AskedBack = new ReturnRequest(reason, next, context.Now);
            }

            return null;
        }

        return policy == RecallPolicy.Revoke
            ? rounds.AnnounceAgain(context, open, reason)
            : rounds.OfferAgain(context, open, reason);
    }

    /// <summary>Repeats an unanswered recall once per heartbeat interval, since the request or its answer may be lost.
    /// </summary>
    public void RepeatIfDue(AgentContext context, OpenTask open)
    {
        if (open.AskedBack is ReturnRequest asked && context.Now - asked.At >= options.Heartbeat)
        {
            Repeat(context, open, asked);
        }
    }

    public IEnumerable<Outcome> Hear(AgentContext context, AgentId sender, CancelAnswer answer)
    {
        if (tasks.FindAward(answer.Conversation, sender, answer.Attempt) is { AskedBack: ReturnRequest asked } open)
        {
            open.Award.AskedBack = null;
            if (!answer.WasHeld && !asked.IsUnknown)
            {
                // The holder does not know the award, but the recall may have overtaken the award message, so ask once
                // more.
                Repeat(context, open, asked with { IsUnknown = true });
            }
            else if (answer.GivenUp)
            {
                return Outcome.Of(asked.Next is Decision next
                    ? new Outcome.Returned(open.Task, answer.WasHeld, next)
                    : rounds.OfferAgain(context, open, asked.Reason));
            }
        }

        return answer.GivenUp ? [] : [new Outcome.Kept(sender, answer)];
    }

    private static void Repeat(AgentContext context, OpenTask open, ReturnRequest asked)
    {
        open.Award.AskedBack = asked with { At = context.Now };
        open.CancelAward(context, asked.Reason);
    }
}

/// <summary>An unanswered request to a holder to return a task. <c>At</c> is when it was last sent; <c>IsUnknown</c> is
/// true if the holder has already answered once that it does not know the award.</summary>
internal sealed record ReturnRequest(Reason Reason, Decision? Next, SimTime At, bool IsUnknown = false);
