namespace TaskSwarm.Kernel.Tasks;

/// <summary>Why a task is not done. Every view words this one value.</summary>
/// <param name="State">The state that it has reached; null if <paramref name="Why"/> is the whole reason.</param>
/// <param name="Why">Why it waits or has ended; null if an agent holds it, or nobody has said why.</param>
/// <param name="IsHolderBusy">Whether its holder has begun another task, and not reported that done.</param>
internal readonly record struct UndoneReason(TaskState? State, Reason? Why, bool IsHolderBusy = false)
{
    /// <summary>How the run has ended; null if that is unknown.</summary>
    public ReasonData? Ending { get; init; }

    /// <summary>Whether <see cref="Why"/> is what an audit has found out from the whole run.</summary>
    public bool IsAudited { get; init; }

    /// <summary>Whether the task is optional, and was given up by choice.</summary>
    public bool IsLeftOut { get; init; }

    /// <summary>Whether an agent held the task when its leader was lost for good.</summary>
    public bool IsLeaderless => IsHeld && Ending is CommonEnding.OutOfTime { Leaderless.IsJournalCutOff: false }
        or CommonEnding.NoEventsLeft { Leaderless.IsJournalCutOff: false };

    /// <summary>Whether more time could have helped its holder. Without a leader, a run only idles until its end.
    /// </summary>
    public bool IsOutOfTime => IsHeld && Ending is CommonEnding.OutOfTime && !IsLeaderless;

    /// <summary>As <see cref="Cause"/>, and says so if the task has failed or was left out.</summary>
    public FormattableString Words => this switch
    {
        { IsLeftOut: true } => $"left out, {Cause}",
        { State: TaskState.Failed } => $"failed, {Cause}",
        _ => Cause,
    };

    public string Text => Wording.TextOf(Words);

    public FormattableString Cause => State switch
    {
        TaskState.Announced when Why is null => $"not assigned to any agent",
        TaskState.Announced => $"unassigned: {Why}",
        TaskState.Awarded when IsLeaderless => $"assigned but not begun, and no leader is left",
        TaskState.Awarded when IsOutOfTime && IsHolderBusy => $"time ran out while waiting behind other work",
        TaskState.Awarded when IsOutOfTime => $"assigned, but not begun when time ran out",
        TaskState.Awarded when IsHolderBusy => $"assigned, but its agent had not reported an earlier task done",
        TaskState.Awarded => $"assigned, but not begun when the run ended",
        TaskState.Started when IsLeaderless => $"begun, but no leader is left to receive a report",
        TaskState.Started when IsOutOfTime => $"begun, but time ran out before it was reported done",
        TaskState.Started => $"begun, but not reported done when the run ended",
        _ => Why?.Clause(holder: null) ?? $"no reason given",
    };

    private bool IsHeld => State is TaskState.Awarded or TaskState.Started;
}
