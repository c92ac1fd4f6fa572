namespace TaskSwarm.FormationFlight.Import.Maps;

/// <summary>Follows the items of a MAVLink mission as a multicopter's autopilot would, and notes the routes: a new one
/// begins wherever the speed changes, the vehicle waits, or it has landed.</summary>
internal sealed class MissionRoutes
{
    private const int MaxSteps = 100_000;
    private const int MaxTurns = 100;
    private const int CornersOfTurn = 16;
    private const double UnlimitedLoiterSeconds = 30;

    private readonly FlightFile _file;
    private readonly MapSite _site;
    private readonly Vec3 _home;
    private readonly double? _usualSpeed;
    private readonly List<MapRoute> _routes = [];
    private readonly SortedDictionary<int, int> _jumps = [];
    private List<Vec3> _way = [];
    private Vec3 _at;
    private double? _speed;

    private MissionRoutes(FlightFile file, MapSite site, Vec3 home, double? speed) =>
        (_file, _site, _home, _at, _usualSpeed, _speed) = (file, site, home, home, speed, speed);

    /// <summary>The flight and the fence of a mission. Without a home, it is launched at the first place. The speed,
    /// m/s, holds until an item changes it. The site gets the origin.</summary>
    public static FlightMap Read(
        FlightFile file, MapSite site, GeoPlace? home, IReadOnlyList<MissionItem> items, double? speed)
    {
        MissionItem[] placed = [.. items.Where(item => item.HasDegrees)];
        home ??= placed.FirstOrDefault(item => !item.IsFence) is { } first ? new GeoPlace(first.Place.Point) : null;
        site.Anchor(home, [.. placed.Select(item => item.IsFence ? new GeoPlace(item.Place.Point) : item.Place)]);
        var map = new FlightMap { Zones = [.. ZonesOf([.. placed.Where(item => item.IsFence)], site)] };
        if (home is null)
        {
            return map;
        }

        var flight = new MissionRoutes(file, site, site.ToMetres(home.Value) with { Z = 0 }, speed);
        flight.Follow([.. items.Where(item => !item.IsFence)]);
        return map with { Home = flight._home, Routes = flight._routes };
    }

    private static IEnumerable<MapZone> ZonesOf(MissionItem[] items, MapSite site)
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

