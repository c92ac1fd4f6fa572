using System.Collections.Immutable;
using TaskSwarm.FormationFlight.Control;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.FormationFlight.Agents;

/// <summary>
/// The ground station's mission state, sent to every drone periodically to tolerate message loss. Only a higher version
/// replaces an older one.
/// </summary>
/// <param name="Version">Increases with every transmission.</param>
/// <param name="Leg">Number of the receiver's leg; -1 before its first, and while it waits for other groups.
/// </param>
/// <param name="Released">Lowest task number still needed: drones that hold a lower one report it as done.</param>
/// <param name="Slots">Slots of the leg's formation.</param>
/// <param name="Departure">When the formation's reference frame departs; never while it has to wait.</param>
/// <param name="Transit">How drones fly to their slots together; null if each flies at its own pace.</param>
/// <param name="Reserve">The receiver's place among the spare drones, from 0; -1 if it has none. In a search,
/// spare drones wait at home.</param>
/// <param name="Holders">In consensus, the holder of each slot; <see cref="AgentId.None"/> if vacant.</param>
internal sealed record MissionState(
    int Version, int Leg, int Released, int Slots, SimTime Departure, Transit? Transit, int Reserve,
    ImmutableArray<AgentId> Holders) : IMessage
{
    public static readonly MissionState None = new(0, -1, 0, 0, SimTime.Never, null, -1, []);

    public int SizeBytes => 64 + (2 * Holders.Length);
}

/// <summary>
/// A synchronised change of formation: at each instant, every drone has flown the same fraction of its path. The speed
/// profile is that of the drone with the longest path.
/// </summary>
internal readonly record struct Transit(SimTime From, SpeedProfile Longest)
{
    /// <summary>The fraction that is flown at a time of the run, s.</summary>
    public double ShareAt(double seconds) => Longest.At(seconds - From.Seconds).Distance / Longest.Length;
}

/// <summary>The leader's beacon.</summary>
/// <param name="Term">Increases with each change of leadership; a lower term is out of date.</param>
/// <param name="Leg">The leg that it flies.</param>
/// <param name="Departure">When that leg's reference frame departs, for drones that missed the announcement.</param>
/// <param name="Leader">The leader's own position and velocity.</param>
/// <param name="Slot">The leader's slot; -1 if the leader is a spare drone.</param>
/// <param name="At">The time of that position, from which the receiver extrapolates.</param>
internal sealed record LeaderState(int Term, int Leg, SimTime Departure, Body Leader, int Slot, SimTime At) : IMessage
{
    public int SizeBytes => 88;
}

/// <summary>A drone's periodic report to the ground station.</summary>
/// <param name="Body">The drone's estimated position and its velocity.</param>
/// <param name="IsAirborne">Whether it is in the air.</param>
/// <param name="Withdrawal">Why the drone has left the mission, if it has.</param>
/// <param name="Task">The number of its slot's task; -1 without one.</param>
/// <param name="Error">Remaining distance to that slot, m.</param>
/// <param name="Found">The targets that it has found, by number.</param>
/// <param name="Rest">The unflown part of its latest search strip, or the visit point that it is flying to.</param>
internal sealed record StatusReport(
    Body Body, bool IsAirborne, Withdrawal Withdrawal, int Task, double Error, ImmutableArray<int> Found,
    StripRest? Rest) : IMessage
{
    public int SizeBytes => 56 + (2 * Found.Length) + (Rest is null ? 0 : 24);
}

/// <summary>What is left of a strip or a point. <c>HasStayed</c> is true while a drone waits for the rest of its team
/// to have stayed long enough too.</summary>
internal sealed record StripRest(TaskId Task, Vec3 From, Vec3 To, bool HasStayed = false);

/// <summary>Why a drone has left the mission for good.</summary>
internal enum Withdrawal
{
    None,

    /// <summary>Its battery suffices only for the way home.</summary>
    Battery,

    /// <summary>The mission led it beyond the range of the ground station.</summary>
    Radio,

    /// <summary>It cannot fly against the wind.</summary>
    Wind,

    /// <summary>It falls or has fallen.</summary>
    Fall,

    /// <summary>It cannot lift its mass in this air.</summary>
    Weight,
}

internal static class WithdrawalExtensions
{
    public static FlightReason ToReason(this Withdrawal withdrawal) => withdrawal switch
    {
        Withdrawal.Battery => new FlightReason.BatteryLow(),
        Withdrawal.Radio => new FlightReason.OutOfRange(),
        Withdrawal.Wind => new FlightReason.WindTooStrong(),
        Withdrawal.Weight => new FlightReason.TooHeavy(),
        _ => new FlightReason.DroneLost(),
    };
}

/// <summary>A drone's state, sent to its neighbours in consensus.</summary>
internal sealed record ConsensusState(int Slot, Body Body) : IMessage
{
    public int SizeBytes => 72;
}

/// <summary>Timer of a drone: control tick (sense, decide, move).</summary>
internal sealed record FlightTick : IMessage;

/// <summary>Timer of drones and ground station: periodic reports and checks.</summary>
internal sealed record ReportTick : IMessage;
