using System.Collections.Immutable;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Traffic.Driving;

/// <summary>A vehicle on the road, as its section knows it.</summary>
internal sealed class Car
{
    /// <summary>What a vehicle that stands in the way is; see <see cref="IsObstacle"/>.</summary>
    private static readonly VehicleType Obstacle =
        new("obstacle", 5, 2.5, 0.001, 1, 1, null, null, new SimDuration(1_000_000), 1, 0, null);

    /// <summary>Its number among the vehicles of the run; -1 for an obstacle.</summary>
    public int Number { get; set; }

    public required VehicleType Type { get; set; }

    /// <summary>Numbers of the roads from the first to the last.</summary>
    public ImmutableArray<int> Route { get; set; } = [];

    /// <summary>Place of the present road in the route; on a path, of the road before it.</summary>
    public int Leg { get; set; }

    /// <summary>Index of its lane or path; -1 outside.</summary>
    public int Place { get; set; } = -1;

    /// <summary>The path that it will take from its lane; -1 on its last road.</summary>
    public int Path { get; set; } = -1;

    /// <summary>The path on which it came to its lane, by the index of the section before; -1 for none.</summary>
    public int CameBy { get; set; } = -1;

    /// <summary>Distance of its front from the start of its lane or path, m.</summary>
    public double Metres { get; set; }

    /// <summary>m/s.</summary>
    public double Speed { get; set; }

    public double SpeedFactor { get; set; } = 1;

    /// <summary>The second in which it entered the crossing; <see cref="int.MaxValue"/> outside.</summary>
    public int EnteredCrossing { get; set; } = int.MaxValue;

    public Car? GivesWayTo { get; set; }

    /// <summary>Where and when its present drive in a straight line began.</summary>
    public DriveStart Since { get; set; }

    /// <summary>Whether it has stopped on its present lane.</summary>
    public bool HasStopped { get; set; }

    public TripLog Log { get; set; }

    /// <summary>State after the present second, computed from that before it of all vehicles.</summary>
    [Transient]
    public NextState Next { get; set; }

    public bool IsObstacle => Number < 0;

    /// <summary>Whether it is in a queue, as CityFlow counts.</summary>
    public bool IsQueued => Speed < 0.1;

    public bool IsStopped => Speed < TripLog.Stopped;

    public static Car Blocking(double metres) => new() { Number = -1, Type = Obstacle, Metres = metres };

    /// <summary>Takes over the state at the end of the present second.</summary>
    public void EndSecond()
    {
        Log = Log.Add(Speed, Next.Speed);
        Metres = Next.Metres;
        Speed = Next.Speed;
        GivesWayTo = Next.GivesWayTo;
    }

    /// <summary>Whether it can still stop before a point, or has passed it.</summary>
    /// <param name="distance">Distance of the point, m; negative behind its front.</param>
    public bool CanYieldAt(double distance) => distance > 0
        ? Type.StoppingDistance(Speed) < distance - RightOfWay.StoppingGap
        : distance < 0 && distance + Type.Length < 0;
}

/// <summary>A vehicle's state at the end of the present second.</summary>
/// <param name="Place">Index of its lane or path; -1 if it has left the map.</param>
/// <param name="Metres">Distance from the start of that, m.</param>
/// <param name="Speed">m/s.</param>
/// <param name="GivesWayTo">The vehicle to which it gives way.</param>
internal readonly record struct NextState(int Place, double Metres, double Speed, Car? GivesWayTo);

/// <summary>The beginning of a drive.</summary>
/// <param name="Metres">Distance from the start of the lane, m.</param>
/// <param name="Second">The second of the run.</param>
internal readonly record struct DriveStart(double Metres, int Second);

/// <summary>What a vehicle went through.</summary>
internal readonly record struct TripLog(int Stops, int StoppedSeconds)
{
    /// <summary>A slower vehicle counts as stopped, m/s: the first one before a red signal creeps up to the
    /// line.</summary>
    public const double Stopped = 1;

    /// <summary>The log after another second.</summary>
    /// <param name="before">The vehicle's speed at the start of the second, m/s.</param>
    /// <param name="after">Its speed at the end, m/s.</param>
    public TripLog Add(double before, double after) => new(
        Stops + (before >= Stopped && after < Stopped ? 1 : 0), StoppedSeconds + (after < Stopped ? 1 : 0));
}
