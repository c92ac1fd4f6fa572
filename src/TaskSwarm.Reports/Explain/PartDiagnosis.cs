using TaskSwarm.Hosting;
using TaskSwarm.Hosting.Runs;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Faults;
using TaskSwarm.Kernel.Metrics;
using TaskSwarm.Kernel.Routing;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using static TaskSwarm.Reports.Explain.ExplanationText;

namespace TaskSwarm.Reports.Explain;

/// <summary>Names the cause behind one part of the time of a task that was awarded.</summary>
internal sealed class PartDiagnosis(RunMetadata facts, RunTimes times)
{
    /// <summary>A straggler takes at least this multiple of the longest duration that was bid for it.</summary>
    private const int StragglerFactor = 2;

    private readonly CallDiagnosis _calls = new(facts, times.Account);
    private readonly AwardDiagnosis _awards = new(facts, times.Account);

    /// <summary>The cause, and how long it took.</summary>
    public Diagnosis Measured(TaskLife task, TimeDivision time, TimeUse use)
    {
        AwardRecord award = task.FinalAward!;
        QueueWait? queue = use is TimeUse.Shift or TimeUse.Planned or TimeUse.Input
            ? QueueWait.Of(task, award, time, times)
            : null;
        if (queue is not null && queue.Outweighs(use, time, task))
        {
            Sentence clause = $"it was ready, but stood behind {times.Mention(queue.Ahead)} in the queue of "
                + $"{facts.Mention(award.Winner)}, which was open for {queue.Open} meanwhile and busy for "
                + $"{queue.Busy}: that took {queue.Open + queue.Closed}";
            return new Diagnosis(Cause.Queue, clause) { Took = queue.Open + queue.Closed };
        }

        if (Slowed(task, time, use) is Diagnosis slowed)
        {
            return slowed;
        }

        Diagnosis diagnosis = Of(task, time, use) with { Took = time.Of(use) };
        if (use == TimeUse.Window)
        {
            // Most of that wait is the night before.
            return diagnosis;
        }

        Sentence? ahead = use == TimeUse.Shift && queue is not null
            ? (Sentence)$"{times.Mention(queue.Ahead)} came first, and "
            : null;
        SimDuration travel = time.Of(TimeUse.Travel);
        Sentence? way = If(use == TimeUse.Busy && travel.Micros > 0, $", and the way, with any detour, {travel}");
        return diagnosis with { Clause = $"{ahead}{diagnosis.Clause}: that took {time.Of(use)}{way}" };
    }

