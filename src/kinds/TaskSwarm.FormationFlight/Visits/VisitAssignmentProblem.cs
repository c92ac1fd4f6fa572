using System.Runtime.InteropServices;
using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Allocation;
using TaskSwarm.Kernel.Random;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Routing.Lots;

namespace TaskSwarm.FormationFlight.Visits;

/// <summary>Translates points and drones into the assignment problem that a central strategy solves.</summary>
/// <param name="drones">The terms of each drone, from the state that it has disclosed.</param>
/// <param name="points">The points to plan.</param>
/// <param name="now">The instant of planning.</param>
internal sealed class VisitAssignmentProblem(IReadOnlyList<RouteTerms> drones, IReadOnlyList<int> points, SimTime now)
{
    /// <summary>
    /// The most planning attempts. Each retry gives fewer points to the drones that could not fly their routes.
    /// </summary>
    private const int MaxPlans = 5;

    /// <summary>Times are rounded up to this, which keeps the domains of an exact model small.</summary>
    private const long StepMicros = 10_000;

    /// <summary>The travel time used where there is no path, s.</summary>
    private const double Impassable = 1e6;

    /// <summary>Whether <see cref="Solve"/> has had to cut a route that a battery would not last for.</summary>
    public bool HasCut { get; private set; }

    private VisitLeg Leg => drones[0].Leg;

    /// <summary>All points of a leg, for all its drones on their pads.</summary>
    public static AllocationProblem Whole(FlightPlan plan, VisitLeg leg)
    {
        RouteTerms TermsOf(AgentId drone) => new RouteTerms(plan.For(drone.Index), drone.Index).Begin(
            leg.Number, new DroneStart(SimTime.Zero, plan.Pads[drone.Index], IsAirborne: false, Joules: 0),
            SimTime.Zero);
        RouteTerms[] drones = [.. plan.DronesOf(leg).Select(TermsOf)];
        return new VisitAssignmentProblem(drones, [.. Enumerable.Range(0, leg.Points.Count)], SimTime.Zero)
            .With([.. drones.Select(static _ => int.MaxValue)], static (_, _) => true);
    }

    /// <summary>The route of each drone. A strategy knows no batteries, so each route is cut to what can be flown.
    /// </summary>
    /// <param name="settings">The settings that name the strategy.</param>
    /// <param name="allocator">The strategy's central allocator.</param>
    /// <param name="holderOf">The index of the drone that has a point; -1 for none.</param>
    /// <param name="random">The strategy's stream.</param>
    public List<int>[] Solve(VisitSettings settings, IAllocator allocator, Func<int, int> holderOf, RandomStream random)
    {
        int[] most = [.. drones.Select(static _ => int.MaxValue)];
        bool[][] isAble = [.. drones.Select(drone => points.Select(point => CanDo(drone, point)).ToArray())];
        List<int>[] best = [.. drones.Select(static _ => new List<int>())];
        for (int plans = 0; plans < MaxPlans; plans++)
        {
            Assignment answer = CentralMarket.Allocate(
                settings.Allocation.Strategy, allocator,
                With(most, (drone, task) => isAble[drone][task], holderOf), random);
            List<int>[] routes =
                [.. drones.Select((_, drone) => answer.SequenceOf(drone).Select(t => points[t]).ToList())];
            for (int drone = 0; drone < routes.Length; drone++)
            {
                most[drone] = TryCut(drones[drone], routes[drone]) ? routes[drone].Count : most[drone];
            }

            int placed = routes.Sum(static route => route.Count);
            best = placed > best.Sum(static route => route.Count) ? routes : best;
            if (placed == answer.Placed)
            {
                break;
            }
        }

        return best;
    }

    private static bool CanDo(RouteTerms drone, int point) =>
        drone.MayTake(point) && drone.Forecast([point]).Failure is null;

    /// <returns>Whether a point had to be removed to make the route flyable.</returns>
    private bool TryCut(RouteTerms drone, List<int> route)
    {
        int count = route.Count;
        while (drone.Forecast(CollectionsMarshal.AsSpan(route)).Failure is (int position, FlightReason reason))
        {
            HasCut |= reason is FlightReason.TooFar;
            route.RemoveAt(position);
        }

        return route.Count < count;
    }

    private static long MicrosOf(double seconds) =>
        StepMicros * (long)Math.Ceiling(Math.Clamp(seconds, 0, Impassable) * 1e6 / StepMicros);

    private AllocationProblem With(int[] most, Func<int, int, bool> canDo, Func<int, int>? holderOf = null) => new()
    {
        Now = now,
        Agents = [.. drones.Select((drone, index) => AgentOf(drone) with { MaxTasks = most[index] })],
        Tasks = [.. points.Select(point => TaskOf(point) with { Holder = holderOf?.Invoke(point) ?? -1 })],
        Duration = PairTable.Computed(drones.Count, points.Count, (drone, task) => canDo(drone, task)
            ? MicrosOf(Leg.Points[points[task]].Stay.Seconds + RouteTerms.SettlingSeconds)
            : double.PositiveInfinity),
        Objective = Leg.Objective,
        Travel = (drone, from, to) => TravelMicros(drones[drone], from < 0 ? null : points[from], to),
    };

    private long TravelMicros(RouteTerms drone, int? from, int task) =>
        MicrosOf((task < 0 ? drone.HomeFrom(from) : drone.WayBetween(from, points[task])).Seconds);

    private AllocationAgent AgentOf(RouteTerms drone)
    {
        FlightCostCache ways = drone.Ways;
        return new AllocationAgent(new AgentId(ways.Drone), FlightPlan.NameOf(ways.Drone, ways.Plan.Drones.Count))
        {
            FreeFrom = [now + new SimDuration(MicrosOf((drone.Start.At - now).Seconds))],
            Place = drone.Start.Place,
            Home = ways.HomePad,
            Speed = ways.Plan.CruiseSpeed,
        };
    }

    private AllocationTask TaskOf(int point)
    {
        TaskSpec task = Leg.TaskAt(point);
        return new AllocationTask(new TaskId(point), task.Name)
        {
            Release = task.Release,
            Due = task.Due,
            Deadline = Early(task.Deadline),
            LatestStart = Early(task.WindowEnd),
            Priority = task.Priority,
            Place = task.Locations[0],
        };
    }

    private static SimTime Early(SimTime limit) => limit == SimTime.Never
        ? limit
        : SimTime.Max(SimTime.Zero, limit - SimDuration.FromSeconds(RouteTerms.EarlyToBid));
}
