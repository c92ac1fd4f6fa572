namespace TaskSwarm.Reports.Explain;

internal sealed partial class TaskLife
{
    private SortedDictionary<(int Announcement, int Number, string Market, int Initiator), CallRound>? _rounds;

    /// <summary>The task's latest specification from a call or an award; null if there is none.</summary>
    public TaskSpec? Spec { get; private set; }

    /// <summary>The rounds of calls, in the order of their announcements.</summary>
    public IReadOnlyList<CallRound> Rounds =>
        _rounds is null ? [] : [.. _rounds.Values.OrderBy(r => r.At).ThenBy(r => r.Number)];

    /// <summary>Entries other than calls and awards.</summary>
    public List<HistoryEntry> Notes { get; } = [];

    /// <summary>The round that led to an award; null for an award without bids.</summary>
    public CallRound? RoundOf(AwardRecord award) => award.IsDirect && Rounds.All(r => r.Market.Length == 0)
        ? null
        : Rounds.LastOrDefault(r => r.At <= award.At && r.Exchanges.Any(e => e.Answer is { IsBid: true }));

    /// <summary>Adds the scenario's constraints for agents that gave no reason for their refusal.</summary>
    public void Complete(IScenarioFacts? scenario)
    {
        foreach (Exchange exchange in Rounds.SelectMany(r => r.Exchanges))
        {
            if (exchange.Answer is { IsBid: false, UnmetConstraint: null } answer)
            {
                exchange.Answer = answer with { UnmetConstraint = scenario?.WhyUnable(exchange.Agent, Id) };
            }
        }
    }

    /// <summary>Reads a message between the initiator and a participant.</summary>
    public void OnMessage(in MessageRecord record, ContractNetMessage message, AgentId participant)
    {
        (AgentId initiator, _, int announcement) = message.Conversation;
        CallRound Round() => RoundOf((announcement, message.Round, ""), initiator);
        switch (message)
        {
            case CallForProposals call:
                Spec = call.Task;
                Round().OnCall(record, participant, call.ReplyBy);
                break;
            case Propose propose:
                Round().With(participant).OnAnswer(record, new Reply(propose.Cost, 1, propose.Terms));
                break;
            case Refuse refuse:
                Round().With(participant).OnAnswer(record, new Reply(double.NaN, 1, null, refuse.Reason)
                {
                    UnmetConstraint = refuse.UnmetConstraint,
                });
                break;
            case RejectProposal reject when record.IsSent:
                Reject(announcement, reject, participant);
                break;
            case AcceptProposal accept:
                Spec = accept.Task;
                if (Find(accept.Attempt) is AwardRecord accepted)
                {
                    (accepted.Initiator, accepted.IsDirect) = (initiator, accept.Round == 0);
                    accepted.Message.Add(record);
                }

                break;
            case InformDone done:
                Find(done.Attempt)?.Report.Add(record);
                break;
            case InformFailure failure when Find(failure.Attempt) is AwardRecord award:
                award.GivenUp = failure.Reason;
                break;
        }
    }

    /// <summary>Reads a message of an auction in which the task is on offer.</summary>
    public void OnMessage(in MessageRecord record, AuctionContent talk, AgentId participant)
    {
        AgentId initiator = record.Agent == participant ? record.Peer : record.Agent;
        CallRound round = RoundOf((0, talk.Round, talk.Market), initiator);
        if (talk.IsCall)
        {
            round.HighestWins = talk.HighestWins;
            round.OnCall(record, participant, talk.ReplyBy);
            return;
        }

        AuctionOffer[] bids = [.. talk.Offers.Where(o => o.Task == Id).OrderBy(o => o.Value / o.Together)];
        round.With(participant).OnAnswer(record,
            bids is [var best, ..] ? new Reply(best.Value, best.Together, best.Terms)
            : talk.HighestWins ? new Reply(double.NaN, 1, null, "does not claim it") { IsOutbid = true }
            : new Reply(double.NaN, 1, null, "does not bid for it"));
    }

    /// <summary>A bid is binding until it is rejected, so the rejection may arrive in a later round.</summary>
    private void Reject(int announcement, RejectProposal reject, AgentId participant)
    {
        Exchange? bid = _rounds?.Values.Where(r => r.Announcement == announcement && r.Number <= reject.Round)
            .Select(r => r.Find(participant)).LastOrDefault(e => e is { Answer.IsBid: true });
        bid?.Rejection ??= reject.Reason;
    }

    private CallRound RoundOf((int Announcement, int Number, string Market) key, AgentId initiator) =>
        (_rounds ??= []).GetOrAdd(
            (key.Announcement, key.Number, key.Market, initiator.Index),
            k => new CallRound(k.Market, k.Announcement, k.Number, initiator));
}
