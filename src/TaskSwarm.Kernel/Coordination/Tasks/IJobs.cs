using System.ComponentModel;
using TaskSwarm.Kernel.Events;

namespace TaskSwarm.Kernel.Tasks;

/// <summary>The facts of a kind whose tasks belong to jobs that can be given up as a whole.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public interface IJobs
{
    /// <summary>The number of a task's job.</summary>
    int JobOf(TaskId task);

    /// <summary>The job that an event gives up; null if it gives up none.</summary>
    (int Job, string Name, Reason Why)? GivenUpBy(DomainEvent told);
}
