using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Routing;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;
using TaskSwarm.Logistics.Days;
using TaskSwarm.Logistics.Districts;
using TaskSwarm.Logistics.Futures;
using TaskSwarm.Logistics.Plans;
using TaskSwarm.Logistics.Queues;
using TaskSwarm.Logistics.Reauction;
using TaskSwarm.Logistics.Routing;
using TaskSwarm.Routing;
using TaskSwarm.Routing.Lots;
using TaskSwarm.Routing.Slack;

namespace TaskSwarm.Logistics.Agents;

/// <summary>The scenario in the form that agents use. Immutable and shared.</summary>
internal sealed record FleetPlan
{
    /// <summary>The vehicles; the index is the vehicle's number.</summary>
    public required IReadOnlyList<VehicleSpec> Fleet { get; init; }

    /// <summary>Null for a single dispatcher.</summary>
    public DistrictMap? Districts { get; init; }

    /// <summary>The district of the agent that has this plan.</summary>
    public int District { get; init; }

    public AgentId Dispatcher => Districts?.DispatcherOf(District) ?? FleetDirectory.Dispatcher;

    public Vec3 Depot => Fleet.Where((_, vehicle) => Commands(vehicle)).First().Depot;

    /// <summary>Districts begin their trades together, so that the searches share windows and run in parallel.
    /// </summary>
    public SimTime TradesFrom { get; init; }

    /// <summary>The vehicles of the district.</summary>
    public IReadOnlyList<AgentId> Vehicles =>
        [.. Enumerable.Range(0, Fleet.Count).Where(Commands).Select(FleetDirectory.Vehicle)];

    /// <summary>The requests; the index is the request's and the task's number.</summary>
    public required IReadOnlyList<TransportRequest> Requests { get; init; }

    /// <summary>The requests that are no longer wanted, ascending. They keep their numbers.</summary>
    public IReadOnlySet<int> Cancelled { get; init; } = new SortedSet<int>();

    /// <summary>The vehicles that only deliver what they have aboard. They keep their numbers.</summary>
    public IReadOnlySet<int> Retired { get; init; } = new SortedSet<int>();

    public required ContractNetOptions ContractNet { get; init; }

    public required string Strategy { get; init; }

    /// <summary>The longest delay of a message.</summary>
    public SimDuration TalkTime { get; init; }

    /// <summary>Rounds per call: more than 1 in the iterated contract net.</summary>
    public int MaxRounds { get; init; } = 1;

    public ReauctionOptions Reauction { get; init; } = ReauctionOptions.None;

    /// <summary>Rounds of re-auction after each change during the day; if 0, there are no trades either.</summary>
    public int DayRounds { get; init; }

    /// <summary>Whether vehicles re-auction or trade during the day.</summary>
    public bool ImprovesByDay => Router is null && DayRounds > 0 && Reauction.IsEnabled;

    /// <summary>Whether routes pay for the fleet's balance or makespan.</summary>
    public bool IsEvened => Terms.Balance > 0 || Terms.Makespan > 0;

    /// <summary>End of planning, when every vehicle must have its route, microseconds.</summary>
    public long PlanningEndMicros { get; init; }

    /// <summary>The central strategy that plans all routes; null where vehicles bid.</summary>
    public IRouter? Router { get; init; }

    /// <summary>The auction or consensus by which vehicles bid on many requests at once; null for none.</summary>
    public BundleProtocol? Bundles { get; init; }

    /// <summary>Whether each request gets a call of its own. Otherwise it waits for the next session.</summary>
    public bool HasCalls => Router is null && Bundles is null;

    /// <summary>Simulated computing time of the dispatcher per insertion evaluated in central planning.</summary>
    public SimDuration ThinkingStep { get; init; }

    /// <summary>Whether a request that nobody can serve in its window is served late.</summary>
    public bool ServesLate { get; init; } = true;

    public PlanTerms Terms { get; init; } = PlanTerms.None;

    /// <summary>The plan that the run starts from; null for none.</summary>
    public KeptPlan Kept { get; init; } = KeptPlan.None;

    /// <summary>Whether that plan is the one that a central search has made for this run, to keep slack.</summary>
    public bool HasSearchedPlan { get; init; }

    /// <summary>What the dispatcher expects of the orders to come; null if it draws no futures.</summary>
    public Outlook? Outlook { get; init; }

    /// <summary>Whether vehicles wait for further orders by their own judgement: where they negotiate their routes, and
    /// only the cost counts.</summary>
    public bool VehiclesWait =>
        Router is null && Reauction.IsEnabled && Terms.Makespan == 0 && Fleet[0].CostPerResponseSecond == 0;

    /// <summary>The end of the run, beyond which no vehicle waits, microseconds.</summary>
    public long EndMicros { get; init; } = TimeWindow.Latest;

    /// <summary>The time to move any number of loads out of a broken-down vehicle, microseconds.</summary>
    public long HandoverMicros { get; init; }

    /// <summary>What drivers meet and no plan knows; null if all goes as planned.</summary>
    public DrawnDay? Day { get; init; }

    public SharedPlaces Places { get; init; } = SharedPlaces.None;

    /// <summary>The <see cref="QueueAgent"/>, which follows the vehicles and the dispatchers.</summary>
    public AgentId Queues => new(Fleet.Count + (Districts?.Count ?? 1));

    public TrafficModel Traffic { get; init; } = TrafficModel.Free;

    /// <summary>The names of the skills that requests require; the index is the number of the bit.</summary>
    public IReadOnlyList<string> Skills { get; init; } = [];

    /// <summary>The shortest range of a radio, m; null if the network does not depend on distance.</summary>
    public double? RadioReach { get; init; }

