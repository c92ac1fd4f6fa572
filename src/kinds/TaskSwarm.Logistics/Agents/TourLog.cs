using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Routing;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;
using TaskSwarm.Logistics.Days;
using TaskSwarm.Logistics.Runs;

namespace TaskSwarm.Logistics.Agents;

/// <summary>Records a vehicle's steps in its odometer, its cargo and the run's events, and reports them to the
/// dispatcher. The steps come from the <see cref="Driver"/>, or from a sheet by <see cref="SheetRecall"/>. Times are
/// microseconds.</summary>
internal sealed class TourLog(FleetPlan plan, VehicleSpec spec, Cargo cargo)
{
    /// <summary>When the service at the current stop began.</summary>
    private long _began;

    public Odometer Odometer { get; } = new(spec.Depot, spec);

    /// <summary>When the vehicle arrived at the current stop.</summary>
    public long Arrived { get; set; }

    /// <summary>By request, when the driver took aboard each load whose ride has a time limit.</summary>
    public SortedDictionary<int, long> RideBegan { get; } = [];

    /// <summary>When the vehicle's last service ended.</summary>
    public long Served { get; private set; }

    /// <summary>Whether a load is aboard that was picked up on the way, and not in the vehicle's depot.</summary>
    public bool HasPickedUp => cargo.Aboard.Any(id => FleetPlan.OriginOf(plan.Requests[id], spec) != spec.Depot);

    /// <summary>Clamps a time to the leg's departure: during a break before a leg, the vehicle stays at the leg's
    /// origin.</summary>
    public long NotBeforeDeparture(long time) => Math.Max(time, Odometer.Leg.DepartMicros);

    public Vec3 PositionAt(SimTime time) => Odometer.PositionAt(NotBeforeDeparture(time.Micros));

    public void PublishPlace(AgentContext context)
    {
        long now = context.Now.Micros;
        context.Publish(now < Odometer.Leg.DepartMicros ? Body.At(PositionAt(context.Now)) : Odometer.BodyAt(now));
    }

    public void SendStatus(AgentContext context, bool isOnTour) =>
        context.Send(plan.Dispatcher, new VehicleStatus(PositionAt(context.Now), isOnTour, cargo.Loads()));

    /// <summary>Loads all depot deliveries of the tour: from here on they cannot be reassigned.</summary>
    public void BeginTour(AgentContext context, IEnumerable<int> loads)
    {
        context.Emit(new TourBegan());
        Odometer.BeginTour();
        foreach (int request in loads)
        {
            cargo.Load(context, request, spec.Depot);
            BeginRide(context, request);
            Start(context, request);
        }
    }

    /// <summary>Ends the leg at the vehicle's position at time <paramref name="at"/>.</summary>
    public void EndLeg(AgentContext context, long at)
    {
        LegDriven leg = Odometer.EndLeg(NotBeforeDeparture(at), cargo.PermilleOf(spec.Capacity));
        Odometer.Charged += spec.RangeLostTo(cargo.Carried, Odometer.Leg.Millimetres - leg.Millimetres);
        context.Publish(Odometer.BodyAt(at));

        // Record no leg if the vehicle was stopped during the break before the leg, and so has not driven.
        if (at >= Odometer.Leg.DepartMicros)
        {
            context.Emit(leg);
        }
    }

    /// <summary>Begins the service at a stop. At a pickup or collection, also starts the request and takes its load
    /// aboard.</summary>
    public void BeginService(AgentContext context, Stop stop, long at)
    {
        _began = at;
        if (stop.Kind is StopKind.Pickup or StopKind.Collection)
        {
            Start(context, stop.Request.Id);
        }

        if (RouteSteps.TakesLoadAt(stop))
        {
            cargo.Load(context, stop.Request.Id, stop.Place);
            SendStatus(context, isOnTour: true);
        }
    }

    public void EndService(AgentContext context, Stop stop)
    {
        TransportRequest asked = plan.Requests[stop.Request.Id];
        ServiceSite? site = SiteAsked(asked, stop);
        long late = site is null ? 0 : Math.Max(0, _began - site.Window.Due);
        Served = context.Now.Micros;
        context.Emit(new StopServed(
            asked.Id, stop.Kind, site?.Node ?? -1, stop.Place, new SimTime(Arrived), new SimTime(_began), late));
        if (stop.Kind == StopKind.Pickup)
        {
            BeginRide(context, asked.Id);
        }
        else if (!RouteSteps.TakesLoadAt(stop))
        {
            RideBegan.Remove(asked.Id);
            cargo.Deliver(context, asked.Id);
            cargo.TakenBack += asked.TakenBack;
            cargo.GoodsTakenBack |= stop.CollectedGoods;
        }
    }

    /// <summary>Ends the service at a charger, with a gain of range in millimetres.</summary>
    public void EndCharge(AgentContext context, Vec3 place, long gain, long? began = null)
    {
        context.Emit(new VehicleCharged(place, new SimTime(began ?? _began), gain));
        Odometer.Charged += gain;
    }

    /// <summary>Unloads what the tour has brought back.</summary>
    public void EndTour(AgentContext context)
    {
        context.Emit(new TourEnded(Odometer.Driven));
        cargo.TakenBack = LoadVector.Zero;
        cargo.GoodsTakenBack = 0;
        RideBegan.Clear();
        foreach (int id in cargo.Aboard.Where(id => plan.Requests[id].IsReturn).ToArray())
        {
            cargo.Deliver(context, id);
        }
    }

    private void BeginRide(AgentContext context, int request)
    {
        if (plan.Requests[request].MaxRideMicros is not null)
        {
            RideBegan[request] = context.Now.Micros;
        }
    }

    /// <summary>Reports that work on a request has started. While a route sheet is replayed, a lost award only
    /// postpones the report; see <see cref="SheetRecall.CatchUp"/>.</summary>
    private void Start(AgentContext context, int request)
    {
        if (plan.Kept.Past is null || cargo.IsAwarded(request))
        {
            cargo.Start(context, request);
        }
    }

    /// <summary>A stop's site with the customer's original time window, which the route may have extended. Null for a
    /// load fetched from the depot or from a broken-down vehicle.</summary>
    private ServiceSite? SiteAsked(TransportRequest asked, Stop stop)
    {
        ServiceSite? site = stop.Kind == StopKind.Pickup ? asked.Pickup : asked.Delivery;
        if (site?.Place != stop.Place)
        {
            return null;
        }

        return plan.Day is null ? site : RandomDayDisruptions.InShift(site, spec);
    }
}
