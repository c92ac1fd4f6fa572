using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using TaskSwarm.FormationFlight.Metrics;
using TaskSwarm.FormationFlight.Missions;
using TaskSwarm.FormationFlight.Physics;
using TaskSwarm.Kernel.World;
using TaskSwarm.Scenarios.Format;
using TaskSwarm.Scenarios.Import;
using static System.FormattableString;

namespace TaskSwarm.FormationFlight.Import.Maps;

/// <summary>Writes the scenario that a mission, a map or a table of places suggests, with its places in metres.
/// </summary>
internal static partial class MapScenarioWriter
{
    /// <summary>The name of the import format for a table of slot offsets.</summary>
    public const string Offsets = "offsets";

    public const string Pads = "pads";

    /// <summary>Speed of a landing, m/s.</summary>
    public const double Descent = 1;

    private const double UsualSpeed = MapWaypoint.UsualSpeed;
    private const int Searchers = 4;

    /// <summary>Each place counts as four values towards a scenario's size limit.</summary>
    private const int MaxPlaces = ScenarioLimits.Nodes / 4;

    /// <summary>The text of the scenario. <paramref name="format"/> is the import format that the user named;
    /// <paramref name="origin"/> is null for a table in metres.</summary>
    public static string Write(FlightImportFile file, FlightMap map, MapProjection? origin, string format)
    {
        if (map.Waypoints.Count is > MaxPlaces and var count)
        {
            throw file.Error(0, "file", FlightImportFile.Count(count, "place"), Invariant($"at most {MaxPlaces}"));
        }

        string use;
        if (format is Offsets or Pads)
        {
            use = format;
        }
        else if (map.Routes.Count + map.Zones.Count > 0)
        {
            use = "";
        }
        else
        {
            use = UseOf(file, map);
        }

        if (use is Offsets or Pads && map.Points.Count > 0)
        {
            return Formation(file, map, origin, use == Pads);
        }

        if (map.Routes.Count > 0 || (map.Points.Count > 0 && map.Zones.Count == 0))
        {
            return Mission(file, map, origin);
        }

        if (map.Zones.Any(zone => zone.Role != ZoneRole.Exclusion))
        {
            return Search(file, map, origin);
        }

        throw file.Error(
            0, "file", "nothing to fly", "a mission with a waypoint, a path, points, or an area to search",
            map.Zones.Count > 0 ? "name it as the fence of a scenario" : null);
    }

    public static string TerrainNote(FlightMap map) =>
        $"gives the terrain at {FlightImportFile.Count(map.Ground.Count, "point")}; "
        + "the ground between and around them is interpolated";

    private static string UseOf(FlightImportFile file, FlightMap map)
    {
        string title = TableColumn.Fold(Path.GetFileName(file.Name) + " " + file.Lines.FirstOrDefault().Text);
        string words = UnrelatedWords().Replace(title, "_");
        bool Has(params string[] some) => some.Any(word => words.Contains(word, StringComparison.Ordinal));
        string use = "waypoints";
        if (map.IsInMetres && Has("offset", "slot", "formation", "ahead"))
        {
            use = Offsets;
        }
        else if (Has("pad") || map.Points.All(point => point.At.Z == 0))
        {
            use = Pads;
        }

        if (map.Points.Count > 0)
        {
            file.Note($"read its places as {use}; to choose, use import {Offsets} or import {Pads}");
        }

        return use;
    }

    /// <summary>Words that contain a keyword by chance. Matching only whole words would miss compounds, such as
    /// <c>helipads</c> and <c>slotlist</c>.</summary>
    [GeneratedRegex(
        "pad(dock|dy|di[en]|dl|ded|ua|ova|erborn|stow)|(note|key)pad|escapade|time_?slot|slotted|look_?ahead"
        + "|transformation|(?<![a-z])(ipad|spade|(in|de)formation)")]
    private static partial Regex UnrelatedWords();

