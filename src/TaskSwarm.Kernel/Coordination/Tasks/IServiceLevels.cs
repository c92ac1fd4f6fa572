using System.ComponentModel;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Kernel.Tasks;

/// <summary>Implemented by the <c>IScenarioFacts</c> of a kind whose tasks can miss a service level, such as a
/// latency limit, even if they end before their due date.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public interface IServiceLevels
{
    /// <summary>A log for one reading of a run's events.</summary>
    IMissLog NewMissLog();
}

/// <summary>Finds the service levels that tasks miss, in the events of a run.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public interface IMissLog
{
    /// <summary>Sees each event, before <see cref="MissedBy"/> is asked about it.</summary>
    void OnEvent(in EventRecord record)
    {
    }

    /// <summary>The service level that a task missed according to an event; null if the event shows no miss.</summary>
    MissedLevel? MissedBy(DomainEvent told, SimTime release);
}

/// <summary>How a task missed its service level.</summary>
/// <param name="Late">The time by which the task exceeded its limits.</param>
/// <param name="Text">A clause that states the measured values and their limits.</param>
/// <param name="FirstOutput">The time of the task's first output if that output was late; null if only the rest was
/// slow.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record MissedLevel(SimDuration Late, string Text, SimTime? FirstOutput);
