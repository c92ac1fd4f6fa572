using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.FormationFlight.Piloting;
using TaskSwarm.FormationFlight.Surveys;
using TaskSwarm.FormationFlight.Visits;
using TaskSwarm.Kernel.World;
using static System.FormattableString;

namespace TaskSwarm.FormationFlight.Missions;

/// <summary>
/// The straight line on which a drone gets to a leg. The approach to a landing ends above the landing spot.
/// </summary>
internal readonly record struct Approach(MissionLeg Leg, Vec3 From, Vec3 To)
{
    public const string Home = "home";

    /// <summary>The strips that the drone flies in the leg.</summary>
    public IReadOnlyList<Strip> Route { get; init; } = [];

    /// <summary>The points that it visits in the leg.</summary>
    public IReadOnlyList<VisitPoint> Points { get; init; } = [];

    public string Name => Leg is LandingLeg ? Home : Invariant($"to the start of leg {Leg.Number + 1}");
}

/// <summary>
/// One drone's planned path through the legs of a mission, for the estimates and checks before take-off.
/// </summary>
/// <param name="Plan">The plan as the drone sees it.</param>
/// <param name="Drone">Its number.</param>
/// <param name="Strips">Its route in the search.</param>
internal sealed record Itinerary(FlightPlan Plan, int Drone, IReadOnlyList<Strip> Strips)
{
    /// <summary>The most routes that are evaluated for each drone type; the longest are chosen.</summary>
    private const int MaxRoutes = 12;

    /// <summary>Where it starts.</summary>
    public Vec3 Pad { get; init; } = Plan.Pads[Drone];

    /// <summary>Its place in the frame of a formation.</summary>
    public Func<FormationLeg, Vec3> OffsetIn { get; init; } = static _ => Vec3.Zero;

    /// <summary>Its route in a visit. By default that is the highest point alone, which needs no forecast.</summary>
    public Func<VisitLeg, IReadOnlyList<VisitPoint>> PointsIn { get; init; } =
        static leg => [leg.Points.MaxBy(static point => point.At.Z)!];

    /// <summary>
    /// Like <see cref="Of"/>, but with the forecast routes of visit legs, and adding the drones with the longest of
    /// those.
    /// </summary>
    public static IEnumerable<Itinerary> WithVisits(FlightPlan plan, DroneType type)
    {
        if (plan.VisitForecast is not { } forecast)
        {
            return Of(plan, type);
        }

        double SecondsOf(int drone) => plan.LegsOf(drone).OfType<VisitLeg>().Select(leg => forecast.RouteOf(leg, drone))
            .Sum(static route => route.Forecast.Done - route.Terms.Origin.Seconds);
        Itinerary[] usual = [.. Of(plan, type)];
        IEnumerable<Itinerary> busiest = DronesOf(plan, type).OrderByDescending(SecondsOf).Take(MaxRoutes)
            .Select(drone => new Itinerary(usual[0].Plan, drone, []));
        return usual.UnionBy(busiest, static one => one.Drone).Select(one => one with
        {
            PointsIn = leg => [.. forecast.RouteOf(leg, one.Drone).Points.Select(point => leg.Points[point])],
        });
    }

    /// <summary>
    /// This itinerary with the longest routes of other drones, in each visit after which it has more to fly. The bids
    /// may deal the routes out otherwise than the forecast, and a bid keeps only the energy to get home.
    /// </summary>
    public IEnumerable<Itinerary> WithOtherRoutes() =>
        from leg in Plan.LegsOf(Drone).OfType<VisitLeg>()
        where !leg.EndsAtHome(Plan) && leg != Plan.LegsOf(Drone).Last()
        from route in Plan.VisitForecast!.RoutesOf(leg).OrderByDescending(route => route.Forecast.Done).Take(MaxRoutes)
        let points = route.Points.Select(point => leg.Points[point]).ToArray()
        where points.All(point => point.LackOf(Plan.TypeOf(Drone)) is null)
        select this with { PointsIn = visit => visit.Number == leg.Number ? points : PointsIn(visit) };

