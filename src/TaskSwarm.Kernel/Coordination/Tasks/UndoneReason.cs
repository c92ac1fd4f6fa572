namespace TaskSwarm.Kernel.Tasks;

/// <summary>Why a task is not done.</summary>
/// <param name="State">The state that it has reached; null if <paramref name="Why"/> is the whole reason.</param>
/// <param name="Why">Why it waits or has ended; null if an agent holds it, or nobody has said why.</param>
/// <param name="IsHolderBusy">Whether its holder has begun another task, and not reported that done.</param>
internal readonly record struct UndoneReason(TaskState? State, Reason? Why, bool IsHolderBusy = false)
{
    /// <summary>As <see cref="Cause"/>, and says so if the task has failed.</summary>
    public FormattableString Words => State == TaskState.Failed ? $"failed, {Cause}" : Cause;

    public string Text => Wording.TextOf(Words);

    public FormattableString Cause => State switch
    {
        TaskState.Announced when Why is null => $"still waiting for an agent",
        TaskState.Announced => $"still waiting: {Why}",
        TaskState.Awarded when IsHolderBusy => $"assigned, but its agent had not reported an earlier task done",
        TaskState.Awarded => $"assigned, but not begun when the run ended",
        TaskState.Started => $"begun, but not reported done when the run ended",
        _ => Why?.Clause(holder: null) ?? $"no reason given",
    };

    /// <summary>The words for a task that an agent held when its leader was lost for good; null for other tasks.
    /// </summary>
    public string? WithoutLeader => State switch
    {
        TaskState.Started => "begun, but no leader is left to receive a report",
        TaskState.Awarded => "assigned but not begun, and no leader is left",
        _ => null,
    };

    /// <summary>The words for a task that an agent held when the run's time was over; null for other tasks.</summary>
    public string? OutOfTime => State switch
    {
        TaskState.Started => "begun, but time ran out before it was reported done",
        TaskState.Awarded when IsHolderBusy => "time ran out while waiting behind other work",
        TaskState.Awarded => "assigned, but not begun when time ran out",
        _ => null,
    };
}
