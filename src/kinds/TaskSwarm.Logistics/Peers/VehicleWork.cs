using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Peers;
using TaskSwarm.Kernel.Routing;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;
using TaskSwarm.Logistics.Agents;
using TaskSwarm.Logistics.Runs;

namespace TaskSwarm.Logistics.Peers;

/// <summary>Adapts a vehicle to work as a peer, without a dispatcher. A single call for bids replaces a dispatcher's
/// widening calls: each vehicle bids for its best way to serve the request. Free room in the route is preferred to
/// displacing a less important request, and displacing is preferred to being late.</summary>
internal sealed class VehicleWork(PeerFleetPlan plan, int index) : PeerWork(plan, FleetAgentIds.Vehicle(index))
{
    /// <summary>The penalty on a bid for each second by which the request's time window must be extended. It exceeds
    /// any driving cost.</summary>
    private const double LateCost = 1e6;

    /// <summary>The penalty on a bid that displaces other requests. It exceeds any driving cost, but is less than the
    /// penalty for a window extension.</summary>
    private const double DisplacementCost = 1e7;

    private static readonly SimDuration FirstExtension = SimDuration.FromMillis(300_000);

    private readonly VehicleAgent _vehicle = new(plan.Fleet, index);

    /// <summary>The loads that the vehicle still lists as aboard, although it has seen that they are gone.</summary>
    private readonly SortedSet<int> _phantoms = [];

    /// <summary>When a repaired vehicle may resume, having had time to see which of its loads were fetched.</summary>
    private SimTime _clearAt = SimTime.Never;

    /// <summary>The time of the last driver step for which the vehicle has already looked for loads.</summary>
    private long? _lookedBefore;

    public override Agent Worker => _vehicle;

    public override bool IsUnderWay => !_vehicle.IsBack;

    public override bool IsIdle => base.IsIdle && _vehicle.IsBack && _clearAt == SimTime.Never;

    public override SimTime NextStep => _vehicle.WakeAt is long step && step != _lookedBefore
        ? new SimTime(step) - plan.LookAhead
        : SimTime.Never;

    protected override ContractNetParticipant Participant => _vehicle.Participant;

    private FleetPlan Fleet => plan.Fleet;

    public override void Locate(AgentContext context)
    {
        if (_vehicle.Loads is { Count: > 0 } loads)
        {
            Vec3 place = PlaceAt(context.Now);
            Reports.Add(new PeerReport.Carries([.. loads.Select(static load => new TaskId(load.Request))], place));
            Contacts.MoveTo(context.Now, place);
        }

        base.Locate(context);
    }

    /// <summary>At a crash, the vehicle sends a last message with the position of its loads. That message may be lost
    /// like any other.</summary>
    public override void OnCrash(AgentContext context)
    {
        base.OnCrash(context);
        if (_vehicle.Loads.Count > 0)
        {
            Contacts.Revise(Contacts.Own);
            Contacts.SendChanges(context);
        }
    }

    public override void See(AgentContext context, LoadsSeen seen)
    {
        TaskId[] missed = [.. seen.Gone.Concat(seen.Contested).Where(load => IsSoughtAt(load, seen.Place))];
        if (IsUnderWay && missed.Length > 0)
        {
            context.Emit(new CameInVain(missed[0].Number));
        }

        foreach (TaskId load in seen.Gone)
        {
            Miss(context, load, seen.Place);
        }

        foreach (LoadSighting sighting in seen.Stranded)
        {
            Report(context.Now, sighting);
        }

        foreach (TaskId load in seen.Contested.Where(load => !IsAboard(load.Number)))
        {
            TakeBack(context, load, new FleetReason.LoadBeingTaken());
            if (Board.VacancyOf(load) is Vacancy vacancy)
            {
                vacancy.From = context.Now + plan.PauseAfter(Board.Find(load)!.Setbacks++);
            }
        }
    }

    public override Func<TaskSpec, double?> CostsAfter(AgentContext context, IEnumerable<TaskSpec> taken)
    {
        Route? route = _vehicle.OpenRoute(context.Now);
        foreach (TaskSpec task in taken)
        {
            route = route is null ? null : Fit(route, task, context.Now)?.With ?? route;
        }

        return task => route is not null && Fit(route, task, context.Now) is { } fit
            ? ((fit.With.Cost - route.Cost) / 1e9) + fit.Penalty
            : null;
    }

    public override void Advance(AgentContext context)
    {
        // Repeat until each load is dropped: the driver first finishes a stop that it has begun.
        foreach (int phantom in _phantoms.ToArray())
        {
            Tell(context, new LoadIsGone(phantom));
        }

        _phantoms.RemoveWhere(phantom => !IsAboard(phantom));
        if (context.Now >= _clearAt)
        {
            _clearAt = SimTime.Never;
            Tell(context, new ResumeTour([], _vehicle.Loads));
        }
    }

