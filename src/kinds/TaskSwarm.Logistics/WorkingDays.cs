using TaskSwarm.Kernel.Routing;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Scenarios.Format;
using TaskSwarm.Scenarios.Import;

namespace TaskSwarm.Logistics;

/// <summary>Puts times of the day on the days of a run, at the same time of the clock on each.</summary>
internal sealed class WorkingDays(ScenarioReading<LogisticsSections> scenario)
{
    private const long DayMicros = 86_400_000_000;

    /// <summary>Begin of the first day, microseconds.</summary>
    public long Start => scenario.Sections.Planning.Micros;

    public int Count => scenario.Sections.Days;

    /// <summary>Whether the last day begins before the run ends.</summary>
    public bool FitIntoRun => Count == 1 || Later(Start, Count - 1) < scenario.End.Micros;

    /// <summary>A window of the first day, some days later.</summary>
    public TimeWindow On(int day, DayWindow window) =>
        new(Later(Start + window.From.Micros, day), Later(Start + window.To.Micros, day));

    /// <summary>A window of the first day on each day until the run ends; a window of a later day once.</summary>
    public IEnumerable<TimeWindow> UntilTheEnd(DayWindow window) =>
        window.From.Micros >= DayMicros || (window.To - window.From).Micros > DayMicros
            ? [On(0, window)]
            : Enumerable.Range(0, (int)(scenario.End.Micros / DayMicros) + 1).Select(day => On(day, window));

    /// <summary>A time as route sheets have it: a date, a clock that may go on from 24:00, or the seconds of the day.
    /// Microseconds; null for other text.</summary>
    public long? InstantOf(string text)
    {
        if (TimeText.ParseDate(text, scenario.Calendar) is { } date)
        {
            return date.OfRun?.Micros ?? InstantOf(date.OfDay.Seconds);
        }

        if (text.Split(':') is { Length: 2 or 3 } parts && parts.All(part => ColumnReader.NumberOf(part) >= 0))
        {
            return InstantOf(
                parts.Zip([3600, 60, 1], (part, seconds) => ColumnReader.NumberOf(part)!.Value * seconds).Sum());
        }

        return text.EndsWith('s') ? Start + TimeText.Parse(text)?.Micros : null;
    }

    /// <summary>Seconds since midnight or, if there are that many, since 1970.</summary>
    public long InstantOf(double seconds)
    {
        var span = TimeSpan.FromSeconds(Math.Clamp(seconds, 0, 1e10));
        return scenario.Calendar is not { } calendar ? Start + (long)span.TotalMicroseconds : calendar.Until(
            seconds < 1e8 ? calendar.At(new SimTime(Start)).Date + span : DateTime.SpecifyKind(
                TimeZoneInfo.ConvertTimeFromUtc(DateTime.UnixEpoch + span, calendar.Zone ?? TimeZoneInfo.Utc),
                DateTimeKind.Unspecified)).Micros;
    }

    /// <summary>An instant, or the same time of the clock on a later day, within a shift; null if neither is.</summary>
    public long? Within(TimeWindow shift, long? instant) => instant is not { } first ? null
        : Enumerable.Range(0, Count + 1).Select(day => (long?)Later(first, day))
            .FirstOrDefault(at => at >= shift.Ready && at <= shift.Due);

    private long Later(long micros, int days) => days > 0 && scenario.Calendar is { } calendar
        ? calendar.Until(calendar.At(new SimTime(micros)).AddDays(days)).Micros
        : micros + (days * DayMicros);
}
