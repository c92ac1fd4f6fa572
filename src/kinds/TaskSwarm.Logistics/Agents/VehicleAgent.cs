using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Elections;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Routing;
using TaskSwarm.Kernel.Routing.Queues;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;
using TaskSwarm.Logistics.Forks;
using TaskSwarm.Logistics.Futures;
using TaskSwarm.Logistics.Plans;
using TaskSwarm.Logistics.Queues;
using TaskSwarm.Logistics.Reauction;
using TaskSwarm.Routing.Lots;

namespace TaskSwarm.Logistics.Agents;

/// <summary>
/// A truck or drone that owns its route. <see cref="RouteBids"/> and <see cref="VehicleBidder"/> negotiate the route,
/// <see cref="Driver"/> follows it, and <see cref="Recovery"/> resumes it after a breakdown. The agent keeps a journal,
/// so that a restart does not lose the loads aboard.
/// </summary>
internal sealed class VehicleAgent : Agent, IParticipantHost, IStopsAtCrash, IInterimWorker
{
    /// <summary>An open re-auction round is abandoned after this many reply timeouts.</summary>
    private const int LapseFactor = 12;

    /// <summary>A route is reported from a turning point at least this many reply timeouts ahead, so that the new route
    /// arrives before the vehicle gets there.</summary>
    private const int RepliesBeforeTurn = 8;

    /// <summary>A vehicle waits in its depot for at most this many further calls for bids, one reply timeout each.
    /// </summary>
    private const int MaxCallsAwaited = 20;

    private readonly FleetPlan _plan;
    private readonly VehicleSpec _spec;
    private readonly ContractNetParticipant _participant;
    private readonly Cargo _cargo;
    private readonly OwnedRoute _own;
    private readonly VehicleBookings _bookings;
    private readonly VehicleBidder _bidder;
    private readonly RouteBids _bids;
    private readonly WakeTimer _timer = new();
    private readonly Driver _driver;
    private readonly SheetRecall _recall;
    private readonly Recovery _recovery;
    private readonly DispatcherLink _link;
    private readonly bool _isRetired;

    /// <summary>The time of the last handled event or crash. After a restart, the vehicle stands where it was at that
    /// time.</summary>
    private long _lastFix;
    private long _roundOpened;

    /// <summary>The time passed to <see cref="Driver.TurnFrom"/> for the last route report, kept to find the same turn
    /// again. Null if that report had no turn.</summary>
    private long? _turnReported;

    public VehicleAgent(FleetPlan plan, int index)
    {
        _plan = plan;
        _spec = plan.Fleet[index];
        _participant = new ContractNetParticipant(plan.ContractNet, this);
        _cargo = new Cargo(_participant);
        _own = new OwnedRoute(_spec) { Aboard = _cargo.Aboard, Kept = plan.Kept };
        _bookings = new VehicleBookings(plan, _own);
        _bidder = new VehicleBidder(plan, index, _own, _bookings);
        _bids = new RouteBids(plan, _spec, _own, _bidder, _bookings);
        var tour = new TourLog(plan, _spec, _cargo);
        var visit = new PlaceVisit(plan.Places, plan.Queues);
        _driver = new Driver(plan, index, _own, _cargo, tour, _timer, visit, _bookings);
        _recall = new SheetRecall(plan, index, _cargo, _driver, tour, _timer, visit);
        _recovery = new Recovery(plan, _spec, _own, _cargo, _driver);
        _link = new DispatcherLink(plan);
        Refit = new RouteRefit(plan, index, _own, _cargo, _driver);
        _isRetired = plan.Retired.Contains(index);
    }

    public override bool KeepsJournal => true;

    public override bool IsOutdated => Refit.IsDue;

    public RouteRefit Refit { get; }

    public ContractNetParticipant Participant => _participant;

    /// <inheritdoc cref="Driver.IsBack"/>
    public bool IsBack => _driver.IsBack;

    public IReadOnlyList<LoadAboard> Loads => _cargo.Loads();

    /// <summary>When the vehicle next departs, arrives, or begins or ends a service; null if no timer is set.</summary>
    public long? WakeAt => _timer.At;

    /// <summary>The caller must not change it.</summary>
    public Route Route => _own.Route;

    /// <inheritdoc cref="VehicleBookings.Calendar"/>
    public PlaceCalendar? Calendar => _bookings.Calendar;

    private ArrivalsSoFar Arrivals => _driver.Wait.Arrivals;