    /// <summary>
    /// The itineraries of a type's drones with the longest search routes, and one for each other sequence of legs.
    /// </summary>
    public static IEnumerable<Itinerary> Of(FlightPlan plan, DroneType type)
    {
        FlightPlan own = plan.For(type.First);
        Itinerary[] searching =
        [
            .. RoutesOf(own, type).OrderByDescending(route => route.Sum(strip => strip.Length)).Take(MaxRoutes)
                .Select(route => new Itinerary(own, route.Key, [.. route])),
        ];
        IEnumerable<int> others =
            DronesOf(plan, type).ExceptBy(searching.Select(known => plan.GroupsOf(known.Drone)), plan.GroupsOf);
        return searching.Concat(others.Select(drone => new Itinerary(own, drone, [])));
    }

    /// <summary>One for each sequence of legs that some drone flies.</summary>
    public static IEnumerable<Itinerary> OfGroups(FlightPlan plan) =>
        plan.Types.SelectMany(type => Of(plan, type)).DistinctBy(itinerary => plan.GroupsOf(itinerary.Drone));

    /// <summary>
    /// The approach to each leg. A mission that ends in the air gets a return home too, as a leg without tasks.
    /// </summary>
    public IEnumerable<Approach> Approaches()
    {
        Vec3 at = Pad;
        Vec3 home = Plan.Airspace.Terrain.Below(Pad);
        LandingLeg[] wayHome = Plan.FinalLandingOf(Drone) is null ? [new LandingLeg(LandingPlace.Home, 0)] : [];
        foreach (MissionLeg leg in Plan.LegsOf(Drone).Concat(wayHome))
        {
            IReadOnlyList<Strip> route = leg is SearchLeg ? Strips : [];
            IReadOnlyList<VisitPoint> points = leg is VisitLeg visit ? PointsIn(visit) : [];
            (Vec3 start, Vec3 end) = leg switch
            {
                FormationLeg flown =>
                    (flown.Course.At(0).Place(OffsetIn(flown)), flown.Course.End.Place(OffsetIn(flown))),
                SearchLeg => route is [] ? (at, at) : (route[0].From, route[^1].To),
                VisitLeg => points is [] ? (at, at) : (points[0].At, points[^1].At),
                LandingLeg { Place: LandingPlace.Home } =>
                    (home with { Z = Lander.HeightOverHills(Plan, at, home) }, home),
                _ => (at, Plan.Airspace.Terrain.Below(at)),
            };
            yield return new Approach(leg, at, start) { Route = route, Points = points };
            at = end;
        }
    }

    private static IEnumerable<int> DronesOf(FlightPlan plan, DroneType type) =>
        Enumerable.Range(type.First, plan.Drones.Count - type.First)
            .TakeWhile(drone => plan.TypeOf(drone).First == type.First);

    /// <summary>
    /// The search routes of a type's drones. Without planned routes, the strips are dealt out in turn.
    /// </summary>
    private static IEnumerable<IGrouping<int, Strip>> RoutesOf(FlightPlan plan, DroneType type)
    {
        if (plan.Search is not { } leg)
        {
            return [];
        }

        int[] drones = [.. Enumerable.Range(0, plan.Drones.Count).Where(drone => leg.Detection[drone] > 0)];
        IEnumerable<(int Drone, Strip Strip)> InTurn(int drone, int turn) =>
            new SurveyTimeEstimator(plan, leg.Search, plan.Pads[drone], home: null)
                .Oriented(leg.Strips.Where((_, k) => k % drones.Length == turn)).Select(strip => (drone, strip));
        return (leg.Survey.HasRoutes
            ? leg.Survey.Routes()
            : drones.SelectMany(InTurn).GroupBy(of => of.Drone, of => of.Strip))
            .Where(route => plan.TypeOf(route.Key) == type);
    }
}
