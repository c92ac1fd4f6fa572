using System.Text.Json.Nodes;
using TaskSwarm.FormationFlight.Import.Maps;
using TaskSwarm.FormationFlight.Shapes;
using TaskSwarm.Kernel.World;
using TaskSwarm.Scenarios.Format;
using TaskSwarm.Scenarios.Import;

namespace TaskSwarm.FormationFlight.Import;

/// <summary>The scenario fields that accept a file name instead of a list of places, and how each reads its file.
/// </summary>
internal static class FlightFileFields
{
    /// <summary>The fields in reading order. Missions come first, since a mission's home is the best origin.</summary>
    public static IReadOnlyList<FileField> All { get; } =
    [
        new("mission.legs.[].waypoints", named => FromMap(named, (file, map) => Waypoints(named, file, map))),
        new("drones.start.pads", named => FromMap(named, Pads)),
        new("fence", named => FromMap(named, (file, map) => FenceOf(file, map).ToJson())),
        new("fence.area", named => FromMap(named, (file, map) => Polygon(file, map, ZoneRole.Inclusion))),
        new("fence.keepOut", named => FromMap(named, KeepOut)),
        new("fence.keepOut.[]", named => FromMap(named, (file, map) => Polygon(file, map, ZoneRole.Exclusion))),
        new("mission.area", named => FromMap(named, (file, map) => Polygon(file, map, ZoneRole.Area))),
        new("search.area", named => FromMap(named, (file, map) => Polygon(file, map, ZoneRole.Area))),
        new("search.targets", named => FromMap(named, (file, map) => PlaceJsonWriter.Level(PointsOf(file, map)))),
        new("formations.*.offsets", named => FromMap(named, (file, map) => PlaceJsonWriter.Of(PointsOf(file, map), 0))),
        new("formations.*.file", named => From(
            named, named.Name.Value,
            file => new JsonArray([.. PictureStrokeReader.Read(file).Select(PlaceJsonWriter.Level)])))
        {
            ValueKey = "strokes",
        },
    ];

    private static JsonNode? From(NamedFile named, string path, Func<FlightImportFile, JsonNode> read)
    {
        try
        {
            return named.ReadBytes(path, FlightImportFile.MaxBytes) is { } bytes
                ? read(new FlightImportFile(path, bytes, named.Note))
                : null;
        }
        catch (InputException e)
        {
            foreach (Problem problem in e.Problems)
            {
                named.Problem(problem);
            }

            return null;
        }
    }

    /// <summary>Reads a map file. A name such as <c>site.kml#North field</c> selects only the features with that name.
    /// </summary>
    private static JsonNode? FromMap(NamedFile named, Func<FlightImportFile, FlightMap, JsonNode> take)
    {
        string written = named.Name.Value;
        int mark = written.IndexOf('#', written.IndexOf('.', written.LastIndexOf('/') + 1) + 1);
        bool isPart = mark > 0 && written.AsSpan(0, mark).Contains('.');
        return From(named, isPart ? written[..mark] : written, file =>
        {
            var site = new MapCoordinateConverter(file, named.Map);
            var map = FlightMap.Read(file, site);
            named.Map = site.Map;
            string part = written[(mark + 1)..];
            if (!isPart)
            {
                return take(file, map);
            }

            if (map.Names.Contains(part))
            {
                return take(file, map.Named(part));
            }

            throw new InputException([named.Name.Problem(
                $"no {InstanceText.Quoted(part)} in {file.Name}", "the name of a path, polygon or point",
                Suggestion.DidYouMean(part, map.Names) ?? $"it has {NamesOf(map.Names)}")]);
        });
    }

    /// <summary>The height of <c>mission.at</c>, as it is written.</summary>
    private static JsonNode HeightIn(NamedFile named) => named.Section("mission")?["at"] switch
    {
        JsonArray { Count: 3 } place => place[2],
        JsonObject degrees => degrees["alt"] ?? degrees["altitude"],
        _ => null,
    } ?? MapCoordinateConverter.UsualHeight;

