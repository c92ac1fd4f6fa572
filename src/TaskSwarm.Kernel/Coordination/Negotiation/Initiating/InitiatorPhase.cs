namespace TaskSwarm.Kernel.Negotiation;

/// <summary>Where a task is at its initiator. <c>Coordination/DESIGN.md</c> says what causes each transition.</summary>
internal enum InitiatorPhase
{
    /// <summary>It waits for a predecessor, its release or its window.</summary>
    Blocked,

    /// <summary>It waits for room among the calls, or for a decision.</summary>
    Waiting,

    /// <summary>A round of bidding is pending.</summary>
    Calling,

    /// <summary>Nobody took it; a timer announces it again.</summary>
    PutOff,

    Awarded,

    /// <summary>It is done, failed, expired or cancelled, or has gone to another initiator.</summary>
    Closed,
}

internal static class InitiatorPhases
{
    /// <summary>The table of transitions. Staying in a phase is none.</summary>
    public static bool MayLeadTo(this InitiatorPhase from, InitiatorPhase to) => (from, to) switch
    {
        (InitiatorPhase.Closed, _) => false,
        (_, InitiatorPhase.Waiting or InitiatorPhase.Awarded or InitiatorPhase.Closed) => true,
        (InitiatorPhase.Waiting, InitiatorPhase.Blocked or InitiatorPhase.Calling or InitiatorPhase.PutOff) => true,
        (InitiatorPhase.Blocked, InitiatorPhase.Calling or InitiatorPhase.PutOff) => true,
        (InitiatorPhase.PutOff, InitiatorPhase.Calling) => true,
        _ => false,
    };
}
