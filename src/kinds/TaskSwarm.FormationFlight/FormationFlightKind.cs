using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.FormationFlight.Audits;
using TaskSwarm.FormationFlight.Control;
using TaskSwarm.FormationFlight.Ground;
using TaskSwarm.FormationFlight.Import;
using TaskSwarm.FormationFlight.Metrics;
using TaskSwarm.FormationFlight.Missions;
using TaskSwarm.FormationFlight.Peers;
using TaskSwarm.FormationFlight.Visits;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Allocation;
using TaskSwarm.Kernel.Faults;
using TaskSwarm.Kernel.Metrics;
using TaskSwarm.Kernel.Monitors;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Peers;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.World;
using TaskSwarm.Scenarios;
using TaskSwarm.Scenarios.Format;
using TaskSwarm.Scenarios.Import;

namespace TaskSwarm.FormationFlight;

/// <summary>
/// The kind <c>formation-flight</c>: drones that bid for formation slots, fly them through wind and past obstacles, and
/// close the gap after a loss; or that flock without slots.
/// </summary>
internal sealed class FormationFlightKind : IScenarioKind<FormationFlightSections>
{
    private const string GroundName = "ground";

    /// <inheritdoc/>
    public string Name => "formation-flight";

    /// <inheritdoc/>
    public string Description => "drones in formation or in a flock";

    /// <inheritdoc/>
    public string DefaultStrategy => "contract-net";

    /// <inheritdoc/>
    public string? Objection(Strategy strategy)
    {
        ArgumentNullException.ThrowIfNull(strategy);
        return strategy.Family == StrategyFamily.Peers ? null : BatchStrategies.Objection(strategy);
    }

    /// <inheritdoc/>
    public IReadOnlyList<KeyFigure> KeyFigures => field ??=
    [
        KeyFigure.Of(DroneMetrics.SearchTargetsFound), KeyFigure.Of(DroneMetrics.SearchCoverage),
        KeyFigure.Of(DroneMetrics.FormationCoverage), KeyFigure.Of(DroneMetrics.FormationErrorMeanM),
        KeyFigure.Of(DroneMetrics.Collisions), KeyFigure.Of(DroneMetrics.OrderPhiCorrFinal),
        KeyFigure.Of(DroneMetrics.SeparationSmallestM), KeyFigure.Faults, KeyFigure.Of(DroneMetrics.BatterySwaps),
        KeyFigure.Of(CommonMetrics.DistanceKm),
    ];

    /// <inheritdoc/>
    public IReadOnlyList<RunExport> Exports => [RunExport.Flights];

    /// <inheritdoc/>
    public KindVocabulary Vocabulary => DroneMetrics.Vocabulary;

    /// <inheritdoc/>
    public IReadOnlyList<MetricGoal> MetricGoals => field ??= Vocabulary.Goals();

    /// <inheritdoc/>
    public IReadOnlyList<IScenarioImporter> Importers => FlightImporter.All;

    /// <inheritdoc/>
    public IReadOnlyList<FileField> FileFields => FlightFileFields.All;

    /// <inheritdoc/>
    public string Template => """
        taskswarm: 1
        kind: formation-flight
        name: my-formation
        description: Six drones fly a vee and a column along a square, and land.
        seed: 1
        duration: 240s
        network: { latency: 20ms, jitter: 5ms }
        drones:
          count: 6            # drone-01 to drone-06
          slots: 5            # one drone is spare
        wind: { mean: [3, 0, 0], gust: 1m/s }
        formations:
          vee: { shape: vee, spacing: 8m }
          column: { shape: column, spacing: 8m }
        mission:
          at: [0, 0, 30]      # x, y and height in metres
          legs:
            - { formation: vee, waypoints: [[150, 0, 30], [150, 100, 30]], speed: 6m/s }
            - { formation: column, waypoints: [[0, 100, 30]], speed: 6m/s }
            - { land: home }
        faults:
          - { at: 40s, crash: drone-03, permanent: true }
        """;

