using TaskSwarm.FormationFlight.Physics;
using TaskSwarm.Kernel.World;
using TaskSwarm.Scenarios.Import;
using static System.FormattableString;

namespace TaskSwarm.FormationFlight.Import.Maps;

/// <summary>What a mission or map holds, in metres east, north and up. A height that the file lacks is NaN.</summary>
internal sealed record FlightMap
{
    /// <summary>The limit on the numbers in a file, estimated from its commas: a million places with their heights.
    /// </summary>
    private const int MaxNumbers = 3_000_000;

    /// <summary>Where the flight takes off; null if the file does not say.</summary>
    public Vec3? Home { get; init; }

    /// <summary>The height of an exported plan's home in its scenario, m. All other heights count from home.</summary>
    public double HomeHeight { get; init; }

    /// <summary>The paths, in the order in which they are flown.</summary>
    public IReadOnlyList<MapRoute> Routes { get; init; } = [];

    public IReadOnlyList<MapZone> Zones { get; init; } = [];

    public IReadOnlyList<MapPoint> Points { get; init; } = [];

    /// <summary>The points of the ground that a mission states, in its order.</summary>
    public IReadOnlyList<Vec3> Ground { get; init; } = [];

    /// <summary>The rally points of a mission.</summary>
    public IReadOnlyList<Vec3> Rally { get; init; } = [];

    /// <summary>A ceiling that belongs to no polygon, as in an exported plan; null if there is none.</summary>
    public double? Ceiling { get; init; }

    /// <summary>Whether the file has metres, not degrees.</summary>
    public bool IsInMetres { get; init; }

    /// <summary>Reads a file of any format that has places; its content decides which it is.</summary>
    public static FlightMap Read(FlightImportFile file, MapCoordinateConverter site)
    {
        // Other binary files go to the table reader, which reads workbooks and names any other format in its error.
        if (FileFormat.OfBinary(file.Bytes) is not null && !FlightImportFile.EndsIn(file.Name, ".kmz", ".zip"))
        {
            return PlaceTableReader.Read(file, site);
        }

        if (file.IsZip)
        {
            FlightImportFile[] maps = [.. file.Unzip(".wpml").Take(1), .. file.Unzip(".kml").Take(1)];
            if (maps is [var first, ..])
            {
                return KmlFile.Read(first, site, maps.ElementAtOrDefault(1));
            }

            if (file.Unzip(_ => true, FlightImportFile.MaxBytes) is [var only]
                && (!only.IsZip || TableFile.IsWorkbook(only.Name)))
            {
                return Read(only, site);
            }

            throw file.Error(
                0, "file", FileFormat.OfBinary(file.Bytes)?.Name ?? "an archive without a .kml",
                "a KMZ file, or one file", "a show is drones.paths");
        }

        return file.Initial switch
        {
            '<' or '{' when file.Text.AsSpan().Count(',') > MaxNumbers => throw file.Error(
                0, "file", "more numbers", Invariant($"at most {MaxNumbers}"), "simplify the map, or save a part"),
            '<' => KmlFile.Read(file, site),
            '{' when file.Json is var root => root["type"].Exists
                ? GeoJsonFile.Read(file, root, site)
                : QGroundControlPlanFile.Read(file, root, site),
            _ when WaypointsFile.Begins(file.Text) => WaypointsFile.Read(file, site),
            _ when FileFormat.Litchi.Matches(file.Text) => LitchiFile.Read(file, site),
            _ => PlaceTableReader.Read(file, site),
        };
    }

    public FlightMap Named(string name) => this with
    {
        Routes = [.. Routes.Where(route => route.Name == name)],
        Zones = [.. Zones.Where(zone => zone.Name == name)],
        Points = [.. Points.Where(point => point.Name == name)],
    };

    /// <summary>The names of all paths, polygons and points, for messages.</summary>
    public IEnumerable<string> Names => Routes.Select(r => r.Name).Concat(Zones.Select(z => z.Name))
        .Concat(Points.Select(p => p.Name)).Where(name => name.Length > 0).Distinct();

    /// <summary>The places that are flown to, in order: those of the paths, or else the points.</summary>
    public IReadOnlyList<Vec3> Waypoints => [.. Stops.Select(stop => stop.At)];

