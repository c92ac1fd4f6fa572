using System.Text.Json.Nodes;
using Shouldly;
using Xunit;

namespace TaskSwarm.Tests.App;

public sealed class ComparisonWarningTests : CommandLineTest
{
    private const string Waited = "Tasks waited longer for their allocation";

    /// <summary>A round trip takes twenty times as long as a job, and the crash comes after the last one.</summary>
    internal const string Scenario = """
        taskswarm: 1
        kind: workflow
        name: far
        duration: 1h
        network: { latency: 100ms, jitter: 10ms }
        units: [{ name: a }, { name: b }]
        jobs:
          templates: { call: { tasks: [{ name: t, work: 0.01 }] } }
          phases: [{ name: p, for: 10s, arrivals: [{ job: call, at: [1s, 4s, 7s] }] }]
        faults: [{ at: 50min, crash: a }]
        """;

    [Theory]
    [Trait("Category", "Long")]
    [InlineData("text")]
    [InlineData("markdown")]
    public void A_comparison_gives_each_warning_once_with_the_runs_that_have_it(string format)
    {
        string report = Report("compare", "--strategies", "contract-net,fifo", "--format", format);

        report.ShouldContain($"contract-net (2 of 2 runs): {Waited}");
        report.ShouldContain("all runs: faults: not reached");
        report.Split(Waited).Length.ShouldBe(2);
    }

    [Fact]
    [Trait("Category", "Long")]
    public void A_sweep_merges_warnings_that_differ_in_their_figures_and_keeps_them_in_its_results_file()
    {
        string[] options = ["--set", "network.latency=100ms,150ms", "--results", Path.Combine(_folder, "runs.jsonl")];

        Report("sweep", options).ReplaceLineEndings(" ").Replace("   ", " ", StringComparison.Ordinal)
            .ShouldContain($"all runs, such as network.latency=100ms: {Waited}");
        JsonNode again = JsonNode.Parse(Report("sweep", [.. options, "--format", "json"]))!;
        again["runs"]![3]!["warnings"]![1]!.GetValue<string>().ShouldStartWith(Waited);
    }

    private string Report(string command, params string[] options)
    {
        string file = Path.Combine(_folder, "far.yaml");
        File.WriteAllText(file, Scenario);
        _out.GetStringBuilder().Clear();
        Call(Shipped.Catalog, [command, file, "--seeds", "1..2", .. options]).ShouldBe(0, _error.ToString());
        return _out.ToString();
    }
}
