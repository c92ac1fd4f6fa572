using TaskSwarm.Kernel.Random;
using TaskSwarm.Kernel.Routing;
using TaskSwarm.Kernel.Routing.Queues;
using TaskSwarm.Kernel.World;
using TaskSwarm.Logistics.Agents;
using TaskSwarm.Routing;
using TaskSwarm.Routing.Lots;

namespace TaskSwarm.Logistics.Reauction;

/// <summary>
/// The dispatcher's side of central planning. It collects all routes, runs a router, which takes simulated time, or
/// calls for deals, and commits the routes that have changed.
/// </summary>
internal sealed class CentralRoutePlanner : PlanNegotiation
{
    private readonly SortedDictionary<int, VehicleState> _reports = [];
    private readonly SortedDictionary<int, IReadOnlyList<Stop>> _routes = [];

    /// <summary>By vehicle, the times at shared places of the plan or deal that its new route is from.</summary>
    private readonly SortedDictionary<int, PlaceCalendar?> _calendars = [];

    /// <summary>Whether the routes are planned, and the simulated time that this takes is not over.</summary>
    private bool _isThinking;

    public override bool IsIdle => base.IsIdle && !_isThinking;

    public bool HasNewRoutes => _routes.Count > 0;

    /// <summary>By vehicle, the routes reported by the vehicles that take part in the session.</summary>
    public IReadOnlyDictionary<int, VehicleState> Reports => _reports;

    public long ReportedCost { get; private set; }

    /// <summary>By request, the vehicle that the plan assigns it to, or <see cref="Allotment.Nobody"/>.</summary>
    public SortedDictionary<int, int> Holders { get; } = [];

    /// <summary>Numbers of the requests that fit into no route.</summary>
    public List<int> Unplaced { get; } = [];

    protected override IEnumerable<int> Changed => _routes.Keys;

    public void Begin(IEnumerable<int> vehicles)
    {
        ReportedCost = 0;
        _reports.Clear();
        _routes.Clear();
        _calendars.Clear();
        Holders.Clear();
        Unplaced.Clear();
        BeginOpening(vehicles, _ => new ReportRoute(Current));
    }

    /// <summary>Whether a vehicle takes part and its route holds a request that can still be reassigned.</summary>
    public bool MayMove(int vehicle, int request) =>
        _reports.TryGetValue(vehicle, out VehicleState? report) && report.IsOpen(request);

    /// <summary>Plans all routes; <see cref="SendRoutes"/> is due after the planning time.</summary>
    /// <param name="fleet">Provides the router, and each vehicle's road model, which the reports do not carry.</param>
    /// <param name="open">The requests that can be given to any vehicle.</param>
    /// <param name="fromMicros">Earliest time at which vehicles can act on the plan.</param>
    /// <param name="effortLimit">Limit on the strategy's effort.</param>
    /// <param name="random">The dispatcher's random stream.</param>
    /// <param name="isDisrupted">See <see cref="FleetState.IsDisrupted"/>.</param>
    /// <param name="instead">A planner that replaces the router, and runs even without open requests; null to use the
    /// router.</param>
    /// <returns>The plan; null if the router refuses the problem or there is nothing to plan.</returns>
    public RoutingPlan? Plan(
        FleetPlan fleet, IReadOnlyList<TransportRequest> open, long fromMicros, long effortLimit, RandomStream random,
        bool isDisrupted = false, Func<RoutingProblem, RoutingPlan>? instead = null)
    {
        IRouter router = fleet.Router!;
        int[] vehicles = _reports.Keys.ToArray();
        var problem = new RoutingProblem
        {
            Vehicles = fleet.StatesFrom(fromMicros, vehicles, _reports.Values),
            Requests = open,
            EffortLimit = effortLimit,
        };
        if ((open.Count == 0 && instead is null) || vehicles.Length == 0 || router.Objection(problem) is not null)
        {
            Unplaced.AddRange(open.Select(r => r.Id).Order());
            IsClosed = true;
            return null;
        }

        PlanTerms terms = fleet.TermsFor(problem, fromMicros, isDisrupted);

        // Let a load wait for a vehicle on tour only if routes have margins; without them it would wait until the last
        // moment.
        bool mayWait = terms.Margin is not null && fromMicros > fleet.PlanningEndMicros;
        terms = terms with { PrefersVehiclesOnTour = mayWait && HasLoadsInDepot(problem) };
        RoutingPlan plan = instead?.Invoke(problem) ?? (router is ITermsRouter own
            ? own.Plan(problem, terms, showsProgress: fromMicros == fleet.PlanningEndMicros, random)
            : router.Plan(problem, random));
        Unplaced.AddRange(plan.Unplaced.Select(r => open[r].Id).Order());
        Adopt(plan, vehicles, open);
        _isThinking = true;
        return plan;
    }

