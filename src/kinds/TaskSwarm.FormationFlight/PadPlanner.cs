using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.FormationFlight.Control;
using TaskSwarm.FormationFlight.Missions;
using TaskSwarm.FormationFlight.Piloting;
using TaskSwarm.FormationFlight.Surveys;
using TaskSwarm.Kernel.World;
using TaskSwarm.Scenarios.Format;
using static System.FormattableString;

namespace TaskSwarm.FormationFlight;

/// <summary>Lays out the battery pads, and rejects missions with places that are out of range of every pad.</summary>
internal static class PadPlanner
{
    private const string Field = nameof(FormationFlightSections.Pads);

    /// <summary>
    /// Gives each drone its own landing spot at each pad, so that no drone waits in the air. The spot is the drone's
    /// start position if that is at the pad, else the nearest free point of a grid.
    /// </summary>
    public static IReadOnlyList<BatteryPad> LayOut(ScenarioReading<FormationFlightSections> scenario, FlightPlan plan)
    {
        Vec3[] starts = [.. plan.Pads.Select(plan.Airspace.Terrain.Below)];
        double spacing = Margins.ForWaiting(plan);
        int half = 5 + (2 * (int)Math.Sqrt(starts.Length));
        List<BatteryPad> pads = [];
        foreach (PadSection pad in scenario.Sections.Pads)
        {
            if (pad.At is not { Value: var at } written)
            {
                pads.Add(new BatteryPad(pad, starts));
                continue;
            }

            var taken = new PointTree(starts.Concat(pads.SelectMany(other => other.Spots)));
            var free = new Queue<Vec3>((
                from x in Enumerable.Range(-half, (2 * half) + 1)
                from y in Enumerable.Range(-half, (2 * half) + 1)
                orderby (x * x) + (y * y)
                let spot = at + (new Vec3(x, y, 0) * spacing)
                where taken.Nearest(spot).First().Distance >= spacing && plan.Airspace.IsFree(spot)
                    && plan.Airspace.IsClear(at, spot)
                select spot).Take(starts.Length));
            string? fault = at.Z != 0 ? "off the ground" : PreflightCheck.Obstruction(plan, at);
            if (free.Count < starts.Length)
            {
                fault ??= Invariant($"with room for {free.Count} drones");
            }
            else if (plan.RadioRange > 0 && free.Max(plan.Station.DistanceTo) > plan.RadioRange)
            {
                fault ??= "beyond network.range";
            }

            if (fault is not null)
            {
                scenario.Problem(written.Problem(
                    $"a pad {fault}", "a place at height 0 where all drones can land and hear the station"));
                continue;
            }

            double apron = spacing * Math.Sqrt(starts.Length);
            List<Vec3> spots = [];
            foreach (Vec3 own in starts)
            {
                spots.Add(own.DistanceTo(at) < apron ? own : free.Dequeue());
            }

            pads.Add(new BatteryPad(pad, [.. spots]));
        }

        return pads;
    }

    public static void Check(ScenarioReading scenario, FlightPlan plan)
    {
        if (plan.HasPads && (plan.IsFlock || plan.Ideal || plan.Show is not null || scenario.HasPeers))
        {
            scenario.Problem(
                Field, "pads for a flock, a show, peers or ideal dynamics",
                "none, or a mission or search with a ground station and full dynamics");
        }
        else if (FirstOutOfRange(plan) is (MissionLeg leg, Vec3 place))
        {
            const double Stay = PadReachability.ShortestStint;
            string drones = leg.Group is { } group ? $"the drones of {group.Name}" : "the drones";
            scenario.Problem(
                Field, Invariant($"none in range of [{place.X:0}, {place.Y:0}] in leg {leg.Number + 1}"),
                Invariant($"a pad from which {drones} get there, stay {Stay:0.#} s, and return with their reserve"),
                "add a nearer pad, or enlarge drones.battery");
        }
    }

    /// <summary>The first place of a mission with pads that is in range of none; null if there is no such place.
    /// </summary>
    public static (MissionLeg Leg, Vec3 Place)? FirstOutOfRange(FlightPlan plan) =>
        !plan.HasPads || EnergyBudget.IsTooWindy(plan) ? null : plan.Legs.Where(leg => OutOfRange(plan, leg).Any())
            .SelectMany(leg => OutOfRange(plan, Unplanned(plan, leg)), (leg, at) => ((MissionLeg, Vec3)?)(leg, at))
            .FirstOrDefault();

    /// <summary>
    /// Replaces a search's optimised strips by strips along the area's longest side, so that the range check does not
    /// depend on the direction that the route planner chose. Other legs are returned unchanged.
    /// </summary>
    private static MissionLeg Unplanned(FlightPlan plan, MissionLeg leg)
    {
        if (leg is not SearchLeg search)
        {
            return leg;
        }

        Vec3 along = StripDirections.OfLongestSide(StripDirections.HullOf(search.Search.Area), plan);
        return SearchPattern.Strips(search.Search, plan, search.Spacing, along) is { } strips
            ? search with { Survey = new Survey(strips, []) }
            : leg;
    }

    /// <summary>
    /// Sample points of a leg that too few drones can reach from a pad and work at. Each drone type is checked by its
    /// last drone.
    /// </summary>
    private static IEnumerable<Vec3> OutOfRange(FlightPlan plan, MissionLeg leg)
    {
        const int Steps = 4;
        const int MaxSamples = 1000;
        (IEnumerable<(Vec3 From, Vec3 To)> lines, int needed, double stay) = leg switch
        {
            SearchLeg search => (search.Strips.Select(one => (one.From, one.To)), 1, search.Search.Inspect.Seconds),
            FormationLeg flown => (
                flown.Route.Waypoints.Prepend(flown.Course.At(0).Origin)
                    .Zip(flown.Route.Waypoints.Append(flown.Course.End.Origin)),
                flown.Slots,
                PadReachability.ShortestStint + (2 * flown.Shape.With(flown.Slots).Radius / plan.CruiseSpeed)),
            _ => ([], 0, 0.0),
        };
        (PadReachability Range, int Count)[] types =
        [
            .. from drone in plan.DronesOf(leg).Select(member => member.Index)
               where leg is not SearchLeg search || search.Detection[drone] > 0
               group drone by plan.TypeOf(drone).First into type
               select (new PadReachability(plan.For(type.Last()), type.Last()), type.Count()),
        ];
        Vec3[] places =
        [
            .. lines.SelectMany(line => Enumerable.Range(0, Steps + 1)
                .Select(step => line.From + ((line.To - line.From) * ((double)step / Steps)))),
        ];
        return places.Chunk(1 + (places.Length / MaxSamples)).Select(some => some.MaxBy(plan.Station.DistanceTo))
            .Where(place => plan.Airspace.IsFree(place)
                && types.Sum(type => type.Range.Reaches(place, stay) ? type.Count : 0) < needed);
    }
}
