using TaskSwarm.Foraging;
using TaskSwarm.Kernel.Forks;

[assembly: ForagingForkLimits]

namespace TaskSwarm.Foraging;

/// <summary>What a fork cannot change for players.</summary>
internal sealed class ForagingForkLimitsAttribute : ForkLimitsAttribute
{
    public override void Check(NewFork fork) => fork.KeepFirstPolicy<ForagingSections>(s => s.Learning);
}
