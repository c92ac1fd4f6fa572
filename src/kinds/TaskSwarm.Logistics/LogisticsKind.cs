using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Allocation;
using TaskSwarm.Kernel.Faults;
using TaskSwarm.Kernel.Metrics;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Peers;
using TaskSwarm.Kernel.Routing;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;
using TaskSwarm.Logistics.Agents;
using TaskSwarm.Logistics.Audits;
using TaskSwarm.Logistics.Days;
using TaskSwarm.Logistics.Districts;
using TaskSwarm.Logistics.Forks;
using TaskSwarm.Logistics.Futures;
using TaskSwarm.Logistics.Import;
using TaskSwarm.Logistics.Peers;
using TaskSwarm.Logistics.Plans;
using TaskSwarm.Logistics.Queues;
using TaskSwarm.Logistics.Reauction;
using TaskSwarm.Logistics.Runs;
using TaskSwarm.Routing;
using TaskSwarm.Scenarios;
using TaskSwarm.Scenarios.Format;
using TaskSwarm.Scenarios.Import;

namespace TaskSwarm.Logistics;

/// <summary>
/// Vehicle routing with pickups, deliveries and time windows. Vehicles bid the marginal cost of inserting a request
/// into their route; loads not yet picked up are re-auctioned and swapped; the fleet recovers from breakdowns and
/// congestion.
/// </summary>
internal sealed class LogisticsKind : IScenarioKind<LogisticsSections>
{
    /// <summary>By default, a fleet of up to this many vehicles has no directory: all vehicles get every call for bids.
    /// </summary>
    private const int MaxWithoutDirectory = 250;

    /// <summary>If a depot has more vehicles than this, the fleet gets no directory, since their routes cover the same
    /// area and a directory makes plans up to 2% worse. The exception is a fleet above <see cref="MaxFirstBids"/>.
    /// </summary>
    private const int MaxInOneDepot = 100;

    /// <summary>Limit on vehicles times initial orders. More initial bids take many seconds to simulate, and trades
    /// rebuild the routes anyway, so above it a directory is used sooner.</summary>
    private const int MaxFirstBids = 250_000;

    /// <summary>How many vehicles get the first call for bids when a directory is used. The same vehicles take part in
    /// the later re-auction, and a smaller number gives worse routes.</summary>
    private const int FirstCallSize = 32;

    /// <inheritdoc/>
    public string Name => "logistics";

    /// <inheritdoc/>
    public string Description => "vehicles that fetch and bring loads within time windows";

    /// <inheritdoc/>
    public string DefaultStrategy => FleetStrategy.Usual;

    /// <inheritdoc/>
    public string? Objection(Strategy strategy)
    {
        ArgumentNullException.ThrowIfNull(strategy);
        return strategy.Name == FleetStrategy.Router || strategy.Family == StrategyFamily.Peers
            ? null
            : BatchStrategies.Objection(strategy);
    }

    /// <inheritdoc/>
    public IReadOnlyList<KeyFigure> KeyFigures => field ??=
    [
        KeyFigure.Done("orders"), KeyFigure.Late("orders"), KeyFigure.Of(CommonMetrics.CostTotal),
        KeyFigure.Faults, KeyFigure.Of(CommonMetrics.DistanceKm),
    ];

    /// <inheritdoc/>
    public IReadOnlyList<RunExport> Exports => [RunExport.Routes()];

    /// <inheritdoc/>
    public KindVocabulary Vocabulary => FleetMetrics.Vocabulary;

    /// <inheritdoc/>
    public IReadOnlyList<MetricGoal> MetricGoals => field ??= Vocabulary.Goals();

    /// <inheritdoc/>
    public IReadOnlyList<IScenarioImporter> Importers { get; } =
    [
        new RoutingImporter(
            "li-lim", "pickup and delivery with time windows (Li and Lim 2001)", LiLimReader.Read),
        new RoutingImporter(
            "solomon", "deliveries with time windows (Solomon 1987; Gehring and Homberger 1999)", SolomonReader.Read),
        new RoutingImporter("vrplib", "deliveries of limited vehicles (CVRPLIB)", VrplibReader.Read),
        new OrdersImporter(),
        new VroomImporter(),
    ];

    /// <inheritdoc/>
    public IReadOnlyList<TableLayout> Tables =>
        field ??= [OrderAndVehicleColumns.Orders, OrderAndVehicleColumns.Vehicles, OrderHistoryTable.Layout];

