using TaskSwarm.Kernel.Random;
using TaskSwarm.Kernel.Routing;
using TaskSwarm.Routing;

namespace TaskSwarm.Futures;

/// <summary>The known requests of a decision, and which of them are sent or held so far. Searches only read it.
/// </summary>
internal sealed class DispatchChoices(RoutingProblem problem, PlanTerms terms, long nextDecision)
{
    /// <summary>The tour of a request that is sent waits for no other.</summary>
    private static readonly TimeWindow Sent = new(0, 0);

    /// <summary>By the number of a request that is sent or held; see <see cref="PlanTerms.Departures"/>.</summary>
    private readonly Dictionary<int, TimeWindow> _departures = [];

    public IReadOnlyList<TransportRequest> Known => problem.Requests;

    /// <summary>Drawn requests are numbered from here on.</summary>
    public int FirstDrawn { get; } = 1 + problem.Requests.Select(request => request.Id)
        .Concat(problem.Vehicles.SelectMany(vehicle => vehicle.Stops).Select(stop => stop.Request.Id))
        .Concat(terms.Kept.Keys).Append(0).Max();

    public int LowestPriority { get; } = problem.Requests.Select(request => request.Priority).DefaultIfEmpty().Min();

    /// <summary>Indices into <see cref="Known"/>.</summary>
    public int[] Undecided => [.. Enumerable.Range(0, Known.Count).Where(r => !_departures.ContainsKey(Known[r].Id))];

    /// <summary>The numbers of the requests on a vehicle's first tour, once for each stop.</summary>
    public static int[] FirstTourOf(RoutingPlan plan, int vehicle) =>
        [.. plan.Routes[vehicle].TakeWhile(stop => stop.Kind != StopKind.Reload).Select(stop => stop.Request.Id)];

    public void Send(int request) => _departures[Known[request].Id] = Sent;

    public void Hold(int request) => _departures[Known[request].Id] = new TimeWindow(nextDecision, TimeWindow.Latest);

    /// <summary>Plans the known requests and some drawn ones, as far as the choices allow.</summary>
    /// <param name="start">The plan to go on from; null for the vehicles' own routes.</param>
    /// <param name="drawn">The drawn requests.</param>
    /// <param name="effort">The effort of the search.</param>
    /// <param name="cooling">Its cooling.</param>
    /// <param name="random">Its stream.</param>
    public RoutingPlan Search(
        RoutingPlan? start, TransportRequest[] drawn, double effort, Cooling cooling, RandomStream random)
    {
        var departures = new Dictionary<int, TimeWindow>(_departures);
        foreach (TransportRequest request in drawn.Where(request => request is { Pickup: null, IsCollected: false }))
        {
            departures[request.Id] = new TimeWindow(request.ReleaseMicros, TimeWindow.Latest);
        }

        var whole = new RoutingProblem
        {
            Vehicles = start is null ? problem.Vehicles : [.. problem.Vehicles.Select((_, v) => Conforming(start, v))],
            Requests = [.. Known, .. drawn],
        };
        var search = new RouteSearch(whole, terms with { Departures = departures })
        {
            Passes = [cooling],

            // A known request had better leave at the wrong time than not at all.
            PlacesTheRest = drawn.Length == 0,
        };
        return search.Run(effort, random);
    }

    /// <summary>Whether a vehicle sets out from its depot before the next decision.</summary>
    public bool Leaves(RoutingPlan plan, int vehicle) =>
        problem.Vehicles[vehicle].Start is { InDepot: true, Time: var ready } && ready < nextDecision
        && !WaitsInDepot(plan, vehicle);

    /// <summary>A tour waits for a request that is held or still to come, if that breaks no rule and costs nothing. A
    /// vehicle that makes only one tour needs no such reason, since it cannot use the time that it would gain.
    /// </summary>
    public bool WaitsInDepot(RoutingPlan plan, int vehicle)
    {
        (VehicleSpec spec, RouteStart start, _, _) = problem.Vehicles[vehicle];
        int[] tour = FirstTourOf(plan, vehicle);
        bool hasReason = spec.HasOneTour || Array.Exists(tour, IsLater);
        return tour.Length > 0 && hasReason && Delayed(plan, vehicle) is { IsFeasible: true } delayed
            && delayed.Cost <= new Route(spec, start, plan.Routes[vehicle]).Cost;
    }

    /// <summary>A vehicle's route if it goes on only at the next decision.</summary>
    public Route Delayed(RoutingPlan plan, int vehicle)
    {
        (VehicleSpec spec, RouteStart start, _, _) = problem.Vehicles[vehicle];
        return new Route(spec, start with { Time = Math.Max(start.Time, nextDecision) }, plan.Routes[vehicle]);
    }

    private bool IsHeld(int request) => _departures.GetValueOrDefault(request).Ready > 0;

    private bool IsLater(int request) => request >= FirstDrawn || IsHeld(request);

    /// <summary>A vehicle with its route in a plan, less the requests that were sent or held against that plan. The
    /// search inserts those anew.</summary>
    private VehicleState Conforming(RoutingPlan plan, int vehicle)
    {
        VehicleState state = problem.Vehicles[vehicle] with { Stops = plan.Routes[vehicle] };
        if (state.Stops.Count == 0)
        {
            return state;
        }

        bool mayWait = Delayed(plan, vehicle).IsFeasible;
        bool waits = mayWait && state.Stops.Any(stop => IsHeld(stop.Request.Id));
        bool Conforms(int request) => !_departures.ContainsKey(request) || (IsHeld(request) ? mayWait : !waits);
        Stop[] stops = [.. state.Stops.Where(stop => Conforms(stop.Request.Id) || !state.IsOpen(stop.Request.Id))];
        return state with { Stops = stops };
    }
}
