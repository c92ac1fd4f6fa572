using Shouldly;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Tests.AllKinds;
using Xunit;

namespace TaskSwarm.Tests.Allocation;

/// <summary>Searches that would take minutes end when their run is stopped.</summary>
public sealed class InterruptionTests
{
    public static TheoryData<string, string> Searches => new()
    {
        { "workflow/map-reduce-stragglers", "annealing" },
        { "workflow/map-reduce-stragglers", "genetic" },
        { "manufacturing/factory-day", "annealing" },
        { "assignment/repairs", "annealing" },
        { "logistics/city-couriers", "large-neighbourhood-search" },
    };

    [Theory]
    [Trait("Category", "Long")]
    [MemberData(nameof(Searches))]
    public async Task A_search_ends_with_its_run(string scenario, string strategy)
    {
        Simulation simulation =
            ShippedRuns.Load($"scenarios/{scenario}.yaml", $"allocation.strategy={strategy}", "allocation.effort=1000");
        using var stop = new CancellationTokenSource(TimeSpan.FromSeconds(1));

        RunResult result = await Task.Factory
            .StartNew(() => SequentialHost.Run(simulation, stop.Token), TaskCreationOptions.LongRunning)
            .WaitAsync(TimeSpan.FromSeconds(30));

        result.Outcome.ShouldBe(RunOutcome.Interrupted);
        result.Failure.ShouldBeNull();
    }
}
