using System.Collections.Immutable;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using static System.FormattableString;

namespace TaskSwarm.Kernel.Negotiation;

/// <summary>The initiator's record of one task.</summary>
internal sealed class OpenTask(TaskSpec task)
{
    private SimTime _heardAt;
    private SharedLease? _shared;

    public TaskSpec Task { get; set; } = task;

    /// <summary>Only <see cref="TaskBook.Move"/> changes it.</summary>
    public InitiatorPhase Phase { get; set; } = InitiatorPhase.Waiting;

    public bool IsCalling => Phase == InitiatorPhase.Calling;

    public bool IsAwarded => Phase == InitiatorPhase.Awarded;

    /// <summary>Whether it is open, and has no holder.</summary>
    public bool IsUnawarded => Phase is not (InitiatorPhase.Awarded or InitiatorPhase.Closed);

    /// <summary>How many tasks the initiator has announced before it.</summary>
    public int Position { get; init; }

    public SimTime AnnouncedAt { get; set; }

    /// <summary>How many of its predecessors, in their order, it no longer waits for.</summary>
    public int PredecessorsPassed { get; set; }

    /// <summary>The holders that have declined or failed it, one entry for each time.</summary>
    public List<AgentId> FailedBy { get; } = [];

    /// <summary>The contractors at which a part of it has failed, or null. That has had all its attempts, so they get
    /// no second one.</summary>
    public List<AgentId>? GivenUpBy { get; set; }

    /// <summary>The bidder of this call that holds or has done it, as a part of another contractor.</summary>
    public AgentId Keeper { get; set; } = AgentId.None;

    /// <summary>Whether an agent that has yet to answer may be its <see cref="Keeper"/>.</summary>
    public bool SeeksKeeper => Keeper == AgentId.None && Part is { IsRepeated: true };

    /// <summary>What its last call has said of it as a part; null if it is none.</summary>
    public PartTerms? Part { get; set; }

    public Reason LastFailure { get; set; }

    /// <summary>The agents that have refused it while they were free, after its usual announcements.</summary>
    public SortedSet<AgentId> Unable { get; } = [];

    /// <summary>Whether the award of another initiator has ever come first.</summary>
    public bool IsContested { get; set; }

    public int Announcement { get; set; }

    /// <summary>How often it has gone back to a holder that was taken for failed, or been recalled.</summary>
    public int Resumptions { get; set; }

    /// <summary>The announcements that count towards <see cref="ContractNetOptions.MaxReannouncements"/>.</summary>
    public int Tries => Math.Max(1, Announcement - Resumptions);

    public int Round { get; set; }

    /// <summary>How many calls all agents refused after <see cref="ContractNetOptions.MaxReannouncements"/>.</summary>
    public int CallsWhileKept { get; set; }

    /// <summary>Why no agent took it, while the timer for its next announcement is set; else null. A host may call for
    /// it meanwhile.</summary>
    public Reason? RetryReason { get; set; }

    /// <summary>The last round.</summary>
    public SentRound Sent { get; set; }

    public SimTime ReplyBy => Sent.ReplyBy;

    /// <summary>Whether <see cref="OverdueAnswers"/> times this round.</summary>
    public bool IsTimed { get; set; }

    /// <summary>How many rounds in a row have ended with missing answers and no bid.</summary>
    public int RoundsInVain { get; set; }

    /// <summary>The agents of the last call, or of its last group.</summary>
    public List<AgentId> Called { get; } = [];

    /// <summary>How many of them this round asks: all, unless it renews stale bids.</summary>
    public int AskedInRound { get; set; }

    /// <summary>Those of them that have not answered.</summary>
    public SortedSet<AgentId> Awaited { get; } = [];

    /// <summary>Those of the <see cref="Awaited"/> that the round no longer waits for.</summary>
    public SortedSet<AgentId> Overdue { get; } = [];

    public bool ExpectsAnswers => Awaited.Count > Overdue.Count;

    /// <summary>All agents called since the announcement, where a directory names them group by group.</summary>
    public SortedSet<AgentId> Asked { get; } = [];

    /// <summary>How many groups have been called after the first.</summary>
    public int Groups { get; set; }

    /// <summary>The state of the last call; null before it, and without <see cref="ConcurrentCalls"/>.</summary>
    public CallState? Call { get; set; }

    /// <summary>The round as an award rule counts it, without those that call further groups or renew bids.</summary>
    public int Iteration => Round - Groups - (Call?.Renewals ?? 0);

    public SortedDictionary<int, double> Bids { get; } = [];

    /// <summary>The typed bids that <see cref="Bids"/> has the scores of; null without any.</summary>
    public Dictionary<AgentId, Payload>? Offers { get; set; }

    /// <summary>Stated end of the work in each bid that has one; only where a directory estimates loads.</summary>
    public SortedDictionary<int, SimTime> Ends { get; } = [];

    /// <summary>Reasons of refusals with their counts, in ordinal order.</summary>
    public SortedDictionary<string, int> Refusals { get; } = new(StringComparer.Ordinal);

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

    /// <summary>When the award was last sent; <see cref="SimTime.Never"/> once a heartbeat has listed it.</summary>
    public SimTime UnconfirmedSince { get; set; } = SimTime.Never;

    /// <summary>The last attempt whose holder has answered an <see cref="AwardQuery"/> with yes.</summary>
    public int ReceivedAttempt { get; set; }

    /// <summary>The unanswered request to the holder to return the task.</summary>
    public ReturnRequest? AskedBack { get; set; }

    /// <summary>Notes that a heartbeat lists the award. A recall needs repeating, so such an award shares no lease.
    /// </summary>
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

    /// <summary>Starts a new count of refusals and missing answers.</summary>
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

    /// <summary>Rejects all bids, since none is wanted.</summary>
    public void RejectBids(AgentContext context) => RejectBids(context, AgentId.None, null);

    /// <summary>Rejects all bids but the winner's; members of its team are told that they have joined.</summary>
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

    /// <summary>Why the last call brought no bid.</summary>
    public Reason WhyNobody()
    {
        if (GivenUpBy is not null || (Refusals.Count == 0 && Silent == 0 && FailedBy.Count > 0 && Called.Count > 0))
        {
            return LastFailure;
        }

        IEnumerable<string> refused = Refusals.Select(r => Invariant($"{r.Value} refused: {r.Key}"));
        IEnumerable<string> silent = Silent > 0 ? [Invariant($"{Silent} silent")] : [];
        return Called.Count == 0
            ? ReasonCode.NobodyToCall
            : new Reason(ReasonCode.NoBids, string.Join(", ", refused.Concat(silent)));
    }
}
