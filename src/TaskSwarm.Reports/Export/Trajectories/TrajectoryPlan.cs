using System.Text.Json;
using TaskSwarm.Kernel.World;
using TaskSwarm.Reports.Playback;

namespace TaskSwarm.Reports.Export.Trajectories;

/// <summary>Writes the trajectory of one agent as a <c>.plan</c> of QGroundControl, for a multicopter: takeoff,
/// waypoints with their speeds and waits, a landing if it landed, and the fence. A plan that is behind catches up no
/// faster than the greatest speed flown, <paramref name="fastest"/>, m/s. No item lies above the
/// <paramref name="ceiling"/>, m.</summary>
internal sealed class TrajectoryPlan(MapProjection map, double fastest, double? ceiling)
{
    // Numbers of MAVLink's MAV_CMD.
    private const int Waypoint = 16;
    private const int Land = 21;
    private const int Takeoff = 22;
    private const int Delay = 93;
    private const int ChangeSpeed = 178;

    // Numbers of MAV_FRAME.
    private const int NoPlace = 2;
    private const int AboveHome = 3;

    /// <summary>What the lines between waypoints may miss the trajectory by on each axis, m.</summary>
    private const double Tolerance = 0.5;

    /// <summary>Up to this height a drone rises and sinks straight above its pad, m. A lower flight takes off to at
    /// least half of it, as PX4 does by default.</summary>
    private const double SafeHeight = 5;

    /// <summary>A drone that was slower flies at this speed and then waits, m/s.</summary>
    private const double Slowest = 1;

    /// <summary>A shorter time near one place is flight at a high rate of points, s.</summary>
    private const double ShortestWait = 1;

    /// <summary>The speed is kept if the drone then arrives within this time, s.</summary>
    private const double Punctual = 0.1;

    private readonly List<object> _items = [];

    private double _speed;

    // Where and when the items so far end, so that rounded speeds and waits do not add up.
    private Vec3 _at;
    private double _seconds;

    public static void Write(TrajectorySet set, FlightPath agent, Stream stream)
    {
        List<TrajectoryPoint> points = [.. set.PointsOf(agent)];
        var plan = new TrajectoryPlan(set.Map!, points.Max(point => point.Body.Velocity.Length), set.Ceiling);
        int[] rests = [.. Enumerable.Range(0, points.Count).Where(i => IsLanded(points[i]))];
        foreach ((int from, int to) in rests.Prepend(0).Zip(rests.Append(points.Count - 1)))
        {
            plan.Fly(points[from..(to + 1)], keepsAll: set.Request.Rate is not null);
        }

        GeoPoint home = TrajectoryMap.OnEarth(set.Map!, points[0].Body.Position);
        var polygons = set.Fence.Select(area => new
        {
            version = 1,
            inclusion = !area.IsObstacle,
            polygon = area.Corners.Select(corner => TrajectoryMap.OnEarth(set.Map!, corner))
                .Select(point => new[] { point.Latitude, point.Longitude }),
        });

        // The format has no ceiling; ground stations ignore this field, and the import reads it.
        object geoFence = set.Ceiling is double top
            ? new { version = 2, circles = Array.Empty<int>(), polygons, ceiling = top }
            : new { version = 2, circles = Array.Empty<int>(), polygons };
        JsonSerializer.Serialize(
            stream,
            new
            {
                fileType = "Plan",
                version = 1,
                groundStation = "TaskSwarm",
                mission = new
                {
                    version = 2,
                    firmwareType = 0,
                    vehicleType = 2,
                    cruiseSpeed = 15,
                    hoverSpeed = 5,
                    plannedHomePosition = new[] { home.Latitude, home.Longitude, set.Map!.Altitude ?? 0 },
                    items = plan._items,
                },
                geoFence,
                rallyPoints = new { version = 2, points = Array.Empty<int>() },
            },
            PlainJson.Indented);
    }

    /// <summary>A flight into a valley passes the height of its pad too, but not at rest.</summary>
    private static bool IsLanded(TrajectoryPoint point) =>
        Math.Abs(point.Body.Position.Z) < 0.1 && point.Body.Velocity.Length < Slowest;

