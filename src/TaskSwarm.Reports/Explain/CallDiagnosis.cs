using TaskSwarm.Hosting.Runs;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using static TaskSwarm.Reports.Explain.ExplanationText;

namespace TaskSwarm.Reports.Explain;

/// <summary>A cause, and a clause for it that continues <c>because</c>.</summary>
internal readonly record struct Diagnosis(Cause Cause, Sentence Clause);

/// <summary>Finds why no call for proposals led to an award.</summary>
internal sealed class CallDiagnosis(RunFacts facts, Outages outages)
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
            return new Diagnosis(Cause.Other, $"the bids of {Names(facts, heard)} did not suffice");
        }

        Diagnosis others = Lost(furthest) ?? Refused(furthest)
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
            return found is [] ? null : new Diagnosis(cause, $"{Names(facts, found)} {were} {state}");
        }

        bool IsCutOff(AgentId agent, SimTime at) =>
            facts.Simulation.Network.Cuts.Any(cut => cut.Stops(agent, task.Announcer, at));
        bool IsSilent(AgentId agent, SimTime at) => Outages.IsSilent(facts, agent, at);
        return Those(Cause.Crash, "down", (agent, at) => outages.Within(agent, at, at) is not null)
            ?? Those(Cause.MessageLost, $"cut off from {facts.NameOf(task.Announcer)}", IsCutOff)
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
                + $"{Names(facts, [.. all.Select(e => e.Agent)])} came after the reply-by time "
                + $"{late.Round.ReplyBy}");
        }

        if (furthest.FirstOrDefault(e => e.Answer is { IsBid: true }) is Exchange lost)
        {
            // Without separators of thousands: route sheets export this sentence.
            Sentence bid = $"the bid of {facts.NameOf(lost.Agent)} ({lost.Answer!.Cost:0.###})";
            return outages.FateOf(facts, bid, lost.Agent, lost.Round.Initiator, lost.Answered.SentAt);
        }

        Exchange[] unheard = [.. furthest.Where(e => e.Call.IsLost)];
        return unheard.CountBy(e => outages.FateOf(facts, e.Round.Initiator, e.Agent, e.Call.SentAt))
            .OrderByDescending(fate => fate.Value).Select(Diagnosis? (fate) => new Diagnosis(
                fate.Key.Cause, $"the call to {Names(facts, [.. unheard.Select(e => e.Agent)])} was {fate.Key.Clause}"))
            .FirstOrDefault();
    }

    private Diagnosis? Refused(Exchange[] furthest)
    {
        IGrouping<Cause, Exchange>? max = furthest.Where(e => e.Answer is { IsBid: false })
            .GroupBy(e => e.Answer!.Cause).OrderByDescending(g => g.Count()).ThenBy(g => g.Key).FirstOrDefault();
        if (max is null)
        {
            return null;
        }

        Exchange[] refusers = [.. max];
        Reply first = refusers[0].Answer!;
        Sentence detail = first.UnmetConstraint is { } unmet
            ? (Sentence)$"{new Quote(unmet.Detail)}"
            : $"says: {(Reason)first.Refusal!}";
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
            max.Key, $"{all} refused: {Describe(max.Key)}; {facts.NameOf(refusers[0].Agent)} {detail}");
    }

    /// <summary>Why no agent was called, from the scenario's list of capable agents.</summary>
    private Diagnosis Uncalled(TaskLife task, Reason? reason)
    {
        (AgentId Agent, UnmetConstraint? Lack)[] agents = facts.Simulation.Facts is IScenarioFacts scenario
            ? [.. scenario.Workers.Select(a => (a, scenario.WhyUnable(a, task.Id)))]
            : [];
        if (agents.Length > 0 && agents.All(a => a.Lack is not null))
        {
            IGrouping<Cause, (AgentId Agent, UnmetConstraint? Lack)> max =
                agents.GroupBy(a => CauseOf(a.Lack!.Obstacle)).OrderByDescending(g => g.Count()).First();
            return new Diagnosis(
                max.Key, $"no agent can: {Describe(max.Key)}; {facts.NameOf(max.First().Agent)} "
                + $"{new Quote(max.First().Lack!.Detail)}");
        }

        AgentId[] able = [.. agents.Where(a => a.Lack is null).Select(a => a.Agent)];
        SimTime until = task.EndedAt < SimTime.Never ? task.EndedAt : facts.SimulatedTime;
        if (able.Length > 0 && able.All(a => outages.Within(a, task.AnnouncedAt, until) is not null))
        {
            Outage outage = outages.Within(able[0], task.AnnouncedAt, until)!;
            return new Diagnosis(
                Cause.Crash, $"all that can do it were down: {Names(facts, able)}{outage.Aside}");
        }

        if (reason?.Code is ReasonCode.NobodyToCall or ReasonCode.NobodyUp
            && task.Reannouncements is [var first, ..] && Absent(task, able, [first.At]) is Diagnosis absent)
        {
            return absent;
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

/// <summary>Finds why an award failed.</summary>
internal sealed class AwardDiagnosis(RunFacts facts, Outages outages)
{
    /// <summary>When a failed award began to cost time: at the start of its work, if that was lost, or else when its
    /// holder failed.</summary>
    public SimTime LostFrom(AwardRecord award)
    {
        if (award.StartedAt <= award.OverAt && award.StartedAt < SimTime.Never)
        {
            return award.StartedAt;
        }

        if (award.Message.IsLost)
        {
            return award.At;
        }

        var over = SimTime.Min(award.OverAt, facts.SimulatedTime);
        return outages.Within(award.Winner, award.At, over) is Outage outage
            ? SimTime.Max(award.At, outage.From)
            : over;
    }

    /// <summary>Why an awarded task is not completed.</summary>
    public Diagnosis Of(AwardRecord award)
    {
        string name = facts.NameOf(award.Winner);
        var until = SimTime.Min(award.OverAt, facts.SimulatedTime);
        if (award.Message.IsLost && award.StartedAt == SimTime.Never)
        {
            return outages.FateOf(
                facts, $"the {Term.Award} to {name} at {award.At}", award.Initiator, award.Winner,
                award.Message.SentAt);
        }

        // A holder that crashed and restarted may have lost its tasks.
        if (outages.Within(award.Winner, award.At, until) is Outage outage)
        {
            var holder = new Term($"its holder {name}", name);
            return new Diagnosis(Cause.Crash, $"{holder} crashed at {outage.From}{outage.Aside}");
        }

        if (award.Report.IsLost)
        {
            return outages.FateOf(
                facts, $"the report of {name} that it was done", award.Winner, award.Initiator, award.Report.SentAt);
        }

        if (award.GivenUp is Reason given)
        {
            return new Diagnosis(CallDiagnosis.CauseOf(given), $"{name} gave it up: {given}");
        }

        if (award.Reason is Reason reason)
        {
            return Unheard(award, name, reason);
        }

        return award.StartedAt == SimTime.Never
            ? new Diagnosis(Cause.Queue, $"{name}, which held it from {award.At} on, had not begun it")
            : new Diagnosis(Cause.Work, $"{name} was still at it, having begun at {award.StartedAt}");
    }

    /// <summary>For a holder that was up but was considered failed: its messages were lost.</summary>
    private static Diagnosis Unheard(AwardRecord award, string name, Reason reason) => reason.Code switch
    {
        ReasonCode.HolderUnheard => new Diagnosis(
            Cause.MessageLost,
            $"the {Term.Heartbeats} of {name}, which was up, did not arrive and it {Term.TakenForLost}"),
        ReasonCode.AwardNotConfirmed => new Diagnosis(
            Cause.MessageLost, $"{name} never confirmed the {Term.Award} of {award.At}"),
        _ => new Diagnosis(CallDiagnosis.CauseOf(reason), $"it was taken from {name}: {reason}"),
    };
}
