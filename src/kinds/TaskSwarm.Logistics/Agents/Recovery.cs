using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Protocols;
using TaskSwarm.Kernel.Routing;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Logistics.Plans;
using TaskSwarm.Logistics.Runs;

namespace TaskSwarm.Logistics.Agents;

/// <summary>Handles a vehicle's breakdown and its return to work. While the vehicle is down, other vehicles can fetch
/// its loads. After the repair it checks which loads are left, and waits until the dispatcher has recalled the vehicles
/// sent for those.</summary>
internal sealed class Recovery(FleetPlan plan, VehicleSpec spec, OwnedRoute own, Cargo cargo, Driver driver)
{
    /// <summary>A repaired vehicle that gets no clearance for this many lease periods sets out anyway with the loads
    /// aboard.</summary>
    private const int LeasesAwaited = 3;

    /// <summary>How often a breakdown report is sent over a bad link. A broken vehicle receives no acknowledgement, and
    /// its loads are not found if the report is lost.</summary>
    private const int ReportsOnBadLink = 4;

    private readonly ConfirmedSender<int> _request = new(nameof(VehicleRepaired));
    private SimTime _repairedAt;

    public bool AwaitsClearance { get; private set; }

    private Route Route => own.Route;

    /// <summary>The resend policy for the clearance request: doubling intervals, until the heartbeats take over. The
    /// dispatcher does not answer while it negotiates or recalls loads, which takes far less than a heartbeat interval.
    /// </summary>
    private ResendPolicy UntilHeartbeats =>
        new(plan.ContractNet.ReplyWithin * 2) { MaxDoublings = int.MaxValue, MaxTimeout = plan.ContractNet.Heartbeat };

    /// <summary>Whether the vehicle continues with all stops of its route sheet after a repair, however late it is.
    /// </summary>
    private bool KeepsAllStops => plan.Kept is { IsAsIs: true, Times: not null };

    /// <summary>Stops the vehicle at a breakdown. If loads are aboard, it still reports its position, so that other
    /// vehicles can fetch them.</summary>
    public void BreakDown(AgentContext context, bool isLinkBad)
    {
        driver.Interrupt(context, context.Now.Micros);
        LeaveLoads(context);
        int reports = isLinkBad ? ReportsOnBadLink : 1;
        for (int report = 0; report < reports && cargo.Aboard.Count > 0; report++)
        {
            driver.SendStatus(context);
        }
    }

    /// <summary>After a restart, puts the vehicle at its position at time <paramref name="lastFix"/>. The route
    /// normally keeps only the deliveries of loads aboard. An interrupted delivery is repeated; an interrupted pickup
    /// counts as done.</summary>
    public void Stand(AgentContext context, long lastFix)
    {
        driver.Interrupt(context, lastFix);
        bool wasInDepot = driver.IsInDepot;
        DutyLog? duty = driver.Steps.DutyWithout(driver.Goal);
        IEnumerable<Stop> stops = driver.Current is { } current ? Route.Stops.Prepend(current) : Route.Stops;
        Stop[] open = [.. stops.Where(s => cargo.Aboard.Contains(s.Request.Id) && s.Kind != StopKind.Pickup)];
        Stop[] home = driver.IsReturning ? [KeptPlanLoader.ReloadOf(spec)] : [];
        Stop[] kept = KeepsAllStops ? [.. home, .. stops.Where(stop => stop.Kind != StopKind.Charge)] : open;
        RouteStart start = driver.StopAfterBreakdown(context, lastFix);

        LoadVector collected = cargo.Aboard.Select(id => plan.Requests[id]).Where(r => r.IsReturn)
            .Aggregate(cargo.TakenBack, (sum, r) => sum + r.Load);
        cargo.Carried = open.Aggregate(collected, (load, stop) => load - stop.Change + stop.Request.TakenBack);
        start = wasInDepot
            ? Route.StartInDepot(spec, start.Time - spec.LoadingMicros) with { Charged = Route.Start.Charged }
            : start with
            {
                Load = cargo.Carried,
                Collected = collected,
                CollectedGoods = cargo.CollectedGoods(plan),
            };

        // A fault that slows the vehicle may have begun or ended while the vehicle was down.
        own.Change(route => route.Retime(driver.AtSpeed(spec, context.SpeedFactor)));
        own.Reset(driver.WithBreaks(start with { Duty = duty }), kept);
        own.Change(route => route.AllowLateness());
    }

