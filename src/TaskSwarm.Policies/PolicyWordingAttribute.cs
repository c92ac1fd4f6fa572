using TaskSwarm.Kernel.Events;
using TaskSwarm.Policies;

[assembly: PolicyWording]

namespace TaskSwarm.Policies;

/// <summary>Words for the events of learners.</summary>
internal sealed class PolicyWordingAttribute : EventWordingAttribute
{
    public override FormattableString? Tell(DomainEvent domainEvent) => domainEvent switch
    {
        PolicyImproved e => $"improves the policy; episodes played: {e.Episodes}, their reward: {e.Return}",
        PolicySaved { Agent: not null } e => $"saves the policy of {e.Agent}",
        PolicySaved => $"saves the policy",
        _ => null,
    };

    public override EventImportance ImportanceOf(DomainEvent domainEvent) => domainEvent switch
    {
        PolicySaved => EventImportance.Routine,
        _ => base.ImportanceOf(domainEvent),
    };
}
