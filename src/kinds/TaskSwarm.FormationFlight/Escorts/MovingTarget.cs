using TaskSwarm.FormationFlight.Control;
using TaskSwarm.FormationFlight.Import.Shows;
using TaskSwarm.FormationFlight.Physics;
using TaskSwarm.Kernel.World;
using TaskSwarm.Scenarios.Format;
using static System.FormattableString;

namespace TaskSwarm.FormationFlight.Escorts;

/// <summary>A target as it truly moves. Of its path, drones and station may use only the <see cref="Start"/>, and how
/// near it comes to a leg's <c>until</c>. The rest is for sensors, the pre-flight report and the readers of the run.
/// </summary>
/// <param name="Path">Its places over the time of the run.</param>
/// <param name="Range">The distance within which a drone senses it, m.</param>
/// <param name="Noise">The standard deviation of a sighting on each axis, m.</param>
internal sealed record MovingTarget(TimedPath Path, double Range, double Noise)
{
    public string Name => Path.Name;

    public Vec3 Start => Path.Points[0].Position;

    /// <summary>Whether the scenario gives it no way at all.</summary>
    public bool IsFixed => Path.Points.Count == 1;

    public static IReadOnlyList<MovingTarget> AllOf(
        ScenarioReading scenario, IReadOnlyList<TargetSection> sections, Airspace airspace)
    {
        foreach (Located<string> name in sections.Select(target => target.Name)
            .GroupBy(name => name.Value, StringComparer.Ordinal).SelectMany(same => same.Skip(1)))
        {
            scenario.Problem(name.Problem($"\"{name.Value}\", the name of another target", "a unique name"));
        }

        return
        [
            .. from target in sections
               let points = target.Track is { } file ? Recorded(scenario, file, target) : AlongWaypoints(target)
               let path = new TimedPath(target.Name.Value, OnGround(airspace, points))
               select new MovingTarget(path, target.Range, target.Noise),
        ];
    }

    /// <summary>The way with its parts at or below the ground laid onto the ground.</summary>
    private static List<PathPoint> OnGround(Airspace airspace, List<PathPoint> points)
    {
        Terrain terrain = airspace.Terrain;
        if (!terrain.IsStated)
        {
            return points;
        }

        bool IsLow(PathPoint point) => terrain.HeightOf(point.Position) <= 0;
        Vec3 PlaceOf(PathPoint point) => IsLow(point) ? terrain.Below(point.Position) : point.Position;
        IEnumerable<PathPoint> Between(PathPoint from, PathPoint to)
        {
            double Metres(Vec3 place) => VectorMath.Horizontal(place - from.Position).Length;
            double TimeAt(Vec3 place) =>
                from.Seconds + ((to.Seconds - from.Seconds) * Metres(place) / Metres(to.Position));
            IEnumerable<Vec3> bends = IsLow(from) && IsLow(to)
                ? GroundProfile.Corners(airspace, PlaceOf(from), PlaceOf(to), terrain.LevelAt).SkipLast(1)
                : [];
            return [.. bends.Select(bend => new PathPoint(TimeAt(bend), bend, 0)), to with { Position = PlaceOf(to) }];
        }

        return
        [
            points[0] with { Position = PlaceOf(points[0]) },
            .. points.Zip(points.Skip(1), Between).SelectMany(part => part),
        ];
    }

    private static List<PathPoint> AlongWaypoints(TargetSection target)
    {
        List<PathPoint> points = [new PathPoint(target.Release.Seconds, target.At!.Value, Light: 0)];
        foreach (Vec3 waypoint in target.Waypoints)
        {
            double metres = points[^1].Position.DistanceTo(waypoint);
            if (metres >= Course.Shortest)
            {
                points.Add(new PathPoint(points[^1].Seconds + (metres / target.Speed), waypoint, Light: 0));
            }
        }

        return points;
    }

    private static List<PathPoint> Recorded(ScenarioReading scenario, Located<string> file, TargetSection target)
    {
        IReadOnlyList<TimedPath>? paths = ShowFileReader.Read(scenario, file)?.Paths;
        if (paths is { Count: > 1 })
        {
            scenario.Problem(file.Problem(Invariant($"{paths.Count} tracks"), "a file with one track"));
        }

        return paths is [var path]
            ? [.. path.Points.Select(point => point with { Seconds = point.Seconds + target.Release.Seconds })]
            : [default];
    }
}
