using Shouldly;
using TaskSwarm.Actors;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Scenarios;
using TaskSwarm.Tests.Kernel.Agents;
using Xunit;

namespace TaskSwarm.Tests.Kinds.Logistics;

/// <summary>Transport requests awarded in batches, over the bids of all calls at once.</summary>
public sealed class BatchLogisticsTests
{
    /// <summary>Every strategy of the kind that decides over bids.</summary>
    public static TheoryData<string> Offered =>
        [.. Shipped.Strategies.All.Where(s => BatchStrategies.Objection(s) is null).Select(s => s.Name)];

    [Theory]
    [Trait("Category", "Long")]
    [MemberData(nameof(Offered))]
    public void No_load_is_lost_or_doubled_under_random_faults(string strategy)
    {
        foreach (int seed in LawCases.Seeds(1, 4))
        {
            FaultyTown.AssertNothingIsLostOrDoubled(FaultyTown.Of(seed, strategy));
        }
    }

    [Theory]
    [Trait("Category", "Long")]
    [InlineData("priority", 1)]
    [InlineData("mip", 2)]
    [InlineData("cbba", 2)]
    [InlineData("lp", 4)]
    [InlineData("adaptive", 3)]
    public void The_run_is_the_same_on_any_number_of_workers(string strategy, int workers)
    {
        string town = FaultyTown.Of(5, strategy);
        string digest = SequentialHost.Run(SomeTown.Load(town)).Digest;

        ActorHost.Run(new RunCore(SomeTown.Load(town), workers + 1), new ActorHostOptions { Workers = workers })
            .Digest.ShouldBe(digest);
    }

    [Fact]
    [Trait("Category", "Long")]
    public void The_adaptive_state_of_the_dispatcher_is_captured_and_not_shared_between_runs()
    {
        foreach (int seed in LawCases.Seeds(1, 4))
        {
            Simulation simulation = SomeTown.Load(FaultyTown.Of(seed, "adaptive"));
            string digest = SequentialHost.Run(simulation).Digest;

            SequentialHost.Run(simulation).Digest.ShouldBe(digest, "learnt nothing from the run before");
            SequentialHost.Run(Forgetful.Of(simulation)).Digest.ShouldBe(digest, "captured whole");
        }
    }

    [Theory]
    [InlineData("logistics")]
    [InlineData("formation-flight")]
    public void The_default_arms_of_adaptive_support_batches_of_bids(string kind) =>
        BatchStrategies.Arms.ShouldBeSubsetOf(
            Shipped.Kind(kind).ArmsFrom(Shipped.Strategies).Select(s => s.Name));

    [Fact]
    public void What_cannot_decide_over_bids_is_refused_with_the_reason()
    {
        string problem = SomeTown.ProblemsOf(FaultyTown.Of(1, "heft")).ShouldHaveSingleItem();

        problem.ShouldContain("heft orders the tasks of a graph");
    }
}
