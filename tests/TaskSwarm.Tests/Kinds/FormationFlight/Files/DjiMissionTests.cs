using Shouldly;
using TaskSwarm.FormationFlight.Import.Maps;
using Xunit;
using static TaskSwarm.Tests.Kinds.FormationFlight.Files.SomeFile;

namespace TaskSwarm.Tests.Kinds.FormationFlight.Files;

public sealed class DjiMissionTests
{
    public const string Litchi = """
        latitude,longitude,altitude(ft),curvesize(ft),actiontype1,actionparam1,speed(m/s)
        0,10,50,0,5,-90,10
        0,10.0002,50,0,-1,0,0
        0.0002,10.0002,100,0,0,1500,3
        """;

    private const string Waypoints = """
        <w:autoFlightSpeed>7</w:autoFlightSpeed>
        <Placemark><Point><coordinates>10.001,0</coordinates></Point><w:index>0</w:index>
          <w:executeHeight>454</w:executeHeight><w:waypointSpeed>12</w:waypointSpeed></Placemark>
        <Placemark><Point><coordinates>10.002,0</coordinates></Point><w:index>1</w:index>
          <w:executeHeight>400</w:executeHeight><w:action><w:hoverTime>4</w:hoverTime></w:action>
          <w:action><w:actionActuatorFunc>takePhoto</w:actionActuatorFunc></w:action></Placemark>
        """;

    private const string Ellipsoid = "<w:executeHeightMode>WGS84</w:executeHeightMode>";

    private readonly List<string> _notes = [];

    [Fact]
    public void Waylines_count_from_the_launch_point_of_their_template_and_a_speed_holds_after_its_waypoint()
    {
        string waylines = Wpml(Ellipsoid + Waypoints, """
            <w:takeOffSecurityHeight>60</w:takeOffSecurityHeight><w:globalRTHHeight>80</w:globalRTHHeight>
            <w:globalTransitionalSpeed>9</w:globalTransitionalSpeed><w:finishAction>goHome</w:finishAction>
            """);

        FlightMap map = Kmz(Wpml("", "<w:takeOffRefPoint>0,10,400</w:takeOffRefPoint>"), waylines);

        map.Waypoints.ShouldBeAt(0, 0, 60, East, 0, 60, East, 0, 54, 2 * East, 0, 0, 2 * East, 0, 80);
        map.Stops.Select(stop => (stop.Item, stop.Speed)).ShouldBe([(1, 9), (1, 9), (1, 9), (2, 12), (2, 12)]);
        map.Routes.Select(route => (route.Hold, route.End)).ShouldBe([(4, RouteEnd.FlyOn), (0, RouteEnd.LandHome)]);
        map.Routes[0].Commands.Select(command => ((int)command.Item.Command, command.Waypoint, command.After))
            .ShouldBe([(2000, 4, 4)]);
    }

    [Fact]
    public void Photos_by_distance_end_at_the_last_waypoint_of_their_group_and_other_actions_are_named()
    {
        string waylines = Wpml(Waypoints.Replace("<w:waypointSpeed>", """
            <w:actionGroup><w:actionGroupEndIndex>1</w:actionGroupEndIndex><w:actionTrigger>
              <w:actionTriggerType>multipleDistance</w:actionTriggerType><w:actionTriggerParam>9</w:actionTriggerParam>
              </w:actionTrigger><w:action><w:actionActuatorFunc>takePhoto</w:actionActuatorFunc></w:action>
              <w:action><w:actionActuatorFunc>focus</w:actionActuatorFunc></w:action></w:actionGroup><w:waypointSpeed>
            """, StringComparison.Ordinal));

        Kmz(Wpml(""), waylines).Routes[0].Commands
            .Select(command => ((int)command.Item.Command, command.Item.Parameters[0], command.Waypoint))
            .ShouldBe([(206, 9, 1), (206, 0, 2), (2000, 0, 2)]);
        _notes.ShouldContain("waylines.wpml: left out the actions focus");
    }

    [Fact]
    public void Without_a_launch_point_the_ground_follows_from_the_height_of_the_survey() =>
        Kmz(Wpml("<w:globalShootHeight>70</w:globalShootHeight>"), Wpml(Ellipsoid + Waypoints)).Waypoints
            .ShouldBeAt(0, 0, 70, East, 0, 16);

    [Fact]
    public void A_template_by_itself_is_flown_at_its_global_height() => Of("a.kml", Wpml("""
        <w:globalHeight>54</w:globalHeight><Placemark><Point><coordinates>10,0</coordinates></Point>
        <w:index>0</w:index><w:height>20</w:height><w:useGlobalHeight>1</w:useGlobalHeight></Placemark>
        """)).Map().Waypoints.ShouldBeAt(0, 0, 54);

    [Theory]
    [InlineData("toPointAndStopWithDiscontinuityCurvature", true)]
    [InlineData("coordinateTurn", false)]
    public void The_turn_mode_says_whether_the_drone_stops_at_a_waypoint(string mode, bool stops)
    {
        string waylines = Wpml($"<w:globalWaypointTurnMode>{mode}</w:globalWaypointTurnMode>{Waypoints}");

        string scenario = MapScenarioWriter.Write(Of("a.wpml", waylines), Kmz(Wpml(""), waylines), null, "");

        scenario.Contains("stops: [1]", StringComparison.Ordinal).ShouldBe(stops, scenario);
    }

    [Fact]
    public void A_height_that_is_no_number_is_refused_at_its_line() =>
        Refusal(() => Kmz(Wpml(""), Wpml(Waypoints.Replace("454", "45,4", StringComparison.Ordinal))))
            .ShouldStartWith("a.kmz/wpmz/waylines.wpml:3:1: executeHeight: found '45,4'");

    [Fact]
    public void Litchi_has_feet_waits_in_milliseconds_and_zero_for_its_cruising_speed()
    {
        FlightMap map = Of("a.csv", Litchi, _notes).Map();

        map.Waypoints.ShouldBeAt(0, 0, 15.24, East / 5, 0, 15.24, East / 5, North / 5, 30.48);
        map.Stops.Select(stop => stop.Speed).ShouldBe([10, 10, null]);
        map.Routes.Single().Hold.ShouldBe(1.5);
        map.Routes.Single().Commands.Single().Item.Parameters.ShouldBe([-90, 0, 0, 0, 0, 0, 2]);
        _notes.ShouldContain("a.csv: left out the columns curvesize(ft)");
    }

    [Fact]
    public void A_wait_that_may_have_a_separator_of_thousands_is_refused() =>
        Refusal(() => Of("a.csv", Litchi.Replace("1500", "1.500", StringComparison.Ordinal)).Map())
            .ShouldStartWith("a.csv:4:1: actionparam1: found '1.500'");

    private static string Wpml(string folder, string config = "") =>
        $"<kml xmlns:w='http://www.dji.com/wpmz/1.0.2'><Document><w:missionConfig>{config}</w:missionConfig>"
        + $"<Folder>{folder}</Folder></Document></kml>";

    private FlightMap Kmz(string template, string waylines) =>
        Of("a.kmz", Zip(("wpmz/template.kml", template), ("wpmz/waylines.wpml", waylines)), _notes).Map();
}
