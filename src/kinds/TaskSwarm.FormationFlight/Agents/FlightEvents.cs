using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.World;
using static System.FormattableString;

namespace TaskSwarm.FormationFlight.Agents;

/// <summary>A drone's state at a sampling instant.</summary>
/// <param name="Position">Position, m.</param>
/// <param name="Velocity">Velocity, m/s.</param>
/// <param name="Target">Position of its slot, m; its own position without a slot.</param>
/// <param name="Slot">Slot; -1 without one.</param>
/// <param name="Leg">Current leg; -1 before the first.</param>
/// <param name="Energy">Energy used since the start, J.</param>
/// <param name="Closest">Smallest distance to another drone in the air since the last sample, m; -1 if none was
/// sensed.</param>
internal sealed record DroneSampled(
    Vec3 Position, Vec3 Velocity, Vec3 Target, int Slot, int Leg, double Energy, double Closest)
    : DomainEvent, IMovementEvent, ITrajectoryEvent
{
    Movement IMovementEvent.Movement => new(Position, Position);

    Body ITrajectoryEvent.Body => new(Position, Velocity);
}

/// <summary>Two drones came closer than the collision distance; reported once per encounter by the drone with the lower
/// number.</summary>
internal sealed record DronesCollided(AgentId Other) : DomainEvent, INotableEvent
{
    EventNote? INotableEvent.Note => new("collides with another drone", IsFault: true, Other);
}

/// <summary>A drone touched an obstacle; reported once per encounter.</summary>
internal sealed record ObstacleHit(string Obstacle) : DomainEvent, INotableEvent
{
    EventNote? INotableEvent.Note => new($"hits {Obstacle}", IsFault: true);
}

/// <summary>A drone took over as leader of the formation. Terms count from 1.</summary>
internal sealed record LeadershipTaken(int Term) : DomainEvent, INotableEvent
{
    EventNote? INotableEvent.Note => new("leads the formation");
}

/// <summary>A drone has not heard its leader or neighbours for some seconds, and flies by the plan instead.</summary>
internal sealed record FellBackOnPlan : DomainEvent, INotableEvent
{
    EventNote? INotableEvent.Note => new("hears no leader or neighbour, and follows the planned course", IsFault: true);
}

/// <summary>
/// A drone is down to its reserve, with <paramref name="Energy"/> joules left; it leaves the formation and lands.
/// </summary>
internal sealed record DroneRetired(double Energy) : DomainEvent, INotableEvent
{
    EventNote? INotableEvent.Note => new("has little energy left, and lands", IsFault: true);
}

/// <summary>A drone has a full battery again, after waiting some seconds for a place on the pad.</summary>
internal sealed record BatteryRenewed(int Pad, bool IsSwap, double Waited) : DomainEvent, INotableEvent, IMilestoneEvent
{
    TrajectoryMilestone IMilestoneEvent.Milestone => TrajectoryMilestone.Renewal;

    EventNote? INotableEvent.Note => new(
        Invariant($"has its battery {(IsSwap ? "swapped" : "charged")} on pad {Pad + 1} after waiting {Waited:0} s"));
}

/// <summary>A formation resumes its course after waiting for a member.</summary>
internal sealed record FormationResumed(double Waited) : DomainEvent, INotableEvent
{
    EventNote? INotableEvent.Note => new(Invariant($"goes on after waiting {Waited:0} s for a member"));
}

/// <summary>A leg of the mission, numbered from 0, has begun.</summary>
internal sealed record LegBegan(int Leg, string Formation, int Slots) : DomainEvent, INotableEvent
{
    EventNote? INotableEvent.Note =>
        new(Invariant($"begins leg {Leg + 1}: {Formation}") + (Slots > 0 ? Invariant($" of {Slots}") : ""));
}

/// <summary>The formation dropped its highest-numbered slots, because there are fewer drones than slots.</summary>
internal sealed record FormationShrank(int Leg, int Slots) : DomainEvent, INotableEvent
{
    EventNote? INotableEvent.Note => new(Invariant($"shrinks the formation to {Slots}"));
}