    /// <inheritdoc/>
    public string Template => """
        # Two vans and a drone serve a small town. Try: taskswarm run FILE --plot town.png
        taskswarm: 1
        kind: logistics
        name: my-town
        description: Two vans and a drone fetch and bring parcels.
        seed: 1
        duration: 10h

        network: { latency: 20ms }
        allocation: { strategy: contract-net, heartbeat: 10s }   # vehicles only bid; with rule: central, one plans

        planning: 10min            # the day begins 10 minutes after the run; times of the day count from there
        depots:
          north: [0m, 4km]
        vehicles:
          - { name: van, count: 2, depot: north, speed: 40km/h, detour: 1.3, capacity: { kg: 600, boxes: 40 },
              shift: [0h, 9h], costPerKm: 0.5, fixedCost: 10 }
          - { name: drone, depot: north, speed: 60km/h, range: 20km, capacity: { kg: 4, boxes: 1 }, turnaround: 5min,
              costPerKm: 0.1 }
        requests:
          - { name: flowers, load: { kg: 2, boxes: 1 },
              pickup: { at: [1km, 1km], window: [1h, 3h], service: 2min },
              delivery: { at: [3km, 2km], window: [1h, 4h], service: 2min } }
          - { name: furniture, load: { kg: 300, boxes: 12 },     # no pickup: it lies in the depot
              delivery: { at: [-5km, -3km], window: [2h, 6h], service: 20min } }
          - { name: medicine, load: { kg: 1, boxes: 1 }, release: 3h,     # becomes known during the day
              pickup: { at: [0m, 1km], service: 1min },
              delivery: { at: [4km, -2km], window: [3h, 5h], service: 1min } }

        faults:                                     # times of the run, not of the day
          - { at: 3h, crash: van-1, repair: 30min }
        """;

    /// <inheritdoc/>
    Simulation? IScenarioKind<LogisticsSections>.Build(ScenarioReading<LogisticsSections> scenario)
    {
        if (LogisticsInput.Read(scenario) is not { } found)
        {
            return null;
        }

        UnservableRequestWarnings.Warn(scenario, found.Fleet);
        var strategy = new FleetStrategy(scenario);
        strategy.Warn();
        UnusedFleetFields.Warn(scenario);
        SharedPlacesReader.WarnOfUnused(scenario, found);
        FitHeartbeat(scenario, found);
        AllocationSettings settings =
            scenario.ForFleet(found.Fleet.Count, DirectoryThreshold(scenario, found), FirstCallSize);
        ReauctionOptions reauction = strategy.Reauction;
        long day = scenario.Sections.Planning.Micros;
        var objective = FleetObjective.Read(scenario, found.Fleet);
        var plan = new FleetPlan
        {
            Fleet = objective.ApplyTo(found.Fleet),
            Requests = objective.ApplyTo(found.Requests),
            Cancelled = ForkEdits.Find(
                scenario, scenario.Sections.Cancelled, found.Requests.Select(r => r.Name), "an order"),
            Retired = ForkEdits.Find(scenario, scenario.Sections.Retired, found.Fleet.Select(v => v.Name), "a vehicle"),
            Strategy = settings.Strategy.Name,
            ContractNet = settings.ContractNet with
            {
                RetryAfter = settings.ContractNet.ReplyWithin * 10,
                StaleBids = StaleBidPolicy.Trust,
                HidesBidTerms = !reauction.Trades,
            },
            MaxRounds = settings.Strategy.Name == "iterated-contract-net" ? settings.Options.MaxRounds : 1,
            Reauction = reauction,
            Terms = new()
            {
                Balance = scenario.Sections.Balance * PlanTerms.Unit,
                Makespan = objective.Makespan,
                SumsPriorities = scenario.Sections.SumPriorities,
            },
            DayRounds = scenario.Sections.Reauction.DayRounds,
            TalkTime = scenario.TalkTime,
            RadioReach = scenario.ShortestReach,
            // All planning messages must be answered before the first vehicle leaves.
            PlanningEndMicros = Math.Max(0, day - (20 * settings.ContractNet.ReplyWithin.Micros)),
            EndMicros = scenario.End.Micros,
            Traffic = found.Traffic,
            Places = found.Places,
            Skills = found.Skills,
            ServesLate = scenario.Sections.LateService,
            Router = RouterOf(scenario, found),
            Bundles = strategy.BundlesOf(found.Fleet),
            HasSearchedPlan = scenario.Sections.FromPlan?.Central == true,
            ThinkingStep = settings.Thinking,
            HandoverMicros = scenario.Sections.Handover.Micros,
        };
        plan = OutlookInput.Apply(scenario, DistrictMap.Apply(scenario, plan), found);
        return SimulationOf(scenario, plan, objective);
    }

