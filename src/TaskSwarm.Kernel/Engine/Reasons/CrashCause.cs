using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Kernel.Tasks;

/// <summary>Why an agent has crashed, or a leader has lost its role.</summary>
internal closed record CrashCause : ReasonData
{
    /// <summary>A crash for which the scenario states no cause.</summary>
    public sealed record Scripted : CrashCause;

    public sealed record RandomFailure : CrashCause;

    public sealed record Breakdown : CrashCause;

    /// <summary>An exception in the agent's code.</summary>
    public sealed record Bug(string Message) : CrashCause;

    /// <summary>A crash after which the policy allows no further restart.</summary>
    public sealed record AtRestartLimit(Reason Cause, int Restarts, SimDuration Within) : CrashCause;

    public sealed record SquadRestart(string Squad) : CrashCause;

    public sealed record SquadStop(string Squad) : CrashCause;

    /// <summary>The leader's role has moved to an agent that is now down.</summary>
    public sealed record HolderDown(string Holder) : CrashCause;

    public sealed record InMinority : CrashCause;

    public sealed record CutOffFromJournal : CrashCause;

    public sealed record NoSuccessor : CrashCause;

    public override FormattableString Words => this switch
    {
        Scripted => $"crash in the scenario",
        RandomFailure => $"random failure",
        Breakdown => $"breakdown",
        Bug c => $"error: {c.Message}",
        AtRestartLimit c => IsUnstated(c.Cause) ? LimitOf(c) : $"{c.Cause}; {LimitOf(c)}",
        SquadRestart c => $"squad {c.Squad} restarts",
        SquadStop c => $"squad {c.Squad} is stopped",
        HolderDown c => $"{c.Holder}, which held the role, is down",
        InMinority => $"cut off from most agents",
        CutOffFromJournal => $"cut off from its journal",
        NoSuccessor => $"no agent is left to take over as leader",
    };

    /// <summary>What has brought the agent down, whatever its supervisor made of that.</summary>
    public static Reason Origin(Reason cause) => cause.Data is AtRestartLimit limit ? limit.Cause : cause;

    /// <summary>Whether a cause would tell a reader nothing.</summary>
    public static bool IsUnstated(Reason cause) => cause is { Data: Scripted } or { Data: null, Detail: "" };

    private static FormattableString LimitOf(AtRestartLimit crash) =>
        $"reached the limit of {crash.Restarts} restart{(crash.Restarts == 1 ? "" : "s")} within {crash.Within}";
}
