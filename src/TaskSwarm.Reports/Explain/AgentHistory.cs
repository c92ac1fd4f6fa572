using TaskSwarm.Hosting;
using TaskSwarm.Hosting.Runs;
using TaskSwarm.Hosting.Stories;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Metrics;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using static TaskSwarm.Reports.Explain.ExplanationText;

namespace TaskSwarm.Reports.Explain;

/// <summary>Explains what one agent did: its replies to calls, its awards, its work and its failures.</summary>
internal sealed class AgentHistory(RunMetadata facts, RunTimes times, AgentId agent)
{
    private readonly Dictionary<int, TaskLife> _tasks = [];
    private readonly Timeline _timeline = new();

    /// <summary>Adds a task for which the agent was called, that it was awarded, or in whose team it is.</summary>
    public void Add(TaskLife task) => _tasks.TryAdd(task.Id.Number, task);

    /// <summary>Adds what an event of the agent says of a task.</summary>
    public void Add(SimTime at, EventExplanation told, Mention task) =>
        _timeline.Add(at, EntryOf(told.Kind), agent, $"{task}: {Quote.Of(facts, told.Words)}");

    /// <summary>Adds an event of the agent in an election.</summary>
    public void AddLead(in EventRecord record)
    {
        string text = EventSentenceBuilder.OfElection(record.Event, facts)!;
        _timeline.Add(record.Time, EntryKind.Plan, agent, $"{text}");
    }

    public static EntryKind EntryOf(ExplanationKind kind) => kind switch
    {
        ExplanationKind.Plan => EntryKind.Plan,
        ExplanationKind.Split => EntryKind.Release,
        ExplanationKind.Failure => EntryKind.Failure,
        _ => EntryKind.Work,
    };

    public Explanation Explain()
    {
        AgentPart[] parts = [.. _tasks.OrderBy(static task => task.Key).Select(task => AddPart(task.Value))];
        foreach (Outage outage in times.Outages.Find(agent))
        {
            _timeline.Add(outage.From, EntryKind.Failure, agent, outage.Describe(facts));
        }

        foreach ((AgentId leader, Outage outage) in times.Outages.All.Where(o => o.Outage.Successor == agent))
        {
            _timeline.Add(outage.Until, EntryKind.Plan, agent, $"takes over the role of {facts.Mention(leader)}");
        }

        return new Explanation(facts.NameOf(agent), Shorten(_timeline.Entries), Conclude(parts));
    }

    private Conclusion Conclude(AgentPart[] parts)
    {
        SimDuration down = new(times.Outages.Find(agent).Sum(
            o => (SimTime.Min(o.Until, facts.SimulatedTime) - o.From).Micros));
        SimDuration offDuty = times.OffDuty(agent);
        string time = offDuty.Micros > 0 ? "its time on duty during the run" : "the time";
        double span = Math.Max(1, facts.SimulatedTime.Micros - offDuty.Micros);
        SimDuration work = times.BusyOrDown(agent) - down;
        double busy = work.Micros / span;
        double idle = Math.Max(0, 1 - busy - (down.Micros / span));
        int counted = _tasks.Values.Count(IsCountedFor);
        int unheard = _tasks.Values.Count(task => !IsCountedFor(task) && task.Awards.Exists(IsDoneUnheard));
        string unknown = unheard == 0 ? "" : $" ({Readable.Of(unheard, "report")} never arrived)";
        int joined = _tasks.Values.Count(IsDoneAsPartner);
        string inTeams = joined == 0 ? "" : $" ({Readable.Count(joined)} as a team member)";
        string noun = TaskNoun(facts);
        Sentence text =
            $"{facts.Mention(agent)} was asked about {Readable.Of(parts.Count(p => p.IsAsked), noun)}, bid for "
            + $"{parts.Count(p => p.HasBid):N0}, won {parts.Count(p => p.HasWon):N0} and did "
            + $"{counted + joined + unheard:N0}{inTeams}{unknown}; it worked {busy:P0} of {time} and was idle "
            + $"{idle:P0}{If(down.Micros > 0, $", down {down.Micros / span:P0}")}";
        KeyValuePair<Cause, int>[] lost =
        [
            .. parts.Select(p => p.Lost).Where(c => c != Cause.None).CountBy(c => c)
                .OrderByDescending(c => c.Value).ThenBy(c => c.Key),
        ];
        string why = string.Join(", ", lost.Select(c => $"{Describe(c.Key)} ({Readable.Count(c.Value)})"));
        return new Conclusion(
            ExplanationOutcome.Agent, lost.FirstOrDefault().Key,
            why.Length > 0 ? (Sentence)$"{text}. Why it did not win: {why}." : $"{text}.")
        {
            Agent = agent,
            AgentTime =
            [
                (AgentTimeUse.Work, work), (AgentTimeUse.Down, down), (AgentTimeUse.OffDuty, offDuty),
                (AgentTimeUse.Idle, facts.SimulatedTime - SimTime.Zero - work - down - offDuty),
            ],
        };
    }

