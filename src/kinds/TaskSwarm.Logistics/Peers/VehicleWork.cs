using TaskSwarm.Kernel.Peers;

namespace TaskSwarm.Logistics.Peers;

/// <summary>A vehicle as a peer. One call settles what a dispatcher asks in several: each vehicle bids for its best
/// way to serve a request. Room in a route beats the place of a less important request, and that beats being late.
/// </summary>
internal sealed class VehicleWork(FleetPeers plan, int index) : PeerWork(plan, FleetDirectory.Vehicle(index))
{
    /// <summary>Added to a bid for each second by which its window has to be extended; above any cost.</summary>
    private const double LateCost = 1e6;

    /// <summary>Added to a bid for which other requests give way; above any cost, and below any lateness.</summary>
    private const double DisplacementCost = 1e7;

    private static readonly SimDuration FirstExtension = SimDuration.FromMillis(300_000);

    private readonly VehicleAgent _vehicle = new(plan.Fleet, index);

    /// <summary>When a repaired vehicle has heard who has fetched its loads.</summary>
    private SimTime _clearAt = SimTime.Never;

    public override Agent Worker => _vehicle;

    public override bool IsUnderWay => !_vehicle.IsBack;

    public override bool IsIdle => base.IsIdle && _vehicle.IsBack && _clearAt == SimTime.Never;

    protected override ContractNetParticipant Participant => _vehicle.Participant;

    private FleetPlan Fleet => plan.Fleet;

    public override void Locate(AgentContext context)
    {
        if (_vehicle.Loads is { Count: > 0 } loads)
        {
            Deeds.Add(new Deed.Carries(
                [.. loads.Select(static load => new TaskId(load.Request))], _vehicle.PositionAt(context.Now)));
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

    public override void GoOn(AgentContext context)
    {
        if (context.Now >= _clearAt)
        {
            _clearAt = SimTime.Never;
            Tell(context, new ResumeTour([], _vehicle.Loads));
        }
    }

    protected override BidDecision Quote(AgentContext context, TaskSpec task)
    {
        Fitting? fit = FitNow(task, context.Now);
        var call = new CallForProposals(default, 1, fit?.Task ?? task, context.Now) { Terms = PlacesOfOthers.Instance };
        BidDecision bid = _vehicle.Evaluate(context, call);
        return bid.Refusal is null ? BidDecision.Propose(bid.Cost + (fit?.Penalty ?? 0), bid.Terms) : bid;
    }

    protected override void Hand(AgentContext context, AcceptProposal accept, PeerAward? award) =>
        Tell(context, accept with
        {
            Task = FitNow(accept.Task, context.Now)?.Task ?? accept.Task,
            Terms = context.Now.Micros >= Fleet.PlanningEndMicros && Board.Vacancies.Count() is > 0 and int more
                ? new MoreCalls(more)
                : null,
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

    private Fitting? FitNow(TaskSpec task, SimTime now) =>
        _vehicle.OpenRoute(now) is { } route ? Fit(route, task, now) : null;

    /// <summary>If a request may be late, its window is extended in doubling steps until it fits.</summary>
    private Fitting? Fit(Route route, TaskSpec task, SimTime now)
    {
        Fitting? Until(SimTime end)
        {
            TaskSpec served = task with { WindowEnd = end };
            TransportRequest request = Fleet.RequestOf(served);
            double late = LateCost * (end - task.WindowEnd).Seconds;
            return (route.With(request) ?? route.WithTourFor(request)) is { } with ? new(served, with, late)
                : route.InPlaceOfOthers(request, _vehicle.MayGiveUp) is { } instead
                    ? new(served, instead, late + DisplacementCost)
                : null;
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

    /// <summary>A task as it would be served, the route with it, and what is added to the bid for that.</summary>
    private sealed record Fitting(TaskSpec Task, Route With, double Penalty);
}
