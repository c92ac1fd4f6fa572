using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.FormationFlight.Metrics;
using TaskSwarm.FormationFlight.Physics;
using TaskSwarm.Kernel.World;
using TaskSwarm.Scenarios.Format;
using static System.FormattableString;

namespace TaskSwarm.FormationFlight;

/// <summary>Builds the fleet's drone types and start positions from the entries of <c>drones</c>.</summary>
internal static class FleetPlanner
{
    private const string Field = nameof(FormationFlightSections.Drones);
    private const int MaxDrones = 100_000;

    public static IReadOnlyList<DroneType> Types(ScenarioReading<FormationFlightSections> scenario, Air air)
    {
        IReadOnlyList<DronesSection> types = scenario.Sections.Drones.Types();
        if (types.Count > 1 && types.Any(type => type.Paths is not null || type.Dynamics != types[0].Dynamics))
        {
            scenario.Problem(
                Field, "several types with paths, or with different dynamics",
                "one type for a show, and the same dynamics for all types");
        }

        return [.. types.Select((type, i) => TypeOf(type, types.Take(i).Sum(earlier => earlier.Size), air))];
    }

    private static DroneType TypeOf(DronesSection type, int first, Air air)
    {
        double rating = (type.MaxTakeOffMass / type.Model.Mass) ?? 1;
        DroneModel stated = type.Model with
        {
            ThrustToWeight = type.Model.ThrustToWeight * rating,
            Reserve = type.Reserve ?? DroneModel.UsualReserve,
        };
        PowerModelFitter? fit = type.Maker is null ? null : new PowerModelFitter(stated, type.Maker);
        DroneModel bare = fit?.Solve() ?? stated;
        DroneModel model = bare.Carrying(type.Payload).InAir(air.DensityAt(0));
        GpsSection gps = type.Dynamics == Dynamics.Ideal ? GpsSection.Off : type.Gps;
        return new DroneType(first, model, gps, type.Sensor ?? 0)
        {
            HasStatedReserve = type.Reserve is not null,
            Skills = type.Skills,
            Payload = type.Payload,
            MaxTakeOffMass = type.MaxTakeOffMass,
            Figures = [.. fit?.FiguresOf(bare) ?? []],
        };
    }

    /// <summary>
    /// A model with the lowest limits of all given models, so that each can fly its paths, also in wind.
    /// </summary>
    public static DroneModel Weakest(DroneModel[] models)
    {
        DroneModel slowest = models.MinBy(model => model.TopAirspeed)!;
        if (models.Length == 1)
        {
            return slowest;
        }

        DroneModel weakest = slowest with
        {
            MaxSpeed = models.Min(model => model.MaxSpeed),
            MaxAcceleration = models.Min(model => model.Braking),
            MaxClimb = models.Min(model => model.MaxClimb),
            MaxDescent = models.Min(model => model.MaxDescent),
            ThrustToWeight = models.Min(model => model.ThrustToWeight),
            Pace = models.Min(model => model.Pace),
        };

        // Scale the drag, so that another model's lower thrust does not lower the slowest model's top airspeed.
        return weakest with { Drag = slowest.Drag * (weakest.LevelAcceleration / slowest.LevelAcceleration) };
    }

    /// <summary>Where the drones start; types with the same <c>start</c> share its grid. Null after a problem.
    /// </summary>
    public static IReadOnlyList<Vec3>? Starts(ScenarioReading<FormationFlightSections> scenario)
    {
        StartSection[] starts =
            [.. scenario.Sections.Drones.Types().SelectMany(type => Enumerable.Repeat(type.Start, type.Size))];
        if (starts.Length > MaxDrones)
        {
            scenario.Problem(Field, Invariant($"{starts.Length} drones"), Invariant($"at most {MaxDrones} in all"));
            return null;
        }

        Dictionary<StartSection, Queue<Vec3>> places = [];
        foreach ((StartSection start, int count) in starts.CountBy(start => start))
        {
            if (start.Places(count, scenario.Seed) is not { } found)
            {
                scenario.Problem(
                    Field, "a square too small for so many drones at that spacing", "a larger start.scatter");
                return null;
            }

            places[start] = new Queue<Vec3>(found);
        }

        var all = new Vec3[starts.Length];
        for (int drone = 0; drone < all.Length; drone++)
        {
            all[drone] = places[starts[drone]].Dequeue();
        }

        if (places.Count > 1 && ProximityPairs.SmallestDistance(all) is var least
            && least < 2 * scenario.Sections.Control.Collision)
        {
            scenario.Problem(
                Field, Invariant($"drones that start {least:0.#} m apart"),
                "the same start for all types, or starts that do not overlap");
        }

        return all;
    }
}