    private bool IsCountedFor(TaskLife task) => task.End is TaskCompleted completed && completed.By == agent;

    private bool IsDoneAsPartner(TaskLife task) =>
        task is { End: TaskCompleted, FinalAward: { } award } && award.Partners.Contains(agent);

    /// <summary>Whether the agent did the work of an award, but its report was lost.</summary>
    private bool IsDoneUnheard(AwardRecord award) => award.Winner == agent && award.Report.IsLost;

    /// <summary>Merges neighbours with the same reason: refusals, missed calls, and tasks that are taken back at once.
    /// </summary>
    private static List<HistoryEntry> Shorten(IReadOnlyList<HistoryEntry> entries)
    {
        List<List<HistoryEntry>> groups = [];
        foreach (HistoryEntry entry in entries)
        {
            if (entry.Reason is not null && groups is [.., [var first, ..] last]
                && (first.Kind, first.Reason) == (entry.Kind, entry.Reason)
                && (entry.Kind != EntryKind.Reannouncement || first.At == entry.At))
            {
                last.Add(entry);
            }
            else
            {
                groups.Add([entry]);
            }
        }

        return [.. groups.Select(group => group.Count == 1 ? group[0] : group[0] with { Sentence = Merged(group) })];
    }

    private static Sentence Merged(List<HistoryEntry> group)
    {
        HistoryEntry last = group[^1];
        IEnumerable<string> tasks = group.SelectMany(entry => entry.Sentence.Values<Mention>().First().Names);
        return last.Kind switch
        {
            EntryKind.Refusal => $"refuses {group.Count} calls until {last.At}: {last.Reason}",
            EntryKind.Loss => $"misses {group.Count} calls until {last.At}: they were {last.Reason}",
            _ => $"{Mention.OfTasks(tasks)} are taken back: {last.Reason}",
        };
    }

    /// <summary>What came of a task for an agent; <paramref name="Lost"/> says why a call led to no award.</summary>
    private readonly record struct AgentPart(bool IsAsked, bool HasBid, bool HasWon, Cause Lost);

    /// <summary>Adds the agent's part in the history of one task.</summary>
    private AgentPart AddPart(TaskLife history)
    {
        var name = Mention.OfTasks(history.Name ?? history.Spec?.Name ?? facts.NameOf(history.Id));
        Exchange[] asked = [.. history.Rounds.Where(r => r.Initiator != agent).Select(r => r.Find(agent))
            .OfType<Exchange>().Where(e => e.Call.SentAt < SimTime.Never)];
        Cause lost = asked.Aggregate(Cause.Other, (before, e) => AddExchange(history, name, e) ?? before);

        AwardRecord[] won = [.. history.Awards.Where(a => a.Winner == agent)];
        foreach (AwardRecord award in won)
        {
            AddAward(history, name, award);
        }

        AwardRecord[] joined = [.. history.Awards.Where(a => a.Partners.Contains(agent))];
        foreach (AwardRecord award in joined)
        {
            Mention leader = facts.Mention(award.Winner);
            _timeline.Add(award.At, EntryKind.Award, agent, $"is in the team of {leader} for {name}");
        }

        if (IsDoneAsPartner(history))
        {
            _timeline.Add(history.EndedAt, EntryKind.End, agent, $"its team has done {name}");
        }

        return new AgentPart(
            asked.Length > 0, asked.Any(e => e.Answer is { IsBid: true }), won.Length > 0,
            asked.Length > 0 && won.Length + joined.Length == 0 ? lost : Cause.None);
    }

