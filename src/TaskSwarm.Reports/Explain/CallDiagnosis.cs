using TaskSwarm.Hosting.Runs;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Metrics;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Reports.Accounts;
using static TaskSwarm.Reports.Explain.ExplanationText;

namespace TaskSwarm.Reports.Explain;

/// <summary>A cause, and a clause for it that continues <c>because</c>.</summary>
internal readonly record struct Diagnosis(Cause Cause, Sentence Clause)
{
    /// <summary>Whether it names the queue at a dock, a plug or another shared place.</summary>
    public bool IsAtPlace { get; init; }

    /// <summary>The time that it has cost; null if that is unknown.</summary>
    public SimDuration? Took { get; init; }
}

/// <summary>Finds why no call for proposals led to an award.</summary>
internal sealed class CallDiagnosis(RunMetadata facts, RunAccount account)
{
    /// <summary>Why some rounds led to no award; the reason is the initiator's, if it gave one.</summary>
    public Diagnosis Of(TaskLife task, IReadOnlyList<CallRound> rounds, Reason? reason)
    {
        Exchange[] furthest =
        [
            .. rounds.SelectMany(r => r.Exchanges).Where(e => e.Call.SentAt < SimTime.Never)
                .GroupBy(e => e.Agent).OrderBy(g => g.Key).Select(g => g.MaxBy(Progress)!),
        ];
        AgentId[] heard = [.. furthest.Where(e => e.Counts).Select(e => e.Agent)];
        if (furthest.Length == 0)
        {
            return Uncalled(task, reason);
        }

        if (heard.Length > 0)
        {
            return new Diagnosis(Cause.Other, $"the bids of {facts.Mention(heard)} did not suffice");
        }

        Diagnosis others = Lost(furthest) ?? Refused(task, furthest)
            ?? new Diagnosis(Cause.Other, reason is null ? (Sentence)$"nobody answered" : $"{reason}");

        // Former holders are named with their award.
        IEnumerable<AgentId> uncalled = (facts.Simulation.Facts?.Workers ?? []).Except(furthest.Select(e => e.Agent))
            .Except(task.Awards.Where(award => award.At <= rounds[0].At).Select(award => award.Winner));
        return Absent(task, uncalled, [.. rounds.Select(round => round.At)]) is Diagnosis absent
            ? absent with { Clause = $"{absent.Clause}, and {others.Clause}" }
            : others;
    }

    /// <summary>Names the agents that could do a task, but were down or cut off at all given instants.</summary>
    private Diagnosis? Absent(TaskLife task, IEnumerable<AgentId> agents, SimTime[] instants)
    {
        Diagnosis? Those(Cause cause, string state, Func<AgentId, SimTime, bool> isSo)
        {
            AgentId[] found = [.. agents.Where(agent => instants.All(at => isSo(agent, at))
                && facts.Simulation.Facts?.WhyUnable(agent, task.Id) is null)];
            string were = found.Length == 1 ? "was" : "were";
            return found is [] ? null : new Diagnosis(cause, $"{facts.Mention(found)} {were} {state}");
        }

        bool IsCutOff(AgentId agent, SimTime at) =>
            facts.Simulation.Network.Cuts.Any(cut => cut.Stops(agent, task.Announcer, at));
        bool IsSilent(AgentId agent, SimTime at) => account.Fates.IsSilent(agent, at);
        return Those(Cause.Crash, "down", (agent, at) => account.Outages.Within(agent, at, at) is not null)
            ?? Those(Cause.MessageLost, $"cut off from {facts.Mention(task.Announcer)}", IsCutOff)
            ?? Those(Cause.MessageLost, "silent", IsSilent);
    }

    /// <summary>Ranks exchanges: bid in time, late bid, lost bid, refusal, lost refusal, no reply.</summary>
    private static int Progress(Exchange exchange)
    {
        if (exchange.Counts)
        {
            return 5;
        }

        if (exchange.Answer is { IsBid: true })
        {
            return exchange.IsLate ? 4 : 3;
        }

        if (exchange.Answer is not null && !exchange.Answered.IsLost)
        {
            return 2;
        }

        return exchange.Answer is not null ? 1 : 0;
    }

    /// <summary>Agents whose bid or call was lost, or whose bid was late, could have taken the task.</summary>
    private Diagnosis? Lost(Exchange[] furthest)
    {
        if (furthest.Where(e => e.IsLate).ToArray() is [var late, ..] all)
        {
            return new Diagnosis(
                Cause.BidTooLate,
                $"the {(all.Length == 1 ? "bid" : "bids")} of "
                + $"{facts.Mention(all.Select(e => e.Agent))} came after the reply-by time "
                + $"{late.Round.ReplyBy}");
        }

        if (furthest.FirstOrDefault(e => e.Answer is { IsBid: true }) is Exchange lost)
        {
            // Without separators of thousands: route sheets export this sentence.
            string number = FormattableString.Invariant($"{lost.Answer!.Cost:0.###}");
            string value = lost.Round.HighestWins ? number : facts.WithBidUnit(number);
            Sentence bid = $"the bid of {facts.Mention(lost.Agent)} ({value})";
            return account.Fates.Explain(facts, bid, lost.Agent, lost.Round.Initiator, lost.Answered.SentAt);
        }

        IGrouping<Diagnosis, AgentId>? unheard = furthest.Where(e => e.Call.IsLost)
            .GroupBy(e => account.Fates.Explain(facts, e.Round.Initiator, e.Agent, e.Call.SentAt), e => e.Agent)
            .MaxBy(sameFate => sameFate.Count());
        return unheard is null
            ? null
            : new Diagnosis(unheard.Key.Cause, $"the call to {facts.Mention(unheard)} was {unheard.Key.Clause}");
    }

