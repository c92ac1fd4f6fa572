namespace TaskSwarm.Logistics.Agents;

/// <summary>
/// A truck or drone. It owns its route: bids the marginal cost of the best insertion, drives in simulated time, waits
/// before departure rather than at the next stop (so that its route stays open longer), and gives up requests that it
/// cannot serve in time. It keeps a journal, so that a restart does not lose the loads aboard.
/// </summary>
internal sealed partial class VehicleAgent : Agent, IParticipantHost
{
    private readonly FleetPlan plan;
    private readonly int index;
    private readonly VehicleSpec spec;
    private readonly VehicleBidder planner;
    private readonly ContractNetParticipant participant;
    private readonly SortedSet<int> aboard = [];

    /// <summary>A vehicle of a fleet, in its depot.</summary>
    public VehicleAgent(FleetPlan plan, int index)
    {
        this.plan = plan;
        this.index = index;
        spec = plan.Fleet[index];
        planner = new VehicleBidder(spec) { Aboard = aboard };
        participant = new ContractNetParticipant(plan.ContractNet, this);
        position = spec.Depot;
    }

    public override bool KeepsJournal => true;

    private Route Route => planner.Route;

    public override void OnStart(AgentContext context)
    {
        participant.Register(context, FleetDirectory.Dispatcher);
    }

    public override void OnMessage(AgentContext context, AgentId sender, IMessage message)
    {
        lastFix = context.Now.Micros;
        switch (message)
        {
            case RoundCall call:
                AnswerCall(context, sender, call);
                break;
            case ResumeTour resume:
                Resume(context, resume);
                break;
            case LoadIsGone gone:
                Part(context, gone.Request);
                break;
            default:
                _ = participant.OnMessage(context, sender, message);
                if (message is AcceptProposal accept)
                {
                    TakeUp(context, accept.Task.Id);
                }

                break;
        }

        GoOn(context);
    }

    public override void OnTimer(AgentContext context, IMessage tag)
    {
        lastFix = context.Now.Micros;
        switch (tag)
        {
            case WakeTag wake:
                Wake(context, wake);
                break;
            default:
                if (participant.OnTimer(context, tag))
                {
                    Beat(context);
                }

                break;
        }

        GoOn(context);
    }

    // ---- contract net ---------------------------------------------------------------------------------------------

    public AgentDescription Describe(AgentContext context) => new() { Capacity = FleetPlan.DemandOf(spec.Capacity) };

    public BidDecision Evaluate(AgentContext context, CallForProposals call)
    {
        if (IsClosed(context.Now.Micros) || planner.OpenRound != 0)
        {
            return BidDecision.Refuse("busy", new UnmetConstraint(
                Obstacle.Room, "is broken down, about to leave, or in a re-auction"));
        }

        var id = call.Task.Id.Number;
        if (participant.Find(call.Task.Id) is not null || aboard.Contains(id))
        {
            return BidDecision.Propose(0); // The vehicle already holds the task, so the marginal cost is 0.
        }

        DropFromRoute(id);
        AdvanceTo(context.Now.Micros);
        var request = plan.RequestOf(call.Task);
        if (!request.Load.FitsIn(spec.Capacity))
        {
            return BidDecision.Refuse("too small", RouteShortfall.Of(Route, request, plan.Skills));
        }

        var insertion = Route.BestInsertion(request);
        if (insertion.IsFeasible)
        {
            var with = Route.Copy();
            with.Insert(request, insertion);
            return BidDecision.Propose(insertion.Cost / 1e9, TermsOf(request, with));
        }

        var changed = call.Terms switch
        {
            AdditionalTours => Route.WithTourFor(request),
            PlacesOfOthers => Route.WithTourFor(request) ?? Route.InPlaceOfOthers(request, planner.IsOpen),
            _ => null,
        };
        return changed is not null
            ? BidDecision.Propose((changed.Cost - Route.Cost) / 1e9, TermsOf(request, changed))
            : RouteShortfall.Refuse(Route, request, plan.Skills);
    }

    public bool OnAwarded(AgentContext context, HeldTask held)
    {
        var id = held.Task.Id.Number;
        if (planner.Has(id) || aboard.Contains(id) || (IsUnderWayTo(id) && !isVoid))
        {
            return true; // Agreed in a re-auction: the award only confirms it.
        }

        if (planner.OpenRound != 0 || awaitsClearance)
        {
            return false;
        }

        AdvanceTo(context.Now.Micros);
        var request = plan.RequestOf(held.Task);
        return planner.TryTake(request) || TryAddTour(request) || TryReplaceOthers(context, request);
    }

