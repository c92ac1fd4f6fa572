using System.Runtime.InteropServices;
using TaskSwarm.Traffic.Roads;

namespace TaskSwarm.Traffic.Driving;

/// <summary>
/// Who drives first where two paths through a crossing meet. On each path the next vehicle claims the point.
/// </summary>
internal sealed class RightOfWay(SectionPlan plan)
{
    /// <summary>Vehicles that give way stop so far before the point, m.</summary>
    public const double StoppingGap = 5;

    private readonly (Car? Car, double Distance)[] _claims = new (Car?, double)[2 * plan.Conflicts];

    /// <summary>Finds for each path the vehicle that claims each of its points: the nearest whose rear has not passed
    /// it, or else the first that has green and will come.</summary>
    public void Claim(SectionTraffic traffic, ReadOnlySpan<bool> isGreen)
    {
        Array.Clear(_claims);
        foreach (Drivable path in plan.Drivables.AsSpan(plan.LaneCount))
        {
            Claim(traffic, path, isGreen[path.Movement!.Number]);
        }
    }

    /// <summary>The highest speed of a vehicle, m/s, that is <paramref name="at"/> metres from the start of a path
    /// (negative before it).</summary>
    public double SpeedOn(Drivable path, Car car, double at, out Car? givesWayTo)
    {
        foreach (ref readonly ConflictPoint point in CollectionsMarshal.AsSpan(path.Conflicts))
        {
            if (point.At >= at && !MayPass(car, path.Movement!.Turn, point, point.At - at))
            {
                givesWayTo = _claims[point.Other].Car;
                return car.Type.Stop(car.Speed, point.At - at - StoppingGap);
            }
        }

        givesWayTo = null;
        return double.PositiveInfinity;
    }

    private void Claim(SectionTraffic traffic, Drivable path, bool isGreen)
    {
        List<ConflictPoint> points = path.Conflicts;
        int open = points.Count - 1;
        if (traffic.Last(path.To) is { } gone && gone.CameBy == path.Index)
        {
            double rear = gone.Metres - gone.Type.Length;
            for (; open >= 0 && path.Length - points[open].At + rear < 0; open--)
            {
                _claims[points[open].Own] = (gone, -(gone.Metres + path.Length - points[open].At));
            }
        }

        IReadOnlyList<Car> cars = traffic.On(path.Index);
        for (int i = 0; i < cars.Count && open >= 0; i++)
        {
            for (; open >= 0 && cars[i].Metres - cars[i].Type.Length <= points[open].At; open--)
            {
                _claims[points[open].Own] = (cars[i], points[open].At - cars[i].Metres);
            }
        }

        IReadOnlyList<Car> waiting = traffic.On(path.From);
        if (open >= 0 && isGreen && waiting.Count > 0 && waiting[0].Path == path.Index)
        {
            double distance = plan.Drivables[path.From].Length - waiting[0].Metres;
            for (; open >= 0; open--)
            {
                _claims[points[open].Own] = (waiting[0], distance + points[open].At);
            }
        }
    }

    /// <summary>Whether a vehicle may pass a point, <paramref name="distance"/> metres ahead, without regard to the
    /// vehicle on the other path.</summary>
    private bool MayPass(Car car, Turn turn, in ConflictPoint point, double distance)
    {
        (Car? other, double otherDistance) = _claims[point.Other];
        if (other is null || !car.CanYieldAt(distance))
        {
            return true;
        }

        bool isFirst = other.CanYieldAt(otherDistance)
            && (turn > point.OtherTurn || (otherDistance > 0
                ? ComesFirst(car, turn, distance, other, point.OtherTurn, otherDistance)
                : otherDistance + StoppingGap < 0));
        return isFirst || WaitInCircle(other);
    }

    private static bool ComesFirst(
        Car car, Turn turn, double distance, Car other, Turn otherTurn, double otherDistance)
    {
        int seconds = SecondsTo(car, turn, distance);
        int otherSeconds = SecondsTo(other, otherTurn, otherDistance);
        if (otherSeconds != seconds || turn < otherTurn)
        {
            return otherSeconds > seconds;
        }

        if (car.EnteredCrossing != other.EnteredCrossing)
        {
            return car.EnteredCrossing < other.EnteredCrossing;
        }

        return distance != otherDistance ? distance < otherDistance : car.Number > other.Number;
    }

    private static int SecondsTo(Car car, Turn turn, double distance) => car.Type.SecondsTo(
        car.Speed, distance, turn == Turn.Straight ? car.Type.Speed : SectionTraffic.TurningSpeed);

    /// <summary>Whether vehicles give way to each other in a circle: then one of them drives (Floyd's cycle
    /// detection).</summary>
    private static bool WaitInCircle(Car first)
    {
        Car slow = first;
        for (Car? fast = first; fast?.GivesWayTo is { } next; fast = next.GivesWayTo)
        {
            slow = slow.GivesWayTo!;
            if (slow == next.GivesWayTo)
            {
                return true;
            }
        }

        return false;
    }
}
