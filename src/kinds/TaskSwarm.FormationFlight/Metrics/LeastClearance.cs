using System.Runtime.InteropServices;
using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.FormationFlight.Ground;
using TaskSwarm.FormationFlight.Physics;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Metrics;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.FormationFlight.Metrics;

/// <summary>Finds how near the true tracks came to the ground and to obstacles, apart from take-offs and landings.
/// </summary>
internal sealed class LeastClearance(FlightPlan plan)
{
    /// <summary>A drone without a slot that descends vertically faster than this counts as landing, m/s.</summary>
    private const double Sinking = 0.2;

    private readonly Dictionary<int, HeightTrend> _trends = [];

    /// <summary>
    /// The point that each drone is visiting. The descent to it looks like a landing, so its height counts separately.
    /// </summary>
    private readonly Dictionary<int, Vec3> _points = [];

    /// <summary>
    /// For each drone, a sphere known to be free of obstacles, which lets most samples skip the search for the nearest.
    /// </summary>
    private readonly (Vec3 Centre, double Radius)[] _free = new (Vec3, double)[plan.Drones.Count];
    private double _ground = double.PositiveInfinity;
    private double _obstacles = double.PositiveInfinity;

    /// <summary>The least distance from an obstacle, m; infinite without any.</summary>
    public double FromObstacles => _obstacles;

    /// <summary>Takes the sample of a drone that is <paramref name="height"/> metres above the ground. One whose
    /// computer is down may settle on an obstacle, so only a hit counts against it.</summary>
    public void OnSample(int drone, DroneSampled sample, double height, bool isDown)
    {
        ref HeightTrend trend = ref CollectionsMarshal.GetValueRefOrAddDefault(_trends, drone, out _);
        if (height <= 0)
        {
            trend = new HeightTrend(0, HasClimbedOut: false, sample.Position);
            return;
        }

        trend = Follow(trend, sample, height);
        if (_points.TryGetValue(drone, out Vec3 point) && point.DistanceTo(sample.Position) <= plan.Control.Tolerance)
        {
            _ground = Math.Min(_ground, height);
        }

        if (plan.Obstacles.Count > 0 && !isDown)
        {
            MeasureObstacles(drone, sample.Position);
        }
    }

    /// <summary>Notes visits, and impacts, which happen between samples.</summary>
    public void OnEvent(in EventRecord record)
    {
        switch (record.Event)
        {
            case DroneFell { Cause.Data: FlightReason.HitGround }:
                _ground = 0;
                break;
            case TaskStarted started when plan.PointOf(started.Task) is { } point:
                _points[record.Agent.Index] = point.At;
                break;
            case TaskCompleted done when plan.PointOf(done.Task) is not null:
                _points.Remove(done.By.Index);
                break;
            case ObstacleHit:
                _obstacles = 0;
                break;
        }
    }

    public void Report(MetricSet metrics)
    {
        metrics.Set(DroneMetrics.ClearanceGroundSmallestM, Math.Round(_ground, 3));
        metrics.Set(DroneMetrics.ClearanceObstaclesSmallestM, Math.Round(_obstacles, 3));
    }

    /// <summary>
    /// Updates a drone's height trend and the least ground clearance. Above the spot where it last stood or began to
    /// land, only flight in a slot counts. The climb-out is ignored until the drone stops gaining height, and a descent
    /// counts once it levels off.
    /// </summary>
    private HeightTrend Follow(HeightTrend before, DroneSampled sample, double height)
    {
        bool isTravelling = VectorMath.Horizontal(sample.Velocity).Length > Terrain.MaxTouchdownSpeed;
        bool isLanding = !isTravelling && sample.Slot < 0 && sample.Velocity.Z < -Sinking;
        HeightTrend trend = before with { Height = height, Spot = isLanding ? sample.Position : before.Spot };
        if (!IsAtWork(sample) && trend.Spot is Vec3 spot
            && VectorMath.Horizontal(sample.Position - spot).Length < Terrain.Room * plan.Scale)
        {
            return trend with { HasClimbedOut = false };
        }

        if ((height < SlotArrivals.Grounded && !isTravelling) || (!before.HasClimbedOut && height > before.Height))
        {
            return trend;
        }

        bool isDescending = height < before.Height && sample.Velocity.Z < 0;
        if (!isDescending && (isTravelling || sample.Slot >= 0 || plan.IsFlock))
        {
            _ground = Math.Min(_ground, Math.Min(height, before.Height));
        }

        return trend with { HasClimbedOut = before.HasClimbedOut || !isDescending || IsAtWork(sample) };
    }

    /// <summary>
    /// Whether a drone is in or near its slot. Flocks and unpinned formations have no target positions to test.
    /// </summary>
    private bool IsAtWork(DroneSampled sample)
    {
        double reach = Math.Max(plan.Control.Separation, plan.Control.Tolerance);
        return plan.IsFlock
            || (sample.Slot >= 0 && (plan.IsUnpinned || sample.Position.DistanceTo(sample.Target) <= reach));
    }

    private void MeasureObstacles(int drone, Vec3 position)
    {
        if (_free[drone].Radius - _free[drone].Centre.DistanceTo(position) >= _obstacles)
        {
            return;
        }

        double radius = double.PositiveInfinity;
        foreach (SolidObstacle obstacle in plan.Obstacles)
        {
            double distance = obstacle.Distance(position);
            radius = Math.Min(radius, distance);
            if (distance < _obstacles && !IsOverOwnRoof(drone, position, obstacle))
            {
                _obstacles = distance;
            }
        }

        _free[drone] = (position, radius);
    }

    private bool IsOverOwnRoof(int drone, Vec3 position, SolidObstacle obstacle) =>
        obstacle.Distance(plan.Pads[drone]) < SlotArrivals.Grounded
        && VectorMath.Horizontal(position - obstacle.Nearest(position)).Length < Airspace.Touching;

    /// <summary>A drone's last height above the ground, m, whether its take-off is over, and where it has last
    /// stood or begun to land.</summary>
    private readonly record struct HeightTrend(double Height, bool HasClimbedOut, Vec3? Spot);
}
