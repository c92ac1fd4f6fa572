using System.Collections.Immutable;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Kernel.Negotiation;

/// <summary>The initiator's record of one task.</summary>
internal sealed class OpenTask(TaskSpec task)
{
    private SimTime _heardAt;
    private SharedLease? _shared;

    public TaskSpec Task { get; set; } = task;

    /// <summary>The task's phase; only <see cref="TaskBook.Move"/> may change it.</summary>
    public InitiatorPhase Phase { get; set; } = InitiatorPhase.Waiting;

    public bool IsCalling => Phase == InitiatorPhase.Calling;

    public bool IsAwarded => Phase == InitiatorPhase.Awarded;

    /// <summary>Whether the task is open and has no holder.</summary>
    public bool IsUnawarded => Phase is not (InitiatorPhase.Awarded or InitiatorPhase.Closed);

    /// <summary>How many tasks the initiator announced before this one.</summary>
    public int Position { get; init; }

    public SimTime AnnouncedAt { get; set; }

    /// <summary>How many of the task's predecessors, from the start of their list, no longer block it.</summary>
    public int PredecessorsPassed { get; set; }

    /// <summary>The holders that have declined or failed the task, with one entry per failure.</summary>
    public List<AgentId> FailedBy { get; } = [];

    /// <summary>The contractors that failed the task because one of its parts failed; null for none. The part has used
    /// up its attempts, so these contractors do not get the task again.</summary>
    public List<AgentId>? GivenUpBy { get; set; }

    /// <summary>The bidder in this call that already holds or has done the same part for another contractor;
    /// <see cref="AgentId.None"/> if none is known.</summary>
    public AgentId Keeper { get; set; } = AgentId.None;

    /// <summary>Whether the task is a repeated part whose <see cref="Keeper"/> is not known yet, so that missing
    /// answers are worth waiting for.</summary>
    public bool SeeksKeeper => Keeper == AgentId.None && Part is { IsRepeated: true };

    /// <summary>The part terms sent with the task's last call; null unless the task is a subcontracted part.</summary>
    public PartTerms? Part { get; set; }

    public Reason LastFailure { get; set; }

    /// <summary>The agents that have refused the task although they were free, after it had reached its announcement
    /// limit.</summary>
    public SortedSet<AgentId> Unable { get; } = [];

    /// <summary>Whether a winner of this task has ever answered that another initiator's award had made its bid stale.
    /// </summary>
    public bool IsContested { get; set; }

    public int Announcement { get; set; }

    /// <summary>How many announcements do not count towards the limit, such as those after a recall or a return to an
    /// earlier holder.</summary>
    public int Resumptions { get; set; }

    /// <summary>The announcements that count towards <see cref="ContractNetOptions.MaxReannouncements"/>.</summary>
    public int Tries => Math.Max(1, Announcement - Resumptions);

    public int Round { get; set; }

    /// <summary>How many calls for the task were unsuccessful after it had reached
    /// <see cref="ContractNetOptions.MaxReannouncements"/>.</summary>
    public int CallsWhileKept { get; set; }

    /// <summary>Why no agent took the task, while its retry timer is set; otherwise null. A host may call for the task
    /// before the timer fires.</summary>
    public Reason? RetryReason { get; set; }

    /// <summary>The send time and deadline of the latest round.</summary>
    public SentRound Sent { get; set; }

    public SimTime ReplyBy => Sent.ReplyBy;

    /// <summary>Whether <see cref="OverdueAnswers"/> is tracking the reply timeouts of this round.</summary>
    public bool IsTimed { get; set; }

    /// <summary>How many consecutive rounds have ended with missing answers and no bid.</summary>
    public int RoundsInVain { get; set; }

    /// <summary>The agents that received the last call; with a directory, only its last group.</summary>
    public List<AgentId> Called { get; } = [];

    /// <summary>How many agents the current round asks: all of <see cref="Called"/>, unless the round only renews stale
    /// bids.</summary>
    public int AskedInRound { get; set; }

    /// <summary>The agents asked in the current round that have not answered yet.</summary>
    public SortedSet<AgentId> Awaited { get; } = [];

    /// <summary>The <see cref="Awaited"/> agents whose reply timeouts have passed, so that the round no longer waits
    /// for them.</summary>
    public SortedSet<AgentId> Overdue { get; } = [];

    public bool ExpectsAnswers => Awaited.Count > Overdue.Count;

    /// <summary>All agents called since the announcement, when a directory selects them group by group.</summary>
    public SortedSet<AgentId> Asked { get; } = [];

    /// <summary>How many groups have been called after the first.</summary>
    public int Groups { get; set; }

    /// <summary>The state of the task's last call; null before the first call, and if <see cref="ConcurrentCalls"/> is
    /// not used.</summary>
    public CallState? Call { get; set; }

    /// <summary>The round number given to the award rule. It excludes rounds that only call further groups or renew
    /// stale bids.</summary>
    public int Iteration => Round - Groups - (Call?.Renewals ?? 0);

    public SortedDictionary<int, double> Bids { get; } = [];

