using TaskSwarm.Hosting.Runs;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Faults;
using TaskSwarm.Kernel.Metrics;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Reports.Explain;

/// <summary>What explanations say of an outage.</summary>
internal static class OutageText
{
    /// <summary>The cause in brackets, after a space. That a crash is in the scenario tells the page's readers nothing.
    /// </summary>
    public static Sentence Aside(this Outage outage) => CrashCause.IsUnstated(outage.Cause)
        ? (Sentence)$"{new Term($" ({outage.Cause})", "")}"
        : $" ({outage.Cause})";

    /// <summary>The end of a repair that outlasts the run; null for other outages.</summary>
    public static SimTime? PendingRepair(this Outage outage, RunMetadata facts) =>
        outage.Until == SimTime.Never && !outage.IsFinal && outage.Start is AgentCrashed { UpAt: var up }
        && up >= facts.SimulatedTime && up < SimTime.Never
            ? up
            : null;

    /// <summary>A sentence that continues the agent's name.</summary>
    public static Sentence Describe(this Outage outage, RunMetadata facts)
    {
        string what = outage.Start switch
        {
            _ when outage.IsVacancy => "stops leading",
            AgentCrashed => "crashes",
            _ => "leaves the run",
        };
        string cause = SimTimeFormatter.Of(facts.Simulation).CauseOf(outage.Cause);
        return $"{what}{(cause == "" ? "" : $" ({cause})")} and {Outcome(outage, facts)}";
    }

    private static Sentence Outcome(Outage outage, RunMetadata facts) => outage switch
    {
        { Successor: AgentId next } => $"is succeeded by {facts.Mention(next)} at {outage.Until}",
        _ when outage.Until < SimTime.Never => $"is down until {outage.Until}",
        { IsFinal: true } => $"does not come back",
        _ when outage.PendingRepair(facts) is SimTime up => $"is down until {ExplanationText.Ahead(facts, up)}",
        { Start: AgentCrashed { Directive: SupervisionDirective.Escalate } } => $"waits for its supervisor",
        _ => $"stays down",
    };
}
