namespace TaskSwarm.Logistics.Agents;

/// <summary>
/// A vehicle's recovery from a breakdown. Others may have fetched its loads meanwhile, so with loads aboard it waits
/// until the dispatcher says which are still its own.
/// </summary>
internal sealed class Recovery(FleetPlan plan, VehicleSpec spec, VehicleBidder bidder, Cargo cargo, Driver driver)
{
    public bool AwaitsClearance { get; private set; }

    private Route Route => bidder.Route;

    /// <summary>Whether it goes on with its whole sheet after a repair, however late.</summary>
    private bool KeepsAllStops => plan.Kept is { IsAsIs: true, Times: not null };

    /// <summary>
    /// Resets the vehicle to where it was at its last reaction. Its route keeps only the deliveries of loads aboard; an
    /// interrupted delivery is repeated, an interrupted pickup counts as done.
    /// </summary>
    public void Stand(AgentContext context, long lastFix)
    {
        driver.Interrupt(context);
        (bool wasInDepot, DutyLog? duty) = (driver.IsInDepot, driver.Steps.DutyWithout(driver.Goal));
        IEnumerable<Stop> stops = driver.Current is { } current ? Route.Stops.Prepend(current) : Route.Stops;
        Stop[] open = [.. stops.Where(s => cargo.Aboard.Contains(s.Request.Id) && s.Kind != StopKind.Pickup)];
        Stop[] home = driver.IsReturning ? [PlanInput.ReloadOf(spec)] : [];
        Stop[] kept = KeepsAllStops ? [.. home, .. stops.Where(stop => stop.Kind != StopKind.Charge)] : open;
        RouteStart start = driver.Halt(context, lastFix);

        LoadVector collected = cargo.Aboard.Select(id => plan.Requests[id]).Where(r => r.IsReturn)
            .Aggregate(cargo.TakenBack, (sum, r) => sum + r.Load);
        cargo.Carried = open.Aggregate(collected, (load, stop) => load - stop.Change + stop.Request.TakenBack);
        start = wasInDepot
            ? Route.StartInDepot(spec, start.Time)
            : start with { Load = cargo.Carried, Collected = collected };
        Route.Retime(spec with { PaceNanos = Route.Vehicle.PaceNanos, TimeFactor = Route.Vehicle.TimeFactor });
        Route.Reset(driver.WithBreaks(start with { Duty = duty }), kept);
        Route.AllowLateness();
        bidder.NextVersion();
    }

    /// <summary>Gives up the awards whose loads are not aboard, and asks for clearance for the others.</summary>
    public void ReportRepair(AgentContext context)
    {
        cargo.Fail(context, KeepsAllStops ? [] : [.. cargo.Awarded.Except(cargo.Aboard)], ReasonCode.HolderBrokeDown);
        AwaitsClearance = cargo.Aboard.Count > 0;
        if (AwaitsClearance)
        {
            context.Emit(new BrokeDownOnTour(driver.PositionAt(context.Now), cargo.Aboard.Count));
            KeepAsking(context, plan.ContractNet.ReplyWithin * 2);
        }

        driver.SendStatus(context);
    }

    /// <summary>The dispatcher does not answer while it negotiates or asks loads back, which takes far less than a
    /// heartbeat. So the vehicle asks at doubling intervals, until its heartbeats take over.</summary>
    public void KeepAsking(AgentContext context, SimDuration wait)
    {
        if (!AwaitsClearance)
        {
            return;
        }

        AskForClearance(context);
        if (wait < plan.ContractNet.Heartbeat)
        {
            context.Schedule(wait, new ClearanceTag(wait * 2));
        }
    }

    public void AskForClearance(AgentContext context) =>
        context.Send(plan.Dispatcher, new VehicleRepaired(driver.PositionAt(context.Now), cargo.Loads()));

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

        AwaitsClearance = false;
        bidder.StartFrom(Route.Start with { Time = Math.Max(Route.Start.Time, context.Now.Micros) });
        Route.AllowLateness();
        driver.SendStatus(context);
    }

    /// <summary>Removes a load that another vehicle has picked up, unless it is being unloaded right now.</summary>
    public void HandOver(AgentContext context, int request)
    {
        if (driver.IsServing(request))
        {
            return;
        }

        if (cargo.Aboard.Remove(request))
        {
            bidder.AbandonRound();
            if (driver.IsHeadingFor(request))
            {
                driver.SkipStop(context);
            }

            Unload(plan.Requests[request]);
            Route.Remove(request);
            bidder.NextVersion();
        }

        cargo.Fail(context, [request], "another has the load");
    }

    private void Unload(TransportRequest request)
    {
        cargo.Carried -= request.Load;

        // On the way home the route already starts in the depot, without returns.
        if (!request.IsReturn || !driver.IsReturning)
        {
            Route.StartFrom(Route.Start with
            {
                Load = Route.Start.Load - request.Load,
                Collected = Route.Start.Collected - (request.IsReturn ? request.Load : LoadVector.Zero),
            });
        }
    }
}

/// <summary>The timer after which a repaired vehicle asks for clearance again.</summary>
internal sealed record ClearanceTag(SimDuration NextWait) : IMessage;
