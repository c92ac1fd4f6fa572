using System.Text.Json.Nodes;
using Shouldly;
using Xunit;

namespace TaskSwarm.Tests.Kinds.Serving.Teams;

/// <summary>What real models have got right.</summary>
[Trait("Category", "Long")]
public sealed class PublicOutcomeTests : TeamTest
{
    [SkippableFact]
    [Trait("Category", "Exhaustive")]
    public void On_SWE_bench_a_checked_team_solves_more_than_the_best_model_for_a_fifth_of_its_price()
    {
        string file = Needs.Benchmark("model-outcomes/swe-bench.csv");
        string[] options = ["--budget", "0.15", .. Set("outcomes.checked=true", "outcomes.learnFrom=100")];

        JsonNode[] runs = [.. Enumerable.Range(1, 20).Select(seed => Run(file, [.. options, "--seed", $"{seed}"]))];

        runs.Average(run => Metric(run, "outcomes.correct.share")).ShouldBeGreaterThanOrEqualTo(0.75);
        runs.Average(run => Metric(run, "outcomes.cost.per.task.usd")).ShouldBeLessThanOrEqualTo(0.15);
    }
}
