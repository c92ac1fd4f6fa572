using TaskSwarm.FormationFlight.Control;
using TaskSwarm.FormationFlight.Import.Shows;
using TaskSwarm.Kernel.World;
using TaskSwarm.Scenarios.Format;
using static System.FormattableString;

namespace TaskSwarm.FormationFlight.Escorts;

/// <summary>A target as it truly moves. Of its path, drones and station may use only the <see cref="Start"/>; the rest
/// is for sensors, the pre-flight report and the readers of the run.</summary>
/// <param name="Path">Its places over the time of the run.</param>
/// <param name="Range">The distance within which a drone senses it, m.</param>
/// <param name="Noise">The standard deviation of a sighting on each axis, m.</param>
internal sealed record MovingTarget(TimedPath Path, double Range, double Noise)
{
    public string Name => Path.Name;

    public Vec3 Start => Path.Points[0].Position;

    /// <summary>Whether the scenario gives it no way at all.</summary>
    public bool IsFixed => Path.Points.Count == 1;

    public static IReadOnlyList<MovingTarget> AllOf(ScenarioReading scenario, IReadOnlyList<TargetSection> sections)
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
               select new MovingTarget(new TimedPath(target.Name.Value, points), target.Range, target.Noise),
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