    private static Simulation? SimulationOf(
        ScenarioReading<LogisticsSections> scenario, FleetPlan plan, FleetObjective objective)
    {
        LoadUnits units =
            new(scenario.Sections.Instance is null ? FleetSectionsReader.Dimensions(scenario.Sections) : []);
        var faults = new RouteViolationDiagnosis(plan.Skills, units);
        if (scenario.Sections.FromPlan is not null)
        {
            // Faults refer to agents by name, so the agents must be assembled before the faults can be read.
            bool needsFaults = scenario.Sections.FromPlan.Now is not null && !scenario.HasPeers;
            IEnumerable<Fault> stated = needsFaults ? scenario.Assemble(AgentsOf(scenario, plan)).Faults : [];
            plan = new KeptPlanLoader(scenario, plan, faults, [.. stated]).Read();
        }

        bool isAsIs = plan.Kept.IsAsIs;
        bool isByBids = scenario.IsByAwardRule || scenario.HasPeers || plan.Bundles is not null;
        scenario.HasTrades = !isAsIs && !scenario.HasPeers && plan is { Router: null, Reauction.IsEnabled: true };
        scenario.ObjectiveText = isAsIs ? null : ObjectiveOf(plan, objective, isByBids);
        if (plan.Terms.Balance > 0 && (scenario.HasPeers || plan.Terms is { Kept.Count: > 0, MovePrice: null }
            || (plan.Router is not ITermsRouter && (!plan.Reauction.IsEnabled || plan.PlanningEndMicros == 0
                || plan.Requests.All(request => request.ReleaseMicros > 0)))))
        {
            scenario.Note(
                "balance is ignored: it needs trades or a re-auction before the day, and with fromPlan a movePrice");
        }

        var background = Background.Read(scenario, scenario.Sections.Background);
        return new DaySimulationBuilder(scenario, plan, day => SimulationOf(scenario, day, units, background))
            .Simulate(scenario.Sections.Variation.Day);
    }

    private static Simulation? SimulationOf(
        ScenarioReading<LogisticsSections> scenario, FleetPlan plan, LoadUnits units, Background background)
    {
        Simulation? simulation = scenario.HasPeers
            ? AssemblePeers(scenario, plan)
            : scenario.Assemble(AgentsOf(scenario, plan));
        if (simulation is not null && plan.Places.HasQueues)
        {
            simulation = QueueAgent.AsWorld(simulation, plan.Queues);
        }

        if (simulation is not null && plan.Kept.Past is { } past)
        {
            simulation = simulation with { Faults = ReportedBreakdowns.FaultsAfter(past, simulation.Faults) };
        }

        UnusedFleetFields.WarnOfEarlyCrashes(scenario, simulation?.Faults ?? []);
        if (plan.Kept.Now > 0 && simulation?.Faults.All(HasOwnTime) == false)
        {
            scenario.Problem(
                nameof(LogisticsSections.FromPlan),
                "random faults beside fromPlan.now",
                "faults with a time: the plan says what has happened");
        }

        new FleetStrategy(scenario).WarnOfDay(plan, simulation?.Faults ?? []);

        return simulation is null ? null : simulation with
        {
            Facts = new FleetFacts(plan),
            CreateReaders = () =>
            [
                new LogisticsReader(plan, scenario.Name, scenario.Sections.BestKnown)
                {
                    NewRoutes = () => new RouteSheetRecorder(plan, scenario.Sections, new TimeOfDayConverter(scenario)),
                    Declared = scenario.Sections.Requests ?? [],
                    DailyCosts = scenario.Sections.DailyCosts,
                    IsSampleDay = scenario.Sections.SampleDay > 0,
                },
                .. plan.Kept.IsNone ? [] : new[] { new MovedOrders(plan.Kept) },
                new VainTrips(plan),
                .. plan.Places.HasQueues ? new[] { new QueueReader(plan) } : [],
                .. FerryTrips.ArePossible(plan) ? new[] { new FerryTrips(plan) } : [],
                .. RestrictedStreets.ArePossible(plan) ? new[] { new RestrictedStreets(plan) } : [],
            ],
            CreateReferee = () => new FleetStormReferee(plan, scenario.Allocation.Objective),
            CreateAudits = () =>
            [
                new OrderAudit(plan, units),
                new FleetAudit(plan, simulation.Faults)
                {
                    DailyCosts = scenario.Sections.DailyCosts,
                    Declared = scenario.Sections.Requests ?? [],
                },
                new CustodyAudit(plan),
                .. scenario.Sections.Apart is null ? [] : new[] { new GoodsAudit(plan, scenario.Sections) },
                new LateStops(plan),
                .. plan.Kept.IsAsIs ? [] : new[] { new UnservedOrders(plan, units) },
                .. plan.Places.HasQueues ? new[] { new QueueAudit(plan) } : [],
            ],
            Forks = new FleetForkPolicy(plan, scenario),
            Scene = () => LogisticsScene.Of(plan, scenario.Sections, background),
        };
    }

