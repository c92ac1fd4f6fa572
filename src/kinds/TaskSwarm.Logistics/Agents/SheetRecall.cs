using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Routing;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Logistics.Plans;
using TaskSwarm.Logistics.Queues;
using TaskSwarm.Logistics.Routing;
using TaskSwarm.Logistics.Runs;

namespace TaskSwarm.Logistics.Agents;

/// <summary>Replays the part of a vehicle's day that the kept plan's route sheet reports as done, at the recorded
/// times. The <see cref="Driver"/> is suspended during the replay, and the route starts after it.</summary>
internal sealed class SheetRecall(
    FleetPlan plan, int index, Cargo cargo, Driver driver, TourLog tour, WakeTimer timer, PlaceVisit visit)
{
    /// <summary>The requests that the replay has begun although their awards have not arrived.</summary>
    private readonly SortedSet<int> _unstarted = [];

    /// <summary>The number of past steps replayed so far.</summary>
    private int _recalled;

    public bool IsRunning => driver.IsSuspended;

    private IReadOnlyList<PastVehicleAction> Past => plan.Kept.PastOf(index)?.Steps ?? [];

    /// <summary>Replays the steps that are due, and sets the timer for the next step.</summary>
    public void Advance(AgentContext context)
    {
        driver.Suspend();
        while (_recalled < Past.Count)
        {
            if (timer.TrySet(context, Past[_recalled].At))
            {
                return;
            }

            if (!ContinuesStay(_recalled))
            {
                visit.Leave(context, context.Now.Micros);
            }

            Recall(context, Past[_recalled]);
            _recalled++;
            TakePlace(context);
        }

        // A sheet without the begin of a service shows a queue only by a later departure.
        long leaves = Math.Min(visit.End ?? 0, plan.Kept.PastOf(index)!.Start.Time);
        if (visit.For != StayFor.Stops || !timer.TrySet(context, leaves))
        {
            End(context);
        }
    }

    /// <summary>When a lost award finally arrives, reports the start and the delivery of its request if they were
    /// already replayed.</summary>
    /// <returns>Whether the request is done.</returns>
    public bool CatchUp(AgentContext context, int request)
    {
        bool isServed = Past.Take(_recalled).OfType<PastVehicleAction.ServiceEnd>()
            .Any(step => step.Stop.Request.Id == request && !RouteSteps.TakesLoadAt(step.Stop));
        if (_unstarted.Remove(request))
        {
            cargo.Start(context, request);
        }

        if (isServed)
        {
            cargo.Deliver(context, request);
        }

        return isServed;
    }

    /// <summary>Ends the replay at a breakdown. A stop that was being served at the kept plan's current time counts as
    /// done.</summary>
    public void Abort(AgentContext context)
    {
        if (!IsRunning)
        {
            return;
        }

        while (_recalled < Past.Count
            && (Past[_recalled].At <= context.Now.Micros || Past[_recalled] is PastVehicleAction.ServiceEnd))
        {
            Recall(context, Past[_recalled]);
            _recalled++;
        }

        End(context);
    }

    /// <summary>Whether a step belongs to the same stay at a dock as the step before it.</summary>
    private bool ContinuesStay(int step) => Past.ElementAtOrDefault(step) switch
    {
        PastVehicleAction.ServiceEnd => true,
        PastVehicleAction.LegBegin { Leg.Millimetres: 0 } or PastVehicleAction.LegEnd or PastVehicleAction.ServiceBegin
            => Past[step].At == Past[step - 1].At,
        _ => false,
    };

    /// <summary>Queues for the dock or plug that the vehicle needs next, so that its wait counts, and other vehicles
    /// queue behind it. The vehicle itself keeps the route sheet's times.</summary>
    private void TakePlace(AgentContext context)
    {
        long now = context.Now.Micros;
        VehicleSpec van = plan.Fleet[index];
        switch (Past[_recalled - 1], Past.ElementAtOrDefault(_recalled))
        {
            case (PastVehicleAction.Loading, { At: var left }) when left > now:
                long loading = Math.Min(van.LoadingMicros, left - now);
                visit.Join(context, plan.Places.DepotAt(van.Depot)!, StayFor.Loading, loading, leaveBy: left);
                break;
            case (PastVehicleAction.ServiceBegin service, _) when visit.For is null:
                TakeDock(context, service.Stop);
                break;
            case (PastVehicleAction.TourEnd, _) when tour.PositionAt(context.Now) == van.Depot:
                driver.QueueForPlug(context);
                break;
            case (_, PastVehicleAction.Charge charge)
                when charge.At > charge.Began && plan.Places.PlugsAt(tour.PositionAt(context.Now)) is { } plugs:
                visit.Join(context, plugs, StayFor.Stops, charge.At - charge.Began, leaveBy: charge.Began);
                break;
        }
    }

    /// <summary>Takes a site's dock for all stops in a row there. The vehicle has queued since its arrival.</summary>
    private void TakeDock(AgentContext context, Stop stop)
    {
        long now = context.Now.Micros;
        long end = Past[Enumerable.Range(_recalled, Past.Count).TakeWhile(ContinuesStay).Last()].At;
        if (end == now || plan.Places.QueueFor(stop) is not { } place)
        {
            return;
        }

        long since = Past[_recalled - 2] is PastVehicleAction.LegEnd arrival
            ? Math.Min(now, StopQueue.JoinsAt(plan, stop, arrival.At))
            : now;
        visit.Join(context, place, StayFor.Stops, end - now, leaveBy: 0, since);
        visit.CountEarlierWait();
    }

    private void End(AgentContext context) => driver.Resume(
        context,
        isTourOver: Past.LastOrDefault(step => step is not PastVehicleAction.Breakdown) is PastVehicleAction.TourEnd,
        arrived: _recalled == Past.Count && Past[^1] is PastVehicleAction.LegEnd arrival ? arrival.At : null);

    private void Recall(AgentContext context, PastVehicleAction step)
    {
        switch (step)
        {
            case PastVehicleAction.TourBegin begin:
                _unstarted.UnionWith(begin.Loads.Where(request => !cargo.IsAwarded(request)));
                tour.BeginTour(context, begin.Loads);
                break;
            case PastVehicleAction.LegBegin leg:
                cargo.Carried = leg.Load;
                tour.Odometer.BeginLeg(LegProgress.Even(leg.Leg, leg.Arrival));
                driver.ReportPosition(context);
                break;
            case PastVehicleAction.LegEnd:
                tour.EndLeg(context, context.Now.Micros);
                tour.Arrived = step.At;
                break;
            case PastVehicleAction.ServiceBegin { Stop: var stop }:
                if (stop.Kind is StopKind.Pickup or StopKind.Collection && !cargo.IsAwarded(stop.Request.Id))
                {
                    _unstarted.Add(stop.Request.Id);
                }

                tour.BeginService(context, stop, step.At);
                break;
            case PastVehicleAction.ServiceEnd service:
                tour.EndService(context, service.Stop);
                break;
            case PastVehicleAction.Failure failure:
                context.Emit(new StopFailed(failure.Request, new SimTime(failure.Arrived), failure.Reason));

                // Drop the ride limit, which would otherwise force an immediate retry of the failed stop.
                tour.RideBegan.Remove(failure.Request);
                break;
            case PastVehicleAction.Break rest:
                context.Emit(new BreakBegan(rest.Number, tour.PositionAt(context.Now), new SimTime(rest.Until)));
                break;
            case PastVehicleAction.Charge charge:
                tour.EndCharge(context, tour.PositionAt(context.Now), charge.Gain, charge.Began);
                break;
            case PastVehicleAction.Breakdown breakdown:
                context.Emit(new BreakdownRecalled(breakdown.UpAt, breakdown.Stranded));
                foreach (int request in breakdown.Stranded)
                {
                    cargo.Aboard.Remove(request);
                    context.LeaveLoad(request, breakdown.Place);
                }

                break;
            case PastVehicleAction.TourEnd:
                tour.EndTour(context);
                driver.SendStatus(context);
                break;
        }
    }
}
