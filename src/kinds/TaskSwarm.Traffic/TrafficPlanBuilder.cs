using System.Collections.Immutable;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Policies;
using TaskSwarm.Scenarios.Format;
using TaskSwarm.Traffic.Roads;
using TaskSwarm.Traffic.Signals;

namespace TaskSwarm.Traffic;

internal sealed class TrafficPlanBuilder(ScenarioReading<TrafficSections> scenario)
{
    /// <summary>Messages must arrive within the second to which they belong.</summary>
    private static readonly SimDuration LongestLatency = SimDuration.FromMillis(100);

    private readonly TrafficSections _sections = scenario.Sections;

    /// <summary>The plan; null if problems were reported.</summary>
    public TrafficPlan? Build()
    {
        if (scenario.Link.Latency > LongestLatency)
        {
            scenario.Problem(
                nameof(_sections.Signals), $"a network latency of {scenario.Link.Latency}", $"at most {LongestLatency}",
                "vehicles and signals act once a second");
            return null;
        }

        var names = new NetworkBuilder(scenario);
        if (names.Build() is not { } network)
        {
            return null;
        }

        var trips = new TripBuilder(scenario, network, names);
        Incident?[] incidents = [.. _sections.Incidents.Select(i => IncidentOf(i, network, names))];
        if (trips.Build() is not { } vehicles || incidents.Contains(null))
        {
            return null;
        }

        var agents = new AgentNumbers(network.Crossings.Count, vehicles.Count);
        SignalMethod control = SignalMethod.All.First(method => method.Strategy == scenario.Allocation.Strategy);
        LearningPlan? learning = control != SignalMethod.Learned ? null : LearningPlan.Of(
            scenario, _sections.Learning, [.. network.Crossings.Select(c => c.Junction.Name)], LearnedControl.Inputs,
            LearnedControl.MaxPhases, new AgentId(agents.Count));
        if (control == SignalMethod.Learned && learning is null)
        {
            return null;
        }

        return new(network, trips.Types, _sections.Signals, control, _sections.Routes, incidents!, trips.Finder)
        {
            Trips = vehicles,
            Learning = learning,
            Agents = agents,
            End = scenario.End,
        };
    }

    private Incident? IncidentOf(IncidentSection section, RoadNetwork network, NetworkBuilder names)
    {
        int from = (int)section.At.Seconds;
        int until = section.For is { } length ? (int)(section.At + length).Seconds : int.MaxValue;
        switch (section)
        {
            case ClosedLaneSection closed when names.RoadOf(closed.Close) is int number and >= 0:
                Road road = network.Roads[number];
                if (closed.Lane > road.Lanes.Count)
                {
                    scenario.Problem(closed.Close.Problem(
                        $"lane {closed.Lane} of \"{road.Name}\"", $"one of its {road.Lanes.Count} lanes"));
                    return null;
                }

                return new Incident.ClosedLane(road.SectionCrossing.Number, from, until, road, closed.Lane - 1);
            case DarkSignalSection dark when CrossingOf(dark.Dark, network, names) is int crossing:
                return new Incident.DarkSignal(crossing, from, until);
            case LyingDetectorSection lying when CrossingOf(lying.Detectors, network, names) is int crossing:
                return new Incident.LyingDetector(crossing, from, until, lying.Factor);
            default:
                return null;
        }
    }

    private int? CrossingOf(Located<string> name, RoadNetwork network, NetworkBuilder names)
    {
        int junction = names.JunctionOf(name);
        if (junction >= 0 && network.Junctions[junction].IsExit)
        {
            scenario.Problem(name.Problem($"\"{name.Value}\", an exit", "a crossing"));
        }

        return junction >= 0 && !network.Junctions[junction].IsExit ? junction : null;
    }
}