    /// <summary>The terms of routes that take effect at a time, in microseconds. During the day they pay for a missing
    /// margin, unless futures decide on them, which keep a reserve of their own. Where fleets are compared, they
    /// also pay for missing slack.</summary>
    /// <remarks>On a calm day, only trades keep margins. They also leave room for later orders, and routes cost up to
    /// 1 % more without them. The central search makes that room anew for each order. A dispatcher knows whether
    /// its town has jams, but not when or where.</remarks>
    public PlanTerms TermsFor(RoutingProblem problem, long micros, bool isDisrupted)
    {
        IEnumerable<TransportRequest> known =
            problem.Requests.Concat(problem.Vehicles.SelectMany(own => own.Stops, (_, stop) => stop.Request));
        if (!known.Any(HasDeadline))
        {
            return Terms;
        }

        PlanTerms terms = Terms with { Slack = Day?.Slack?.TermFor(problem.Vehicles) };
        if (micros <= PlanningEndMicros || Outlook is not null)
        {
            return terms;
        }

        double costOfSecond = Fleet.Average(FleetObjective.CostOfDrivingSecond);
        bool isCalm = !isDisrupted && Day is not { HasSpread: true } && Traffic.Jams is [];
        var margin = new MarginTerm(Requests, costOfSecond, isDisrupted) { AllowsForJams = !isCalm || Router is null };
        return terms with { Margin = margin };
    }

    public bool Commands(int vehicle) => (Districts?.OfVehicle[vehicle] ?? 0) == District;

    /// <summary>Increases with the polar angle from 0 to 4, without trigonometry.</summary>
    public static double Bearing(Vec3 way)
    {
        double sum = Math.Abs(way.X) + Math.Abs(way.Y);
        double turn;
        if (sum == 0)
        {
            turn = 0;
        }
        else if (way.X >= 0)
        {
            turn = way.Y / sum;
        }
        else
        {
            turn = 2 - (way.Y / sum);
        }

        return turn < 0 ? turn + 4 : turn;
    }

    /// <summary>The reports of some vehicles with their roads, which messages do not carry, from a time on.</summary>
    public VehicleState[] StatesFrom(long micros, IEnumerable<int> vehicles, IEnumerable<VehicleState> reports) =>
    [
        .. vehicles.Zip(reports, (vehicle, report) => report with
        {
            Vehicle = report.Vehicle with { Roads = Fleet[vehicle].Roads },
            Start = report.Start with { Time = Math.Max(report.Start.Time, micros) },
        }),
    ];

    /// <summary>The first dimension of a load, as demand.</summary>
    public static Demand DemandOf(LoadVector load) => new(0, 0, 0, load.A / (double)LoadVector.Scale);

    /// <summary>The task of a request. It is due at the latest end of service at the delivery, if that has a
    /// window; a return, which ends in a depot, at no time.</summary>
    public static TaskSpec TaskOf(TransportRequest request, DrawnDay? day = null)
    {
        ServiceSite delivery = request.Delivery;
        Vec3 to = delivery.Place;
        long service = day?.StayAt(request, isPickup: false) ?? delivery.ServiceMicros;
        return new TaskSpec(new TaskId(request.Id), request.Name)
        {
            Demand = DemandOf(request.Load),
            Priority = request.Priority,
            Release = new SimTime(request.ReleaseMicros),
            Due = delivery.Window.Due == TimeWindow.Latest || request.IsReturn
                ? SimTime.Never
                : new SimTime(delivery.Window.Due + delivery.SetupMicros + service),
            WindowStart = new SimTime(delivery.Window.Ready),
            WindowEnd = new SimTime(delivery.Window.Due),
            Locations = request.Pickup is null ? [to] : [request.Pickup.Place, to],
        };
    }

    /// <summary>A task whose load is to be fetched at another place.</summary>
    public static TaskSpec LyingAt(TaskSpec task, Vec3 place) => task with { Locations = [place, task.Locations[^1]] };

    /// <summary>Where a vehicle would take on the load of a request.</summary>
    public static Vec3 OriginOf(TransportRequest request, VehicleSpec vehicle) =>
        request.IsCollected ? request.Delivery.Place : request.Pickup?.Place ?? vehicle.Depot;

    /// <summary>
    /// The request as revised by its task: the pickup may have moved to a broken-down vehicle, and the windows may have
    /// been extended.
    /// </summary>
    public TransportRequest RequestOf(TaskSpec task)
    {
        TransportRequest request = Requests[task.Id.Number];
        long due = Math.Max(request.Delivery.Window.Due, task.WindowEnd.Micros);
        ServiceSite? pickup = PickupOf(task, request);
        if (due > request.Delivery.Window.Due)
        {
            TimeWindow window = request.Delivery.Window with { Due = due };
            request = request with { Delivery = request.Delivery with { Window = window } };
            pickup = pickup is null
                ? null
                : pickup with { Window = pickup.Window with { Due = Math.Max(pickup.Window.Due, due) } };
        }

        return request.IsCollected && pickup is not null
            ? request with { Delivery = pickup }
            : request with { Pickup = pickup };
    }

    private static bool HasDeadline(TransportRequest request) =>
        request.Delivery.Window.Due < TimeWindow.Latest || request.Pickup?.Window.Due < TimeWindow.Latest;

    private ServiceSite? PickupOf(TaskSpec task, TransportRequest request)
    {
        if (task.Locations.Count < 2)
        {
            return null;
        }

        Vec3 place = task.Locations[0];
        return request.Pickup is not null && request.Pickup.Place == place
            ? request.Pickup
            : new ServiceSite(place, TimeWindow.Always, ServiceMicros: 0) { SetupMicros = HandoverMicros };
    }
}
