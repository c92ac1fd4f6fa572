using TaskSwarm.FormationFlight;
using TaskSwarm.Kernel.Forks;
using TaskSwarm.Scenarios.Format;

[assembly: FlightForkLimits]

namespace TaskSwarm.FormationFlight;

internal sealed class FlightForkLimitsAttribute : ForkLimitsAttribute
{
    public override void Check(NewFork fork)
    {
        FormationFlightSections before = Of(fork.Before);
        FormationFlightSections after = Of(fork.After);
        fork.RefuseIf(before.Ground.At != after.Ground.At, "ground.at", "the station is set up at the start");
        fork.RefuseIf(
            !before.Pads.Select(pad => pad.At?.Value).SequenceEqual(after.Pads.Select(pad => pad.At?.Value)),
            "pads", "pads are set up at the start; their places and times may change");
        foreach ((DronesSection was, DronesSection type) in before.Drones.Types().Zip(after.Drones.Types()))
        {
            fork.RefuseIf(
                was.Model.Battery != type.Model.Battery,
                "drones.battery", "batteries are fitted and charged at the start");
            StartSection first = was.Start;
            StartSection start = type.Start;
            fork.RefuseIf(
                first with { Pads = start.Pads } != start || !(first.Pads ?? []).SequenceEqual(start.Pads ?? []),
                "drones.start", "the drones are put on their pads at the start");
            fork.RefuseIf(
                was.Size != type.Size && before.Drones.Types().Count + after.Drones.Types().Count > 2,
                "drones.count", "each drone keeps its type");
        }

        // After a mission's legs, the search may still lie ahead.
        if (before is { Mission: null, Search: { } old } && after.Search is { } search)
        {
            fork.RefuseIf(
                !old.Area.SequenceEqual(search.Area)
                    || (old.Swath, old.Overlap, old.Height) != (search.Swath, search.Overlap, search.Height),
                "search", "area, swath, overlap and height give the strips, which are announced at the start");
        }
    }

    private static FormationFlightSections Of(BuiltScenario scenario) =>
        ((ScenarioReading<FormationFlightSections>)scenario.Reading).Sections;
}
