using TaskSwarm.Foraging;
using TaskSwarm.Foraging.Field;
using TaskSwarm.Kernel.Events;

[assembly: ForagingWording]

namespace TaskSwarm.Foraging;

internal sealed class ForagingWordingAttribute : EventWordingAttribute
{
    public override FormattableString? Tell(DomainEvent domainEvent) => domainEvent switch
    {
        EpisodeEnded e => $"ends episode {e.Episode + 1} in step {e.Steps}: {e.Collected} of {e.Loads} loads collected",
        PlayerMoved e => $"moves to {e.To}",
        LoadCollected e => $"sees {e.Players} collect a load of level {e.Level} in step {e.Step}",
        _ => null,
    };

    public override EventImportance ImportanceOf(DomainEvent domainEvent) => domainEvent switch
    {
        LoadCollected => EventImportance.Routine,
        _ => base.ImportanceOf(domainEvent),
    };
}