    /// <summary>After a repair, gives up the awards whose loads are not aboard, and asks the dispatcher for clearance
    /// to deliver the loads that are.</summary>
    public void ReportRepair(AgentContext context)
    {
        NoticeFetchedLoads(context);
        LeaveLoads(context);
        _repairedAt = context.Now;
        cargo.Fail(context, KeepsAllStops ? [] : [.. cargo.Awarded.Except(cargo.Aboard)], ReasonCode.HolderBrokeDown);
        AwaitsClearance = cargo.Aboard.Count > 0;
        if (AwaitsClearance)
        {
            context.Emit(new BrokeDownOnTour(driver.PositionAt(context.Now), cargo.Aboard.Count));
            _request.Send(context, 0, plan.Dispatcher, RequestForClearance(context), UntilHeartbeats);
        }

        driver.SendStatus(context);
    }

    public void RepeatRequest(AgentContext context, IMessage tag)
    {
        if (AwaitsClearance && _request.IsOverdue(tag, out int key))
        {
            _request.Repeat(context, key, RequestForClearance(context));
        }
    }

    /// <summary>Called at each heartbeat while the vehicle waits for clearance. Repeats the request, or sets out after
    /// a timeout: a vehicle out of radio range would otherwise wait forever.</summary>
    public void AskAgainOrSetOut(AgentContext context)
    {
        if (context.Now - _repairedAt < plan.ContractNet.Lease * LeasesAwaited)
        {
            context.Send(plan.Dispatcher, RequestForClearance(context));
        }
        else
        {
            SetOut(context);
        }
    }

    public void Resume(AgentContext context, ResumeTour resume)
    {
        if (!AwaitsClearance)
        {
            return;
        }

        foreach (int id in resume.Fetched)
        {
            HandOver(context, id);
        }

        if (!cargo.Loads().All(resume.Kept.Contains))
        {
            return; // The award is in transit or was lost; the next request for clearance repeats it.
        }

        SetOut(context);
    }

    /// <summary>Gives up a load that the dispatcher says belongs to another vehicle. Ignored if this vehicle has the
    /// load aboard and is no longer waiting for clearance.</summary>
    public void HandOver(AgentContext context, int request)
    {
        if (cargo.Aboard.Contains(request) && !AwaitsClearance)
        {
            return;
        }

        Remove(context, request);
        cargo.Fail(context, [request], new FleetReason.LoadTaken());
    }

    /// <summary>Removes a load that another vehicle took a moment earlier, and reports the load as missed.</summary>
    public void LoseContestedLoad(AgentContext context, int request)
    {
        if (cargo.Aboard.Contains(request))
        {
            Remove(context, request);
            cargo.Miss(context, request, driver.PositionAt(context.Now));
        }
    }

    private VehicleRepaired RequestForClearance(AgentContext context)
    {
        NoticeFetchedLoads(context);
        return new VehicleRepaired(driver.PositionAt(context.Now), cargo.Loads());
    }

    private void SetOut(AgentContext context)
    {
        NoticeFetchedLoads(context);
        foreach (int request in cargo.Aboard)
        {
            context.TakeLoad(request, driver.PositionAt(context.Now));
        }

        AwaitsClearance = false;
        own.StartFrom(Route.Start with { Time = Math.Max(Route.Start.Time, context.Now.Micros) });
        own.Resequence(own.KeepsPosition);
        own.Change(route => route.AllowLateness());
        driver.SendStatus(context);
    }

    private void LeaveLoads(AgentContext context)
    {
        foreach (int request in cargo.Aboard)
        {
            context.LeaveLoad(request, driver.PositionAt(context.Now));
        }
    }

    private void NoticeFetchedLoads(AgentContext context)
    {
        foreach (int request in cargo.Aboard.Where(id => !context.HoldsLoad(id)).ToArray())
        {
            Remove(context, request);
            cargo.Fail(context, [request], Reason.LoadMissing);
        }
    }

    /// <summary>Takes a load out of the cargo and the route.</summary>
    private void Remove(AgentContext context, int request)
    {
        if (!cargo.Aboard.Remove(request))
        {
            return;
        }

        bool isLoading = driver.IsServing(request) && RouteSteps.TakesLoadAt(driver.Current!.Value);
        if (driver.IsHeadingFor(request) || driver.IsServing(request))
        {
            driver.SkipStop(context);
        }

        // If the vehicle was at the pickup, skipping that stop has already subtracted the load.
        if (!isLoading)
        {
            Unload(plan.Requests[request]);
        }

        own.Change(route => route.Remove(request));
    }

    private void Unload(TransportRequest request)
    {
        cargo.Carried -= request.Load;

        // On the way home, the route already starts in the depot with returns unloaded, so there is nothing to
        // subtract.
        if (!request.IsReturn || !driver.IsReturning)
        {
            own.StartFrom(Route.Start with
            {
                Load = Route.Start.Load - request.Load,
                Collected = Route.Start.Collected - (request.IsReturn ? request.Load : LoadVector.Zero),
            });
        }
    }
}
