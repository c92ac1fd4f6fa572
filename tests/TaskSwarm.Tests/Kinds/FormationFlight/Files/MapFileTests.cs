using Shouldly;
using TaskSwarm.FormationFlight.Import.Maps;
using TaskSwarm.FormationFlight.Physics;
using TaskSwarm.Kernel.World;
using Xunit;
using static TaskSwarm.Tests.Kinds.FormationFlight.Files.SomeFile;

namespace TaskSwarm.Tests.Kinds.FormationFlight.Files;

public sealed class MapFileTests
{
    private const string Home = "QGC WPL 110\n0 1 0 16 0 0 0 0 0 10 400 1\n1 0 3 22 0 0 0 0 0 0 20 1\n";

    private readonly List<string> _notes = [];

    [Fact]
    public void A_plan_has_a_route_up_to_each_wait_and_landing()
    {
        FlightMap map = Of("a.plan", Plan, _notes).Map();

        map.Routes.Select(r => (r.Hold, r.End)).ShouldBe([(3, RouteEnd.FlyOn), (0, RouteEnd.LandHome)]);
        map.Stops.Select(stop => (stop.Item, stop.Speed)).ShouldBe([(1, 4), (2, 4), (4, 8)]);
        map.Waypoints.ShouldBeAt(0, 0, 10, East / 5, 0, 12, East / 5, North / 5, 12);
        map.Routes[1].Commands.Select(command => ((int)command.Item.Command, command.Waypoint)).ShouldBe([(206, 1)]);
        _notes.ShouldBe(["a.plan: the plan has no speed for the way home, which is flown at 80 % of the top speed"]);
    }

    [Fact]
    public void A_circle_to_keep_out_of_lies_within_its_polygon()
    {
        MapZone circle = Of("a.plan", Plan).Map().Zones.Single(zone => zone.Role == ZoneRole.Exclusion);

        Polygon.Inscribed(new Vec3(0, -North / 2, 0), 9.99, 100).ShouldAllBe(place => circle.Contains(place));
        Math.Abs(circle.SignedArea).ShouldBe(100 * Math.PI, 1.5);
    }

    [Fact]
    public void Altitudes_above_sea_level_count_from_the_ground_of_the_scenario() =>
        Of("a.plan", Plan).Map(new MapProjection(new GeoPoint(0, 10)) { Altitude = 390 }).Waypoints[1].Z.ShouldBe(22);

    [Fact]
    public void A_structure_scan_goes_round_at_its_distance_in_the_middle_of_each_layer() => Of("a.plan", """
        { "mission": { "plannedHomePosition": [0, 10, 0], "items": [{ "complexItemType": "StructureScan",
          "CameraCalc": { "DistanceToSurface": 10 }, "Layers": 2, "ScanBottomAlt": 0, "StructureHeight": 40,
          "polygon": [[0, 10], [0.001, 10], [0.001, 10.001], [0, 10.001]] }] } }
        """).Map().Waypoints.Where((_, i) => i is 1 or 3 or 6)
        .ShouldBeAt(-10, -10, 10, East + 10, North + 10, 10, -10, -10, 30);

    [Fact]
    public void A_structure_scan_is_entered_and_left_at_its_entrance_altitude() => Of("a.plan", """
        { "mission": { "plannedHomePosition": [0, 10, 0], "items": [{ "complexItemType": "StructureScan",
          "CameraCalc": { "DistanceToSurface": 10 }, "Layers": 1, "StructureHeight": 40, "EntranceAltitude": 50,
          "polygon": [[0, 10], [0.001, 10], [0.001, 10.001]] }] } }
        """).Map().Waypoints.Select(place => Math.Round(place.Z)).ShouldBe([50, 50, 20, 20, 20, 20, 50]);

    [Fact]
    public void Zeros_in_a_waypoint_keep_the_place_or_the_height_and_jumps_repeat()
    {
        FlightMap map = Of("a.waypoints", Home + """
            2 0 3 16 0 0 0 0 0 10.001 0 1
            3 0 3 16 0 0 0 0 0 0 30 1
            4 0 3 16 0 0 0 0 0.001 10 30 1
            5 0 3 177 2 1 0 0 0 0 0 1
            6 0 3 21 0 0 0 0 0 10 0 1
            """).Map();

        map.Waypoints.ShouldBeAt(0, 0, 20, East, 0, 20, East, 0, 30, 0, North, 30, East, 0, 30, 0, North, 30, 0, 0, 30);
        map.Routes.Single().End.ShouldBe(RouteEnd.LandHere);
    }

    [Fact]
    public void Altitudes_far_below_home_are_heights_above_it_whatever_their_frame_says() =>
        Of("a.waypoints", Home + "2 0 0 16 0 0 0 0 0 10 100 1").Map().Waypoints[^1].Z.ShouldBe(100);