    /// <summary>Gives up less important requests for one that has no room beside them.</summary>
    private bool TryReplaceOthers(AgentContext context, TransportRequest request)
    {
        if (Route.InPlaceOfOthers(request, planner.IsOpen) is not { } changed)
        {
            return false;
        }

        int[] given = [.. Route.Stops.Where(s => s.Kind != StopKind.Reload).Select(s => s.Request.Id).Distinct()
            .Where(id => changed.IndexOf(id) < 0)];
        Route.Reset(Route.Start, changed.Stops);
        planner.Rename();
        foreach (var id in given)
        {
            FailTask(context, id, new Reason(ReasonCode.NotPlanned, "it gives way to a more important one"));
        }

        return true;
    }

    /// <summary>Adds a tour for a request that no tour of the route has room for.</summary>
    private bool TryAddTour(TransportRequest request)
    {
        if (Route.WithTourFor(request) is not { } longer)
        {
            return false;
        }

        Route.Reset(Route.Start, longer.Stops);
        planner.Rename();
        return true;
    }

    /// <summary>Inserts the stops of an award again if they have been removed since the award was first
    /// received.</summary>
    private void TakeUp(AgentContext context, TaskId task)
    {
        if (participant.Find(task) is { } held && !OnAwarded(context, held))
        {
            participant.Fail(context, task, ReasonCode.NoLongerPossible);
        }
    }

    public bool OnCancelled(AgentContext context, HeldTask held, Reason reason)
    {
        var id = held.Task.Id.Number;
        if (aboard.Contains(id))
        {
            return false;
        }

        planner.AbandonRound();
        if (IsUnderWayTo(id))
        {
            VoidCurrentStop();
        }

        DropFromRoute(id);
        return true;
    }

    // ---- re-auction -----------------------------------------------------------------------------------------------

    private void AnswerCall(AgentContext context, AgentId dispatcher, RoundCall call)
    {
        if (planner.OpenRound == 0)
        {
            AdvanceTo(context.Now.Micros);
            planner.IsClosed = IsClosedTo(call, context.Now.Micros);
        }

        var wasOpen = planner.OpenRound;
        if (planner.Answer(call, context.Stream(StreamPurposes.Market)) is { } answer)
        {
            context.Send(dispatcher, answer);
        }

        if (planner.OpenRound != 0 && planner.OpenRound != wasOpen)
        {
            roundOpened = context.Now.Micros;
        }
    }

    /// <summary>Whether the vehicle refuses negotiations: it is broken down or about to leave with its route.</summary>
    private bool IsClosed(long now) =>
        awaitsClearance || (mode == Mode.Idle && Route.Count > 0 && DepartureAt(now) - now < ClosingMicros);

    /// <summary>Central planning also excludes a vehicle that is about to finish its current stop; after reporting its
    /// route a vehicle waits for the result.</summary>
    private bool IsClosedTo(RoundCall call, long now) => call switch
    {
        ReportRoute => IsClosed(now) || (mode != Mode.Idle && Route.Start.Time - now < ClosingMicros),
        FollowRoute => awaitsClearance,
        _ => IsClosed(now),
    };

    private long ClosingMicros => 4 * plan.ContractNet.ReplyWithin.Micros;

    private void DropFromRoute(int request)
    {
        if (!aboard.Contains(request) && Route.Remove(request))
        {
            planner.Rename();
        }
    }

    /// <summary>The bid's effect on distance, load and times, for explanations of the award.</summary>
    private BidTerms TermsOf(TransportRequest request, Route with)
    {
        var first = with.IndexOf(request.Id);
        var last = Math.Max(first, with.IndexOf(request.Id, first + 1));
        var load = with.InitialLoad.ShareOf(spec.Capacity);
        for (var stop = 0; stop < with.Count; stop++)
        {
            load = Math.Max(load, with.LoadAfter(stop).ShareOf(spec.Capacity));
        }

        return new BidTerms
        {
            Metres = (with.Length - Route.Length) / 1e3,
            Load = load,
            Start = new SimTime(with.BeginOf(first)),
            End = new SimTime(with.BeginOf(last) + with.Stops[last].ServiceMicros),
        };
    }

    /// <summary>Reports the actual position and loads.</summary>
    private void SendStatus(AgentContext context) => context.Send(
        FleetDirectory.Dispatcher, new VehicleStatus(PositionAt(context.Now.Micros), !IsBack, Loads()));

    private List<LoadAboard> Loads() =>
        [.. aboard.Select(id => new LoadAboard(id, participant.Find(new TaskId(id))?.Attempt ?? 0))];

    private void FailTask(AgentContext context, int request, Reason reason)
    {
        var task = new TaskId(request);
        if (participant.Find(task) is not null)
        {
            participant.Fail(context, task, reason);
        }
    }

