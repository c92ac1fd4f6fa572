namespace TaskSwarm.Kernel.Time;

/// <summary>Maps simulated time, which has no date, to local dates and times. Changes to and from daylight saving time
/// are taken into account, so that the time between two instants is the time that really passes.</summary>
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

    /// <summary>
    /// The time from the start of the run to a local date and time; negative if that is before the start.
    /// </summary>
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
