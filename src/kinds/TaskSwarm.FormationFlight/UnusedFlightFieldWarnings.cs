using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.FormationFlight.Control;
using TaskSwarm.FormationFlight.Missions;
using TaskSwarm.FormationFlight.Visits;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Allocation;
using TaskSwarm.Scenarios.Format;

namespace TaskSwarm.FormationFlight;

/// <summary>Warns of fields that a scenario sets but that have no effect on its flight.</summary>
internal static class UnusedFlightFieldWarnings
{
    public static void Warn(ScenarioReading<FormationFlightSections> scenario, FlightPlan plan)
    {
        WarnOfStart(scenario);
        WarnOfSensor(scenario, plan);
        if (plan.GpsErrors.Drifts.Any(drift => plan.TypeOf(drift.Outage.Agent.Index).Gps.Noise <= 0))
        {
            scenario.WarnIfGiven("a drone whose GPS has no noise always knows where it is", "faults.gps");
        }

        if (plan.Visits is null)
        {
            scenario.WarnIfGiven("only the points of a visit ask for skills", "drones.skills");
        }

        if (plan is { Control.Law: LawFamily.Own, IsFlock: false } && !plan.Legs.Any(leg => leg is FormationLeg))
        {
            scenario.WarnIfGiven("a control law steers only in formations and flocks", "control.law");
        }

        if (plan.Types.All(type => type.Figures.Count > 0))
        {
            scenario.WarnIfGiven(
                "it follows from the maker's figures",
                "drones.drag", "drones.rotorArea", "drones.efficiency", "drones.avionics");
        }

        if (scenario.Sections.Mission?.Legs.All(leg => leg.Swath is null) == true)
        {
            scenario.WarnIfGiven("no leg has a swath", "mission.area");
        }

        if (!plan.Legs.Any(leg => leg is FormationLeg { Escort.Target: not null }))
        {
            scenario.WarnIfGiven("no leg follows one; those of a search are search.targets", "targets");
        }

        if (plan.Ground == AgentId.None)
        {
            scenario.WarnIfGiven("these drones have no tasks to bid for", "allocation.*", "faults.lie");
            scenario.WarnIfGiven("the broadcasts of positions take no bandwidth", "network.bandwidth");
            scenario.WarnIfGiven("drones do not relay each other's positions", "network.hops");
            if (plan.Sensing == Sensing.Exact)
            {
                scenario.WarnIfGiven(
                    "with sensing: exact, drones know each other's positions without the network", "network.loss",
                    "network.burst", "network.range", "network.fading", "network.links", "faults.cut",
                    "faults.partition", "faults.silence");
            }

            return;
        }

        if (plan.Show is not null)
        {
            scenario.WarnIfGiven("in a show each drone has its own path", "allocation.rule", "faults.lie");
        }

        scenario.WarnIfGiven("a ground station decides without delay", "allocation.thinking");
        if (scenario.Allocation.Strategy.Name == "contract-net")
        {
            scenario.WarnIfGiven(
                plan.Visits is null ? "drones do not re-auction their slots" : "allocation.effort sets the rounds",
                "allocation.maxRounds");
        }

        if (plan.Visits is null)
        {
            WarnWithoutVisits(scenario);
        }
        else
        {
            WarnWithVisits(scenario, plan);
        }

        NoteLimitsOfOwnBids(scenario, plan);
        bool readsRule = plan.Visits is { Method: VisitAllocationMethod.Search }
            || (plan.Visits is { Method: VisitAllocationMethod.Calls }
                && scenario.Allocation.Options.Rule == StrategyOptions.PlainRule);
        scenario.WarnOfOtherStrategies(readsRule ? ["rule"] : []);
        if (!plan.CanUseDirectory && scenario.Allocation.ContractNet.Directory is not null)
        {
            scenario.WarnIfGiven("the ground station knows which drones to call", "allocation.directory");
        }
    }

    private static void WarnWithoutVisits(ScenarioReading scenario)
    {
        scenario.WarnIfGiven("drones bid their distance to a slot or strip", "allocation.objective");
        if (scenario.IsByAwardRule)
        {
            scenario.WarnIfGiven("drones do not re-auction their slots", "allocation.effort");
        }

        if (!scenario.HasPeers)
        {
            scenario.WarnIfGiven("only peers talk along a graph", "allocation.topology");
        }
    }

    private static void WarnWithVisits(ScenarioReading scenario, FlightPlan plan)
    {
        scenario.WarnIfGiven(
            "points have no cost or worth; every reachable point is visited", "allocation.objective.cost",
            "allocation.objective.worth", "allocation.objective.unplaced");
        if (plan.Legs.All(leg => leg is VisitLeg or LandingLeg))
        {
            scenario.WarnIfGiven("drones bid for points by allocation.objective", "control.bid");
        }
    }

    private static void NoteLimitsOfOwnBids(ScenarioReading scenario, FlightPlan plan)
    {
        if (!scenario.HasOutsideRules || scenario.HasPeers)
        {
            return;
        }

        if (plan is { Call: SlotBidderScope.Matched, Show: null } && plan.Legs.Any(leg => leg is FormationLeg))
        {
            scenario.Note("each slot is first offered only to the drone matched to it, so your code can only refuse "
                + "it; control.call: all offers it to every drone");
        }

        if (plan.Legs.Any(leg => leg is SearchLeg { Survey.HasRoutes: true }))
        {
            scenario.Note("each strip is first offered to the drone whose route has it, mostly without a rival, so "
                + "a refusal by your code changes more than a cost");
        }
    }

    private static void WarnOfSensor(ScenarioReading scenario, FlightPlan plan)
    {
        if (plan.Sensing == Sensing.Exact)
        {
            scenario.WarnIfGiven("with sensing: exact, drones know where all others are", "drones.sensor");
        }
        else if (plan.Guard is null && !plan.IsFlock && plan.Control.Law != LawFamily.Own)
        {
            scenario.WarnIfGiven("these drones do not avoid each other", "drones.sensor");
        }
    }

    private static void WarnOfStart(ScenarioReading<FormationFlightSections> scenario)
    {
        DronesSection drones = scenario.Sections.Drones;
        if (drones.Types().All(type => type.Start.Pads is not null))
        {
            scenario.WarnIfGiven(
                "start.pads gives the place of each drone", "drones.start.at", "drones.start.spacing",
                "drones.start.scatter");
        }
    }
}