    private static bool HasOwnTime(Fault fault) => fault is Fault.Crash or Fault.SlowDown or Fault.Silence or Fault.Lie;

    /// <summary>Fits the default heartbeat to the orders' durations and windows. An order's duration is estimated as
    /// its service times plus the straight trip from its pickup, or else from the nearest depot.</summary>
    private static void FitHeartbeat(ScenarioReading<LogisticsSections> scenario, LogisticsInput found)
    {
        TransportRequest[] requests = [.. found.Requests];
        VehicleSpec[] byDepot = [.. found.Fleet.DistinctBy(v => v.Depot)];
        var depots = new PointTree(byDepot.Select(v => v.Depot));
        SimDuration WorkOf(TransportRequest request)
        {
            VehicleSpec near = byDepot[depots.Nearest((request.Pickup ?? request.Delivery).Place).First().Point];
            long way = near.StraightTrip(request.Pickup?.Place ?? near.Depot, request.Delivery.Place).Micros;
            return new SimDuration(way + (request.Pickup?.ServiceMicros ?? 0) + request.Delivery.ServiceMicros);
        }

        long? window = requests.Where(HasWindow).Min(r => (long?)(FirstDueOf(r) - r.ReleaseMicros));
        scenario.ForWork(
            requests.Select(WorkOf), new SimDuration(requests.Select(r => r.ReleaseMicros).DefaultIfEmpty().Max()),
            window is { } micros ? new SimDuration(Math.Max(0, micros)) : null, found.Fleet.Count);
    }

    /// <summary>The fleet size above which a directory limits the calls for bids. Requests that a fork adds do not
    /// change this size.</summary>
    private static int DirectoryThreshold(ScenarioReading<LogisticsSections> scenario, LogisticsInput found)
    {
        int first = scenario.CountAtStart(nameof(LogisticsSections.Requests), found.Requests.Count);
        long bids = found.Fleet.Count * found.Requests.Take(first).LongCount(r => r.ReleaseMicros == 0);
        if (scenario.Sections.Districts > 1)
        {
            return int.MaxValue;
        }

        if (bids > MaxFirstBids)
        {
            return MaxInOneDepot;
        }

        if (found.Fleet.CountBy(v => v.Depot).All(d => d.Value <= MaxInOneDepot))
        {
            return MaxWithoutDirectory;
        }

        return int.MaxValue;
    }

    private static long FirstDueOf(TransportRequest request) =>
        Math.Min(request.Delivery.Window.Due, (request.Pickup ?? request.Delivery).Window.Due);

    private static bool HasWindow(TransportRequest request) => FirstDueOf(request) < TimeWindow.Latest;

    private static bool HasStrictWindow(TransportRequest request) =>
        request.Delivery.Deadline < TimeWindow.Latest || request.Pickup?.Deadline < TimeWindow.Latest;

    /// <summary>The objective in words, for the summary. Null if only a batch rule assigns the orders, since such a
    /// rule may ignore cost.</summary>
    private static string? ObjectiveOf(FleetPlan plan, FleetObjective objective, bool isByBids)
    {
        if (!isByBids && plan.Router is null && !plan.Reauction.IsEnabled)
        {
            return null;
        }

        return objective.InWords + (plan.Requests.Any(HasStrictWindow) ? " within the time windows" : "");
    }

