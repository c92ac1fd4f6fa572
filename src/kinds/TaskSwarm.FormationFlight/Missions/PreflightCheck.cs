namespace TaskSwarm.FormationFlight.Missions;

/// <summary>
/// Finds before the flight what cannot be flown. Slots that no drone can ever be in are errors; what will probably go
/// wrong is a note, since a user may want to see it happen.
/// </summary>
internal static class PreflightCheck
{
    /// <summary>How many slots of a leg are named.</summary>
    private const int MaxNamed = 5;

    /// <summary>Between slots that are so many separations apart, a drone can push through to its own.</summary>
    private const double RoomToPass = 1.25;

    public static void Run(ScenarioReading<FormationFlightSections> scenario, FlightPlan plan)
    {
        foreach (FormationLeg leg in plan.Legs.OfType<FormationLeg>().Where(_ => !plan.IsAdrift))
        {
            CheckSlots(scenario, plan, leg);
        }

        int outside = plan.Pads.Count(pad => plan.Airspace.Fence?.Allows(pad) == false);
        if (outside > 0 && plan.Show is null)
        {
            scenario.Problem(
                nameof(scenario.Sections.Fence),
                Invariant($"{outside} of {plan.Pads.Count} drones beyond it at the start"),
                "a fence around drones.start");
        }

        double wind = VectorMath.Horizontal(plan.Wind.Mean).Length + (Math.Sqrt(2) * plan.Wind.Gust);
        if (!plan.Ideal && wind > GuaranteedWind(plan.Model))
        {
            scenario.Note(EnergyBudget.IsTooWindy(plan)
                ? Invariant($"the drones cannot fly against a wind of more than {plan.Model.TopAirspeed:0.#} m/s")
                : Invariant(
                    $"in wind and gusts above {GuaranteedWind(plan.Model):0.#} m/s, drones may lack the thrust ")
                    + "to keep their separation");
        }

        double farthest = plan.RadioRange > 0 ? Places(plan).Select(plan.Station.DistanceTo).DefaultIfEmpty().Max() : 0;
        if (farthest > plan.RadioRange && !scenario.HasPeers)
        {
            scenario.Note(Invariant($"the mission leads {farthest:0} m from the ground station, but network.range is ")
                + Invariant($"{plan.RadioRange:0} m; drones that lose contact fly home"));
        }

        if (plan.IsFlock && plan.Flock.Arena.Place.IsDefault)
        {
            scenario.Note("the arena is 230 m wide; that of the model's authors is flock.arena: { radius: 230m }");
        }
    }

    /// <summary>The strongest wind, gusts included, whose drag leaves the thrust for braking, m/s.</summary>
    public static double GuaranteedWind(DroneModel model) =>
        model.TopAirspeed * Math.Sqrt(1 - (model.Braking / model.LevelAcceleration));

    /// <summary>Why no drone can be at a place, as a clause; null if one can.</summary>
    public static string? Obstruction(FlightPlan plan, Vec3 place) =>
        plan.Airspace.Terrain.HeightOf(place) is < -Airspace.Touching and var height
            ? Invariant($"{-height:0.#} m under the ground")
        : plan.Airspace.Fence?.Allows(place) == false ? "beyond the fence"
        : plan.Airspace.Nearby(place, double.PositiveInfinity) is { } hazard ? $"inside {hazard.Solid.Name}"
        : null;

    private static IEnumerable<Vec3> Places(FlightPlan plan) => plan.Legs.SelectMany(leg => leg switch
    {
        FormationLeg flown => flown.EndPlaces.Concat(flown.Route.Waypoints),
        SearchLeg search => search.Strips.SelectMany(strip => new[] { strip.From, strip.To }),
        _ => [],
    });

    private static void CheckSlots(ScenarioReading scenario, FlightPlan plan, FormationLeg leg)
    {
        Formation shape = leg.Shape.With(leg.Slots);
        Vec3[] places = [.. leg.EndPlaces];
        foreach ((Vec3 place, int slot, string? why) in places
            .Select((place, slot) => (place, slot, Why: Obstruction(plan, place)))
            .Where(slot => slot.Why is not null).Take(MaxNamed))
        {
            // Older versions flew such missions, and their runs must still open.
            scenario.Lack(leg.Route.Formation!.Value.Problem(
                Invariant($"slot {slot} at {place}, {why}, at the end of the leg"), "slots that a drone can reach",
                "move the last waypoint, or change the formation"));
        }

        if (plan.Guard is not null && shape.SmallestSpacing() < RoomToPass * plan.Control.Separation)
        {
            scenario.Note(
                $"the slots of {leg.Name} are hardly farther apart than control.separation, so drones may not "
                + Invariant($"get past each other; {RoomToPass * plan.Control.Separation:0.##} m leave room"));
        }

        if (plan.PlansWays && places.Select(place => plan.Airspace.Nearby(place, plan.Control.Tolerance))
            .FirstOrDefault(hazard => hazard is not null) is { } near)
        {
            scenario.Note(Invariant($"leg {leg.Number + 1} ends with a slot nearer to {near.Solid.Name} than the ")
                + Invariant($"{near.Clearance:0.#} m that drones keep"));
        }

        if (shape.Offsets.Select(leg.Course.At(0).Place).Select(place => Obstruction(plan, place))
            .FirstOrDefault(why => why is not null) is { } first)
        {
            scenario.Note(Invariant($"leg {leg.Number + 1} begins with a slot {first}, so it sets off only after ")
                + $"formWithin, {leg.Route.FormWithin}");
        }
    }
}
