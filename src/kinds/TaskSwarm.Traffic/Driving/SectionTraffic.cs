using TaskSwarm.Kernel.Codec;
using TaskSwarm.Traffic.Agents;
using TaskSwarm.Traffic.Roads;

namespace TaskSwarm.Traffic.Driving;

/// <summary>
/// The vehicles of a section. They move once a second, all by the state before it, as in CityFlow (Zhang et al., WWW
/// 2019): a vehicle follows the one ahead, stops at red and before a full road, and gives way in the crossing.
/// </summary>
internal sealed class SectionTraffic(SectionPlan plan)
{
    /// <summary>Highest speed in a turn, m/s.</summary>
    public const double TurningSpeed = 8.3333;

    /// <summary>Behind a slower vehicle on the next lane, nobody enters the crossing, m/s.</summary>
    private const double Crawling = 2;

    /// <summary>Beyond an empty lane of less length, a driver before it sees the next vehicle, m.</summary>
    private const double ShortLane = 70;

    private readonly List<Car>[] _cars = [.. plan.Drivables.Select(_ => new List<Car>())];
    private readonly Queue<Car>[] _outside = [.. Enumerable.Range(0, plan.OwnLanes).Select(_ => new Queue<Car>())];

    [Transient]
    private readonly RightOfWay _rightOfWay = new(plan);

    [Transient]
    private readonly List<Car> _moved = [];

    /// <summary>All vehicles, also those that wait before a lane.</summary>
    public IEnumerable<Car> Vehicles =>
        _cars.Concat<IEnumerable<Car>>(_outside).SelectMany(cars => cars).Where(car => !car.IsObstacle);

    /// <summary>The vehicles on a lane or path, the first one first; of lanes ahead only the last one.</summary>
    public IReadOnlyList<Car> On(int drivable) => _cars[drivable];

    public int QueueOn(int lane)
    {
        int queued = 0;
        foreach (Car car in _cars[lane])
        {
            queued += car.IsQueued && !car.IsObstacle ? 1 : 0;
        }

        return queued;
    }

    /// <summary>How many vehicles can enter a lane; many, unless the last one there hardly moves.</summary>
    public int RoomOn(int lane) => Last(lane) is { Speed: < Crawling } last
        ? Math.Max(0, (int)((last.Metres - last.Type.Length) / (last.Type.Length + last.Type.Gap)))
        : int.MaxValue;

    public void Clear()
    {
        foreach (List<Car> cars in _cars)
        {
            cars.Clear();
        }

        foreach (Queue<Car> cars in _outside)
        {
            cars.Clear();
        }
    }

    /// <summary>Lets a vehicle wait before a lane until there is room.</summary>
    public void Wait(Car car, int lane) => _outside[lane].Enqueue(car);

    public void Add(Car car, int lane)
    {
        car.Place = lane;
        _cars[lane].Add(car);
    }

    /// <summary>Updates what is known of the last vehicle on a lane ahead.</summary>
    public void SetTail(int lane, in LaneTail tail, VehicleType type)
    {
        List<Car> cars = _cars[lane];
        if (!tail.IsThere)
        {
            cars.Clear();
            return;
        }

        if (cars.Count == 0)
        {
            cars.Add(new Car { Type = type });
        }

        Car last = cars[0];
        last.Type = type;
        last.Number = tail.Vehicle;
        last.CameBy = tail.CameBy;
        last.GivesWayTo = null;
        last.Metres = tail.Metres;
        last.Speed = tail.Speed;
        last.EnteredCrossing = int.MaxValue;
    }

    /// <summary>The end of a lane, for the section before it.</summary>
    public LaneTail TailOf(int lane)
    {
        double length = plan.Drivables[lane].Length;
        if (Last(lane) is { } last)
        {
            return new LaneTail(_cars[lane].Count, last.Number, last.CameBy, last.Metres, last.Speed);
        }

        if (length < ShortLane && LastBeyond(lane) is { } beyond)
        {
            return new LaneTail(0, beyond.Number, -1, length + beyond.Metres, beyond.Speed);
        }

        return LaneTail.None;
    }

    public bool IsClosed(int lane) => _cars[lane].Exists(static c => c.IsObstacle);