    private Diagnosis? Refused(TaskLife task, Exchange[] furthest)
    {
        // However many agents lack the skill or the size for a task, the reason of the others decides.
        bool IsSuited(Exchange e) =>
            facts.Simulation.Facts?.WhyUnable(e.Agent, task.Id)?.Obstacle is not (Obstacle.Skill or Obstacle.Room);
        IGrouping<Cause, Exchange>? max = furthest.Where(e => e.Answer is { IsBid: false })
            .GroupBy(e => e.Answer!.Cause).OrderByDescending(g => (g.Count(IsSuited), g.Count())).ThenBy(g => g.Key)
            .FirstOrDefault();
        if (max is null)
        {
            return null;
        }

        Exchange[] refusers = [.. max.OrderByDescending(IsSuited)];
        Reply first = refusers[0].Answer!;
        Sentence detail = first.UnmetConstraint is { } unmet
            ? (Sentence)$"{unmet.Detail}"
            : $"says: {first.Refusal}";
        string all;
        if (refusers.Length == furthest.Length)
        {
            all = refusers.Length == 1 ? "the only one called" : "all that were called";
        }
        else
        {
            all = $"{refusers.Length} of {furthest.Length} called";
        }

        return new Diagnosis(
            max.Key, $"{all} refused: {Describe(max.Key)}; {facts.Mention(refusers[0].Agent)} {detail}");
    }

    /// <summary>Why no agent was called, from the scenario's list of capable agents.</summary>
    private Diagnosis Uncalled(TaskLife task, Reason? reason)
    {
        (AgentId Agent, UnmetConstraint? Lack)[] agents = facts.Simulation.Facts is IScenarioFacts scenario
            ? [.. scenario.Workers.Select(a => (a, scenario.WhyUnable(a, task.Id)))]
            : [];
        if (agents.Length > 0 && agents.All(a => a.Lack is not null))
        {
            IGrouping<Cause, (AgentId Agent, UnmetConstraint? Lack)> max = agents
                .GroupBy(a => CauseOf(a.Lack!.Obstacle))
                .MaxBy(g => (g.Key != Cause.NoSkill, g.Key != Cause.Full, g.Count()))!;
            return new Diagnosis(
                max.Key, $"no agent can: {Describe(max.Key)}; {facts.Mention(max.First().Agent)} "
                + $"{max.First().Lack!.Detail}");
        }

        AgentId[] able = [.. agents.Where(a => a.Lack is null).Select(a => a.Agent)];
        SimTime until = task.EndedAt < SimTime.Never ? task.EndedAt : facts.SimulatedTime;
        if (able.Length > 0 && able.All(a => account.Outages.Within(a, task.AnnouncedAt, until) is not null))
        {
            Outage outage = account.Outages.Within(able[0], task.AnnouncedAt, until)!;
            return new Diagnosis(
                Cause.Crash, $"all that can do it were down: {facts.Mention(able)}{outage.Aside()}");
        }

        if (reason?.Code is ReasonCode.NobodyToCall or ReasonCode.NobodyUp
            && Absent(task, able, [task.Reannouncements is [var first, ..] ? first.At : until]) is Diagnosis absent)
        {
            return absent;
        }

        if (task is { End: null, Awards: [] }
            && account.Outages.Within(task.Announcer, until, until) is Outage leaderless)
        {
            return new Diagnosis(Cause.Crash, $"{facts.Mention(task.Announcer)} was down{leaderless.Aside()}");
        }

        return reason is not Reason given
            ? new Diagnosis(Cause.NobodyCalled, $"nobody was called for it")
            : new Diagnosis(CauseOf(given), CauseOf(given) == Cause.Plan
                ? (Sentence)$"the plan of {facts.Simulation.Strategy} has no place for it ({given})"
                : $"{given}");
    }

    /// <summary>The cause behind the reason given by an initiator or a holder.</summary>
    public static Cause CauseOf(Reason reason) => reason.Code switch
    {
        ReasonCode.NobodyToCall => Cause.NobodyCalled,
        ReasonCode.NoRoom => Cause.Full,
        ReasonCode.TooLate or ReasonCode.StartMissed or ReasonCode.WindowMissed => Cause.TooLate,
        ReasonCode.InputNotDone => Cause.Input,
        ReasonCode.AwardNotConfirmed => Cause.MessageLost,
        ReasonCode.NoBids or ReasonCode.NoBidInAuction or ReasonCode.NotClaimed or ReasonCode.NotPlanned
            or ReasonCode.Replanned => Cause.Plan,
        ReasonCode.NobodyUp or ReasonCode.HolderUnheard or ReasonCode.HolderRestarted or ReasonCode.HolderCrashed
            or ReasonCode.HolderBrokeDown or ReasonCode.HolderLost or ReasonCode.TeamMemberLost
            or ReasonCode.InitiatorRestarted => Cause.Crash,
        _ => Cause.Other,
    };

    public static Cause CauseOf(Obstacle obstacle) => obstacle switch
    {
        Obstacle.Skill => Cause.NoSkill,
        Obstacle.Range => Cause.OutOfRange,
        Obstacle.Room => Cause.Full,
        Obstacle.Time => Cause.TooLate,
        _ => Cause.Other,
    };
}
