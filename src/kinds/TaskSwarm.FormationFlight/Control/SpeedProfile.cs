namespace TaskSwarm.FormationFlight.Control;

/// <summary>A trapezoidal speed profile: constant acceleration to a peak speed, cruise, constant braking.</summary>
/// <param name="Length">Distance, m.</param>
/// <param name="Entry">Speed at the start, m/s.</param>
/// <param name="Peak">Highest speed, m/s; above 0 unless the length is 0.</param>
/// <param name="Exit">Speed at the end, m/s.</param>
/// <param name="Acceleration">Magnitude of both the acceleration and the braking, m/s^2.</param>
internal readonly record struct SpeedProfile(double Length, double Entry, double Peak, double Exit, double Acceleration)
{
    /// <summary>Duration, s.</summary>
    public double Seconds => Length <= 0 ? 0 : (Length + LostFrom(Entry) + LostFrom(Exit)) / Peak;

    /// <summary>The fastest profile that does not exceed <paramref name="cruise"/> (m/s). The length must suffice to
    /// change from the entry speed to the exit speed.</summary>
    public static SpeedProfile Of(double length, double cruise, double acceleration, double entry = 0, double exit = 0)
    {
        double reachable = Math.Sqrt((acceleration * length) + (((entry * entry) + (exit * exit)) / 2));
        return new SpeedProfile(length, entry, Math.Min(cruise, reachable), exit, acceleration);
    }

    /// <summary>A single profile with the same length, duration and peak speed as several consecutive ones. Its entry
    /// and exit speeds are the lowest speeds before and after the peak.</summary>
    public static SpeedProfile Joining(SpeedProfile[] parts)
    {
        const double Negligible = 1e-9;
        if (parts is [var only])
        {
            return only;
        }

        (int top, SpeedProfile fastest) = parts.Index().MaxBy(part => part.Item.Peak);
        SpeedProfile joined = fastest with
        {
            Length = parts.Sum(part => part.Length),
            Entry = parts.Take(top + 1).Min(part => part.Entry),
            Exit = parts.Skip(top).Min(part => part.Exit),
        };
        double lost = (joined.Peak * parts.Sum(part => part.Seconds)) - joined.Length;
        double lostOnRamps = joined.LostFrom(joined.Entry) + joined.LostFrom(joined.Exit);
        return lost > Negligible && lostOnRamps > 0
            ? joined with { Acceleration = joined.Acceleration * lostOnRamps / lost }
            : joined;
    }

    /// <summary>The time needed to cover a distance, which must be within the profile's length, s.</summary>
    public double SecondsTo(double metres)
    {
        double rising = Math.Sqrt((Entry * Entry) + (2 * Acceleration * metres));
        double falling = Math.Sqrt((Exit * Exit) + (2 * Acceleration * (Length - metres)));
        if (rising < Peak)
        {
            return (rising - Entry) / Acceleration;
        }

        return falling < Peak ? Seconds - ((falling - Exit) / Acceleration) : (metres + LostFrom(Entry)) / Peak;
    }

    /// <summary>Distance (m) and speed (m/s) after some seconds; at rest before the start and after the end.</summary>
    public (double Distance, double Speed) At(double seconds)
    {
        double left = Seconds - seconds;
        if (seconds < 0 || left <= 0)
        {
            return (seconds < 0 ? 0 : Length, 0);
        }

        double rising = Entry + (Acceleration * seconds);
        double falling = Exit + (Acceleration * left);
        if (rising < Peak)
        {
            return ((Entry + rising) / 2 * seconds, rising);
        }

        if (falling < Peak)
        {
            return (Length - ((Exit + falling) / 2 * left), falling);
        }

        return ((Peak * seconds) - LostFrom(Entry), Peak);
    }

    /// <summary>The distance lost on the ramp between a speed and the peak, compared with flying at the peak, m.
    /// </summary>
    private double LostFrom(double speed) => (Peak - speed) * (Peak - speed) / (2 * Acceleration);
}
