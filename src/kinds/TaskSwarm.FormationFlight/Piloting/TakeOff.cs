using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.FormationFlight.Control;
using TaskSwarm.FormationFlight.Physics;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.FormationFlight.Piloting;

/// <summary>Lets a drone climb straight up before it travels. The climb ends after a fixed time, so that a drone that
/// is blocked from above does not wait for ever.</summary>
internal sealed class TakeOff(FlightPlan plan)
{
    /// <summary>Height of the climb, m.</summary>
    public const double Height = 5;

    /// <summary>Height of the climb if the goal is at ground level, m.</summary>
    private const double HopHeight = 2;

    /// <summary>A goal within this level distance is straight above, m.</summary>
    private const double Overhead = 0.5;

    /// <summary>The least duration of the climb, s. A drone needs time to gather speed, so a low climb is flown slowly.
    /// </summary>
    private const double ShortestSeconds = 1.5;

    private SimTime _until;
    private double _speed;

    /// <summary>The time that a formation allows for the take-off.</summary>
    public static SimDuration Time { get; } = SimDuration.FromMillis(2000);

    /// <summary>How high a drone climbs from a place on the ground before it flies to a goal, m. With battery pads it
    /// may climb higher, to clear the drones that stand or land there.</summary>
    public static double HeightFor(FlightPlan plan, Vec3 ground, Vec3 goal)
    {
        if (plan.Ideal)
        {
            return 0;
        }

        double rise = goal.Z - ground.Z;
        double overhead = Overhead * plan.Scale;
        bool isOverhead = VectorMath.Horizontal(goal - ground).Length < overhead + Margins.ForFix(plan.Gps);
        double wanted = isOverhead || Math.Abs(rise) >= overhead ? Math.Abs(rise) : HopHeight * plan.Scale;
        double most = (plan.HasPads ? Lander.SafeHeight : Height) * plan.Scale;
        return Math.Min(Math.Min(wanted, most), plan.Airspace.Ceiling - ground.Z);
    }

    /// <summary>The setpoint for the climb; null once it is over. A drone on the ground begins a climb, unless its goal
    /// is on the ground where it stands.</summary>
    public Setpoint? Steer(SimTime now, DroneBody body, Vec3 goal)
    {
        double height =
            body.IsAirborne ? 0 : HeightFor(plan, plan.Airspace.Terrain.Below(body.Estimate.Position), goal);
        if (height >= Overhead * plan.Scale)
        {
            _speed = Math.Min(Math.Min(Lander.ClimbSpeed, plan.Model.MaxClimb), height / ShortestSeconds);
            _until = now + SimDuration.FromSeconds(height / _speed);
        }

        return now < _until ? new Setpoint(VectorMath.Up * _speed) : null;
    }
}