    public Diagnosis Of(TaskLife task, TimeDivision time, TimeUse use)
    {
        TimeSpent longest = time.LongestOf(use);
        AgentId holder = task.FinalAward!.Winner;
        var begun = SimTime.Min(task.BegunAt, time.Until);
        Mention name = facts.Mention(holder);
        Mention? other = longest.Task is TaskId about ? times.Mention(about) : null;
        return use switch
        {
            TimeUse.Lost when Failures(task.CountedAwards) is [_, ..] failures => Costliest(failures),
            TimeUse.EarlierHolder => WithEarlierHolder(task, time),
            TimeUse.Release => new(Cause.Window, $"it was released only at {longest.Until}"),
            TimeUse.Window => new(Cause.Window, $"its {WindowOf(task, longest)} opened only at {longest.Until}"),
            TimeUse.Work => new(
                Cause.Work, $"the work itself, begun by {name} at {begun}, is so long{Straggler(holder, [task.Id])}"),
            TimeUse.Input when longest.Task is TaskId part && times.LifeOf(part)?.AsPart?.Parent == task => new(
                Cause.Input, $"it waited for its parts, last for {times.Mention(time.Spans(use).Last().Task!.Value)}"),
            TimeUse.Input => new(Cause.Input, $"it needs the output of {other}, which was there at {longest.Until}"),
            TimeUse.Repair => times.Outages.Within(holder, longest.From, longest.Until) is Outage outage
                ? new Diagnosis(Cause.Crash, $"{name} was down{outage.Aside()}")
                : new Diagnosis(Cause.Maintenance, $"{name} was in maintenance"),
            TimeUse.Busy => TasksAhead(task, holder, time, use, time.Spans(use)) is [_, ..] ahead
                ? new Diagnosis(Cause.Queue, $"{name} was at {times.Mention(ahead)} first{Straggler(holder, ahead)}")
                : new Diagnosis(Cause.Queue, $"{name} was busy with other work"),
            TimeUse.Travel => new(Cause.Travel, $"the way of {name} is so long"),
            TimeUse.Traffic => new(Cause.Traffic, $"traffic held {name} up"),
            TimeUse.Break => new(Cause.Shift, $"the driver of {name} had a break until {longest.Until}"),
            TimeUse.Charging => new(Cause.SetUp, $"{name} had to charge until {longest.Until}"),
            TimeUse.Queue => new(Cause.Queue, $"{name} queued at {longest.Place} until {longest.Until}")
            {
                IsAtPlace = true,
            },
            TimeUse.Loading => new(Cause.SetUp, $"{name} was loaded until {longest.Until}"),
            TimeUse.FurtherOrders => new(Cause.Plan, $"{name} waited for further orders until {longest.Until}"),
            TimeUse.ShortRide => new(Cause.Plan, $"{name} waited until {longest.Until}, to keep a ride short"),
            TimeUse.NextWindow => new(Cause.Window, $"{name} could serve {other} only from {longest.Until} on"),
            TimeUse.SetUp => new(Cause.SetUp, $"{name} had to be set up for it"),
            TimeUse.Transfer => new(Cause.Transfer, $"the output of {other} was on its way to {name}"),
            TimeUse.Shift => new(Cause.Shift, $"the shift of {name} was closed until {longest.Until}"),
            TimeUse.Unplaced => BeforeAward(task),
            TimeUse.Planned when BusyMember(task, longest) is Diagnosis member => member,
            _ when time.PlannedIncludesTravel => new(Cause.Plan, $"{name} was on its way or waiting until {begun}"),
            _ => new(Cause.Plan, $"{name} was to begin it only at {begun}"),
        };
    }

    public Diagnosis Of(Fault.SlowDown slow) => new(
        Cause.SlowDown,
        $"a fault slowed {facts.Mention(slow.Agent)} to {100 * slow.Factor:0.#} % of its speed from {slow.At} on");

    public Diagnosis Of(Fault.SlowDown slow, SimDuration lost) =>
        new(Cause.SlowDown, $"{Of(slow).Clause}: that cost {lost}") { Took = lost };

    /// <summary>Why a completed task was announced more than once.</summary>
    public Diagnosis Reannounced(TaskLife task)
    {
        Diagnosis[] failures = Failures(task.Awards);
        SimDuration inVain = task.Awards is [var first, ..] && IsInVain(task, first)
            ? first.At - task.AnnouncedAt
            : SimDuration.Zero;
        if (inVain.Micros > 0 && failures.All(failure => failure.Took < inVain))
        {
            return BeforeAward(task);
        }

        if (failures.Length > 0)
        {
            return Costliest(failures) with { Took = null };
        }

        return task.LastAward is { HasFailed: true } last
            ? _awards.Of(last)
            : new Diagnosis(Cause.Other, $"{task.Reannouncements[^1].Reason}");
    }

    /// <summary>The slow-down of the holder that has added most to one use of a task's time.</summary>
    public (Fault.SlowDown? Fault, SimDuration Lost) Slowest(TaskLife task, TimeDivision time, TimeUse use) =>
        Slowest(task, time, use == TimeUse.Traffic ? [use, TimeUse.Travel] : [use], SimTime.Zero);

    /// <summary>The same for several uses together, from an instant on.</summary>
    public (Fault.SlowDown? Fault, SimDuration Lost) Slowest(
        TaskLife task, TimeDivision time, TimeUse[] uses, SimTime from)
    {
        SimDuration LostBy(Fault.SlowDown slow)
        {
            long slowed = uses.Sum(use => time.Of(use, SimTime.Max(from, slow.At), slow.Until).Micros);
            return new SimDuration((long)Math.Round((1 - slow.Factor) * slowed));
        }

        Fault.SlowDown? worst = facts.Simulation.Faults.OfType<Fault.SlowDown>()
            .Where(slow => slow.Agent == task.FinalAward!.Winner).MaxBy(LostBy);
        return (worst, worst is null ? SimDuration.Zero : LostBy(worst));
    }

