using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.FormationFlight.Control;
using TaskSwarm.FormationFlight.Ground;
using TaskSwarm.FormationFlight.Physics;
using TaskSwarm.FormationFlight.Visits;
using TaskSwarm.Kernel.World;
using TaskSwarm.Scenarios.Format;
using static System.FormattableString;

namespace TaskSwarm.FormationFlight.Missions;

/// <summary>
/// Finds before the flight what cannot be flown. Waypoints and slots that no drone can reach are errors; what will
/// probably go wrong is a note, since a user may want to see it happen.
/// </summary>
internal static class PreflightCheck
{
    /// <summary>The most faulty slots or waypoints that are reported for a leg.</summary>
    private const int MaxNamed = 5;

    public static void Run(ScenarioReading<FormationFlightSections> scenario, FlightPlan plan)
    {
        foreach (FormationLeg leg in plan.Legs.OfType<FormationLeg>().Where(_ => !plan.IsUnpinned))
        {
            NoteSpacing(scenario, plan, leg);
            if (leg.Escort is not null)
            {
                continue;
            }

            // Reported with Lack instead of Problem: older versions flew such missions, and their runs must still open.
            Problem[] wrong = [.. WrongWaypoints(scenario, plan, leg).Take(MaxNamed)];
            foreach (Problem problem in wrong.Length > 0 ? wrong : [.. WrongSlots(plan, leg).Take(MaxNamed)])
            {
                scenario.Lack(problem);
            }

            NoteSlots(scenario, plan, leg);
        }

        int outside = plan.Pads.Count(pad => plan.Airspace.Fence?.Allows(pad) == false);
        if (outside > 0 && plan.Show is null)
        {
            scenario.Problem(
                nameof(scenario.Sections.Fence),
                Invariant($"{outside} of {plan.Pads.Count} drones beyond it at the start"),
                "a fence around drones.start");
        }

        if (!scenario.HasPeers && RadioCoverageCheck.Warning(plan, scenario.Hops) is string unheard)
        {
            scenario.Note(unheard);
        }

        if (plan.Search?.Search is { } search
            && search.Targets.Count(target => IsOutside(search, target)) is > 0 and var astray)
        {
            scenario.Note(Invariant($"{astray} of {search.Targets.Count} targets lie outside search.area, where ")
                + "drones find them only by chance");
        }

        if (plan.Arena is not null && plan.Flock.Arena.Place.IsDefault)
        {
            scenario.Note("the arena is 230 m wide; to match the model's authors, set flock.arena: { radius: 230m }");
        }
    }

    /// <summary>Why no drone can be at a place, as a clause; null if one can.</summary>
    public static string? Obstruction(FlightPlan plan, Vec3 place)
    {
        // Interpolated terrain is not checked here; the pre-flight report warns of it.
        Terrain terrain = plan.Airspace.Terrain;
        if (!terrain.IsStated && terrain.Roofs.LevelAt(place) is null
            && terrain.HeightOf(place) is < -Airspace.Touching and var height)
        {
            return Invariant($"{-height:0.#} m under the ground");
        }

        if (place.Z - plan.Airspace.Fence?.Ceiling is > 0 and var above)
        {
            return Invariant($"{above:0.##} m above the ceiling");
        }

        if (plan.Airspace.Covering(place) is not { } hazard)
        {
            return null;
        }

        if (hazard.Sides is null)
        {
            return $"inside {hazard.Solid.Name}";
        }

        return Invariant($"{hazard.Sides.Min(side => side.Solid.Distance(place)):0.#} m ")
            + $"{(hazard.Solid.Name == Airspace.FenceName ? "beyond" : "inside")} {hazard.Solid.Name}";
    }

    public static IEnumerable<Vec3> Places(FlightPlan plan) => plan.Legs.SelectMany(leg => leg switch
    {
        FormationLeg { Escort: not null } flown => flown.EndPlaces.Concat(flown.Course.Lines.Select(line => line.From)),
        FormationLeg flown => flown.EndPlaces.Concat(flown.Route.Waypoints),
        SearchLeg search => search.Strips.SelectMany(strip => new[] { strip.From, strip.To }),
        VisitLeg visit => visit.Places.Where(place => !plan.IsBeyondRadio(place)),
        _ => [],
    });

    /// <summary>Whether a target lies outside the search area by more than 1 m.</summary>
    private static bool IsOutside(SearchSection search, Vec3 target) =>
        !Polygon.Contains(search.Area, target) && Polygon.Sides(search.Area)
            .All(side => VectorMath.NearestOnSegment(side.From - target, side.To - target).Length > 1);