    /// <summary>Adds the flight between two times on the ground.</summary>
    private void Fly(List<TrajectoryPoint> points, bool keepsAll)
    {
        double top = points.Max(point => Math.Abs(point.Body.Position.Z));
        if (top < Tolerance)
        {
            return;
        }

        Vec3 start = points[0].Body.Position;
        Vec3 end = points[^1].Body.Position;
        bool lands = Math.Abs(end.Z) < Tolerance || (end.Z < 0 && points[^1].Body.Velocity == Vec3.Zero);
        bool IsClear(TrajectoryPoint point, Vec3 pad) => point.Body.Position - pad is var away
            && (away.Z >= Math.Min(SafeHeight, top - Tolerance) || away.Length > 2 * SafeHeight);
        int first = start.Z >= Tolerance ? 0 : Math.Max(0, points.FindIndex(point => IsClear(point, start)));
        int last = Math.Max(first, points.FindLastIndex(point => !lands || IsClear(point, end)));
        if (points[0].Seconds - _seconds >= ShortestWait)
        {
            Add(Delay, NoPlace, [Math.Round(points[0].Seconds - _seconds, 1), -1, -1, -1, 0, 0, 0]);
            _seconds = points[0].Seconds;
        }

        // The climb and the step from there onto the path share the time that the drone took.
        Vec3 entry = points[first].Body.Position;
        double lowest = ceiling < SafeHeight ? Math.Min(top, SafeHeight / 2) : SafeHeight / 2;
        Vec3 above = start with { Z = Math.Max(entry.Z, Math.Clamp(top, lowest, SafeHeight)) };
        _at = start with { Z = 0 };
        double share = above.Z / (above.Z + above.DistanceTo(entry));
        FlyTo(Takeoff, above, double.Lerp(_seconds, points[first].Seconds, share), 0);
        List<TrajectoryPoint> clear = points[first..(last + 1)];
        List<TrajectoryPoint> way = keepsAll ? clear : SwingFilter
            .Corners(clear.ConvertAll(p => (p.Seconds, p.Body.Position)), new Vec3(Tolerance, Tolerance, Tolerance))
            .ConvertAll(i => clear[i]);
        for (int i = 0; i < way.Count; i++)
        {
            TrajectoryPoint to = way[i];
            while (i + 1 < way.Count && way[i + 1].Body.Position.DistanceTo(to.Body.Position) < Tolerance)
            {
                i++;
            }

            FlyTo(Waypoint, to.Body.Position, to.Seconds, way[i].Seconds);
        }

        if (lands)
        {
            Add(Land, 0, end with { Z = end.Z > -Tolerance ? 0 : end.Z });
            _seconds += (_at.Z - end.Z) / Slowest;
        }
    }

    private void FlyTo(int command, Vec3 to, double arrival, double departure)
    {
        const int GroundSpeed = 1;
        double metres = _at.DistanceTo(to);
        double time = arrival - _seconds;
        double speed = Math.Max(Slowest, time > Punctual ? Math.Round(Math.Min(metres / time, fastest), 2) : _speed);
        if (metres >= Tolerance && speed != _speed && Math.Abs((metres / _speed) - time) > Punctual)
        {
            Add(ChangeSpeed, NoPlace, [GroundSpeed, _speed = speed, -1, 0, 0, 0, 0]);
        }

        double reached = Math.Min(_seconds + (metres / _speed), arrival + Punctual);
        double wait = departure - reached >= ShortestWait ? Math.Round(departure - reached, 1) : 0;
        if (metres >= Tolerance || wait > 0)
        {
            Add(command, wait, _at = to);
            _seconds = reached + wait;
        }
    }

    private void Add(int command, double wait, Vec3 at)
    {
        GeoPoint point = TrajectoryMap.OnEarth(map, at);
        double height = Math.Min(Math.Round(at.Z, 2), ceiling ?? double.MaxValue);
        Add(command, AboveHome, [wait, 0, 0, null, point.Latitude, point.Longitude, height]);
    }

    private void Add(int command, int frame, double?[] parameters) => _items.Add(new
    {
        type = "SimpleItem",
        autoContinue = true,
        doJumpId = _items.Count + 1,
        command,
        frame,
        @params = parameters,
    });
}