    /// <summary>Blocks a lane in the middle, or clears it.</summary>
    public void Close(int lane, bool isClosed)
    {
        List<Car> cars = _cars[lane];
        double middle = plan.Drivables[lane].Length / 2;
        cars.RemoveAll(static c => c.IsObstacle);
        if (isClosed)
        {
            cars.Insert(cars.FindLastIndex(c => c.Metres - c.Type.Length > middle) + 1, Car.Blocking(middle));
        }
    }

    /// <summary>The nearest vehicle on the paths that begin at a lane.</summary>
    private Car? LastBeyond(int lane)
    {
        Car? nearest = null;
        foreach (int path in plan.Drivables[lane].Paths)
        {
            if (Last(path) is { } car && (nearest is null || car.Metres < nearest.Metres))
            {
                nearest = car;
            }
        }

        return nearest;
    }

    /// <summary>Moves all vehicles by a second.</summary>
    /// <param name="isGreen">For each movement whether its signal is green.</param>
    /// <param name="log">Receives the vehicles that have changed lanes, stopped or left.</param>
    public void Step(ReadOnlySpan<bool> isGreen, DriveLog log)
    {
        LetIn(log);
        _rightOfWay.Claim(this, isGreen);
        _moved.Clear();
        foreach (Drivable on in plan.Drivables)
        {
            if (!on.IsAhead)
            {
                Drive(on, isGreen);
            }
        }

        foreach (Car car in _moved)
        {
            ChangePlace(car, log);
        }

        foreach (Drivable on in plan.Drivables)
        {
            if (!on.IsAhead)
            {
                EndSecond(on, log);
            }
        }
    }

    /// <summary>On each lane the first vehicle outside enters, if there is room.</summary>
    private void LetIn(DriveLog log)
    {
        for (int lane = 0; lane < _outside.Length; lane++)
        {
            if (_outside[lane].TryPeek(out Car? car)
                && (Last(lane) is not { } last || last.Metres > last.Type.Length + car.Type.Gap))
            {
                Add(_outside[lane].Dequeue(), lane);
                car.Since = new DriveStart(0, log.Second);
                log.Entered.Add(car);
            }
        }
    }

    private void Drive(Drivable on, ReadOnlySpan<bool> isGreen)
    {
        Car? ahead = null;
        foreach (Car car in _cars[on.Index])
        {
            (double speed, Car? givesWayTo) = car.IsObstacle ? (0, null) : NextSpeed(car, on, ahead, isGreen);
            double way = speed < 0 ? car.Type.StoppingDistance(car.Speed) : (car.Speed + speed) / 2;
            double metres = car.Metres + way;
            int place = on.Index;
            while (place >= 0 && metres > plan.Drivables[place].Length && !plan.Drivables[place].IsAhead)
            {
                metres -= plan.Drivables[place].Length;
                place = After(place, car);
            }

            car.Next = new NextState(place, metres, Math.Max(0, speed), givesWayTo);
            if (place != on.Index)
            {
                Remember(car);
            }

            ahead = car;
        }
    }

    /// <summary>Keeps vehicles that change their lane or path in the order in which they follow each other.</summary>
    private void Remember(Car car)
    {
        int at = _moved.Count;
        while (at > 0 && _moved[at - 1].Next.Metres < car.Next.Metres)
        {
            at--;
        }

        _moved.Insert(at, car);
    }

    private int After(int place, Car car)
    {
        if (plan.Drivables[place].IsPath)
        {
            return plan.Drivables[place].To;
        }

        return place < plan.Incoming ? car.Path : -1;
    }

    private (double Speed, Car? GivesWayTo) NextSpeed(Car car, Drivable on, Car? ahead, ReadOnlySpan<bool> isGreen)
    {
        VehicleType type = car.Type;
        double highest = type.Speed * car.SpeedFactor;
        double next = Math.Min(Math.Min(highest, car.Speed + type.Acceleration), on.Limit);
        if (LeaderOf(car, on, ahead, out double gap) is { } leader)
        {
            next = Math.Min(next, type.Follow(car.Speed, leader.Speed, leader.Type.Braking, gap));
        }

        Car? givesWayTo = null;
        if (on.IsPath)
        {
            next = Math.Min(next, _rightOfWay.SpeedOn(on, car, car.Metres, out givesWayTo));
        }
        else if (car.Path >= 0 && on.Length - car.Metres <= type.Sight)
        {
            next = Math.Min(next, SpeedAtLine(car, on.Length - car.Metres, isGreen, out givesWayTo));
        }

        return (Math.Max(next, car.Speed - type.Braking), givesWayTo);
    }

