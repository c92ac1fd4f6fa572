using System.Collections.Immutable;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Answers;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Kernel.Peers;

/// <summary>
/// The contract net among peers. The initiator of a task calls those that count as up, itself included, and awards
/// it; the winner's claim tells all. <see cref="CallTurns"/> decides who calls for what.
/// </summary>
internal sealed class PeerCalls(PeerWork work) : IPeerProtocol
{
    private readonly CallTurns _turns = new(work);

    /// <summary>The peer's messages to itself; empty between two reactions.</summary>
    private readonly Queue<IMessage> _own = new();
    private OpenCall? _call;

    private PeerBoard Board => work.Board;

    public void OnHeartbeat(AgentContext context) => _turns.LookAgain();

    public SimTime GoOn(AgentContext context)
    {
        while (true)
        {
            if (_own.TryDequeue(out IMessage? message))
            {
                context.RecordOwn(message, isSent: false);
                OnMessage(context, context.Self, message);
            }
            else if (_call is OpenCall call)
            {
                if (!TryAdvance(context, call))
                {
                    return call.Until;
                }
            }
            else if (_turns.Take(context) is CallTurn turn)
            {
                Call(context, turn);
            }
            else
            {
                return _turns.Next;
            }
        }
    }

    public bool OnMessage(AgentContext context, AgentId sender, IMessage message)
    {
        switch (message)
        {
            case CallForProposals call:
                Answer(context, sender, call);
                break;
            case AcceptProposal accept:
                Accept(context, sender, accept);
                break;
            case Propose propose when IsAwaited(context, sender, propose):
                _call!.Bids[sender] = (propose.Cost, propose.Terms?.Start ?? context.Now);
                break;
            case Propose late:
                context.Emit(new BidCameLate(late.Conversation.Task, sender));
                Say(context, sender, new RejectProposal(late.Conversation, late.Round, RejectionReason.Late));
                break;
            case Refuse refuse when IsAwaited(context, sender, refuse):
                _call!.Refusals++;
                break;
            case InformFailure failure when failure.Conversation == _call?.Conversation:
                _call.Until = context.Now;
                break;
        }

        // Beliefs may still be on their way after a fork from CBBA.
        return message is ContractNetMessage or PeerBeliefs;
    }

    private bool IsAwaited(AgentContext context, AgentId sender, ContractNetMessage answer) =>
        _call is { IsAwarded: false } call && (call.Conversation, call.Round) == (answer.Conversation, answer.Round)
        && context.Now <= call.Until && call.Awaited.Remove(sender);

    private void Call(AgentContext context, CallTurn turn)
    {
        KnownTask known = Board.Find(turn.Task)!;
        Board.VacancyOf(turn.Task)?.Announce(context);
        _call = new OpenCall
        {
            Conversation = new ConversationId(context.Self, turn.Task, ++known.Announcement),
            Attempt = known.Attempt,
            At = context.Now,
            Ceiling = turn.Ceiling,
            Called = turn.Called.Count,
            Awaited = [.. turn.Called],
        };
        CallAwaited(context, _call);
    }

    private void CallAwaited(AgentContext context, OpenCall open)
    {
        open.Until = context.Now + Board.Plan.Options.ReplyWithin;
        var call = new CallForProposals(
            open.Conversation, ++open.Round, Board.SpecOf(open.Conversation.Task), open.Until, open.Ceiling);
        foreach (AgentId peer in open.Awaited)
        {
            Say(context, peer, call);
        }
    }

    /// <returns>False if the call has to wait.</returns>
    private bool TryAdvance(AgentContext context, OpenCall call)
    {
        TaskId task = call.Conversation.Task;
        bool isSettled = Board.Find(task) is not KnownTask known || known.Attempt > call.Attempt
            || known.IsUnderWay || known.Claims.Keys.Any(holder => holder != context.Self);
        if (!isSettled && context.Now < call.Until && (call.IsAwarded || call.Awaited.Count > 0))
        {
            return false;
        }

        if (!isSettled && !call.IsAwarded && call.Awaited.Count > 0 && call.Round < Board.Plan.MaxRounds)
        {
            CallAwaited(context, call);
            return true;
        }

        _call = null;
        if (!call.IsAwarded)
        {
            Decide(context, call, isWanted: !isSettled);
        }

        return true;
    }

