using Shouldly;
using TaskSwarm.Hosting.Runs;
using TaskSwarm.Scenarios.Format;
using Xunit;

namespace TaskSwarm.Tests.Scenarios.Format;

/// <summary>Paths are judged by their text, so these tests contact nothing.</summary>
public sealed class NetworkShareTests
{
    private static readonly NetworkShares Shares =
        new([@"\\office.invalid\plans\may", @"\\?\Q:\long"], isWindows: true);

    [Theory]
    [InlineData(@"\\stranger.invalid\share\roads.csv")]
    [InlineData("//stranger.invalid/share/roads.csv")]
    [InlineData(@"/\stranger.invalid/share\roads.csv")]
    [InlineData(@"\\\stranger.invalid\share\roads.csv")]
    [InlineData(@"\\office.invalid@8080\plans\roads.csv")]
    [InlineData(@"\\?\UNC\stranger.invalid\share\roads.csv")]
    [InlineData(@"\\.\Q:\..\UNC\stranger.invalid\share\roads.csv")]
    [InlineData(@"\??\UNC\stranger.invalid\share\roads.csv")]
    public void A_path_to_another_server_stands_for_a_file_in_the_working_folder(string path) =>
        Shares.Local(path).ShouldBe(Path.Join(".", "roads.csv"));

    [Theory]
    [InlineData(@"\\OFFICE.invalid\maps\roads.csv")]
    [InlineData(@"Q:\fleet\roads.csv")]
    [InlineData(@"\fleet\roads.csv")]
    [InlineData(@"..\fleet\\roads.csv")]
    public void A_path_on_this_machine_or_on_the_chosen_server_stays(string path) => Shares.Local(path).ShouldBe(path);

    [Fact]
    public void Two_slashes_name_no_server_on_other_systems() =>
        new NetworkShares([], isWindows: false).IsForeign("//fleet/roads.csv").ShouldBeFalse();

    [Theory]
    [InlineData("//stranger.invalid/share/day.yaml", "roads.csv")]
    [InlineData("day.yaml", "//stranger.invalid/share/roads.csv")]
    public void Neither_the_folder_of_a_stored_scenario_nor_a_name_in_it_leads_to_a_server(string scenario, string name)
    {
        var files = new CompanionFiles(scenario, new Dictionary<string, string>(), []) { Shares = Shares };

        files.Resolve(name).ShouldBe(Path.Join(".", "roads.csv"));
        files.Locate(name).ShouldBe(Path.Join(".", "roads.csv"));
    }

    [Fact]
    public void A_stored_scenario_looks_for_a_table_of_a_share_in_the_working_folder()
    {
        const string Document = """
            { "taskswarm": 1, "kind": "logistics", "name": "a", "duration": "1h",
              "requests": { "table": "\\\\stranger.invalid\\share\\a.csv" } }
            """;
        var stored = new ScenarioSegment(0, Document, new Dictionary<string, string>(), []);

        ScenarioResult loaded = Shipped.Catalog.Loader.LoadText(
            "day.yaml", stored.Document, ScenarioOverrides.Stored, stored.StoredFiles());

        loaded.Problems[0].ToString().ShouldContain(Path.Join(".", "a.csv"));
    }
}
