using System.Text.Json.Nodes;
using NJsonSchema;
using Shouldly;
using TaskSwarm.FormationFlight;
using TaskSwarm.Scenarios;
using TaskSwarm.Scenarios.Format;
using TaskSwarm.Tests.App;
using Xunit;

namespace TaskSwarm.Tests.Kinds.FormationFlight.Files;

public sealed class FileFieldTests : CommandLineTest
{
    private const string Head = """
        taskswarm: 1
        kind: formation-flight
        name: files
        duration: 100s

        """;

    private const string Mission = Head + """
        drones: { count: 2 }
        formations: { f: { shape: line } }
        mission: { at: [0, 0, 17], legs: [{ formation: f, waypoints: a.plan }] }

        """;

    private static readonly ScenarioCatalog Catalog = Shipped.With([new FormationFlightKind()]);

    public FileFieldTests()
    {
        Write("a.plan", SomeFile.Plan);
        Write("a.kml", SomeFile.Kml);
        Write("a.csv", "x,y\n0,0\n8,0\n8,8\n");
    }

    [Fact]
    public void The_home_of_a_plan_becomes_the_origin_and_its_places_the_waypoints()
    {
        JsonNode read = Read(Mission);

        read["origin"]!.ToJsonString().ShouldBe("""{"lat":0,"lon":10,"alt":400}""");
        read["mission"]!["legs"]![0]!["waypoints"]!.ToJsonString()
            .ShouldBe("[[0,0,10],[22.264,0,12],[22.264,22.115,12]]");
    }

    [Fact]
    public void The_commands_of_a_plan_join_those_of_its_own_leg()
    {
        JsonNode legs = Read(Mission, """
            mission.legs=[{ formation: f, waypoints: a.plan, commands: [{ command: 2500 }] }, { formation: f }]
            """)["mission"]!["legs"]!;

        legs[0]!["commands"]!.ToJsonString()
            .ShouldBe("""[{"command":2500},{"waypoint":3,"command":206,"params":[25,0,1]}]""");
        legs[1]!["commands"].ShouldBeNull();
    }

    /// <summary>The waypoint is 20 m above ground that is 70 m higher than home.</summary>
    [Fact]
    public void The_terrain_of_a_plan_is_the_ground_unless_the_mission_has_its_own()
    {
        Write("a.plan", """
            { "mission": { "plannedHomePosition": [0, 10, 400], "items": [
              { "command": 16, "frame": 0, "AltitudeMode": 3, "Altitude": 20, "AMSLAltAboveTerrain": 490,
                "params": [0, 0, 0, 0, 0, 10.001, 490] }] } }
            """);

        Read(Mission)["mission"]!["ground"]!.ToJsonString().ShouldBe("[[111.319,0,70]]");
        Read(Mission, "mission.ground=[]")["mission"]!["ground"]!.AsArray().ShouldBeEmpty();
    }

    [Fact]
    public void An_origin_of_the_scenario_holds_for_its_files() =>
        Read(Mission + "origin: { lat: 0, lon: 10.0002, alt: 0.39km }")["mission"]!["legs"]![0]!["waypoints"]![1]!
            .ToJsonString().ShouldBe("[0,0,22]");

    [Fact]
    public void A_file_from_the_command_line_without_heights_is_flown_at_that_of_the_mission() =>
        Read(Mission, "mission.legs[0].waypoints=a.csv")["mission"]!["legs"]![0]!["waypoints"]!.ToJsonString()
            .ShouldBe("[[0,0,17],[8,0,17],[8,8,17]]");

    [Theory]
    [InlineData("fence: a.plan", 4, 32)]
    [InlineData("fence: a.kml", 4, 3)]
    [InlineData("fence: { area: a.plan, keepOut: a.kml }", 4, 3)]
    [InlineData("fence: { area: a.kml#Field, keepOut: [a.plan] }", 4, 32)]
    public void A_fence_takes_its_area_and_what_to_keep_out_of(string fence, int corners, int cornersKeptOut)
    {
        JsonNode read = Read(Mission + fence)["fence"]!;

        read["area"]!.AsArray().Count.ShouldBe(corners);
        read["keepOut"]!.AsArray().ShouldHaveSingleItem()!.AsArray().Count.ShouldBe(cornersKeptOut);
    }

    [Fact]
    [Trait("Category", "Long")]
    public void What_is_stored_of_a_scenario_needs_none_of_its_files()
    {
        Write("a.svg", "<svg><circle r='5'/></svg>");
        Directory.CreateDirectory(Path.Combine(_folder, "show"));
        Write("show/1.csv", "0,0,0,0\n9000,0,0,5\n");
        ScenarioResult[] loaded =
        [
            Load(Head + """
                drones: { start: { pads: a.csv } }
                formations: { f: { shape: custom, offsets: a.csv }, g: { shape: picture, file: a.svg } }
                mission: { at: [0, 0, 17], legs: [{ formation: f, waypoints: a.kml }, { formation: g }] }
                """),
            Load(Head + "search: { area: a.kml, targets: a.csv, swath: 20m }\ndrones: { count: 1 }"),
            Load(Head + "drones: { paths: show }"),
        ];

        foreach (ScenarioResult first in loaded)
        {
            first.Problems.ShouldBeEmpty();
            ScenarioResult again = Catalog.Loader.LoadText(
                Path.Combine(_folder, "gone", "a.yaml"), first.Document, ScenarioOverrides.None, first.Companions);
            again.Problems.ShouldBeEmpty();
            again.Hash.ShouldBe(first.Hash);
        }
    }

    [Theory]
    [InlineData("fence: b.kml", "a.yaml:8:8: fence: found \"b.kml\": no such file")]
    [InlineData("fence: a.kml#Feld", "did you mean \"Field\"?")]
    [InlineData("origin: { lat: 10, lon: 0 }", "are latitude and longitude exchanged?")]
    public void A_file_that_is_refused_is_the_only_problem(string field, string part) =>
        Load(Mission + field).Problems.ShouldHaveSingleItem().ToString().ShouldContain(part);

    [Fact]
    [Trait("Category", "Long")]
    public async Task Editors_accept_the_name_of_a_file() =>
        (await JsonSchema.FromJsonAsync(Catalog.Schema())).Validate("""
            { "taskswarm": 1, "kind": "formation-flight", "name": "a", "duration": "1s", "drones": { "count": 1 },
              "fence": "a.plan", "formations": { "f": { "shape": "custom", "offsets": "a.csv" } } }
            """).ShouldBeEmpty();

    private void Write(string name, string text) => File.WriteAllText(Path.Combine(_folder, name), text);

    private ScenarioResult Load(string text, params string[] set) =>
        Catalog.Loader.LoadText(Path.Combine(_folder, "a.yaml"), text, new ScenarioOverrides { Set = set });

    private JsonNode Read(string text, params string[] set)
    {
        ScenarioResult loaded = Load(text, set);
        loaded.Problems.ShouldBeEmpty();
        return JsonNode.Parse(loaded.Document)!;
    }
}
