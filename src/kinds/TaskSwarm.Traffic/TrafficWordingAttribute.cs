using TaskSwarm.Kernel.Events;
using TaskSwarm.Traffic;
using TaskSwarm.Traffic.Runs;

[assembly: TrafficWording]

namespace TaskSwarm.Traffic;

internal sealed class TrafficWordingAttribute : EventWordingAttribute
{
    public override FormattableString? Tell(DomainEvent domainEvent) => domainEvent switch
    {
        VehicleArrived e => $"arrives after {e.Travel}, with a delay of {e.Delay}",
        PhaseShown { Phase: < 0 } => $"switches to yellow",
        PhaseShown e => $"switches to phase {e.Phase}",
        TrafficCounted => $"counts the traffic on its roads",
        RouteChanged e => $"takes another way, to save {e.Saved}",
        _ => null,
    };

    public override EventImportance ImportanceOf(DomainEvent domainEvent) => domainEvent switch
    {
        FixedProgram { IsOn: false } or IncidentNoted { IsOver: true } => EventImportance.Recovery,
        GreenPaid => EventImportance.Negotiation,
        PhaseShown => EventImportance.Routine,
        TrafficCounted => EventImportance.Sample,
        _ => base.ImportanceOf(domainEvent),
    };
}
