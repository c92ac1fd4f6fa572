using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Routing;
using TaskSwarm.Kernel.Routing.Queues;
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

    /// <summary>The division of the fleet and the requests into districts; null for a single dispatcher.</summary>
    public DistrictMap? Districts { get; init; }

    /// <summary>The district of the agent that holds this copy of the plan.</summary>
    public int District { get; init; }

    public AgentId Dispatcher => Districts?.DispatcherOf(District) ?? FleetAgentIds.Dispatcher;

    public Vec3 Depot => Fleet.Where((_, vehicle) => Commands(vehicle)).First().Depot;

    /// <summary>The earliest start of trades. It is the same in all districts, so that their searches fall into the
    /// same simulation windows and run in parallel.</summary>
    public SimTime TradesFrom { get; init; }

    /// <summary>The vehicles of the district.</summary>
    public IReadOnlyList<AgentId> Vehicles =>
        [.. Enumerable.Range(0, Fleet.Count).Where(Commands).Select(FleetAgentIds.Vehicle)];

    /// <summary>The requests; the index is the request's and the task's number.</summary>
    public required IReadOnlyList<TransportRequest> Requests { get; init; }

    /// <summary>The requests that are no longer wanted, ascending. They keep their numbers.</summary>
    public IReadOnlySet<int> Cancelled { get; init; } = new SortedSet<int>();

    /// <summary>The retired vehicles: they deliver the loads aboard, but take no new requests. They keep their numbers.
    /// </summary>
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

    /// <summary>Whether the objective has a price on the fleet's workload balance or makespan.</summary>
    public bool IsEvened => Terms.Balance > 0 || Terms.Makespan > 0;

    /// <summary>End of planning, when every vehicle must have its route, microseconds.</summary>
    public long PlanningEndMicros { get; init; }

    /// <summary>The central strategy that plans all routes; null where vehicles bid.</summary>
    public IRouter? Router { get; init; }

    /// <summary>The auction or consensus by which vehicles bid on many requests at once; null for none.</summary>
    public BundleProtocol? Bundles { get; init; }

    /// <summary>Whether each request gets its own call for bids. Otherwise requests wait for the next session.
    /// </summary>
    public bool HasCalls => Router is null && Bundles is null;

    /// <summary>Simulated computing time of the dispatcher per insertion evaluated in central planning.</summary>
    public SimDuration ThinkingStep { get; init; }

    /// <summary>Whether a request that nobody can serve in its window is served late.</summary>
    public bool ServesLate { get; init; } = true;

    public PlanTerms Terms { get; init; } = PlanTerms.None;

    /// <summary>The existing route plan that the run starts from; <see cref="KeptPlan.None"/> if there is none.
    /// </summary>
    public KeptPlan Kept { get; init; } = KeptPlan.None;

    /// <summary>Whether <see cref="Kept"/> was computed for this run by a central search, in order to leave slack in
    /// the routes.</summary>
    public bool HasSearchedPlan { get; init; }

    /// <summary>The dispatcher's forecast of future orders; null if the dispatcher does not sample futures.</summary>
    public Outlook? Outlook { get; init; }

    /// <summary>Whether vehicles decide for themselves to wait for further orders. They do if they negotiate their
    /// routes, and neither makespan nor response time has a price.</summary>
    public bool VehiclesWait =>
        Router is null && Reauction.IsEnabled && Terms.Makespan == 0 && Fleet[0].CostPerResponseSecond == 0;

    /// <summary>The end of the run, beyond which no vehicle waits, microseconds.</summary>
    public long EndMicros { get; init; } = TimeWindow.Latest;

    /// <summary>The time to move any number of loads out of a broken-down vehicle, microseconds.</summary>
    public long HandoverMicros { get; init; }

    /// <summary>The random variation of this day, which drivers experience but planning does not know; null if all goes
    /// as planned.</summary>
    public RandomDayDisruptions? Day { get; init; }

    public SharedPlaces Places { get; init; } = SharedPlaces.None;

    /// <summary>The id of the <see cref="QueueAgent"/>, which is numbered after the vehicles and the dispatchers.
    /// </summary>
    public AgentId Queues => new(Fleet.Count + (Districts?.Count ?? 1));

    /// <summary>Whether the <see cref="BookingDesk"/> must clear the lots of a re-auction.</summary>
    public bool ClearsLots => Places.HasQueues && Bundles is null;

    public TrafficModel Traffic { get; init; } = TrafficModel.Free;

    /// <summary>The names of the skills that requests require; the index is the number of the bit.</summary>
    public IReadOnlyList<string> Skills { get; init; } = [];

    /// <summary>The shortest range of a radio, m; null if the network does not depend on distance.</summary>
    public double? RadioReach { get; init; }

    /// <summary>The objective terms for routes that take effect at time <paramref name="micros"/>. During the day,
    /// routes pay a penalty for too little margin before deadlines, unless sampled futures decide, which keep their own
    /// reserve. In fleet comparisons, routes also pay for too little slack.</summary>
    /// <remarks>On a day without jams or disruptions, only trades keep margins. Margins also leave room for later
    /// orders: without them, routes cost up to 1 % more. The central search makes that room again for each order. A
    /// dispatcher knows whether the scenario has jams, but not when or where.</remarks>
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

    /// <summary>A pseudo-angle from 0 to 4 that increases with the vector's polar angle. It needs no trigonometry.
    /// </summary>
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

    /// <summary>Prepares reported vehicle states for planning: restores each vehicle's road model, which messages do
    /// not carry, and lets no route start before <paramref name="micros"/>.</summary>
    public VehicleState[] StatesFrom(long micros, IEnumerable<int> vehicles, IEnumerable<VehicleState> reports) =>
    [
        .. vehicles.Zip(reports, (vehicle, report) => report with
        {
            Vehicle = report.Vehicle with { Roads = Fleet[vehicle].Roads },
            Start = report.Start with { Time = Math.Max(report.Start.Time, micros) },
        }),
    ];

    /// <summary>Converts the first dimension of a load to a task's <see cref="Demand"/>.</summary>
    public static Demand DemandOf(LoadVector load) => new(0, 0, 0, load.A / (double)LoadVector.Scale);

    /// <summary>The task for a request. Its due time is the end of the delivery's time window plus set-up and service.
    /// A delivery without a window, or a return to the depot, has no due time.</summary>
    public static TaskSpec TaskOf(TransportRequest request, RandomDayDisruptions? day = null)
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
            WindowEnd = new SimTime(delivery.Deadline),
            Locations = request.Pickup is null ? [to] : [request.Pickup.Place, to],
        };
    }

    /// <summary>A copy of the task whose pickup is moved to <paramref name="place"/>.</summary>
    public static TaskSpec WithPickupAt(TaskSpec task, Vec3 place) =>
        task with { Locations = [place, task.Locations[^1]] };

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
        long due = task.WindowEnd.Micros;
        ServiceSite? pickup = PickupOf(task, request);
        if (due > request.Delivery.Deadline)
        {
            request = request with { Delivery = request.Delivery.WithDeadline(due) };
            pickup = pickup?.WithDeadline(Math.Max(pickup.Deadline, due));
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
