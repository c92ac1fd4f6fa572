using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.Kernel.Events;

/// <summary>
/// Something that happened in the simulated world, in the past tense. Agents emit domain events; the kernel commits
/// them in order for the digest, metrics, monitors and plots. Implementations are immutable records; all their
/// parameters are part of the digest.
/// </summary>
public abstract record DomainEvent
{
    /// <summary>The event's name in logs and exports; never changes once released.</summary>
    public virtual string Name => GetType().Name;
}

/// <summary>A committed domain event with its time, emitter and sequence number.</summary>
/// <param name="Time">When it happened.</param>
/// <param name="Agent">The emitter.</param>
/// <param name="Ordinal">The emitter's sequence number, from 0.</param>
/// <param name="Event">The event.</param>
public readonly record struct EventRecord(SimTime Time, AgentId Agent, long Ordinal, DomainEvent Event);

/// <summary>A domain event of a kind of scenario that <c>explain</c> should show. The kernel's own task and failure
/// events are always shown.</summary>
public interface IExplainedEvent
{
    /// <summary>The event's entry in the history of a task; null for none.</summary>
    EventExplanation? Explain() => null;

    /// <summary>The working time that the event records; null for none.</summary>
    WorkInterval? Work() => null;
}

/// <summary>
/// A domain event that says how its emitter moved, for the animation of a run. Agents that publish a body whenever they
/// move need none.
/// </summary>
public interface IMovementEvent
{
    /// <summary>The movement.</summary>
    Movement Movement { get; }
}

/// <summary>A movement in a straight line at constant speed.</summary>
/// <param name="From">Start, m.</param>
/// <param name="To">End, m.</param>
/// <param name="Departure">Start time; null: the time of the event.</param>
/// <param name="Arrival">End time; null: the time of the event.</param>
public readonly record struct Movement(Vec3 From, Vec3 To, SimTime? Departure = null, SimTime? Arrival = null);

/// <summary>
/// A domain event that samples the position and velocity of its emitter. Trajectories are exported from such events,
/// at any rate.
/// </summary>
public interface ITrajectoryEvent
{
    /// <summary>Position and velocity at the time of the event: east, north and up.</summary>
    Body Body { get; }
}

/// <summary>
/// A domain event that sets the light of its emitter, for the animation of a run and for exported trajectories. Lights
/// are dark at the start.
/// </summary>
public interface ILightEvent
{
    /// <summary>The colour from now on, 0xRRGGBB; 0 is dark.</summary>
    int Rgb { get; }
}

/// <summary>
/// A domain event that says what passed between two agents, such as a part or a file, for the animation of a run.
/// Negotiation messages, and messages that carry data (<see cref="IDataMessage"/>), are shown without such an event.
/// </summary>
public interface ITransferEvent
{
    /// <summary>The transfer; null for none.</summary>
    Transfer? Transfer { get; }
}

/// <summary>Something that passed between two agents.</summary>
/// <param name="Content">What it was, in a word or two for users: <c>part</c>.</param>
/// <param name="From">The agent that gave it.</param>
/// <param name="To">The agent that received it; null: the emitter of the event.</param>
/// <param name="Sent">Start time; null: the time of the event.</param>
/// <param name="Received">End time; null: the time of the event.</param>
/// <param name="Task">The task concerned; null for none.</param>
public readonly record struct Transfer(
    string Content, AgentId From, AgentId? To = null, SimTime? Sent = null, SimTime? Received = null,
    TaskId? Task = null);

/// <summary>
/// A domain event that deserves a mark on the time axis of a run: a milestone, or something that went wrong. The
/// kernel's own failure and task events have one anyway.
/// </summary>
/// <remarks>Implement this and the other interfaces of events explicitly, to keep their properties out of event
/// listings.</remarks>
public interface INotableEvent
{
    /// <summary>The mark; null for none.</summary>
    EventNote? Note { get; }
}

/// <summary>A mark on the time axis of a run.</summary>
/// <param name="Text">Text that continues the name of the emitting agent: <c>takes over as leader</c>.</param>
/// <param name="IsFault">Whether something went wrong.</param>
/// <param name="Other">A second agent concerned; null for none.</param>
/// <param name="Task">The task concerned; null for none.</param>
public sealed record EventNote(string Text, bool IsFault = false, AgentId? Other = null, TaskId? Task = null)
{
    internal FormattableString Words { get => field ?? $"{Text}"; private init; }

    /// <summary>A mark whose times are shown on the run's clock, and whose task is shown by name or as <c>it</c>.
    /// </summary>
    public static EventNote Of(FormattableString words, bool isFault = false, TaskId? task = null) =>
        new(Wording.TextOf(words), isFault, Task: task) { Words = words };
}

/// <summary>An event's entry in the history of a task.</summary>
/// <param name="Kind">Category.</param>
/// <param name="Task">The task; null for a plan, which appears with every task that it decides.</param>
/// <param name="Text">Text that continues the name of the emitting agent: <c>has delivered the load</c>.</param>
public sealed record EventExplanation(ExplanationKind Kind, TaskId? Task, string Text)
{
    /// <summary>Delay beyond a time window; zero if it was met.</summary>
    public SimDuration Late { get; init; }

    /// <summary>Number of parts into which the task was split; 0 if it was not.</summary>
    public int Parts { get; init; }

    /// <summary>If the task is awarded at this instant without a call: the winning bid, and then the next best, each
    /// with the name of its agent. The page shows them.</summary>
    public IReadOnlyList<(string Agent, double Cost)> Bids { get; init; } = [];

    internal FormattableString Words { get => field ?? $"{Text}"; private init; }

    /// <summary>An entry whose times are shown on the run's clock, and whose task is shown by name or as <c>it</c>:
    /// <c>$"has delivered {task}"</c>.</summary>
    public static EventExplanation Of(ExplanationKind kind, TaskId? task, FormattableString words) =>
        new(kind, task, Wording.TextOf(words)) { Words = words };
}

/// <summary>Category of an entry in the history of a task.</summary>
public enum ExplanationKind
{
    /// <summary>A plan was made.</summary>
    Plan,

    /// <summary>The task was split into parts.</summary>
    Split,

    /// <summary>Work progressed, was interrupted or abandoned.</summary>
    Work,

    /// <summary>Something failed.</summary>
    Failure,
}

/// <summary>An interval of work.</summary>
/// <param name="From">Start.</param>
/// <param name="Until">End; null: the time of the event.</param>
/// <param name="Agents">The agents that worked; null: the emitter.</param>
/// <param name="Task">The task that they worked on; null for none, such as a drive.</param>
public readonly record struct WorkInterval(
    SimTime From, SimTime? Until = null, IReadOnlyList<AgentId>? Agents = null, TaskId? Task = null)
{
    /// <summary>What they did.</summary>
    public ActivityType Type { get; init; }

    /// <summary>A name for work that has no other <see cref="Type"/>; null for none. It is only shown, and each name
    /// gets a colour of its own.</summary>
    public string? Activity { get; init; }
}
