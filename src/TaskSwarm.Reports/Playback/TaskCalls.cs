using TaskSwarm.Hosting;
using TaskSwarm.Hosting.Runs;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Reports.Accounts;
using TaskSwarm.Reports.Explain;
using static TaskSwarm.Reports.Explain.ExplanationText;

namespace TaskSwarm.Reports.Playback;

/// <summary>A call for bids with its outcome, or an award without one. The types in this file are those of
/// <c>calls.ts</c>: agents are names, times are seconds, and texts are those of a story.</summary>
/// <param name="At">When the call was sent; without a call, when the task was awarded.</param>
/// <param name="Caller">Who called or awarded.</param>
/// <param name="HighestWins">Whether bids are scores; otherwise they are costs.</param>
/// <param name="Answers">The best bids in order, and then some of the other agents that were called.</param>
/// <param name="LeftOut">Counts the answers that are not listed; empty if all are.</param>
internal sealed record TaskCall(
    double At, string Caller, bool HighestWins, IReadOnlyList<CallAnswer> Answers, string LeftOut)
{
    /// <summary>Null if nobody has won.</summary>
    public CallAward? Award { get; init; }

    /// <summary>Null unless the task has had a holder before.</summary>
    public FormerHolder? Former { get; init; }
}

/// <summary>Who got a task, and why, as far as that is known.</summary>
internal sealed record CallAward(double At, string Winner, string Why);

/// <summary>Who held a task before a call, until when, and why no longer; empty if it was passed on.</summary>
internal sealed record FormerHolder(string Agent, double Until, string Why);

/// <summary>What came of the call to one agent.</summary>
/// <param name="Agent">The agent.</param>
/// <param name="Outcome">An <see cref="AnswerOutcome"/> in lower case.</param>
/// <param name="Bid">Its value as text; empty without a bid.</param>
/// <param name="Note">The terms of the bid, or why there is none, or why it did not count.</param>
internal sealed record CallAnswer(string Agent, string Outcome, string Bid, string Note);

/// <summary>In the order in which answers are listed.</summary>
internal enum AnswerOutcome
{
    Won,

    /// <summary>The bidder has joined the winner's team.</summary>
    Joined,
    Outbid,

    /// <summary>A bid that was lost, late, or from an earlier round.</summary>
    Uncounted,
    Refused,
    Silent,
}

/// <summary>The calls for one task as the page draws them: what <see cref="TaskTimeline"/> tells, by agent.</summary>
internal sealed class TaskCalls(RunMetadata facts, TaskLife task, RunAccount account)
{
    private const int MaxBids = 8;
    private const int MaxOthers = 8;

    /// <summary>A task that keeps changing hands shows its first awards and its last ones.</summary>
    private const int MaxAwards = 40;

    /// <summary>Each award with its call, and of the calls in vain before it the first and the last.</summary>
    public List<TaskCall> List()
    {
        CallRound[][] calls = [.. task.Rounds.GroupBy(KeyOf).Select(rounds => rounds.ToArray())];
        List<TaskCall> listed = [];
        AwardRecord? before = null;
        int next = 0;
        foreach ((int number, AwardRecord award) in task.Awards.Index())
        {
            int first = next;
            while (next < calls.Length && calls[next][0].At <= award.At && !Follows(calls[next][0], award))
            {
                next++;
            }

            if (number < MaxAwards / 2 || number >= task.Awards.Count - (MaxAwards / 2))
            {
                CallRound? won = task.RoundOf(award);
                int own = Array.FindIndex(calls, rounds => rounds.Contains(won, ReferenceEqualityComparer.Instance));
                bool isNew = own >= first || !award.IsDirect;
                listed.AddRange(InVain(calls[first..Math.Clamp(own < first ? next : own, first, next)], before));
                if (award.Sale is TaskSale sale && (award.IsDirect || sale.At == award.At))
                {
                    listed.Add(Of(sale, award, before));
                }
                else
                {
                    TaskCall call = Of(own >= 0 && isNew ? calls[own] : [], award, before);
                    listed.Add(own >= first ? call : call with { At = award.At.Seconds });
                }
            }

            before = award;
        }

        listed.AddRange(InVain([.. calls[next..].Where(rounds => !(rounds[0].At < before?.OverAt))], before));
        return [.. listed.OrderBy(call => call.At)];
    }

    /// <summary>The rounds of a contract net's announcement are one call; each round of an auction is one.</summary>
    private static (string, int, AgentId) KeyOf(CallRound round) =>
        (round.Market, round.Market.Length == 0 ? round.Announcement : round.Number, round.Initiator);

    /// <summary>Whether a round at the instant of an award is already the next one: its answers come later.</summary>
    private static bool Follows(CallRound round, AwardRecord award) =>
        round.At == award.At && round.Exchanges.All(exchange => exchange.Answered.HeardAt > award.At);

    private static string Plain(Sentence? sentence) => sentence?.ToPageText() ?? "";

    private static AnswerOutcome OutcomeOf(Exchange exchange, bool counts, AwardRecord? award) => exchange switch
    {
        { Answer: null } => AnswerOutcome.Silent,
        { Answer.IsBid: false } => AnswerOutcome.Refused,
        _ when exchange.Agent == award?.Winner => AnswerOutcome.Won,
        { Rejection: RejectionReason.Joined } => AnswerOutcome.Joined,
        _ => counts ? AnswerOutcome.Outbid : AnswerOutcome.Uncounted,
    };

