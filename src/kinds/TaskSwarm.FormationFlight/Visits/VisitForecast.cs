using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.FormationFlight.Missions;
using TaskSwarm.FormationFlight.Piloting;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Random;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.FormationFlight.Visits;

/// <summary>A drone's route in a visit leg, as forecast before take-off.</summary>
/// <param name="Terms">Its terms at the start of the leg.</param>
/// <param name="Points">Its route.</param>
/// <param name="IsCut">
/// Whether some route of the leg had to be shortened, because the strategy planned more than a battery lasts for.
/// </param>
internal sealed record ForeseenRoute(RouteTerms Terms, IReadOnlyList<int> Points, bool IsCut)
{
    public RouteForecast Forecast { get; } = Terms.Forecast([.. Points]);
}

/// <summary>
/// Allocates the points of all visit legs before take-off, roughly as the strategy will without faults. It is computed
/// on first use, for the pre-flight report; agents do not use it.
/// </summary>
[Immutable]
internal sealed class VisitForecast
{
    /// <summary>
    /// The bounds on the rounds of the search, and the total of lots that the number of rounds aims for.
    /// </summary>
    private const int MaxRounds = 30, MinRounds = 4, Lots = 3000;

    /// <summary>The time assumed for a formation leg beyond its course and its hold, s.</summary>
    private const double FormingSeconds = 10;

    private readonly FlightPlan _plan;
    private readonly Lazy<Dictionary<(int Leg, int Drone), ForeseenRoute>> _routes;

    public VisitForecast(FlightPlan plan)
    {
        _plan = plan;
        _routes = new(Plan);
    }

    public ForeseenRoute RouteOf(VisitLeg leg, int drone) => _routes.Value[(leg.Number, drone)];

    public IEnumerable<ForeseenRoute> RoutesOf(VisitLeg leg) =>
        _plan.DronesOf(leg).Select(drone => RouteOf(leg, drone.Index));

    private Dictionary<(int, int), ForeseenRoute> Plan()
    {
        Dictionary<(int, int), ForeseenRoute> routes = [];
        DroneStart[] states =
            [.. _plan.Drones.Select(drone => AtHome(drone.Index, SimTime.Zero, double.PositiveInfinity))];
        foreach (MissionLeg leg in _plan.Legs)
        {
            int[] drones = [.. _plan.DronesOf(leg).Select(static drone => drone.Index)];
            SimTime begins = drones.Max(drone => states[drone].At);
            foreach (int drone in drones)
            {
                states[drone] = Waiting(drone, states[drone], begins);
            }

            ForeseenRoute[] shares = leg is VisitLeg visit
                ? Share(visit, [.. drones.Select(drone => TermsOf(drone, visit, states[drone]))])
                : [];
            foreach ((int k, int drone) in drones.Index())
            {
                states[drone] = After(leg, drone, states[drone], shares.ElementAtOrDefault(k));
                if (shares is [_, ..])
                {
                    routes[(leg.Number, drone)] = shares[k];
                }
            }
        }

        return routes;
    }

    private DroneStart AtHome(int drone, SimTime at, double joules) => new(
        at, _plan.Pads[drone], _plan.Airspace.Terrain.HeightOf(_plan.Pads[drone]) > 0,
        Math.Min(joules, _plan.TypeOf(drone).Model.Battery));

    /// <summary>The state after a wait for the other drones. With pads, a drone waits on the ground.</summary>
    private DroneStart Waiting(int drone, DroneStart state, SimTime until)
    {
        double hovering = state.IsAirborne && !_plan.HasPads ? (until - state.At).Seconds : 0;
        return state with { At = until, Joules = state.Joules - EnergyBudget.ForHover(_plan.For(drone), hovering) };
    }

    private RouteTerms TermsOf(int drone, VisitLeg leg, DroneStart start)
    {
        RouteTerms terms = new RouteTerms(_plan.For(drone), drone).Begin(leg.Number, start, start.At);
        terms.Excluded.UnionWith(
            Enumerable.Range(0, leg.Points.Count).Where(point => _plan.IsBeyondRadio(leg.Points[point].At)));
        return terms;
    }

    private ForeseenRoute[] Share(VisitLeg leg, RouteTerms[] drones)
    {
        VisitSettings settings = _plan.Visits!;
        var random = new RandomStream(0, "scenario", "visits");
        int[] points = [.. Enumerable.Range(0, leg.Points.Count)];
        int rounds = settings.Method is VisitAllocationMethod.Reauction or VisitAllocationMethod.Search
            ? Math.Clamp(Lots / points.Length, MinRounds, MaxRounds)
            : 0;
        var problem = new VisitAssignmentProblem(drones, points, drones[0].Origin);
        IReadOnlyList<int>[] routes = settings.Method == VisitAllocationMethod.Strategy
            ? problem.Solve(settings, settings.NewAllocator(), static _ => -1, random)
            : new CentralVisitRouteSearch(_plan, drones, random)
                .Plan([.. drones.Select(static _ => Array.Empty<int>())], points, rounds);
        return [.. drones.Zip(routes, (terms, route) => new ForeseenRoute(terms, route, problem.HasCut))];
    }

    /// <summary>The state after a formation leg. The drone's slot is not known yet, so its battery pays for the way to
    /// the outermost one and back.</summary>
    private static DroneStart After(FormationLeg leg, FlightPlan own, DroneStart before)
    {
        Vec3 first = leg.Course.At(0).Origin;
        double hovering = FormingSeconds + leg.Route.Hold.Seconds;
        double outermost = 2 * leg.Shape.With(leg.Slots).Radius / own.CruiseSpeed;
        double joules = EnergyBudget.ForWay(own, before.Place, first, own.CruiseSpeed)
            + EnergyBudget.ForCourse(own, leg.Detoured) + EnergyBudget.ForHover(own, hovering + outermost);
        double seconds = hovering + (before.Place.DistanceTo(first) / own.CruiseSpeed) + leg.Course.Seconds;
        return new DroneStart(
            before.At + SimDuration.FromSeconds(seconds), leg.Course.End.Origin, IsAirborne: true,
            before.Joules - (EnergyBudget.Margin * joules));
    }

    private DroneStart After(MissionLeg leg, int drone, DroneStart before, ForeseenRoute? route)
    {
        switch (leg)
        {
            case FormationLeg flown:
                return After(flown, _plan.For(drone), before);
            case VisitLeg visit when route is { Points: [.., int last] }:
                double margin = (EnergyBudget.Margin - 1) * Math.Max(0, before.Joules - route.Forecast.Joules);
                return new DroneStart(
                    SimTime.FromSeconds(route.Forecast.End), visit.Points[last].At, IsAirborne: true,
                    route.Forecast.Joules - margin);
            case LandingLeg:
                return AtHome(drone, before.At, before.Joules);
            default:
                return before;
        }
    }
}
