using TaskSwarm.Kernel;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Reports.Explain;

internal sealed partial class TaskLife
{
    private SortedDictionary<(int Announcement, int Number, string Market, int Initiator, TaskId Task), CallRound>?
        _rounds;
    private Dictionary<(AgentId Initiator, Payload Offer), double?>? _scores;

    /// <summary>The task's latest specification from a call or an award; null if there is none.</summary>
    public TaskSpec? Spec { get; set; }

    /// <summary>The longest duration that any bid has stated for its work; zero if none has.</summary>
    public SimDuration LongestBid { get; set; }

    /// <summary>The rounds of calls, in the order of their announcements.</summary>
    public IReadOnlyList<CallRound> Rounds =>
        _rounds is null ? [] : [.. _rounds.Values.OrderBy(r => r.At).ThenBy(r => r.Number)];

    /// <summary>Entries other than calls and awards.</summary>
    public List<HistoryEntry> Notes { get; } = [];

    /// <summary>The round that led to an award; null for an award without a call.</summary>
    public CallRound? RoundOf(AwardRecord award) =>
        award.IsByInterim || award.Sale is not null || (award.IsDirect && Rounds.All(r => r.Market.Length == 0))
            ? null
            : Rounds.Where(r => r.At <= award.At && r.Exchanges.Any(e => e.Answer is { IsBid: true }))
                .Where(r => !IsRenewal(r) || r.Find(award.Winner) is { Counts: true })
                .OrderBy(r => r.Initiator == award.Initiator).LastOrDefault();

    /// <summary>The bids from which an award was chosen, best first: of each agent the latest that was in time.
    /// </summary>
    public IReadOnlyList<Exchange> BidsFor(AwardRecord award)
    {
        if (RoundOf(award) is not CallRound won)
        {
            return [];
        }

        CallRound[] rounds = [.. Rounds.Where(r => r.IsOfSameCall(won) && r.At <= award.At)];
        int first = Array.FindLastIndex(rounds, r => r.Number <= won.Number && !IsRenewal(r));
        CallRound[] renewals = [.. rounds.Skip(first + 1).TakeWhile(IsRenewal)];
        if (renewals.Length == 0)
        {
            return won.Bids;
        }

        IEnumerable<Exchange> latest = renewals.Prepend(rounds[first]).SelectMany(r => r.Exchanges)
            .GroupBy(e => e.Agent, (_, same) => same.Last());
        return [.. latest.Where(e => e.Counts).OrderBy(e => e.Answer!.Cost)];
    }

    /// <summary>Whether a round asks only for new bids of agents whose bids have become stale.</summary>
    public bool IsRenewal(CallRound round)
    {
        bool HasBidBefore(AgentId agent) => _rounds!.Values
            .Where(r => r.Number < round.Number && r.IsOfSameCall(round))
            .Any(r => r.Find(agent) is { Counts: true, Rejection: null });
        return round is { Market: "", Number: > 1, HasCeiling: false }
            && round.Exchanges.All(e => HasBidBefore(e.Agent));
    }