    /// <summary>A scenario in which one drone flies the paths. Its formation is a line, so that any added drones fly
    /// abreast.</summary>
    private static string Mission(FlightImportFile file, FlightMap map, MapProjection? origin)
    {
        MapRoute[] routes = [.. RoutesOf(file, map)];
        if (routes.Max(route => route.Stops.Count) is > LegSection.MaxWaypoints and var count)
        {
            throw file.Error(
                0, "path", FlightImportFile.Count(count, "waypoint"), Invariant($"at most {LegSection.MaxWaypoints}"),
                $"simplify it; for the places of drones use import {Pads} or import {Offsets}");
        }

        Vec3 first = routes[0].Stops[0].At;
        Vec3 home = map.Home ?? first with { Z = 0 };
        double seconds = SecondsOf(routes, home);
        var text = new ScenarioTextBuilder(file, (4 * seconds) + 120, origin); // With time to swap batteries.
        text.Line($"drones:\n  count: 1");
        text.Field("  start", new JsonObject { ["at"] = PlaceJsonWriter.Of(home, 0) });
        text.Speed(map.Stops.Max(stop => stop.Flown));
        text.Battery(seconds);
        text.Line($"formations:\n  abreast: {{ shape: line, spacing: 8m }}\nmission:");
        text.Field("  at", PlaceJsonWriter.Of(first, 0));
        if (map.Ground.Count > 0)
        {
            file.Note(TerrainNote(map));
            text.Field("  ground", PlaceJsonWriter.Of(map.Ground, 0));
        }

        if (map.Rally.Count > 0)
        {
            text.Field("  rally", PlaceJsonWriter.Of(map.Rally, 0));
        }

        text.Line($"  legs:");
        foreach (MapRoute route in routes)
        {
            text.Line($"    - formation: abreast");
            double[] speeds = [.. route.Stops.Select(stop => Math.Round(stop.Flown, 3))];
            text.Line($"      hold: {route.Hold:0.###}s");
            text.Field("      waypoints", PlaceJsonWriter.Of(route.Stops.Select(stop => stop.At), 0));
            if (speeds.Distinct().Count() == 1)
            {
                text.Line($"      speed: {speeds[0]}m/s");
            }
            else
            {
                text.Field("      speeds", new JsonArray([.. speeds]));
            }

            if (route.Stops[0].Item is not null)
            {
                text.Field("      items", new JsonArray([.. route.Stops.Select(stop => stop.Item)]));
            }

            int[] stops = [.. Enumerable.Range(1, route.Stops.Count - 1).Where(n => route.Stops[n - 1].MustStop)];
            if (stops.Length > 0)
            {
                text.Field("      stops", new JsonArray([.. stops]));
            }

            WriteCommands(text, route.Commands);
            if (route.End != RouteEnd.FlyOn)
            {
                text.Line($"    - land: {(route.End == RouteEnd.LandHome ? "home" : "here")}");
                WriteCommands(text, route.AfterLanding);
            }
        }

        MapZone[] zones = [.. map.Zones.Where(zone => zone.Role != ZoneRole.Area || map.Waypoints.All(zone.Contains))];
        if (zones.Length < map.Zones.Count)
        {
            file.Note(
                $"left out {FlightImportFile.Count(map.Zones.Count - zones.Length, "polygon")} not named as a fence");
        }

        text.Fence(MapFence.Of(file, zones, home, map.Ceiling));
        return text.ToString();
    }

    private static void WriteCommands(ScenarioTextBuilder text, IReadOnlyList<MapCommand> commands)
    {
        if (commands.Count > 0)
        {
            text.Line($"      commands:");
        }

        foreach (MapCommand command in commands)
        {
            text.Line($"        - {TableImport.ToYaml(command.ToJson())}");
        }
    }

    /// <summary>The routes with every height filled in. If the file has no launch point, the last route ends with a
    /// landing at home.</summary>
    private static IEnumerable<MapRoute> RoutesOf(FlightImportFile file, FlightMap map)
    {
        IReadOnlyList<MapRoute> routes = map.Routes.Count > 0 ? map.Routes : [new MapRoute("", [.. map.Stops])];

        // In a map without a launch point, zero means no height, and the drone takes off below the first place.
        bool HasHeight(MapWaypoint s) =>
            map.Home is not null || s.At.Z > 0 || (s.At.Z < 0 && routes[0].Stops[0].At.Z > 0);
        if (routes.Any(route => route.Delay > 0))
        {
            file.Note("left out waits on the ground");
        }

        if (!map.Stops.All(HasHeight))
        {
            file.Note(
                Invariant($"places without a height above the ground ")
                + Invariant($"are flown at {MapCoordinateConverter.UsualHeight} m"));
        }

        if (map.Stops.Skip(1).Any(stop => stop.Speed is null))
        {
            file.Note(Invariant($"is flown at {UsualSpeed} m/s where it gives no speed"));
        }

        if (map.Routes.Count > 0 && map.Points.Count > 0)
        {
            file.Note($"left out {FlightImportFile.Count(map.Points.Count, "point")} beside its paths");
        }

        return routes.Select((route, i) => route with
        {
            Stops = [.. route.Stops
                .Select(s => HasHeight(s) ? s : new(s.At with { Z = MapCoordinateConverter.UsualHeight }))],
            End = map.Home is null && i == routes.Count - 1 ? RouteEnd.LandHome : route.End,
        });
    }

    /// <summary>The time of a flight that stops at every waypoint, s.</summary>
    private static double SecondsOf(MapRoute[] routes, Vec3 home)
    {
        Vec3 at = home;
        double seconds = 0;
        foreach (MapRoute route in routes)
        {
            foreach ((Vec3 next, double speed) in route.Stops.Select(stop => (stop.At, stop.Flown)))
            {
                seconds += Math.Max(at.DistanceTo(next) / speed, Math.Abs(next.Z - at.Z) / 3)
                    + Math.Min(speed / 2, 2 * Math.Sqrt(at.DistanceTo(next)));
                at = next;
            }

            Vec3 end = route.End switch
            {
                RouteEnd.LandHome => home,
                RouteEnd.LandHere => at with { Z = 0 },
                _ => at,
            };
            seconds += route.Hold + 2 + (at.DistanceTo(end) / UsualSpeed) + (Math.Abs(at.Z - end.Z) / Descent);
            at = end;
        }

        return seconds;
    }

