using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.FormationFlight.Control;
using TaskSwarm.FormationFlight.Missions;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Random;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.FormationFlight.Escorts;

/// <summary>What a drone knows of the target that its formation follows, and so of the formation's frame. It smooths
/// its own sightings with an alpha-beta filter, and otherwise takes the latest that it is told.</summary>
internal sealed class TargetTracker(FlightPlan plan)
{
    /// <summary>The standard deviation of a target's acceleration to which the filter is tuned, m/s^2.</summary>
    private const double Agility = 3;

    /// <summary>The steps of a drone's own position estimate look like noise of the target: some centimetres, and
    /// this share of its GPS noise.</summary>
    private const double LeastNoise = 0.02, GpsShare = 0.1;

    private Sighting? _latest;
    private FrameHeading _heading;
    private SimTime _now;

    /// <summary>When the drone has last sensed the target itself; null if it has not.</summary>
    private SimTime? _sensedAt;

    /// <summary>The two directions that were asked for last: each tick asks several times for its own and the next.
    /// </summary>
    [Transient]
    private (double Angle, Vec3 Direction) _last = (double.NaN, default), _beforeLast = (double.NaN, default);

    public void Forget()
    {
        _latest = null;
        _sensedAt = null;
    }

    /// <summary>Takes what another agent says of the target of a leg.</summary>
    public void Hear(WithSighting news, Escort? escort)
    {
        if (news.Heading is FrameHeading heading && heading.Since >= _heading.Since)
        {
            _heading = heading;
        }

        if (news.Sighting is Sighting told && told.Target == escort?.Target && !(_latest?.At >= told.At))
        {
            _latest = told;
        }
    }

    /// <summary>Adds the latest sighting to a message; with <paramref name="onlyOwn"/>, only the drone's own.</summary>
    public IMessage AddTo(IMessage message, bool onlyOwn) =>
        _latest is Sighting latest && !latest.IsLostAt(_now) && (!onlyOwn || _sensedAt == latest.At)
            ? new WithSighting(message, latest)
            : message;

    /// <summary>Looks for the target in a tick. The sensor measures from the drone, so the drone's GPS error is in the
    /// estimate, and cancels when the drone steers by it.</summary>
    public void Sense(AgentContext context, DroneBody body, int index)
    {
        _now = context.Now;
        MovingTarget target = plan.Targets[index];
        Vec3 apart = target.Path.PositionAt(_now.Seconds) - body.State.Position;
        if (apart.LengthSquared > target.Range * target.Range)
        {
            return;
        }

        RandomStream random = context.Random;
        Vec3 seen = body.Estimate.Position + apart
            + (new Vec3(random.NextNormal(), random.NextNormal(), random.NextNormal()) * target.Noise);
        bool isTracked = _sensedAt + plan.Tick == _now && _latest is not null;
        Body expected = _latest?.ReckonedAt(_now) ?? Body.At(seen);
        _latest = new Sighting(
            index, isTracked ? Filtered(expected, seen, target.Noise) : expected with { Position = seen }, _now);
        _sensedAt = _now;
    }

    /// <summary>The frame at a time of the run, s, as far as the drone knows now. Until it knows of the target, that is
    /// where the leg forms up.</summary>
    public Reference FrameAt(FormationLeg leg, double seconds)
    {
        (double angle, double rate) = _heading.At(seconds);
        if (_latest?.ReckonedAt(_now) is not Body target)
        {
            return new Reference(leg.Course.End.Origin, Vec3.Zero, DirectionOf(angle), rate);
        }

        Vec3 origin = target.Position + (target.Velocity * (seconds - _now.Seconds)) + leg.Escort!.Lift;
        return new Reference(origin, target.Velocity, DirectionOf(angle), rate);
    }

    /// <summary>The frame over the true target, for the record only. Until the drone knows of the target, the frame in
    /// which the leg forms up.</summary>
    public Reference TrueFrameAt(FormationLeg leg, double seconds) => _latest is Sighting seen
        ? FrameAt(leg, seconds) with { Origin = plan.Targets[seen.Target].Path.PositionAt(seconds) + leg.Escort!.Lift }
        : FrameAt(leg, seconds);

    /// <summary>The gains are those of the steady Kalman filter (Kalata, IEEE TAES 20(2), 1984).</summary>
    private Body Filtered(Body expected, Vec3 seen, double noise)
    {
        double tick = plan.Tick.Seconds;
        double index = Agility * tick * tick / Math.Max(noise, LeastNoise + (GpsShare * plan.Gps.Noise));
        double root = (4 + index - Math.Sqrt((8 * index) + (index * index))) / 4;
        double alpha = 1 - (root * root);
        double beta = 2 * (1 - root) * (1 - root);
        Vec3 residual = seen - expected.Position;
        return new Body(expected.Position + (residual * alpha), expected.Velocity + (residual * (beta / tick)));
    }

    private Vec3 DirectionOf(double angle)
    {
        if (angle != _last.Angle)
        {
            (_beforeLast, _last) =
                (_last, angle == _beforeLast.Angle ? _beforeLast : (angle, FrameHeading.DirectionOf(angle)));
        }

        return _last.Direction;
    }
}
