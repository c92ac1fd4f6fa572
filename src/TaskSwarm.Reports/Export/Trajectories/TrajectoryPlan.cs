using System.Text.Json;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.Reports.Export.Trajectories;

/// <summary>A part of an agent's trajectory as a <c>.plan</c> of QGroundControl, for a multicopter: takeoff, waypoints
/// with their speeds and waits, the mission's commands, a landing if it landed, the fence and the rally points. No
/// waypoint lies above the ceiling. Heights in the file count from its home, where it takes off.</summary>
internal sealed class TrajectoryPlan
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

    private const double Tolerance = PlanWaypoints.Tolerance;
    private const double ShortestWait = PlanWaypoints.ShortestWait;

    /// <summary>The speed until an item sets one, m/s.</summary>
    private const double HoverSpeed = 5;

    /// <summary>Up to this height a drone rises and sinks straight above its pad, m. A lower flight takes off to at
    /// least half of it, as PX4 does by default.</summary>
    private const double SafeHeight = 5;

    /// <summary>A drone that was slower flies at this speed and then waits, m/s.</summary>
    private const double Slowest = 1;

    /// <summary>The speed is kept if the drone then arrives within this time, s.</summary>
    private const double Punctual = 0.1;

    /// <summary>A drone reports a landing within this time, s.</summary>
    private const double ReportSeconds = 2;

    /// <summary>A drone that is nearer to its start is at home, m.</summary>
    private const double PadRadius = 3;

    /// <summary>The least height above or below home that a waypoint has, m. ArduCopter stores centimetres, and takes
    /// 0 to mean the present height.</summary>
    private const double LeastHeight = 0.02;

    private readonly List<object> _items = [];

    /// <summary>The commands that are yet to be added, with their times since the start of the export.</summary>
    private readonly Queue<AutopilotCommand> _commands;
    private readonly TrajectorySet _set;
    private readonly FlightPath _agent;
    private readonly Vec3 _home;
    private readonly double _fastest;

    private double _speed;
    private bool _hasLanded;

    // Where and when the items so far end, so that rounded speeds and waits do not add up.
    private Vec3 _at;
    private double _seconds;

    /// <summary>Makes the plan of some points of an agent; it starts at the time of the first.</summary>
    private TrajectoryPlan(TrajectorySet set, FlightPath agent, List<TrajectoryPoint> points)
    {
        _set = set;
        _agent = agent;
        _home = points[0].Body.Position with { Z = set.Roofs.LevelAt(points[0].Body.Position) };
        _fastest = points.Max(point => point.Body.Velocity.Length);
        _seconds = points[0].Seconds;
        _commands = new Queue<AutopilotCommand>(CommandsDuring(points));
        int[] rests = [.. Enumerable.Range(0, points.Count).Where(i => IsLanded(set, points[i]))];
        foreach ((int from, int to) in rests.Prepend(0).Zip(rests.Append(points.Count - 1)))
        {
            Fly(points[from..(to + 1)]);
        }

        // A plan without a flight stays empty.
        AddCommands(_ => _items.Count > 0);
    }

    public int Items => _items.Count;

    /// <summary>The height of its home in the scenario, m.</summary>
    public double HomeHeight => _home.Z;

    /// <summary>Whether an item was lowered to the ceiling.</summary>
    public bool IsLowered { get; private set; }

    public bool TakesOffAgain { get; private set; }

    /// <summary>Whether a takeoff ends no higher than its home, which is then on a roof.</summary>
    public bool TakesOffBelowHome { get; private set; }

    public bool EndsInTheAir { get; private set; }

    /// <summary>Whether a fault ended its last flight away from where the drone started.</summary>
    public bool EndsAtFault { get; private set; }

    /// <summary>Whether it keeps the time of every point, since the user has asked for a rate.</summary>
    private bool IsTimed => _set.Request.Rate is not null;

    /// <summary>One plan for all that an agent flew.</summary>
    public static TrajectoryPlan Whole(TrajectorySet set, FlightPath agent) =>
        new(set, agent, [.. set.PointsOf(agent)]);

    /// <summary>A plan for each battery with which an agent flew; an empty one if it never did.</summary>
    public static List<TrajectoryPlan> ByBattery(TrajectorySet set, FlightPath agent)
    {
        List<TrajectoryPoint> points = [.. set.PointsOf(agent)];
        List<TrajectoryPlan> plans = [];
        int first = 0;
        foreach (double renewal in agent.Milestones.Renewals.Select(seconds => seconds - set.Request.From.Seconds))
        {
            // The next plan begins with its takeoff, since the pilot starts it.
            int last = points.FindIndex(first, point => point.Seconds > renewal && !IsLanded(set, point)) - 1;
            if (last > first && renewal > 0)
            {
                plans.Add(new TrajectoryPlan(set, agent, points[first..(last + 1)]));
                first = last;
            }
        }

        plans.Add(new TrajectoryPlan(set, agent, points[first..]));
        return [.. plans.Where(plan => plan.Items > 0).DefaultIfEmpty(plans[0])];
    }

    public void Write(Stream stream)
    {
        GeoPoint home = TrajectoryMap.OnEarth(_set.Map!, _home);
        var polygons = _set.Fence.Concat(_agent.OwnFence).Select(area => new
        {
            version = 1,
            inclusion = !area.IsObstacle,
            polygon = area.Corners.Select(corner => TrajectoryMap.OnEarth(_set.Map!, corner))
                .Select(point => new[] { point.Latitude, point.Longitude }),
        });

        // The format has no ceiling and no homeHeight; ground stations ignore these fields, and the import reads them.
        object geoFence = _set.Ceiling is double top
            ? new { version = 2, circles = Array.Empty<int>(), polygons, ceiling = top - _home.Z }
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
                    hoverSpeed = HoverSpeed,
                    plannedHomePosition = new[] { home.Latitude, home.Longitude, (_set.Map!.Altitude ?? 0) + _home.Z },
                    homeHeight = _home.Z,
                    items = _items,
                },
                geoFence,
                rallyPoints = new { version = 2, points = _agent.RallyPoints.Select(CoordinatesOf) },
            },
            PlainJson.Indented);
    }

    /// <summary>A flight into a valley passes the height of its pad too, but not at rest.</summary>
    private static bool IsLanded(TrajectorySet set, TrajectoryPoint point) =>
        Math.Abs(set.Roofs.HeightOf(point.Body.Position)) < 0.1 && point.Body.Velocity.Length < Slowest;

    /// <summary>The commands of a part of the flight. A landing may be reported after the last point of the run.
    /// </summary>
    private IEnumerable<AutopilotCommand> CommandsDuring(List<TrajectoryPoint> points)
    {
        double start = _set.Request.From.Seconds;
        double end = points[^1].Millis < _set.Millis ? points[^1].Seconds : _set.Request.To.Seconds - start;
        return _agent.Commands.Select(command => command with { Seconds = command.Seconds - start })
            .Where(command => command.Seconds >= points[0].Seconds && command.Seconds < end);
    }

    /// <summary>Adds the flight between two times on the ground.</summary>
    private void Fly(List<TrajectoryPoint> points)
    {
        double level = _set.Roofs.LevelAt(points[0].Body.Position);
        double top = points.Max(point => Math.Abs(point.Body.Position.Z - level));
        if (top < Tolerance)
        {
            return;
        }

        Vec3 start = points[0].Body.Position;
        Vec3 end = points[^1].Body.Position;
        bool endsOnLevel = Math.Abs(_set.Roofs.HeightOf(end)) < Tolerance;
        bool lands = endsOnLevel || (end.Z < 0 && points[^1].Body.Velocity == Vec3.Zero)
            || _agent.Milestones.Landings.Any(seconds => _agent.At(seconds).Position.DistanceTo(end) < Tolerance);
        bool IsClear(TrajectoryPoint point, Vec3 pad) => point.Body.Position - pad is var away
            && (away.Z >= Math.Min(SafeHeight, top - Tolerance) || away.Length > 2 * SafeHeight);
        int first = start.Z - level >= Tolerance ? 0 : Math.Max(0, points.FindIndex(point => IsClear(point, start)));
        int last = Math.Max(first, points.FindLastIndex(point => !lands || IsClear(point, end)));
        AddCommands(command => command.Seconds <= points[first].Seconds && PlaceOf(command).Z - level < Tolerance);
        if (points[0].Seconds - _seconds >= ShortestWait)
        {
            Add(Delay, NoPlace, [Math.Round(points[0].Seconds - _seconds, 1), -1, -1, -1, 0, 0, 0]);
            _seconds = points[0].Seconds;
        }

        Vec3 entry = points[first].Body.Position;
        double lowest = _set.Ceiling - level < SafeHeight ? Math.Min(top, SafeHeight / 2) : SafeHeight / 2;
        Vec3 above = start with { Z = Math.Max(entry.Z, level + Math.Clamp(top, lowest, SafeHeight)) };
        double climb = above.Z - level;
        _at = start with { Z = level };
        TakesOffAgain |= _hasLanded;
        TakesOffBelowHome |= above.Z <= _home.Z;
        if (IsTimed)
        {
            // The climb and the step from there onto the path share the time that the drone took.
            double share = climb / (climb + above.DistanceTo(entry));
            FlyOnTime(Takeoff, new PlanWaypoint(above, double.Lerp(_seconds, points[first].Seconds, share), 0));
        }
        else
        {
            Add(Takeoff, 0, above);
            _at = above;
            _seconds += climb / (_speed > 0 ? _speed : HoverSpeed);
        }

        var waypoints = new PlanWaypoints(points[first..(last + 1)]);
        foreach (PlanWaypoint waypoint in IsTimed ? waypoints.All() : waypoints.Needed())
        {
            FlyWithCommands(waypoint);
        }

        AddCommands(command => command.Seconds <= points[^1].Seconds && PlaceOf(command).DistanceTo(end) >= Tolerance);
        EndsInTheAir = !lands;
        EndsAtFault = IsAnyDuring(_agent.Milestones.Faults, points)
            && end.DistanceTo(_agent.At(0).Position) > PadRadius;
        if (lands)
        {
            Add(Land, 0, end with { Z = endsOnLevel ? _set.Roofs.LevelAt(end) : end.Z });
            _seconds += (_at.Z - end.Z) / Slowest;
            _hasLanded = true;
        }
    }

    /// <summary>Whether any of some times of the run, s, belongs to a flight.</summary>
    private bool IsAnyDuring(IEnumerable<double> times, List<TrajectoryPoint> flight) => times
        .Select(seconds => seconds - _set.Request.From.Seconds)
        .Any(seconds => seconds >= flight[0].Seconds && seconds <= flight[^1].Seconds + ReportSeconds);

    /// <summary>Flies to a waypoint. An autopilot carries out a command once it is done with the waypoint before, so
    /// the line and the wait are divided wherever one is due.</summary>
    private void FlyWithCommands(PlanWaypoint waypoint)
    {
        while (_commands.TryPeek(out AutopilotCommand? next) && next.Seconds <= waypoint.Departure)
        {
            double due = next.Seconds;
            Vec3 line = waypoint.At - _at;
            Vec3 place = _at + (line.Normalized() * Math.Max(0, (PlaceOf(next) - _at).Dot(line.Normalized())));
            bool hasArrived = due >= waypoint.Arrival || place.DistanceTo(_at) > line.Length - Tolerance;
            FlyTo(new PlanWaypoint(
                hasArrived ? waypoint.At : place, Math.Min(due, waypoint.Arrival), due, waypoint.Cruise));
            AddCommands(command => command.Seconds <= due);
            waypoint = waypoint with { Arrival = Math.Max(due, waypoint.Arrival) };
        }

        FlyTo(waypoint);
    }

    private void FlyTo(PlanWaypoint waypoint)
    {
        if (waypoint.Cruise is double cruise)
        {
            CruiseTo(waypoint, cruise);
        }
        else
        {
            FlyOnTime(Waypoint, waypoint);
        }
    }

    /// <summary>Where the drone was when a command was due, m.</summary>
    private Vec3 PlaceOf(AutopilotCommand command) => _agent.At(_set.Request.From.Seconds + command.Seconds).Position;

    /// <summary>Adds the next commands, as long as they are due.</summary>
    private void AddCommands(Predicate<AutopilotCommand> isDue)
    {
        while (_commands.TryPeek(out AutopilotCommand? next) && isDue(next))
        {
            _commands.Dequeue();
            if (next.At is Vec3 place)
            {
                IEnumerable<double?> first = next.Parameters.Take(AutopilotCommand.ParametersBeforePlace);
                Add(next.Command, AboveHome, [.. first, .. CoordinatesOf(place)]);
            }
            else
            {
                Add(next.Command, NoPlace, [.. next.Parameters]);
            }
        }
    }

    /// <summary>Latitude, longitude and the height above home, m.</summary>
    private double[] CoordinatesOf(Vec3 place)
    {
        GeoPoint point = TrajectoryMap.OnEarth(_set.Map!, place);
        return [point.Latitude, point.Longitude, Math.Round(place.Z - _home.Z, 2)];
    }

    private void CruiseTo(PlanWaypoint to, double cruise)
    {
        double metres = _at.DistanceTo(to.At);
        double speed = Math.Max(Slowest, Math.Round(cruise, 1));
        double wait = to.Departure - to.Arrival;
        if (metres < Tolerance && wait < ShortestWait)
        {
            return;
        }

        SetSpeed(speed);
        _seconds += metres / speed;
        if (cruise is > 0 and < Slowest)
        {
            wait = Math.Clamp(to.Departure - _seconds, wait, wait + ((metres / cruise) - (metres / speed)));
        }

        wait = wait >= ShortestWait ? Math.Round(wait, 1) : 0;
        Add(Waypoint, wait, to.At);
        _at = to.At;
        _seconds += wait;
    }

    /// <summary>A plan that is behind catches up no faster than the greatest speed flown.</summary>
    private void FlyOnTime(int command, PlanWaypoint waypoint)
    {
        (Vec3 to, double arrival, double departure, _) = waypoint;
        double metres = _at.DistanceTo(to);
        double time = arrival - _seconds;
        double speed = Math.Max(Slowest, time > Punctual ? Math.Round(Math.Min(metres / time, _fastest), 2) : _speed);
        if (metres >= Tolerance && Math.Abs((metres / _speed) - time) > Punctual)
        {
            SetSpeed(speed);
        }

        double reached = Math.Min(_seconds + (metres / _speed), arrival + Punctual);
        double wait = departure - reached >= ShortestWait ? Math.Round(departure - reached, 1) : 0;
        if (metres < Tolerance && wait == 0)
        {
            return;
        }

        // The first parameter of a takeoff is its pitch, so a waypoint at the same place has to do the waiting.
        if (command == Takeoff)
        {
            Add(Takeoff, 0, to);
        }

        if (command == Waypoint || wait > 0)
        {
            Add(Waypoint, wait, to);
        }

        _at = to;
        _seconds = reached + wait;
    }

    private void SetSpeed(double speed)
    {
        const int GroundSpeed = 1;
        if (speed != _speed)
        {
            Add(ChangeSpeed, NoPlace, [GroundSpeed, speed, -1, 0, 0, 0, 0]);
            _speed = speed;
        }
    }

    private void Add(int command, double wait, Vec3 at)
    {
        GeoPoint point = TrajectoryMap.OnEarth(_set.Map!, at);
        double flown = Math.Round(at.Z - _home.Z, 2);
        double highest = (_set.Ceiling ?? double.MaxValue) - _home.Z;
        double height = Math.Min(flown, highest);
        IsLowered |= height < flown;
        if (command != Land && Math.Abs(height) < LeastHeight)
        {
            height = highest < LeastHeight ? -LeastHeight : LeastHeight;
        }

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
