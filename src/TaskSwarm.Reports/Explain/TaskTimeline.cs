using TaskSwarm.Hosting;
using TaskSwarm.Hosting.Runs;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Metrics;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Reports.Accounts;
using static TaskSwarm.Reports.Explain.ExplanationText;

namespace TaskSwarm.Reports.Explain;

/// <summary>The history of one task: calls, replies, awards, failures and its end.</summary>
internal sealed class TaskTimeline(RunMetadata facts, TaskLife task, RunAccount account)
{
    // For a call to thousands of agents, list only the best bids and count the others.
    private const int MaxBids = 12;

    private readonly Timeline _timeline = new();

    public IReadOnlyList<HistoryEntry> Entries(IEnumerable<HistoryEntry> faults)
    {
        SimTime deadline = task.Spec?.Deadline ?? SimTime.Never;
        _timeline.AddIfReached(task.AnnouncedAt, EntryKind.Release, AgentId.None,
            $"announced{Times(facts, task.Id, task.AnnouncedAt, task.Release, task.Due)}"
            + $"{If(deadline < SimTime.Never, $", worthless after {deadline}")}");

        foreach (HistoryEntry note in task.Notes.Where(
            n => n.Kind == EntryKind.Release || (n.Kind == EntryKind.Plan && n.At >= task.AnnouncedAt)))
        {
            Note(note);
        }

        foreach (CallRound round in task.Rounds)
        {
            AddCalls(round);
            AddAnswers(round);
        }

        AddOutages();
        foreach (HistoryEntry fault in faults)
        {
            _timeline.Add(fault.At, fault.Kind, fault.Agent, fault.Sentence);
        }

        foreach (AwardRecord award in task.Awards)
        {
            AddAward(award);
        }

        foreach (HistoryEntry note in task.Notes.Where(n => n.Kind is not (EntryKind.Plan or EntryKind.Release)))
        {
            Note(note);
        }

        foreach ((SimTime at, Reason reason) in task.Reannouncements)
        {
            AgentId? loser = task.LostBy(at, reason);
            string? holder = NameOf(loser);
            _timeline.Add(at, EntryKind.Reannouncement, loser ?? AgentId.None,
                $"{(holder is null ? "still waiting" : "taken back")}: {Plainly(reason, holder)}");
        }

        AddEnd();
        return _timeline.Entries;
    }

    private string? NameOf(AgentId? agent) => agent is AgentId known ? facts.NameOf(known) : null;

    private void Note(HistoryEntry note) =>
        _timeline.Add(note.At, note.Kind, note.Agent, $"{NameOf(note.Agent)} {note.Sentence}");

    private void AddCalls(CallRound round)
    {
        AgentId[] called = [.. round.Exchanges.Where(e => e.Call.SentAt < SimTime.Never).Select(e => e.Agent)];
        Sentence? until = If(round.ReplyBy < SimTime.Never, $", due by {round.ReplyBy}");
        string what = "";
        if (round.Market.Length > 0)
        {
            what = $" ({round.Market} {round.Number})";
        }
        else if (task.IsRenewal(round))
        {
            what = " again, after other awards";
        }
        else if (round.Number > 1)
        {
            what = $" (round {round.Number})";
        }

        _timeline.Add(round.At, EntryKind.Call, round.Initiator, called.Length == 0
            ? (Sentence)$"{facts.Mention(round.Initiator)} has nobody to call{what}"
            : $"{facts.Mention(round.Initiator)} calls {facts.Mention(called)} for bids{what}{until}");
        foreach (IGrouping<Sentence, Exchange> lost in round.Exchanges.Where(e => e.Call.IsLost)
            .GroupBy(e => account.Fates.Explain(facts, round.Initiator, e.Agent, e.Call.SentAt).Clause))
        {
            AgentId[] agents = [.. lost.Select(e => e.Agent)];
            _timeline.Add(lost.First().Call.SentAt, EntryKind.Loss, agents[0],
                $"the {(agents.Length == 1 ? "call" : "calls")} to {facts.Mention(agents)} "
                + $"{(agents.Length == 1 ? "was" : "were")} {lost.Key}");
        }
    }

