using System.Globalization;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Hosting.Runs;

/// <summary>Shows instants as clock times, to the second.</summary>
/// <param name="calendar">When the run takes place; null: only times of the day are known.</param>
/// <param name="day">The instant from which the scenario counts times of the day.</param>
internal sealed class RunClock(RunCalendar? calendar, SimTime day)
{
    private const long SecondMicros = 1_000_000;
    private const long DaySeconds = 86_400;

    /// <summary>900 years: a run starts in the year 9000 at the latest, and dates end with 9999.</summary>
    private const long LatestMicros = 900L * 365 * 86_400 * SecondMicros;

    public bool HasDates => calendar is not null;

    /// <summary>The clock of a scenario that is written in clock times; null for others.</summary>
    public static RunClock? Of(Simulation simulation) => (simulation.Calendar, simulation.Midnight) is (null, null)
        ? null
        : new RunClock(simulation.Calendar, simulation.Midnight ?? SimTime.Zero);

    /// <summary>Whether an instant can be shown as a date; the end of a window that never closes cannot.</summary>
    public static bool HasDate(SimTime time) => time.Micros is >= 0 and < LatestMicros;

    /// <summary>The local date and time; null if dates are unknown.</summary>
    public DateTime? DateOf(SimTime time) => calendar?.At(Round(time));

    /// <summary><c>2026-03-02 08:41</c>, or the time of the day as the scenario counts it, <c>08:41</c>; with seconds
    /// unless they are zero. The date is left out if it is <paramref name="today"/>.</summary>
    public string TextOf(SimTime time, DateTime? today = null)
    {
        if (DateOf(time) is DateTime date)
        {
            string format = (date.Date == today ? "" : "yyyy-MM-dd ") + (date.Second == 0 ? "HH:mm" : "HH:mm:ss");
            return date.ToString(format, CultureInfo.InvariantCulture);
        }

        // Times of the second day go on from 24:00, as in scenarios. The planning lies before the first midnight.
        long daysBefore = DaysBefore(SecondsOf(time) * SecondMicros);
        long seconds = SecondsOf(time) + (daysBefore * DaySeconds);
        string text = string.Create(CultureInfo.InvariantCulture, $"{seconds / 3600:00}:{seconds / 60 % 60:00}");
        if (seconds % 60 != 0)
        {
            text += string.Create(CultureInfo.InvariantCulture, $":{seconds % 60:00}");
        }

        return daysBefore switch
        {
            0 => text,
            1 => text + " the day before",
            _ => string.Create(CultureInfo.InvariantCulture, $"{text} {daysBefore} days before"),
        };
    }

    /// <summary>As <see cref="TextOf"/>, but without seconds, as a clock on the wall shows it.</summary>
    public string MinuteOf(SimTime time)
    {
        long seconds = DateOf(time)?.Second ?? (((SecondsOf(time) % 60) + 60) % 60);
        return TextOf(new SimTime(Math.Max(0, time.Micros - (seconds * SecondMicros))));
    }

    /// <summary>As <see cref="MinuteOf"/>, but <c>07:00 the next day</c> for <c>31:00</c>.</summary>
    public string MinuteAndDayOf(SimTime time)
    {
        long daysAfter = HasDates ? 0 : SecondsOf(time) / DaySeconds;
        if (daysAfter <= 0)
        {
            return MinuteOf(time);
        }

        string minute = MinuteOf(time - new SimDuration(daysAfter * DaySeconds * SecondMicros));
        return daysAfter == 1
            ? minute + " the next day"
            : string.Create(CultureInfo.InvariantCulture, $"{minute} {daysAfter} days later");
    }

    /// <summary>As <see cref="TextOf"/>, but to the microsecond, and as wide as its neighbours in a list, whose order
    /// shows what lies before the first midnight.</summary>
    public string ExactTextOf(SimTime time)
    {
        if (calendar is not null)
        {
            return calendar.At(time).ToString("yyyy-MM-dd HH:mm:ss.ffffff", CultureInfo.InvariantCulture);
        }

        long micros = (time - day).Micros;
        var since = TimeSpan.FromMicroseconds(micros + (DaysBefore(micros) * DaySeconds * SecondMicros));
        return string.Create(CultureInfo.InvariantCulture, $@" {(long)since.TotalHours:00}:{since:mm\:ss\.ffffff}");
    }

    /// <summary>Seconds since 1970 (UTC; local time if the time zone is unknown), or since the begin of the day if
    /// dates are unknown.</summary>
    public long SecondsOf(SimTime time) => DateOf(time) is DateTime date
        ? (long)(date - (calendar!.OffsetAt(time) ?? TimeSpan.Zero) - DateTime.UnixEpoch).TotalSeconds
        : (Round(time) - day).Micros / SecondMicros;

    /// <summary>The instant in UTC; null if it is unknown.</summary>
    public DateTime? UniversalOf(SimTime time) => calendar?.OffsetAt(time) is TimeSpan offset
        ? DateTime.SpecifyKind(DateOf(time)!.Value - offset, DateTimeKind.Utc)
        : null;

    /// <summary>How many days before the first one a time since its midnight lies; 0 from that midnight on.</summary>
    private static long DaysBefore(long micros) => micros >= 0 ? 0 : 1 + ((-micros - 1) / (DaySeconds * SecondMicros));

    private static SimTime Round(SimTime time) =>
        new((time.Micros + (SecondMicros / 2)) / SecondMicros * SecondMicros);
}
