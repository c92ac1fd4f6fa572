using TaskSwarm.Kernel.Metrics;

namespace TaskSwarm.Crews.Runs;

/// <summary>The metrics of the consensus-based bundle algorithm.</summary>
internal static class CbbaMetrics
{
    public static readonly MetricDefinition Agreements = new("cbba.agreements", "CBBA agreements");
    public static readonly MetricDefinition Conflicts = new("cbba.conflicts", "CBBA conflicts");
    public static readonly MetricDefinition Disturbed = new("cbba.disturbed", "disturbed CBBA agreements");
    public static readonly MetricDefinition Messages = new("cbba.messages", "CBBA messages");
    public static readonly MetricDefinition RisingGains = new("cbba.rising.gains", "gains that rose in a bundle");
    public static readonly MetricDefinition Rounds = new("cbba.rounds", "CBBA rounds");
    public static readonly MetricDefinition RoundsBound = new("cbba.rounds.bound", "bound on CBBA rounds");
}
