using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;
using static System.FormattableString;

namespace TaskSwarm.Foraging.Field;

/// <summary>The field shows a player what it sees, and asks for its next action.</summary>
/// <param name="Round">Steps since the start of the run.</param>
/// <param name="Episode">The episode, from 0; after the last one nothing is asked.</param>
/// <param name="Reward">The sum of all players' rewards in the last step, which may have ended the episode before.
/// </param>
/// <param name="Left">Loads that were left when the episode before ended; 0 in the first one.</param>
/// <param name="Row">The player's row.</param>
/// <param name="Column">The player's column.</param>
/// <param name="Percept">What it sees.</param>
internal readonly record struct FieldSeen(
    long Round, int Episode, float Reward, int Left, int Row, int Column, Percept Percept) : IMessage;

/// <summary>A player's action. It names its round, so that a late answer does not count for the next one.</summary>
internal readonly record struct ActionChosen(long Round, PlayerAction Action) : IMessage;

/// <summary>Timer of a field: the next step is due.</summary>
internal sealed record StepTimer : IMessage
{
    public static readonly StepTimer Instance = new();
}

/// <summary>Timer of a field: looks whether players are silent.</summary>
internal sealed record SilenceTimer : IMessage
{
    public static readonly SilenceTimer Instance = new();
}

/// <summary>A field reports to the first one that its episodes are over.</summary>
internal sealed record FieldIsDone : IMessage
{
    public static readonly FieldIsDone Instance = new();
}

/// <summary>Timer of the first field: the run can end.</summary>
internal sealed record ClosingTimer : IMessage
{
    public static readonly ClosingTimer Instance = new();
}

/// <summary>An episode, numbered from 0 on its field, has ended. The return is the sum of all rewards: 1 if every load
/// was collected without penalties.</summary>
internal sealed record EpisodeEnded(int Episode, double Return, int Steps, int Collected, int Loads) : DomainEvent;

/// <summary>Players have collected a load, in a step that began at <paramref name="Since"/>. Episodes count from 0,
/// steps from 1.</summary>
internal sealed record LoadCollected(int Level, IReadOnlyList<AgentId> Players, int Episode, int Step, SimTime Since)
    : DomainEvent, INotableEvent, IExplainedEvent
{
    WorkInterval? IExplainedEvent.Work() => new(Since, Agents: Players) { Activity = "lifting" };

    EventNote? INotableEvent.Note => new(
        Invariant($"loses a load of level {Level} to {Players.Count} players in step {Step}"), Other: Players[0]);
}

internal sealed record PlayerMoved(Vec3 From, Vec3 To, SimTime Arrival) : DomainEvent, IMovementEvent
{
    Movement IMovementEvent.Movement => new(From, To, Arrival: Arrival);
}