    /// <summary>A slow-down that has cost at least half of a hold-up or a wait, or half of the lateness.</summary>
    private Diagnosis? Slowed(TaskLife task, TimeDivision time, TimeUse use)
    {
        SimDuration delay = task is { End: TaskCompleted, Late.Micros: > 0 } ? task.Late : time.Of(use);
        SimDuration? toExplain = use switch
        {
            TimeUse.Traffic => time.Of(use),
            TimeUse.Work or TimeUse.Busy when !times.HasStops => delay,
            TimeUse.Planned when time.PlannedIncludesTravel => delay,
            _ => null,
        };
        if (toExplain is null || Slowest(task, time, use) is not ({ } slow, var lost) || lost * 2 < toExplain)
        {
            return null;
        }

        return Of(slow, lost);
    }

    /// <summary>The other member of its team that was last at other work during a wait; null if none was.</summary>
    private Diagnosis? BusyMember(TaskLife task, TimeSpent wait)
    {
        IEnumerable<Diagnosis?> busy =
            from member in task.FinalAward!.Partners
            from work in times.TimesOf(member, wait.From, wait.Until)
            where work is { Use: TimeUse.Work, Task: TaskId other } && other != task.Id
            orderby work.Until descending
            select (Diagnosis?)new Diagnosis(
                Cause.Queue,
                $"its team waited for {facts.Mention(member)}, which was at {times.Mention(work.Task!.Value)}");
        return busy.FirstOrDefault();
    }

    private Diagnosis WithEarlierHolder(TaskLife task, TimeDivision time)
    {
        const TimeUse Use = TimeUse.EarlierHolder;
        Holding[] earlier = [.. time.Holdings.Where(held => time.Of(Use, held.From, held.Until).Micros > 0)];
        (AgentId agent, SimTime from, SimTime until) = earlier.MaxBy(held => time.Of(Use, held.From, held.Until))!;
        if (CrashesInTurn(task, agent) is Sentence crashes)
        {
            return new Diagnosis(Cause.EarlierHolder, crashes);
        }

        IEnumerable<TimeSpent> work = times.TimesOf(agent, from, until).Where(span => span.Use == TimeUse.Work)
            .Select(span => span with { From = SimTime.Max(span.From, from), Until = SimTime.Min(span.Until, until) });
        TaskId[] ahead = TasksAhead(task, agent, time, Use, work);
        Sentence? busy = If(ahead.Length > 0, $", which was at {times.Mention(ahead)}{Straggler(agent, ahead)}");
        int others = earlier.DistinctBy(held => held.Agent).Count() - 1;
        Sentence? more = If(others > 0, $", and for a shorter time with {Readable.Of(others, "other")}");
        return new Diagnosis(Cause.EarlierHolder, $"it stayed until {until} with {facts.Mention(agent)}{busy}{more}");
    }

    /// <summary>The earlier holders that lost a task by crashes; null unless an agent is one of several. A single crash
    /// is told as the failed attempt.</summary>
    private Sentence? CrashesInTurn(TaskLife task, AgentId agent)
    {
        (AgentId Holder, SimTime At)[] crashes =
        [
            .. from award in task.CountedAwards
               where award.HasFailed && award.Winner != task.FinalAward!.Winner
               let outage = _awards.LastOutage(award)
               where outage?.Start is AgentCrashed
               select (award.Winner, outage!.From),
        ];
        AgentId[] holders = [.. crashes.Select(crash => crash.Holder).Distinct()];
        if (holders.Length < 2 || !holders.Contains(agent))
        {
            return null;
        }

        return (Sentence)$"it was with {facts.Mention(holders)} until each crashed, the last at {crashes[^1].At}";
    }

    /// <summary>The other tasks in those spans of an agent that count as a use. Work in batches names none.</summary>
    private TaskId[] TasksAhead(
        TaskLife task, AgentId agent, TimeDivision time, TimeUse use, IEnumerable<TimeSpent> spans)
    {
        TimeSpent[] counted = [.. time.Counted.Where(part => part.Use == use)];
        SimTime from = counted[0].From;
        SimTime until = counted[^1].Until;
        TimeSpent[] ahead = [.. spans.Where(s => s.Until > from && s.From < until).OrderBy(s => s.From)];

        // Work that went on beside the task is not what it has waited for.
        if (use == TimeUse.Busy && !times.HasStops && Array.Exists(ahead, span => span.Until <= task.BegunAt))
        {
            ahead = Array.FindAll(ahead, span => span.Until <= task.BegunAt || span.From >= task.BegunAt);
        }

        IEnumerable<TaskId> tasks = Array.FindAll(ahead, span => span.Task is null) is [var first, ..] batches
            ? times.UnderWay(agent, SimTime.Max(first.From, from), SimTime.Min(batches[^1].Until, until))
            : [];
        return [.. ahead.Select(span => span.Task).OfType<TaskId>().Concat(tasks).Except([task.Id])];
    }