    private long ReplyMicros => _plan.ContractNet.ReplyWithin.Micros;

    private long ClosingMicros => 4 * ReplyMicros;

    public override void OnStart(AgentContext context)
    {
        _participant.Register(context, _plan.Dispatcher);
        if (context.Now.Micros > 0 || _plan.Kept.IsNone)
        {
            return;
        }

        int index = FleetAgentIds.IndexOf(context.Self);
        VehicleDayHistory? past = _plan.Kept.PastOf(index);
        if (past is not null || _plan.Kept.RouteOf(index).Length > 0)
        {
            _own.Reset(past?.Start ?? _own.Route.Start, _plan.Kept.RouteOf(index));
            _own.DropLate(isCommitted: _ => true);
        }

        foreach (TransportRequest request in
            _plan.Requests.Where(order => order.ReleaseMicros < _plan.Kept.Now).OrderBy(order => order.ReleaseMicros))
        {
            Arrivals.Hear(request);
        }

        if (past is { Steps.Count: > 0 })
        {
            _recall.Advance(context);
        }

        _driver.TakeBookedTimes(context);
        Book(context);
    }

    public override void OnMessage(AgentContext context, AgentId sender, IMessage message)
    {
        _link.Hear(context.Now, sender);
        switch (message)
        {
            case RoundCall call:
                AnswerCall(context, sender, call);
                break;
            case BeliefsShared shared:
                _bidder.Hear(shared);
                break;
            case DepartureAdvice advice when _driver.IsIdle:
                _driver.Wait.Hear(advice, context.Now.Micros);
                break;
            case DepartureAdvice:
                break;
            case QueueTurn turn:
                _driver.Hear(context, turn);
                break;
            case TimesGranted granted:
                if (_bookings.Hear(granted))
                {
                    Advance(context, isAfterAnswer: true);
                }

                return;
            case ResumeTour resume:
                _recovery.Resume(context, resume);
                break;
            case LoadIsGone gone:
                _recovery.HandOver(context, gone.Request);
                break;
            case AnotherWasQuicker quicker:
                _recovery.LoseContestedLoad(context, quicker.Load);
                break;
            default:
                _participant.OnMessage(context, sender, message);
                break;
        }

        Advance(context);
    }

    public override void OnTimer(AgentContext context, IMessage tag)
    {
        if (tag is WakeTag wake)
        {
            Wake(context, wake);
        }
        else if (tag is PlaceTag place)
        {
            _driver.ShowPlace(context, place);
        }
        else if (_participant.HandleTimer(context, tag) == ParticipantTimer.Heartbeat)
        {
            OnHeartbeat(context);
        }

        _recovery.RepeatRequest(context, tag);
        Advance(context);
    }

    public override void OnSpeedChanged(AgentContext context)
    {
        _own.UndoRound();
        _driver.ChangeSpeed(context);
        Advance(context);
    }

    public override void OnScenarioChanged(AgentContext context)
    {
        Refit.Apply(context);
        Advance(context);
    }

    public override void OnRestart(AgentContext context, bool restored)
    {
        _own.UndoRound();
        _recall.Abort(context);
        _recovery.Stand(context, _lastFix);
        _participant.OnRestart(context);
        _recovery.ReportRepair(context);
        _bookings.AskAgain();
        Advance(context);
    }

    public void OnCrash(AgentContext context, bool isLost)
    {
        _lastFix = context.Now.Micros;
        _recall.Abort(context);
        _recovery.BreakDown(context, _link.IsBad);
        _bookings.Request(context, [], isAfterAnswer: false);
        if (isLost)
        {
            _driver.StopAfterBreakdown(context, _lastFix);
        }
    }

    public Vec3 PositionAt(SimTime time) => _driver.PositionAt(time);

    public Vec3? BidderPosition(SimTime now) => PositionAt(now);

    public double? BidderBattery(SimTime now) => _spec.RangeMillimetres < VehicleSpec.Unlimited
        ? Math.Clamp(1 - ((double)_driver.UsedAt(now.Micros) / _spec.RangeMillimetres), 0, 1)
        : null;

    public bool MayGiveUp(int request) => _own.IsOpen(request);

    /// <summary>The vehicle's route, starting now; null while the vehicle takes no requests. The caller must not change
    /// it.</summary>
    public Route? OpenRoute(SimTime now)
    {
        if (IsClosed(now.Micros))
        {
            return null;
        }

        _driver.AdvanceTo(now.Micros);
        return _bookings.ForBids(_own.Route);
    }