    /// <summary>A scenario in which a few drones search the first polygon, with the map's points as targets.</summary>
    private static string Search(FlightImportFile file, FlightMap map, MapProjection? origin)
    {
        MapZone area = map.Zones.FirstOrDefault(zone => zone.Role == ZoneRole.Area)
            ?? map.Zones.First(zone => zone.Role == ZoneRole.Inclusion);
        MapZone[] zones = [.. map.Zones.Where(zone => zone.Role != ZoneRole.Area)];
        var fence = MapFence.Of(file, zones, map.Home, map.Ceiling);
        double side = Math.Sqrt(Math.Abs(area.SignedArea));
        double swath = Math.Clamp(Math.Round(side / 8), 5, 40);
        double height = Math.Min(
            MapCoordinateConverter.UsualHeight, Math.Floor(0.75 * fence.Ceiling ?? MapCoordinateConverter.UsualHeight));
        Vec3 home = map.Home ?? ClearPlace(area, fence);
        double seconds = (side * side / swath / Searchers / UsualSpeed * 1.5)
            + (4 * area.Corners.Max(home.DistanceTo) / UsualSpeed) + (20 * map.Points.Count);
        file.Note(Invariant($"has no path: {Searchers} drones search its area at {height} m, in a swath of {swath} m"));
        if (map.Zones.Count(zone => zone.Role == ZoneRole.Area) is > 1 and var areas)
        {
            file.Note($"left out {FlightImportFile.Count(areas - 1, "other polygon")}");
        }

        var text = new ScenarioTextBuilder(file, (2 * seconds) + 300, origin);
        text.Line($"drones:\n  count: {Searchers}");
        text.Field("  start", new JsonObject { ["at"] = PlaceJsonWriter.Of(home, 0) });
        text.Battery(seconds);
        text.Line($"search:\n  height: {height}m\n  swath: {swath}m");
        text.Field("  area", PlaceJsonWriter.Level(area.Corners));
        if (map.Points.Count > 0)
        {
            text.Field("  targets", PlaceJsonWriter.Level(map.Points.Select(point => point.At)));
        }

        text.Fence(fence);
        return text.ToString();
    }

    /// <summary>A place for the pads: the one nearest to an area's middle that the fence allows, with room around it.
    /// </summary>
    private static Vec3 ClearPlace(MapZone area, MapFence fence)
    {
        const double Room = 12;
        Vec3 middle = area.Corners.Aggregate((sum, corner) => sum + corner) / area.Corners.Count;
        double reach = area.Corners.Max(middle.DistanceTo) + (2 * Room);
        IEnumerable<Vec3> tried = Enumerable.Range(0, 20)
            .SelectMany(ring => Polygon.Inscribed(middle, reach * ring / 20, corners: 32));
        Vec3 place = tried.FirstOrDefault(
            at => Polygon.Inscribed(at, Room, 8).Append(at).All(
                near => fence.Area?.Contains(near) != false && !fence.KeepOut.Any(zone => zone.Contains(near))),
            middle);
        return new Vec3(Math.Round(place.X), Math.Round(place.Y), 0);
    }

    /// <summary>A scenario with one drone for each point. The points are the slots of a formation, or the pads from
    /// which the drones rise into a grid.</summary>
    private static string Formation(FlightImportFile file, FlightMap map, MapProjection? origin, bool arePads)
    {
        Vec3[] places = [.. map.Points.Select(
            p => double.IsNaN(p.At.Z) || (arePads && !map.IsInMetres) ? p.At with { Z = 0 } : p.At)];
        double gap = ProximityPairs.SmallestDistance(places);
        if (gap == 0)
        {
            throw file.Error(0, "places", "two in the same place", "a place of its own for each drone");
        }

        Vec3 middle = arePads ? places.Aggregate((sum, place) => sum + place) / places.Length : Vec3.Zero;
        double height = Math.Ceiling(MapCoordinateConverter.UsualHeight - Math.Min(0, places.Min(place => place.Z)));
        double reach = places.Max(middle.DistanceTo) + (8 * Math.Sqrt(places.Length)) + height;
        var text = new ScenarioTextBuilder(file, 240 + (2 * reach), origin);
        text.Line($"drones:");
        if (arePads)
        {
            text.Line($"  start:");
            text.Field("    pads", PlaceJsonWriter.Of(places, 0));
            text.Line($"formations:\n  figure: {{ shape: grid, spacing: 8m }}");
        }
        else
        {
            text.Line($"  count: {places.Length}\nformations:\n  figure:\n    shape: custom");
            text.Field("    offsets", PlaceJsonWriter.Of(places, 0));
        }

        text.Distances(0.75 * gap);
        text.Line($"mission:\n  at: [{Math.Round(middle.X) + 0.0}, {Math.Round(middle.Y) + 0.0}, {height}]\n  legs:");
        text.Line($"    - {{ formation: figure, hold: 10s, formWithin: {Math.Ceiling(60 + reach)}s }}");
        text.Line($"    - land: home");
        return text.ToString();
    }
}
