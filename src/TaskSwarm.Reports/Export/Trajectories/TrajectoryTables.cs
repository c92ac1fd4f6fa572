using TaskSwarm.Kernel.World;
using static System.FormattableString;

namespace TaskSwarm.Reports.Export.Trajectories;

/// <summary>Writes the trajectory of one agent as the CSV files of other programs.</summary>
internal static class TrajectoryTables
{
    private const int Coefficients = 8;

    /// <summary>Skybrush's table: milliseconds, metres, and the light from 0 to 255.</summary>
    public static void WriteSkybrush(TrajectorySet set, FlightPath agent, Stream stream) => Write(
        stream, "Time [msec],x [m],y [m],z [m],Red,Green,Blue",
        set.PointsOf(agent).Select(p => Invariant($"{p.Millis},{Cells(p.Body.Position)},{Colour(p.Rgb)}")));

    /// <summary>PX4's <c>vehicle_local_position</c> as <c>ulog2csv</c> writes it: microseconds, and north, east, down.
    /// The light follows in columns of its own.</summary>
    public static void WriteUlog(TrajectorySet set, FlightPath agent, Stream stream)
    {
        static string Down(Vec3 v) => Cells(new Vec3(v.Y, v.X, -v.Z));
        string reference = set.Map is { } map
            ? Invariant($"{map.Origin.Latitude},{map.Origin.Longitude},{map.Altitude ?? 0}")
            : "nan,nan,nan";
        Write(
            stream, "timestamp,x,y,z,vx,vy,vz,ref_lat,ref_lon,ref_alt,xy_valid,z_valid,red,green,blue",
            set.PointsOf(agent).Select(p => Invariant(
                $"{p.Millis * 1000},{Down(p.Body.Position)},{Down(p.Body.Velocity)},{reference},1,1,{Colour(p.Rgb)}")));
    }

    /// <summary>Crazyswarm's polynomials of degree 7: a cubic from each point to the next, and a yaw of zero.</summary>
    public static void WriteCrazyswarm(TrajectorySet set, FlightPath agent, Stream stream)
    {
        string[] axes = ["x", "y", "z", "yaw"];
        IEnumerable<TrajectoryPoint> points = set.PointsOf(agent);
        Write(
            stream,
            "duration," + string.Join(
                ',', axes.SelectMany(axis => Enumerable.Range(0, Coefficients).Select(k => Invariant($"{axis}^{k}")))),
            points.Zip(points.Skip(1), (from, to) =>
            {
                double span = (to.Millis - from.Millis) / 1000.0;
                (Vec3 square, Vec3 cube) = FlightPath.Hermite(from.Body, to.Body, span);
                Vec3[] terms = [from.Body.Position, from.Body.Velocity, square, cube, .. new Vec3[Coefficients - 4]];
                IEnumerable<double> row =
                    [span, .. terms.Select(t => t.X), .. terms.Select(t => t.Y), .. terms.Select(t => t.Z)];
                return string.Join(',', row.Concat(new double[Coefficients]).Select(n => Invariant($"{n + 0.0:G9}")));
            }));
    }

    private static void Write(Stream stream, string header, IEnumerable<string> rows)
    {
        using var writer = new StreamWriter(stream, leaveOpen: true) { NewLine = "\n" };
        foreach (string row in rows.Prepend(header))
        {
            writer.WriteLine(row);
        }
    }

    private static string Cells(Vec3 v) => $"{Cell(v.X)},{Cell(v.Y)},{Cell(v.Z)}";

    private static string Cell(double metres) => Invariant($"{Math.Round(metres, 4) + 0.0:0.####}");

    private static string Colour(int rgb) => Invariant($"{rgb >> 16},{(rgb >> 8) & 0xFF},{rgb & 0xFF}");
}
