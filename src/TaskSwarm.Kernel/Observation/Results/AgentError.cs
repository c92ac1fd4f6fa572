using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Faults;
using TaskSwarm.Kernel.Metrics;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Kernel.Runs;

/// <summary>An exception that has crashed or stopped an agent.</summary>
internal sealed record AgentError(AgentId Agent, SimTime Time, string Message)
{
    /// <summary>Extracts the exception from a crash or stop event; null if the event was not caused by an exception.
    /// </summary>
    public static AgentError? Of(in EventRecord record)
    {
        Reason? cause = (record.Event as AgentCrashed)?.Cause ?? (record.Event as AgentStopped)?.Reason;
        return cause is Reason given && CrashCause.Origin(given).Data is CrashCause.Bug bug
            ? new AgentError(record.Agent, record.Time, bug.Message)
            : null;
    }

    /// <summary>The first agent exception that did not end the run; null if there was none.</summary>
    public static AgentError? FirstSurvivedBy(RunResult result)
    {
        bool survives = result.Simulation.OnError != ErrorPolicy.Escalate
            || (result.Simulation.HasDecider && result.Failure is null);
        return survives ? result.Reader<FailureMetrics>()?.FirstError : null;
    }
}
