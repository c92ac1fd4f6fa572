using Shouldly;
using TaskSwarm.Hosting.Runs;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Tests.AllKinds;
using Xunit;

namespace TaskSwarm.Tests.Kinds.Serving;

/// <summary>The seed alone decides the turns of 20 conversations, so a run without faults says how many there are.
/// </summary>
public sealed class BrokenConversationTests
{
    [Fact]
    public void A_lost_instance_breaks_off_one_conversation_for_each_request_that_is_not_done()
    {
        int turns = Run("").Ledger.Count;

        RunResult run = Run("faults: [{ at: 10s, crash: g, permanent: true }]");

        (int broken, int unsent) = (run.Ledger.Count - run.Ledger.Done, turns - run.Ledger.Count);
        run.Metrics.Values["conversations.broken"].ShouldBe(broken);
        run.Metrics.Values["conversations.turns.unsent"].ShouldBe(unsent);
        Shortfall.Of(run).Text.ShouldStartWith($"{broken} of 20 conversations broke off, with {unsent} turns never");
    }

    [Fact]
    public void Conversations_that_are_answered_to_their_end_are_no_trouble()
    {
        RunResult run = Run("");

        run.Metrics.Values["conversations.broken"].ShouldBe(0);
        Shortfall.Of(run).IsNone.ShouldBeTrue();
    }

    private static RunResult Run(string faults) => TextRuns.Run($$"""
        taskswarm: 1
        kind: serving
        name: talks
        duration: 10min
        models: [{ name: m, architecture: Llama-3.1-8B }]
        instances: [{ name: g, model: m, accelerator: H100 }]
        requests: [{ name: q, arrivals: { every: 1s, count: 20, prompt: 50, output: 10, turns: 4, pause: 2s } }]
        {{faults}}
        """);
}
