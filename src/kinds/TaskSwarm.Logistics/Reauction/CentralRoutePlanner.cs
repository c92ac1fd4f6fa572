namespace TaskSwarm.Logistics.Reauction;

/// <summary>
/// The dispatcher's side of central planning. A session collects all routes, runs a router, which takes simulated time,
/// sends the changed routes to their vehicles, and settles atomically: all of them take effect or none, so that a lost
/// message or a route changed meanwhile neither loses nor duplicates a load.
/// </summary>
internal sealed class CentralRoutePlanner : RoundInitiator
{
    private readonly SortedDictionary<int, VehicleState> _reports = [];
    private readonly SortedDictionary<int, IReadOnlyList<Stop>> _routes = [];
    private Phase _phase;
    private bool _isRefused;

    private enum Phase
    {
        Idle,
        Polling,
        Polled,
        Thinking,
        Following,
        Settling,
    }

    public override bool IsIdle => _phase == Phase.Idle;

    /// <summary>Whether all routes have been reported, so that <see cref="Plan"/> is due.</summary>
    public bool IsPolled => _phase == Phase.Polled;

    /// <summary>Whether the last session's plan took effect.</summary>
    public bool IsKept { get; private set; }

    /// <summary>The vehicle of each request of the plan.</summary>
    public SortedDictionary<int, int> Holders { get; } = [];

    /// <summary>Numbers of the requests that fit into no route, ascending.</summary>
    public List<int> Unplaced { get; } = [];

    public void Begin(IEnumerable<int> vehicles)
    {
        NextRound();
        NextStep();
        _phase = Phase.Polling;
        (_isRefused, IsKept) = (false, false);
        _reports.Clear();
        _routes.Clear();
        Holders.Clear();
        Unplaced.Clear();
        foreach (int vehicle in vehicles)
        {
            Call(vehicle, new ReportRoute(Current));
        }

        GoOn();
    }

    /// <summary>Whether a vehicle takes part and its route holds a request that can still be reassigned.</summary>
    public bool MayMove(int vehicle, int request) =>
        _reports.TryGetValue(vehicle, out VehicleState? report) && report.IsOpen(request);

    /// <summary>Plans all routes; <see cref="SendRoutes"/> is due after the planning time.</summary>
    /// <param name="fleet">The strategy, and the roads of each vehicle, which its report does not carry.</param>
    /// <param name="open">The requests that can be given to any vehicle.</param>
    /// <param name="fromMicros">Earliest time at which vehicles can act on the plan.</param>
    /// <param name="effortLimit">Limit on the strategy's effort.</param>
    /// <param name="random">The dispatcher's random stream.</param>
    /// <returns>The plan; null if the router refuses the problem or there is nothing to plan.</returns>
    public RoutingPlan? Plan(
        FleetPlan fleet, IReadOnlyList<TransportRequest> open, long fromMicros, long effortLimit, RandomStream random)
    {
        IRouter router = fleet.Router!;
        int[] vehicles = _reports.Keys.ToArray();
        var problem = new RoutingProblem
        {
            Vehicles = [.. _reports.Select(r => r.Value with
            {
                Vehicle = r.Value.Vehicle with { Roads = fleet.Fleet[r.Key].Roads },
                Start = r.Value.Start with { Time = Math.Max(r.Value.Start.Time, fromMicros) },
            })],
            Requests = open,
            EffortLimit = effortLimit,
        };
        if (open.Count == 0 || vehicles.Length == 0 || router.Objection(problem) is not null)
        {
            Unplaced.AddRange(open.Select(r => r.Id).Order());
            _phase = Phase.Idle;
            return null;
        }

        RoutingPlan plan = router.Plan(problem, random);
        Unplaced.AddRange(plan.Unplaced.Select(r => open[r].Id).Order());
        for (int v = 0; v < vehicles.Length; v++)
        {
            if (!IsSame(plan.Routes[v], _reports[vehicles[v]].Stops))
            {
                _routes[vehicles[v]] = plan.Routes[v];
            }
        }

        foreach ((TransportRequest request, int carrier) in open.Zip(plan.Carriers).Where(r => r.Second >= 0))
        {
            Holders[request.Id] = vehicles[carrier];
        }

        _phase = Phase.Thinking;
        return plan;
    }

    /// <summary>Sends the new routes to the vehicles after the planning time.</summary>
    public void SendRoutes()
    {
        if (_phase != Phase.Thinking)
        {
            return;
        }

        NextStep();
        _phase = Phase.Following;
        foreach ((int vehicle, IReadOnlyList<Stop> stops) in _routes)
        {
            Call(vehicle, new FollowRoute(Current, _reports[vehicle].Stops, stops));
        }

        GoOn();
    }

    public void Receive(int vehicle, RoundReply answer)
    {
        if (!Take(vehicle, answer))
        {
            return;
        }

        if (answer is RouteReported { Report: { } report })
        {
            _reports[vehicle] = report;
        }

        _isRefused |= answer is RouteFollowed { Taken: false };
        GoOn();
    }

    public static bool IsSame(IReadOnlyList<Stop> route, IReadOnlyList<Stop> other) =>
        route.Select(s => (s.Request.Id, s.Kind)).SequenceEqual(other.Select(s => (s.Request.Id, s.Kind)));

    private void GoOn()
    {
        if (Awaited.Count > 0)
        {
            return;
        }

        switch (_phase)
        {
            case Phase.Polling:
                _phase = Phase.Polled;
                break;
            case Phase.Following:
                Settle();
                break;
            case Phase.Settling:
                _phase = Phase.Idle;
                break;
        }
    }

    private void Settle()
    {
        IsKept = !_isRefused;
        NextStep();
        _phase = Phase.Settling;
        foreach (int vehicle in _routes.Keys)
        {
            Call(vehicle, new SettleRound(Current, IsKept));
        }

        GoOn();
    }

    /// <summary>Undoes a plan that a silent vehicle may not have received.</summary>
    protected override void GoOnWithoutSilent()
    {
        _isRefused |= _phase == Phase.Following && Awaited.Count > 0;
        Awaited.Clear();
        GoOn();
    }

    public override void Abort()
    {
        base.Abort();
        _phase = Phase.Idle;
    }
}
