using System.Text.Json.Nodes;
using Shouldly;
using TaskSwarm.FormationFlight.Import;
using TaskSwarm.FormationFlight.Import.Maps;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Reports.Export.Trajectories;
using TaskSwarm.Tests.App;
using TaskSwarm.Tests.Hosting;
using TaskSwarm.Tests.Kinds.FormationFlight;
using TaskSwarm.Tests.Kinds.FormationFlight.Files;
using Xunit;

namespace TaskSwarm.Tests.Reports.Export;

/// <summary>Imports a mission on the equator, flies it, and reads its exported plans as an autopilot would.</summary>
public sealed class PlanCommandTests : CommandLineTest
{
    private const int Waypoint = 16, Land = 21, Takeoff = 22, Servo = 183, Trigger = 206;

    /// <summary>Out to the east and back along the same line, so that the drone passes 10.0003 twice.</summary>
    private const string Mission = """
        QGC WPL 110
        0 1 0 16 0 0 0 0 0 10 400 1
        1 0 2 530 0 2 nan nan nan nan nan 1
        2 0 3 22 0 0 0 0 0 0 12 1
        3 0 3 195 0 0 0 0 0.0002 10.0004 0 1
        4 0 3 16 0 0 0 0 0 10.0006 12 1
        5 0 2 183 9 1900 0 0 0 0 0 1
        6 0 2 93 4 0 0 0 0 0 0 1
        7 0 2 183 9 1100 0 0 0 0 0 1
        8 0 3 16 0 0 0 0 0 10.0009 12 1
        9 0 3 16 0 0 0 0 0 10.0003 12 1
        10 0 2 206 7.5 0 1 0 0 0 0 1
        11 0 3 16 0 0 0 0 0 10.0001 12 1
        12 0 2 206 0 0 0 0 0 0 0 1
        13 0 2 20 0 0 0 0 0 0 0 1
        14 0 2 2501 0 0 0 0 0 0 0 1
        15 0 3 5100 0 0 0 0 0.0005 10.0005 25 1
        """;

    private static TrajectoryFormat Qgc => TrajectoryFormat.All.Single(format => format.Name == "qgc");

    [Theory]
    [InlineData(null)]
    [InlineData(1.0)]
    public void Each_command_comes_out_once_at_its_waypoint(double? rate)
    {
        JsonNode plan = PlansOf(Imported(Mission), rate).Single();

        Step[] commands = [.. CommandsOf(plan)];
        commands.Select(step => step.Command).ShouldBe([530, 195, Servo, Servo, Trigger, Trigger, 2501]);
        commands.Select(step => step.East).ToArray().ShouldBe([0, 0, 66.8, 66.8, 33.4, 11.1, 0], 1);
        commands.Select(step => step.Height).ToArray().ShouldBe([0, 12, 12, 12, 12, 12, 0], 1);
        commands[0].Parameters.ShouldBe("[0,2,null,null,null,null,null]");
        commands[1].Parameters.ShouldBe("[0,0,0,0,0.0002,10.0004,0]");
        commands[4].Parameters.ShouldBe("[7.5,0,1,0,0,0,0]");
        commands[4].Farthest.ShouldBe(100.2, 2);
        (commands[3].Waited - commands[2].Waited).ShouldBe(4, 0.6);
        plan["rallyPoints"]!["points"]!.ToJsonString().ShouldBe("[[0.0005,10.0005,25]]");
    }

    /// <summary>The leg has neither the wait nor the landing of the file, so the last command is due in the air.
    /// </summary>
    [Fact]
    public void A_leg_that_names_a_mission_keeps_its_commands_and_rally_points()
    {
        JsonNode plan = PlansOf(FlownMission.Text($$"""
            drones: { count: 1 }
            formations: { f: { shape: line } }
            mission:
              at: [0, 0, 12]
              legs: [{ formation: f, waypoints: '{{Saved("a.txt", Mission)}}' }, { land: home }]
            """)).Single();

        Step[] commands = [.. CommandsOf(plan)];
        commands.Select(step => step.Command).ShouldBe([530, 195, Servo, Servo, Trigger, Trigger, 2501]);
        commands.Select(step => step.East).ToArray().ShouldBe([0, 0, 66.8, 66.8, 33.4, 11.1, 11.1], 1);
        commands[1].Parameters.ShouldBe("[0,0,0,0,0.0002,10.0004,0]");
        plan["rallyPoints"]!["points"]!.ToJsonString().ShouldBe("[[0.0005,10.0005,25]]");
    }

    /// <summary>A show rounds the corner at the top of the climb over 7 m, and so passes it up to 2 m lower.</summary>
    [Fact]
    public void Each_plan_of_a_folder_keeps_its_own_commands_rally_points_and_fence()
    {
        JsonNode[] plans = PlansOf(TwoPlans());

        Step[] commands = [.. CommandsOf(plans[0])];
        commands.Select(step => step.Command).ShouldBe([530, 195, Servo, Servo, Trigger, Trigger, 2501]);
        commands.Select(step => step.East).ToArray().ShouldBe([0, 0, 66.8, 66.8, 33.4, 11.1, 0], 1.5);
        commands.Select(step => step.Height).ToArray().ShouldBe([0, 12, 12, 12, 12, 12, 0], 2);
        commands[1].Parameters.ShouldBe("[0,0,0,0,0.0002,10.0004,0]");
        CommandsOf(plans[1]).ShouldHaveSingleItem().Parameters.ShouldBe("[25,0,1,0,0,0,0]");
        plans.Select(plan => plan["rallyPoints"]!["points"]!.ToJsonString()).ShouldBe(["[[0.0005,10.0005,25]]", "[]"]);
        plans.Select(plan => plan["geoFence"]!["polygons"]!.AsArray().Count).ShouldBe([0, 2]);
    }