    private static IRouter? RouterOf(ScenarioReading scenario, LogisticsInput found)
    {
        AllocationSettings settings = scenario.Allocation;
        if (settings.Strategy.Router is null)
        {
            return null;
        }

        IRouter router = scenario.Strategies.CreateRouter(settings.Strategy.Name, settings.Options);
        var whole = new RoutingProblem
        {
            Vehicles = [.. found.Fleet.Select(v => new VehicleState(v, Route.StartInDepot(v, 0), [], []))],
            Requests = found.Requests,
        };
        if (router.Objection(whole) is { } objection)
        {
            scenario.RefuseStrategy(objection);
        }

        return router;
    }

    /// <summary>Creates the factory for the plan's dispatcher. Even if a router or bundle protocol assigns the orders,
    /// the dispatcher gets an award rule, because the contract net that records the awards requires one.</summary>
    private static Func<FleetDispatcher> DispatcherOf(ScenarioReading scenario, FleetPlan plan)
    {
        bool hasBatches = plan.Router is null && !scenario.IsByAwardRule && !plan.Kept.IsAsIs;
        if (hasBatches && scenario.BatchObjection(plan.Fleet.Count, plan.Requests.Count) is { } objection)
        {
            scenario.RefuseStrategy(objection);
        }

        if (!hasBatches || plan.Bundles is not null)
        {
            IAwardRule rule = plan.Router is null && scenario.IsByAwardRule
                ? scenario.AwardRule
                : scenario.Strategies.CreateAwardRule("contract-net", scenario.Allocation.Options);
            return () => plan.Districts is null ? new FleetDispatcher(plan, rule) : new DistrictDispatcher(plan, rule);
        }

        return () => plan.Districts is null
            ? new FleetDispatcher(plan, scenario.NewBatchRule())
            : new DistrictDispatcher(plan, scenario.NewBatchRule());
    }

    private static List<AgentBlueprint> AgentsOf(ScenarioReading scenario, FleetPlan plan)
    {
        DistrictMap? map = plan.Districts;
        FleetPlan[] parts = [.. Enumerable.Range(0, map?.Count ?? 1).Select(d => plan with { District = d })];
        FleetPlan PartOf(int vehicle) => parts[map?.OfVehicle[vehicle] ?? 0];
        string SquadOf(FleetPlan part) => map is null ? SquadSpec.DefaultName : $"district-{part.District + 1}";
        AgentBlueprint LeaderOf(FleetPlan part) => new(
            map is null ? FleetAgentIds.DispatcherName : DistrictMap.NameOf(part.District),
            DispatcherOf(scenario, part))
        { Body = Body.At(part.Depot), IsLeader = true, Squad = SquadOf(part) };

        scenario.OwnSquads = parts.Select(SquadOf);
        IEnumerable<AgentBlueprint> vehicles = VehiclesOf(plan, v => new VehicleAgent(PartOf(v), v))
            .Select((vehicle, v) => vehicle with { Squad = SquadOf(PartOf(v)) });
        return [LeaderOf(parts[0]), .. vehicles, .. parts.Skip(1).Select(LeaderOf), .. QueueAgent.For(plan)];
    }

    private static IEnumerable<AgentBlueprint> VehiclesOf(FleetPlan plan, Func<int, Agent> create) => plan.Fleet.Select(
        (vehicle, index) => new AgentBlueprint(vehicle.Name, () => create(index)) { Body = Body.At(vehicle.Depot) });

    private static Simulation? AssemblePeers(ScenarioReading scenario, FleetPlan plan)
    {
        if (!plan.Kept.IsNone)
        {
            scenario.Problem(nameof(LogisticsSections.FromPlan), "a plan among peers", "a dispatcher to award it");
        }

        AgentId centre = FleetAgentIds.Dispatcher;
        if (scenario.PeersOf(centre, [.. plan.Fleet.Select(v => v.Name)], plan.ContractNet) is not { } settings)
        {
            return null;
        }

        var peers = new PeerFleetPlan(settings, plan);
        var world = new AgentBlueprint(FleetAgentIds.DispatcherName, () => new PeerWorld(peers));
        IEnumerable<AgentBlueprint> vehicles = VehiclesOf(plan, index => new PeerAgent(new VehicleWork(peers, index)));
        return scenario.AssemblePeers([world, .. vehicles, .. QueueAgent.For(plan)], centre);
    }
}
