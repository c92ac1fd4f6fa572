using TaskSwarm.Hosting.Runs;
using TaskSwarm.Kernel.Faults;
using TaskSwarm.Kernel.Metrics;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Routing;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Reports.Explain;

/// <summary>Finds the parts of a completed task's time that have delayed it, the decisive one first.</summary>
/// <remarks>The first of these that applies is decisive: an outage that has delayed the announcement; a disturbance
/// without which the task would have been in time; a fault that took it from a holder that would have been in time; a
/// better bid that was lost or late; the part that most exceeded the winning bid's plan. The distance replaces a
/// disturbance or a part if even the direct way would have been too long. A delay is ignored if the task afterwards had
/// to wait for its window or its input anyway.</remarks>
internal sealed class DelayDiagnosis(RunMetadata facts, RunTimes times)
{
    private const int MaxCauses = 3;

    /// <summary>A further cause is named if it accounts for this share of a delay.</summary>
    private const double NotableShare = 0.25;

    /// <summary>What no plan provides for.</summary>
    private static readonly TimeUse[] Disturbances = [TimeUse.Lost, TimeUse.Repair, TimeUse.Traffic];

    private readonly AwardDiagnosis _awards = new(facts, times.Account);
    private readonly PartDiagnosis _parts = new(facts, times);

    public TimeDivision Divide(TaskLife task, SimTime? until = null) => new(task, times, facts, _awards, until);

    public Diagnosis[] OfLateness(TaskLife task, TimeDivision whole)
    {
        if (task.FinalAward is not AwardRecord award)
        {
            return [new Diagnosis(Cause.Other, $"nothing is known of who held it")];
        }

        // What came after a missed limit, such as the window of a pickup, cannot be its cause.
        SimTime limit = task.Missed?.FirstOutput ?? (task.EndedAt > task.Due ? task.EndedAt : task.LateStopAt);
        TimeDivision time = limit < task.EndedAt ? Divide(task, limit) : whole;
        if (time.Parts.Count == 0)
        {
            return [new Diagnosis(Cause.Window, $"it was {Term.Announced} too late")];
        }

        TimeUse[] uses = task.Missed is { FirstOutput: null }
            ? []
            : [.. Disturbances, TimeUse.Busy, TimeUse.EarlierHolder];
        IEnumerable<Diagnosis> others =
            from use in uses
            let took = Unabsorbed(time, use)
            where took.Micros >= NotableShare * task.Late.Micros
            orderby took descending
            select _parts.Measured(task, time, use);
        Diagnosis[] first = AnnouncedLate(task) is Diagnosis late ? [late] : Decisive(task, award, time);
        IEnumerable<Diagnosis> causes = first.Concat(others);
        if (task.Missed is null && SlowedInAll(task, time) is Diagnosis slowed)
        {
            // A queue or a way is long only because of the slow-down, if the task would have been in time without it.
            bool isDecisive = slowed.Took >= task.Late && first[0].Cause is Cause.Queue or Cause.Plan or Cause.Work;
            causes = isDecisive ? causes.Prepend(slowed) : causes.Append(slowed);
        }

        return [.. causes.DistinctBy(cause => cause.Cause).Take(MaxCauses)];
    }

    /// <summary>How long a task that is in time waited to begin. It has causes only if that took longer than the rest.
    /// </summary>
    public (SimDuration Wait, Diagnosis[] Causes) OfLongWait(TaskLife task)
    {
        SimTime opening = facts.Simulation.Facts?.OpeningOf(task.Id) ?? SimTime.Zero;
        var ready = SimTime.Max(SimTime.Max(task.Release, task.AnnouncedAt), opening);
        SimTime begun = task.BegunAt;
        if (begun > task.EndedAt || begun - ready <= task.EndedAt - begun)
        {
            return (SimDuration.Zero, []);
        }

        // Failed attempts and calls in vain are told with the number of announcements.
        bool IsTold(TimeUse use) => task.Reannouncements.Count > 0 && use is TimeUse.Lost or TimeUse.Unplaced;
        TimeDivision time = Divide(task, begun);
        IEnumerable<Diagnosis> causes =
            from part in time.Parts
            where part.Use is not (TimeUse.Planned or TimeUse.Shift or TimeUse.Travel or TimeUse.Work)
            where !IsTold(part.Use)
            where time.Of(part.Use, ready, begun).Micros >= NotableShare * (begun - ready).Micros
            select _parts.Measured(task, time, part.Use);
        return (begun - ready, [.. causes.DistinctBy(cause => cause.Cause).Take(MaxCauses)]);
    }