    /// <summary>The climb takes less than 3 s, and the way to the servo's waypoint 13 s more.</summary>
    [Fact]
    public void A_plan_of_a_folder_has_no_commands_for_the_part_that_was_not_flown() =>
        CommandsOf(PlansOf(TwoPlans(), null, "duration=10s")[0]).Select(step => step.Command).ShouldBe([530, 195]);

    [Fact]
    public void The_rally_points_of_a_plan_come_out_as_they_went_in()
    {
        JsonNode plan = JsonNode.Parse(SomeFile.Plan)!;
        plan["rallyPoints"] = JsonNode.Parse("""{ "points": [[0.0004, 10.0001, 30]] }""");

        PlansOf(Imported(plan.ToJsonString())).Single()["rallyPoints"]!["points"]!.ToJsonString()
            .ShouldBe("[[0.0004,10.0001,30]]");
    }

    [Fact]
    [Trait("Category", "Long")]
    public void Each_drone_of_a_formation_gets_the_commands()
    {
        JsonNode[] plans = PlansOf(Imported(Mission), null, "drones.count=3");

        plans.Select(plan => CommandsOf(plan).Count()).ShouldBe([7, 7, 7]);
        plans.Select(plan => CommandsOf(plan).ElementAt(4).East).ToArray().ShouldBe([33.4, 33.4, 33.4], 1);
    }

    [Fact]
    [Trait("Category", "Long")]
    public void The_plan_for_a_fresh_battery_starts_the_camera_again()
    {
        string scenario = FlownMission.Text("""
            origin: { lat: 0, lon: 10 }
            drones: { count: 1, battery: 5Wh }
            pads: [{ swap: 10s }]
            formations: { f: { shape: line } }
            mission:
              at: [0, 0, 10]
              legs:
                - formation: f
                  speed: 1m/s
                  waypoints: [[10, 0, 10], [90, 0, 10], [90, 50, 10]]
                  commands: [{ waypoint: 1, command: 206, params: [5] }, { waypoint: 1, command: 183, params: [9] },
                             { waypoint: 3, command: 206 }]
                - land: home
            """);

        PlansOf(scenario).Select(plan => string.Join(' ', CommandsOf(plan).Select(step => step.Command)))
            .ShouldBe(["206 183", "206 206"]);
    }

    [Fact]
    public void A_command_at_a_waypoint_that_the_leg_lacks_is_refused() => SomeFlight.ProblemsOf(FlownMission.Text("""
        drones: { count: 1 }
        formations: { f: { shape: line } }
        mission: { at: [0, 0, 10], legs: [{ formation: f, commands: [{ waypoint: 1, command: 206 }] }] }
        """)).ShouldHaveSingleItem().ShouldContain("mission.legs[0].commands");

    private string Saved(string name, string text)
    {
        string path = Path.Combine(_folder, name);
        File.WriteAllText(path, text);
        return path;
    }

    /// <summary>A show of the mission, and of a plan with a fence that lies 33 m further north.</summary>
    private string TwoPlans()
    {
        Saved("1.plan", Mission);
        Saved("2.plan", SomeFile.Plan.Replace("0, 10", "0.0003, 10", StringComparison.Ordinal));
        return FlownMission.Text($$"""
            origin: { lat: 0, lon: 10, alt: 400 }
            drones: { paths: '{{_folder}}', maxClimb: 10m/s, maxAcceleration: 8m/s2 }
            """);
    }

    private static string Imported(string text)
    {
        FlightImportFile file = SomeFile.Of("a.plan", text);
        var site = new MapCoordinateConverter(file, null);
        return MapScenarioWriter.Write(file, FlightMap.Read(file, site), site.Map, "");
    }

    private static JsonNode[] PlansOf(string scenario, double? rate = null, params string[] set)
    {
        var flown = TrajectorySet.Of(
            LiveHistory.Of(SomeFlight.Of(scenario, set)), new TrajectoryRequest(SimTime.Zero, SimTime.Never, rate));
        List<JsonNode> plans = [];
        foreach ((_, Action<Stream> write) in Qgc.FilesOf(flown))
        {
            using var stream = new MemoryStream();
            write(stream);
            plans.Add(JsonNode.Parse(stream.ToArray())!);
        }

        return [.. plans];
    }

    private static IEnumerable<Step> CommandsOf(JsonNode plan)
    {
        const int Delay = 93, ChangeSpeed = 178;
        var step = new Step(0, "", 0, 0, 0, 0);
        foreach (JsonNode? item in plan["mission"]!["items"]!.AsArray())
        {
            int command = (int)item!["command"]!;
            JsonNode parameters = item["params"]!;
            if (command is Waypoint or Takeoff or Land)
            {
                double east = ((double)parameters[5]! - 10) * 1000 * SomeFile.East;
                step = new Step(
                    0, "", east, (double)parameters[6]!, Math.Max(step.Farthest, east),
                    step.Waited + (double)parameters[0]!);
            }
            else if (command is not (Delay or ChangeSpeed))
            {
                yield return step with { Command = command, Parameters = parameters.ToJsonString() };
            }
        }
    }

    /// <summary>A command with the state of the drone: its place and the farthest so far, m, and its waits so far, s.
    /// </summary>
    private sealed record Step(
        int Command, string Parameters, double East, double Height, double Farthest, double Waited);
}