    /// <summary>Just before the driver's next step, looks for the loads that the vehicle would pick up at that step's
    /// place.</summary>
    public override void AfterAllocating(AgentContext context)
    {
        if (context.Now < NextStep || _vehicle.WakeAt is not long step)
        {
            return;
        }

        _lookedBefore = step;
        Vec3 place = PlaceAt(new SimTime(step));
        TaskId[] sought = [.. Contacts.Own.Claims.Select(static c => c.Task).Where(load => IsSoughtAt(load, place))];
        if (sought.Length > 0)
        {
            Reports.Add(new PeerReport.Reaches(sought, place));
        }
    }

    protected override Vec3 PlaceAt(SimTime now) => _vehicle.PositionAt(now);

    protected override BidDecision Quote(AgentContext context, TaskSpec task)
    {
        Fitting? fit = FitNow(task, context.Now);
        var call = new CallForProposals(default, 1, fit?.Task ?? task, context.Now) { Terms = PlacesOfOthers.Instance };
        BidDecision bid = _vehicle.Evaluate(context, call);
        return bid.Refusal is null ? BidDecision.Propose(bid.Cost + (fit?.Penalty ?? 0), bid.Terms) : bid;
    }

    /// <summary>Passes an award to the vehicle. During the day, the vehicle is told to wait briefly in its depot, for
    /// further calls and to check that the load is there.</summary>
    protected override void Hand(AgentContext context, AcceptProposal accept, PeerAward? award) =>
        Tell(context, accept with
        {
            Task = FitNow(accept.Task, context.Now)?.Task ?? accept.Task,
            Terms = context.Now.Micros >= Fleet.PlanningEndMicros ? new MoreCalls(Board.Vacancies.Count()) : null,
        });

    protected override void OnSaid(AgentContext context, IMessage message)
    {
        if (message is VehicleRepaired)
        {
            _clearAt = SimTime.Min(_clearAt, context.Now + (plan.Settings.TalkTime * 2));
        }
        else if (message is CancelAnswer kept)
        {
            Tell(context, new LoadIsGone(kept.Conversation.Task.Number));
        }
    }

    private bool IsAboard(int request) => _vehicle.Loads.Any(load => load.Request == request);

    private bool IsSoughtAt(TaskId load, Vec3 place)
    {
        IReadOnlyList<Vec3> stops = Board.SpecOf(load).Locations;
        Vec3 source = stops.Count > 1 || Fleet.Requests[load.Number].IsReturn ? stops[0] : Fleet.Fleet[index].Depot;
        return source.DistanceTo(place) <= LoadPlaces.ArmsLength && !IsAboard(load.Number);
    }

    /// <summary>Records that a load is neither lying at a place nor aboard the vehicle there.</summary>
    private void Miss(AgentContext context, TaskId load, Vec3 place)
    {
        if (IsAboard(load.Number))
        {
            _phantoms.Add(load.Number);
            Board.Track(context.Now, new LoadSighting(load, context.Self, place, context.Now));
            Report(context.Now, new LoadSighting(load, AgentId.None, place, context.Now));
        }
        else if (IsSoughtAt(load, place))
        {
            Report(context.Now, new LoadSighting(load, AgentId.None, Board.Find(load)?.Load?.Place, context.Now));
        }
    }

    /// <summary>Shares a load sighting with the other peers if it is new, so that no vehicle drives to the wrong place.
    /// </summary>
    private void Report(SimTime now, LoadSighting sighting)
    {
        if (Board.Track(now, sighting))
        {
            Contacts.Revise(Contacts.Own with { Sightings = Contacts.Own.Sightings.Add(sighting) });
        }
    }

    private Fitting? FitNow(TaskSpec task, SimTime now) =>
        _vehicle.OpenRoute(now) is { } route ? Fit(route, task, now) : null;

    /// <summary>Fits a task into a route; null if that is impossible. If late service is allowed, the time window is
    /// extended in doubling steps until the task fits.</summary>
    private Fitting? Fit(Route route, TaskSpec task, SimTime now)
    {
        Fitting? Until(SimTime end)
        {
            TaskSpec served = task with { WindowEnd = end };
            TransportRequest request = Fleet.RequestOf(served);
            double late = LateCost * (end - task.WindowEnd).Seconds;
            if (_vehicle.With(route, request) is { } with)
            {
                return new(served, with, late);
            }

            if (route.InPlaceOfOthers(request, _vehicle.MayGiveUp) is { } instead)
            {
                return new(served, instead, late + DisplacementCost);
            }

            return null;
        }

        var latest = new SimTime(TimeWindow.Latest);
        Fitting? fit = Until(task.WindowEnd);
        bool mayBeLate = fit is null && Fleet.ServesLate && Until(latest) is not null;
        for (SimDuration more = FirstExtension; mayBeLate && fit is null; more *= 2)
        {
            fit = Until(SimTime.Min(latest, SimTime.Max(task.WindowEnd, now) + more));
        }

        return fit;
    }

    /// <summary>The result of fitting a task: the task with any extended window, the resulting route, and the penalty
    /// to add to the bid.</summary>
    private sealed record Fitting(TaskSpec Task, Route With, double Penalty);
}
