using Shouldly;
using TaskSwarm.Hosting.Runs;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.ModelCollaboration;
using TaskSwarm.Tests.Kinds.ModelCollaboration;
using Xunit;

namespace TaskSwarm.Tests.AllKinds.Knowledge;

/// <summary>What leaders do about agents of which they know only that they are silent or slow.</summary>
public sealed class SilenceTests
{
    private const string DeadEnd = "what is left to do needs agents that are lost for good";

    [Theory]
    [InlineData("contract-net", 1)]
    [InlineData("least-loaded", 1)]
    [InlineData("contract-net", 2)]
    public void A_router_keeps_requests_for_lost_instances_but_the_run_ends_soon(string strategy, int routers)
    {
        RunResult run = TextRuns.Run($$"""
            taskswarm: 1
            kind: serving
            name: lost
            duration: 30d
            allocation: { strategy: {{strategy}} }
            routing: { routers: {{routers}} }
            models: [{ name: chat, architecture: Llama-3.1-8B }]
            instances: [{ name: g, count: 2, model: chat, accelerator: A100 }]
            requests: [{ name: q, arrivals: { every: 1s, count: 10, prompt: 500, output: 100 } }]
            faults: [{ at: 0s, crash: "g-*", permanent: true }]
            """);

        run.Ledger.CountOf(TaskState.Announced).ShouldBe(10);
        run.SimulatedTime.Seconds.ShouldBeLessThan(600);
        run.EndReason.ShouldBe(DeadEnd);
        Shortfall.Of(run).Undone.ShouldHaveSingleItem().Reason.ShouldBe("every able agent is lost for good (g-1, g-2)");
    }

    /// <summary>Requests come for about 20 s, and an answer takes a second.</summary>
    [Theory]
    [InlineData("crash: dear, permanent: true")]
    [InlineData("crash: dear, repair: 1h")]
    [InlineData("cut: { between: dear }")]
    public void A_cascade_takes_doubtful_answers_while_its_dear_model_is_silent(string fault) => TextRuns.Run($$"""
        taskswarm: 1
        kind: serving
        name: cascade
        duration: 1min
        allocation: { strategy: cascade }
        faults: [{ at: 10s, {{fault}} }]
        models:
          - { name: cheap, architecture: Llama-3.1-8B, price: { input: 1, output: 1 }, quality: { any: 0.5 } }
          - { name: dear, architecture: Llama-3.1-8B, price: { input: 9, output: 9 } }
        instances: [{ name: cheap, model: cheap, accelerator: H100 }, { name: dear, model: dear, accelerator: H100 }]
        requests: [{ name: q, arrivals: { every: 500ms, count: 40, prompt: 100, output: 100 } }]
        """).Ledger.Done.ShouldBe(40);

    [Fact]
    public void A_flight_that_has_lost_all_drones_ends_as_a_failure_as_soon_as_they_are_down()
    {
        RunResult run = TextRuns.Run("""
            taskswarm: 1
            kind: formation-flight
            name: lost
            duration: 1h
            drones: { count: 2 }
            formations: { row: { shape: line, spacing: 8m } }
            mission: { at: [0, 0, 20], legs: [{ formation: row }] }
            faults: [{ at: 3s, crash: "drone-*", permanent: true, then: fall }]
            """);

        // They are still climbing, below 15 m.
        run.SimulatedTime.Seconds.ShouldBeLessThan(3 + 3);
        run.EndReason.ShouldBe(DeadEnd);
        Shortfall.IsFailure(run).ShouldBeTrue();
        Shortfall.Of(run).Troubles.ShouldContain(trouble =>
            trouble.StartsWith("no drone is left in leg 1", StringComparison.Ordinal));
    }

    /// <summary>A training takes about a second, and slowed down 50 times as long. So the default deadline of some 7 s
    /// is long enough after three doublings.</summary>
    [Fact]
    [Trait("Category", "Long")]
    public void A_server_learns_from_empty_rounds_to_wait_for_members_that_a_fault_has_slowed()
    {
        var run = CollaborationRun.Run(
            "[{ name: m, count: 4, speed: 0.04 }]", "rounds: 8, share: 1",
            "faults: [{ at: 0s, slow: 'm-*', factor: 0.02 }]");

        int[] updates = [.. run.Of<RoundJudged>().Select(round => round.Updates)];
        updates[0].ShouldBe(0);
        updates[^3..].ShouldBe([4, 4, 4]);
    }
}
