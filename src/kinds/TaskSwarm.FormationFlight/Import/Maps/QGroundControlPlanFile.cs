using TaskSwarm.Kernel.World;
using TaskSwarm.Scenarios.Import;

namespace TaskSwarm.FormationFlight.Import.Maps;

/// <summary>Reads the <c>.plan</c> files of QGroundControl: mission, geofence and rally points.</summary>
internal static class QGroundControlPlanFile
{
    private const int FixedWing = 1;
    private const int MaxLayers = 100;

    /// <summary>The altitude modes in which QGroundControl has looked up the terrain: to compute an altitude above sea
    /// level, or to store it next to a height above the terrain that the autopilot keeps.</summary>
    private const int CalculatedAboveTerrain = 3, TerrainFrame = 4;

    public static FlightMap Read(FlightImportFile file, JsonPart root, MapCoordinateConverter site)
    {
        // The .mission files of early versions hold only what a plan has under "mission".
        JsonPart mission = root["items"].Exists ? root : root["mission"];
        if (!mission["items"].IsList && !root["geoFence"].Exists)
        {
            throw mission["items"].Error("the items of a QGroundControl plan, or GeoJSON with a type");
        }

        JsonPart written = mission["plannedHomePosition"]["coordinate"].Or(mission["plannedHomePosition"]);
        GeoPlace? home = written.IsList && (written[0].Optional != 0 || written[1].Optional != 0)
            ? new GeoPlace(PointOf(written), written[2].Optional ?? double.NaN)
            : null;
        IEnumerable<MissionItem> rally = root["rallyPoints"]["points"].Items
            .Select(point => At(point, MissionItem.RallyPoint, PointOf(point), point[2].Optional ?? 0));
        double? speed = mission[mission["vehicleType"].Optional == FixedWing ? "cruiseSpeed" : "hoverSpeed"].Optional;
        FlightMap map = MavlinkRouteBuilder.Read(
            file, site, home,
            [.. mission["items"].Items.SelectMany(item => ItemsOf(file, item)), .. FenceOf(root["geoFence"]), .. rally],
            speed > 0 ? speed : null);
        if (mission["homeHeight"].Optional is double height && Math.Abs(height) <= GeoPlace.MaxHeight)
        {
            map = map with { HomeHeight = height };
        }

        return root["geoFence"]["ceiling"].Optional is > 0 and var ceiling ? map with { Ceiling = ceiling } : map;
    }

    private static IEnumerable<MissionItem> ItemsOf(FlightImportFile file, JsonPart item)
    {
        JsonPart transects = item["TransectStyleComplexItem"];
        return item["complexItemType"].Text switch
        {
            null => [WithTerrain(SimpleOf(item), item)],
            _ when transects["Items"].IsList => TransectsOf(transects),
            _ when transects["VisualTransectPoints"].IsList => transects["VisualTransectPoints"].Items.Select(
                point => At(
                    point, MavCommand.Waypoint, PointOf(point),
                    transects["CameraCalc"]["DistanceToSurface"].Number(0, GeoPlace.MaxHeight))),
            "StructureScan" => LayersOf(file, item),
            "fwLandingPattern" or "vtolLandingPattern" => LandingOf(item),
            _ => throw item["complexItemType"].Error(
                "a survey or corridor scan with its items, a structure scan or a landing pattern",
                "open the plan in a current QGroundControl and save it again"),
        };
    }

    private static MissionItem SimpleOf(JsonPart item)
    {
        // Early versions store the last three parameters as "coordinate", and the first four as named fields.
        JsonPart[] parameters = item["params"].IsList
            ? [.. item["params"].Items, .. item["coordinate"].Items]
            : [item["param1"], item["param2"], item["param3"], item["param4"], .. item["coordinate"].Items];
        return parameters.Length < 7
            ? throw item["params"].Error("a list of 7 parameters")
            : new MissionItem(
                (int)(item["doJumpId"].Or(item["id"]).Optional ?? -1), (MavCommand)item["command"].Number(0, 65_535),
                (int)item["frame"].Number(0, 255), [.. parameters.Select(p => p.Exists ? p.Number(-1e39, 1e39) : 0)],
                expected => item.Error(expected))
            {
                Unset = [.. Enumerable.Range(1, 7).Where(number => !parameters[number - 1].Exists)],
            };
    }

    /// <summary>Adds the item's height above the terrain, if QGroundControl has looked the terrain up. In other
    /// altitude modes, <c>AMSLAltAboveTerrain</c> repeats the altitude or is out of date. Early versions number the
    /// modes differently.</summary>
    private static MissionItem WithTerrain(MissionItem item, JsonPart written)
    {
        if ((written["AMSLAltAboveTerrain"].Optional, written["Altitude"].Optional) is not ({ } altitude, { } height))
        {
            return item;
        }

        double? mode = written["AltitudeMode"].Optional;
        bool isCalculated = item.Frame == MissionItem.Global && Math.Abs(item.Parameters[6] - altitude) < 1
            && (altitude != height || mode == CalculatedAboveTerrain);
        if (isCalculated)
        {
            return item with { Clearance = height };
        }

        double[] parameters = [.. item.Parameters.Take(6), altitude];
        return item.FollowsTerrain && mode == TerrainFrame && altitude != height
            ? item with { Frame = MissionItem.Global, Parameters = parameters, Clearance = height }
            : item;
    }

