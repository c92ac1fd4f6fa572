using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Kernel.Negotiation;

/// <summary>The initiator's record of one task. Its <see cref="Call"/> and its <see cref="Award"/> exist only in their
/// phases, and reading one in another phase throws.</summary>
internal sealed class OpenTask(TaskSpec task)
{
    private PendingCall? _pending;
    private StandingAward? _award;

    public TaskSpec Task { get; set; } = task;

    /// <summary>How many tasks the initiator announced before this one.</summary>
    public int Position { get; init; }

    public SimTime AnnouncedAt { get; set; }

    /// <summary>How many of the task's predecessors, from the start of their list, no longer block it.</summary>
    public int PredecessorsPassed { get; set; }

    public int Announcement { get; set; }

    /// <summary>How many announcements do not count towards the limit, such as those after a recall or a return to an
    /// earlier holder.</summary>
    public int Resumptions { get; set; }

    /// <summary>The announcements that count towards <see cref="ContractNetOptions.MaxReannouncements"/>.</summary>
    public int Tries => Math.Max(1, Announcement - Resumptions);

    public int Round { get; set; }

    public int Attempt { get; set; }

    /// <summary>With payments, the price of the latest award. A task that moves without a call keeps it.</summary>
    public double? Price { get; set; }

    public CallRecord LastCall { get; } = new();

    public SetbackRecord Setbacks { get; } = new();

    public InitiatorPhase Phase { get; private set; } = InitiatorPhase.Waiting;

    public bool IsCalling => Phase == InitiatorPhase.Calling;

    public bool IsAwarded => Phase == InitiatorPhase.Awarded;

    /// <summary>Whether the task is open and has no holder.</summary>
    public bool IsUnawarded => Phase is not (InitiatorPhase.Awarded or InitiatorPhase.Closed);

    /// <summary>Whether a call has begun and is not decided. Between its rounds, the task is waiting.</summary>
    public bool HasCall => _pending is not null;

    public PendingCall Call => _pending ?? throw Lacks("call");

    public StandingAward Award => _award ?? throw Lacks("award");

    public AgentId Holder => _award?.Holder ?? AgentId.None;

    /// <summary>The unanswered request to the holder to return the task.</summary>
    public ReturnRequest? AskedBack => _award?.AskedBack;

    /// <summary>Why no agent took the task, while its retry timer is set; otherwise null. A host may call for the task
    /// before the timer fires.</summary>
    public Reason? RetryReason { get; set; }

    /// <summary>Whether the task is a repeated part whose <see cref="PendingCall.Keeper"/> is not known yet, so that
    /// missing answers are worth waiting for.</summary>
    public bool SeeksKeeper => Call.Keeper == AgentId.None && LastCall.Part is { IsRepeated: true };

    /// <summary>The round number given to the award rule. It excludes rounds that only call further groups, repeat
    /// a call, or renew stale bids.</summary>
    public int Iteration => Round - Call.Groups - Call.Repeats - (LastCall.Concurrent?.Renewals ?? 0);

    /// <summary>The agents that have not answered the latest round.</summary>
    public IEnumerable<AgentId> Unanswered => _pending?.Awaited ?? LastCall.Unanswered ?? [];

    /// <summary>Drops the data of the phase that ends. Only <see cref="TaskBook.Move"/> may call this.</summary>
    public void Enter(InitiatorPhase next)
    {
        Phase = next;
        EndAward();
        if (next is not (InitiatorPhase.Calling or InitiatorPhase.Waiting))
        {
            EndCall();
        }
    }

    public PendingCall BeginCall() => _pending = new PendingCall();

    public void EndCall()
    {
        if (_pending is not null)
        {
            LastCall.Unanswered = _pending.Awaited.Count > 0 ? _pending.Awaited : null;
            _pending = null;
        }
    }

    /// <summary>Begins the next attempt, once the task has entered the phase <see cref="InitiatorPhase.Awarded"/>.
    /// </summary>
    public void BeginAward(AgentId holder)
    {
        RetryReason = null;
        _award = new StandingAward(holder, AwardList.HashOf(Task.Id, ++Attempt));
    }

    public void EndAward()
    {
        _award?.LeaveSharedLease();
        _award = null;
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
        Call.Bids.Remove(bidder.Index);
        context.Send(bidder, new RejectProposal(ConversationOf(context), round, RejectionReason.NotWanted));
    }

    /// <summary>Rejects all bids as not wanted, if there is a call.</summary>
    public void RejectBids(AgentContext context) =>
        _pending?.RejectBids(context, ConversationOf(context), Round, AgentId.None, team: null);

    /// <summary>Why the last call brought no bid.</summary>
    public Reason NoBidReason()
    {
        CallRecord call = LastCall;
        if (Setbacks.GivenUpBy is not null
            || (call is { Refusals.Count: 0, Silent: 0, Called.Count: > 0 } && Setbacks.FailedBy.Count > 0))
        {
            return Setbacks.LastFailure;
        }

        return call.Called.Count == 0
            ? ReasonCode.NobodyToCall
            : new Reason(ReasonCode.NoBids) { Data = new MissingBids([.. call.Refusals], call.Silent) };
    }

    private InvalidOperationException Lacks(string part) => new($"{Task.Name} has no {part} in the phase {Phase}.");
}
