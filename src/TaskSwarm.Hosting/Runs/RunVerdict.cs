using TaskSwarm.Kernel.Runs;
using TaskSwarm.Store;

namespace TaskSwarm.Hosting.Runs;

/// <summary>The final outcome of a run, with its reason. Summaries, the store, comparisons, jobs and traces all report
/// this outcome.</summary>
/// <param name="State">Completed, failed or interrupted.</param>
/// <param name="Reason">Why the run did not complete; empty if it did.</param>
internal sealed record RunVerdict(RunState State, string Reason)
{
    /// <summary>Whether the simulation ran correctly to its end, but the scenario's mission failed, for example by a
    /// collision. The metrics then describe a whole run.</summary>
    public bool HasMissedPurpose { get; private init; }

    /// <summary>Judges a run. A run that violated an invariant, or whose mission has definitely failed, counts as
    /// failed even if the kernel completed it.</summary>
    public static RunVerdict Of(RunResult result)
    {
        if (result.Failure is RunFailure failure)
        {
            return new RunVerdict(
                RunState.Failed, $"{failure.Agent} at {failure.Time} on {failure.Event}: {failure.Message}");
        }

        if (result.Outcome == RunOutcome.Failed)
        {
            return new RunVerdict(RunState.Failed, result.EndReason);
        }

        if (result.Violations is [var first, ..])
        {
            return new RunVerdict(RunState.Failed, first.ToText(result.AgentNames));
        }

        if (result.Outcome == RunOutcome.Interrupted)
        {
            return new RunVerdict(RunState.Interrupted, result.EndReason);
        }

        return Shortfall.IsFailure(result)
            ? new RunVerdict(RunState.Failed, Shortfall.Of(result).Text) { HasMissedPurpose = true }
            : new RunVerdict(RunState.Completed, "");
    }
}
