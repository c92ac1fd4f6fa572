using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Traffic.Driving;
using static System.FormattableString;

namespace TaskSwarm.Traffic.Runs;

/// <summary>A vehicle drove to a queue or to the end of its road.</summary>
/// <param name="Trip">The vehicle's trip.</param>
/// <param name="Road">Name of the road.</param>
/// <param name="IsHalt">Whether it then had to stand.</param>
/// <param name="Drive">The drive.</param>
internal sealed record RoadDriven(TaskId Trip, string Road, bool IsHalt, Movement Drive)
    : DomainEvent, IMovementEvent, IExplainedEvent
{
    Movement IMovementEvent.Movement => Drive;

    WorkInterval? IExplainedEvent.Work() => new(Drive.Departure!.Value, Drive.Arrival, Task: Trip)
    {
        Type = ActivityType.Driving,
    };

    EventExplanation IExplainedEvent.Explain() => new(
        ExplanationKind.Work, Trip, IsHalt ? $"stands in a queue on {Road}" : $"leaves {Road}");
}

internal sealed record VehicleArrived(SimDuration Travel, SimDuration Delay, TripLog Log) : DomainEvent;

/// <summary>A vehicle has paid for green; a car bids 1.</summary>
internal sealed record GreenPaid(double Amount) : DomainEvent, INotableEvent
{
    EventNote? INotableEvent.Note => new(Invariant($"pays {Amount:0.##} for green"));
}

/// <summary>A vehicle takes another way.</summary>
internal sealed record RouteChanged(SimDuration Saved) : DomainEvent, INotableEvent
{
    EventNote? INotableEvent.Note => EventNote.Of($"takes another way, to save {Saved}");
}

/// <summary>A signal shows another phase; -1 for yellow.</summary>
internal sealed record PhaseShown(int Phase) : DomainEvent;

/// <summary>A signal runs its fixed program because its controller is silent, or no longer does.</summary>
internal sealed record FixedProgram(bool IsOn) : DomainEvent, INotableEvent
{
    EventNote? INotableEvent.Note => new(
        IsOn ? "runs the fixed program: its controller is silent" : "follows its controller again", IsFault: IsOn);
}

/// <summary>An incident began or ended.</summary>
/// <param name="What">Its <see cref="Disturbance"/>.</param>
/// <param name="IsOver">Whether it ended.</param>
internal sealed record IncidentNoted(Reason What, bool IsOver) : DomainEvent, INotableEvent
{
    EventNote? INotableEvent.Note => new(IsOver ? $"{What} no longer" : What.Text, IsFault: !IsOver);
}

/// <summary>The traffic since the last count, on the roads that had any; carbon dioxide in grams.</summary>
internal sealed record TrafficCounted(IReadOnlyList<RoadCount> Roads, double Carbon) : DomainEvent;

/// <summary>The traffic on a road, summed over seconds.</summary>
/// <param name="Road">Its number.</param>
/// <param name="Vehicles">Vehicles.</param>
/// <param name="Standing">Vehicles that stood.</param>
/// <param name="Metres">Way that they drove, m.</param>
/// <param name="Spilled">Lanes whose queue reached back to the crossing before.</param>
internal readonly record struct RoadCount(int Road, int Vehicles, int Standing, double Metres, int Spilled)
{
    public static RoadCount None(int road) => new(road, 0, 0, 0, 0);
}
