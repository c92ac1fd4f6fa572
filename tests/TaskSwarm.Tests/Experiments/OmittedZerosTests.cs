using Shouldly;
using TaskSwarm.Experiments.Comparison;
using TaskSwarm.Scenarios.Format;
using TaskSwarm.Store;
using Xunit;

namespace TaskSwarm.Tests.Experiments;

/// <summary>A mean takes a missing count for zero, and leaves out a metric that is undefined.</summary>
public sealed class OmittedZerosTests
{
    /// <summary>One of three runs has the metric, with the value 6.</summary>
    [Theory]
    [InlineData("tasks.redundant", 3, 2)]
    [InlineData("failures.successions", 3, 2)]
    [InlineData("drones.landed", 3, 2)]
    [InlineData("vehicle.spare.distance.km", 3, 2)]
    [InlineData("failures.recovery.seconds.mean", 1, 6)]
    [InlineData("stops.lateness.seconds.max", 1, 6)]
    [InlineData("optimum.tasks.missed", 1, 6)]
    public void Only_a_missing_count_is_zero(string metric, int runs, double mean)
    {
        var plan = new ComparisonPlan(
            "", "day", "logistics", "setting", [new ComparisonColumn("a", ScenarioOverrides.None)], [1, 2, 3],
            [metric]);
        ComparedRun RunWith(int seed, string name) => new(0, seed)
        {
            Outcome = RunState.Completed,
            Metrics = new Dictionary<string, double> { ["vehicle.van.stops"] = 1, [name] = 6 },
        };

        var result = ComparisonResult.Of(plan, [[RunWith(0, metric), RunWith(1, "other"), RunWith(2, "other")]]);

        Estimate estimate = result.Metrics[0].Estimates[0];
        estimate.Count.ShouldBe(runs);
        estimate.Mean.ShouldBe(mean);
    }
}
