using TaskSwarm.Kernel.Forks;
using TaskSwarm.Scenarios.Format;

namespace TaskSwarm.Policies;

/// <summary>What a fork cannot change for agents that learn.</summary>
internal static class LearningForks
{
    public static void KeepFirstPolicy<TSections>(this NewFork fork, Func<TSections, LearningSection> learning)
    {
        (ScenarioReading<TSections> before, ScenarioReading<TSections> after) =
            fork.Readings<ScenarioReading<TSections>>();
        fork.RefuseIf(
            learning(after.Sections) is { Train: true } now
                && now.Policy?.Value != learning(before.Sections).Policy?.Value,
            "learning.policy", "a training reads its policy only at the start");
    }
}
