using TaskSwarm.Foraging;
using TaskSwarm.Kernel.Forks;
using TaskSwarm.Policies;

[assembly: ForagingForkLimits]

namespace TaskSwarm.Foraging;

internal sealed class ForagingForkLimitsAttribute : ForkLimitsAttribute
{
    public override void Check(NewFork fork) => fork.KeepFirstPolicy<ForagingSections>(s => s.Learning);
}
