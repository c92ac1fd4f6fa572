using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.FormationFlight.Metrics;
using TaskSwarm.FormationFlight.Missions;
using TaskSwarm.FormationFlight.Physics;
using TaskSwarm.Kernel.World;
using TaskSwarm.Scenarios.Format;
using static System.FormattableString;

namespace TaskSwarm.FormationFlight.Control;

/// <summary>The distances that follow from how well drones know where they and the others are, m.</summary>
internal static class Margins
{
    /// <summary>Between slots that are so many separations apart, a drone can push through to its own.</summary>
    public const double RoomToPass = 1.25;

    /// <summary>An error in a given direction exceeds so many standard deviations once in 30,000 times.</summary>
    private const double Deviations = 4;

    /// <summary>From these on, a flight is one outdoors: separation, collision distance and ceiling, m.</summary>
    private const double OutdoorSeparation = 1.5, OutdoorCollision = 0.6, OutdoorCeiling = 10;

    /// <summary>Outdoors: the distance from the fence, and between drones that wait, m.</summary>
    private const double FenceMargin = 1, WaitingSpacing = 6;

    private const double LeastScale = 0.1;

    /// <summary>The <see cref="Airspace.Scale"/>: it falls with the size of the drones or the height of the ceiling, as
    /// far as their positioning allows.</summary>
    public static double ScaleOf(ControlSection control, FenceSection? fence, GpsSection gps)
    {
        double ofDrones = Math.Max(control.Separation / OutdoorSeparation, control.Collision / OutdoorCollision);
        double ofRoom = (fence?.Ceiling ?? OutdoorCeiling) / OutdoorCeiling;
        return Math.Clamp(Math.Max(Math.Min(ofDrones, ofRoom), ForFix(gps)), LeastScale, 1);
    }

    /// <summary>How far a drone may be from where it thinks, in a given direction.</summary>
    public static double ForFix(GpsSection gps) => Deviations * gps.Noise;

    /// <summary>The distance from the fence and its ceiling. A small clearance holds for these too.</summary>
    public static double FromFence(ControlSection control, GpsSection gps, double scale) =>
        (control.Clearance is > 0 and < FenceMargin ? control.Clearance : scale * FenceMargin) + ForFix(gps);

    /// <summary>The distance between drones that wait on a pad, or as spares.</summary>
    public static double ForWaiting(FlightPlan plan) =>
        Math.Max(plan.Scale < 1 ? 4 * plan.Control.Collision : WaitingSpacing, SafeSpacing(plan));

    /// <summary>How much nearer two drones may be than they think; 0 if they know the truth.</summary>
    public static double ForNoise(FlightPlan plan) =>
        plan.Sensing == Sensing.Exact ? 0 : plan.Types.Max(static type => type.Gps.Noise > 0 ? ForNoise(type) : 0);

    /// <summary>The distance that drones keep by their reported positions, so that the true one is the separation.
    /// </summary>
    public static double Separation(FlightPlan plan) => plan.Control.Separation + ForNoise(plan);

    /// <summary>The smallest distance between slots at which the guard keeps the whole margin for noise.</summary>
    public static double SafeSpacing(FlightPlan plan) => RoomToPass * Separation(plan);

    /// <summary>The distance from obstacles, which drones know from the map only.</summary>
    public static double Clearance(ControlSection control, GpsSection gps) =>
        Math.Max(control.Clearance, (Deviations + 1) * gps.Noise);

    /// <summary>The distances of the guard: those asked for with margins for gusts and noise, as far as the slots leave
    /// room.</summary>
    public static GuardParameters GuardOf(ScenarioReading scenario, FlightPlan plan, IReadOnlyList<MissionLeg> legs)
    {
        const double UsualDownwash = 1.5;
        const double Margin = 1.03;
        const double Comfort = 1.35;
        const double Room = 0.97;
        const double PadShare = 0.6;
        const double LeastShare = 0.75;
        double asked = plan.Control.Separation;
        Formation[] shapes = [.. legs.OfType<FormationLeg>().Select(leg => leg.Shape.With(leg.Slots)).Distinct()];
        double Spacing(double downwash) => shapes
            .Select(shape => shape.Offsets.Select(new GuardParameters(asked, downwash, 0, 0).Flatten).ToArray())
            .Select(ProximityPairs.SmallestDistance).Append(double.MaxValue).Min();

        double downwash = Math.Max(asked, plan.Control.Downwash ?? (UsualDownwash * asked));
        double needed = Math.Min(Math.Max(Comfort * asked, SafeSpacing(plan)), Spacing(asked));
        while (plan.Control.Downwash is null && downwash > asked && Spacing(downwash) < needed)
        {
            downwash = Math.Max(asked, downwash - (0.1 * asked));
        }

        double spacing = Spacing(downwash);
        if (spacing < Math.Min(asked, Spacing(asked)))
        {
            scenario.Problem(
                nameof(FormationFlightSections.Control), Invariant($"a downwash of {downwash:0.##} m"),
                "at most the distance between slots that lie above each other");
        }

        double kept = Math.Clamp(Room * spacing, asked, Margin * asked);
        double noise = Math.Clamp((spacing / RoomToPass) - kept, 0, ForNoise(plan));

        // Slots that are so near that drones would collide in them are missed instead.
        noise = Math.Max(noise, plan.Control.Collision + (LeastShare * ForNoise(plan)) - kept);
        kept += noise;
        double fromParked = Math.Max(2 * plan.Control.Collision, PadShare * ProximityPairs.SmallestDistance(plan.Pads));
        return new GuardParameters(
            kept, downwash * kept / asked, Math.Clamp(Room * spacing, kept, (Comfort * asked) + noise),
            Math.Min(kept, fromParked));
    }

    /// <summary>The independent errors of two fixes, and that of carrying the oldest fix forward when the drone began
    /// to accelerate half-way.</summary>
    private static double ForNoise(DroneType type)
    {
        double age = type.Gps.Delay.Seconds + (1 / type.Gps.Rate);
        return new Vec3(Deviations * Math.Sqrt(2) * type.Gps.Noise, type.Model.Braking * age * age / 8, 0).Length;
    }
}