/// <summary>All drones of the leg reported to be in their slots, or the deadline passed.</summary>
internal sealed record FormationReady(int Leg, bool Complete) : DomainEvent, INotableEvent
{
    EventNote? INotableEvent.Note => new(Complete
        ? Invariant($"learns that all drones are in their slots for leg {Leg + 1}")
        : Invariant($"goes on with leg {Leg + 1}, although not all drones are in their slots"));
}

internal sealed record LegEnded(int Leg) : DomainEvent;

/// <summary>A leg ends although a drone is still <paramref name="Metres"/> from its slot.</summary>
internal sealed record SlotMissed(int Leg, AgentId Drone, double Metres) : DomainEvent, INotableEvent
{
    EventNote? INotableEvent.Note =>
        new(Invariant($"gives up waiting for a drone {Metres:0.#} m from its slot"), IsFault: true, Drone);
}

/// <summary>
/// No drone can continue, so this leg and all later ones are not flown. The reason is the one for which most drones
/// withdrew.
/// </summary>
internal sealed record MissionGivenUp(int Leg, Reason Reason) : DomainEvent, INotableEvent
{
    EventNote? INotableEvent.Note => new($"gives up the mission: {Reason}", IsFault: true);
}

/// <summary>No drone of a group can fly on, so this leg and the group's later ones are not flown.</summary>
[OfNewScenarios]
internal sealed record GroupGivenUp(int Leg, string Group, Reason Reason) : DomainEvent, INotableEvent
{
    EventNote? INotableEvent.Note => new($"gives up the legs of group {Group}: {Reason}", IsFault: true);
}

/// <summary>A drone leaves the mission for another reason than its battery, and lands.</summary>
internal sealed record DroneWithdrew(Reason Reason) : DomainEvent, INotableEvent, IMilestoneEvent
{
    TrajectoryMilestone IMilestoneEvent.Milestone => TrajectoryMilestone.Fault;

    EventNote? INotableEvent.Note => new($"leaves the mission: {Reason}", IsFault: true);
}

/// <summary>A drone this far from the ground station has not heard it for too long, and turns for home.</summary>
internal sealed record LinkLost(double Metres) : DomainEvent, INotableEvent
{
    EventNote? INotableEvent.Note =>
        new(Invariant($"has lost the ground station, {Metres:0} m away, and turns for home"), IsFault: true);
}

/// <summary>A drone has landed.</summary>
/// <param name="FromHome">
/// Horizontal distance from its start, or from its spot on the battery pad that it flew to, m.
/// </param>
/// <param name="IsEmergency">Whether it could not get home.</param>
internal sealed record DroneLanded(double FromHome, bool IsEmergency) : DomainEvent, INotableEvent, IMilestoneEvent
{
    TrajectoryMilestone IMilestoneEvent.Milestone =>
        IsEmergency ? TrajectoryMilestone.EmergencyLanding : TrajectoryMilestone.Landing;

    EventNote? INotableEvent.Note =>
        IsEmergency ? new(Invariant($"makes an emergency landing {FromHome:0} m from home"), IsFault: true) : null;
}

/// <summary>A drone has lost its thrust, and falls.</summary>
internal sealed record DroneFell(Reason Cause) : DomainEvent, INotableEvent, IMilestoneEvent
{
    TrajectoryMilestone IMilestoneEvent.Milestone => TrajectoryMilestone.Fault;

    EventNote? INotableEvent.Note => new($"falls: {Cause}", IsFault: true);
}

/// <summary>A drone has crossed the fence or its ceiling; reported once per excursion.</summary>
internal sealed record FenceBreached : DomainEvent, INotableEvent
{
    EventNote? INotableEvent.Note => new("is beyond the fence", IsFault: true);
}

/// <summary>A drone of a show is farther from its path than the tolerance, for the first time.</summary>
internal sealed record PathLeft : DomainEvent, INotableEvent
{
    EventNote? INotableEvent.Note => new("cannot follow its path", IsFault: true);
}

/// <summary>A drone has found a target of the search. Targets count from 0.</summary>
internal sealed record TargetFound(int Target) : DomainEvent, INotableEvent
{
    EventNote? INotableEvent.Note => new(Invariant($"finds target {Target + 1}"));
}

/// <summary>A drone's light changed to a colour 0xRRGGBB; 0 is dark, as at the start.</summary>
internal sealed record LightChanged(int Rgb) : DomainEvent, ILightEvent;
