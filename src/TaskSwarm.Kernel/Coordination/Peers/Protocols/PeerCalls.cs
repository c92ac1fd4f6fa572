using System.Collections.Immutable;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Answers;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Kernel.Peers;

/// <summary>
/// The contract net among peers. The initiator of a task calls all live peers, itself included, and awards the task;
/// the other peers learn the result from the winner's claim. <see cref="CallTurns"/> decides which peer calls for which
/// task.
/// </summary>
internal sealed class PeerCalls : PeerProtocol
{
    private readonly CallTurns _turns = new();
    private readonly CallTimeout _timeout = new();
    private OpenCall? _call;

    public override bool AnnouncesTasks => true;

    public override void OnTasks(Peer peer) => LookAgain(peer);

    public override void OnHeartbeat(Peer peer)
    {
        _turns.ForgetOffers(peer);
        LookAgain(peer);
    }

    /// <summary>
    /// Takes one step per timer call, so that the peer's messages to itself are handled before the next step.
    /// </summary>
    public override void OnTimer(Peer peer)
    {
        if (_call is OpenCall call)
        {
            peer.WakeAt(TryAdvance(peer, call) ? peer.Now : call.Until);
        }
        else if (_turns.Take(peer) is DueCallForProposals turn)
        {
            Call(peer, turn);
            peer.WakeAt(peer.Now);
        }
        else
        {
            peer.WakeAt(_turns.Next);
        }
    }

    public override void OnMessage(Peer peer, AgentId sender, IMessage message)
    {
        switch (message)
        {
            case CallForProposals call:
                Answer(peer, sender, call);
                break;
            case AcceptProposal accept:
                Accept(peer, sender, accept);
                break;
            case Propose propose when IsAwaited(peer, sender, propose):
                _timeout.Hear(peer.Claims, sender);
                _call!.Bids[sender] = (propose.Cost, propose.Terms?.Start ?? peer.Now);
                break;
            case Propose late:
                _timeout.HearLate(peer.Claims, sender, late);
                peer.Claims.Context.Emit(new BidCameLate(late.Conversation.Task, sender));
                peer.Send(sender, new RejectProposal(late.Conversation, late.Round, RejectionReason.Late));
                break;
            case Refuse refuse when IsAwaited(peer, sender, refuse):
                _timeout.Hear(peer.Claims, sender);
                _call!.Refusals++;
                break;
            case Refuse late:
                _timeout.HearLate(peer.Claims, sender, late);
                break;
            case InformFailure failure when failure.Conversation == _call?.Conversation:
                _call.Until = peer.Now;
                break;
        }

        peer.WakeAt(peer.Now);
    }

    private void LookAgain(Peer peer)
    {
        _turns.LookAgain();
        peer.WakeAt(peer.Now);
    }

    private bool IsAwaited(Peer peer, AgentId sender, ContractNetMessage answer) =>
        _call is { IsAwarded: false } call && (call.Conversation, call.Round) == (answer.Conversation, answer.Round)
        && peer.Now <= call.Until && call.Awaited.Remove(sender);

    private void Call(Peer peer, DueCallForProposals turn)
    {
        _call = new OpenCall
        {
            Conversation = peer.Claims.Announce(turn.Task),
            Attempt = peer.Claims.Board.Find(turn.Task)!.Attempt,
            At = peer.Now,
            Ceiling = turn.Ceiling,
            Called = turn.Called.Count,
            Awaited = [.. turn.Called],
        };
        CallAwaited(peer, _call);
    }

    private void CallAwaited(Peer peer, OpenCall open)
    {
        open.Until = peer.Now + peer.Claims.ReplyTime;
        var call = new CallForProposals(
            open.Conversation, ++open.Round, peer.SpecOf(open.Conversation.Task), open.Until, open.Ceiling);
        open.Until = _timeout.Begin(peer.Claims, call, [.. open.Awaited]);
        foreach (AgentId called in open.Awaited)
        {
            peer.Send(called, call);
        }
    }

    /// <returns>False if the call has to wait.</returns>
    private bool TryAdvance(Peer peer, OpenCall call)
    {
        TaskId task = call.Conversation.Task;
        bool isSettled = peer.Claims.Board.Find(task) is not KnownTask known || known.Attempt > call.Attempt
            || known.IsUnderWay || known.Holders.Any(holder => holder != peer.Self);
        if (!isSettled && peer.Now < call.Until && (call.IsAwarded || call.Awaited.Count > 0))
        {
            return false;
        }

        if (!isSettled && !call.IsAwarded && call.Awaited.Count > 0)
        {
            _timeout.End(peer.Claims, call.Awaited);
        }

        if (!isSettled && !call.IsAwarded && call.Awaited.Count > 0 && call.Round < peer.Claims.Plan.MaxRounds)
        {
            CallAwaited(peer, call);
            return true;
        }

        _call = null;
        if (!call.IsAwarded)
        {
            Decide(peer, call, isWanted: !isSettled);
        }

        return true;
    }