    /// <summary>The <see cref="OpenRoute"/> with a request, as a bid would have it; null if that does not fit.
    /// </summary>
    public Route? With(Route open, TransportRequest request) =>
        open.With(request) ?? _bookings.WithOthersMoved(open, route => route.With(request));

    public BidDecision Evaluate(AgentContext context, CallForProposals call)
    {
        Arrivals.Hear(_plan.Requests[call.Task.Id.Number]);
        if (_isRetired)
        {
            return _cargo.Aboard.Contains(call.Task.Id.Number)
                ? BidDecision.Propose(0)
                : BidDecision.Refuse(new FleetReason.Retired());
        }

        if (_plan.Districts is not null && _link.IsSilent(context.Now))
        {
            // Refuse: a request won from another district would pass to this vehicle's dispatcher, which may be down.
            return BidDecision.Refuse(
                new FleetReason.WithoutDispatcher(),
                new UnmetConstraint(Obstacle.Room, new FleetReason.DispatcherUnheard()));
        }

        if (_own.IsPinned(call.Task.Id.Number) && _own.Has(call.Task.Id.Number) && !_recovery.AwaitsClearance)
        {
            return BidDecision.Propose(0); // The award was lost, but the pinned stop is still in the route.
        }

        if (IsClosed(context.Now.Micros) || _own.OpenRound != 0)
        {
            return BidDecision.Refuse(new FleetReason.Busy(), new UnmetConstraint(
                Obstacle.Room, new FleetReason.Unavailable()));
        }

        int id = call.Task.Id.Number;
        if (_cargo.IsAwarded(id) || _cargo.Aboard.Contains(id))
        {
            return BidDecision.Propose(0); // The vehicle already holds the task, so the marginal cost is 0.
        }

        _own.Drop(id);
        TransportRequest wanted = _plan.RequestOf(call.Task);
        if (_cargo.HasMissed(id, FleetPlan.OriginOf(wanted, _spec)))
        {
            return BidDecision.Refuse(
                new FleetReason.FoundNoLoad(), new UnmetConstraint(Obstacle.Room, new FleetReason.SearchedInVain()));
        }

        _driver.AdvanceTo(context.Now.Micros);
        if (!_bidder.ExpectsMore && _plan is { Router: null, Reauction.IsEnabled: true }
            && _plan.Requests[id] is { Pickup: not null } request && request.ReleaseMicros > _plan.PlanningEndMicros)
        {
            _bidder.ExpectMore();
        }

        Diversion? turn = _driver.TurnFrom(context.Now.Micros);
        BidDecision bid = _bids.For(wanted, call.Terms, context.Now.Micros, turn, isOnTour: !_driver.IsInDepot);
        _bookings.NoteRefusal(context, id, bid);
        return bid;
    }

    public double? Quote(AgentContext context, CallForProposals call) =>
        Evaluate(context, call with { Terms = null }) is { Refusal: null } bid ? bid.Cost : null;

    public void Take(AgentContext context, AcceptProposal award)
    {
        _participant.OnMessage(context, award.Conversation.Initiator, award with { Terms = null });
        Advance(context);
    }

    public bool OnAwarded(AgentContext context, HeldTask held)
    {
        int id = held.Task.Id.Number;
        if (!_cargo.Aboard.Contains(id) && _cargo.HasMissed(id, FleetPlan.OriginOf(_plan.RequestOf(held.Task), _spec)))
        {
            // A central plan does not know that the vehicle already missed the load there, since that report may be
            // lost.
            DropStops(context, id);
            _participant.Fail(context, held.Task.Id, Reason.LoadMissing);
            return true;
        }

        if (_recall.CatchUp(context, id) || (_recall.IsRunning && context.Now.Micros < _plan.Kept.Now))
        {
            return true; // During the replay, only the kept plan makes awards.
        }

        if (_own.Has(id) || _cargo.Aboard.Contains(id) || (_driver.IsFetching(id) && _driver.Goal is not null))
        {
            return true; // Agreed in a re-auction: the award only confirms it.
        }

        if (_own.OpenRound != 0 || _recovery.AwaitsClearance || _isRetired)
        {
            return false;
        }

        long now = context.Now.Micros;
        _driver.AdvanceTo(now);
        int[]? displaced =
            _bids.Take(_plan.RequestOf(held.Task), now, _driver.TurnFrom(now), turn => _driver.Take(context, turn));
        _cargo.Fail(context, displaced ?? [], new(ReasonCode.NotPlanned) { Data = new FleetReason.Displaced() });
        if (held.Terms is MoreCalls more)
        {
            long calls = Math.Min(more.Count, MaxCallsAwaited) * ReplyMicros;
            _driver.StayUntil(now + calls + ClosingMicros);
        }

        return displaced is not null;
    }

