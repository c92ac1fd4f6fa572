using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.FormationFlight.Metrics;
using TaskSwarm.Kernel.Forks;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.FormationFlight;

/// <summary>What a fork may change in a flight.</summary>
internal sealed class FlightForkPolicy(FormationFlightSections sections) : ForkPolicy
{
    private FormationFlightSections Sections => sections;

    public override IEnumerable<ForkLimit> LimitsBrokenSince(ForkPolicy parent, SimTime at)
    {
        FormationFlightSections before = ((FlightForkPolicy)parent).Sections;
        FormationFlightSections after = sections;
        if (!before.Pads.Select(pad => pad.At?.Value).SequenceEqual(after.Pads.Select(pad => pad.At?.Value)))
        {
            yield return new ForkLimit("pads", "pads cannot be added or moved; their other fields may change");
        }

        if (!GroupsOf(before).SequenceEqual(GroupsOf(after)))
        {
            yield return new ForkLimit("mission.groups", "groups and their squads are formed at the start");
        }

        foreach ((DronesSection was, DronesSection type) in before.Drones.Types().Zip(after.Drones.Types()))
        {
            if (was.Model.Battery != type.Model.Battery)
            {
                yield return new ForkLimit("drones.battery", "batteries are fitted and charged at the start");
            }

            StartSection first = was.Start;
            StartSection start = type.Start;
            if (first with { Pads = start.Pads } != start || !(first.Pads ?? []).SequenceEqual(start.Pads ?? []))
            {
                yield return new ForkLimit("drones.start", "the drones are put on their pads at the start");
            }

            if (was.Size != type.Size && before.Drones.Types().Count + after.Drones.Types().Count > 2)
            {
                yield return new ForkLimit("drones.count", "each drone keeps its type");
            }
        }

        // With a mission, the search comes after its legs and may not have begun, so it may still change.
        if (before is { Mission: null, Search: { } old } && after.Search is { } search)
        {
            if (!old.Area.SequenceEqual(search.Area)
                || (old.Swath, old.Overlap, old.Height) != (search.Swath, search.Overlap, search.Height)
                || old.FollowGround != search.FollowGround)
            {
                yield return new ForkLimit(
                    "search", "area, swath, overlap and height give the strips, which are announced at the start");
            }
        }
    }

    public override void TakeOver(ForkPoint fork, IReadOnlyList<IRunReader> readers)
    {
        FlightPlan before = fork.ParentReaders.OfType<FlightReader>().Single().Plan;
        readers.OfType<FlightReader>().Single().TakeOver(before, fork);
    }

    private static IEnumerable<string> GroupsOf(FormationFlightSections flight) => (flight.Mission?.Groups ?? [])
        .SelectMany(group => group.Drones.Prepend(group.Name), (_, name) => name.Value);
}
