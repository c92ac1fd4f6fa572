using Shouldly;
using TaskSwarm.Actors;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Tasks;
using Xunit;

namespace TaskSwarm.Tests.Kinds.Manufacturing;

public sealed class ManufacturingLaws
{
    private static readonly string[] States = ["busy", "setup", "blocked", "down", "starved"];

    /// <summary>The monitors check precedence, one operation at a time, set-ups, transport and shifts; see
    /// <see cref="RunResult.Violations"/>.</summary>
    [Law(40)]
    [Trait("Category", "Long")]
    public void Every_operation_of_a_random_shop_is_done_once_whatever_breaks_down(uint seed)
    {
        string text = SomeShop.Random(seed);
        RunResult result = SequentialHost.Run(SomeShop.Load(text));

        result.Outcome.ShouldBe(RunOutcome.Completed, result.Failure + text);
        result.Violations.ShouldBeEmpty(text);
        result.Ledger.Tasks.ShouldAllBe(t => t.State == TaskState.Done, text);
        result.Metrics.Find("crew.tasks.done").ShouldBe(result.Ledger.Count, text);

        // A machine is in one state at a time.
        States.Sum(state => result.Metrics.Find($"machines.{state}.share")!.Value).ShouldBe(1, 1e-9, text);
    }

    /// <summary>Each host parses the text again, so that runs share no state.</summary>
    [Law(10)]
    [Trait("Category", "Long")]
    public void A_random_shop_is_one_run_in_every_host(uint seed, byte workers, byte regions)
    {
        string text = SomeShop.Random(seed);
        RunResult oracle = SequentialHost.Run(SomeShop.Load(text));
        RunResult actors = ActorHost.Run(
            new RunCore(SomeShop.Load(text), 1 + (regions % 6)), new ActorHostOptions { Workers = 1 + (workers % 3) });

        actors.Digest.ShouldBe(oracle.Digest, text);
        actors.Metrics.Values.ShouldBe(oracle.Metrics.Values, text);
    }
}
