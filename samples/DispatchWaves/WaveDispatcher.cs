using TaskSwarm.Futures;
using TaskSwarm.Kernel.Random;
using TaskSwarm.Kernel.Routing;

namespace DispatchWaves;

/// <summary>States each wave as a routing problem, and lets <see cref="SampledFutures"/> decide it.</summary>
internal sealed class WaveDispatcher(Day day, double effort)
{
    // The competition's rules, which its protocol does not repeat.
    private const int SecondsBetweenWaves = 3600;
    private const int OrdersDrawnForWave = 100;

    /// <summary>Vehicles are unlimited: there is one for each open order, and so many for those to come.</summary>
    private const int SpareVehicles = 30;
    private const long Second = 1_000_000;

    private readonly RandomStream _random = new(seed: 1, "dispatcher", "futures");

    /// <summary>The routes that leave with a wave, as lists of orders' ids.</summary>
    /// <exception cref="InvalidDataException">An order cannot be served.</exception>
    public int[][] RoutesFor(Wave wave)
    {
        Instance open = wave.Orders;
        var van = new VehicleSpec(
            "van", PlaceOf(0), new LoadVector(open.Capacity), PaceNanos: 1, DetourPermille: 1000, VehicleSpec.Unlimited,
            WindowOf(open.TimeWindows[0], 0), CostPerMillimetre: 1, FixedCost: 0, TurnaroundMicros: TimeWindow.Latest)
        {
            Roads = new Durations((day.Context ?? open).DurationMatrix),
        };
        TransportRequest[] orders =
        [
            .. Enumerable.Range(1, wave.Ids.Length - 1).Select(k => OrderOf(
                k, wave.Customers[k], open.Demands[k], WindowOf(open.TimeWindows[k], 0), open.ServiceTimes[k])),
        ];
        var idle = new VehicleState(van, Route.StartInDepot(van, 0), [], []);
        var problem = new RoutingProblem
        {
            Vehicles = [.. Enumerable.Repeat(idle, orders.Length + SpareVehicles)],
            Requests = orders,
        };

        var futures = new SampledFutures(random => DrawNextWave(wave, van, random)) { Effort = effort };
        DispatchPlan decided = futures.Decide(
            problem, wave.IsLast ? TimeWindow.Latest : SecondsBetweenWaves * Second, _random);
        if (decided.Plan.Unplaced is [int unplaced, ..])
        {
            throw new InvalidDataException($"no vehicle can serve the order {wave.Ids[unplaced + 1]} in time");
        }

        return
        [
            .. from route in decided.Plan.Routes.Index()
               let stops = route.Item.Select(stop => stop.Request.Id).ToArray()
               where stops.Length > 0 && (!decided.Stays[route.Index] || stops.Any(k => wave.MustLeave[k]))
               select Array.ConvertAll(stops, k => wave.Ids[k]),
        ];
    }

    private static Vec3 PlaceOf(int customer) => new(customer, 0, 0);

    private static TimeWindow WindowOf(int[] seconds, int from) =>
        new(Math.Max(0, seconds[0] - from) * Second, (seconds[1] - from) * Second);

    private static TransportRequest OrderOf(int id, int customer, int demand, TimeWindow window, int service) =>
        new(id, "order", new LoadVector(demand), null, new ServiceSite(PlaceOf(customer), window, service * Second));

    /// <summary>As the controller does, this draws the place, window, demand and service of each order from different
    /// customers, and drops an order that would come too late.</summary>
    private List<TransportRequest> DrawNextWave(Wave wave, VehicleSpec van, RandomStream random)
    {
        Instance context = day.Context!;
        int AnyCustomer() => 1 + random.NextInt(context.Demands.Length - 1);
        var empty = new Route(van, Route.StartInDepot(van, SecondsBetweenWaves * Second), []);
        List<TransportRequest> orders = [];
        for (int k = 0; k < OrdersDrawnForWave && context.Demands.Length > 1; k++)
        {
            TransportRequest order = OrderOf(
                k, AnyCustomer(), context.Demands[AnyCustomer()],
                WindowOf(context.TimeWindows[AnyCustomer()], wave.Departure), context.ServiceTimes[AnyCustomer()]);
            if (empty.BestInsertion(order).IsFeasible)
            {
                orders.Add(order with { ReleaseMicros = empty.Start.Time });
            }
        }

        return orders;
    }

    /// <summary>A matrix of seconds as roads. The competition's cost is driving time, so a second is also a metre.
    /// </summary>
    private sealed class Durations(int[][] seconds) : ITravelModel
    {
        public bool DependsOnTime => false;

        public IReadOnlyList<Waypoint> Chargers => [];

        public Waypoint Locate(Vec3 place) => new(place, (int)place.X);

        public Trip Between(VehicleSpec vehicle, in Waypoint origin, in Waypoint destination, long departure) =>
            new(seconds[origin.Node][destination.Node] * 1000L, seconds[origin.Node][destination.Node] * Second);

        public long LatestDeparture(VehicleSpec vehicle, in Waypoint origin, in Waypoint destination, long arrival) =>
            arrival - Between(vehicle, origin, destination, arrival).Micros;
    }
}
