namespace TaskSwarm.FormationFlight.Control;

/// <summary>The point, in seconds of its course, at which the formation's frame last stopped to wait for a replacement
/// drone; 0 if it has not stopped.</summary>
internal readonly record struct FrameHalt(double Seconds)
{
    /// <summary>The time that the frame loses by accelerating again after a stop, s. The acceleration lasts twice as
    /// long.</summary>
    public const double Loss = 4;

    /// <summary>The frame at a time since its departure. Each wait postpones that departure.</summary>
    public Reference FrameOn(Course course, double seconds)
    {
        if (Seconds <= 0 || seconds >= Seconds + Loss)
        {
            return course.At(seconds);
        }

        double pace = Math.Max(0, (seconds - Seconds + Loss) / (2 * Loss));
        Reference frame = course.At(Seconds + (Loss * pace * pace));
        return frame with
        {
            Velocity = frame.Velocity * pace,
            TurnRate = frame.TurnRate * pace,
            SwapRate = frame.SwapRate * pace,
            Pace = frame.Pace * pace,
        };
    }
}
