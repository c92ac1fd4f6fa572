using TaskSwarm.Hosting.Runs;
using TaskSwarm.Hosting.Stories;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using static TaskSwarm.Reports.Explain.ExplanationText;

namespace TaskSwarm.Reports.Explain;

/// <summary>Says how a task ended, and why it was late, waited long or was not completed.</summary>
internal sealed class TaskDiagnosis(RunMetadata facts, RunTimes times)
{
    private readonly CallDiagnosis _calls = new(facts, times.Account);
    private readonly AwardDiagnosis _awards = new(facts, times.Account);
    private readonly PartDiagnosis _parts = new(facts, times);
    private readonly DelayDiagnosis _delays = new(facts, times);

    public Conclusion Conclude(TaskLife task)
    {
        Conclusion conclusion = task.End is TaskCompleted completed ? Done(task, completed) : Undone(task);
        return conclusion with
        {
            Agent = (task.End as TaskCompleted)?.By ?? task.LastAward?.Winner ?? AgentId.None,
            At = SimTime.Min(task.EndedAt, facts.SimulatedTime),
            Divide = () => _delays.Divide(task),
        };
    }

    /// <summary>The decisive cause ends a sentence, and each other cause gets its own.</summary>
    private static Sentence Because(Diagnosis[] causes) => causes.Skip(1).Index().Aggregate(
        (Sentence)$"because {causes[0].Clause}.",
        (text, cause) => $"{text} {(cause.Index == 0 ? "Besides" : "Also")}, {cause.Item.Clause}.");

    private Conclusion Done(TaskLife task, TaskCompleted completed)
    {
        Sentence by = $"{task.Name} was done by {facts.Mention(completed.By)} at {task.EndedAt}";
        if (task.Late.Micros <= 0)
        {
            return Punctual(task, completed.By, by);
        }

        TimeDivision time = _delays.Divide(task);
        Diagnosis[] causes = WithQueue(task, _delays.OfLateness(task, time));
        bool isPickupLate = times.HasStops && task.EndedAt <= task.Due && task.LateStopAt < task.EndedAt;
        Sentence how = task.Missed is { } missed
            ? (Sentence)$"but {missed.Text}"
            : $"{(isPickupLate ? "but picked up " : "")}{task.Late} late";
        return new Conclusion(
            ExplanationOutcome.Late, causes[0].Cause, $"{by}, {how}, {Because(causes)}{Paused(task, time)}")
        {
            Causes = causes,
            Late = task.Late,
            Parts = time.Describe(),
        };
    }

    /// <summary>Adds the queue that the summary names, which may have done its harm before the vehicle had the task.
    /// If nothing else went wrong, it is why the plan was late.</summary>
    private Diagnosis[] WithQueue(TaskLife task, Diagnosis[] causes)
    {
        if (facts.Audit?.Causes.FirstOrDefault(cause => cause.Task == task.Id) is not { IsQueue: true } queue
            || causes.Any(cause => cause.IsAtPlace))
        {
            return causes;
        }

        var named = new Diagnosis(Cause.Audit, $"{queue.Text}");
        return causes[0].Cause is Cause.Window or Cause.Plan ? [named, .. causes[1..]] : [.. causes, named];
    }

    private Conclusion Punctual(TaskLife task, AgentId agent, Sentence by)
    {
        var due = SimTime.Min(task.Due, task.Spec?.Deadline ?? task.Due);
        Sentence text = $"{by}, {InTime(task.EndedAt, task.Release, due)}";
        if (task.Notes is [.., { Kind: EntryKind.Failure } flaw] && flaw.Agent == agent && flaw.At == task.EndedAt)
        {
            text = $"{text}, but {facts.Mention(agent)} {flaw.Sentence}";
        }

        List<Diagnosis> causes = [];
        if (task.Reannouncements.Count > 0)
        {
            causes.Add(_parts.Reannounced(task));
            text = $"{text}; it was {Term.Announced} {task.Reannouncements.Count + 1} times because {causes[0].Clause}";
        }

        text = $"{text}.";
        if (_delays.OfLongWait(task) is (SimDuration wait, [_, ..] waits))
        {
            causes.AddRange(waits);
            text = $"{text} It waited {wait} for {facts.Mention(agent)} to begin, {Because(waits)}";
        }

        foreach (Diagnosis other in _delays.OfVehicleWaits(task).ExceptBy(causes.Select(WordsOf), WordsOf).ToArray())
        {
            causes.Add(other);
            text = $"{text} Meanwhile {other.Clause}.";
        }

        return new Conclusion(ExplanationOutcome.Done, causes.FirstOrDefault().Cause, text) { Causes = causes };
    }

