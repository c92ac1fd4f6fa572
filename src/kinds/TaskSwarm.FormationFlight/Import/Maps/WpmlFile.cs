using System.Xml.Linq;
using TaskSwarm.Kernel.World;
using TaskSwarm.Scenarios.Import;
using static System.FormattableString;
using static TaskSwarm.FormationFlight.Import.Maps.KmlFile;

namespace TaskSwarm.FormationFlight.Import.Maps;

/// <summary>Reads a mission in DJI's WPML.</summary>
/// <param name="file">The waylines, which are what a drone flies; without them, the template.</param>
/// <param name="root">The root element of that file.</param>
/// <param name="template">The root of the template, which the pilot has edited. Usually only the template has the
/// launch point.</param>
internal sealed class WpmlFile(FlightImportFile file, XElement root, XElement template)
{
    /// <summary>A launch point that is farther than this from the first waypoint is ignored, m: mission generators copy
    /// the launch point of DJI's example.</summary>
    private const double FarthestLaunch = 20_000;

    private readonly List<MissionItem> _items = [];

    /// <summary>The actions that have become commands.</summary>
    private readonly HashSet<XElement> _kept = [];

    /// <summary>The commands that end series of photos on the present wayline, with the index of their waypoint.
    /// </summary>
    private readonly List<(double Index, MissionItem Stop)> _series = [];

    public static bool IsIn(XElement root) => WaypointsIn(root).Any();

    public FlightMap Read(MapCoordinateConverter site)
    {
        GeoPlace? home = Launch();
        var waypoints = new List<MissionItem>();
        foreach (IGrouping<XElement, XElement> line in WaypointsIn(root).GroupBy(mark => mark.Parent!))
        {
            (int frame, double ground) = DatumOf(line.Key, home);
            double? usual = Number(line.Key, "autoFlightSpeed");
            double? height = Number(line.Key, "globalHeight");
            string? turnMode = Text(line.Key, "globalWaypointTurnMode");
            double? speed = Number(root, "globalTransitionalSpeed") ?? usual;
            foreach (XElement mark in line.OrderBy(mark => Number(mark, "index")))
            {
                waypoints.Add(MissionItem.Waypoint(
                    waypoints.Count + 1, frame, PointOf(mark), HeightOf(mark, height) - ground,
                    Inside(mark, "hoverTime").Sum(Number), expected => file.Error(mark, "a waypoint", expected)));
                _items.AddRange([waypoints[^1].AtSpeed(speed), .. waypoints is [var first] ? Approach(first) : []]);
                _items.Add(waypoints[^1] with { MustStop = StopsAt(mark, turnMode) });
                EndSeries(Number(mark, "index") ?? 0);
                AddActions(mark, waypoints[^1]);

                // Mission generators leave useGlobalSpeed in waylines too, where drones ignore it.
                bool isUsual = Child(mark, "useGlobalSpeed") == "1" && Child(mark, "executeHeight") is null;
                speed = !isUsual && Number(mark, "waypointSpeed") is > 0 and var own ? own : usual;
            }

            EndSeries(double.PositiveInfinity);
            if (waypoints.Count > line.Count())
            {
                file.Note("its waylines are flown one after another");
            }
        }

        Finish(waypoints[0], waypoints[^1]);
        string[] actions =
            [.. Inside(root, "actionActuatorFunc").Except(_kept).Select(e => e.Value.Trim()).Except(["hover"])];
        file.Note("left out headings, the shapes of curves and the reaction to a lost link");
        if (actions.Length > 0)
        {
            file.Note($"left out the actions {string.Join(", ", actions)}");
        }

        return MavlinkRouteBuilder.Read(file, site, home is { } at ? new GeoPlace(at.Point) : null, _items, null);
    }

    private static IEnumerable<XElement> WaypointsIn(XElement part) => Inside(part, "Placemark").Where(
        mark => Child(mark, "Point") is not null && (Child(mark, "index") ?? Child(mark, "executeHeight")) is not null);

    private static string? Text(XElement part, string name) => Inside(part, name).FirstOrDefault()?.Value.Trim();

    private static bool StopsAt(XElement mark, string? globalMode)
    {
        string? mode = (Child(mark, "useGlobalTurnParam") == "1" ? globalMode : null)
            ?? Text(mark, "waypointTurnMode") ?? globalMode;
        return mode?.StartsWith("toPointAndStop", StringComparison.Ordinal) == true;
    }

    /// <summary>Adds the actions of a waypoint that have an equivalent in MAVLink.</summary>
    private void AddActions(XElement mark, MissionItem waypoint)
    {
        foreach (XElement function in Inside(mark, "actionActuatorFunc"))
        {
            XElement action = function.Parent!;
            XElement group = action.Parent!;
            double every = Number(group, "actionTriggerParam") ?? 0;
            (MissionItem? command, MissionItem? stop) = (function.Value.Trim(), Text(group, "actionTriggerType")) switch
            {
                ("takePhoto", "multipleTiming") => (waypoint.PhotosByTime(every), waypoint.StopPhotos()),
                ("takePhoto", "multipleDistance") => (waypoint.PhotosByDistance(every), waypoint.PhotosByDistance(0)),
                ("takePhoto", _) => (waypoint.TakePhoto(), null),
                ("startRecord", _) => (waypoint.StartVideo(), null),
                ("stopRecord", _) => (waypoint.StopVideo(), null),
                ("gimbalRotate", _) when Text(action, "gimbalYawRotateEnable") != "1"
                    && Text(action, "gimbalPitchRotateEnable") != "0"
                    && Number(action, "gimbalPitchRotateAngle") is double pitch => (waypoint.Tilt(pitch), null),
                _ => default((MissionItem?, MissionItem?)),
            };
            if (command is not null)
            {
                _items.Add(command);
                _kept.Add(function);
            }

            if (stop is not null)
            {
                _series.Add((Number(group, "actionGroupEndIndex") ?? double.PositiveInfinity, stop));
            }
        }
    }