    /// <summary>Handles a repeated award like a new one, because the request's stops may have been removed since the
    /// first award.</summary>
    public void OnAwardedAgain(AgentContext context, HeldTask held)
    {
        if (!OnAwarded(context, held))
        {
            _participant.Fail(context, held.Task.Id, ReasonCode.NoLongerPossible);
        }
    }

    public bool OnCancelled(AgentContext context, HeldTask held, Reason reason)
    {
        int id = held.Task.Id.Number;
        if (_cargo.Aboard.Contains(id))
        {
            return false;
        }

        // Keep the stops: the route covers the time after the replay, and may fetch the very load that was stranded.
        if (context.Now.Micros < _plan.Kept.Now && reason.Code == ReasonCode.HolderBrokeDown)
        {
            return true;
        }

        // Keep the request when its lease expires on tour. Silence is normal beyond radio range, and vehicles that
        // turned back there would never reach distant stops.
        if (_plan.RadioReach is not null && !_driver.IsIdle && reason == ContractNetParticipant.LeaseExpired)
        {
            return false;
        }

        DropStops(context, id);
        return true;
    }

    private void Wake(AgentContext context, WakeTag wake)
    {
        if (!_timer.TryTake(wake))
        {
            return;
        }

        if (_recall.IsRunning)
        {
            _recall.Advance(context);
        }
        else
        {
            _driver.Wake(context);
        }
    }

    private void DropStops(AgentContext context, int request)
    {
        if (_driver.IsFetching(request))
        {
            _driver.SkipStop(context);
        }

        _own.Drop(request);
    }

    private void Advance(AgentContext context, bool isAfterAnswer = false)
    {
        _lastFix = context.Now.Micros;
        if (_recovery.AwaitsClearance)
        {
            return;
        }

        _driver.TakeBookedTimes(context);
        if (!AwaitsAward(_own.Route, _lastFix))
        {
            _driver.Advance(context);
        }

        Book(context, isAfterAnswer);
    }

    private void Book(AgentContext context, bool isAfterAnswer = false)
    {
        if (_bookings.Calendar is not null)
        {
            _bookings.Request(context, _driver.StaysAhead(context.Now.Micros), isAfterAnswer);
        }
    }

    /// <summary>Whether the vehicle must wait for the award of a pinned request that its next step needs. The request
    /// may be unreleased, or its award lost until the lease expires. The driver would otherwise leave without the
    /// request.</summary>
    private bool AwaitsAward(Route route, long now) => !_plan.Kept.IsNone
        && (route.Start.InDepot || route.NextBreak is null) && RouteSteps.StopsOfTour(route)
            .Where((stop, k) => k == 0 || stop.Kind == StopKind.DropOff).Select(stop => stop.Request)
            .Any(r => !_cargo.Aboard.Contains(r.Id) && !_cargo.IsAwarded(r.Id) && _own.IsPinned(r.Id)
                && now <= r.ReleaseMicros + (LapseFactor * _plan.ContractNet.Lease.Micros));

    private void AnswerCall(AgentContext context, AgentId dispatcher, RoundCall call)
    {
        if ((_bidder.IsNew(call) ? AnswerNew(context, call) : _bidder.AnswerAgain(call)) is { } answer)
        {
            context.Send(dispatcher, answer);
        }
    }

    private RoundReply? AnswerNew(AgentContext context, RoundCall call)
    {
        long now = context.Now.Micros;
        int wasOpen = _own.OpenRound;
        Route? turning = null;
        call = call is AdoptPlan adopt ? _bidder.Close(adopt) : call;
        if (wasOpen == 0 && call is OpenLots or ReportRoute or FollowRoute)
        {
            _driver.AdvanceTo(now);
            _bidder.IsClosed = IsClosedTo(call, now);
            turning = call switch
            {
                OpenLots open => TurningRoute(Math.Max(open.Until, now + (RepliesBeforeTurn * ReplyMicros))),
                ReportRoute => TurningRoute(now + (RepliesBeforeTurn * ReplyMicros)),
                _ => null,
            };
        }

        call = call is FollowRoute follow ? TurnFor(context, follow) : call;
        RoundReply? answer = _bidder.Answer(context, this, call, turning, Arrivals);
        if (_own.OpenRound != 0 && _own.OpenRound != wasOpen)
        {
            _roundOpened = now;
        }

        return answer;
    }