    /// <summary>The worst straggler among some tasks of an agent, in brackets; null if there is none.</summary>
    private Sentence? Straggler(AgentId agent, TaskId[] tasks)
    {
        HashSet<TaskId?> among = [.. tasks.Cast<TaskId?>()];
        IEnumerable<Sentence> stragglers =
            from work in times.TimesOf(agent, SimTime.Zero, facts.SimulatedTime)
            where work.Use == TimeUse.Work && among.Contains(work.Task)
            let took = SimTime.Min(work.Until, facts.SimulatedTime) - work.From
            let bid = times.LifeOf(work.Task!.Value)?.LongestBid ?? SimDuration.Zero
            where bid.Micros > 0 && took >= bid * StragglerFactor && !HasUnderbid(agent, work.From)
            orderby took - bid descending
            select (Sentence)$" ({times.Mention(work.Task!.Value)} was a straggler, and took {took} instead of {bid})";
        return stragglers.FirstOrDefault();
    }

    /// <summary>Whether an agent has promised too little time in its bids before an instant, as a liar does.</summary>
    private bool HasUnderbid(AgentId agent, SimTime before) =>
        facts.Simulation.Faults.OfType<Fault.Lie>().Any(lie => lie.Agent == agent && lie.Factor < 1 && lie.At < before);

    private string WindowOf(TaskLife task, TimeSpent wait) =>
        (facts.Simulation.Facts as IRoutingFacts)?.RequestOf(task.Id)?.Pickup?.Window.Ready == wait.Until.Micros
            ? "pickup window"
            : "window";

    /// <summary>The awards that came to nothing: why, and how much time each has cost.</summary>
    private Diagnosis[] Failures(List<AwardRecord> awards) =>
    [
        .. awards.Zip(awards.Skip(1)).Where(a => a.First.HasFailed
            && a.First.Reason?.Data is not TaskReason.WorkResumed)
            .Select(a => _awards.Of(a.First) with { Took = a.Second.At - _awards.LostFrom(a.First) }),
    ];

    private static Diagnosis Costliest(Diagnosis[] failures)
    {
        Diagnosis worst = failures.MaxBy(failure => failure.Took);
        Sentence? others = If(failures.Length > 1, $", and {Readable.Of(failures.Length - 1, "other attempt")} failed");
        return worst with { Clause = $"{worst.Clause}{others}" };
    }

    private static bool IsInVain(TaskLife task, AwardRecord first) =>
        InVain(task, first).Length > 0 || task.Reannouncements.Any(r => r.At <= first.At);

    private static CallRound[] InVain(TaskLife task, AwardRecord first)
    {
        CallRound? won = task.RoundOf(first);
        bool isRenewed = won is not null && task.Rounds.Any(r => r.IsOfSameCall(won) && task.IsRenewal(r));
        return [.. task.Rounds.Where(r => r.At < first.At && r != won && !(isRenewed && r.IsOfSameCall(won!)))];
    }

    /// <summary>Why nobody had the task before its first award.</summary>
    private Diagnosis BeforeAward(TaskLife task)
    {
        AwardRecord first = task.Awards[0];
        if (times.Outages.Within(task.Announcer, task.AnnouncedAt, first.At) is Outage outage
            && (SimTime.Min(outage.Until, first.At) - outage.From) * 2 > first.At - task.AnnouncedAt)
        {
            return new Diagnosis(Cause.Crash, $"{facts.Mention(task.Announcer)} was down{outage.Aside()}");
        }

        return IsInVain(task, first)
            ? _calls.Of(task, InVain(task, first), task.LastReason(first.At))
            : new Diagnosis(
                first.IsDirect ? Cause.Plan : Cause.NobodyCalled, $"it was {Term.Awarded} only at {first.At}");
    }
}
