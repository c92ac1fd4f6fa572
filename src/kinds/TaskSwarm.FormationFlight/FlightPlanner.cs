using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.FormationFlight.Control;
using TaskSwarm.FormationFlight.Escorts;
using TaskSwarm.FormationFlight.LostLinks;
using TaskSwarm.FormationFlight.Metrics;
using TaskSwarm.FormationFlight.Missions;
using TaskSwarm.FormationFlight.Physics;
using TaskSwarm.FormationFlight.Visits;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.World;
using TaskSwarm.Scenarios.Format;
using TaskSwarm.Scenarios.Graphs;
using static System.FormattableString;

namespace TaskSwarm.FormationFlight;

internal static class FlightPlanner
{
    /// <summary>
    /// By default, every drone is asked to bid for every slot in fleets up to this size. Strategies that decide in
    /// batches use <see cref="MaxCalledInBatches"/>.
    /// </summary>
    public const int MaxCalled = 16;
    private const int MaxCalledInBatches = 200;

    /// <summary>Builds the flight plan; null if the scenario's problems, which are reported, prevent that.</summary>
    public static FlightPlan? Plan(ScenarioReading<FormationFlightSections> scenario, LawCatalog laws)
    {
        FormationFlightSections sections = scenario.Sections;
        DronesSection drones = sections.Drones;
        ControlSection control = sections.Control;
        FlockingParameters flock = sections.Flock;
        IReadOnlyList<TimedPath>? show = drones.Paths is { } file ? ShowPathReader.Paths(scenario, file) : null;
        IReadOnlyList<Vec3>? pads = drones.Paths is null
            ? FleetPlanner.Starts(scenario)
            : show?.Select(path => path.Points[0].Position).ToArray();
        if (pads is null)
        {
            return null;
        }

        Arena? arena = control.Law == LawFamily.Flocking && flock.Arena.Value.Radius > 0
            ? new Arena(flock.Centre, 2 * flock.Arena.Value.Radius)
            : null;
        ControlLawFactory? law = laws.PlanFor(scenario, arena);
        if (law is null && control.Law == LawFamily.Own)
        {
            return null;
        }

        bool isIdeal = drones.Dynamics == Dynamics.Ideal;
        var air = Air.Of(sections.Air, scenario.Map?.Altitude);
        IReadOnlyList<DroneType> types = FleetPlanner.Types(scenario, air);
        GpsSection gps = types.MaxBy(type => type.Gps.Noise)!.Gps;
        double scale = Margins.ScaleOf(control, sections.Fence, gps);
        double clearance = Margins.Clearance(control, gps);
        var roofs = new Roofs(sections.Obstacles, pads, clearance);
        Airspace Over(IReadOnlyList<Vec3> spots) =>
            new(sections.Obstacles, clearance, sections.Fence, Margins.FromFence(control, gps, scale))
            {
                Terrain = Terrain.Under(sections.Mission, spots, roofs),
                Scale = scale,
            };
        Airspace airspace = Over(pads);
        var plan = new FlightPlan
        {
            Model = FleetPlanner.Weakest([.. types.Select(type => type.Model)]),
            Types = types,
            Sensing = sections.Sensing,
            SensorRange = types[0].SensorRange,
            Ideal = isIdeal,
            Gps = gps,
            GpsErrors = new GpsErrors(scenario.Seed, pads.Count, DriftsOf(scenario, pads.Count)),
            Wind = sections.Wind.Make(scenario.Seed),
            Air = air,
            Obstacles = sections.Obstacles,
            Targets = MovingTarget.AllOf(scenario, sections.Targets, airspace),
            Airspace = airspace,
            HeightOverGround = sections is { Search.FollowGround: true, Mission.Ground.Count: > 0 }
                ? sections.Search.Height
                : 0,
            Control = control,
            Flock = flock,
            Law = law,
            IsFlock = control.Law == LawFamily.Flocking
                || (control.Law == LawFamily.Own && sections is { Mission: null, Search: null, Drones.Paths: null }),
            Arena = arena,
            Drones = [.. Enumerable.Range(0, pads.Count).Select(i => new AgentId(i))],
            Groups = GroupPlanner.Groups(scenario, pads.Count),
            Pads = [.. pads.Select(pad => pad with { Z = Math.Max(roofs.LevelAt(pad) ?? 0, pad.Z) })],
            Station = sections.Ground.At ?? VectorMath.Horizontal(pads.Aggregate((a, b) => a + b) / pads.Count),
            RadioRange = scenario.Link.Range,
            SureRadioRange = scenario.ShortestReach ?? double.PositiveInfinity,
            LongestRadioRange = scenario is { Link.Range: > 0, HasPeers: false } && !scenario.States("network", "links")
                ? scenario.Link.Range * scenario.Hops
                : double.PositiveInfinity,
            TalkTime = scenario.TalkTime,
            Call = control.Call ?? (pads.Count <= (scenario.IsByAwardRule ? MaxCalled : MaxCalledInBatches)
                ? SlotBidderScope.All
                : SlotBidderScope.Matched),
        };
        if (PadPlanner.LayOut(scenario, plan) is [_, ..] laid)
        {
            plan = plan with { BatteryPads = laid, Airspace = Over([.. pads, .. laid.SelectMany(pad => pad.Spots)]) };
        }

        IReadOnlyList<MissionLeg> legs = new MissionPlanner(scenario, plan).Legs(show);
        plan = plan with
        {
            Legs = legs,
            Field = sections.Mission?.Area,
            Ground = legs.Count > 0 ? new AgentId(pads.Count) : AgentId.None,
            Graph = law is { UsesGraph: true } && !plan.IsFlock
                ? GraphOf(scenario, drones.Slots ?? pads.Count, control)
                : null,
            Guard = isIdeal || show is not null || control.Separation <= 0
                ? null
                : Margins.GuardOf(scenario, plan, legs),
            Findings = show is null ? []
                : new ShowPathLimitCheck(plan, show, scenario.States("drones", "maxClimb")).Findings(),
        };
        if (legs.Any(leg => leg is FormationLeg { Escort: not null }))
        {
            plan = plan with { EscortForecast = new EscortForecast(plan) };
        }

        if (legs.Any(leg => leg is VisitLeg))
        {
            plan = plan with { Visits = VisitSettings.Of(scenario, plan) };
        }

        foreach (string sentence in plan.Findings)
        {
            scenario.Note(sentence);
        }

        PreflightCheck.Run(scenario, plan.Foreseen);
        FlightConditionsCheck.Run(scenario, plan.Foreseen);
        PadPlanner.Check(scenario, plan.Foreseen);
        plan = WithReserves(plan with { LostLink = ProcedureOf(scenario, plan.Foreseen) });
        if (plan.Visits is not null)
        {
            plan = plan with { VisitForecast = new VisitForecast(plan.Foreseen) };
        }

        return plan with { Clearances = [.. GroundClearance.Of(plan.Foreseen)] };
    }

