using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.Kernel.Tasks;

/// <summary>A task as announced; the same model for all kinds.</summary>
/// <param name="Id">The task's number.</param>
/// <param name="Name">Display name, unique in the run.</param>
public sealed record TaskSpec(TaskId Id, string Name) : IShownAsText
{
    /// <summary>Creates a task that gets its number when it is announced. Until then its <see cref="Id"/> is an alias
    /// derived from the name, which can be used in the <see cref="After"/> of another task of the same initiator.
    /// </summary>
    public TaskSpec(string name)
        : this(TaskAliases.Of(name), name)
    {
    }

    /// <summary>Required skills.</summary>
    public IReadOnlyList<string> Skills { get; init; } = [];

    /// <summary>Whether a team may do the task, if its members together have the required skills.</summary>
    public bool IsTeamwork { get; init; }

    /// <summary>Resources that the task occupies during execution.</summary>
    public Demand Demand { get; init; }

    /// <summary>Execution time, where it does not depend on the agent.</summary>
    public SimDuration Duration { get; init; }

    /// <summary>Amount of work in the scenario's unit, for agents with a speed of their own.</summary>
    public double Work { get; init; }

    /// <summary>Release time: no agent knows the task earlier.</summary>
    public SimTime Release { get; init; }

    /// <summary>Due date: later completion is tardy.</summary>
    public SimTime Due { get; init; } = SimTime.Never;

    /// <summary>Latest completion; after it the task expires.</summary>
    public SimTime Deadline { get; init; } = SimTime.Never;

    /// <summary>Earliest start.</summary>
    public SimTime WindowStart { get; init; }

    /// <summary>Latest start.</summary>
    public SimTime WindowEnd { get; init; } = SimTime.Never;

    /// <summary>Locations in visiting order, such as a pickup and a delivery.</summary>
    public IReadOnlyList<Vec3> Locations { get; init; } = [];

    /// <summary>Predecessors, which must be done before this task starts.</summary>
    public IReadOnlyList<TaskId> After { get; init; } = [];

    /// <summary>The task's priority; higher is more urgent.</summary>
    public int Priority { get; init; }

    /// <summary>The value gained by completing the task.</summary>
    public double Value { get; init; } = 1;

    /// <summary>Minimum and maximum number of parts into which the task may be split.</summary>
    public (int Least, int Greatest) Parts { get; init; } = (1, 1);

    /// <summary>Creates a part of this task for subcontracting, with this task's priority, due date and deadline.
    /// </summary>
    /// <param name="work">The part's <see cref="Work"/>.</param>
    /// <param name="duration">The part's <see cref="Duration"/>.</param>
    /// <param name="name">The part's name, appended to this task's name after a slash; by default, parts are numbered
    /// from 1.</param>
    public TaskSpec Part(double work = 0, SimDuration duration = default, string name = "") =>
        new(name) { Work = work, Duration = duration, Priority = Priority, Due = Due, Deadline = Deadline };
}

/// <summary>Resources that a task requires, or that an agent has.</summary>
/// <param name="Compute">Operations per second, in the scenario's unit.</param>
/// <param name="Storage">Bytes.</param>
/// <param name="Network">Bits per second.</param>
/// <param name="Payload">Kilograms, or the scenario's unit of load.</param>
public readonly record struct Demand(double Compute, double Storage, double Network, double Payload)
{
    /// <summary>Whether each resource is within a capacity.</summary>
    public bool FitsIn(Demand capacity) =>
        Compute <= capacity.Compute && Storage <= capacity.Storage
        && Network <= capacity.Network && Payload <= capacity.Payload;
}

/// <summary>A state transition of a task. Attempts are numbered from 1, one for each award.</summary>
public abstract record TaskEvent(TaskId Task) : DomainEvent;

/// <summary>A task was announced for the first time, or a fork has changed its times.</summary>
/// <param name="Task">The task.</param>
/// <param name="TaskName">Its name.</param>
/// <param name="Release">Release time.</param>
/// <param name="Due">Due date.</param>
public sealed record TaskAnnounced(TaskId Task, string TaskName, SimTime Release, SimTime Due) : TaskEvent(Task);

/// <summary>A task was awarded, or transferred to another agent by re-auction before it was started.</summary>
/// <param name="Task">The task.</param>
/// <param name="Attempt">The number of the award.</param>
/// <param name="Winner">The winning agent.</param>
/// <param name="Cost">The winning bid.</param>
public sealed record TaskAwarded(TaskId Task, int Attempt, AgentId Winner, double Cost) : TaskEvent(Task);

/// <summary>A task is taken from its holder for another agent, without being announced again. Its
/// <see cref="TaskAwarded"/> follows at once.</summary>
internal sealed record TaskTransferred(TaskId Task, AgentId From, Reason Cause) : DomainEvent;

/// <summary>The holder started a task.</summary>
/// <param name="Task">The task.</param>
/// <param name="Attempt">The number of the award.</param>
public sealed record TaskStarted(TaskId Task, int Attempt) : TaskEvent(Task);

/// <summary>A task is announced again, with the reason why its last attempt failed.</summary>
public sealed record TaskReannounced(TaskId Task, Reason Reason) : TaskEvent(Task);

/// <summary>A task is done, and its initiator has received the result.</summary>
/// <param name="Task">The task.</param>
/// <param name="Attempt">The number of the award.</param>
/// <param name="By">The agent that did it.</param>
/// <param name="CompletedAt">When the work ended.</param>
public sealed record TaskCompleted(TaskId Task, int Attempt, AgentId By, SimTime CompletedAt) : TaskEvent(Task);

/// <summary>No agent can do a task, or all attempts failed.</summary>
public sealed record TaskFailed(TaskId Task, Reason Reason) : TaskEvent(Task);

/// <summary>A task's deadline passed.</summary>
public sealed record TaskExpired(TaskId Task) : TaskEvent(Task);

/// <summary>A task is no longer wanted.</summary>
public sealed record TaskCancelled(TaskId Task, Reason Reason) : TaskEvent(Task);