    /// <summary>The typed bids by bidder, whose scores are in <see cref="Bids"/>; null if there are none.</summary>
    public Dictionary<AgentId, Payload>? Offers { get; set; }

    /// <summary>The end time that each bid states, if any, by bidder; filled only when a directory is used.</summary>
    public SortedDictionary<int, SimTime> Ends { get; } = [];

    /// <summary>Reasons of refusals with their counts, in ordinal order.</summary>
    public List<(Reason Why, int Count)> Refusals { get; } = [];

    public int RefusalsOfRound { get; set; }

    /// <summary>How many agents have not answered in time.</summary>
    public int Silent { get; set; }

    public double Ceiling { get; set; } = double.PositiveInfinity;

    public int Attempt { get; set; }

    public AgentId Holder { get; set; } = AgentId.None;

    /// <summary>The beginning of the award's lease.</summary>
    public SimTime HeardAt
    {
        get => _shared?.HeardAt ?? _heardAt;
        set
        {
            LeaveSharedLease();
            _heardAt = value;
        }
    }

    public bool SharesLease => _shared is not null;

    /// <summary>When the award was last sent; <see cref="SimTime.Never"/> once a heartbeat has listed the award.
    /// </summary>
    public SimTime UnconfirmedSince { get; set; } = SimTime.Never;

    /// <summary>The number of the last award whose holder has confirmed it in answer to an <see cref="AwardQuery"/>.
    /// </summary>
    public int ReceivedAttempt { get; set; }

    /// <summary>The unanswered request to the holder to return the task.</summary>
    public ReturnRequest? AskedBack { get; set; }

    /// <summary>Records that a heartbeat has listed the award, and adds the award to the shared lease. An award that is
    /// being recalled is not added, since each lease check must repeat its recall.</summary>
    public void Confirm(SharedLease lease)
    {
        HeardAt = lease.HeardAt;
        UnconfirmedSince = SimTime.Never;
        if (AskedBack is null)
        {
            _shared = lease;
            lease.Count++;
            lease.Checksum += AwardList.HashOf(Task.Id, Attempt);
        }
    }

    /// <summary>Renews the lease of an award that has ended at its holder, whose report is still on its way.</summary>
    public void AwaitReport(SimTime heardAt)
    {
        HeardAt = heardAt;
        UnconfirmedSince = SimTime.Never;
    }

    public void LeaveSharedLease()
    {
        if (_shared is not null)
        {
            _heardAt = _shared.HeardAt;
            _shared.Count--;
            _shared.Checksum -= AwardList.HashOf(Task.Id, Attempt);
            _shared = null;
        }
    }

    /// <summary>Resets the counts of refusals and missing answers.</summary>
    public void ForgetAnswers()
    {
        Refusals.Clear();
        Silent = 0;
    }

    public ConversationId ConversationOf(AgentContext initiator) => new(initiator.Self, Task.Id, Announcement);

    /// <summary>Sends <c>cancel</c> to the holder, if there is one.</summary>
    public void CancelAward(AgentContext context, Reason reason)
    {
        if (Holder != AgentId.None)
        {
            context.Send(Holder, new Cancel(ConversationOf(context), Round, Attempt, reason));
        }
    }

    /// <summary>Rejects the bid that an agent has made in a round.</summary>
    public void RejectBid(AgentContext context, AgentId bidder, int round)
    {
        Bids.Remove(bidder.Index);
        context.Send(bidder, new RejectProposal(ConversationOf(context), round, RejectionReason.NotWanted));
    }

    /// <summary>Rejects all bids as not wanted.</summary>
    public void RejectBids(AgentContext context) => RejectBids(context, AgentId.None, null);

    /// <summary>Rejects all bids except the winner's. Members of the winner's team get the reason
    /// <see cref="RejectionReason.Joined"/>.</summary>
    public void RejectBids(AgentContext context, AgentId winner, IReadOnlyList<AgentId>? team)
    {
        RejectionReason reason = winner == AgentId.None ? RejectionReason.NotWanted : RejectionReason.Outbid;
        foreach (int bidder in Bids.Keys)
        {
            if (bidder != winner.Index)
            {
                bool joins = team is not null && team.Contains(new AgentId(bidder));
                context.Send(new AgentId(bidder), new RejectProposal(
                    ConversationOf(context), Round, joins ? RejectionReason.Joined : reason));
            }
        }

        Bids.Clear();
        Offers = null;
    }

    public void CountRefusal(Reason why)
    {
        for (int i = 0; i < Refusals.Count; i++)
        {
            if (Refusals[i].Why == why)
            {
                Refusals[i] = (why, Refusals[i].Count + 1);
                return;
            }
        }

        Refusals.Add((why, 1));
    }

    /// <summary>Why the last call brought no bid.</summary>
    public Reason NoBidReason()
    {
        if (GivenUpBy is not null || (Refusals.Count == 0 && Silent == 0 && FailedBy.Count > 0 && Called.Count > 0))
        {
            return LastFailure;
        }

        return Called.Count == 0
            ? ReasonCode.NobodyToCall
            : new Reason(ReasonCode.NoBids) { Data = new MissingBids([.. Refusals], Silent) };
    }
}
