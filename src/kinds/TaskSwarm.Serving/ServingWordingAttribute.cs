using TaskSwarm.Kernel.Events;
using TaskSwarm.Serving;
using TaskSwarm.Serving.Agents;

[assembly: ServingWording]

namespace TaskSwarm.Serving;

internal sealed class ServingWordingAttribute : EventWordingAttribute
{
    public override FormattableString? Tell(DomainEvent domainEvent) => domainEvent switch
    {
        EngineWorked e => $"has computed from {e.From} to {e.Until}",
        _ => null,
    };
}