    private Cause? AddExchange(TaskLife history, Mention name, Exchange exchange)
    {
        if (exchange.Call.IsLost)
        {
            SimTime sent = exchange.Call.SentAt;
            (Cause cause, Sentence fate) = times.Account.Fates.Explain(facts, exchange.Round.Initiator, agent, sent);
            _timeline.Add(sent, EntryKind.Loss, agent, $"is called for {name}, but the call was {fate}", fate);
            return cause;
        }

        if (exchange.Answer is not Reply answer)
        {
            return null;
        }

        if (!answer.IsBid)
        {
            Sentence refusal = $"{Refusal(answer)}";
            _timeline.Add(exchange.Answered.SentAt, EntryKind.Refusal, agent, $"refuses {name}: {refusal}", refusal);
            return answer.Cause;
        }

        _timeline.Add(exchange.Answered.SentAt, EntryKind.Bid, agent,
            $"bids {facts.BidOf(exchange)} for {name}{Terms(answer)}");
        if (exchange.Answered.IsLost)
        {
            return AddLoss($"its bid for {name}", agent, exchange.Round.Initiator, exchange.Answered);
        }

        if (exchange.IsLate)
        {
            _timeline.Add(exchange.Answered.HeardAt, EntryKind.Loss, agent,
                $"its bid for {name} {TooLate(exchange)}");
            return Cause.BidTooLate;
        }

        return AddDefeat(history, name, exchange);
    }

    private Cause AddLoss(Sentence what, AgentId from, AgentId to, Passage message)
    {
        Diagnosis fate = times.Account.Fates.Explain(facts, what, from, to, message.SentAt);
        _timeline.Add(message.SentAt, EntryKind.Loss, agent, fate.Clause);
        return fate.Cause;
    }

    private Cause? AddDefeat(TaskLife history, Mention name, Exchange exchange)
    {
        AwardRecord? award = history.Awards.FirstOrDefault(a => a.At >= exchange.Answered.HeardAt);
        if (award is null || award.Winner == agent || award.Partners.Contains(agent)
            || exchange.Rejection == RejectionReason.Joined)
        {
            return null;
        }

        Mention winner = facts.Mention(award.Winner);
        string won = facts.Bid(award.Cost, exchange.Round);
        bool isAuction = exchange.Round.Market.Length > 0;
        string own = facts.Bid(exchange.Answer!.Cost, exchange.Round);
        Diagnosis why;
        if (exchange.Round.Find(award.Winner) is { Answer.HasPart: true })
        {
            why = new(Cause.Outbid, $"loses {name} to {winner}, which has it already");
        }
        else if (!isAuction && exchange.Answer.Cost < award.Cost)
        {
            why = new(Cause.Plan, $"does not get {name}: it goes to {winner} for {won}, though {own} is less; "
                + $"it was decided together with others");
        }
        else if (isAuction || exchange.Rejection is RejectionReason.Outbid or null)
        {
            why = new(Cause.Outbid, $"loses {name} to {winner}: {own} against {won}");
        }
        else
        {
            why = new(Cause.Other, $"does not get {name}: no bid was taken in that round");
        }

        _timeline.Add(award.At, EntryKind.Defeat, agent, why.Clause);
        return why.Cause;
    }

    private void AddAward(TaskLife history, Mention name, AwardRecord award)
    {
        string bid = facts.Bid(award.Cost, history.RoundOf(award));
        Sentence? team = If(award.Partners.Count > 0, $" in a team with {facts.Mention(award.Partners)}");
        _timeline.Add(award.At, EntryKind.Award, agent,
            award.IsDirect ? (Sentence)$"is assigned {name}{team}" : $"wins {name}{team} for {bid}");
        if (award.Message.IsLost)
        {
            AddLoss($"is not told so: the assignment", award.Initiator, agent, award.Message);
        }

        string begins = award.Resumes is null ? "begins" : "goes on with";
        _timeline.AddIfReached(award.StartedAt, EntryKind.Work, agent, $"{begins} {name}");

        if (award.GivenUp is Reason reason && award.GivenUpAt <= award.OverAt)
        {
            _timeline.Add(
                award.GivenUpAt, EntryKind.Failure, agent, $"cannot do {name} after all: {Plainly(reason, "it")}");
        }
        else if (award.Reason is Reason taken)
        {
            Sentence why = $"{Plainly(taken, facts.NameOf(agent))}";
            _timeline.Add(award.OverAt, EntryKind.Reannouncement, agent, $"{name} is taken back: {why}", why);
        }

        if (history.End is TaskCompleted completed && completed.By == agent && award == history.FinalAward)
        {
            Sentence? late = If(history.Late.Micros > 0, $", {history.Late} late");
            _timeline.Add(completed.CompletedAt, EntryKind.End, agent, $"has done {name}{late}");
        }
        else if (IsDoneUnheard(award))
        {
            AddLoss($"has done {name}, but its report", agent, award.Initiator, award.Report);
        }
    }
}
