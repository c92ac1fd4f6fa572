using static System.FormattableString;

namespace TaskSwarm.Chaos.Hosts;

/// <summary>When and where a fault strikes.</summary>
internal sealed record PlannedFault(HostFault Fault)
{
    /// <summary>The first commits come before the first snapshot, and the fourth after it.</summary>
    private const int LatestCommit = 4;
    private const int MinOutageSeconds = 5;
    private const int MaxOutageSeconds = 25;

    /// <summary>How many commits of the work it waits for.</summary>
    public int AfterCommits { get; private init; } = 1;

    /// <summary>A text in the submitter's standard error that it also waits for; null for none.</summary>
    public string? AfterLine { get; init; }

    /// <summary>How long it lasts if it is an outage. Other faults stay until the work has ended.</summary>
    public TimeSpan Outage { get; private init; }

    /// <summary>How many hosts after the coordinator's the victim is.</summary>
    private int Offset { get; init; }

    public static PlannedFault Draw(HostFault fault, Random random) => new(fault)
    {
        AfterCommits = random.Next(1, LatestCommit + 1),
        Outage = TimeSpan.FromSeconds(random.Next(MinOutageSeconds, MaxOutageSeconds + 1)),
        Offset = fault.Victim switch
        {
            FaultVictim.OtherNode => random.Next(1, IsolatedHosts.NodeCount),
            FaultVictim.AnyNode => random.Next(IsolatedHosts.NodeCount),
            _ => 0,
        },
    };

    /// <summary>The number of the victim's host, given that of the coordinator's.</summary>
    public int VictimOf(int coordinator) => ((coordinator - 1 + Offset) % IsolatedHosts.NodeCount) + 1;

    public override string ToString() => Fault switch
    {
        { IsOutage: true } => Invariant($"{Fault.Name} for {Outage.TotalSeconds} s"),
        { Victim: FaultVictim.AnyNode } => $"{Fault.Name} of {(Offset == 0 ? "the coordinator" : "another node")}",
        _ => Fault.Name,
    };
}