    internal LawCatalog Laws { get; } = new();

    /// <inheritdoc/>
    Simulation? IScenarioKind<FormationFlightSections>.Build(ScenarioReading<FormationFlightSections> scenario)
    {
        if (FlightPlanner.Plan(scenario, Laws) is not { } plan)
        {
            return null;
        }

        UnusedFlightFieldWarnings.Warn(scenario, plan);
        scenario.HasFlyingAgents = true;
        scenario.ObjectiveText = plan.Legs.OfType<VisitLeg>().FirstOrDefault()?.ObjectiveText;
        bool hasOwnClimb = scenario.States("drones", "maxClimb");
        bool hasStation = !scenario.HasPeers;
        MissionSection? mission = scenario.Sections.Mission;
        Simulation? simulation = hasStation ? AssembleAround(scenario, plan) : AssemblePeers(scenario, plan);
        if (hasStation && simulation?.Faults.OfType<Fault.Lie>().Any() == true)
        {
            NoteUndoneLies(scenario, plan);
        }

        return simulation is null ? null : simulation with
        {
            BodyPeriod = plan.Tick,
            Unannounced = plan.Unannounced,
            Briefing = () => new PreflightReport(plan.Foreseen, hasOwnClimb, simulation.End).ToBriefing(),
            CreateReaders = () => [new FlightReader(plan, simulation.Faults)],
            CreateAudits = () =>
                [new WaypointAudit(plan), new TrackAudit(plan), new SeparationAudit(plan), new GroundAudit(plan)],
            CreateAccount = () => new SlotAndLeaderTracker(plan, simulation.Network.Cuts),
            CreateReferee = () => new FlightStormReferee(plan, simulation),
            Forks = new FlightForkPolicy(scenario.Sections),
            Safeguard = FlightStressLevels.Of(scenario, plan),
            Scene = () => SceneOf(plan, mission, hasStation),
        };
    }

    private static Scene SceneOf(FlightPlan plan, MissionSection? mission, bool hasStation)
    {
        Scene scene = FlightAnimationScenery.Of(plan);
        return scene with { Agents = hasStation ? scene.Agents : [], Autopilot = CommandTimer.ItemsOf(plan, mission) };
    }

    private static void NoteUndoneLies(ScenarioReading scenario, FlightPlan plan)
    {
        if (plan.Legs.Any(leg => leg is SearchLeg))
        {
            scenario.Note("warning: the ground station plans strips by true distances, which undoes a lie");
        }

        if (plan.Call == SlotBidderScope.Matched
            && plan.Legs.OfType<FormationLeg>().Any(leg => leg.SparesIn(plan) == 0))
        {
            scenario.Note("warning: without a spare, control.call: matched undoes a lie; all offers every slot to all");
        }

        if (plan.Visits is { IsCentral: true })
        {
            scenario.Note("warning: the ground station plans visits by the drones' true states, which undoes a lie");
        }
    }

    /// <summary>The terms of a bid on a point would tell of the drone's route. Only a user's rules get them.</summary>
    private static ContractNetOptions OptionsOf(ScenarioReading scenario, FlightPlan plan) =>
        scenario.Allocation.ContractNet with { HidesBidTerms = plan.Visits is not null && !scenario.HasOutsideRules };

    private static Simulation AssembleAround(ScenarioReading scenario, FlightPlan plan)
    {
        ContractNetOptions options = OptionsOf(scenario, plan) with
        {
            Directory = plan.CanUseDirectory ? scenario.Allocation.ContractNet.Directory : null,
            StaleBids = StaleBidPolicy.Trust,
        };
        List<AgentBlueprint> agents = DronesOf(plan, number => new DroneAgent(plan, options, number));
        if (plan.Ground != AgentId.None)
        {
            agents.Add(new AgentBlueprint(GroundName, GroundOf(scenario, plan, options))
            {
                Body = Body.At(plan.Station),
                IsLeader = plan.Control.WithoutStation == WithoutStation.GoOn,
            });
        }

        scenario.HasBids = plan.Ground != AgentId.None;
        scenario.OwnSquads = plan.Groups.Select(group => group.Name);

        // A directory that is not asked is not reported.
        Simulation simulation = scenario.Assemble(agents);
        return options.Directory is null ? simulation with { CreateMonitors = StandardMonitors.Create } : simulation;
    }

