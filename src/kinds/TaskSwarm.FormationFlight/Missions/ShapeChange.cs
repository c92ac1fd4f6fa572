using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.FormationFlight.Control;
using TaskSwarm.FormationFlight.Physics;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.FormationFlight.Missions;

/// <summary>A change of shape in flight. Within the moving frame, all drones fly straight from their old offsets to
/// their new ones, and arrive together (Turpin, Michael and Kumar, IJRR 33(1), 2014).</summary>
/// <param name="Moves">The moves if every drone is there and bids truly, m.</param>
/// <param name="Speed">The greatest speed of a move within the frame, m/s.</param>
/// <param name="Longest">The speed profile of the longest move.</param>
internal sealed record ShapeChange(IReadOnlyList<(Vec3 From, Vec3 To)> Moves, double Speed, SpeedProfile Longest)
{
    /// <summary>About the time from the end of a leg until the slots of the next are awarded, s.</summary>
    public const double AwardSeconds = 1.5;

    /// <summary>The share of a drone's braking that a move takes; the rest is for the course.</summary>
    private const double BrakingShare = 0.3;

    /// <summary>The speed of a move on a course that leaves the drones none to spare, m/s.</summary>
    private const double Slowest = 1;

    /// <summary>The time from the start of the leg until the change is over, s.</summary>
    public double Seconds => AwardSeconds + Longest.Seconds;

    public static ShapeChange Between(FlightPlan plan, FormationLeg before, FormationLeg after)
    {
        Vec3 lift = VectorMath.Up * (before.Escort?.Offset.Z - after.Escort?.Offset.Z ?? 0);
        Vec3[] from = [.. PlacesIn(plan, before).Select(offset => offset + lift)];
        Vec3[] to = [.. PlacesIn(plan, after)];
        (Vec3 From, Vec3 To)[] moves = [.. SlotMatching.Match(from, to).Select((drone, i) => (from[drone], to[i]))];
        double longest = moves.Select(move => move.From.DistanceTo(move.To)).Append(plan.Control.Tolerance).Max();
        FlightPlan group = plan.For(after.Group);
        double speed = SpeedOn(after, group.CruiseSpeed);
        return new ShapeChange(moves, speed, SpeedProfile.Of(longest, speed, BrakingShare * group.Model.Braking));
    }

    /// <summary>The offsets of slots and spares some seconds after the start of the leg.</summary>
    public IEnumerable<Vec3> OffsetsAfter(double seconds)
    {
        double share = Longest.At(seconds - AwardSeconds).Distance / Longest.Length;
        return Moves.Select(move => move.From + ((move.To - move.From) * share));
    }

    /// <summary>On a course, no drone flies backwards or beyond its cruise speed. A target's speed is not known.
    /// </summary>
    private static double SpeedOn(FormationLeg leg, double cruise) => leg.Escort is null
        ? Math.Min(leg.Route.SpeedTo(0) / 2, Math.Max(Slowest, cruise - leg.Route.SpeedTo(0)))
        : cruise / 3;

    private static IEnumerable<Vec3> PlacesIn(FlightPlan plan, FormationLeg leg) => leg.Shape.With(leg.Slots).Offsets
        .Concat(Enumerable.Range(0, leg.SparesIn(plan)).Select(rank => leg.ReservePlace(plan, leg.Slots, rank)));
}