    /// <summary>The route from the first turning point after time <paramref name="from"/>; null if the vehicle cannot
    /// turn. A session can change more of this route than of the committed one.</summary>
    private Route? TurningRoute(long from)
    {
        Diversion? turn = _driver.TurnFrom(from);
        _turnReported = turn is null ? null : from;
        return turn?.Route;
    }

    /// <summary>Takes the reported turn if the new route needs it. Otherwise removes the vehicle's current destination
    /// from the front of the new route.</summary>
    /// <returns>The <see cref="FollowRoute"/> call, adjusted to the resulting route.</returns>
    private FollowRoute TurnFor(AgentContext context, FollowRoute follow)
    {
        Diversion? turn = _turnReported >= context.Now.Micros ? _driver.TurnFrom(_turnReported.Value) : null;
        _turnReported = null;
        if (turn is null || !CentralRoutePlanner.IsSame(turn.Route.Stops, follow.Before))
        {
            return follow;
        }

        if (turn.IsNeedlessFor(follow.Stops))
        {
            return follow with { Before = [.. Route.Stops], Stops = [.. follow.Stops.Skip(turn.IsHomeward ? 0 : 1)] };
        }

        _driver.Take(context, turn);
        return follow;
    }

    /// <summary>Whether the vehicle refuses negotiations: it is broken down, retired or about to leave.</summary>
    private bool IsClosed(long now) => _recovery.AwaitsClearance || _isRetired
        || (_driver.IsIdle && _own.Route.Count > 0 && _driver.LeavesAt(now) - now < ClosingMicros);

    /// <summary>Whether the vehicle refuses a session's call. Besides the cases of <see cref="IsClosed"/>, it refuses
    /// if it will move on before the session's result arrives.</summary>
    private bool IsClosedTo(RoundCall call, long now) => call switch
    {
        ReportRoute => IsClosed(now) || (_driver.IsCommitted && _own.Route.Start.Time - now < ClosingMicros),
        OpenLots open => !TryStayUntil(Math.Max(open.Until, now + ClosingMicros), now) || IsClosed(now),
        _ => _recovery.AwaitsClearance,
    };

    /// <summary>Whether the route will stay unchanged until <paramref name="time"/>. A vehicle in its depot delays its
    /// departure for that, unless a stop would become late.</summary>
    private bool TryStayUntil(long time, long now)
    {
        if (_driver.IsCommitted)
        {
            return _own.Route.Start.Time >= time;
        }

        if (_driver.IsIdle && _own.Route.Count > 0 && _driver.LeavesAt(now) < time)
        {
            _driver.StayUntil(time);
        }

        return !_driver.IsIdle || _own.Route.Count == 0 || _driver.LeavesAt(now) >= time;
    }

    private void OnHeartbeat(AgentContext context)
    {
        long now = context.Now.Micros;
        _link.CountHeartbeat(context.Now);
        if (now - _roundOpened >= LapseFactor * ReplyMicros)
        {
            // The round's outcome was lost. Undoing the round is safe: awards and cancellations carry its result.
            _own.UndoRound();
        }

        if (now >= _plan.PlanningEndMicros && !_recall.IsRunning)
        {
            // The stop that the vehicle is driving to is no longer in its route.
            IEnumerable<int> awarded = _cargo.Awarded.Where(id => id != _driver.Goal?.Request.Id);
            _cargo.Fail(
                context, _own.FindUnplanned(awarded, now, LapseFactor * ClosingMicros), ReasonCode.NoLongerPossible);
        }

        if (_recovery.AwaitsClearance)
        {
            _recovery.AskAgainOrSetOut(context);
        }
        else if (!_driver.IsBack)
        {
            _driver.ReportPosition(context);
        }
    }

    /// <summary>The timer message for the <see cref="Driver"/>. Stored runs contain this type's full name, so do not
    /// rename or move it.</summary>
    internal sealed record WakeTag(int Number) : IMessage;

    /// <summary>The timer message that makes a moving vehicle publish its position.</summary>
    internal sealed record PlaceTag(Vec3 To, long Arrival) : IUnrecordedMessage;
}
