using Shouldly;
using TaskSwarm.Logistics.Import;
using TaskSwarm.Scenarios.Format;
using TaskSwarm.Scenarios.Import;
using TaskSwarm.Tests.Scenarios.Format;
using TaskSwarm.Tests.Scenarios.Import;
using Xunit;

namespace TaskSwarm.Tests.Scenarios.BadInput;

/// <summary>Every invalid file in this folder has its exact messages beside it, in a file that ends in
/// .expected.</summary>
public class BadInputTests
{
    private const string ExpectedEnding = ".expected";

    private const string FormatFolder = "Format/";

    // Errors in the common sections are tested with the tests' own kind: messages that list all kinds then stay the
    // same when a kind is added.
    private static readonly ScenarioLoader FormatLoader = Shipped.With([new PatrolKind()]).Loader;

    private static readonly ScenarioLoader Loader = Shipped.Loader;

    public static TheoryData<string> Scenarios => [.. Files("*.yaml")];

    public static TheoryData<string> Instances => [.. Files("*.txt"), .. Files("*.gz")];

    public static TheoryData<string> Graphs => [.. Files("*.stg"), .. Files("*.json")];

    [Theory]
    [MemberData(nameof(Scenarios))]
    public void A_broken_scenario_gets_exactly_its_messages(string file)
    {
        ScenarioLoader loader = file.StartsWith(FormatFolder, StringComparison.Ordinal) ? FormatLoader : Loader;

        ScenarioResult result = loader.LoadFile(BrokenFiles.PathOf(file), ScenarioOverrides.None);

        result.Simulation.ShouldBeNull();
        BrokenFiles.ShouldMatchExpected(file, result.Problems.Select(problem => problem.ToString()));
    }

    [Theory]
    [MemberData(nameof(Instances))]
    public void A_broken_instance_gets_exactly_its_messages(string file)
    {
        InstanceReadResult result = InstanceReaderTests.ReadFile(BrokenFiles.PathOf(file));

        result.Instance.ShouldBeNull();
        BrokenFiles.ShouldMatchExpected(file, result.Errors.Select(error => error.ToString()));
    }

    [Theory]
    [MemberData(nameof(Graphs))]
    public void A_broken_graph_gets_exactly_its_messages(string file)
    {
        string format = file.EndsWith(".stg", StringComparison.Ordinal) ? "stg" : "wfformat";

        ImportResult result = Shipped.Importer(format).ImportFile(BrokenFiles.PathOf(file));

        result.Scenario.ShouldBeNull();
        BrokenFiles.ShouldMatchExpected(file, result.Problems.Select(problem => problem.ToString()));
    }

    [Fact]
    public void Every_expectation_has_its_file() =>
        Files("*" + ExpectedEnding).Where(name => !File.Exists(BrokenFiles.PathOf(name[..^ExpectedEnding.Length])))
            .ShouldBeEmpty();

    private static IEnumerable<string> Files(string pattern) => BrokenFiles.Find(pattern);
}
