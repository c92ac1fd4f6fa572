using TaskSwarm.Kernel.Peers;

namespace TaskSwarm.Logistics.Peers;

/// <summary>A vehicle as a peer. One call settles what a dispatcher asks in several: each vehicle bids for its best
/// way to serve a request, and a way in time beats any that is late.</summary>
internal sealed class VehicleWork(FleetPeers plan, int index) : PeerWork(plan, FleetDirectory.Vehicle(index))
{
    /// <summary>Added to a bid for each second by which its window has to be extended; above any cost.</summary>
    private const double LateCost = 1e6;

    private static readonly SimDuration FirstExtension = SimDuration.FromMillis(300_000);

    private readonly VehicleAgent _vehicle = new(plan.Fleet, index);

    /// <summary>When a repaired vehicle has heard who has fetched its loads.</summary>
    private SimTime _clearAt = SimTime.Never;

    public override Agent Worker => _vehicle;

    public override bool IsUnderWay => !_vehicle.IsBack;

    public override bool IsIdle => base.IsIdle && _vehicle.IsBack && _clearAt == SimTime.Never;

    protected override ContractNetParticipant Participant => _vehicle.Participant;

    private FleetPlan Fleet => plan.Fleet;

    public override Vec3? Locate(AgentContext context) => _vehicle.PositionAt(context.Now);

    public override Func<TaskSpec, double?> CostsAfter(AgentContext context, IEnumerable<TaskSpec> taken)
    {
        Route? route = _vehicle.OpenRoute(context.Now);
        foreach (TaskSpec task in taken)
        {
            route = route is null ? null : Fit(route, task, context.Now)?.With ?? route;
        }

        return task => route is not null && Fit(route, task, context.Now) is var (served, with)
            ? ((with.Cost - route.Cost) / 1e9) + LatenessOf(served, task)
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
        TaskSpec served = AsServed(task, context.Now);
        BidDecision bid = _vehicle.Evaluate(
            context, new CallForProposals(default, 1, served, context.Now) { Terms = AdditionalTours.Instance });
        return bid.Refusal is null ? BidDecision.Propose(bid.Cost + LatenessOf(served, task), bid.Terms) : bid;
    }

    protected override void Hand(AgentContext context, AcceptProposal accept, PeerAward? award) =>
        Tell(context, accept with
        {
            Task = AsServed(accept.Task, context.Now),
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

    private static double LatenessOf(TaskSpec served, TaskSpec task) =>
        LateCost * (served.WindowEnd - task.WindowEnd).Seconds;

    private TaskSpec AsServed(TaskSpec task, SimTime now) =>
        (_vehicle.OpenRoute(now) is { } route ? Fit(route, task, now)?.Served : null) ?? task;

    /// <summary>A route with a request, in its tours or in another. If the request may be late, its window is extended
    /// in doubling steps until it fits.</summary>
    private (TaskSpec Served, Route With)? Fit(Route route, TaskSpec task, SimTime now)
    {
        (TaskSpec, Route)? Until(SimTime end)
        {
            TaskSpec served = task with { WindowEnd = end };
            TransportRequest request = Fleet.RequestOf(served);
            return (route.With(request) ?? route.WithTourFor(request)) is { } with ? (served, with) : null;
        }

        var latest = new SimTime(TimeWindow.Latest);
        (TaskSpec, Route)? fit = Until(task.WindowEnd);
        bool mayBeLate = fit is null && Fleet.ServesLate && Until(latest) is not null;
        for (SimDuration more = FirstExtension; mayBeLate && fit is null; more *= 2)
        {
            fit = Until(SimTime.Min(latest, SimTime.Max(task.WindowEnd, now) + more));
        }

        return fit;
    }
}
