using System.Text.Json;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.World;
using TaskSwarm.Reports.Export.Routes;
using static System.FormattableString;

namespace TaskSwarm.Reports.Export.Trajectories;

/// <summary>Writes trajectories as GeoJSON (RFC 7946): a line for each agent, with a time and a light for each of its
/// positions, and one for each target that moves.</summary>
internal static class TrajectoryMap
{
    /// <summary>Decimals of a degree: about a millimetre.</summary>
    private const int DegreeDigits = 8;

    public static void Write(TrajectorySet set, Stream stream, CancellationToken cancellation)
    {
        MapProjection map = set.Map!;
        object LineOf(FlightPath agent)
        {
            cancellation.ThrowIfCancellationRequested();
            IEnumerable<TrajectoryPoint> points = set.PointsOf(agent);
            IEnumerable<double[]> coordinates = points.Select(p => PositionOf(map, p.Body.Position));
            return RouteMap.Feature("LineString", coordinates, new
            {
                name = agent.Name,
                times_s = points.Select(p => p.Seconds),
                lights = points.Select(p => Invariant($"#{p.Rgb:x6}")),
            });
        }

        object WayOf(Mark target)
        {
            double from = set.Request.From.Seconds;
            double until = from + (set.Millis / 1000.0);
            double[] times = [from, .. target.Path.Select(p => p.Seconds).Where(at => at > from && at < until), until];
            IEnumerable<double[]> coordinates = times.Select(at => PositionOf(map, target.PlaceAt(at)));
            return RouteMap.Feature(
                "LineString", coordinates, new { target = target.Name, times_s = times.Select(at => at - from) });
        }

        double[] origin = PositionOf(map, Vec3.Zero)[..(map.Altitude is null ? 2 : 3)];
        IEnumerable<object> features = set.Agents.Select(LineOf).Concat(set.Targets.Select(WayOf));
        JsonSerializer.Serialize(stream, new { type = "FeatureCollection", origin, features });
    }

    /// <summary>The place of a position, to about a millimetre.</summary>
    public static GeoPoint OnEarth(MapProjection map, Vec3 at) => RouteTable.OnEarth(map, at, DegreeDigits);

    /// <summary>Longitude, latitude, and metres above sea level, or above the ground if its altitude is unknown.
    /// </summary>
    private static double[] PositionOf(MapProjection map, Vec3 at)
    {
        GeoPoint point = OnEarth(map, at);
        return [point.Longitude, point.Latitude, Math.Round(at.Z + (map.Altitude ?? 0), 3)];
    }
}