    private static Simulation? AssemblePeers(ScenarioReading scenario, FlightPlan plan)
    {
        bool isSearch = PeerSearchPlan.CanFly(plan);
        if (!isSearch && PeerMissionPlan.Objection(plan) is string objection)
        {
            scenario.RefusePeers(objection);
            return null;
        }

        string[] names = [.. plan.Drones.Select(drone => FlightPlan.NameOf(drone.Index, plan.Drones.Count))];
        if (scenario.PeersOf(plan.Ground, names, OptionsOf(scenario, plan)) is not { } settings)
        {
            return null;
        }

        Simulation? Assemble(Func<int, PeerWork> work, Func<Agent> world) => scenario.AssemblePeers(
            [.. DronesOf(plan, number => new PeerAgent(work(number))), new AgentBlueprint(GroundName, world)],
            plan.Ground);
        if (isSearch)
        {
            var search = new PeerSearchPlan(settings, plan);
            return Assemble(number => new DroneWork(search, number), () => new SearchWorld(search));
        }

        var mission = new PeerMissionPlan(settings, plan);
        return Assemble(number => new MissionWork(mission, number), () => new MissionWorld(mission));
    }

    private static List<AgentBlueprint> DronesOf(FlightPlan plan, Func<int, Agent> create) =>
    [
        .. plan.Pads.Select((pad, i) => new AgentBlueprint(FlightPlan.NameOf(i, plan.Pads.Count), () => create(i))
        {
            Body = Body.At(pad),
            Squad = plan.Groups.FirstOrDefault(group => group.Has(plan.Drones[i]))?.Name ?? SquadSpec.DefaultName,
        }),
    ];

    /// <summary>The strategy's ground station: other strategies and the contract net of a small fleet decide in
    /// batches, the other contract nets call by call.</summary>
    private static Func<GroundAgent> GroundOf(ScenarioReading scenario, FlightPlan plan, ContractNetOptions options)
    {
        if (scenario.Allocation is { Strategy.Name: "contract-net", Options.Rule: not StrategyOptions.PlainRule }
            && !scenario.HasOutsideRules
            && plan is { Call: SlotBidderScope.All, Drones.Count: <= FlightPlanner.MaxCalled })
        {
            return () => new GroundAgent(plan, options, new JointAwardOptimizer());
        }

        if (scenario.IsByAwardRule)
        {
            IAwardRule rule = scenario.AwardRule;
            return () => new GroundAgent(plan, options, rule);
        }

        // Points are not allocated in batches, and a landing is for one drone.
        if (plan.Visits is { HasCalls: false } or { Method: VisitAllocationMethod.Reauction }
            && plan.Legs.All(leg => leg is VisitLeg or LandingLeg))
        {
            return () => new GroundAgent(plan, options, new LowestCost());
        }

        if (plan.Call == SlotBidderScope.Matched)
        {
            scenario.Note(
                $"each slot is offered to the drone matched to it, which leaves {scenario.Allocation.Strategy.Name} "
                + "nothing to decide; control.call: all offers it to every drone");
            return () => new GroundAgent(plan, options, new LowestCost());
        }

        int slots = plan.Legs.OfType<FormationLeg>().Select(leg => leg.Slots).DefaultIfEmpty(plan.Drones.Count).Max();
        if (scenario.BatchObjection(plan.Drones.Count, slots) is { } objection)
        {
            scenario.RefuseStrategy(objection);
        }

        return () => new GroundAgent(plan, options, scenario.NewBatchRule());
    }
}
