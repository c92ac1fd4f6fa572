using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.FormationFlight.Control;
using TaskSwarm.FormationFlight.Physics;
using TaskSwarm.FormationFlight.Piloting;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.FormationFlight.Missions;

/// <summary>Times the pieces of a course, as fast as the speed and the acceleration of every slot allow.</summary>
internal sealed class SpeedPlanner(FlightPlan plan, Formation shape)
{
    /// <summary>The most that a slot flies faster than the leg's speed in a turn, m/s.</summary>
    private const double MaxExtraSpeed = 3;

    /// <summary>The share of the acceleration that a curve may take; the rest is for changes of speed.</summary>
    public const double CurveShare = 0.9;

    /// <summary>The outermost slots in this many directions represent all slots, to within about 2 %.</summary>
    private const int Directions = 16;

    private Vec3[] Outermost => field ??=
        [.. Polygon.Inscribed(Vec3.Zero, 1, Directions).Select(way => shape.Offsets.MaxBy(way.Dot)).Distinct()];

    public List<TimedPiece> Time(List<CoursePiece> pieces)
    {
        // The acceleration that a curve leaves depends on the speed, for which a first pass finds an upper bound.
        Limits[] limits = [.. pieces.Select(LimitsOn)];
        SpeedProfile[] bounds = Profiles(pieces, limits);
        for (int i = 0; i < limits.Length; i++)
        {
            limits[i] = limits[i].UpTo(bounds[i].Peak, pieces[i].Segment.Step.TurnAcceleration);
        }

        return Time(pieces, limits);
    }

    /// <summary>Times some pieces, as fast as the limits on each allow.</summary>
    public static List<TimedPiece> Time(List<CoursePiece> pieces, Limits[] limits)
    {
        List<TimedPiece> timed = new(pieces.Count);
        double seconds = 0;
        foreach ((int i, SpeedProfile profile) in Profiles(pieces, limits).Index())
        {
            timed.Add(new TimedPiece(pieces[i], seconds, profile, profile.Peak * limits[i].Slope));
            seconds += profile.Seconds;
        }

        return timed;
    }

    /// <summary>
    /// The speed profile of each piece: a backward pass brakes in time for every limit, and a forward pass accelerates.
    /// </summary>
    private static SpeedProfile[] Profiles(List<CoursePiece> pieces, Limits[] limits)
    {
        double Reachable(int i, double speed) =>
            Math.Sqrt((speed * speed) + (2 * limits[i].Acceleration * pieces[i].Length));
        double[] entries = new double[pieces.Count + 1];
        for (int i = pieces.Count - 1; i > 0; i--)
        {
            entries[i] = Math.Min(Math.Min(limits[i - 1].Speed, limits[i].Speed), Reachable(i, entries[i + 1]));
        }

        var profiles = new SpeedProfile[pieces.Count];
        foreach ((int i, CoursePiece piece) in pieces.Index())
        {
            entries[i + 1] = Math.Min(entries[i + 1], Reachable(i, entries[i]));
            profiles[i] = piece.SpotTurn?.Sweep
                ?? SpeedProfile.Of(piece.Length, limits[i].Speed, limits[i].Acceleration, entries[i], entries[i + 1]);
        }

        return profiles;
    }

    private Limits LimitsOn(CoursePiece piece)
    {
        Course.Step step = piece.Segment.Step;
        if (piece.Deviation is { Shifts: false, Yaws: false })
        {
            return new Limits(piece.SpotTurn is null ? step.Speed : 0, step.Acceleration, Slope: 1);
        }

        // A turn uses at most half of a drone's spare speed; the rest is for keeping its slot.
        double fastest = step.Speed + Math.Clamp((plan.Model.MaxSpeed - step.Speed) / 2, 0, MaxExtraSpeed);
        double speed = step.Speed;
        double maxSlope = 0;
        double maxBend = 0;
        double maxProduct = 0;
        for (int end = 0; end <= 1; end++)
        {
            Reference frame = piece.At(end * piece.Length, speed: 1);
            foreach (Vec3 offset in Outermost)
            {
                Vec3 arm = VectorMath.Horizontal(frame.ArmOf(offset));
                Vec3 slope = frame.VelocityAt(offset);
                Vec3 bend = piece.Deviation.ShiftBend - (VectorMath.RightOf(arm) * piece.Deviation.YawBend)
                    - (arm * (frame.TurnRate * frame.TurnRate));
                speed = Math.Min(speed, EnergyBudget.SpeedAlong(plan, slope.Normalized(), fastest) / slope.Length);
                maxSlope = Math.Max(maxSlope, slope.Length);
                maxBend = Math.Max(maxBend, bend.Length);
                maxProduct = Math.Max(maxProduct, Math.Abs(slope.Dot(bend)));
            }
        }

        speed = Math.Min(speed, Math.Sqrt(CurveShare * step.TurnAcceleration / maxBend));
        return new Limits(speed, step.Acceleration, maxSlope, maxBend, maxProduct);
    }

    /// <summary>The limits on a piece. A slot at q(s) flies at q' v, and accelerates at q' a + q'' v^2.</summary>
    /// <param name="Speed">The greatest v, m/s.</param>
    /// <param name="Acceleration">The greatest a, m/s^2.</param>
    /// <param name="Slope">The longest q' of any slot.</param>
    /// <param name="Bend">The longest q'', 1/m.</param>
    /// <param name="Product">The greatest absolute value of the dot product of q' and q'', 1/m.</param>
    internal readonly record struct Limits(
        double Speed, double Acceleration, double Slope, double Bend = 0, double Product = 0)
    {
        /// <summary>The limits that keep every slot within a total acceleration, m/s^2, up to a speed, m/s.</summary>
        public Limits UpTo(double speed, double total)
        {
            if (Bend == 0)
            {
                return this;
            }

            double curve = Bend * speed * speed;
            double mixed = Product * speed * speed;
            double spare = (total * total) - (curve * curve);
            double left = spare / (mixed + Math.Sqrt((mixed * mixed) + (Slope * Slope * spare)));
            return this with { Speed = speed, Acceleration = Math.Min(Acceleration, left) };
        }
    }
}
