using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.FormationFlight.Ground;
using TaskSwarm.FormationFlight.Physics;
using TaskSwarm.FormationFlight.Piloting;
using TaskSwarm.FormationFlight.Visits;
using TaskSwarm.Kernel.World;
using static System.FormattableString;

namespace TaskSwarm.FormationFlight.Missions;

/// <summary>The place at which a line of a mission is lowest above the ground, and its height there.</summary>
/// <param name="Name">The words that follow "the way" in a message, such as "home".</param>
/// <param name="At">The place.</param>
/// <param name="Metres">Negative under the ground.</param>
internal readonly record struct GroundClearance(string Name, Vec3 At, double Metres)
{
    /// <summary>The warning for a line that goes below the ground, with the remedy.</summary>
    public string Warning => Name == Approach.Home
        ? $"the ground at {Place} leaves no way home below the ceiling, so drones land on the way; add waypoints "
            + "round the hill, or raise fence.ceiling"
        : Invariant($"the way {Name} leads {-Metres:0} m under the ground at {Place}; ")
            + (IsOfMovingSlot ? "raise the leg" : "raise its ends, or add waypoints over the hill");

    /// <summary>Whether it is that of a slot that follows, orbits or changes its place in the formation.</summary>
    private bool IsOfMovingSlot { get; init; }

    public bool IsUnderGround => Metres < 0;

    private string Place => Invariant($"[{(int)At.X}, {(int)At.Y}]");

    /// <summary>Warnings for return flights that climb over a hill, which a real autopilot may not know of.</summary>
    public static IEnumerable<string> ClimbsHome(FlightPlan plan)
    {
        Terrain terrain = plan.Airspace.Terrain;
        return from way in Itinerary.OfGroups(plan).SelectMany(itinerary => itinerary.Approaches())
               where way.Leg is LandingLeg { Place: LandingPlace.Home, Tasks: > 0 }
                   && way.To.Z > Lander.HeightHome(plan, way.From, terrain.Below(way.To))
               let summit = terrain.Below(terrain.LowestOn(way.From with { Z = way.To.Z }, way.To))
               where summit.Z < way.To.Z
               select new GroundClearance(way.Name, summit, way.From.Z - summit.Z).DescribeClimb(way);
    }

    /// <summary>
    /// The clearances of all lines, lowest first, for a formation's outermost and lowest slots. As in the metric,
    /// take-offs and landings do not count. Empty unless the scenario gives the terrain.
    /// </summary>
    public static IEnumerable<GroundClearance> Of(FlightPlan plan)
    {
        if (!plan.Airspace.Terrain.IsStated || plan.Legs.Count == 0)
        {
            return [];
        }

        return Itinerary.OfGroups(plan).SelectMany(WaysOf).Where(way => way.Leg.Tasks > 0)
            .SelectMany(way => TracksOf(plan, way)).SelectMany(track => Aloft([.. track], plan.Scale))
            .GroupBy(place => place.Name, (_, line) => line.MinBy(place => place.Metres))
            .OrderBy(lowest => lowest.Metres);
    }

    /// <summary>
    /// One drone's approaches, plus the returns to the outermost pads of all drones that fly the same legs.
    /// </summary>
    private static IEnumerable<Approach> WaysOf(Itinerary first)
    {
        FlightPlan plan = first.Plan;
        Vec3[] pads = [.. plan.Pads.Where((_, drone) => plan.GroupsOf(drone) == plan.GroupsOf(first.Drone))];
        Vec3[] outerPads =
            [pads.MinBy(pad => pad.X), pads.MaxBy(pad => pad.X), pads.MinBy(pad => pad.Y), pads.MaxBy(pad => pad.Y)];
        IEnumerable<Approach> waysHome = outerPads.Except([first.Pad])
            .SelectMany(pad => (first with { Pad = pad }).Approaches()).Where(way => way.Leg is LandingLeg);
        return first.Approaches().Concat(waysHome);
    }

    private string DescribeClimb(Approach way) =>
        Invariant($"the way home climbs to {way.To.Z:0} m to clear the hill at {Place}; ")
        + Invariant($"an autopilot that returns at its present height of {way.From.Z:0} m would ")
        + (Metres > 0 ? Invariant($"clear it by only {Metres:0.#} m") : "hit the ground");

    /// <summary>A track without the climb from the ground at its start, and the descent to it at its end.</summary>
    private static GroundClearance[] Aloft(GroundClearance[] track, double scale)
    {
        bool IsGrounded(GroundClearance place) => Math.Abs(place.Metres) < SlotArrivals.Grounded * scale;
        IEnumerable<GroundClearance> AfterClimb(GroundClearance[] places) => places.SkipWhile((place, i) =>
            IsGrounded(place) || (IsGrounded(places[0]) && place.Metres > 0
                && i + 1 < places.Length && places[i + 1].Metres > place.Metres));
        return [.. AfterClimb([.. AfterClimb(track).Reverse()]).Reverse()];
    }

    /// <summary>
    /// Clearances about a metre apart along the approach to a leg, and along each track flown in the leg.
    /// </summary>
    private static IEnumerable<IEnumerable<GroundClearance>> TracksOf(FlightPlan plan, Approach way)
    {
        Terrain terrain = plan.Airspace.Terrain;
        GroundClearance At(string name, Vec3 place) => new(name, place, terrain.HeightOf(place));

        // On the way to a point or a strip, a drone avoids the ground by itself.
        if (way.Leg is VisitLeg visit)
        {
            yield return visit.Places.Select((place, i) => At($"at {visit.LabelOf(i)}", place));
            yield break;
        }

        if (way.Leg is SearchLeg search)
        {
            yield return search.Lines.Select(line => At("along a strip", terrain.LowestOn(line.From, line.To)));
            yield break;
        }

        // A drone climbs straight up from the ground, and to the height of its way home.
        bool takesOff = terrain.HeightOf(way.From) == 0;
        double takeOff = takesOff ? TakeOff.Height * plan.Scale : 0;
        Vec3 risen = way.From with { Z = way.Leg is LandingLeg ? way.To.Z : way.From.Z + takeOff };
        if (VectorMath.Horizontal(way.To - way.From).Length > Terrain.Room)
        {
            // Skip the level ground around the pads: its edge is a step, which would look like the end of the climb.
            IEnumerable<Vec3> line = Terrain.EachMetreOf(risen, way.To);
            IEnumerable<Vec3> beyond = line.SkipWhile(place => terrain.LevelAt(place) == way.From.Z);
            yield return (takesOff ? beyond.Prepend(way.From) : line).Select(place => At(way.Name, place));
        }

        if (way.Leg is FormationLeg moving)
        {
            string name = Invariant($"of a slot in leg {moving.Number + 1}");
            yield return SlotPositionSampler.MovingPlaces(moving).Select(
                instant => At(name, instant.Places.MinBy(terrain.HeightOf)) with { IsOfMovingSlot = true });
        }

        if (way.Leg is FormationLeg { Escort: null } leg)
        {
            string[] names = [.. leg.Route.Waypoints.Select((_, i) => "to " + leg.Route.NameOf(i, leg.Number))];
            foreach (Vec3 offset in SlotPositionSampler.Outermost(leg))
            {
                yield return SlotPositionSampler.FramesOf(leg)
                    .Select(step => At(names[step.Waypoint], step.Frame.Place(offset)))
                    .Prepend(At(names.FirstOrDefault(way.Name), leg.Course.At(0).Place(offset)));
            }
        }
    }
}
