using System.Text.Json.Nodes;
using Shouldly;
using TaskSwarm.App;
using TaskSwarm.FormationFlight;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Scenarios.Format;
using TaskSwarm.Tests.App;
using Xunit;

namespace TaskSwarm.Tests.Kinds.FormationFlight.Files;

public sealed class FlightImportTests : CommandLineTest
{
    private const string Area = """
        { "type": "Polygon", "coordinates": [[[10, 0], [10.0003, 0], [10.0003, 0.0003], [10, 0.0003], [10, 0]]] }
        """;

    private const string Circling = "duration,x^0,x^1\n4,0,0,0.1,0,0,0,0,0,0,0,0,0,0,0,0,0,1,0,0,0,0,0,0,0\n";

    private string Scenario => Path.Combine(_folder, "imported.yaml");

    [Theory]
    [Trait("Category", "Long")]
    [InlineData("a.plan", SomeFile.Plan, "land: home")]
    [InlineData("a.txt", "QGC WPL 110\n0 1 0 16 0 0 0 0 0 10 400 1\n1 0 3 22 0 0 0 0 0 0 5 1\n", "alt: 400")]
    [InlineData("a.kml", SomeFile.Kml, "keepOut")]
    [InlineData("a.geojson", Area, "search:")]
    [InlineData("a.csv", "x,y,z\n0,0,8\n10,0,8\n", "waypoints: [[0, 0, 8], [10, 0, 8]]")]
    [InlineData("a.csv", "ahead,left,up\n0,0,0\n0,2,0\n", "separation: 1.5m")]
    [InlineData("a.csv", "x,y,z\n0,0,0\n0,5,0\n", "pads: [[0, 0, 0], [0, 5, 0]]")]
    [InlineData("a.csv", "0,0,0,0,255,0,0\n1000,0,0,0,255,0,0\n9000,0,0,6,0,0,255\n", "paths: \"a.csv\"")]
    [InlineData("a.csv", DjiMissionTests.Litchi, "speeds: [10, 10, 5]")]
    [InlineData("a.csv", "lat,lon,altitude (ft)\n0,10,50\n", "15.24")]
    [InlineData("a.csv", Circling, "mass: 34g")]
    public void A_file_needs_no_format_and_gives_a_scenario_that_is_flown(string name, string text, string part)
    {
        Import(name, text).ShouldBe(ExitCode.Done, _error.ToString());

        File.ReadAllText(Scenario).ShouldContain(part);
        RunResult result = SequentialHost.Run(Load().Simulation!);
        SomeFlight.AssertLedgerIsSound(result);
        result.Metric("tasks.success.rate").ShouldBe(1);
    }

    [Theory]
    [Trait("Category", "Long")]
    [InlineData("paddock.csv", "waypoints")]
    [InlineData("NorthPaddock.csv", "waypoints")]
    [InlineData("rice-paddy.csv", "waypoints")]
    [InlineData("ipad-export.csv", "waypoints")]
    [InlineData("site_information.csv", "waypoints")]
    [InlineData("timeslot-2.csv", "waypoints")]
    [InlineData("helipads.csv", "pads")]
    [InlineData("padlist.csv", "pads")]
    [InlineData("paddock-pads.csv", "pads")]
    [InlineData("mainformation.csv", "offsets")]
    [InlineData("slots2.csv", "offsets")]
    public void A_keyword_in_the_name_of_a_table_counts_unless_it_is_part_of_an_unrelated_word(string name, string use)
    {
        Import(name, "x,y,z\n0,0,8\n10,0,8\n").ShouldBe(ExitCode.Done, _error.ToString());

        File.ReadAllText(Scenario).ShouldContain(use + ": [[0, 0, 8], [10, 0, 8]]");
    }

    [Fact]
    public void The_legs_of_an_imported_plan_have_its_speeds_and_waits()
    {
        Import("a.plan", SomeFile.Plan);

        JsonNode.Parse(Load().Document)!["mission"]!["legs"]!.AsArray()
            .Select(leg => $"{leg!["speed"]} {leg["hold"]} {leg["land"]}".Trim())
            .ShouldBe(["4m/s 3s", "8m/s 0s", "home"]);
    }

    [Fact]
    public void A_table_of_orders_is_still_one_of_logistics()
    {
        Import("a.csv", "name,lat,lon,weight\nfirst,48.1,11.5,3\n").ShouldBe(ExitCode.Usage);

        _error.ToString().ShouldContain("orders without vehicles");
    }

    [Theory]
    [InlineData("mission", "lchm\0\0\0\u0002", "a binary Litchi mission")]
    [InlineData("a.skyb", "skyb\u0002\u0001", "a compiled Skybrush show")]
    [InlineData("a.log", "FMT, 128, 89, FMT, BBnNZ\n", "an ArduPilot log")]
    [InlineData("a.csv", "latitude,longitude,altitude(feet),flycState\n1,2,3,6\n", "a flight log of Litchi")]
    public void A_known_format_that_is_not_read_is_called_by_its_name(string name, string text, string format)
    {
        Import(name, text).ShouldBe(ExitCode.Usage);

        _error.ToString().ShouldContain(format);
    }

    [Fact]
    public void Nothing_is_written_of_a_file_that_is_refused()
    {
        Import("a.waypoints", "QGC WPL 110\n1 2 3\n").ShouldBe(ExitCode.Usage);

        _error.ToString().ShouldContain("a.waypoints:2:1: item");
        File.Exists(Scenario).ShouldBeFalse();
    }

    private ScenarioResult Load() =>
        Shipped.With([new FormationFlightKind()]).Loader.LoadFile(Scenario, ScenarioOverrides.None);

    private int Import(string name, string text)
    {
        File.WriteAllText(Path.Combine(_folder, name), text);
        return Call(Shipped.Catalog, "import", Path.Combine(_folder, name), "--out", Scenario);
    }
}
