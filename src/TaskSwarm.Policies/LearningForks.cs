using TaskSwarm.Kernel.Forks;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Policies;

/// <summary>What a fork may change for agents that learn.</summary>
internal class LearningForks(LearningSection learning) : ForkPolicy
{
    private string? File => learning.Policy?.Value;

    public override IEnumerable<ForkLimit> LimitsBrokenSince(ForkPolicy parent, SimTime at)
    {
        if (learning.Train && File != ((LearningForks)parent).File)
        {
            yield return new ForkLimit("learning.policy", "a training reads its policy only at the start");
        }
    }
}