            Do(items[i]);
        }

        EndRoute(0, RouteEnd.FlyOn);
        string[] others = [.. items.Where(item => !Enum.IsDefined(item.Command))
            .Select(item => (int)item.Command).Distinct().Order().Select(number => Invariant($"{number}"))];
        NoteIf(others.Length > 0, $"left out commands that move no drone: MAV_CMD {string.Join(", ", others)}");
        NoteIf(items.Any(item => item.HasPlace && item.FollowsTerrain), "the terrain is taken to be flat");
        NoteIf(
            items.Any(item => item.Command is MavCommand.SplineWaypoint or MavCommand.ArcWaypoint),
            "splines and arcs are flown as straight lines");
        NoteIf(
            items.Any(item => item is { Command: MavCommand.Jump, Parameters: [_, < 0, ..] }),
            "an endless loop is flown once");
        NoteIf(
            items.Any(item => item is { Command: MavCommand.Delay, Parameters: [< 0, ..] }),
            "left out a wait for a time of the day");
        NoteIf(
            items.Any(item => item is { Command: MavCommand.ChangeSpeed, Parameters: [> 1, ..] }),
            "left out changes of the vertical speed; see drones.maxClimb and maxDescent");
        NoteIf(
            items.Any(item => item.Command == MavCommand.LoiterUnlimited),
            Invariant($"a loiter without end lasts {UnlimitedLoiterSeconds} s"));
    }

    private void NoteIf(bool isSo, string sentence)
    {
        if (isSo)
        {
            _file.Note(sentence);
        }
    }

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
            case MavCommand.Waypoint or MavCommand.SplineWaypoint or MavCommand.LoiterTime:
                FlyTo(PlaceOf(item));
                Wait(first);
                break;
            case MavCommand.Takeoff or MavCommand.VtolTakeoff or MavCommand.LoiterToAltitude or MavCommand.ArcWaypoint:
                FlyTo(PlaceOf(item));
                break;
            case MavCommand.PlacePayload:
                FlyTo(PlaceOf(item) with { Z = Height });
                break;
            case MavCommand.LoiterUnlimited:
                FlyTo(PlaceOf(item));
                Wait(UnlimitedLoiterSeconds);
                break;
            case MavCommand.LoiterTurns:
                Circle(PlaceOf(item), Math.Abs(first), item.Parameters[2]);
                break;
            case MavCommand.Delay when _at.Z > 0:
                Wait(first);
                break;
            case MavCommand.Land or MavCommand.VtolLand when _at.Z > 0:
                FlyTo(PlaceOf(item) with { Z = _at.Z });
                EndRoute(0, RouteEnd.LandHere);
                _at = _at with { Z = 0 };
                break;
            case MavCommand.ReturnToLaunch when _at.Z > 0:
                EndRoute(0, RouteEnd.LandHome);
                _at = _home;
                break;
            case MavCommand.ChangeSpeed when first <= 1 && item.Parameters[1] is var speed and (> 0 or -2):
                // -2 returns to the vehicle's usual speed.
                ChangeSpeed(speed > 0 ? speed : _usualSpeed);
                break;
        }
    }

    /// <summary>The height of an item that has none, m.</summary>
    private double Height => _at.Z > 0 ? _at.Z : MapSite.UsualHeight;

    private Vec3 PlaceOf(MissionItem item)
    {
        GeoPlace place = item.HasDegrees ? item.Place : item.Place with { Point = _site.Map!.Origin };
        Vec3 at = _site.ToMetres(place);
        if (at.Z <= 0 && item.Command is not (MavCommand.Land or MavCommand.VtolLand or MavCommand.PlacePayload))
        {
            throw item.Error(Invariant(
                $"a place above the ground, not {-at.Z:0.#} m below it: the ground is flat, at origin.alt or home"));
        }

        return (item.HasDegrees ? at : _at) with { Z = double.IsNaN(at.Z) ? Height : at.Z };
    }

    private void FlyTo(Vec3 place)
    {
        // A multicopter takes off straight up.
        if (_at.Z <= 0)
        {
            _way.Add(_at = _at with { Z = place.Z });
        }

        if (_at.DistanceTo(place) > 0.01)
        {
            _way.Add(_at = place);
        }
    }

    /// <summary>Flies turns about a place, clockwise if the radius (m) is positive.</summary>
    private void Circle(Vec3 centre, double turns, double radius)
    {
        NoteIf(radius == 0, "left out turns without a radius");
        NoteIf(turns > MaxTurns, Invariant($"flies at most {MaxTurns} turns of a loiter"));
        Vec3[] ring = [.. Polygon.Inscribed(centre, Math.Abs(radius), CornersOfTurn)];
        int entry = Array.IndexOf(ring, ring.MinBy(_at.DistanceTo));
        for (int i = 0; i <= Math.Min(turns, MaxTurns) * CornersOfTurn; i++)
        {
            FlyTo(ring[(entry + (i * (radius > 0 ? CornersOfTurn - 1 : 1))) % CornersOfTurn]);
        }
    }

    private void ChangeSpeed(double? speed)
    {
        if (speed != _speed)
        {
            EndRoute(0, RouteEnd.FlyOn);
            _speed = speed;
        }
    }

    private void Wait(double seconds)
    {
        if (seconds > 0)
        {
            EndRoute(seconds, RouteEnd.FlyOn);
        }
    }

    private void EndRoute(double hold, RouteEnd end)
    {
        if (_way.Count > 0)
        {
            _routes.Add(new MapRoute("", _way) { Speed = _speed, Hold = hold, End = end });
            _way = [];
        }
        else if (_routes is [.., { End: RouteEnd.FlyOn } last])
        {
            _routes[^1] = last with { Hold = last.Hold + hold, End = end };
        }
    }
}