    /// <summary>The waits of a minute or more that a vehicle has chosen or met, while it held a task.</summary>
    public IEnumerable<Diagnosis> OfVehicleWaits(TaskLife task)
    {
        const double LeastSeconds = 60;
        if (!times.HasStops || task.FinalAward is null)
        {
            return [];
        }

        TimeDivision time = Divide(task);
        return from part in time.Parts
               where part.Took.Seconds >= LeastSeconds
               where part.Use is TimeUse.Queue or TimeUse.FurtherOrders or TimeUse.ShortRide or TimeUse.NextWindow
               select _parts.Measured(task, time, part.Use);
    }

    /// <summary>The time of a use since the task last had to wait for its release, its window or its input anyway.
    /// </summary>
    private static SimDuration Unabsorbed(TimeDivision time, TimeUse use) =>
        IsNotReady(use) ? time.Of(use) : time.Of(use, ReadyAt(time), time.Until);

    private static bool IsNotReady(TimeUse use) => use is TimeUse.Release or TimeUse.Window or TimeUse.Input;

    private static SimTime ReadyAt(TimeDivision time) => time.Counted.LastOrDefault(part => IsNotReady(part.Use)).Until;

    /// <summary>A slow-down of the holder that accounts for a notable share of the lateness, over the tasks ahead, the
    /// way and the work together.</summary>
    private Diagnosis? SlowedInAll(TaskLife task, TimeDivision time)
    {
        if (times.HasStops)
        {
            return null;
        }

        TimeUse[] uses = time.PlannedIncludesTravel
            ? [TimeUse.Busy, TimeUse.Planned, TimeUse.Work]
            : [TimeUse.Busy, TimeUse.Work];
        (Fault.SlowDown? slow, SimDuration lost) = _parts.Slowest(task, time, uses, ReadyAt(time));
        return slow is not null && lost.Micros >= NotableShare * task.Late.Micros ? _parts.Of(slow, lost) : null;
    }

    /// <summary>An outage that has delayed the announcement by at least half of the lateness. It lies before the parts
    /// of the task's time.</summary>
    private Diagnosis? AnnouncedLate(TaskLife task)
    {
        if (task.OutageBeforeAnnouncement(times.Outages) is not Outage outage)
        {
            return null;
        }

        SimDuration delay = task.AnnouncedAt - SimTime.Max(outage.From, task.Release);
        Sentence clause = $"{facts.Mention(task.Announcer)} was down{outage.Aside()}: that delayed the call by {delay}";
        return delay * 2 >= task.Late ? new Diagnosis(Cause.Crash, clause) : null;
    }

    /// <summary>The decisive cause, and after a fault that took little time itself, what it has led to.</summary>
    private Diagnosis[] Decisive(TaskLife task, AwardRecord award, TimeDivision time)
    {
        if (task.Missed is { } missed)
        {
            return [LostBetterBid(task, award) ?? BelowLevel(task, award, time, missed)];
        }

        if (DecisiveDisturbance(task, time) is TimeUse disturbance)
        {
            return [OutOfReach(task, award, time, disturbance) ?? _parts.Measured(task, time, disturbance)];
        }

        TimeUse use = MainUse(task, award, time);
        Diagnosis main = LostBetterBid(task, award) ?? OutOfReach(task, award, time, use) ?? Disrupted(task, time, use)
            ?? _parts.Measured(task, time, use);
        return use != TimeUse.Lost && BrokenPlan(task, time) is Diagnosis fault ? [fault, main] : [main];
    }