    private void Decide(AgentContext context, OpenCall call, bool isWanted)
    {
        TaskId task = call.Conversation.Task;
        context.Emit(new RoundDecided(task, call.Round, call.Called, call.Bids.Count, call.Refusals));
        Bid[] bids = [.. call.Bids.Select(static bid => new Bid(bid.Key, bid.Value.Cost))];
        Bid[] eligible = isWanted ? OutsideRules.Narrow(context, Board.SpecOf(task), bids) : [];
        AwardDecision decision = eligible.Length > 0 ? Board.Plan.Decide(task, eligible) : AwardDecision.Nobody;
        IReadOnlyList<AgentId> team = decision.Team ?? [];
        Bid[] others = [.. bids.Where(bid => bid.Bidder != decision.Winner?.Bidder)];
        if (decision.Winner is Bid winner)
        {
            // A winner that was not chosen for its cost need not stay the cheapest.
            Bid[] rivals = team.Count > 0 || context.HasOutsideAwards ? [] : others;
            var terms = new PeerAward(
                call.At, LowestCost.Best(rivals)?.Cost ?? double.PositiveInfinity, team,
                team.Append(winner.Bidder).Max(member => call.Bids[member].Start));
            var accept = new AcceptProposal(call.Conversation, call.Round, Board.SpecOf(task), call.Attempt + 1);
            Say(context, winner.Bidder, accept with { Terms = terms });

            // The winner's claim ends the call. If it or the award is lost, the task is called for again.
            call.IsAwarded = true;
            call.Until = context.Now + Board.Plan.Options.ReplyWithin;
            _call = call;
        }
        else if (isWanted)
        {
            _turns.OnFruitless(context.Now, task);
        }

        foreach (Bid bid in others)
        {
            RejectionReason reason = RejectionReason.NotWanted;
            if (decision.Winner is not null)
            {
                reason = team.Contains(bid.Bidder) ? RejectionReason.Joined : RejectionReason.Outbid;
            }

            Say(context, bid.Bidder, new RejectProposal(call.Conversation, call.Round, reason));
        }
    }

    private void Answer(AgentContext context, AgentId initiator, CallForProposals call)
    {
        if (Board.Learn(context.Now, call.Task.Id) is KnownTask known)
        {
            known.Announcement = Math.Max(known.Announcement, call.Conversation.Announcement);
        }

        _turns.OnCallHeard(context, initiator, call.Task.Id);
        BidDecision bid = BidFor(context, initiator, call.Task.Id);
        Say(context, initiator, bid.Refusal is null && bid.Cost < call.Ceiling
            ? new Propose(call.Conversation, call.Round, bid.Cost) { Terms = bid.Terms }
            : new Refuse(call.Conversation, call.Round, bid.Refusal ?? "not below the ceiling")
            {
                UnmetConstraint = bid.UnmetConstraint,
            });
    }

    /// <summary>A winner that has taken another task since the call bids anew, and declines unless it is still the
    /// best: calls of different initiators can overlap.</summary>
    private void Accept(AgentContext context, AgentId initiator, AcceptProposal accept)
    {
        var award = (PeerAward)accept.Terms!;
        BidDecision bid = BidFor(context, initiator, accept.Task.Id);
        if (bid.Refusal is null && (work.TookAt < award.CalledAt || bid.Cost <= award.NextBest))
        {
            work.Take(context, Board.SpecOf(accept.Task.Id), accept.Attempt, bid, award);
        }
        else
        {
            Say(context, initiator,
                new InformFailure(accept.Conversation, accept.Round, accept.Attempt, ReasonCode.NoLongerPossible));
        }
    }

    private BidDecision BidFor(AgentContext context, AgentId initiator, TaskId task)
    {
        if (Board.Find(task) is KnownTask known && !known.IsUnderWay && !Board.IsHeld(task))
        {
            return work.Bid(context, Board.SpecOf(task));
        }

        if (initiator != context.Self)
        {
            context.Send(initiator, work.Contacts.All);
        }

        return BidDecision.Refuse("taken already");
    }

    private void Say(AgentContext context, AgentId to, ContractNetMessage message)
    {
        if (to == context.Self)
        {
            context.RecordOwn(message, isSent: true);
            _own.Enqueue(message);
        }
        else
        {
            context.Send(to, message);
        }
    }

    private sealed class OpenCall
    {
        public ConversationId Conversation { get; init; }

        /// <summary>The number of the task's last claim before the call.</summary>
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
