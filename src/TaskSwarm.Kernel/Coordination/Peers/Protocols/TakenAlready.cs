using TaskSwarm.Kernel.Tasks;

namespace TaskSwarm.Kernel.Peers;

/// <summary>A peer refuses another's call, although it could do the task, since the task has a holder.</summary>
internal sealed record TakenAlready : ReasonData
{
    public override FormattableString Words => $"taken already";
}
