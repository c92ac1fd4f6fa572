using Shouldly;
using TaskSwarm.Regret;
using Xunit;

namespace TaskSwarm.Tests.Programs;

/// <summary>The contract net serves a program as well as it serves a scenario.</summary>
[Trait("Category", "Long")]
public sealed class ProgramLaws
{
    [Fact]
    public async Task Every_task_that_can_be_done_is_done_in_order_and_no_live_worker_is_shut_out()
    {
        foreach (int seed in LawCases.Seeds(1, 500))
        {
            var program = new RandomProgram(seed);

            SwarmResult result = await program.Swarm.RunAsync(RandomProgram.Duration);

            program.Breaches(result).ShouldBeEmpty($"program {seed}");
        }
    }

    [Fact]
    public void Nine_of_ten_batches_and_streams_end_within_five_percent_of_the_scenario_with_the_same_bids()
    {
        double[] ratios = [.. Workloads(200).Select(twin => twin.AsProgram() / twin.AsScenario("plain"))];

        ratios.Count(ratio => ratio is >= 0.95 and <= 1.05).ShouldBeGreaterThanOrEqualTo(ratios.Length * 9 / 10);
        ratios.ShouldAllBe(ratio => ratio < 1.15);
    }

    /// <summary>A scenario's dispatcher also plans a graph ahead, while a manager calls for a task when it is ready.
    /// </summary>
    [Theory]
    [InlineData(false, 1.03)]
    [InlineData(true, 1.15)]
    public void A_program_is_on_average_little_slower_than_a_scenario_that_reauctions(bool isGraph, double most) =>
        Workloads(100, isGraph).Average(twin => twin.AsProgram() / twin.AsScenario("reauction")).ShouldBeLessThan(most);

    /// <summary>Managers do not know each other's lists, so their tasks begin in another order. With few tasks for each
    /// worker, the order alone can change a makespan by up to a factor of two (Graham 1966).</summary>
    [Fact]
    public void Eight_managers_need_at_most_fifteen_percent_longer_than_one_with_the_same_order_of_tasks()
    {
        (TwinWorkload Twin, double Eight, double One)[] runs =
            [.. Workloads(200).Select(twin => (twin, twin.WithManagers(8), twin.WithManagers(1)))];

        (TwinWorkload Twin, double Eight, double One)[] slow = Array.FindAll(runs, run => run.Eight > 1.15 * run.One);

        runs.Average(run => run.Eight / run.One).ShouldBeLessThan(1.02);
        slow.Length.ShouldBeLessThanOrEqualTo(runs.Length / 20);
        slow.Select(run => run.Eight / run.Twin.InTheOrderOf(8)).ShouldAllBe(ratio => ratio <= 1.15);
    }

    private static IEnumerable<TwinWorkload> Workloads(int all, bool isGraph = false) =>
        LawCases.Seeds(1, all).Select(seed => new TwinWorkload(seed, isGraph));
}