    /// <summary>The alternative to <see cref="Plan"/> for trades: asks one vehicle of each group to search for cheaper
    /// routes for its group. <paramref name="effort"/> is per request.</summary>
    public void CallForDeals(
        List<TradeGroup> groups, double effort, Cooling cooling, RandomStream random, long fromMicros = 0,
        bool isDisrupted = false)
    {
        BeginStep();
        foreach ((List<int> vehicles, List<TransportRequest> requests) in groups)
        {
            int[] members = [.. vehicles.Order()];
            var call = new CallForDeal(
                Current, members, [.. members.Select(v => _reports[v])], requests, effort * requests.Count, cooling,
                fromMicros);
            Call(vehicles[0], call with { IsDisrupted = isDisrupted });
        }

        Advance(random);
    }

    private static bool HasLoadsInDepot(RoutingProblem problem)
    {
        HashSet<Vec3> depots = [.. problem.Vehicles.Select(own => own.Vehicle.Depot)];
        return problem.Requests.Any(
            order => order.Pickup is { } site ? depots.Contains(site.Place) : !order.IsCollected);
    }

    private void Adopt(RoutingPlan plan, IReadOnlyList<int> vehicles, IReadOnlyList<TransportRequest> requests)
    {
        foreach ((int vehicle, IReadOnlyList<Stop> stops) in vehicles.Zip(plan.Routes))
        {
            if (!IsSame(stops, _reports[vehicle].Stops))
            {
                _routes[vehicle] = stops;
                _calendars[vehicle] = plan.Calendar;
            }
        }

        foreach ((TransportRequest request, int carrier) in requests.Zip(plan.Carriers))
        {
            Holders[request.Id] = carrier < 0 ? Allotment.Nobody : vehicles[carrier];
        }
    }

    /// <summary>Sends the new routes to the vehicles, and commits them if all agree.</summary>
    public void SendRoutes()
    {
        _isThinking = false;
        BeginCommit(vehicle => new FollowRoute(Current, _reports[vehicle].Stops, _routes[vehicle])
        {
            Calendar = _calendars.GetValueOrDefault(vehicle),
        });
    }

    public static bool IsSame(IReadOnlyList<Stop> route, IReadOnlyList<Stop> other) =>
        route.Select(s => (s.Request.Id, s.Kind)).SequenceEqual(other.Select(s => (s.Request.Id, s.Kind)));

    public override void Abort()
    {
        base.Abort();
        _isThinking = false;
    }

    protected override void Admit(int agent, RoundReply reply)
    {
        if (reply is RouteReported { Report: { } report } reported)
        {
            _reports[agent] = report;
            ReportedCost += reported.Cost;
        }
    }

    protected override void Hear(int agent, RoundCall call, RoundReply reply)
    {
        if ((call, reply) is (CallForDeal asked, DealProposed proposed))
        {
            Adopt(proposed.Deal, asked.Vehicles, asked.Requests);
        }
    }

    protected override void OnAnswered(RandomStream random) => SendRoutes();

    /// <summary>The groups are disjoint, so the deals that have arrived stand without the others.</summary>
    protected override void OnUnanswered() => SendRoutes();
}
