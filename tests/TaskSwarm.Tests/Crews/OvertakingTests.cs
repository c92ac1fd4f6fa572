using Shouldly;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Tests.AllKinds;
using Xunit;

namespace TaskSwarm.Tests.Crews;

public sealed class OvertakingTests
{
    /// <summary>Ben is back in minute 30 after the opening, and is to do <c>urgent</c> and then <c>long</c>. He waits
    /// while Ada gives <c>urgent</c> back, and ends it in minute 50. If a partition holds it up, he begins <c>long</c>.
    /// Then it stays for her, from minute 40 to 60.</summary>
    [Theory]
    [InlineData("", 50)]
    [InlineData(", { at: 1859s, partition: [[ada], [dispatcher]], for: 5s }", 60)]
    public void A_task_with_a_deadline_is_not_lost_when_it_changes_hands(string partition, int minute)
    {
        TaskRecord urgent = TextRuns.Run($$"""
            taskswarm: 1
            kind: assignment
            name: overtaken
            duration: 1d
            network: { latency: 10ms }
            allocation: { strategy: edd, effort: 0.05, heartbeat: 1min }
            planning: 60s
            agents: [{ name: ada }, { name: ben }]
            tasks:
              - { name: first, only: [ada], due: 40min, duration: 40min }
              - { name: urgent, duration: 20min, deadline: 70min, due: 70min }
              - { name: long, only: [ben], duration: 60min }
            faults: [{ at: 0min, crash: ben, repair: 31min }{{partition}}]
            """).Ledger.Tasks.Single(t => t.Name == "urgent");

        urgent.State.ShouldBe(TaskState.Done);
        urgent.EndedAt.Seconds.ShouldBe(60 + (minute * 60), tolerance: 0.1);
    }
}
