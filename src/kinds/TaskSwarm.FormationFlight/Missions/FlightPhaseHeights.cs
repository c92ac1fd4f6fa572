using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.FormationFlight.Control;
using TaskSwarm.FormationFlight.Surveys;
using TaskSwarm.FormationFlight.Visits;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.FormationFlight.Missions;

/// <summary>The heights at which the parts of a flight take place, m, as far as they are known before take-off.
/// </summary>
internal sealed class FlightPhaseHeights(FlightPlan plan)
{
    /// <summary>The highest slot, strip or point of a show.</summary>
    public double Asked => plan.Legs.Select(leg => leg switch
    {
        FormationLeg flown => TopOf(flown.Detoured) + flown.Shape.With(flown.Slots).Offsets.Max(offset => offset.Z),
        SearchLeg search => search.Lines.Max(line => Math.Max(line.From.Z, line.To.Z)),
        VisitLeg visit => visit.Height,
        ShowLeg show => show.Paths.Max(path => path.Points.Max(point => point.Position.Z)),
        _ => (double?)null,
    }).DefaultIfEmpty(plan.Flock.Height).Max() ?? 0;

    /// <summary>The highest altitude of the flight, without climbs to avoid other drones.</summary>
    public double Highest => Others().Select(layer => layer.Height).Append(Asked).Append(0).Max();

    /// <summary>
    /// How much higher a drone may climb to pass another: twice the vertical separation, since the other may be
    /// climbing too.
    /// </summary>
    public double GivingWay => plan.Drones.Count > 1 && plan.Guard is { } guard ? 2 * guard.Downwash : 0;

    /// <summary>
    /// The altitudes that drones use outside their slots and strips, such as in transit and on the way home.
    /// </summary>
    public IEnumerable<(string Name, double Height)> Others()
    {
        if (plan.Show is not null || plan.IsFlock)
        {
            return [];
        }

        (string Name, double? Height)[] layers =
        [
            ("transit", TopOf(Approaches().Where(way => way.Leg is not LandingLeg))),
            ("between strips", plan.Search?.TransitHeight(plan)),
            ("spares", Reserve),
            ("finds", Visits),
            ("way home", TopOf(Approaches().Where(way => way.Leg is LandingLeg { Place: LandingPlace.Home }))),
        ];
        return layers.Where(layer => layer.Height is not null)
            .Select(layer => (layer.Name, Math.Min(layer.Height!.Value, plan.Airspace.Ceiling)));
    }

    private double? Reserve => plan.Legs.OfType<FormationLeg>().Where(leg => leg.SparesIn(plan) > 0)
        .Max(leg => (double?)(TopOf(leg.Course) + leg.ReservePlace(plan, leg.Slots, 0).Z));

    /// <summary>The height at which the finds of a search are inspected; null without targets.</summary>
    public double? Visits => plan.Legs.OfType<SearchLeg>().Where(leg => leg.Search.Targets.Count > 0)
        .SelectMany(leg => leg.Search.Targets.SelectMany((_, target) => leg.VisitsTo(plan, target, SimTime.Zero)))
        .Max(visit => (double?)visit.Locations[0].Z);

    private static double TopOf(Course course) =>
        course.Lines.Select(line => line.From.Z).Append(course.End.Origin.Z).Max();

    /// <summary>The ways between the legs, for the drone of each group that starts highest and then takes the highest
    /// place.</summary>
    private IEnumerable<Approach> Approaches()
    {
        Strip[] strips = plan.Search is { Strips: var all }
            ? [new Strip(all[0].From, all[^1].To with { Z = Visits ?? all[^1].To.Z })]
            : [];
        return Enumerable.Range(0, plan.Drones.Count)
            .GroupBy(plan.GroupsOf, (_, drones) => drones.MaxBy(drone => plan.Pads[drone].Z))
            .SelectMany(drone => new Itinerary(plan, drone, strips) { OffsetIn = HighestIn }.Approaches())
            .Where(way => way.Leg.Tasks > 0);
    }

    /// <summary>The offset of the highest slot or spare.</summary>
    public Vec3 HighestIn(FormationLeg leg)
    {
        Vec3[] reserve = leg.SparesIn(plan) > 0 ? [leg.ReservePlace(plan, leg.Slots, 0)] : [];
        return leg.Shape.With(leg.Slots).Offsets.Concat(reserve).MaxBy(offset => offset.Z);
    }

    /// <summary>The highest point of the given paths, detours included; null if there are none.</summary>
    private double? TopOf(IEnumerable<Approach> ways) => ways
        .SelectMany(way => (plan.PlansWays ? PathPlanner.Find(plan.Airspace, way.From, way.To) : null)
            ?.Append(way.From) ?? [way.From, way.To], (way, corner) => Math.Max(corner.Z, OverHills(way)))
        .Max(height => (double?)height);

    /// <summary>A search that follows the ground does so on the way to it, too.</summary>
    private double OverHills(Approach way) => way.Leg is SearchLeg && plan.HeightOverGround > 0
        ? plan.Airspace.Terrain.HighestBetween(way.From, way.To) + plan.HeightOverGround
        : double.NegativeInfinity;
}
