using System.ComponentModel;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Kernel.Tasks;

/// <summary>The facts of a kind whose tasks are steps of jobs, which succeed or fail as a whole.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public interface IJobs
{
    /// <summary>The numbers and names of all jobs.</summary>
    IEnumerable<(int Job, string Name)> Jobs { get; }

    /// <summary>The number of a task's job; null if it has none.</summary>
    int? JobOf(TaskId task);

    /// <summary>The steps of a job.</summary>
    JobGraph GraphOf(int job);

    /// <summary>What an event says of a job, besides what task events do; null for nothing.</summary>
    JobFact? FactIn(in EventRecord record);
}

/// <summary>A job, with all steps that it may need. Each step is behind those that it waits for.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record JobGraph(string Name, SimTime Arrival, IReadOnlyList<JobStep> Steps);

/// <summary>Tasks that run side by side, a tool, or a pause.</summary>
/// <param name="After">The indices of the steps that it waits for, as far as they are needed.</param>
/// <param name="Delay">The time from their end to its beginning.</param>
/// <param name="Tasks">Its tasks, of which not all may be announced.</param>
/// <param name="Tool">The name of its use of a tool.</param>
/// <param name="Delayed">For a pause, the name of the task or tool that waits for it.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record JobStep(
    IReadOnlyList<int> After, SimDuration Delay, IReadOnlyList<TaskId> Tasks, string? Tool, string? Delayed);

/// <summary>Something that has happened to the job with a number.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public closed record JobFact(int Job)
{
    /// <summary>All its steps have ended.</summary>
    public sealed record Done(int Job, SimTime At, bool IsRight) : JobFact(Job);

    /// <summary>It was given up.</summary>
    public sealed record Failed(int Job, SimTime At, Reason Why) : JobFact(Job);

    /// <summary>The times of a step's tool so far; <see cref="SimTime.Never"/> for those that have not come.</summary>
    public sealed record Tool(int Job, int Step, SimTime Asked, SimTime Began, SimTime Ended) : JobFact(Job);
}
