using System.Collections.Immutable;
using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.FormationFlight.LostLinks;

/// <summary>The periodic report of a drone that a lost link or a restart may have kept from its place.</summary>
/// <param name="Report">The usual periodic report.</param>
/// <param name="At">The time of the position in that report.</param>
/// <param name="IsWaiting">Whether the drone has lost the station, or keeps clear of a drone that it cannot hear.
/// </param>
/// <param name="Missed">The drones that it cannot hear, whose positions the station should relay.</param>
/// <param name="ConfirmedAt">When the drone last got confirmation that the station hears it.</param>
/// <param name="LeavesFrom">The start of the drone's way out, while it waits there or flies the way; else null.</param>
internal sealed record DelayedReport(
    IMessage Report, SimTime At, bool IsWaiting, ImmutableArray<RelayRequest> Missed, SimTime ConfirmedAt,
    LastPosition? LeavesFrom) : IUnrecordedMessage
{
    public int SizeBytes => Report.SizeBytes + (LeavesFrom is null ? 16 : 36) + (4 * Missed.Length);

    /// <summary>The time in the relay request for a drone; null if the report has no request for that drone.</summary>
    public SimTime? KnownAtOf(AgentId drone) => Missed.Where(request => request.Drone == drone)
        .Select(static request => (SimTime?)request.KnownAt).FirstOrDefault();
}

/// <summary>A request to relay a drone that the sender cannot hear, with the time of the sender's newest boundary with
/// that drone.</summary>
internal readonly record struct RelayRequest(AgentId Drone, SimTime KnownAt);

/// <summary>The station's periodic message to a drone that it has not heard since <c>HeardAt</c>.</summary>
internal sealed record UnheardState(IMessage State, SimTime HeardAt) : IUnrecordedMessage
{
    public int SizeBytes => State.SizeBytes;
}

/// <summary>The station's message to each of two drones that cannot hear each other, with the states of both.</summary>
/// <param name="Other">The other drone.</param>
/// <param name="Own">The receiver's own state, as it is sent to the other drone.</param>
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

/// <summary>A drone as the station last heard it. A drone that can send but not receive also reports where its way out
/// starts.</summary>
internal readonly record struct SilentDrone(Contact Drone, SimTime At, LastPosition? LeavesFrom = null);

/// <summary>From a drone that has scheduled its way out, to the drones that it still hears.</summary>
internal sealed record LeavingNotice(LastPosition From) : IUnrecordedMessage
{
    public int SizeBytes => 28;
}
