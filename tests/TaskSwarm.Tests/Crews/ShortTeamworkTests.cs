using Shouldly;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Tests.AllKinds;
using Xunit;

namespace TaskSwarm.Tests.Crews;

public sealed class ShortTeamworkTests
{
    private const string Head = "taskswarm: 1\nkind: assignment\nname: teams\nduration: 1min\n";

    [Theory]
    [InlineData("links: [{ from: '*', to: welder, latency: 70ms }]")]
    [InlineData("bandwidth: 50kbit/s")]
    public void A_team_does_a_task_that_is_shorter_than_its_messages_take(string network)
    {
        RunResult run = TextRuns.Run(Head + $$"""
            network: { latency: 1ms, {{network}} }
            agents: [{ name: crane, skills: [lift] }, { name: welder, skills: [weld] }]
            tasks: [{ name: beam, duration: 2ms, skills: [lift, weld], team: true, known: 1s }]
            """);

        run.Ledger.Done.ShouldBe(1);
        run.Metrics.Values["tasks.reannouncements"].ShouldBe(0);
    }

    /// <summary>The crane leads. Five messages cross the welder's link: call, bid, invitation, promise and start.
    /// </summary>
    [Theory]
    [InlineData("2ms")]
    [InlineData("5s")]
    public void A_team_starts_only_when_its_members_have_heard_of_the_start(string duration)
    {
        RunResult run = TextRuns.RunWithoutOptimum(Head + $$"""
            network: { latency: 1ms, links: [{ from: '*', to: welder, latency: 100ms }] }
            agents: [{ name: crane, skills: [lift] }, { name: welder, skills: [weld] }]
            tasks: [{ name: beam, duration: {{duration}}, skills: [lift, weld], team: true, known: 1s }]
            """);

        TaskRecord beam = run.Ledger.Tasks.Single();
        (beam.StartedAt - beam.AnnouncedAt).Seconds.ShouldBe(0.5, tolerance: 0.005);
    }

    /// <summary>Work opens at 10 s, and the farthest member travels 100 s.</summary>
    [Fact]
    public void A_member_whose_invitation_is_lost_sets_out_with_the_others() => LawCases.ForSeeds(60, seed =>
        TextRuns.RunWithoutOptimum($$"""
            taskswarm: 1
            kind: assignment
            name: teams
            duration: 1h
            seed: {{seed}}
            network: { loss: 10% }
            agents:
              - { name: crane, skills: [lift], at: [90m, 0m], speed: 1m/s }
              - { name: welder, skills: [weld], at: [0m, 100m], speed: 1m/s }
            tasks: [{ name: beam, duration: 60s, skills: [lift, weld], team: true, at: [0m, 0m] }]
            """).Ledger.Tasks.Single().StartedAt.Seconds.ShouldBeInRange(110, 130));

    /// <summary>The first crane is not heard, so at the opening both it and the welder lead a team for the task.
    /// </summary>
    [Fact]
    public void The_work_of_a_replaced_team_counts_until_its_leader_stops()
    {
        RunResult run = TextRuns.Run(Head + """
            allocation: { strategy: priority, heartbeat: 1s }
            agents: [{ name: a, skills: [lift] }, { name: b, skills: [weld] }, { name: c, skills: [lift] }]
            tasks: [{ name: beam, duration: 0.4s, skills: [lift, weld], team: true }]
            faults: [{ at: 1.3s, cut: { between: [a], and: [dispatcher], oneWay: true }, for: 8s }]
            """);

        run.Metrics.Values["work.lost.seconds"].ShouldBeGreaterThan(0);
        run.Audit!.Findings.ShouldBeEmpty();
    }
}