    private void EndSeries(double index)
    {
        _items.AddRange(_series.Where(series => series.Index <= index).Select(series => series.Stop));
        _series.RemoveAll(series => series.Index <= index);
    }

    private GeoPlace? Launch()
    {
        string written = Text(template, "takeOffRefPoint") ?? Text(root, "takeOffRefPoint") ?? "";
        if (written.Split(',').Select(n => FlightImportFile.NumberIn(n)).ToArray() is [{ } lat, { } lon, .. var height]
            && new MapProjection(PointOf(WaypointsIn(root).First())) is var map
            && Math.Abs(lat - map.Origin.Latitude) < 1 && map.ToPlane(new GeoPoint(lat, lon)).Length < FarthestLaunch)
        {
            return new GeoPlace(new GeoPoint(lat, lon), height.FirstOrDefault() ?? double.NaN);
        }

        if (written != "")
        {
            file.Note($"left out takeOffRefPoint {InstanceText.Quoted(written)}: not near the waypoints");
        }

        return null;
    }

    /// <summary>The MAVLink frame for a wayline's heights, and the ground altitude to subtract from them first, m.
    /// </summary>
    private (int Frame, double Ground) DatumOf(XElement line, GeoPlace? home)
    {
        XElement first = WaypointsIn(line).First();
        switch (Text(line, "executeHeightMode") ?? Text(line, "heightMode"))
        {
            case null or "relativeToStartPoint":
                return (MissionItem.Relative, 0);
            case "aboveGroundLevel" or "realTimeFollowSurface":
                return (MissionItem.AboveTerrain, 0);
            case "WGS84" when home is { Height: not (0 or double.NaN) and var ground }:
                return (MissionItem.Relative, ground);
            case "EGM96" when home?.Height + Number(first, "height") - Number(first, "ellipsoidHeight")
                is double ground and not double.NaN:
                return (MissionItem.Relative, ground);
            case "WGS84" when PlannedHeight() is { } planned:
                file.Note(Invariant($"put the ground {planned:0.#} m below the first waypoint, as in its template"));
                return (MissionItem.Relative, HeightOf(WaypointsIn(root).First(), null) - planned);
            case "WGS84" or "EGM96":
                if (template == root)
                {
                    file.Note("the whole KMZ may have the launch point and its altitude");
                }

                return (MissionItem.Global, 0);
            case var other:
                throw file.Error(
                    line, $"the height mode {InstanceText.Quoted(other)}",
                    "relativeToStartPoint, WGS84, EGM96, aboveGroundLevel or realTimeFollowSurface");
        }
    }

    /// <summary>The first height above the ground in the template, m; null if it has only altitudes.</summary>
    private double? PlannedHeight() =>
        Text(template, "heightMode") is "relativeToStartPoint" or "aboveGroundLevel" && IsIn(template)
            ? HeightOf(WaypointsIn(template).First(), Number(template, "globalHeight"))
            : Number(template, "surfaceRelativeHeight") ?? Number(template, "globalShootHeight");

    private MissionItem[] Approach(MissionItem first) =>
    [
        .. Number(root, "takeOffSecurityHeight") is > 0 and var safe ? [first.Climb(safe)] : (MissionItem[])[],
        .. Text(root, "flyToWaylineMode") == "pointToPoint"
            ? (MissionItem[])[]
            : [first.Climb(first.Parameters[6]) with { Frame = first.Frame }],
        first with { Command = MavCommand.Takeoff, OnlyClimbs = true },
    ];

    private void Finish(MissionItem first, MissionItem last)
    {
        string? action = Text(root, "finishAction");
        if (action == "goHome" && Number(root, "globalRTHHeight") is > 0 and var height)
        {
            file.Note(Invariant($"returns at its globalRTHHeight of {height} m, unless it is higher"));
            _items.Add(last.Climb(height));
        }

        if (action is not ("goHome" or "autoLand" or "gotoFirstWaypoint" or "noAction"))
        {
            file.Note("has no known finishAction: the drone returns and lands");
        }

        _items.AddRange(action switch
        {
            "noAction" => [],
            "gotoFirstWaypoint" => [first with { Parameters = [0, .. first.Parameters.Skip(1)] }],
            _ => [last.Then(action == "autoLand" ? MavCommand.Land : MavCommand.ReturnToLaunch)],
        });
    }

    private GeoPoint PointOf(XElement mark) => PlacesOf(file, mark, null) is [var place, ..]
        ? place.Point
        : throw file.Error(mark, "no coordinates", "longitude,latitude such as 8.54,47.39");

    private double HeightOf(XElement mark, double? global) => Number(mark, "executeHeight")
        ?? (Child(mark, "useGlobalHeight") == "1" ? global : null) ?? Number(mark, "height") ?? global
        ?? throw file.Error(mark, "no height", "wpml:executeHeight or wpml:height");

    private double? Number(XElement part, string name) =>
        Inside(part, name).FirstOrDefault() is { Value: not "" } element ? Number(element) : null;

    private double Number(XElement element) => FlightImportFile.NumberIn(element.Value)
        ?? throw file.Error(element, InstanceText.Quoted(element.Value), "a number such as 12.5");
}
