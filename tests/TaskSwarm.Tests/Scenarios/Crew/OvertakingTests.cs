using Shouldly;
using TaskSwarm.Kernel.Tasks;
using Xunit;

namespace TaskSwarm.Tests.Scenarios.Crew;

public sealed class OvertakingTests
{
    /// <summary>Ben is back in minute 30 after the opening, and is to do <c>urgent</c> and then <c>long</c>. He begins
    /// <c>long</c> while Ada gives <c>urgent</c> back. So it stays for her, from minute 40 to 60.</summary>
    [Fact]
    public void A_task_with_a_deadline_is_planned_again_if_its_new_holder_has_begun_a_later_one()
    {
        TaskRecord urgent = TextRuns.Run("""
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
            faults: [{ at: 0min, crash: ben, repair: 31min }]
            """).Ledger.Tasks.Single(t => t.Name == "urgent");

        urgent.State.ShouldBe(TaskState.Done);
        urgent.EndedAt.Seconds.ShouldBe(60 + (60 * 60), tolerance: 0.1);
    }
}
