namespace TaskSwarm.Kernel.Faults;

/// <summary>
/// The causes that the kernel writes into <see cref="AgentCrashed"/> events, and that reports recognise. They are part
/// of the digest, so their wording cannot change.
/// </summary>
internal static class CrashCauses
{
    public const string Random = "random failure";

    public const string RestartLimitEnd = " are the bound";

    public const string HolderDownStart = "its holder ";

    public const string HolderDownEnd = " is down";

    /// <summary>The cause for a leader whose role has moved to an agent that is now down.</summary>
    public static string HolderDown(string holder) => HolderDownStart + holder + HolderDownEnd;

    public static string SquadRestart(string squad) => $"squad {squad} restarts";

    public static string SquadStop(string squad) => $"squad {squad} is stopped";

    /// <summary>The cause of a crash after which the policy allows no further restart.</summary>
    public static string WithRestartLimit(string cause, SupervisionPolicy policy) =>
        $"{cause}; {policy.MaxRestarts} restarts within {policy.Within}{RestartLimitEnd}";

    public static bool HasRestartLimit(string cause) => cause.EndsWith(RestartLimitEnd, StringComparison.Ordinal);

    /// <summary>Removes what <see cref="WithRestartLimit"/> has appended, if anything.</summary>
    public static string WithoutRestartLimit(string cause) =>
        HasRestartLimit(cause) && cause.LastIndexOf(';') is >= 0 and int end ? cause[..end] : cause;
}