    /// <summary>The speed before the stop line.</summary>
    private double SpeedAtLine(Car car, double distance, ReadOnlySpan<bool> isGreen, out Car? givesWayTo)
    {
        givesWayTo = null;
        Drivable path = plan.Drivables[car.Path];
        bool hasRoom = Last(path.To) is not { } last
            || last.Metres > 2 * car.Type.Length || last.Speed >= Crawling;
        if (!(isGreen[path.Movement!.Number] && hasRoom) && car.Type.StoppingDistance(car.Speed) <= distance)
        {
            return car.Type.Stop(car.Speed, distance);
        }

        double highest = path.Movement.Turn == Turn.Straight ? double.PositiveInfinity : TurningSpeed;
        return Math.Min(highest, _rightOfWay.SpeedOn(path, car, -distance, out givesWayTo));
    }

    /// <summary>The vehicle ahead on the way of another, as far as that looks, and the gap between them.</summary>
    private Car? LeaderOf(Car car, Drivable on, Car? ahead, out double gap)
    {
        if (ahead is not null)
        {
            gap = ahead.Metres - ahead.Type.Length - car.Metres;
            return ahead;
        }

        double way = on.Length - car.Metres;
        gap = double.PositiveInfinity;
        int next = on.IsPath ? on.To : car.Path;
        if (next < 0 || way > car.Type.Sight)
        {
            return null;
        }

        if (!on.IsPath)
        {
            Car? nearest = null;
            foreach (int path in on.Paths)
            {
                if (Last(path) is { } other && way + other.Metres - other.Type.Length < gap)
                {
                    nearest = other;
                    gap = way + other.Metres - other.Type.Length;
                }
            }

            way += plan.Drivables[next].Length;
            if (nearest is not null || way > car.Type.Sight)
            {
                return nearest;
            }

            next = plan.Drivables[next].To;
        }

        Car? last = Last(next);
        gap = way + (last is null ? 0 : last.Metres - last.Type.Length);
        return last;
    }

    public Car? Last(int drivable) => _cars[drivable].Count > 0 ? _cars[drivable][^1] : null;

    /// <summary>Takes a vehicle from its lane or path to the next.</summary>
    private void ChangePlace(Car car, DriveLog log)
    {
        int place = car.Next.Place;
        _cars[car.Place].Remove(car);
        if (car.Place < plan.LaneCount)
        {
            log.AddDrive(car, plan.Drivables[car.Place], plan.Drivables[car.Place].Length);
        }

        car.Place = place;
        if (place < 0)
        {
            log.Left.Add(car);
            return;
        }

        Drivable to = plan.Drivables[place];
        _cars[place].Add(car);
        car.EnteredCrossing = to.IsPath ? log.Second : int.MaxValue;
        if (to.IsPath)
        {
            return;
        }

        car.CameBy = car.Path;
        car.Path = -1;
        car.Leg++;
        car.HasStopped = false;
        car.Since = new DriveStart(car.Next.Metres, log.Second);
        if (to.IsAhead)
        {
            EndSecond(car, log);
            _cars[place].RemoveRange(0, _cars[place].Count - 1);
            log.Passed.Add(car);
        }
        else
        {
            log.Entered.Add(car);
        }
    }

    private void EndSecond(Drivable on, DriveLog log)
    {
        foreach (Car car in _cars[on.Index])
        {
            if (!car.IsObstacle)
            {
                bool wasStopped = car.IsStopped;
                EndSecond(car, log);
                if (!on.IsPath)
                {
                    log.Note(car, on, wasStopped);
                }
            }
        }
    }

    private static void EndSecond(Car car, DriveLog log)
    {
        log.Meter.AddEmission(car.Type.CarbonDioxide(car.Speed, car.Next.Speed));
        car.EndSecond();
    }
}
