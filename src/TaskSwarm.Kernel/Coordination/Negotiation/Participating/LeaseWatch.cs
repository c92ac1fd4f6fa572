using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Elections;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Kernel.Negotiation;

/// <summary>Checks the leases of the held awards at each heartbeat. An initiator's answer to a heartbeat renews the
/// leases. Without answers, the agent gives up the tasks that it has not started, and continues those that it has.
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

    /// <summary>Restarts all leases after a crash, except for tasks that wait for subcontracted parts. Other agents
    /// have worked on those meanwhile, so an expired lease should be reported, to get the task back.</summary>
    public void OnRestart(AgentContext context)
    {
        foreach (AgentId initiator in awards.Initiators)
        {
            awards.SetLeases(initiator, held => host.WaitsForOthers(held.Task.Id) ? held.LeasedFrom : context.Now);
        }
    }

    /// <summary>Keeps leases from expiring while their leader is down under ideal succession, where the supervisor
    /// tells holders of the crash. No other leader can reassign the tasks, and the restarted leader restarts all
    /// leases, so the holder continues.</summary>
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

    /// <summary>Gives up unstarted tasks whose leases have expired, since the initiator may have awarded them to
    /// another agent. Leases are checked only at heartbeats, so a lease that would expire before the next heartbeat
    /// counts as expired.</summary>
    private void DropExpiredLeases(AgentContext context)
    {
        SimTime oldest = options.OldestLeaseAt(context.Now);
        foreach (HeldTask held in awards.LeasedBefore(oldest))
        {
            SimDuration overdue = oldest - awards.LeaseOf(held);
            bool unheard = heartbeats.IsSentTo(held.Conversation.Initiator)
                && !AwaitsSuccessor(context, held, overdue);

            // Keep a task with an input on a link of limited bandwidth: the confirmation may only be queued behind
            // inputs, and the input would have to be sent again.
            bool isCostlyToResend = held.Terms is TaskTerms { Input: not null }
                && context.LinkBetween(held.Conversation.Initiator, context.Self).BitsPerSecond > 0;
            if (unheard && !held.Started && !isCostlyToResend)
            {
                holder.TryGiveUp(context, held, ContractNetParticipant.LeaseExpired);
            }
        }
    }

    /// <summary>Gives up the tasks of initiators that have long been silent, except tasks in progress. Such an
    /// initiator is marked as lost once none of its tasks remain.</summary>
    private void DropLostInitiators(AgentContext context)
    {
        bool IsAtWork(HeldTask held) => held.Started && !host.WaitsForOthers(held.Task.Id);
        foreach (AgentId initiator in options.StaleBids == StaleBidPolicy.Renew ? heartbeats.FindSilent() : [])
        {
            foreach (HeldTask held in awards.FindAll(initiator).FindAll(held => !IsAtWork(held)))
            {
                holder.TryGiveUp(context, held, new TaskReason.InitiatorLost());
            }

            if (!awards.Initiators.Contains(initiator))
            {
                heartbeats.MarkLost(initiator);
            }
        }
    }

    /// <summary>Whether to keep an expired award because leaders are elected: the silent leader may have failed, and
    /// its successor would confirm the award.</summary>
    private bool AwaitsSuccessor(AgentContext context, HeldTask held, SimDuration overdue) =>
        holder.WorksForInterim(context, held) || overdue <= context.ElectionOf(held.Conversation.Initiator)?.Duration;
}
