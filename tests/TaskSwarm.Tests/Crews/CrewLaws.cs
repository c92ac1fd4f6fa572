using FsCheck;
using FsCheck.Fluent;
using Shouldly;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Tests.Kernel.Agents;
using Xunit;

namespace TaskSwarm.Tests.Crews;

/// <summary>Invariants of every crew, for any tasks, strategy, network and faults.</summary>
public sealed class CrewLaws
{
    [Fact]
    [Trait("Category", "Long")]
    public void No_law_is_broken_and_every_task_comes_to_an_end_under_any_fault() =>
        LawCases.ForSeeds(150, seed => Check((ulong)seed));

    [Law(40)]
    [Trait("Category", "Long")]
    public Property The_digest_does_not_depend_on_the_partition() => Prop.ForAll(
        Seeds(),
        Gen.Choose(2, 6).ToArbitrary(),
        (seed, regions) =>
        {
            Simulation simulation = RandomCrews.Of((ulong)seed);
            string digest = SequentialHost.Run(simulation).Digest;
            SequentialHost.Run(simulation).Digest.ShouldBe(digest);
            SequentialHost.Run(new RunCore(simulation, regions)).Digest.ShouldBe(digest);
        });

    /// <summary>Rounding errors made the search swap two identical tasks, one unplaced, up to its limit.</summary>
    [Fact]
    public void A_rounding_error_does_not_count_as_an_improvement_of_the_plan() => Check(20922497);

    [Law(40)]
    [Trait("Category", "Long")]
    public Property A_crew_captured_in_any_window_is_restored_whole() => Prop.ForAll(
        Seeds(),
        Gen.Choose(1, 150).ToArbitrary(),
        (seed, every) => CaptureCheck.Run(RandomCrews.Of((ulong)seed), n => n % every == 0, SomeCrews.IsIndex)
            .ShouldBeEmpty());

    [Fact]
    [Trait("Category", "Long")]
    public void Indexes_that_are_built_anew_for_each_reaction_make_the_same_run() => LawCases.ForSeeds(8, seed =>
    {
        Simulation simulation = RandomCrews.Of((ulong)seed, seed % 2 == 0 ? "contract-net" : "priority");
        SequentialHost.Run(Forgetful.Of(simulation)).Digest.ShouldBe(SequentialHost.Run(simulation).Digest);
    });

    /// <summary>Runs the crew of a seed and checks all invariants.</summary>
    internal static RunResult Check(ulong seed, string? strategy = null) =>
        Check(RandomCrews.Of(seed, strategy));

    /// <summary>Runs a crew and checks all invariants.</summary>
    internal static RunResult Check(Simulation simulation)
    {
        RunResult result = SequentialHost.Run(simulation);
        string which = $"crew {simulation.Seed} under {simulation.Strategy}";
        result.Outcome.ShouldBe(RunOutcome.Completed, $"{which}: {result.Failure}");
        result.EndReason.ShouldBe("every task is closed", which);
        string.Join("; ", result.Violations).ShouldBeEmpty(which);
        foreach (TaskRecord task in result.Ledger.Tasks)
        {
            task.IsFinal.ShouldBeTrue($"{which}: {task.Name} is {task.State}");
            (task.State == TaskState.Done || !string.IsNullOrEmpty(task.Reason)).ShouldBeTrue(
                $"{which}: {task.Name} is {task.State} for no reason");
        }

        return result;
    }

    private static Arbitrary<int> Seeds() => Gen.Choose(0, int.MaxValue).ToArbitrary();
}
