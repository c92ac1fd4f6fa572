using TaskSwarm.FormationFlight.Control;
using TaskSwarm.FormationFlight.Physics;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.FormationFlight.LostLinks;

/// <summary>
/// A plane that a drone stays behind. Two drones work out the same one from the last states that they know of each
/// other, so they keep their distance without another word. It never moves, so a drone that brakes keeps all its
/// boundaries at once.
/// </summary>
/// <param name="Inward">The normal towards the drone's own side.</param>
/// <param name="Offset">The least product of that vector and the drone's stopping point, m.</param>
internal readonly record struct Boundary(Vec3 Inward, double Offset)
{
    /// <summary>A slower drone has no direction of flight, in separations a second.</summary>
    private const double Still = 0.3;

    /// <summary>Of two that fly the same way, the one behind gets this much more than half of the gap.</summary>
    private const double FollowersBonus = 0.3;

    /// <param name="own">The drone at the last contact.</param>
    /// <param name="other">The other one then.</param>
    /// <param name="isFirst">Whether the drone has the lower number, which decides if both are in one place.</param>
    /// <param name="guard">The distances to keep.</param>
    /// <param name="brakingSeconds">See <see cref="SeparationGuard"/>.</param>
    public static Boundary Between(Body own, Body other, bool isFirst, GuardParameters guard, double brakingSeconds)
    {
        Vec3 ownStop = SeparationGuard.StoppingPoint(own, brakingSeconds);
        Vec3 apart = guard.Flatten(own.Position - other.Position);
        Vec3 stops = guard.Flatten(ownStop - SeparationGuard.StoppingPoint(other, brakingSeconds));
        Vec3 closest = VectorMath.NearestOnSegment(apart, stops);
        double still = Still * guard.Separation;

        // Drones on parallel tracks can fly on if the plane runs between these, and those at rest can climb and land.
        Vec3 sameWay = own.Velocity + (own.Velocity.Dot(other.Velocity) < 0 ? -other.Velocity : other.Velocity);
        Vec3 along = sameWay.Length < still ? VectorMath.Up : guard.Flatten(sameWay).Normalized();
        Vec3 normal = (closest - (along * closest.Dot(along))).Normalized();
        if (Math.Min(normal.Dot(apart), normal.Dot(stops)) < guard.Comfort)
        {
            Vec3 away = closest.Length >= guard.Separation / 2 ? closest : apart;
            normal = VectorMath.DirectionOr(away, new Vec3(isFirst ? 1 : -1, 0, 0));
        }

        Vec3 inward = guard.Flatten(normal);
        double gap = normal.Dot(stops) - guard.Separation;
        double lead = gap > 0 ? Math.Clamp(inward.Dot(own.Velocity + other.Velocity) / (2 * still), -1, 1) : 0;
        return new Boundary(inward, inward.Dot(ownStop) - (gap * (0.5 - (FollowersBonus * lead))));
    }

    /// <summary>About how far a place is behind the plane, m; negative beyond it.</summary>
    public double RoomAt(Vec3 place) => Inward.Dot(place) - Offset;
}
