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
        PhaseShown e => $"switches to phase {e.Phase}",
        TrafficCounted => $"counts the traffic on its roads",
        _ => null,
    };
}
