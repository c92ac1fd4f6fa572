using System.Text.Json;
using TaskSwarm.Reports.Playback;

namespace TaskSwarm.Reports.Export.Trajectories;

/// <summary>Writes the trajectory of one agent as a <c>.plan</c> of QGroundControl, for a multicopter: takeoff,
/// waypoints with their speeds and waits, and a landing if it landed.</summary>
internal sealed class TrajectoryPlan
{
    // Numbers of MAVLink's MAV_CMD.
    private const int Waypoint = 16;
    private const int Land = 21;
    private const int Takeoff = 22;
    private const int ChangeSpeed = 178;

    /// <summary>What the lines between waypoints may miss the trajectory by on each axis, m.</summary>
    private const double Tolerance = 0.5;

    /// <summary>Below this height a drone is taking off or landing, which its autopilot does by itself, m.</summary>
    private const double Airborne = 0.5;

    /// <summary>A shorter time near one place is flight at a high rate of points, s.</summary>
    private const double ShortestWait = 1;

    /// <summary>A speed that differs from the last by less than this share needs no command.</summary>
    private const double SameSpeed = 0.1;

    private readonly MapProjection _map;
    private readonly List<object> _items = [];
    private double _speed;

    private TrajectoryPlan(MapProjection map) => _map = map;

    public static void Write(TrajectorySet set, FlightPath agent, Stream stream)
    {
        List<TrajectoryPoint> points = [.. set.PointsOf(agent)];
        var plan = new TrajectoryPlan(set.Map!);
        plan.Fly(set.HasOwnRate ? points : Corners(points));
        GeoPoint home = TrajectoryMap.OnEarth(set.Map!, points[0].Body.Position);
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
                geoFence = new { version = 2, circles = Array.Empty<int>(), polygons = Array.Empty<int>() },
                rallyPoints = new { version = 2, points = Array.Empty<int>() },
            },
            PlainJson.Indented);
    }

    /// <summary>The points between which the agent moves in a straight line at one speed, within the tolerance.
    /// </summary>
    private static List<TrajectoryPoint> Corners(List<TrajectoryPoint> points)
    {
        var line = new SwingFilter(new Vec3(Tolerance, Tolerance, Tolerance));
        line.Begin(0, points[0].Body.Position);
        List<TrajectoryPoint> corners = [points[0]];
        for (int i = 1; i < points.Count; i++)
        {
            if (!line.Extend(points[i].Seconds, points[i].Body.Position))
            {
                corners.Add(points[i - 1]);
            }
        }

        return [.. corners, points[^1]];
    }

    private void Fly(List<TrajectoryPoint> points)
    {
        TrajectoryPoint from = points[0];
        bool isFlying = false;
        for (int i = 0; i < points.Count; i++)
        {
            TrajectoryPoint to = points[i];
            Vec3 at = to.Body.Position;
            while (i + 1 < points.Count && points[i + 1].Body.Position.DistanceTo(at) < Tolerance)
            {
                i++;
            }

            TrajectoryPoint left = points[i].Seconds - to.Seconds >= ShortestWait ? points[i] : to;
            double wait = Math.Round(left.Seconds - to.Seconds, 1);
            if (at.Z < Airborne)
            {
                if (isFlying)
                {
                    Add(Land, 0, at with { Z = 0 });
                }
            }
            else
            {
                if (isFlying)
                {
                    SetSpeed(from.Body.Position.DistanceTo(at) / (to.Seconds - from.Seconds));
                }
                else
                {
                    Add(Takeoff, 0, at);
                }

                if (isFlying || wait > 0)
                {
                    Add(Waypoint, wait, at);
                }
            }

            (from, isFlying) = (left, at.Z >= Airborne);
        }
    }

    private void SetSpeed(double speed)
    {
        const int GroundSpeed = 1;
        const int NoPlace = 2;
        speed = Math.Max(0.1, Math.Round(speed, 1));
        if (Math.Abs(speed - _speed) > SameSpeed * _speed)
        {
            Add(ChangeSpeed, NoPlace, [GroundSpeed, _speed = speed, -1, 0, 0, 0, 0]);
        }
    }

    private void Add(int command, double wait, Vec3 at)
    {
        const int AboveHome = 3;
        GeoPoint point = TrajectoryMap.OnEarth(_map, at);
        Add(command, AboveHome, [wait, 0, 0, null, point.Latitude, point.Longitude, Math.Round(at.Z, 2)]);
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