    /// <summary>A disturbance without which the task would have been in time, however long the other parts are.
    /// </summary>
    private static TimeUse? DecisiveDisturbance(TaskLife task, TimeDivision time)
    {
        TimeUse longest = Disturbances.MaxBy(use => Unabsorbed(time, use));
        return Unabsorbed(time, longest) >= task.Late ? longest : null;
    }

    /// <summary>The first fault that took the task from a holder which could still keep its bid, and be in time.
    /// </summary>
    private Diagnosis? BrokenPlan(TaskLife task, TimeDivision time)
    {
        bool WasInTime(AwardRecord award) => PlanOf(task, award) is { Start: SimTime start, End: SimTime end }
            && SimTime.Max(start, _awards.LostFrom(award)) + (end - start) <= task.Due;
        IEnumerable<Diagnosis?> faults =
            from award in task.CountedAwards.SkipLast(1)
            where award.HasFailed && WasInTime(award)
            let why = _awards.Of(award)
            where why.Cause is Cause.Crash or Cause.MessageLost
            select (Diagnosis?)(why with { Clause = $"{why.Clause}; by its bid, it would have been in time" });
        return Unabsorbed(time, TimeUse.Lost).Micros > 0 ? faults.FirstOrDefault() : null;
    }

    private static BidTerms? PlanOf(TaskLife task, AwardRecord award) =>
        task.RoundOf(award)?.Find(award.Winner)?.Answer?.Terms;

    /// <summary>The longest part beyond the plan, if it matters for the delay; else the longest part of all, since the
    /// plan itself was late.</summary>
    private TimeUse MainUse(TaskLife task, AwardRecord award, TimeDivision time)
    {
        const int LeastShare = 10;
        long planned = PlanOf(task, award) is { Start: SimTime start, End: SimTime end } && end <= task.Due
            ? Math.Max(0, (start - award.At).Micros)
            : 0;
        long Beyond(TimeUse use) => use switch
        {
            TimeUse.Planned when time.PlannedIncludesTravel => _parts.Slowest(task, time, use).Lost.Micros,
            TimeUse.Planned or TimeUse.Travel or TimeUse.Release => 0,
            TimeUse.Work => task.Spec is { Duration: { Micros: > 0 } work } ? (time.Of(use) - work).Micros : 0,
            TimeUse.Window => time.Spans(use).Any(s => s.Until > task.Due) ? time.Of(use).Micros : 0,
            TimeUse.Busy => Unabsorbed(time, use).Micros - planned,
            _ => Unabsorbed(time, use).Micros,
        };

        // Earlier holders are not to blame if they left the final one the time for the work.
        bool cameInTime = time.Until - award.At - time.Of(TimeUse.Work) >= task.Late;
        TimeUse[] uses = [.. time.Parts.Select(p => p.Use).Where(use => use != TimeUse.EarlierHolder || !cameInTime)];
        TimeUse main = uses.MaxBy(Beyond);
        return Beyond(main) * LeastShare >= task.Late.Micros ? main : uses[0];
    }