    private static string CountOf(IEnumerable<AnswerOutcome> outcomes) => string.Join(", ", outcomes
        .CountBy(outcome => outcome switch
        {
            AnswerOutcome.Refused => "further refusal",
            AnswerOutcome.Silent => "further silent agent",
            _ => "further bid",
        })
        .Select(count => Readable.Of(count.Value, count.Key)));

    private IEnumerable<TaskCall> InVain(CallRound[][] calls, AwardRecord? before) =>
        calls.Where((_, i) => i == 0 || i == calls.Length - 1).Select(rounds => Of(rounds, null, before));

    private TaskCall Of(TaskSale sale, AwardRecord award, AwardRecord? before)
    {
        string seller = facts.NameOf(sale.Seller);
        IEnumerable<CallAnswer> answers = sale.Bids.Select((bid, rank) => new CallAnswer(
            facts.NameOf(bid.Agent), (rank == 0 ? AnswerOutcome.Won : AnswerOutcome.Outbid).Word(),
            facts.Bid(bid.Cost, round: null), Note: ""));
        return new TaskCall(sale.At.Seconds, seller, HighestWins: false, [.. answers], LeftOut: "")
        {
            Award = new CallAward(award.At.Seconds, facts.NameOf(award.Winner), Plain($"{seller} {sale.How}")),
            Former = before is null ? null : FormerOf(before),
        };
    }

    private TaskCall Of(CallRound[] rounds, AwardRecord? award, AwardRecord? before)
    {
        rounds = [.. rounds.Where(round => !(round.At > award?.At))];
        IReadOnlyList<Exchange> bids = [];
        if (rounds is [.., CallRound last])
        {
            bids = award is null ? last.Bids : task.BidsFor(award);
        }

        var bidders = bids.Select(bid => bid.Agent).ToHashSet();
        (Exchange Exchange, AnswerOutcome Outcome)[] counted =
            [.. bids.Select(bid => (bid, OutcomeOf(bid, counts: true, award)))];
        (Exchange Exchange, AnswerOutcome Outcome)[] others =
        [
            .. rounds.SelectMany(round => round.Exchanges).Where(exchange => !bidders.Contains(exchange.Agent))
                .GroupBy(exchange => exchange.Agent, (_, same) => same.Last())
                .Select(exchange => (Exchange: exchange, Outcome: OutcomeOf(exchange, counts: false, award)))
                .OrderBy(answer => answer.Outcome),
        ];
        var shown = counted.Where((answer, rank) => rank < MaxBids || answer.Outcome == AnswerOutcome.Won)
            .Concat(others.Take(MaxOthers)).ToList();
        return new TaskCall(
            (rounds.FirstOrDefault()?.At ?? award!.At).Seconds,
            facts.NameOf(award?.Initiator ?? rounds[0].Initiator), rounds is [{ HighestWins: true }, ..],
            [.. shown.Select(answer => AnswerOf(answer.Exchange, answer.Outcome))],
            CountOf(counted.Concat(others).Where(answer => !shown.Contains(answer)).Select(answer => answer.Outcome)))
        {
            Award = award is null ? null : AwardOf(award, before),
            Former = before is null ? null : FormerOf(before),
        };
    }

    /// <summary>An award without a call is explained by the plan or the trade that has led to it.</summary>
    private CallAward AwardOf(AwardRecord award, AwardRecord? before)
    {
        CallRound? round = task.RoundOf(award);
        HistoryEntry? plan = task.Notes.FindLast(
            note => note.Kind == EntryKind.Plan && note.At <= award.At && !(note.At < before?.At));
        string why = round is null && plan is not null
            ? $"{facts.NameOf(plan.Agent)} {Plain(plan.Sentence)}"
            : Plain(new TaskTimeline(facts, task, account).Margin(award, round));
        return new CallAward(award.At.Seconds, facts.NameOf(award.Winner), why);
    }

    private FormerHolder FormerOf(AwardRecord award) => new(
        facts.NameOf(award.Winner), award.OverAt.Seconds,
        award.HasFailed ? Plain(new AwardDiagnosis(facts, account).Of(award).Clause) : "");

    private CallAnswer AnswerOf(Exchange exchange, AnswerOutcome outcome) => new(
        facts.NameOf(exchange.Agent), outcome.Word(), exchange.Answer is { IsBid: true } ? facts.BidOf(exchange) : "",
        NoteOn(exchange, outcome));

    private string NoteOn(Exchange exchange, AnswerOutcome outcome)
    {
        AgentId caller = exchange.Round.Initiator;
        string Fate(Sentence what, AgentId from, AgentId to, Passage message) =>
            Plain(account.Fates.Explain(facts, what, from, to, message.SentAt).Clause);
        return outcome switch
        {
            AnswerOutcome.Silent when exchange.Call.IsLost => Fate($"the call", caller, exchange.Agent, exchange.Call),
            AnswerOutcome.Silent => "",
            AnswerOutcome.Refused => Plain($"{Refusal(exchange.Answer!)}"),
            AnswerOutcome.Uncounted when exchange.Answered.IsLost =>
                Fate($"the bid", exchange.Agent, caller, exchange.Answered),
            AnswerOutcome.Uncounted when exchange.IsLate => Plain(TooLate(exchange)),
            AnswerOutcome.Uncounted => "from an earlier round",
            _ => Plain(ListedTerms(exchange.Answer!)),
        };
    }
}
