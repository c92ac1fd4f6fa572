namespace TaskSwarm.Kernel.Time;

/// <summary>
/// When a run takes place, for people: simulated time itself has no date. In a time zone, an hour of the night in which
/// clocks are changed counts as it passes, so that the time between two instants is true.
/// </summary>
/// <param name="Start">The local date and time at which the run begins.</param>
/// <param name="Zone">The time zone; null: clocks are never changed.</param>
public sealed record RunCalendar(DateTime Start, TimeZoneInfo? Zone = null)
{
    /// <summary>The local date and time of an instant.</summary>
    public DateTime At(SimTime time) =>
        ToLocal(ToUniversal(Start).AddTicks(time.Micros * TimeSpan.TicksPerMicrosecond));

    /// <summary>The offset of local time from UTC at an instant; null without a time zone.</summary>
    public TimeSpan? OffsetAt(SimTime time) => Zone?.GetUtcOffset(
        new DateTimeOffset(ToUniversal(Start), TimeSpan.Zero).AddTicks(time.Micros * TimeSpan.TicksPerMicrosecond));

    /// <summary>The time from the run's begin to a local date and time; negative if it is earlier.</summary>
    public SimDuration Until(DateTime local) =>
        new((ToUniversal(local) - ToUniversal(Start)).Ticks / TimeSpan.TicksPerMicrosecond);

    private DateTime ToLocal(DateTime universal) =>
        Zone is null ? universal : universal + Zone.GetUtcOffset(new DateTimeOffset(universal, TimeSpan.Zero));

    /// <summary>A local time that is skipped when clocks are put forward counts as the one an hour later.</summary>
    private DateTime ToUniversal(DateTime local)
    {
        var plain = DateTime.SpecifyKind(local, DateTimeKind.Unspecified);
        return DateTime.SpecifyKind(
            Zone is null ? plain : plain - Zone.GetUtcOffset(plain), DateTimeKind.Utc);
    }
}
