using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.FormationFlight.Escorts;

/// <summary>A drone's estimate of a target, by its index, at the last instant at which the drone sensed it.</summary>
internal readonly record struct Sighting(int Target, Body Body, SimTime At)
{
    /// <summary>A target counts as lost if its latest sighting is older than this, s.</summary>
    public const double LostSeconds = 2;

    public bool IsLostAt(SimTime now) => (now - At).Seconds > LostSeconds;

    /// <summary>The target by dead reckoning. Once it is lost, it is taken to stand where that had got to.</summary>
    public Body ReckonedAt(SimTime now) => IsLostAt(now)
        ? Body.At(Body.Position + (Body.Velocity * LostSeconds))
        : Body with { Position = Body.Position + (Body.Velocity * (now - At).Seconds) };
}

/// <summary>The heading of a formation that follows or orbits. The ground station sets it, since headings that the
/// drones estimated apart would tear the shape.</summary>
/// <param name="Since">From when it holds.</param>
/// <param name="Angle">The heading then, rad anticlockwise from the east.</param>
/// <param name="Rate">Its rate then, rad/s.</param>
/// <param name="NextRate">The rate that it reaches evenly within <see cref="RampSeconds"/>, and then keeps.</param>
internal readonly record struct FrameHeading(SimTime Since, double Angle, double Rate, double NextRate)
{
    public const double RampSeconds = 0.5;

    /// <summary>The angle and its rate at a time of the run, s.</summary>
    public (double Angle, double Rate) At(double seconds)
    {
        double elapsed = seconds - Since.Seconds;
        double ramp = Math.Clamp(elapsed, 0, RampSeconds);
        double rate = Rate + ((NextRate - Rate) * ramp / RampSeconds);
        return (Angle + ((Rate + rate) / 2 * ramp) + (rate * (elapsed - ramp)), rate);
    }

    public static Vec3 DirectionOf(double angle)
    {
        (double sin, double cos) = StableMath.SinCosPi(angle / Math.PI);
        return new Vec3(cos, sin, 0);
    }
}

/// <summary>A report, a beacon or the mission's state, with what its sender knows of the target. Only the ground
/// station sends a heading.</summary>
internal sealed record WithSighting(IMessage Content, Sighting? Sighting, FrameHeading? Heading = null)
    : IUnrecordedMessage
{
    private const int SightingBytes = 32;
    private const int HeadingBytes = 20;

    public int SizeBytes =>
        Content.SizeBytes + (Sighting is null ? 0 : SightingBytes) + (Heading is null ? 0 : HeadingBytes);
}

/// <summary>The ground station hears of a target for the first time in a leg, or after it was lost.</summary>
[OfNewScenarios]
internal sealed record TargetSighted(int Leg, string Target) : DomainEvent, INotableEvent
{
    EventNote? INotableEvent.Note => new($"learns where {Target} is");
}

/// <summary>No drone senses a target any more, so the formation holds its place.</summary>
[OfNewScenarios]
internal sealed record TargetLost(int Leg, string Target) : DomainEvent, INotableEvent
{
    EventNote? INotableEvent.Note => new($"learns that all drones have lost {Target}, and hold", IsFault: true);
}

/// <summary>The formation stops waiting for a lost target, and goes on with the mission.</summary>
[OfNewScenarios]
internal sealed record TargetGivenUp(int Leg, string Target) : DomainEvent, INotableEvent
{
    EventNote? INotableEvent.Note => new($"gives up waiting for {Target}", IsFault: true);
}