    private void AddAnswers(CallRound round)
    {
        Exchange[] bidders = [.. round.Offers];
        foreach (Exchange bid in bidders.Take(MaxBids))
        {
            Mention name = facts.Mention(bid.Agent);
            string score = round.HighestWins ? "claims it with a score of" : "bids";
            _timeline.Add(bid.Answered.SentAt, EntryKind.Bid, bid.Agent,
                $"{name} {score} {facts.BidOf(bid)}{Terms(bid.Answer!)}");
            AddIfLost($"the bid of {name}", bid.Agent, round.Initiator, bid.Answered);
            if (bid.IsLate)
            {
                _timeline.Add(bid.Answered.HeardAt, EntryKind.Loss, bid.Agent, $"the bid of {name} {TooLate(bid)}");
            }
        }

        if (bidders.Length > MaxBids)
        {
            _timeline.Add(
                bidders.Max(b => b.Answered.SentAt), EntryKind.Bid, AgentId.None,
                $"and {Readable.Of(bidders.Length - MaxBids, "worse bid")}");
        }

        foreach (IGrouping<Quote, Exchange> refusals in round.Exchanges
            .Where(e => e.Answer is { IsBid: false }).GroupBy(e => Refusal(e.Answer!)))
        {
            AgentId[] agents = [.. refusals.Select(e => e.Agent)];
            string verb = " refuses";
            if (round.Market.Length > 0)
            {
                verb = "";
            }
            else if (agents.Length > 1)
            {
                verb = " refuse";
            }

            _timeline.Add(refusals.Max(e => e.Answered.SentAt), EntryKind.Refusal, agents[0],
                $"{facts.Mention(agents)}{verb}: {refusals.Key}");
            foreach (Exchange lost in refusals.Where(e => e.Answered.IsLost).Take(MaxNames))
            {
                AddIfLost($"the answer of {facts.Mention(lost.Agent)}", lost.Agent, round.Initiator, lost.Answered);
            }
        }
    }

    private void AddIfLost(Sentence what, AgentId from, AgentId to, Passage message, AgentId? concerned = null)
    {
        if (message is { IsLost: true, SentAt: var at })
        {
            Diagnosis fate = account.Fates.Explain(facts, what, from, to, at);
            _timeline.Add(at, EntryKind.Loss, concerned ?? from, fate.Clause);
        }
    }

    private void AddAward(AwardRecord award)
    {
        CallRound? round = task.RoundOf(award);
        Mention name = facts.Mention(award.Winner);
        Sentence holders = $"{facts.Mention(award.Team)}{If(award.Partners.Count > 0, $" as a team")}";
        AwardRecord? before = task.Awards.TakeWhile(a => a != award).LastOrDefault();
        Sentence what;
        if (award.IsDirect && before is { HasFailed: false } && before.Winner != award.Winner)
        {
            what = $"passed on from {facts.Mention(before.Winner)} to {name}";
        }
        else if (award.IsDirect)
        {
            what = $"assigned to {holders}";
        }
        else
        {
            what = $"assigned to {holders} for {facts.Bid(award.Cost, round)}";
        }

        Sentence? by = If(award.IsByInterim, $" by the interim leader {facts.Mention(award.Initiator)}");
        string joint = round is null && award.Cause is null ? ", " : ": ";
        Sentence? why = Margin(award, round) is { } margin ? (Sentence)$"{joint}{margin}" : null;
        _timeline.Add(award.At, EntryKind.Award, award.Winner, $"{what}{by}{why}");
        AddIfLost($"the assignment to {name}", award.Initiator, award.Winner, award.Message, award.Winner);
        string begins = award.Resumes is null ? "begins" : "goes on where it is";
        _timeline.AddIfReached(award.StartedAt, EntryKind.Work, award.Winner, $"{name} {begins}");
        foreach (TimeSpent wait in task.Waits?.Of(award.Winner, award.At, award.OverAt) ?? [])
        {
            _timeline.Add(wait.From, EntryKind.Work, award.Winner, $"{name} waits for the parts that it has announced");
        }

        // An agent that is back from a crash gives up what was taken from it long ago.
        if (award.GivenUp is Reason reason && award.GivenUpAt <= award.OverAt)
        {
            _timeline.Add(award.GivenUpAt, EntryKind.Failure, award.Winner,
                $"{name} cannot do it after all: {Plainly(reason, "it")}");
        }

        AddIfLost($"{name} reports it done; the report", award.Winner, award.Initiator, award.Report);
    }