    /// <summary>The commands for a flight through all <see cref="Waypoints"/> without waits and landings. Those that
    /// follow a wait or a landing are due at its waypoint.</summary>
    public IEnumerable<MapCommand> CommandsAtWaypoints()
    {
        int before = 0;
        foreach (MapRoute route in Routes)
        {
            foreach (MapCommand command in route.Commands)
            {
                yield return command with { Waypoint = before + command.Waypoint, After = 0 };
            }

            before += route.Stops.Count;
            foreach (MapCommand command in route.AfterLanding)
            {
                yield return command with { Waypoint = before };
            }
        }
    }

    public IEnumerable<MapWaypoint> Stops =>
        Routes.Count > 0 ? Routes.SelectMany(route => route.Stops) : Points.Select(point => new MapWaypoint(point.At));
}

/// <summary>A waypoint, with the speed on the way to it (m/s) and its item number in the mission, if the file has
/// these.</summary>
internal readonly record struct MapWaypoint(Vec3 At, double? Speed = null, int? Item = null)
{
    /// <summary>The speed of PX4's missions unless they set another, m/s.</summary>
    public const double UsualSpeed = 5;

    /// <summary>Whether the file demands that the vehicle comes to rest there.</summary>
    public bool MustStop { get; init; }

    /// <summary>The speed to fly, m/s: the given or the usual speed, clamped to the range that a leg allows.</summary>
    public double Flown => Math.Clamp(Speed ?? UsualSpeed, 0.01, 100);
}

/// <summary>A part of a flight up to a wait or a landing. Its name may be empty.</summary>
internal sealed record MapRoute(string Name, IReadOnlyList<MapWaypoint> Stops)
{
    /// <summary>Time on the ground before the route, s.</summary>
    public double Delay { get; init; }

    /// <summary>Time at the last waypoint, s.</summary>
    public double Hold { get; init; }

    /// <summary>What follows the last waypoint.</summary>
    public RouteEnd End { get; init; }

    /// <summary>The commands up to its landing, in order.</summary>
    public IReadOnlyList<MapCommand> Commands { get; init; } = [];

    /// <summary>The commands on the ground after its landing.</summary>
    public IReadOnlyList<MapCommand> AfterLanding { get; init; } = [];
}

internal enum RouteEnd
{
    /// <summary>The drone flies on to the next route.</summary>
    FlyOn,

    /// <summary>The drone lands below the last waypoint.</summary>
    LandHere,

    /// <summary>The return to the launch point, and a landing there.</summary>
    LandHome,
}

/// <summary>A single place with its name, which may be empty.</summary>
internal readonly record struct MapPoint(string Name, Vec3 At);

internal enum ZoneRole
{
    /// <summary>The file does not say whether drones stay inside or outside.</summary>
    Area,

    /// <summary>Drones stay inside.</summary>
    Inclusion,

    /// <summary>Drones stay outside.</summary>
    Exclusion,
}

/// <summary>A polygon on the ground, in metres: at least three corners, of which the first is not repeated. It may
/// have no name and no ceiling.</summary>
internal sealed record MapZone(string Name, ZoneRole Role, IReadOnlyList<Vec3> Corners, double? Ceiling = null)
{
    private const int CircleCorners = 32;

    /// <summary>Whether it is an inner ring of another polygon.</summary>
    public bool IsHole { get; init; }

    /// <summary>Its area by the shoelace formula, m^2; negative if the corners run clockwise.</summary>
    public double SignedArea => Polygon.Sides(Corners).Sum(side => side.From.Cross(side.To).Z) / 2;

    /// <summary>A circle as a polygon that errs on the safe side: within an inclusion, around an exclusion.</summary>
    public static MapZone Circle(ZoneRole role, Vec3 centre, double radius) => new(
        "", role,
        role == ZoneRole.Exclusion
            ? [.. Polygon.Circumscribed(centre, radius, CircleCorners)]
            : [.. Polygon.Inscribed(centre, radius, CircleCorners)]);

    /// <summary>The corners of a ring on the ground, without repetitions.</summary>
    public static IReadOnlyList<Vec3> CornersOf(IEnumerable<Vec3> ring)
    {
        Vec3[] level = [.. ring.Select(corner => corner with { Z = 0 })];
        return [.. level.Where((corner, i) => i == 0 || (corner != level[i - 1] && corner != level[0]))];
    }

    /// <summary>Whether a place is inside, seen from above.</summary>
    public bool Contains(Vec3 place) => Polygon.Contains(Corners, place);
}
