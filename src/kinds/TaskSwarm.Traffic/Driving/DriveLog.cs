using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Traffic.Agents;
using TaskSwarm.Traffic.Roads;
using TaskSwarm.Traffic.Runs;

namespace TaskSwarm.Traffic.Driving;

/// <summary>What happened to the vehicles of a section in the present second.</summary>
internal sealed class DriveLog(TrafficMeter meter)
{
    public TrafficMeter Meter => meter;

    /// <summary>The present second of the run, from 0.</summary>
    public int Second { get; private set; }

    /// <summary>Vehicles that have entered a lane of the section.</summary>
    public List<Car> Entered { get; } = [];

    /// <summary>Vehicles that have left for the lane of another section.</summary>
    public List<Car> Passed { get; } = [];

    /// <summary>Vehicles that have left the map.</summary>
    public List<Car> Left { get; } = [];

    /// <summary>Drives in a straight line that have ended.</summary>
    public List<(int Vehicle, DriveEnded Drive)> Drives { get; } = [];

    /// <summary>Forgets the second before.</summary>
    public void Begin(int second)
    {
        Second = second;
        Entered.Clear();
        Passed.Clear();
        Left.Clear();
        Drives.Clear();
    }

    /// <summary>Notes where a vehicle is at the end of the second.</summary>
    public void Note(Car car, Drivable lane, bool wasStopped)
    {
        meter.Add(car, lane);
        if (car.IsStopped && !wasStopped && !car.HasStopped)
        {
            AddDrive(car, lane, car.Metres, isHalt: true);
            car.HasStopped = true;
        }
        else if (wasStopped && !car.IsStopped)
        {
            car.Since = new DriveStart(car.Metres, Second);
        }
    }

    public void AddDrive(Car car, Drivable lane, double metres, bool isHalt = false) => Drives.Add((
        car.Number,
        new DriveEnded(lane.Road!.Number, isHalt, new Movement(
            lane.Road.PlaceOn(lane.Lane, car.Since.Metres), lane.Road.PlaceOn(lane.Lane, metres),
            SimTime.FromSeconds(car.Since.Second), SimTime.FromSeconds(Second)))));
}

/// <summary>Counts vehicles and queues on the lanes of a section.</summary>
internal sealed class TrafficMeter(SectionPlan plan)
{
    private readonly RoadCount[] _roads = [.. plan.OwnRoads.Select(road => RoadCount.None(road.Number))];
    private double _carbon;

    /// <summary>Counts a vehicle for a second.</summary>
    public void Add(Car car, Drivable lane)
    {
        ref RoadCount road = ref _roads[lane.RoadIndex];
        road = new RoadCount(
            road.Road, road.Vehicles + 1, road.Standing + (car.IsQueued ? 1 : 0), road.Metres + car.Speed,
            road.Spilled + (car.IsQueued && car.Metres < 2 * (car.Type.Length + car.Type.Gap) ? 1 : 0));
    }

    /// <summary>Counts carbon dioxide, g.</summary>
    public void AddEmission(double grams) => _carbon += grams;

    /// <summary>The counts since the last call.</summary>
    public TrafficCounted Take()
    {
        var counted = new TrafficCounted([.. _roads.Where(r => r.Vehicles > 0)], _carbon);
        foreach (ref RoadCount road in _roads.AsSpan())
        {
            road = RoadCount.None(road.Road);
        }

        _carbon = 0;
        return counted;
    }
}