    /// <summary>Why the winner has won; null if that is unknown.</summary>
    public Sentence? Margin(AwardRecord award, CallRound? round)
    {
        if (round is null)
        {
            return award switch
            {
                { Sale: not null } => null,
                { Cause: Reason cause } => $"{cause}",
                _ => If(award.IsDirect, $"without a call"),
            };
        }

        IReadOnlyList<Exchange> bids = task.BidsFor(award);
        int rank = bids.TakeWhile(b => b.Agent != award.Winner).Count() + 1;
        if (rank > bids.Count)
        {
            return null;
        }

        // The leader's own bid decides nothing: a team is chosen as a whole.
        if (award.Partners.Count > 0)
        {
            return $"chosen from {Readable.Of(bids.Count, "bid")}, and led by {facts.Mention(award.Winner)}";
        }

        if (bids[rank - 1].Answer!.HasPart)
        {
            return $"it has the part already";
        }

        bool HasFailed(AgentId agent) => task.Awards.Exists(
            other => other.Winner == agent && other.At < award.At
                && other.GivenUp is { Data: not TaskReason.StaleBid });
        if (rank > 1 && bids.Take(rank - 1).All(bid => HasFailed(bid.Agent)))
        {
            return $"whoever bid as well or better has given it back before";
        }

        if (rank > 1 && bids.Take(rank - 1).All(bid => task.PassedOver.Contains((award.At, bid.Agent))))
        {
            return $"whoever bid better has failed too often";
        }

        if (round.Market.Length == 0 && !award.IsDirect && facts.Bid(bids[rank - 1].Answer!.Cost, round) is var stated
            && stated != facts.Bid(award.Cost, round))
        {
            return $"its bid of {stated}, as the initiator has weighed it";
        }

        double ahead = bids.Count == 1 ? 0 : Math.Abs(bids[1].Answer!.Cost - bids[0].Answer!.Cost);
        return rank switch
        {
            > 1 when bids[0].Answer!.Cost == bids[rank - 1].Answer!.Cost =>
                $"level with the best, whose bidder got something else, costs more or has scarcer skills",
            > 1 => $"its bid ranked {rank} of {bids.Count}; better bidders won other work or were not eligible",
            _ when bids.Count == 1 => $"the only bid",
            _ when ahead > 0 => $"the best of {Readable.Of(bids.Count, "bid")}, ahead by {facts.Bid(ahead, round)}",
            _ => $"the best of {Readable.Of(bids.Count, "bid")}, in a tie with the next",
        };
    }

    /// <summary>Each outage once, although an agent may get the task again while it is down.</summary>
    private void AddOutages()
    {
        AwardRecord? final = task.End is TaskCompleted ? task.FinalAward : null;
        IEnumerable<(AgentId, Outage)> struck =
            from award in task.Awards
            from agent in award.Team
            from outage in account.Outages.Find(agent)
            where outage.Until > award.At && outage.From <= (award == final ? task.EndedAt : award.OverAt)
            select (agent, outage);
        if (task.OutageBeforeAnnouncement(account.Outages) is Outage delay)
        {
            struck = struck.Prepend((task.Announcer, delay));
        }

        foreach ((AgentId agent, Outage outage) in struck.Distinct())
        {
            _timeline.Add(outage.From, EntryKind.Failure, agent, $"{facts.Mention(agent)} {outage.Describe(facts)}");
        }
    }

    private void AddEnd()
    {
        Sentence? late = If(task.Late.Micros > 0, $", {task.Late} late");
        string? holder = NameOf(task.LostBy(task.EndedAt, null));
        AgentId by = (task.End as TaskCompleted)?.By ?? AgentId.None;
        Sentence how = task.End switch
        {
            TaskCompleted => $"done by {facts.Mention(by)}{late}",
            TaskFailed failed => $"not done: {Plainly(failed.Reason, holder)}",
            TaskExpired => $"not done: {new TaskReason.DeadlinePassed()}",
            TaskCancelled { Reason.Data: TaskReason.Dropped } dropped => $"{dropped.Reason}",
            TaskCancelled cancelled => $"cancelled: {Plainly(cancelled.Reason, holder)}",
            _ => facts.IsRunning ? (Sentence)$"the run goes on" : $"the run ends ({EndOf(facts)})",
        };
        _timeline.Add(task.End is null ? facts.SimulatedTime : task.EndedAt, EntryKind.End, by, how);
    }
}
