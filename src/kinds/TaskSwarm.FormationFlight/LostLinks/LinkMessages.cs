using System.Collections.Immutable;
using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.FormationFlight.LostLinks;

/// <summary>The periodic report of a drone that a lost link or a restart may have kept from its place.</summary>
/// <param name="Report">What it reports anyway.</param>
/// <param name="At">The instant of the position in that.</param>
/// <param name="IsWaiting">Whether it keeps clear of a drone that it has lost.</param>
/// <param name="Missed">The drones with which the station is to relay it.</param>
/// <param name="ConfirmedAt">When it last heard that the station hears it.</param>
/// <param name="LeavesFrom">The start of its way out, while it waits for that or flies it.</param>
internal sealed record DelayedReport(
    IMessage Report, SimTime At, bool IsWaiting, ImmutableArray<RelayRequest> Missed, SimTime ConfirmedAt,
    LastPosition? LeavesFrom) : IUnrecordedMessage
{
    public int SizeBytes => Report.SizeBytes + (LeavesFrom is null ? 16 : 36) + (4 * Missed.Length);

    /// <summary>Null unless it asks for a drone.</summary>
    public SimTime? KnownAtOf(AgentId drone) => Missed.Where(request => request.Drone == drone)
        .Select(static request => (SimTime?)request.KnownAt).FirstOrDefault();
}

/// <summary>A drone that the sender does not hear, and the instant of its newest boundary with that one.</summary>
internal readonly record struct RelayRequest(AgentId Drone, SimTime KnownAt);

/// <summary>The station's periodic message to a drone that it has not heard since an instant.</summary>
internal sealed record UnheardState(IMessage State, SimTime HeardAt) : IUnrecordedMessage
{
    public int SizeBytes => State.SizeBytes;
}

/// <summary>From the station to each of two drones that do not hear each other.</summary>
/// <param name="Other">The other drone.</param>
/// <param name="Own">The receiver, as the other one is told.</param>
/// <param name="At">The instant of the two states.</param>
/// <param name="Agreed">Both have reported a boundary that is at least this new, so they can drop older ones.</param>
internal sealed record RelayedPosition(Contact Other, Body Own, SimTime At, SimTime Agreed) : IUnrecordedMessage
{
    public int SizeBytes => 56;
}

/// <summary>The station's list of the drones that have lost their link with it, in either direction.</summary>
internal sealed record SilentDrones(ImmutableArray<SilentDrone> Drones) : IUnrecordedMessage
{
    public int SizeBytes => 8 + (20 * Drones.Length);
}

/// <summary>A drone as the station heard it last. One that is only deaf says from where it leaves.</summary>
internal readonly record struct SilentDrone(Contact Drone, SimTime At, LastPosition? LeavesFrom = null);

/// <summary>From a drone that has scheduled its way out, to the drones that it still hears.</summary>
internal sealed record LeavingNotice(LastPosition From) : IUnrecordedMessage
{
    public int SizeBytes => 28;
}
