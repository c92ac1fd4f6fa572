using TaskSwarm.FormationFlight.Physics;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.FormationFlight.Control;

/// <summary>
/// The braking curve D of Vasarhelyi et al. (Science Robotics 3, eaat3536, 2018): the highest speed that allows
/// stopping within a distance, with gain p (1/s) near the goal and constant deceleration a (m/s^2) farther out.
/// </summary>
internal static class BrakingCurve
{
    /// <summary>Speed allowed at distance <paramref name="r"/> (m), m/s: 0 for r &lt;= 0; r p while r p &lt; a/p; else
    /// sqrt(2 a r - a^2/p^2). Continuous and with a continuous slope.</summary>
    public static double Speed(double r, double a, double p)
    {
        if (r <= 0)
        {
            return 0;
        }

        double knee = a / p;
        return r * p < knee ? r * p : Math.Sqrt((2 * a * r) - (knee * knee));
    }

    /// <summary>The inverse: the distance at which <paramref name="speed"/> (m/s) is just allowed.</summary>
    public static double Distance(double speed, double a, double p)
    {
        double knee = a / p;
        return speed < knee ? speed / p : ((speed * speed) + (knee * knee)) / (2 * a);
    }
}

/// <summary>
/// Tracks a moving point: the point's velocity plus an approach speed limited by the braking curve, so that a distant
/// drone approaches at full speed and a near one settles without overshoot.
/// </summary>
internal static class SlotTracking
{
    /// <summary>Desired velocity, m/s, towards <paramref name="target"/> that itself moves with
    /// <paramref name="targetVelocity"/>. Gain and deceleration are those of <see cref="BrakingCurve"/>.</summary>
    public static Vec3 DesiredVelocity(
        Vec3 position, Vec3 target, Vec3 targetVelocity, double gain, double deceleration)
    {
        Vec3 error = target - position;
        double distance = error.Length;
        double speed = BrakingCurve.Speed(distance, deceleration, gain);
        return targetVelocity + (VectorMath.DirectionOr(error, Vec3.Zero) * speed);
    }
}

/// <summary>
/// Leader-follower (Desai, Ostrowski and Kumar, IEEE T-RA 17(6), 2001): a drone keeps a fixed displacement from the
/// drone ahead of it. Without knowledge of the leader's velocity, follower i of a chain lags by i v / k in a steady
/// state; with it there is no lag.
/// </summary>
internal static class LeaderFollowerLaw
{
    /// <summary>With velocity feed-forward from the leader and a braked approach, m/s.</summary>
    public static Vec3 DesiredVelocity(
        Vec3 position, Body leader, Vec3 displacement, double gain, double deceleration) =>
        SlotTracking.DesiredVelocity(
            position, leader.Position + displacement, leader.Velocity, gain, deceleration);
}

/// <summary>
/// Formation by consensus: each drone agrees with its neighbours on the formation's origin (own position minus own
/// offset), without global knowledge. R. Olfati-Saber, IEEE TAC 51(3), 2006; W. Ren and R. Beard, Distributed Consensus
/// in Multi-vehicle Cooperative Control, Springer 2008, chapters 2, 4 and 5.
/// </summary>
/// <param name="pin">Gain on the planned origin, for a drone that knows the leader (a pinned node), 1/s.</param>
internal sealed class ConsensusLaw(double pin) : ControlLaw
{
    public override bool UsesGraph => true;

    /// <summary>First-order consensus with a moving reference (Ren and Beard 2008, chapter 3).</summary>
    public override Vec3 Steer(DroneView drone)
    {
        FormationSlot slot = drone.Slot!.Value;
        Vec3 origin = drone.Position - slot.Offset;
        Vec3 disagreement = Vec3.Zero;
        foreach (ref readonly GraphNeighbour other in drone.GraphNeighbours)
        {
            disagreement += other.Position - other.Offset - origin;
        }

        return slot.Velocity + (disagreement * drone.Gain) + ((slot.Origin - origin) * (drone.KnowsLeader ? pin : 0));
    }
}
