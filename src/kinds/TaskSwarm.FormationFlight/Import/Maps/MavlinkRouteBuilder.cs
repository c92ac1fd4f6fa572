using TaskSwarm.FormationFlight.Physics;
using TaskSwarm.Kernel.World;
using static System.FormattableString;

namespace TaskSwarm.FormationFlight.Import.Maps;

/// <summary>Follows the items of a MAVLink mission as a multicopter's autopilot would, and notes the routes: a new one
/// begins wherever the vehicle waits or has landed.</summary>
internal sealed class MavlinkRouteBuilder(
    FlightImportFile file, MapCoordinateConverter site, Vec3 home, double? usualSpeed)
{
    private const int MaxSteps = 100_000;
    private const int MaxTurns = 100;
    private const int CornersOfTurn = 16;
    private const double UnlimitedLoiterSeconds = 30;

    /// <summary>To place a payload, the drone hovers at this height, m, for this time, s, after a descent at this
    /// speed, m/s.</summary>
    private const double PlacingHeight = 1, PlacingSeconds = 2, PlacingSpeed = 1.5;

    /// <summary>The values of a speed change's first parameter that select the rate of climb and of descent.</summary>
    private const int OfClimb = 2, OfDescent = 3;

    private readonly Vec3 _home = home;
    private readonly double? _usualSpeed = usualSpeed;
    private readonly List<MapRoute> _routes = [];
    private readonly SortedDictionary<int, int> _jumps = [];
    private List<MapWaypoint> _way = [];
    private List<MapCommand> _commands = [];
    private Vec3 _at = home;
    private double? _speed = usualSpeed;
    private double? _climb;
    private double? _descent;
    private double _delay;
    private bool _isFlying;
    private int _item;

    private Vec3[] Ground { get; init; } = [];

    private GroundHeightInterpolator Profile => field ??= new GroundHeightInterpolator([_home, .. Ground]);

    /// <summary>The flight and the fence of a mission.</summary>
    /// <param name="file">Its file.</param>
    /// <param name="site">Gets the mission's origin.</param>
    /// <param name="home">The launch point; null to take the first place.</param>
    /// <param name="items">The items in order.</param>
    /// <param name="speed">The speed until an item changes it, m/s.</param>
    public static FlightMap Read(
        FlightImportFile file, MapCoordinateConverter site, GeoPlace? home, IReadOnlyList<MissionItem> items,
        double? speed)
    {
        MissionItem[] placed = [.. items.Where(item => item.HasDegrees)];
        if (home is null && placed.Where(item => !item.IsFence).MinBy(item => item.Parameters[6] < 0) is { } first)
        {
            file.Note("has no launch point: the drone takes off below its first waypoint above the ground");
            home = new GeoPlace(first.Place.Point);
        }

        if (home is { Height: 0 or double.NaN } unset && GroundAt(unset, placed) is { } altitude)
        {
            file.Note(Invariant($"its launch point has no altitude: took the nearest terrain's, {altitude:0.#} m"));
            home = unset with { Height = altitude };
        }

        site.Anchor(home, [.. placed.Select(item => item.IsFence ? new GeoPlace(item.Place.Point) : item.Place)]);
        var map = new FlightMap { Zones = [.. ZonesOf([.. placed.Where(item => item.IsFence)], site)] };
        if (home is null)
        {
            return map;
        }

        Vec3[] ground =
        [
            .. placed.Where(item => item.Clearance is not null)
                .Select(item => site.ToMetres(item.Place) - (VectorMath.Up * item.Clearance!.Value))
                .Where(point => !double.IsNaN(point.Z)),
        ];
        var flight =
            new MavlinkRouteBuilder(file, site, site.ToMetres(home.Value) with { Z = 0 }, speed) { Ground = ground };
        flight.Follow([.. items.Where(item => !item.IsFence && item.Command != MissionItem.RallyPoint)]);
        Vec3[] rally =
            [.. items.Where(item => item.Command == MissionItem.RallyPoint).Select(at => site.ToMetres(at.FixedPlace))];
        return map with { Home = flight._home, Routes = flight._routes, Ground = ground, Rally = rally };
    }

    /// <summary>The altitude of the known terrain nearest to a launch point, m; null if the items give none. Ground
    /// stations write 0 for an unknown altitude, but the 0 is believed, and null returned, if a slope of at most 45°
    /// leads from it to that terrain.</summary>
    private static double? GroundAt(GeoPlace home, MissionItem[] items)
    {
        const double TerrainError = 10;
        var plane = new MapProjection(home.Point);
        double Distance(MissionItem item) => plane.ToPlane(item.Place.Point).Length;
        if (items.Where(item => item is { Clearance: not null, Frame: MissionItem.Global }).MinBy(Distance)
            is not { } nearest)
        {
            return null;
        }

        double altitude = nearest.Place.Height - nearest.Clearance!.Value;
        return home.Height == 0 && Math.Abs(altitude) <= Distance(nearest) + TerrainError ? null : altitude;
    }

    private static IEnumerable<MapZone> ZonesOf(MissionItem[] items, MapCoordinateConverter site)
    {
        for (int i = 0; i < items.Length;)
        {
            MissionItem item = items[i];
            ZoneRole role = item.Command is MavCommand.InclusionVertex or MavCommand.InclusionCircle
                ? ZoneRole.Inclusion
                : ZoneRole.Exclusion;
            double size = item.Parameters[0];
            if (item.Command is MavCommand.InclusionCircle or MavCommand.ExclusionCircle)
            {
                yield return size is > 0 and <= 1e5
                    ? MapZone.Circle(role, site.ToMetres(item.Place) with { Z = 0 }, size)
                    : throw item.Error("a circle with a radius above 0 and up to 100 km");
                i++;
                continue;
            }

            IReadOnlyList<Vec3> corners = size >= 3 && size <= items.Length - i
                ? MapZone.CornersOf(items.Skip(i).Take((int)size).Select(vertex => site.ToMetres(vertex.Place)))
                : [];
            yield return corners.Count >= 3
                ? new MapZone("", role, corners)
                : throw item.Error("a polygon of at least 3 vertices, all of which follow");
            i += (int)size;
        }
    }

    private void Follow(MissionItem[] items)
    {
        int steps = 0;
        for (int i = 0; i < items.Length; i = Next(items, i))
        {
            if (++steps > MaxSteps)
            {
                throw items[i].Error(Invariant($"a mission of at most {MaxSteps} steps, with its repetitions"));
            }

            _item = items[i].Number >= 0 ? items[i].Number : _item + 1;
            Do(items[i]);
        }

        EndRoute(0, RouteEnd.FlyOn);
        int[] others =
            [.. items.Where(item => !Enum.IsDefined(item.Command) && !item.IsKept).Select(item => (int)item.Command)];
        if (others.Length > 0)
        {
            string numbers = string.Join(", ", others.Distinct().Order());
            file.Note($"left out commands that would change the flight: MAV_CMD {numbers}");
        }

        if (items.Any(item => item.HasPlace && item.FollowsTerrain))
        {
            file.Note(Ground is []
                ? "the terrain is taken to be flat"
                : "where an item gives no terrain altitude, its height is measured from the launch point");
        }

        foreach (string sentence in items.Select(SimplificationOf).OfType<string>())
        {
            file.Note(sentence);
        }
    }

    private static string? SimplificationOf(MissionItem item) => (item.Command, item.Parameters) switch
    {
        (MavCommand.SplineWaypoint or MavCommand.ArcWaypoint, _) => "splines and arcs are flown as straight lines",
        (MavCommand.Jump, [_, < 0, ..]) => "an endless loop is flown once",
        (MavCommand.Delay, [< 0, ..]) => "left out a wait for a time of the day",
        (MavCommand.ChangeSpeed, [_, not (> 0 or MissionItem.UsualSpeed), ..]) =>
            "left out a change of speed that gives no speed in its second parameter",
        (MavCommand.ChangeSpeed, [OfDescent, ..]) => "the descent speed applies between waypoints, not to landings",
        (MavCommand.PlacePayload, _) =>
            Invariant($"the drone carries a payload at its present height and releases it at {PlacingHeight} m")
            + "; its mass does not change",
        (MavCommand.LoiterUnlimited, _) => Invariant($"a loiter without end lasts {UnlimitedLoiterSeconds} s"),
        _ => null,
    };

    private int Next(MissionItem[] items, int i)
    {
        MissionItem item = items[i];
        if (item.Command != MavCommand.Jump || _jumps.GetValueOrDefault(i) >= item.Parameters[1])
        {
            return i + 1;
        }

        _jumps[i] = _jumps.GetValueOrDefault(i) + 1;
        int target = Array.FindIndex(items, other => other.Number == item.Parameters[0]);
        return target >= 0 ? target : throw item.Error("a jump to an item of the mission");
    }

    private void Do(MissionItem item)
    {
        double first = item.Parameters[0];
        switch (item.Command)
        {
            case MavCommand.Waypoint or MavCommand.SplineWaypoint or MavCommand.LoiterTime
                or MavCommand.LoiterUnlimited:
                FlyTo(PlaceOf(item));
                if (_way.Count > 0 && (item.MustStop || item.Command == MavCommand.LoiterTime))
                {
                    _way[^1] = _way[^1] with { MustStop = true };
                }

                Wait(item.Command == MavCommand.LoiterUnlimited ? UnlimitedLoiterSeconds : first);
                break;
            case MavCommand.Takeoff or MavCommand.VtolTakeoff or MavCommand.LoiterToAltitude or MavCommand.ArcWaypoint:
                FlyTo(PlaceOf(item));
                break;
            case MavCommand.PlacePayload:
                PlacePayload(PlaceOf(item) with { Z = Height }, first > 0 ? first : double.PositiveInfinity);
                break;
            case MavCommand.LoiterTurns:
                Circle(PlaceOf(item), Math.Abs(first), item.Parameters[2]);
                break;
            case MavCommand.Delay:
                Wait(first);
                break;
            case MavCommand.Land or MavCommand.VtolLand when _isFlying:
                FlyTo(PlaceOf(item) with { Z = _at.Z });
                EndRoute(0, RouteEnd.LandHere);
                _isFlying = false;
                break;
            case MavCommand.ReturnToLaunch when _isFlying:
                file.Note("the plan has no speed for the way home, which is flown at 80 % of the top speed");
                EndRoute(0, RouteEnd.LandHome);
                _at = _home;
                _isFlying = false;
                break;
            case MavCommand.ChangeSpeed when item.Parameters[1] is > 0 or MissionItem.UsualSpeed:
                ChangeSpeed(first, item.Parameters[1] > 0 ? item.Parameters[1] : null);
                break;
            case var _ when item.IsKept:
                Keep(new MapCommand(item, item.PointsAtPlace ? site.ToMetres(item.FixedPlace) : null));
                break;
        }
    }

    private void Keep(MapCommand command)
    {
        if (_way.Count > 0 || _routes is not [.., var last])
        {
            _commands.Add(command with { Waypoint = _way.Count });
        }
        else if (_isFlying)
        {
            command = command with { Waypoint = last.Stops.Count, After = last.Hold };
            _routes[^1] = last with { Commands = [.. last.Commands, command] };
        }
        else
        {
            _routes[^1] = last with { AfterLanding = [.. last.AfterLanding, command] };
        }
    }

    /// <summary>The default height for an item without one, m.</summary>
    private double Height => _isFlying ? _at.Z : MapCoordinateConverter.UsualHeight;

    private Vec3 PlaceOf(MissionItem item)
    {
        GeoPlace place = item.HasDegrees ? item.Place : item.Place with { Point = site.Map!.Origin };
        Vec3 at = site.ToMetres(place);
        bool keepsHeight = double.IsNaN(at.Z) || (item.OnlyClimbs && at.Z < (_isFlying ? _at.Z : 0));
        if (!_isFlying && at.Z is not > 0)
        {
            file.Note(Invariant($"has no height for the take-off: took {MapCoordinateConverter.UsualHeight} m"));
        }

        return (item.HasDegrees ? at : _at) with { Z = keepsHeight ? Height : at.Z };
    }

    private void ChangeSpeed(double which, double? speed)
    {
        switch (which)
        {
            case OfClimb:
                _climb = speed;
                break;
            case OfDescent:
                _descent = speed;
                break;
            default:
                _speed = speed ?? _usualSpeed;
                break;
        }
    }

    private void FlyTo(Vec3 place)
    {
        // A multicopter takes off straight up. It flies to a route's first place at its own pace.
        if (!_isFlying)
        {
            double ground = Profile.LevelAt(_at);
            Vec3 above = _at with { Z = place.Z > ground ? place.Z : ground + Height };
            _at = _climb is null ? above : _at with { Z = Math.Min(above.Z, ground + PlacingHeight) };
            _way.Add(new MapWaypoint(_at, _speed, _item));
            _isFlying = true;
            FlyTo(above);
        }

        if (_at.DistanceTo(place) > 0.01)
        {
            _way.Add(new MapWaypoint(place, SpeedAlong((place - _at).Normalized()), _item));
            _at = place;
        }
    }

    /// <summary>The highest speed along a unit vector that respects both the horizontal and the vertical speed limit,
    /// m/s.</summary>
    private double? SpeedAlong(Vec3 way) => (way.Z > 0 ? _climb : _descent) is double vertical && way.Z != 0
        ? Math.Min((_speed ?? MapWaypoint.UsualSpeed) / VectorMath.Horizontal(way).Length, vertical / Math.Abs(way.Z))
        : _speed;

    /// <summary>Descends to just above the ground below a place, by at most <paramref name="maxDescent"/> metres,
    /// waits, and climbs back.</summary>
    private void PlacePayload(Vec3 above, double maxDescent)
    {
        FlyTo(above);
        double lowest = Math.Max(Profile.LevelAt(above) + PlacingHeight, above.Z - maxDescent);
        _at = above with { Z = Math.Min(above.Z, lowest) };
        _way.Add(new MapWaypoint(_at, _descent ?? PlacingSpeed, _item));
        Wait(PlacingSeconds);
        FlyTo(above);
    }

    /// <summary>Flies turns about a place, clockwise if the radius (m) is positive.</summary>
    private void Circle(Vec3 centre, double turns, double radius)
    {
        if (radius == 0)
        {
            file.Note("left out turns without a radius");
        }

        if (turns > MaxTurns)
        {
            file.Note(Invariant($"flies at most {MaxTurns} turns of a loiter"));
        }

        Vec3[] ring = [.. Polygon.Inscribed(centre, Math.Abs(radius), CornersOfTurn)];
        int entry = Array.IndexOf(ring, ring.MinBy(_at.DistanceTo));
        for (int i = 0; i <= Math.Min(turns, MaxTurns) * CornersOfTurn; i++)
        {
            FlyTo(ring[(entry + (i * (radius > 0 ? CornersOfTurn - 1 : 1))) % CornersOfTurn]);
        }
    }

    private void Wait(double seconds)
    {
        _delay += _isFlying ? 0 : Math.Max(0, seconds);
        if (seconds > 0 && _isFlying)
        {
            EndRoute(seconds, RouteEnd.FlyOn);
        }
    }

    private void EndRoute(double hold, RouteEnd end)
    {
        if (_way.Count > 0)
        {
            _routes.Add(new MapRoute("", _way) { Delay = _delay, Hold = hold, End = end, Commands = _commands });
            _way = [];
            _commands = [];
            _delay = 0;
        }
        else if (_routes is [.., { End: RouteEnd.FlyOn } last])
        {
            _routes[^1] = last with { Hold = last.Hold + hold, End = end };
        }
    }
}