    private static string WordsOf(Diagnosis cause) => $"{cause.Clause}";

    /// <summary>How much work the end of a shift has cut off, and what would help; empty if none.</summary>
    private Sentence Paused(TaskLife task, TimeDivision time) => facts.Simulation.Facts is IUnreportedShiftPauses
        && time.Counted.Where(p => p.Use == TimeUse.Work && p.From >= task.FinalAward?.StartedAt).ToArray() is var work
        && work.SkipWhile((part, i) => i == 0 || part.From == work[i - 1].Until).ToArray() is [_, ..] rest
            ? (Sentence)($" The work paused at {work[^(rest.Length + 1)].Until} with "
                + $"{new SimDuration(rest.Sum(p => (p.Until - p.From).Micros))} left; "
                + $"lengthen the shift, or set pause: false.")
            : $"";

    private Conclusion Undone(TaskLife task)
    {
        Diagnosis diagnosis = NotDone(task);
        UndoneReason reason = times.Account.WhyUndone(facts, task.Id) ?? default;
        Sentence how = task.End switch
        {
            TaskFailed when reason.IsLeftOut => $"was left out at {task.EndedAt}",
            TaskFailed => $"was given up at {task.EndedAt}",
            TaskExpired => $"expired at {task.EndedAt}",
            TaskCancelled when task.IsDropped => $"was dropped at {task.EndedAt}",
            TaskCancelled => $"was cancelled at {task.EndedAt}",
            _ when facts.IsRunning => $"is not done yet at {facts.SimulatedTime}",
            _ => $"was not done when the run ended at {facts.SimulatedTime}",
        };
        Conclusion Ending(Sentence why, params Diagnosis[] causes) =>
            new(ExplanationOutcome.NotDone, diagnosis.Cause, $"Why not done: {task.Name} {how}{why}.")
            {
                Causes = causes,
            };

        if (reason.IsAudited)
        {
            var found = new Diagnosis(Cause.Audit, $"{reason.Why}");
            return Ending($"; {found.Clause}", found, diagnosis);
        }

        if (Untold(reason, diagnosis) is not Sentence stated)
        {
            return Ending($" because {diagnosis.Clause}", diagnosis);
        }

        string link = reason.Why is not null && task.LastAward is not null ? "before that" : "in detail";
        Sentence both = $"{stated}; {link}, {diagnosis.Clause}";
        return Ending($": {both}", diagnosis with { Clause = both });
    }

    /// <summary>The reason that all views give; null if the task's state or its diagnosis says as much.</summary>
    private static Sentence? Untold(UndoneReason reason, Diagnosis diagnosis) => reason switch
    {
        { IsLeaderless: true } => (Sentence)$"{new Quote(reason.Cause)}",
        { State: TaskState.Expired } or { State: TaskState.Failed, Why.Code: ReasonCode.InputNotDone } => null,
        { Why: Reason why } when !diagnosis.Clause.Values<Reason>().Any(told => Includes(told, why)) =>
            (Sentence)$"{why}",
        _ => null,
    };

    /// <summary>Whether a reason is another one, or has that as its cause.</summary>
    private static bool Includes(Reason outer, Reason inner) => outer == inner || (outer.Data is { } data
        && RecordProperty.Of(data).Any(part => part.Value(data) is Reason cause && Includes(cause, inner)));

