using System.Collections.Immutable;
using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.FormationFlight.LostLinks;

/// <summary>The periodic report of a drone that a lost link or a restart may have kept from its place.</summary>
/// <param name="Report">What it reports anyway.</param>
/// <param name="At">The instant of the position in that.</param>
/// <param name="IsWaiting">Whether it keeps clear of a drone that it has lost.</param>
/// <param name="Missed">The drones to which the station is to relay its position.</param>
internal sealed record DelayedReport(IMessage Report, SimTime At, bool IsWaiting, ImmutableArray<AgentId> Missed)
    : IUnrecordedMessage
{
    public int SizeBytes => Report.SizeBytes + 12;
}

/// <summary>The station's periodic message to a drone that it has not heard since an instant.</summary>
internal sealed record UnheardState(IMessage State, SimTime HeardAt) : IUnrecordedMessage
{
    public int SizeBytes => State.SizeBytes;
}

/// <summary>Where a drone was at an instant, from the station to one that does not hear it.</summary>
internal sealed record RelayedPosition(Contact Drone, SimTime At) : IUnrecordedMessage
{
    public int SizeBytes => 56;
}
