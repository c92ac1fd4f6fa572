namespace TaskSwarm.Kernel.Tasks;

/// <summary>The kernel's reasons to announce a task again or to close it, other than those of <see
/// cref="ReasonCode"/>.</summary>
internal closed record TaskReason : ReasonData
{
    public sealed record DeadlinePassed : TaskReason;

    /// <summary>The last attempt that the task allows has failed.</summary>
    public sealed record NoRetriesLeft : TaskReason;

    /// <summary>An attempt has failed, but the task may be retried.</summary>
    public sealed record AttemptFailed : TaskReason;

    /// <summary>The next award goes to an earlier holder that has kept the task in its queue.</summary>
    public sealed record HolderBack : TaskReason;

    /// <summary>The next award goes to an earlier holder that has never stopped working on the task.</summary>
    public sealed record WorkResumed : TaskReason;

    public sealed record HolderReportedDown : TaskReason;

    /// <summary>The winner has answered its award with a new bid; that award does not count as an attempt.</summary>
    public sealed record StaleBid : TaskReason;

    /// <summary>The winner has given the task back, since the penalty is less than what the task would lose it.
    /// </summary>
    public sealed record Unprofitable : TaskReason;

    /// <summary>The winner has declined its award because it has other work; that does not count as a
    /// failure.</summary>
    public sealed record Busy : TaskReason;

    public sealed record Declined : TaskReason;

    public sealed record LeaseExpired : TaskReason;

    public sealed record LoadMissing : TaskReason;

    public sealed record InitiatorLost : TaskReason;

    public sealed record DoneByAnother : TaskReason;

    public sealed record HeldByAnother : TaskReason;

    public sealed record Overtaken : TaskReason;

    public sealed record GivenUpByProtocol : TaskReason;

    public sealed record LoadAbsent : TaskReason;

    public sealed record Cycle : TaskReason;

    public sealed record ParentEnded : TaskReason;

    public sealed record ResultRejected : TaskReason;

    /// <summary>With nested parts, this names the innermost one that has failed.</summary>
    public sealed record PartFailed(string Part, Reason Cause) : TaskReason;

    public sealed record ScenarioChanged : TaskReason;

    public sealed record RemovedFromScenario : TaskReason;

    public sealed record ReleasedAfterEnd : TaskReason;

    public sealed record NeverAnnounced : TaskReason;

    /// <summary>A kind has dropped the task from its plan. This occurs only in reports, never in stored
    /// events.</summary>
    public sealed record Dropped(string Why) : TaskReason;

    public override FormattableString Words => this switch
    {
        DeadlinePassed => $"the deadline passed",
        NoRetriesLeft => $"no retry is left",
        AttemptFailed => $"the attempt has failed",
        HolderBack => $"its earlier holder is back",
        WorkResumed => $"its earlier holder is back, and still at work on it",
        HolderReportedDown => $"its holder was reported as down",
        StaleBid => $"its winner has won another task since its bid",
        Unprofitable => $"its winner would rather pay the penalty",
        Busy => $"its winner is busy",
        Declined => $"declined",
        LeaseExpired => $"lease expired",
        LoadMissing => $"did not find the load",
        InitiatorLost => $"its initiator was lost",
        DoneByAnother => $"done by another",
        HeldByAnother => $"held by another or closed",
        Overtaken => $"another agent will finish it first",
        GivenUpByProtocol => $"its protocol has given it up",
        LoadAbsent => $"its load is not there",
        Cycle => $"its predecessors wait for it",
        ParentEnded => $"its contractor no longer needs it",
        ResultRejected => $"its result was rejected",
        PartFailed c => $"the part {c.Part} has failed: {c.Cause}",
        ScenarioChanged => $"the scenario has changed",
        RemovedFromScenario => $"removed from the scenario",
        ReleasedAfterEnd => $"released after the end of the run",
        NeverAnnounced => $"never announced",
        Dropped c => $"dropped: {c.Why}",
    };

    public override bool IsOfHolder => this is LoadMissing;

    /// <summary>The reason for a task that fails because one of its parts has.</summary>
    public static Reason OfPart(string name, Reason cause) =>
        cause.Data is PartFailed ? cause : new PartFailed(name, cause);
}
