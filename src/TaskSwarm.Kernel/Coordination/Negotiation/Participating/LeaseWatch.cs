using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Elections;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Kernel.Negotiation;

/// <summary>
/// Watches the leases of the held awards at each heartbeat. An initiator's answer to a heartbeat renews them. Without
/// answers, the agent gives up the tasks that it has not started, and goes on with the others.
/// </summary>
internal sealed class LeaseWatch(
    ContractNetOptions options, IParticipantHost host, HeldAwards awards, AwardHeartbeats heartbeats,
    AwardHolder holder)
{
    public void Check(AgentContext context)
    {
        SuspendLeasesIdeally(context);
        DropExpiredLeases(context);
        DropLostInitiators(context);
    }

    /// <summary>Leases start anew, except where others have worked on the task meanwhile: that one is worth getting
    /// back if its lease has ended.</summary>
    public void OnRestart(AgentContext context)
    {
        foreach (AgentId initiator in awards.Initiators)
        {
            awards.SetLeases(initiator, held => host.WaitsForOthers(held.Task.Id) ? held.LeasedFrom : context.Now);
        }
    }

    /// <summary>Under ideal succession the supervisor tells holders that their leader is down. Nobody can give its
    /// tasks to others then, and after its restart it counts all leases anew. So the holder goes on.</summary>
    private void SuspendLeasesIdeally(AgentContext context)
    {
        foreach (AgentId initiator in awards.Initiators)
        {
            if (context.World.DownSince(initiator) < SimTime.Never && context.RoleOf(initiator) is { Protocol: null })
            {
                awards.SetLeases(initiator, held => SimTime.Max(held.LeasedFrom, context.Now));
            }
        }
    }

    /// <summary>
    /// If the initiator has confirmed no heartbeat for the length of a lease, it may have awarded the task to another
    /// agent: the holder gives up tasks that it has not started, to avoid redundant work. Leases are checked only at
    /// heartbeats, so one that would expire before the next heartbeat is given up already.
    /// </summary>
    private void DropExpiredLeases(AgentContext context)
    {
        SimTime oldest = options.OldestLeaseAt(context.Now);
        foreach (HeldTask held in awards.LeasedBefore(oldest))
        {
            SimDuration overdue = oldest - awards.LeaseOf(held);
            bool unheard = heartbeats.IsSentTo(held.Conversation.Initiator)
                && !AwaitsSuccessor(context, held, overdue);

            // On a narrow link the confirmation may wait behind inputs, and this input would have to be sent again.
            bool isDear = held.Terms is TaskTerms { Input: not null }
                && context.LinkBetween(held.Conversation.Initiator, context.Self).BitsPerSecond > 0;
            if (unheard && !held.Started && !isDear)
            {
                holder.GivesUp(context, held, ContractNetParticipant.LeaseExpired);
            }
        }
    }

    /// <summary>Gives up an initiator that has long been silent, once the work that has begun for it is over.</summary>
    private void DropLostInitiators(AgentContext context)
    {
        bool IsAtWork(HeldTask held) => held.Started && !host.WaitsForOthers(held.Task.Id);
        foreach (AgentId initiator in options.StaleBids == StaleBidPolicy.Renew ? heartbeats.FindSilent() : [])
        {
            foreach (HeldTask held in awards.FindAll(initiator).FindAll(held => !IsAtWork(held)))
            {
                holder.GivesUp(context, held, Reason.InitiatorLost);
            }

            if (!awards.Initiators.Contains(initiator))
            {
                heartbeats.TakeForLost(initiator);
            }
        }
    }

    /// <summary>Where leaders are elected, a silent one may be lost, and its successor would confirm the award.
    /// </summary>
    private bool AwaitsSuccessor(AgentContext context, HeldTask held, SimDuration overdue) =>
        holder.WorksForInterim(context, held) || overdue <= context.ElectionOf(held.Conversation.Initiator)?.Duration;
}