    private static GpsDrift[] DriftsOf(ScenarioReading scenario, int drones)
    {
        string[] names = [.. Enumerable.Range(0, drones).Select(drone => FlightPlan.NameOf(drone, drones))];
        return [.. scenario.GpsOutagesOf(names).Select(one => GpsDrift.Of(one, scenario.Seed, names[one.Agent.Index]))];
    }

    private static LostLinkPlan? ProcedureOf(ScenarioReading scenario, FlightPlan plan) =>
        plan is { Guard: not null, Legs.Count: > 0, Drones.Count: > 1, Sensing: not Sensing.Exact }
            ? new LostLinkPlan(plan, scenario.Link, hasStation: !scenario.HasPeers)
            : null;

    /// <summary>Gives each type without a stated reserve the one that the lost-link procedure needs.</summary>
    private static FlightPlan WithReserves(FlightPlan plan)
    {
        if (plan.LostLink is not { } procedure)
        {
            return plan;
        }

        var check = new LostLinkCheck(plan.Foreseen, procedure);
        DroneType[] types =
        [
            .. plan.Types.Select(type => type.HasStatedReserve || !type.Model.CanLift
                ? type
                : type with { Model = type.Model with { Reserve = check.ReserveFor(type) } }),
        ];
        return plan with { Types = types, Model = FleetPlanner.Weakest([.. types.Select(type => type.Model)]) };
    }

    private static InteractionGraph? GraphOf(ScenarioReading scenario, int slots, ControlSection control)
    {
        InteractionGraph? graph = scenario.MakeGraph(control.Graph, slots, "slots");
        if (graph is null || control.Law != LawFamily.Consensus)
        {
            return graph;
        }

        // No eigenvalue exceeds the number of slots, nor the largest sum of the degrees at the two ends of an edge
        // (Anderson and Morley 1985). This bound is exact or close for the named graphs, and avoids computing the
        // spectrum, which takes cubic time.
        int bound = graph.Neighbours(0).Count == slots - 1 && slots > 1 ? slots : graph.Edges
            .Select(edge => graph.Neighbours(edge.A).Count + graph.Neighbours(edge.B).Count).DefaultIfEmpty().Max();
        double limit = 2.0 / Math.Min(bound, slots) / control.Tick.Value.Seconds;
        if (control.Gain.Value >= limit)
        {
            if (!FlightMetrics.HasSpectrum(control.Graph.Value, slots))
            {
                scenario.Note(Invariant($"control.gain is proven stable only below {limit:0.###} on this graph"));
                return graph;
            }

            limit = new ConsensusTheory(graph).StepLimit / control.Tick.Value.Seconds;
        }

        // A gain exactly at the limit is accepted, whichever way the eigenvalue is rounded.
        double excess = (control.Gain.Value / limit) - 1;
        if (excess > 1e-12)
        {
            scenario.Problem(control.Gain.Problem(
                Invariant($"{control.Gain.Value}"),
                Invariant($"less than 2 / (tick x largest eigenvalue) = {limit:0.###}"),
                "a larger gain does not converge"));
        }

        if (excess is > -1e-12 and <= 1e-12)
        {
            scenario.Note("control.gain is at the stability limit, so the drones may never agree");
        }

        return graph;
    }
}