    /// <summary>Reads a message between the initiator and a participant.</summary>
    public void OnMessage(in MessageRecord record, ContractNetMessage message, AgentId participant)
    {
        (AgentId initiator, TaskId number, int announcement) = message.Conversation;
        CallRound Round() => RoundOf(announcement, message.Round, "", initiator, number);
        switch (message)
        {
            case CallForProposals call:
                Spec = call.Task;
                Round().HasCeiling = double.IsFinite(call.Ceiling);
                Round().OnCall(record, participant, call.ReplyBy);
                break;
            case ProposeOffer offer:
                Round().With(participant).OnAnswer(record, ReplyOf(offer));
                break;
            case Propose propose:
                Round().With(participant).OnAnswer(record, new Reply(propose.Cost, 1, propose.Terms));
                break;
            case Refuse refuse:
                Round().With(participant).OnAnswer(record, Refusal(record, refuse.Reason, refuse.UnmetConstraint));
                break;
            case RejectProposal reject when record.IsSent:
                // A bid is binding until it is rejected, so the rejection may arrive in a later round.
                _rounds?.Values.Where(r => r.Announcement == announcement && r.Number <= reject.Round)
                    .Where(r => AsPart is null || r.Initiator == initiator)
                    .Select(r => r.Find(participant)).LastOrDefault(e => e is { Answer.IsBid: true })
                    ?.Rejection ??= reject.Reason;
                if (reject.Reason == RejectionReason.Joined)
                {
                    LastAward?.Partners = LastAward.Partners.Add(participant);
                }

                break;
            case AcceptProposal accept:
                Spec = accept.Task;
                if (Find(number, accept.Attempt, participant) is AwardRecord accepted)
                {
                    accepted.Initiator = initiator;
                    accepted.Round ??= accept.Round;
                    accepted.Message.Add(record);
                }

                break;
            case InformDone done:
                Find(number, done.Attempt, participant)?.Report.Add(record);
                break;
            case InformFailure failure when Find(number, failure.Attempt, participant) is AwardRecord award:
                award.GivenUp = failure.Reason;
                award.GivenUpAt = SimTime.Min(award.GivenUpAt, record.Time);
                break;
        }
    }

    /// <summary>Reads a message of an auction in which the task is on offer.</summary>
    public void OnMessage(in MessageRecord record, AuctionContent talk, AgentId participant)
    {
        AgentId initiator = record.Agent == participant ? record.Peer : record.Agent;
        CallRound round = RoundOf(0, talk.Round, talk.Market, initiator, Id);
        if (talk.IsCall)
        {
            round.HighestWins = talk.HighestWins;
            round.OnCall(record, participant, talk.ReplyBy);
            return;
        }

        AuctionOffer[] bids = [.. talk.Offers.Where(o => o.Task == Id).OrderBy(o => o.Value / o.Together)];
        Reply reply = bids switch
        {
            [var best, ..] => new Reply(best.Value, best.Together, best.Terms),
            _ when talk.HighestWins => Refusal(record, new ImpliedRefusal.NoClaim()) with { IsOutbid = true },
            _ => Refusal(record, new ImpliedRefusal.NoBid()),
        };
        round.With(participant).OnAnswer(record, reply);
    }

    public void OnScore(AgentId initiator, BidScored bid) => (_scores ??= [])[(initiator, bid.Offer)] = bid.Cost;

    /// <summary>A typed bid costs its score. Without one, as when it was lost, it ranks last.</summary>
    private Reply ReplyOf(ProposeOffer bid)
    {
        var reply = new Reply(bid.Cost, 1, bid.Terms) { Offer = bid.Offer, HasPart = bid.HasPart };
        if (bid.Offer is not Payload offer)
        {
            return reply;
        }

        if (_scores is null || !_scores.TryGetValue((bid.Conversation.Initiator, offer), out double? score))
        {
            return reply with { Cost = double.PositiveInfinity };
        }

        return score is null && !bid.HasPart
            ? reply with { Cost = double.NaN, Refusal = new ImpliedRefusal.Unacceptable(offer) }
            : reply with { Cost = score ?? 0 };
    }

    /// <summary>A refusal, with the scenario's constraint if the agent has named none.</summary>
    private Reply Refusal(in MessageRecord record, Reason reason, UnmetConstraint? unmet = null) =>
        new(double.NaN, 1, null, reason)
        {
            UnmetConstraint = unmet ?? (record.IsSent ? scenario?.WhyUnable(record.Agent, Id) : null),
        };

    private CallRound RoundOf(int announcement, int number, string market, AgentId by, TaskId task) =>
        (_rounds ??= []).GetOrAdd(
            (announcement, number, market, by.Index, task), _ => new CallRound(market, announcement, number, by));
}