    private static JsonArray Waypoints(NamedFile named, FlightImportFile file, FlightMap map)
    {
        IReadOnlyList<Vec3> places;
        if (map.Waypoints is [_, ..] way)
        {
            places = way;
        }
        else if (map.Zones is [var zone, ..])
        {
            places = [.. zone.Corners.Append(zone.Corners[0]).Select(c => c with { Z = double.NaN })];
        }
        else
        {
            throw file.Error(0, "waypoints", "no place to fly to", "a mission, a path, points or a polygon");
        }

        if (places.Any(place => double.IsNaN(place.Z)))
        {
            file.Note("places without a height are flown at that of mission.at");
        }

        named.Append("mission.legs.[].commands", [.. map.CommandsAtWaypoints().Select(command => command.ToJson())]);
        named.Append("mission.rally", PlaceJsonWriter.Of(map.Rally, 0));
        if (map.Ground.Count > 0 && named.Section("mission")?["ground"] is null)
        {
            file.Note(MapScenarioWriter.TerrainNote(map));
            named.Append("mission.ground", PlaceJsonWriter.Of(map.Ground, 0));
        }

        if (map.Stops.Any(s => s.Speed is not null) || map.Routes.Any(r => r.Hold > 0 || r.End != RouteEnd.FlyOn))
        {
            file.Note("left out its speeds, waits and landings; import makes legs of them");
        }
        else if (map.Routes.Count > 1)
        {
            file.Note($"its {map.Routes.Count} paths are flown one after another; FILE#NAME takes one");
        }

        return PlaceJsonWriter.Of(places, HeightIn(named));
    }

    /// <summary>The start positions in a map. Pads given in degrees are put on the ground, whatever their altitude.
    /// </summary>
    private static JsonArray Pads(FlightImportFile file, FlightMap map) => PlaceJsonWriter.Of(
        map.Home is { } home ? [home] : PointsOf(file, map).Select(pad => map.IsInMetres ? pad : pad with { Z = 0 }),
        0);

    private static IReadOnlyList<Vec3> PointsOf(FlightImportFile file, FlightMap map)
    {
        if (map.Points.Count > 0)
        {
            return [.. map.Points.Select(point => point.At)];
        }

        if (map.Waypoints is [_, ..] way)
        {
            return way;
        }

        throw file.Error(0, "points", "no point", "a table of places, or a map with points");
    }

    /// <summary>The polygons of a map. If it has none, its only path or its points are taken as a polygon.</summary>
    private static IReadOnlyList<MapZone> ZonesOf(FlightImportFile file, FlightMap map)
    {
        if (map.Zones.Count > 0)
        {
            return map.Zones;
        }

        if (map.Home is null && map.Routes.Count <= 1 && MapZone.CornersOf(map.Waypoints) is { Count: >= 3 } corners)
        {
            return [new MapZone("", ZoneRole.Area, corners)];
        }

        throw file.Error(0, "polygon", "none", "a polygon, a geofence, or a table of at least 3 corners");
    }

    private static MapFence FenceOf(FlightImportFile file, FlightMap map) =>
        MapFence.Of(file, map is { Zones: [], Ceiling: not null } ? [] : ZonesOf(file, map), map.Home, map.Ceiling);

    /// <summary>The first polygon with the given role; failing that, the first unmarked polygon, and a no-fly zone
    /// last.</summary>
    private static JsonArray Polygon(FlightImportFile file, FlightMap map, ZoneRole role)
    {
        IReadOnlyList<MapZone> zones = ZonesOf(file, map);
        MapZone taken = zones.OrderBy(zone => zone.Role != role).ThenBy(zone => zone.Role != ZoneRole.Area)
            .ThenBy(zone => zone.Role == ZoneRole.Exclusion).First();
        if (zones.Count > 1)
        {
            file.Note($"took {(taken.Name.Length > 0 ? InstanceText.Quoted(taken.Name) : "one")} of its {zones.Count} "
                + "polygons and holes; FILE#NAME takes another");
        }

        return PlaceJsonWriter.Level(taken.Corners);
    }

    private static JsonArray KeepOut(FlightImportFile file, FlightMap map)
    {
        IReadOnlyList<MapZone> zones = ZonesOf(file, map);
        ZoneRole role = ZoneRole.Exclusion;
        if (zones.Any(zone => zone.Role == ZoneRole.Exclusion && !zone.IsHole))
        {
            role = ZoneRole.Exclusion;
        }
        else if (zones.Any(zone => zone.Role == ZoneRole.Area))
        {
            role = ZoneRole.Area;
        }

        MapZone[] taken = [.. zones.Where(zone => zone.Role == role)];
        if (taken.Length < zones.Count)
        {
            file.Note($"keeps out of {taken.Length} of its {FlightImportFile.Count(zones.Count, "polygon")}");
        }

        return PlaceJsonWriter.Polygons(taken);
    }

    private static string NamesOf(IEnumerable<string> names) =>
        string.Join(", ", names.Take(10).Select(InstanceText.Quoted).DefaultIfEmpty("no names"));
}