    private void Decide(Peer peer, OpenCall call, bool isWanted)
    {
        TaskId task = call.Conversation.Task;
        peer.Claims.Context.Emit(new RoundDecided(task, call.Round, call.Called, call.Bids.Count, call.Refusals));
        Bid[] bids = [.. call.Bids.Select(static bid => new Bid(bid.Key, bid.Value.Cost))];
        Bid[] eligible = isWanted ? OutsideRules.Narrow(peer.Claims.Context, peer.SpecOf(task), bids) : [];
        AwardDecision decision = eligible.Length > 0 ? peer.Claims.Plan.Decide(task, eligible) : AwardDecision.Nobody;
        IReadOnlyList<AgentId> team = decision.Team ?? [];
        Bid[] others = [.. bids.Where(bid => bid.Bidder != decision.Winner?.Bidder)];
        if (decision.Winner is Bid winner)
        {
            // No next-best bid for a winner that was not chosen by its cost: it need not stay the cheapest.
            Bid[] rivals = team.Count > 0 || peer.Claims.Context.HasOutsideAwards ? [] : others;
            var terms = new PeerAward(
                call.At, LowestCost.Best(rivals)?.Cost ?? double.PositiveInfinity, team,
                team.Append(winner.Bidder).Max(member => call.Bids[member].Start));
            var accept = new AcceptProposal(call.Conversation, call.Round, peer.SpecOf(task), call.Attempt + 1);
            peer.Send(winner.Bidder, accept with { Terms = terms });

            // The winner's claim ends the call. If it or the award is lost, the task is called for again.
            call.IsAwarded = true;
            call.Until = peer.Now + peer.Claims.ReplyTime;
            _call = call;
        }
        else if (isWanted)
        {
            peer.Claims.Postpone(task);
        }

        foreach (Bid bid in others)
        {
            RejectionReason reason = RejectionReason.NotWanted;
            if (decision.Winner is not null)
            {
                reason = team.Contains(bid.Bidder) ? RejectionReason.Joined : RejectionReason.Outbid;
            }

            peer.Send(bid.Bidder, new RejectProposal(call.Conversation, call.Round, reason));
        }
    }

    private void Answer(Peer peer, AgentId initiator, CallForProposals call)
    {
        peer.Claims.Hear(call.Conversation);
        _turns.OnCallHeard(peer, initiator);
        BidDecision bid = BidFor(peer, initiator, call.Task.Id);
        BidTerms? terms = peer.Claims.Plan.Options.HidesBidTerms ? null : bid.Terms;
        peer.Send(initiator, bid.Refusal is null && bid.Cost < call.Ceiling
            ? new Propose(call.Conversation, call.Round, bid.Cost) { Terms = terms }
            : new Refuse(call.Conversation, call.Round, bid.Refusal ?? new CommonRefusal.AboveCeiling())
            {
                UnmetConstraint = bid.UnmetConstraint,
            });
    }

    /// <summary>
    /// Handles an award. Calls of different initiators can overlap, so a winner that has taken another task since the
    /// call recomputes its bid, and declines unless that bid is still the best.
    /// </summary>
    private void Accept(Peer peer, AgentId initiator, AcceptProposal accept)
    {
        var award = (PeerAward)accept.Terms!;
        BidDecision bid = BidFor(peer, initiator, accept.Task.Id);
        if (bid.Refusal is null && (_turns.TookAt < award.CalledAt || bid.Cost <= award.NextBest))
        {
            peer.Claims.Take(accept, bid);
            _turns.TookAt = peer.Now;
        }
        else
        {
            peer.Send(initiator,
                new InformFailure(accept.Conversation, accept.Round, accept.Attempt, ReasonCode.NoLongerPossible));
        }
    }

    private static BidDecision BidFor(Peer peer, AgentId initiator, TaskId task)
    {
        if (peer.Claims.Board.Find(task) is KnownTask known && !known.IsUnderWay && !peer.Claims.Board.IsHeld(task))
        {
            return peer.Claims.Quote(task);
        }

        if (initiator != peer.Self)
        {
            peer.Claims.SendStatuses(initiator);
        }

        return BidDecision.Refuse(new TakenAlready());
    }

    private sealed class OpenCall
    {
        public ConversationId Conversation { get; init; }

        /// <summary>The attempt number of the task's last claim before the call.</summary>
        public int Attempt { get; init; }

        public SimTime At { get; init; }

        /// <summary>The end of the wait for bids, and then for the winner's claim.</summary>
        public SimTime Until { get; set; }

        public double Ceiling { get; init; }

        public int Round { get; set; }

        public int Called { get; init; }

        public required SortedSet<AgentId> Awaited { get; init; }

        public SortedDictionary<AgentId, (double Cost, SimTime Start)> Bids { get; } = [];

        public int Refusals { get; set; }

        public bool IsAwarded { get; set; }
    }
}
