using TaskSwarm.Kernel.Runs;
using TaskSwarm.Store;

namespace TaskSwarm.Hosting.Runs;

/// <summary>How a run went. Summaries, the store, comparisons, jobs and traces all take their word from here.</summary>
/// <param name="State">Completed, failed or interrupted.</param>
/// <param name="Reason">Why it did not complete; empty if it did.</param>
internal sealed record RunVerdict(RunState State, string Reason)
{
    /// <summary>Whether it ran correctly to its end, and failed only in its purpose, as by a collision. Its metrics
    /// then describe a whole run.</summary>
    public bool HasMissedPurpose { get; private init; }

    /// <summary>The state as in JSON and tables.</summary>
    public string Outcome => State.Word();

    /// <summary>A run that violated an invariant, or missed its purpose for good, has failed, even if the kernel
    /// completed it.</summary>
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
