using System.ComponentModel;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Kernel.World;

/// <summary>How often a moving agent publishes its position. The network measures distances between published
/// positions, so they must be accurate compared with the radio's range.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public static class PlaceUpdates
{
    /// <summary>How many updates an agent publishes while it travels a distance of one radio range.</summary>
    private const int UpdatesPerRange = 20;

    /// <summary>Limits the events on a leg that is many times as long as the range.</summary>
    private const int MaxOnLeg = 500;

    /// <summary>The time between two updates on a leg; above zero.</summary>
    /// <param name="metres">The length of the leg.</param>
    /// <param name="takes">Its duration.</param>
    /// <param name="reach">The shortest range of a radio, m.</param>
    public static SimDuration IntervalOf(double metres, SimDuration takes, double reach) =>
        new(1 + (long)(takes.Micros / Math.Clamp(metres / reach * UpdatesPerRange, 1, MaxOnLeg)));
}