    private Diagnosis NotDone(TaskLife task)
    {
        Reason? reason = (task.End as TaskFailed)?.Reason;
        if (task.End is TaskCancelled { Reason.Data: TaskReason.Dropped dropped })
        {
            return new Diagnosis(Cause.Cancelled, $"{dropped.Why}");
        }

        if (task.End is TaskCancelled cancelled)
        {
            return new Diagnosis(Cause.Cancelled, $"it was no longer wanted: {cancelled.Reason}");
        }

        if (reason is { Code: ReasonCode.InputNotDone, Detail: string input })
        {
            return new Diagnosis(Cause.Input, $"{Mention.OfTasks(input)}, whose output it needs, was not done");
        }

        if (task.End is null && NotOpenYet(task) is Diagnosis early)
        {
            return early;
        }

        if (task.LastAward is AwardRecord award)
        {
            return AfterAward(task, award);
        }

        Diagnosis diagnosis = _calls.Of(task, task.Rounds, reason ?? task.LastReason(SimTime.Never));
        return diagnosis.Cause is Cause.NobodyCalled or Cause.Declined or Cause.Other && task.End is TaskExpired
            ? new Diagnosis(Cause.TooLate, $"its deadline passed before anybody had it: {diagnosis.Clause}")
            : diagnosis;
    }

    /// <summary>Nothing else matters for a task that nobody was allowed to begin.</summary>
    private Diagnosis? NotOpenYet(TaskLife task)
    {
        if (task.Release > facts.SimulatedTime)
        {
            return new Diagnosis(Cause.Window, $"it is released only at {Ahead(facts, task.Release)}");
        }

        return facts.Simulation.Facts?.OpeningOf(task.Id) is SimTime opening && opening > facts.SimulatedTime
            ? new Diagnosis(Cause.Window, $"its window opens only at {Ahead(facts, opening)}")
            : null;
    }

    private Diagnosis AfterAward(TaskLife task, AwardRecord award)
    {
        Diagnosis diagnosis = _awards.Of(award);
        if (diagnosis.Cause is Cause.Queue or Cause.Work)
        {
            if (task.End is TaskExpired)
            {
                return new Diagnosis(Cause.TooLate, $"its deadline passed while {diagnosis.Clause}");
            }

            return Unfinished(task, award) is Diagnosis why
                ? why with { Clause = $"{why.Clause}; {diagnosis.Clause}" }
                : diagnosis with { Cause = Cause.RunEnded };
        }

        CallRound[] after = [.. task.Rounds.Where(r => r.At > award.At)];
        Reason? reason = task.LastReason(SimTime.Never);
        return after.Length == 0
            ? diagnosis
            : diagnosis with { Clause = $"{diagnosis.Clause}, and afterwards {_calls.Of(task, after, reason).Clause}" };
    }

    /// <summary>Why the holder of an open task has not finished it; null if it has only lacked the time.</summary>
    private Diagnosis? Unfinished(TaskLife task, AwardRecord last)
    {
        TimeDivision time = _delays.Divide(task);
        TimeUse use = time.Counted is [.., { Use: TimeUse.Input }]
            ? TimeUse.Input
            : time.Parts.Select(p => p.Use).FirstOrDefault(TimeUse.Planned);

        // The end of such a wait is that of the run, and says nothing of what it waited for.
        TimeSpent wait = time.LongestOf(use);
        bool goesOn = wait.Until >= time.Until;
        Mention name = facts.Mention(last.Winner);
        return use switch
        {
            TimeUse.Planned or TimeUse.Work => null,
            TimeUse.Release when goesOn => null,
            TimeUse.Input when goesOn =>
                new Diagnosis(Cause.Input, $"it still needed the output of {times.Mention(wait.Task!.Value)}"),
            TimeUse.Input or TimeUse.Release when last.StartedAt < SimTime.Never => null,
            TimeUse.Shift when goesOn => new Diagnosis(Cause.Shift, $"{name} was out of its shift from {wait.From} on"),
            TimeUse.Break or TimeUse.Charging when goesOn =>
                new Diagnosis(Cause.Shift, $"{name} had paused since {wait.From}"),
            _ => _parts.Measured(task, time, use),
        };
    }
}