    [Fact]
    public void A_route_goes_on_through_a_change_of_speed_and_below_its_launch_point()
    {
        MapRoute route = Of("a.waypoints", Home + """
            2 0 3 178 1 9 0 0 0 0 0 1
            3 0 0 16 0 0 0 0 0 10.001 380 1
            4 0 3 16 0 0 0 0 0 10.002 0 1
            5 0 3 20 0 0 0 0 0 0 0 1
            """).Map().Routes.ShouldHaveSingleItem();

        route.Stops.Select(s => (s.Item, s.At.Z, s.Speed)).ShouldBe([(1, 20, null), (3, -20, 9), (4, -20, 9)]);
        route.End.ShouldBe(RouteEnd.LandHome);
    }

    [Fact]
    public void Version_120_has_no_home_in_its_first_row() =>
        Of("a.waypoints", "QGC WPL 120\r\n0\t1\t3\t19\t7\t0\t0\tnan\t0\t10\t25\t1\r\n").Map().Routes
            .ShouldHaveSingleItem().Hold.ShouldBe(7);

    [Fact]
    public void A_kmz_has_its_middle_as_the_origin_and_knows_polygons_by_their_names()
    {
        FlightMap map = Of("a.kmz", Zip(("doc.kml", Kml))).Map();

        map.Waypoints.ShouldBeAt(0, 0, 10, East / 5, 0, 15);
        map.Zones.Select(zone => (zone.Role, zone.Corners.Count))
            .ShouldBe([(ZoneRole.Area, 4), (ZoneRole.Exclusion, 3)]);
    }

    [Theory]
    [InlineData(50, null, 50, "heights above the ground")]
    [InlineData(450, 400.0, 50, "above sea level, with the ground at 400 m")]
    [InlineData(50, 400.0, 50, "heights above the ground")]
    [InlineData(450, null, 30, "guessed the ground at 420 m")]
    public void What_the_altitudes_of_GeoJSON_count_from_is_guessed_aloud(
        int altitude, double? ground, double height, string note)
    {
        Of("a.geojson", $$"""{ "type": "LineString", "coordinates": [[10, 0.001, {{altitude}}]] }""", _notes)
            .Map(new MapProjection(new GeoPoint(0, 10)) { Altitude = ground }).Waypoints.ShouldBeAt(0, North, height);

        _notes.ShouldHaveSingleItem().ShouldContain(note);
    }

    [Theory]
    [InlineData("x,y,z\n1.5,-2,3\n")]
    [InlineData("1.5,-2,3\n")]
    [InlineData("1,5;-2;3\n")]
    [InlineData("Slot;Up [m];Left [m];Ahead [m]\nfirst;3;-2;1,5\n")]
    public void A_table_has_its_places_by_the_names_of_its_columns_or_in_order(string table) =>
        Of("a.csv", table).Map().Waypoints.ShouldBeAt(1.5, -2, 3);

    [Fact]
    public void A_table_in_degrees_is_projected() => Of("a.csv", "lon,lat,height\n10,0,5\n10.002,0,5\n").Map()
        .Waypoints.ShouldBeAt(-East, 0, 5, East, 0, 5);

    [Theory]
    [Trait("Category", "Long")]
    [InlineData(Home + "2 0 3 16 0 0 0\n", "a:4:1: item: found '2 0 3 16 0 0 0'; expected 12 numbers")]
    [InlineData(Home + "2 0 1 16 0 0 0 0 5 5 5 1\n", "a:4:1:", "expected a global frame")]
    [InlineData(Home + "2 0 3 177 9 1 0 0 0 0 0 1\n", "a:4:1:", "a jump to an item of the mission")]
    [InlineData(Home + "2 0 3 177 2 1e9 0 0 0 0 0 1\n", "a:4:1:", "at most 100000 steps")]
    [InlineData("{ \"mission\": { \"items\": [\n{ \"complexItemType\": \"x\" }] } }", "a:2:22:", "save it again")]
    [InlineData("{ \"type\": \"Point\",\n\"coordinates\": [690000, 5300000] }", "a:2:16:", "EPSG:4326")]
    [InlineData("{ \"type\": ", "a:1:", "not JSON")]
    [InlineData("<kml>\n<Placemark>", "a:2:1:", "not XML")]
    [InlineData("<kml><Placemark><Point>\n<coordinates>8;47</coordinates></Point></Placemark></kml>", "a:2:1:")]
    [InlineData("x,y\n1,2\n3,far\n", "a:3:1: y: found 'far'")]
    [InlineData("a,b\n1,2\n", "a:2:1:", "name the columns x, y, z or lat, lon, alt")]
    [InlineData("47.3977,8.5456\n47.3979,8.5459\n", "a: ", "look like degrees")]
    public void An_error_has_its_file_its_line_and_what_would_be_right(string text, string start, string part = "")
    {
        string message = Refusal(() => Of("a", text).Map());

        message.ShouldStartWith(start);
        message.ShouldContain(part);
    }
}
