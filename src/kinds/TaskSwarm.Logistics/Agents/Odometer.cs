using TaskSwarm.Kernel.Routing;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;
using TaskSwarm.Logistics.Routing;
using TaskSwarm.Logistics.Runs;
using TaskSwarm.Logistics.Travel;

namespace TaskSwarm.Logistics.Agents;

/// <summary>The position of a vehicle and the distance of its tour. On a leg it moves at constant speed, or as the
/// streets of its way allow.</summary>
internal sealed class Odometer(Vec3 depot, VehicleSpec? vehicle = null)
{
    private Vec3 _standing = depot;

    /// <summary>The current leg, or the last one.</summary>
    public RoadLeg Leg { get; private set; }

    /// <summary>End of <see cref="Leg"/> under the actual traffic, microseconds.</summary>
    public long Arrival { get; private set; }

    public bool IsMoving { get; private set; }

    /// <summary>Length of the finished legs of the tour, millimetres.</summary>
    public long Driven { get; private set; }

    /// <summary>Range gained at chargers on the tour, less what loads take up to the end of the leg, millimetres.
    /// </summary>
    public long Charged { get; set; }

    private long Duration => Arrival - Leg.DepartMicros;

    public void BeginTour()
    {
        Driven = 0;
        Charged = 0;
    }

    public void BeginLeg(RoadLeg leg, long arrival)
    {
        Leg = leg;
        Arrival = arrival;
        IsMoving = true;
    }

    /// <summary>Puts the vehicle at a fraction of a leg that is about to be split: in jams its speed has not been
    /// constant.</summary>
    public void PutAt(long now, double done)
    {
        if (done > 0)
        {
            Arrival = Leg.DepartMicros + (long)Math.Round((now - Leg.DepartMicros) / done);
        }
    }

    /// <summary>Stops where the vehicle is at a time, which may be before the arrival.</summary>
    public LegDriven EndLeg(long now, int loadPermille)
    {
        _standing = PositionAt(now);
        IsMoving = false;
        Driven += LengthAt(now);
        return new LegDriven(Leg.From, _standing, new SimTime(Leg.DepartMicros), LengthAt(now), loadPermille);
    }

    /// <summary>The rest of the leg, with its share of the free-flow time multiplied by a factor.</summary>
    public Trip RestAt(long now, double slowdown)
    {
        double share = (double)(Arrival - now) / Math.Max(1, Duration);
        return new Trip(Leg.Millimetres - LengthAt(now), (long)(Leg.FreeMicros * share * slowdown));
    }

    /// <summary>Length of the tour up to a time of the current leg, millimetres.</summary>
    public long DrivenAt(long now) => Driven + (IsMoving ? LengthAt(now) : 0);

    public Vec3 PositionAt(long now)
    {
        if (!IsMoving)
        {
            return _standing;
        }

        return now >= Arrival ? Leg.To : OnStreet(now)?.At ?? Leg.From + (ShareAt(now) * (Leg.To - Leg.From));
    }

    public Body BodyAt(long now) => IsMoving && Duration > 0
        ? new Body(PositionAt(now), (Leg.To - Leg.From) * (1e6 / Duration))
        : Body.At(PositionAt(now));

    private long LengthAt(long now) => now >= Arrival || Duration == 0 ? Leg.Millimetres
        : (long)(Leg.Millimetres * (OnStreet(now)?.Done ?? ShareAt(now)));

    private (Vec3 At, double Done)? OnStreet(long now) => vehicle?.Roads is null || now <= Leg.DepartMicros ? null
        : StreetTravel.WayOf(vehicle, Leg.From, Leg.To, Leg.Millimetres)?.After(ShareAt(now));

    /// <summary>The part of the leg's time that has passed.</summary>
    public double ShareAt(long now) => (double)(now - Leg.DepartMicros) / Duration;
}
