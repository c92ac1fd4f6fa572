using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Protocols;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Kernel.Negotiation;

/// <summary>Resolves the awards that an agent still holds when it reconnects after their leases have expired. If the
/// task has no other holder, the agent gets it back. Otherwise the new holder is asked for its progress, and the agent
/// that will finish first keeps the task.</summary>
/// <remarks>Both agents keep working until that is decided. This class keeps no state: if a message is lost, the
/// agent's next heartbeat lists the award again.
/// <para>Neither a recall nor a task's return to its earlier holder counts towards
/// <see cref="ContractNetOptions.MaxReannouncements"/>.</para>
/// </remarks>
internal sealed class Reconciliation(
    IQueuePlanner? host, TaskBook tasks, PeerWatch peers, Awards awards, Rounds rounds, AwardAccounts? accounts)
{
    /// <inheritdoc cref="IQueuePlanner.KeepsAward"/>
    public bool KeepsAward(AgentContext context, OpenTask open) =>
        host?.KeepsAward(context, open.Task.Id, open.Holder) == true;

    /// <summary>Handles the expired awards that a heartbeat lists, in the order of the sender's queue.</summary>
    public IEnumerable<Outcome> Hear(AgentContext context, IEnumerable<LapsedAward> lapsed) =>
        lapsed.OrderBy(static award => award.Progress.Start).SelectMany(award => Settle(context, award));

    public IEnumerable<Outcome> Hear(AgentContext context, AgentId holder, ProgressAnswer answer)
    {
        LapsedAward earlier = answer.Query.Earlier;
        if (tasks.Find(earlier.Progress.Task) is not OpenTask open || open.Holder != holder
            || open.Attempt != answer.Query.Attempt || peers.IsSuspected(earlier.Holder))
        {
            return [];
        }

        if (earlier.Progress.End == SimTime.Never || answer.Progress?.End < earlier.Progress.End)
        {
            var cancel = new Cancel(earlier.Conversation, Awards.Direct, earlier.Attempt, new TaskReason.Overtaken());
            context.Send(earlier.Holder, cancel);
            return [];
        }

        return Resume(context, open, earlier);
    }

    private IEnumerable<Outcome> Settle(AgentContext context, LapsedAward lapsed)
    {
        if (tasks.Find(lapsed.Progress.Task) is not OpenTask open)
        {
            return [];
        }

        if (open.Holder == AgentId.None)
        {
            return Resume(context, open, lapsed);
        }

        if (open.Holder == lapsed.Holder)
        {
            // The task was awarded again to the same agent, but that award is lost or still in transit, so resend it.
            open.Round = Awards.Direct;
            awards.Send(context, open);
        }
        else
        {
            context.Send(open.Holder, new ProgressQuery(open.Attempt, lapsed));
        }

        return [];
    }

    private IEnumerable<Outcome> Resume(AgentContext context, OpenTask open, LapsedAward lapsed)
    {
        AwardProgress progress = lapsed.Progress;
        double left = progress.End == SimTime.Never ? 0 : (progress.End - context.Now).Seconds;
        Bid? bid = accounts is null ? new Bid(lapsed.Holder, left) : accounts.Readmit(context, open, lapsed.Holder);
        if (bid is not Bid winner)
        {
            return [];
        }

        open.CancelAward(context, new TaskReason.Overtaken());
        rounds.Reopen(context, open, progress.HasBegun ? new TaskReason.WorkResumed() : new TaskReason.HolderBack());
        open.Round = Awards.Direct;
        open.Resumptions++;
        host?.OnResuming(context, lapsed.Holder, progress);
        return [awards.Grant(context, open, winner)];
    }
}