    private bool IsAwarded(int request) => participant.Find(new TaskId(request)) is not null;

    private sealed record WakeTag(int Number) : IMessage;

    /// <summary>An open round is abandoned after this many reply times.</summary>
    private const int LapseFactor = 12;

    private bool awaitsClearance;
    private long lastFix;
    private long roundOpened;

    public override void OnSpeedChanged(AgentContext context)
    {
        lastFix = context.Now.Micros;
        planner.AbandonRound();
        AdvanceTo(context.Now.Micros);
        var pace = (long)Math.Ceiling(spec.PaceNanos / context.SpeedFactor);
        var (before, factor) = (Route.Vehicle.TimeFactor, spec.TimeFactor / context.SpeedFactor);
        Route.Retime(Route.Vehicle with { PaceNanos = Math.Max(1, pace), TimeFactor = factor });
        planner.Rename();
        if (IsMoving)
        {
            DriveOnFromHere(context, factor / before);
        }

        GiveUpWhatIsLate(context);
        GoOn(context);
    }

    /// <summary>Splits the leg at the current position and continues at the new speed.</summary>
    private void DriveOnFromHere(AgentContext context, double slowdown)
    {
        var left = legLength - LengthAt(context.Now.Micros);
        var share = (double)(legArrive - context.Now.Micros) / Math.Max(1, legArrive - legDepart);
        var micros = spec.Roads is null ? Route.Vehicle.TravelMicros(left) : (long)(legPlanned * share * slowdown);
        var (driving, target) = (mode, legTo);
        EndLeg(context);
        BeginLeg(context, driving, position, target, new Trip(left, micros));
        var start = Route.Start;
        var time = driving == Mode.Returning
            ? legArrive + (start.InDepot ? spec.TurnaroundAfter(driven + left - charged) : 0)
            : current!.Value.Site.BeginAt(legArrive) + current.Value.ServiceMicros;
        Route.StartFrom(start with { Time = time });
        planner.Rename();
    }

    /// <summary>
    /// Gives up requests that can no longer be served in time, starting with the last one before the first late stop,
    /// so that the others stay feasible. Loads aboard, or being picked up, are delivered late.
    /// </summary>
    private void GiveUpWhatIsLate(AgentContext context)
    {
        int late;
        while ((late = Route.FirstLate()) >= 0)
        {
            var victim = -1;
            for (var k = Math.Min(late, Route.Count - 1); k >= 0 && victim < 0; k--)
            {
                var id = Route.Stops[k].Request.Id;
                victim = aboard.Contains(id) || IsUnderWayTo(id) ? -1 : id;
            }

            if (victim < 0)
            {
                Route.AllowLateness();
                break;
            }

            Route.Remove(victim);
            FailTask(context, victim, ReasonCode.WindowMissed);
        }

        planner.Rename();
    }

    private bool IsUnderWayTo(int request) =>
        current is { Kind: StopKind.Pickup or StopKind.Collection } stop && stop.Request.Id == request
        && mode is Mode.Driving or Mode.Waiting;

    /// <summary>
    /// The load of the current destination is no longer awarded to the vehicle: it drives there without serving.
    /// </summary>
    private void VoidCurrentStop()
    {
        isVoid = true;
        var start = Route.Start;
        Route.StartFrom(start with
        {
            Time = mode == Mode.Waiting ? arrived : legArrive,
            Load = start.Load - current!.Value.Change,
            Collected = current.Value.Kind == StopKind.Collection
                ? start.Collected - current.Value.Change
                : start.Collected,
            Duty = WithoutStop(start.Duty, current.Value),
        });
        if (mode == Mode.Waiting)
        {
            (mode, current) = (Mode.Idle, null);
        }
    }

    public override void OnRestart(AgentContext context, bool restored)
    {
        planner.AbandonRound();
        (wakeAt, confirmBy) = (NotSet, NotSet);
        if (mode == Mode.Serving && (current!.Value.Kind == StopKind.Pickup || current.Value.Request.IsReturn))
        {
            EndService(context);
        }

        StandWhereItBrokeDown(context);
        participant.OnRestart(context);
        foreach (var held in participant.Held.Where(h => !aboard.Contains(h.Task.Id.Number)).ToArray())
        {
            participant.Fail(context, held.Task.Id, ReasonCode.HolderBrokeDown);
        }

        lastFix = context.Now.Micros;
        awaitsClearance = aboard.Count > 0;
        if (awaitsClearance)
        {
            context.Emit(new BrokeDownOnTour(position, aboard.Count));
            AskForClearance(context);
        }

        SendStatus(context);
        GoOn(context);
    }

