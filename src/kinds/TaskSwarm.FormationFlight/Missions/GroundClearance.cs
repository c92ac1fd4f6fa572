using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.FormationFlight.Control;
using TaskSwarm.FormationFlight.Physics;
using TaskSwarm.FormationFlight.Piloting;
using TaskSwarm.Kernel.World;
using static System.FormattableString;

namespace TaskSwarm.FormationFlight.Missions;

/// <summary>The place at which a line of a mission is lowest above the ground, and its height there.</summary>
/// <param name="Name">Continues "the way".</param>
/// <param name="At">The place.</param>
/// <param name="Metres">Negative under the ground.</param>
internal readonly record struct GroundClearance(string Name, Vec3 At, double Metres)
{
    /// <summary>What to tell of a line that leads under the ground, with the remedy.</summary>
    public string Warning => Name == Approach.Home
        ? $"the ground at {Place} leaves no way home below the ceiling, so drones land on the way; add waypoints "
            + "round the hill, or raise fence.ceiling"
        : Invariant($"the way {Name} leads {-Metres:0} m under the ground at {Place}; ")
            + "raise its ends, or add waypoints over the hill";

    public bool IsUnderGround => Metres < 0;

    private string Place => Invariant($"[{(int)At.X}, {(int)At.Y}]");

    /// <summary>What to tell of the ways home that climb over a hill, which a real autopilot may not know.</summary>
    public static IEnumerable<string> ClimbsHome(FlightPlan plan)
    {
        Terrain terrain = plan.Airspace.Terrain;
        return from way in Itinerary.Of(plan, plan.Types[0]).First().Approaches()
               where way.Leg is LandingLeg { Place: LandingPlace.Home, Tasks: > 0 }
                   && way.To.Z > Lander.HeightHome(plan, way.From, terrain.Below(way.To))
               let summit = terrain.Below(terrain.LowestOn(way.From with { Z = way.To.Z }, way.To))
               where summit.Z < way.To.Z
               select new GroundClearance(way.Name, summit, way.From.Z - summit.Z).DescribeClimb(way);
    }

    /// <summary>Those of all lines that are not vertical, for the outermost and lowest slots of a formation, the
    /// lowest first. There are none unless the ground is stated.</summary>
    public static IEnumerable<GroundClearance> Of(FlightPlan plan)
    {
        Terrain terrain = plan.Airspace.Terrain;
        if (!terrain.IsStated || plan.Legs.Count == 0)
        {
            return [];
        }

        return from line in Itinerary.Of(plan, plan.Types[0]).First().Approaches().SelectMany(way => LinesOf(plan, way))
               where Course.HeadingFor(line.To - line.From) is not null
               let lowest = terrain.LowestOn(line.From, line.To)
               let metres = terrain.HeightOf(lowest)
               orderby metres
               select new GroundClearance(line.Name, lowest, metres);
    }

    private string DescribeClimb(Approach way) =>
        Invariant($"the way home climbs to {way.To.Z:0} m to clear the hill at {Place}; ")
        + Invariant($"an autopilot that returns at its present height of {way.From.Z:0} m would ")
        + (Metres > 0 ? Invariant($"clear it by only {Metres:0.#} m") : "hit the ground");

    private static IEnumerable<(string Name, Vec3 From, Vec3 To)> LinesOf(FlightPlan plan, Approach way)
    {
        if (way.Leg.Tasks == 0)
        {
            yield break;
        }

        // A drone climbs straight up from the ground, and to the height of its way home.
        double takeOff = plan.Airspace.Terrain.HeightOf(way.From) == 0 ? TakeOff.Height * plan.Scale : 0;
        double height = way.Leg is LandingLeg ? way.To.Z : way.From.Z + takeOff;
        if (VectorMath.Horizontal(way.To - way.From).Length > Terrain.Room)
        {
            yield return (way.Name, way.From with { Z = height }, way.To);
        }

        if (way.Leg is not FormationLeg leg)
        {
            yield break;
        }

        IReadOnlyList<Vec3> offsets = leg.Shape.With(leg.Slots).Offsets;
        Vec3[] outer = [offsets.MinBy(slot => slot.Y), offsets.MaxBy(slot => slot.Y), offsets.MinBy(slot => slot.Z)];
        foreach ((int waypoint, Vec3 to) in leg.Route.Waypoints.Index())
        {
            Vec3 from = waypoint == 0 ? way.To : leg.Route.Waypoints[waypoint - 1];
            Vec3 heading = leg.Route.Heading?.Normalized() ?? Course.HeadingFor(to - from) ?? Vec3.Zero;
            foreach (Vec3 arm in outer.Distinct().Select(slot => VectorMath.Turn(slot, heading)))
            {
                yield return ("to " + leg.Route.NameOf(waypoint, leg.Number), from + arm, to + arm);
            }
        }
    }
}
