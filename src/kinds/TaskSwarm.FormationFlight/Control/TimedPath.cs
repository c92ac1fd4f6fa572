using TaskSwarm.FormationFlight.Missions;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.FormationFlight.Control;

/// <summary>Where a drone of a show is to be at an instant.</summary>
/// <param name="Seconds">Time since the start of the run.</param>
/// <param name="Position">East, north and height, m.</param>
/// <param name="Light">Colour of its light as 0xRRGGBB; 0 is dark.</param>
internal readonly record struct PathPoint(double Seconds, Vec3 Position, int Light);

/// <summary>The flight of one drone of a show: straight lines between points. The drone is at the first point before
/// its time, and at the last one after.</summary>
/// <param name="Name">What the show's files call the drone.</param>
/// <param name="Points">At least one, by strictly ascending time.</param>
internal sealed record TimedPath(string Name, IReadOnlyList<PathPoint> Points)
{
    /// <summary>The commands of the plan that the path was made from, each with its time since the start.</summary>
    public IReadOnlyList<CommandSection> Commands { get; init; } = [];

    /// <summary>The rally points of that plan, m.</summary>
    public IReadOnlyList<Vec3> Rally { get; init; } = [];

    /// <summary>The geofence of that plan, unless the scenario has it for all drones.</summary>
    public IReadOnlyList<SceneArea> OwnFence { get; init; } = [];

    /// <summary>Time of the last point, s.</summary>
    public double End => Points[^1].Seconds;

    /// <summary>Position at a time, m.</summary>
    public Vec3 PositionAt(double seconds)
    {
        int at = IndexAt(seconds);
        PathPoint from = Points[at];
        if (at == Points.Count - 1 || seconds <= from.Seconds)
        {
            return from.Position;
        }

        PathPoint to = Points[at + 1];
        double share = (seconds - from.Seconds) / (to.Seconds - from.Seconds);
        return from.Position + ((to.Position - from.Position) * share);
    }

    /// <summary>The light's colour at a time, which is that of the latest point until then, 0xRRGGBB.</summary>
    public int LightAt(double seconds) => Points[IndexAt(seconds)].Light;

    private int IndexAt(double seconds) => Sorted.LastUpTo(Points, seconds, static point => point.Seconds);
}

internal static class Sorted
{
    /// <summary>Index of the last item whose key is at most <paramref name="value"/>; 0 if there is none.</summary>
    public static int LastUpTo<T>(IReadOnlyList<T> ascending, double value, Func<T, double> key)
    {
        int low = 0;
        int high = ascending.Count - 1;
        while (low < high)
        {
            int middle = (low + high + 1) / 2;
            (low, high) = key(ascending[middle]) <= value ? (middle, high) : (low, middle - 1);
        }

        return low;
    }
}