    /// <summary>
    /// Resets the vehicle to its last recorded position. Its route keeps only the deliveries of loads aboard; an
    /// interrupted delivery is repeated, an interrupted pickup counts as done.
    /// </summary>
    private void StandWhereItBrokeDown(AgentContext context)
    {
        var now = context.Now.Micros;
        var wasInDepot = IsInDepot;
        var open = Route.Stops.Where(s => aboard.Contains(s.Request.Id) && s.Kind != StopKind.Pickup).ToList();
        if (current is { } stop && aboard.Contains(stop.Request.Id) && stop.Kind != StopKind.Pickup)
        {
            open.Insert(0, stop);
        }

        if (IsMoving)
        {
            var length = LengthAt(lastFix);
            position = PositionAt(lastFix);
            context.Emit(new LegDriven(
                legFrom, position, new(legDepart), length, LoadPermille()));
            driven += length;
        }

        var collected = aboard.Select(id => plan.Requests[id]).Where(r => r.IsReturn)
            .Aggregate(LoadVector.Zero, (sum, r) => sum + r.Load);
        var load = collected;
        foreach (var left in open)
        {
            load -= left.Change;
        }

        var start = wasInDepot
            ? Route.StartInDepot(spec, Math.Max(now, Route.Start.Time))
            : new RouteStart(position, now, load, driven, InDepot: false) { Collected = collected, Charged = charged };
        var log = Route.Start.Duty;
        start = start with { Duty = current is { } missed && !isVoid ? WithoutStop(log, missed) : log };
        (mode, current, carried) = (Mode.Idle, null, load);
        Route.Retime(spec with { PaceNanos = Route.Vehicle.PaceNanos, TimeFactor = Route.Vehicle.TimeFactor });
        Route.Reset(start, open);
        Route.AllowLateness();
        planner.Rename();
        context.Publish(Kernel.World.Body.At(position));
    }

    private void AskForClearance(AgentContext context) =>
        context.Send(FleetDirectory.Dispatcher, new VehicleRepaired(position, Loads()));

    private void Resume(AgentContext context, ResumeTour resume)
    {
        if (!awaitsClearance)
        {
            return;
        }

        foreach (var id in resume.Fetched)
        {
            Part(context, id);
        }

        foreach (var load in Loads())
        {
            if (!resume.Kept.Contains(load))
            {
                return; // The award is in transit or was lost; the next request for clearance repeats it.
            }
        }

        awaitsClearance = false;
        Route.StartFrom(Route.Start with { Time = Math.Max(Route.Start.Time, context.Now.Micros) });
        Route.AllowLateness();
        planner.Rename();
        SendStatus(context);
    }

    /// <summary>
    /// Removes a load that another vehicle has picked up, and its delivery, unless it is being unloaded right now.
    /// </summary>
    private void Part(AgentContext context, int id)
    {
        if (mode == Mode.Serving && current!.Value.Request.Id == id)
        {
            return;
        }

        if (aboard.Remove(id))
        {
            planner.AbandonRound();
            if (mode is Mode.Driving or Mode.Waiting && current!.Value.Request.Id == id)
            {
                VoidCurrentStop();
            }

            Unload(plan.Requests[id]);
            Route.Remove(id);
            planner.Rename();
        }

        FailTask(context, id, "another has the load");
    }

    private void Unload(TransportRequest request)
    {
        carried -= request.Load;
        var start = Route.Start;
        if (!request.IsReturn)
        {
            Route.StartFrom(start with { Load = start.Load - request.Load });
        }
        else if (mode != Mode.Returning)
        {
            // On the way home the route already starts in the depot, without returns.
            Route.StartFrom(start with
            {
                Load = start.Load - request.Load,
                Collected = start.Collected - request.Load,
            });
        }
    }

    /// <summary>At each heartbeat, reports the position and repeats an unanswered request for clearance.</summary>
    private void Beat(AgentContext context)
    {
        if (planner.OpenRound != 0
            && context.Now.Micros - roundOpened >= LapseFactor * plan.ContractNet.ReplyWithin.Micros)
        {
            // The outcome was lost. Undoing the round is safe: awards and cancellations carry its result.
            planner.AbandonRound();
        }

        if (context.Now.Micros >= plan.PlanningEndMicros)
        {
            // The stop that the vehicle is driving to is no longer in its route.
            var next = isVoid ? null : current?.Request;
            foreach (var id in planner.FindUnplanned(
                participant.Held.Select(h => h.Task.Id.Number).Where(id => id != next?.Id), context.Now.Micros,
                LapseFactor * ClosingMicros))
            {
                FailTask(context, id, ReasonCode.NoLongerPossible);
            }
        }

        if (awaitsClearance)
        {
            AskForClearance(context);
        }
        else if (!IsBack)
        {
            PublishBody(context);
            SendStatus(context);
        }
    }
}
