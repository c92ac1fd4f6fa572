using System.Collections.Immutable;
using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.FormationFlight.Control;
using TaskSwarm.FormationFlight.Physics;
using TaskSwarm.FormationFlight.Piloting;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.FormationFlight.LostLinks;

/// <summary>A path of straight lines, each flown from rest to rest at a speed that every drone of the fleet can keep in
/// the mean wind. Its times count from the departure.</summary>
internal sealed record TimedWay(ImmutableArray<Course.Line> Lines)
{
    /// <summary>The shares of its braking and of its possible speed that a drone uses; the rest is for gusts.</summary>
    private const double BrakingShare = 0.4, SpeedShare = 0.9;

    public double Seconds => Lines[^1].Ends;

    public static TimedWay Through(FlightPlan plan, Vec3[] corners)
    {
        List<Course.Line> lines = [];
        foreach ((Vec3 from, Vec3 to) in corners.Zip(corners.Skip(1)))
        {
            Vec3 direction = VectorMath.DirectionOr(to - from, VectorMath.Up);
            double steepness = Math.Abs(direction.Z);
            double vertical = direction.Z > 0 ? Lander.ClimbSpeed : plan.Model.LandingSpeed;
            double speed = Math.Min(
                Math.Min(plan.CruiseSpeed, vertical / steepness),
                SpeedShare * EnergyBudget.OwnSpeedAlong(plan, direction, plan.Model.MaxSpeed));
            var profile = SpeedProfile.Of(from.DistanceTo(to), speed, BrakingShare * plan.Model.BrakingIn(steepness));
            lines.Add(new Course.Line(lines.Count == 0 ? 0 : lines[^1].Ends, from, direction, profile));
        }

        return new TimedWay([.. lines]);
    }

    public Body At(double seconds)
    {
        Course.Line line = Lines[Sorted.LastUpTo(Lines, seconds, static line => line.Begins)];
        (double distance, double speed) = line.Profile.At(seconds - line.Begins);
        return new Body(line.From + (line.Direction * distance), line.Direction * speed);
    }

    /// <summary>The energy that the path needs for the drone type of the given plan, J.</summary>
    public double JoulesOf(FlightPlan own) => Lines.Where(line => line.Profile.Length > 0).Sum(line =>
        PowerModel.CruiseWatts(own.ModelAt(line.From.Z), line.Direction * line.Profile.Peak, own.Wind.Mean)
        * line.Profile.Seconds);
}
