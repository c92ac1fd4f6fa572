using System.Globalization;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using static System.FormattableString;

namespace TaskSwarm.Hosting.Runs;

/// <summary>Formats simulated times for display: as clock times if the scenario has a clock, otherwise as elapsed time.
/// The web viewer uses the same format (<c>formatInstant</c>), and options such as <c>--at</c> accept it.</summary>
/// <param name="Calendar">The run's calendar; null if the scenario has no date.</param>
/// <param name="Midnight">The simulated time of 00:00 for a clock without dates; null if there is no such clock.
/// </param>
internal sealed record SimTimeFormatter(RunCalendar? Calendar, SimTime? Midnight)
{
    public static readonly SimTimeFormatter Elapsed = new(null, null);

    private const long SecondMicros = 1_000_000;
    private const long DayMicros = 86_400 * SecondMicros;
    private const long HourSeconds = 3600;

    /// <summary>900 years: a run starts in the year 9000 at the latest, and dates end with 9999.</summary>
    private const long LatestMicros = 900L * 365 * DayMicros;

    public bool HasClockTimes => this != Elapsed;

    public static SimTimeFormatter Of(Simulation simulation) => new(simulation.Calendar, simulation.Midnight);

    /// <summary>Whether an instant can be shown as a clock time; false, for example, for the end of an open-ended time
    /// window.</summary>
    public static bool HasLabel(SimTime time) => time.Micros is >= 0 and < LatestMicros;

    /// <summary>Rounds a time to the nearest whole second.</summary>
    public static SimTime Round(SimTime time) =>
        new((time.Micros + (SecondMicros / 2)) / SecondMicros * SecondMicros);

    /// <summary>Formats an instant as <c>08:41</c>, with seconds unless they are zero. After the first day the format
    /// is <c>2026-03-03 08:41</c>, or <c>day 2 08:41</c> without dates; planning time before the first midnight gives
    /// <c>23:50 the day before</c>. Without a clock the format is <c>97.8 s</c> or <c>2 h 22 min 05 s</c>.</summary>
    public string LabelOf(SimTime time)
    {
        if (!HasClockTimes || !HasLabel(time))
        {
            return ElapsedLabelOf(time.Seconds);
        }

        SimTime second = Round(time);
        (long day, TimeSpan ofDay) = LocalOf(second);
        string text = ofDay.ToString(ofDay.Seconds == 0 ? @"hh\:mm" : @"hh\:mm\:ss", CultureInfo.InvariantCulture);
        return day switch
        {
            0 => text,
            _ when day > 0 || Calendar is not null => $"{DayOf(second)} {text}",
            -1 => text + " the day before",
            _ => Invariant($"{text} {-day} days before"),
        };
    }

    /// <summary>Writes words with their instants on this clock, and their durations with units.</summary>
    public string TextOf(FormattableString words) => Wording.TextOf(words, value => value switch
    {
        SimTime time when HasLabel(time) => LabelOf(time),
        SimDuration span => Readable.Span(span.Seconds),
        _ => null,
    });

    /// <summary>Why an agent crashed or left; empty for a scripted crash without a stated cause.</summary>
    public string CauseOf(Reason cause) => CrashCause.IsUnstated(cause) ? "" : TextOf($"{cause}");

    /// <summary>The day of an instant by the clock: <c>2026-03-03</c>, or <c>day 2</c>.</summary>
    public string DayOf(SimTime time) =>
        Calendar is null ? Invariant($"day {LocalOf(time).Day + 1}") : Invariant($"{Calendar.At(time):yyyy-MM-dd}");

    /// <summary>The time since the last midnight by the clock.</summary>
    public TimeSpan TimeOfDayOf(SimTime time) => LocalOf(time).OfDay;

    /// <summary>Formats an instant to the microsecond, at a fixed width for event lists. Without dates, hours count on
    /// past 24, and times before the first midnight are not marked: the order of the list shows their day.</summary>
    public string ExactTextOf(SimTime time)
    {
        if (!HasClockTimes || !HasLabel(time))
        {
            return Invariant($"{time.Seconds,14:0.000000}");
        }

        if (Calendar is not null)
        {
            return Invariant($"{Calendar.At(time):yyyy-MM-dd HH:mm:ss.ffffff}");
        }

        (long day, TimeSpan ofDay) = LocalOf(time);
        return Invariant($@" {(24 * Math.Max(day, 0)) + ofDay.Hours:00}:{ofDay:mm\:ss\.ffffff}");
    }

    private static string ElapsedLabelOf(double seconds)
    {
        long whole = (long)Math.Round(seconds);
        if (whole < HourSeconds)
        {
            return Readable.RoundedTime(seconds);
        }

        string head = Invariant($"{whole / HourSeconds} h {whole / 60 % 60:00} min");
        return whole % 60 == 0 ? head : Invariant($"{head} {whole % 60:00} s");
    }

    /// <summary>The day and the time of day of an instant. Day 0 is the run's start date or, without dates, the day
    /// that begins at <see cref="Midnight"/>.</summary>
    private (long Day, TimeSpan OfDay) LocalOf(SimTime time)
    {
        if (Calendar is not null)
        {
            DateTime local = Calendar.At(time);
            return ((local.Date - Calendar.Start.Date).Days, local.TimeOfDay);
        }

        long micros = (time - Midnight.GetValueOrDefault()).Micros;
        long ofDay = ((micros % DayMicros) + DayMicros) % DayMicros;
        return ((micros - ofDay) / DayMicros, new TimeSpan(ofDay * TimeSpan.TicksPerMicrosecond));
    }
}
