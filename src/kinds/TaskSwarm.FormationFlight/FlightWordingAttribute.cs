using System.Globalization;
using TaskSwarm.FormationFlight;
using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.FormationFlight.Visits;
using TaskSwarm.Kernel.Events;

[assembly: FlightWording]

namespace TaskSwarm.FormationFlight;

internal sealed class FlightWordingAttribute : EventWordingAttribute
{
    public override FormattableString? Tell(DomainEvent domainEvent) => domainEvent switch
    {
        DroneSampled e => $"is at a height of {e.Position.Z} m, moving at {e.Velocity.Length} m/s",
        LegEnded e => $"ends leg {e.Leg + 1}",
        DroneLanded { IsEmergency: false } e => $"lands {e.FromHome} m from its pad",
        LightChanged { Rgb: 0 } => $"turns its light off",
        LightChanged e => $"sets its light to #{e.Rgb.ToString("x6", CultureInfo.InvariantCulture)}",
        LeadershipTaken { Term: > 1 } => $"takes over the lead of the formation",
        FormationShrank e => $"shrinks the formation; slots left: {e.Slots}",
        DronesCollided e => $"collides with {e.Other}",
        SlotMissed e => $"gives up waiting for {e.Drone}, which is {e.Metres} m from its slot",
        PointsNegotiated e => $"ends a negotiation that began at {e.Began}; points awarded: {e.Awarded}",
        _ => null,
    };

    public override EventImportance ImportanceOf(DomainEvent domainEvent) => domainEvent switch
    {
        LeadershipTaken { Term: > 1 } or FormationShrank => EventImportance.Recovery,
        PointsNegotiated => EventImportance.Routine,
        _ => base.ImportanceOf(domainEvent),
    };
}
