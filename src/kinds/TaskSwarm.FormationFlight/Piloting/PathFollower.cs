using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.FormationFlight.Control;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.FormationFlight.Piloting;

/// <summary>Flies a drone's path of a show by the clock, without avoiding anything, as show drones do.</summary>
internal sealed class PathFollower(FlightPlan plan, TimedPath path) : IModePilot, IMovingTarget
{
    /// <summary>Velocities are central differences over this time before and after, s, since paths have corners.
    /// </summary>
    private const double Smoothing = 0.25;

    /// <summary>Descent of a drone whose path is on the ground, m/s.</summary>
    private const double Sink = 0.2;

    private bool _hasLeft;

    public Body At(double seconds)
    {
        double half = Math.Max(Smoothing, plan.Tick.Seconds);
        double before = Math.Max(path.Points[0].Seconds, seconds - half);
        Vec3 way = path.PositionAt(seconds + half) - path.PositionAt(before);
        bool waits = seconds + half <= before || (before > 0 && before > seconds - half);
        return new Body(path.PositionAt(seconds), way / (waits ? 2 * half : seconds + half - before));
    }

    public int LightAt(double seconds) => path.LightAt(seconds);

    /// <summary>How the path has ended; null while it goes on.</summary>
    public TaskOutcome? Outcome(SimTime now)
    {
        if (now.Seconds < path.End)
        {
            return null;
        }

        return new TaskOutcome(_hasLeft ? new FlightReason.LeftPath() : null);
    }

    public Setpoint? Steer(AgentContext context, DroneBody body, Navigator navigator)
    {
        double now = context.Now.Seconds;
        double tick = plan.Tick.Seconds;
        Body aim = At(now);
        if (!_hasLeft && aim.Position.DistanceTo(body.State.Position) > plan.Control.Tolerance)
        {
            _hasLeft = true;
            context.Emit(new PathLeft());
        }

        Vec3 velocity = SlotTracking.DesiredVelocity(
            body.Estimate.Position, aim.Position, aim.Velocity, plan.Control.Gain.Value, plan.Control.Deceleration);
        bool isGrounded = aim.Position.Z <= 0 && aim.Velocity.Z <= 0;
        return new Setpoint(
            isGrounded ? velocity with { Z = Math.Min(velocity.Z, -Sink) } : velocity,
            (At(now + tick).Velocity - aim.Velocity) / tick);
    }
}