    private static IEnumerable<MissionItem> TransectsOf(JsonPart transects)
    {
        JsonPart camera = transects["CameraCalc"];
        bool follows =
            transects["FollowTerrain"].Truth == true || camera["DistanceMode"].Optional == CalculatedAboveTerrain;
        double? clearance = follows ? camera["DistanceToSurface"].Optional : null;
        return transects["Items"].Items.Select(SimpleOf)
            .Select(item => item.HasDegrees && !item.FollowsTerrain ? item with { Clearance = clearance } : item);
    }

    /// <summary>Generates the waypoints of a structure scan, which the plan does not list: for each layer, one circuit
    /// at a distance from the structure.</summary>
    private static IEnumerable<MissionItem> LayersOf(FlightImportFile file, JsonPart scan)
    {
        file.Note("the rounds of a structure scan are worked out again, and may differ from QGroundControl's");
        GeoPoint[] outline = [.. scan["polygon"].Items.Select(PointOf)];
        var plane = new MapProjection(outline.FirstOrDefault());
        var zone = new MapZone("", ZoneRole.Area, MapZone.CornersOf(outline.Select(plane.ToPlane)));
        if (zone.Corners.Count < 3)
        {
            throw scan["polygon"].Error("a polygon of at least 3 vertices");
        }

        Vec3[] round = Widened(zone, scan["CameraCalc"]["DistanceToSurface"].Number(0, 10_000));
        int layers = (int)scan["Layers"].Number(1, MaxLayers);
        double bottom = scan["ScanBottomAlt"].Optional ?? 0;
        double step = (scan["StructureHeight"].Number(bottom, GeoPlace.MaxHeight) - bottom) / layers;
        IEnumerable<double> heights = Enumerable.Range(0, layers).Select(layer => bottom + (step * (layer + 0.5)));
        MissionItem Over(Vec3 corner, double height) => At(scan, MavCommand.Waypoint, plane.ToEarth(corner), height);
        MissionItem[] entrance = scan["EntranceAltitude"].Optional is { } altitude ? [Over(round[0], altitude)] : [];
        if (scan["StartFromTop"].Truth == true)
        {
            heights = heights.Reverse();
        }

        return [.. entrance, .. heights.SelectMany(z => round.Append(round[0]).Select(at => Over(at, z))), .. entrance];
    }

    /// <summary>The corners of a polygon whose edges have moved outwards by a distance, m.</summary>
    private static Vec3[] Widened(MapZone zone, double distance)
    {
        var up = new Vec3(0, 0, Math.Sign(zone.SignedArea));
        int count = zone.Corners.Count;
        Vec3 Normal(int edge) => (zone.Corners[(edge + 1) % count] - zone.Corners[edge]).Normalized().Cross(up);
        return
        [
            .. zone.Corners.Select((corner, i) => (corner, Before: Normal((i + count - 1) % count), After: Normal(i)))
                .Select(c => c.corner + ((c.Before + c.After) * (distance / Math.Max(0.1, 1 + c.Before.Dot(c.After))))),
        ];
    }

    private static MissionItem[] LandingOf(JsonPart pattern)
    {
        JsonPart approach = pattern["landingApproachCoordinate"].Or(pattern["loiterCoordinate"]);
        return
        [
            At(pattern, MavCommand.Waypoint, PointOf(approach), approach[2].Optional ?? 0) with
            {
                Frame = pattern["altitudesAreRelative"].Truth == false ? MissionItem.Global : MissionItem.Relative,
            },
            At(pattern, MavCommand.Land, PointOf(pattern["landCoordinate"]), 0),
        ];
    }

    /// <summary>The geofence as the items in which an autopilot receives it.</summary>
    private static IEnumerable<MissionItem> FenceOf(JsonPart fence)
    {
        // Version 1 has a single polygon, in the fence itself.
        foreach (JsonPart polygon in fence["polygons"].Items.Prepend(fence))
        {
            JsonPart[] corners = [.. polygon["polygon"].Items];
            MavCommand command =
                polygon["inclusion"].Truth == false ? MavCommand.ExclusionVertex : MavCommand.InclusionVertex;
            foreach (JsonPart corner in corners)
            {
                yield return At(polygon["polygon"], command, PointOf(corner), 0, corners.Length);
            }
        }

        foreach (JsonPart circle in fence["circles"].Items)
        {
            yield return At(
                circle, circle["inclusion"].Truth == false ? MavCommand.ExclusionCircle : MavCommand.InclusionCircle,
                PointOf(circle["circle"]["center"]), 0, circle["circle"]["radius"].Optional ?? 0);
        }
    }

    private static MissionItem At(JsonPart part, MavCommand command, GeoPoint point, double height, double first = 0) =>
        new(-1, command, MissionItem.Relative, [first, 0, 0, 0, point.Latitude, point.Longitude, height],
            expected => part.Error(expected));

    private static GeoPoint PointOf(JsonPart pair) =>
        new(pair[0].Number(-GeoPlace.MaxLatitude, GeoPlace.MaxLatitude), pair[1].Number(-180, 180));
}