    /// <summary>
    /// The problems of waypoints that cannot be reached. As in an autopilot, a waypoint beyond the fence is rejected. A
    /// waypoint in an obstacle only gets a note, since a formation may pass on both sides of it.
    /// </summary>
    private static IEnumerable<Problem> WrongWaypoints(ScenarioReading scenario, FlightPlan plan, FormationLeg leg)
    {
        Airspace airspace = plan.Airspace;
        Located<string> entry = leg.Route.Formation!.Value;
        Vec3 innermost = leg.Shape.With(leg.Slots).Offsets.MinBy(offset => offset.Length);
        int noted = 0;
        foreach ((int i, Vec3 waypoint) in leg.Route.Waypoints.Take(leg.Route.WaypointsInRound).Index())
        {
            // Test the innermost slot too: a ring may surround a zone, with its waypoint in the middle.
            Vec3 Slot() => leg.Course.At(leg.Course.Lines.Where(line => line.From == waypoint)
                .Select(line => line.Begins).FirstOrDefault(leg.Course.Seconds)).Place(innermost);
            string name = leg.Route.NameOf(i, leg.Number);
            string? why = Obstruction(plan, waypoint);
            string path = Invariant($"{entry.Path[..(entry.Path.LastIndexOf('.') + 1)]}waypoints[{i}]");
            bool isBuried = airspace.Terrain.HeightOf(waypoint) < 0 && airspace.Terrain.Roofs.LevelAt(waypoint) is null;
            if ((isBuried || airspace.Fence?.Allows(waypoint) == false)
                && why is not null && Obstruction(plan, Slot()) is not null)
            {
                yield return new Problem(
                    entry.Place, path, $"{name}, {why}", "a waypoint where drones may fly", "move or remove it");
            }
            else if (why is null && (i == 0 || leg.Detours.Any(d => d.Waypoint == i && double.IsInfinity(d.Metres)))
                && WallBefore(plan, Slot()) is { } wall)
            {
                yield return new Problem(
                    entry.Place, path, $"{name}, with no way to it past {wall.Solid.Name}",
                    "a waypoint that drones can reach", Invariant($"they need a gap of {2.05 * wall.Clearance:0.#} m"));
            }
            else if (plan.PlansWays && i + 1 < leg.Route.Waypoints.Count
                && airspace.Nearby(waypoint, plan.Control.Tolerance) is { } near && noted++ < MaxNamed)
            {
                scenario.Note(Invariant(
                    $"{name} lies {why ?? $"near {near.Solid.Name}"}; drones keep {near.Clearance:0.#} m from that"));
            }
        }
    }

    /// <summary>
    /// The hazard that cuts a free place off from the pads; null if the first or the nearest pad has a path to it.
    /// </summary>
    private static Hazard? WallBefore(FlightPlan plan, Vec3 place) => plan.PlansWays && plan.Airspace.IsFree(place)
        && new[] { plan.Pads[0], plan.Pads.MinBy(place.DistanceTo) }.Distinct()
            .All(pad => plan.Airspace.IsFree(pad) && PathPlanner.Find(plan.Airspace, pad, place) is null)
            ? plan.Airspace.Blocking(plan.Pads[0], place).First()
            : null;

    private static IEnumerable<Problem> WrongSlots(FlightPlan plan, FormationLeg leg) => leg.EndPlaces
        .Select((place, slot) => (place, slot, Why: Obstruction(plan, place)
            ?? (slot == 0 && WallBefore(plan, place) is { } wall ? $"shut off by {wall.Solid.Name}" : null)))
        .Where(end => end.Why is not null)
        .Select(end => leg.Route.Formation!.Value.Problem(
            Invariant($"slot {end.slot} at {end.place}, {end.Why}, at the end of the leg"),
            "slots that a drone can reach", "move the last waypoint, or change the formation"));

    private static void NoteSpacing(ScenarioReading scenario, FlightPlan plan, FormationLeg leg)
    {
        Formation shape = leg.Shape.With(leg.Slots);
        double noise = plan.Guard is null ? 0 : Margins.ForNoise(plan);
        if (noise > 0 && shape.SmallestSpacing() is var spacing && spacing < Margins.SafeSpacing(plan))
        {
            scenario.Note(Invariant($"the slots of {leg.Name} are {spacing:0.##} m apart, but the safe spacing with ")
                + Invariant($"this GPS noise is {Margins.SafeSpacing(plan):0.##} m: drones may ")
                + (spacing < plan.Control.Collision + noise ? "collide" : "come nearer than control.separation"));
        }
    }

    private static void NoteSlots(ScenarioReading scenario, FlightPlan plan, FormationLeg leg)
    {
        // A drone that is held back by more than half the tolerance keeps stepping aside, and may never arrive.
        if (plan.PlansWays && leg.EndPlaces.Select(place => plan.Airspace.Nearby(place, plan.Control.Tolerance / 2))
            .FirstOrDefault(hazard => hazard is not null) is { } near)
        {
            scenario.Note(Invariant($"leg {leg.Number + 1} ends with a slot nearer to {near.Solid.Name} than the ")
                + Invariant($"{near.Clearance:0.#} m that drones keep"));
        }

        if (plan.PlansWays && plan.LegAt(leg.Next) is LandingLeg { Place: LandingPlace.Here } && leg.EndPlaces
            .Select(plan.Airspace.Terrain.Below).Where(spot => plan.Airspace.LandingSpot(spot) != spot)
            .Select(spot => plan.Airspace.Nearby(spot, 0))
            .FirstOrDefault(hazard => hazard is not null) is { } under)
        {
            scenario.Note(Invariant($"{under.Solid.Name} blocks the landing after leg {leg.Number + 1}; ")
                + "drones land beside it");
        }

        if (leg.Change is null && leg.StartPlaces.Select(place => Obstruction(plan, place))
            .FirstOrDefault(why => why is not null) is { } first)
        {
            scenario.Note(Invariant($"leg {leg.Number + 1} begins with a slot {first}, so it sets off only after ")
                + $"formWithin, {leg.Route.FormWithin ?? FormationControl.UsualFormWithin}");
        }
    }
}