    /// <summary>What is behind a wait for an input, if one disruption accounts for half of the lateness.</summary>
    private Diagnosis? Disrupted(TaskLife task, TimeDivision time, TimeUse main)
    {
        if (main != TimeUse.Input)
        {
            return null;
        }

        Diagnosis Blame(Disruption step, Diagnosis why, SimDuration took)
        {
            string relation = step.Task.AsPart is null || task.Waits is null ? "comes before it" : "it waited for";
            Sentence held =
                step.Task == task ? (Sentence)$"it" : $"{times.Mention(step.Task.Id)}, which {relation},";
            return why with { Clause = $"{why.Clause}: that delayed {held} by {took}", Took = took };
        }

        List<Disruption> path = Disruption.OnPathTo(task, time, times, step => Divide(step))
            .FindAll(step => step.Task.FinalAward is not null);
        Disruption root = path.MaxBy(step => step.Took)!;
        if (root.Took * 2 >= task.Late)
        {
            return Blame(root, _parts.Of(root.Task, root.Time, root.Use), root.Took);
        }

        root = path.MaxBy(step => _parts.Slowest(step.Task, step.Time, TimeUse.Work).Lost)!;
        if (_parts.Slowest(root.Task, root.Time, TimeUse.Work) is ({ } slow, var lost) && lost * 2 >= task.Late)
        {
            return Blame(root, _parts.Of(slow), lost);
        }

        // Closed shifts are planned, so they count only if the task would have been in time without them.
        root = path.MaxBy(step => step.Time.Of(TimeUse.Shift))!;
        SimDuration closed = root.Time.Of(TimeUse.Shift);
        return closed >= task.Late ? Blame(root, _parts.Of(root.Task, root.Time, TimeUse.Shift), closed) : null;
    }

    /// <summary>The distance as the cause, if more than half of the lateness would remain on the direct way.</summary>
    private Diagnosis? OutOfReach(TaskLife task, AwardRecord award, TimeDivision time, TimeUse main)
    {
        // After a failed attempt, the task may have gone to a vehicle that nobody would have chosen.
        if ((main == TimeUse.Lost && task.Awards[0].Winner != award.Winner)
            || DirectTrip.TooLong(facts.Simulation.Facts as IRoutingFacts, task.Id, award.Winner) is not { } trip)
        {
            return null;
        }

        // A shift that begins late in the window may be what leaves too little time for the way.
        SimDuration least = trip.Arrival - trip.Closing;
        if (least * 2 <= task.Late || (main == TimeUse.Shift && time.Of(main) >= least))
        {
            return null;
        }

        Sentence clause = $"{facts.Mention(award.Winner)} cannot arrive before the window closes at {trip.Closing}: "
            + $"even going straight there at {trip.Departure}, it would be {least} late";
        return new Diagnosis(Cause.Travel, clause) { Took = least };
    }

    /// <summary>Why a service level was missed: by the longest part of the time that its limit covers.</summary>
    private Diagnosis BelowLevel(TaskLife task, AwardRecord award, TimeDivision time, MissedLevel missed)
    {
        TimeUse use = missed.FirstOutput is null ? TimeUse.Work : DecisiveDisturbance(task, time) ?? time.Parts[0].Use;
        TaskId[] beside = [.. times.UnderWay(award.Winner, award.StartedAt, time.Until).Except([task.Id])];
        Diagnosis own = _parts.Measured(task, time, use);
        return own.Cause == Cause.Work && beside.Length > 0
            ? new(Cause.Queue, $"{facts.Mention(award.Winner)} was at {times.Mention(beside)} at the same time")
            : own;
    }

    /// <summary>That bidder might have been on time.</summary>
    private Diagnosis? LostBetterBid(TaskLife task, AwardRecord award)
    {
        CallRound? round = task.RoundOf(award);
        double won = round?.With(award.Winner).Answer?.Cost ?? award.Cost;
        if (round?.Offers.FirstOrDefault(e => e.Agent != award.Winner && !e.Counts
            && (round.HighestWins ? e.Answer!.Cost > won : e.Answer!.Cost < won)) is not Exchange best)
        {
            return null;
        }

        Sentence bid = $"the better bid of {facts.Mention(best.Agent)} ({facts.Bid(best.Answer!.Cost, round)} "
            + $"against {facts.Bid(won, round)})";
        if (best.WasNotAwaited)
        {
            return new Diagnosis(Cause.BidTooLate, $"{bid} came after the decision, which had not waited for it");
        }

        return best.IsLate
            ? new Diagnosis(Cause.BidTooLate, $"{bid} came after the reply-by time {round.ReplyBy}")
            : times.Account.Fates.Explain(facts, bid, best.Agent, round.Initiator, best.Answered.SentAt);
    }
}
