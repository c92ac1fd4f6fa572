using TaskSwarm.FormationFlight.Control;
using TaskSwarm.FormationFlight.Escorts;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.FormationFlight.Missions;

/// <summary>Samples where the slots of a leg will be, for the checks before take-off.</summary>
internal static class SlotPositionSampler
{
    /// <summary>The fastest slot moves by about this between two samples, m.</summary>
    private const double Step = 1;

    private const int MaxSamplesInPiece = 2000;

    /// <summary>The most moving slots that are sampled, and the least time between two samples, s.</summary>
    private const int MaxMovingSlots = 32;
    private const double StepSeconds = 0.25;

    public static IEnumerable<Vec3> Outermost(FormationLeg leg) => Outermost(leg.Shape.With(leg.Slots));

    /// <summary>The leader's offset, the lowest, and the farthest ahead, behind and to each side.</summary>
    public static IEnumerable<Vec3> Outermost(Formation shape)
    {
        IReadOnlyList<Vec3> offsets = shape.Offsets;
        Vec3[] outer =
        [
            offsets[0], offsets.MinBy(slot => slot.Z), offsets.MinBy(slot => slot.X), offsets.MaxBy(slot => slot.X),
            offsets.MinBy(slot => slot.Y), offsets.MaxBy(slot => slot.Y),
        ];
        return outer.Distinct();
    }

    /// <summary>The places of some slots over time, while they follow a target, orbit or change shape in flight.
    /// </summary>
    /// <param name="leg">A leg of the <see cref="Agents.FlightPlan.Foreseen"/> plan.</param>
    public static IEnumerable<(double Seconds, Vec3[] Places)> MovingPlaces(FormationLeg leg)
    {
        if (leg is { Escort: null, Change: null })
        {
            yield break;
        }

        Formation shape = leg.Shape.With(leg.Slots);
        double whole = leg.Course.Seconds + leg.Route.Hold.Seconds;
        double span = leg.Escort is null ? Math.Min(whole, leg.Change!.Seconds) : whole;
        double step = Math.Max(StepSeconds, span / MaxSamplesInPiece);
        for (double seconds = 0; seconds <= span; seconds += step)
        {
            Reference frame = leg.Course.At(seconds);
            if (leg.Escort is { OrbitRate: > 0 and var rate })
            {
                frame = frame with { Heading = FrameHeading.DirectionOf(rate * seconds) };
            }

            IEnumerable<Vec3> offsets = leg.Change?.OffsetsAfter(seconds) ?? shape.Offsets;
            int every = 1 + (shape.Count / MaxMovingSlots);
            yield return (seconds, [.. offsets.Where((_, i) => i % every == 0).Select(frame.Place)]);
        }
    }

    /// <summary>Sampled frames along a piece of a course, without the frame at its start.</summary>
    public static IEnumerable<Reference> FramesOn(Course course, TimedPiece timed)
    {
        double seconds = timed.Profile.Seconds;
        int count = (int)Math.Min(Math.Ceiling(timed.SlotSpeed * seconds / Step), MaxSamplesInPiece);
        return Enumerable.Range(1, count).Select(sample => course.At(timed.Begins + (seconds * sample / count)));
    }

    /// <summary>The frames on the course of a leg, each with the index of the waypoint to which it is going.</summary>
    public static IEnumerable<(int Waypoint, Reference Frame)> FramesOf(FormationLeg leg)
    {
        IReadOnlyList<Vec3> waypoints = leg.Route.Waypoints;
        int waypoint = 0;
        foreach (TimedPiece timed in leg.Course.Pieces)
        {
            while (waypoint + 1 < waypoints.Count
                && timed.Piece.Segment.From.DistanceTo(waypoints[waypoint]) < Course.Shortest)
            {
                waypoint++;
            }

            foreach (Reference frame in FramesOn(leg.Course, timed))
            {
                yield return (waypoint, frame);
            }
        }
    }
}
