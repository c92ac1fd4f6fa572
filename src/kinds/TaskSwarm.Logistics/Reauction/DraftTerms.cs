using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Random;
using TaskSwarm.Kernel.Routing;
using TaskSwarm.Kernel.Routing.Queues;
using TaskSwarm.Logistics.Agents;
using TaskSwarm.Routing;
using TaskSwarm.Routing.Lots;
using TaskSwarm.Routing.Slack;

namespace TaskSwarm.Logistics.Reauction;

/// <summary>The settings that all <see cref="RouteDraft"/>s of a vehicle share in one re-auction: which requests may be
/// reassigned, and how a route is priced.</summary>
internal sealed class DraftTerms(FleetPlan plan, int index)
{
    /// <summary>The search effort per request when a vehicle improves its own route.</summary>
    private const double EffortPerRequest = 20;
    private static readonly Cooling Cooling = new(0.5, 0.05, 0);

    /// <summary>Routes with more requests than this are not improved, since their travel time table would be too large.
    /// </summary>
    private const int MaxImproved = 3000;

    private readonly Dictionary<int, TransportRequest> _revised = [];

    /// <summary>The requests in the vehicle's route that cannot be reassigned.</summary>
    private readonly HashSet<int> _fixed = [];
    private VehicleState? _opening;
    private long _until;
    private bool _isDisrupted;
    private bool _expectsMore;

    [Transient]
    private MarginTerm? _margin;
    [Transient]
    private Route? _trial;

    public DayTargets Targets { get; set; }

    public OwnBid OwnBid { get; } = new();

    /// <summary>Whether a route's price is more than its cost.</summary>
    public bool HasSurcharges => _expectsMore || HasMargin || !plan.Kept.IsNone || plan.IsEvened;

    /// <summary>A scratch route, reused to price candidate changes.</summary>
    public Route Trial => _trial ??= new Route(plan.Fleet[index]);

    private bool HasMargin => _until > plan.PlanningEndMicros && plan.Outlook is null;

    private string Name => plan.Fleet[index].Name;

    /// <summary>Begins a re-auction with the vehicle's route.</summary>
    /// <returns>The requests that the vehicle can give up, ascending.</returns>
    public int[] Open(OpenLots call, VehicleState state, bool expectsMore)
    {
        int[] movable = [.. call.Held.Where(id => state.IsOpen(id) && plan.Kept.PinOf(id) != Name)];
        _opening = state with { Vehicle = state.Vehicle with { Roads = null } };
        _until = call.Until;
        _isDisrupted = call.IsDisrupted;
        _expectsMore = expectsMore;
        _margin = null;
        Targets = default;
        _fixed.Clear();
        _fixed.UnionWith(state.Stops.Select(static stop => stop.Request.Id).Except(movable));
        _revised.Clear();
        foreach (TransportRequest request in call.Revised)
        {
            _revised[request.Id] = request;
        }

        return movable;
    }

    /// <summary>The vehicle's stops at the start of the re-auction; null before its first re-auction.</summary>
    public IReadOnlyList<Stop>? OpeningStops => _opening?.Stops;

    public TransportRequest RequestOf(int id) => _revised.GetValueOrDefault(id) ?? plan.Requests[id];

    public bool MayMove(int request) => request >= 0 && !_fixed.Contains(request);

    public bool MayTake(int request) => plan.Kept.IsNone
        || (plan.Kept.PinOf(request) is { } pin ? pin == Name : !plan.Kept.Bars(Name, request));

    public double PriceOf(Route route)
    {
        if (!HasSurcharges)
        {
            return route.Cost;
        }

        double price = route.Cost + plan.Kept.PriceOfMoves(route) + Targets.PriceOf(route, plan, _until);
        if (_expectsMore)
        {
            price += BusyRouteSurcharge.PriceOf(route);
        }

        if (HasMargin)
        {
            double costOfSecond = FleetObjective.CostOfDrivingSecond(plan.Fleet[index]);
            price += (_margin ??= new MarginTerm(plan.Requests, costOfSecond, _isDisrupted)).PriceOf(route);
        }

        return price;
    }

    /// <summary>The amount that a user-defined bid rule adds to a request's price in a route; infinity if the rule
    /// refuses the request.</summary>
    public double MarkupOn(int request, double price, Route with, double millimetres) =>
        PlanTerms.Unit * OwnBid.MarkupOn(
            FleetPlan.TaskOf(RequestOf(request), plan.Day),
            BidDecision.Propose(price / PlanTerms.Unit, RouteBids.TermsOf(request, with, millimetres)));

    /// <summary>Reorders a route's stops with the route search used in trades. Null if the search leaves out a request,
    /// or the route has too few or too many requests.</summary>
    public IReadOnlyList<Stop>? Resequenced(Route route, double effort, RandomStream random)
    {
        // Pinned requests can be included, because the search itself keeps them in their positions.
        TransportRequest[] requests =
            [.. RequestsIn(route.Stops).Where(id => MayMove(id) || _opening!.IsOpen(id)).Select(RequestOf)];
        if (requests.Length is < 2 or > MaxImproved)
        {
            return null;
        }

        VehicleState own = _opening! with { Start = route.Start, Stops = route.Stops };
        var call = new CallForDeal(
            default, [index], [own], requests, effort * EffortPerRequest * requests.Length, Cooling, _until)
        {
            IsDisrupted = _isDisrupted,
        };
        IReadOnlyList<Stop> found = TradeRouteSearch.For(call, plan, random, arrivals: null).Routes[0];
        return RequestsIn(found).ToHashSet().SetEquals(RequestsIn(route.Stops)) ? found : null;
    }

    /// <summary>Whether another sequence of a route's stops fits any times at shared places that the route does.
    /// </summary>
    public bool NeedsNoClearance(Route route, IReadOnlyList<Stop> stops)
    {
        if (!plan.ClearsLots)
        {
            return true;
        }

        Route before = route.TimedBy(PlaceCalendar.EmptyFor(plan.Places));
        var after = new Route(before.Vehicle, before.Start, stops);
        return after.IsFeasible && after.Itinerary().NeedsNoMoreThan(before.Itinerary());
    }

    private static IEnumerable<int> RequestsIn(IReadOnlyList<Stop> stops) =>
        stops.Where(static stop => stop.Kind != StopKind.Reload).Select(static stop => stop.Request.Id).Distinct();
}
