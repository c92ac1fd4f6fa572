using TaskSwarm.FormationFlight.Control;
using TaskSwarm.FormationFlight.Physics;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.FormationFlight.LostLinks;

/// <summary>
/// A vertical plane that a drone stays behind. Two drones work out the same one from the last states that they know of
/// each other, so they keep their distance without another word, also if one of them then brakes, climbs or lands.
/// </summary>
/// <param name="Inward">The level unit vector towards the drone's own side.</param>
/// <param name="Offset">The least product of that vector and the drone's stopping point, m.</param>
internal readonly record struct Boundary(Vec3 Inward, double Offset)
{
    /// <summary>A slower drone has no direction of flight, m/s.</summary>
    private const double Still = 1;

    /// <param name="own">The drone at the last contact.</param>
    /// <param name="other">The other one then.</param>
    /// <param name="isFirst">Whether the drone has the lower number, which decides if one is above the other.</param>
    /// <param name="separation">The distance to keep, m.</param>
    /// <param name="brakingSeconds">See <see cref="SeparationGuard"/>.</param>
    public static Boundary Between(Body own, Body other, bool isFirst, double separation, double brakingSeconds)
    {
        Vec3 ownStop = SeparationGuard.StoppingPoint(own, brakingSeconds);
        Vec3 otherStop = SeparationGuard.StoppingPoint(other, brakingSeconds);
        Vec3 apart = VectorMath.Horizontal(own.Position - other.Position);
        Vec3 stops = VectorMath.Horizontal(ownStop - otherStop);
        Vec3 closest = VectorMath.NearestOnSegment(apart, stops);

        // Drones on parallel tracks can fly on if the plane runs between these.
        Vec3 sameWay = own.Velocity.Dot(other.Velocity) < 0 ? -other.Velocity : other.Velocity;
        Vec3 along = VectorMath.Horizontal(own.Velocity + sameWay);
        Vec3 across = VectorMath.RightOf(along.Normalized());
        Vec3 inward = across * Math.Sign(across.Dot(stops));
        if (along.Length < Still || Math.Min(inward.Dot(apart), inward.Dot(stops)) < separation)
        {
            Vec3 away = closest.Length >= separation / 2 ? closest : stops;
            var byNumber = new Vec3(isFirst ? 1 : -1, 0, 0);
            inward = away.Length >= separation / 10 ? away.Normalized() : byNumber;
        }

        return new Boundary(inward, (inward.Dot(ownStop + otherStop) + separation) / 2);
    }
}
