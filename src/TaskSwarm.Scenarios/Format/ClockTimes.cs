using System.Globalization;
using System.Text.RegularExpressions;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Scenarios.Format;

/// <summary>
/// Clock times and dates: <c>08:30</c>, <c>08:30-12:00</c>, <c>2026-03-02 08:30</c>. Each such text in a scenario
/// is annotated with its simulated time. Fields for times read the annotation; other fields still read the
/// text. Without a <c>start</c>, the day begins at midnight.
/// </summary>
internal sealed partial class ClockTimes(Lazy<RunCalendar> calendar, bool hasDate)
{
    /// <summary>The field with the date and time at which the day of a scenario begins.</summary>
    public const string StartKey = "start";

    private const string ZoneKey = "timeZone";

    /// <summary>The field of a kind that says how long before the day its run begins.</summary>
    public const string PlanningKey = "planning";

    /// <summary>The common section whose times count from the start of the run, not of the day.</summary>
    private const string FaultsKey = "faults";

    private static readonly string[] DateFormats =
    [
        "yyyy-M-d", "yyyy-M-d'T'H:mm", "yyyy-M-d'T'H:mm:ss", "yyyy-M-d H:mm", "yyyy-M-d H:mm:ss", "d.M.yyyy",
        "d.M.yyyy H:mm", "d.M.yyyy H:mm:ss",
    ];

    private static readonly TimeSpan OneDay = TimeSpan.FromDays(1);
    private static readonly DateTime AnyDay = DateTime.MinValue.AddYears(1);

    /// <summary>Fields in which <c>0:30</c> is half an hour, whenever the day begins.</summary>
    private static readonly string[] Lengths =
        ["duration", "service", "setup", "turnaround", "repair", "maxDuty", "chargeTime", "hold", "for"];

    /// <summary>The scenario with its clock times annotated.</summary>
    /// <param name="root">The scenario.</param>
    /// <param name="planning">Finds how long before the day the run begins if the scenario does not say; called only
    /// if a time depends on it.</param>
    /// <param name="problems">Receives errors in the fields for the date.</param>
    /// <param name="calendar">When the run takes place; null without a start.</param>
    /// <param name="midnight">When the day begins, if the scenario has clock times but no start.</param>
    public static MapNode Read(
        MapNode root, Func<SimDuration> planning, Problems problems, out RunCalendar? calendar, out SimTime? midnight)
    {
        calendar = null;
        DateTime? start = Parse(root, StartKey, StartOf, "a date with time, such as 2026-03-02T06:00", problems);
        TimeZoneInfo? zone =
            Parse(root, ZoneKey, ZoneOf, "a time zone of the IANA list, such as Europe/Berlin", problems);
        var day = new Lazy<RunCalendar>(() => new RunCalendar(start ?? AnyDay, zone));
        var run = new Lazy<RunCalendar>(() =>
        {
            SimDuration? written = root.Find(PlanningKey)?.Value is ScalarNode own ? TimeText.Parse(own.Text) : null;
            return new RunCalendar(day.Value.At(SimTime.Zero - (written ?? planning())), zone);
        });
        if (start is not null)
        {
            calendar = run.Value;
        }

        var read = new MapNode(root.Place, [.. root.Entries.Select(entry => entry.Key switch
        {
            StartKey or ZoneKey => entry,
            FaultsKey => new ClockTimes(run, start is not null).Read(entry),
            _ => new ClockTimes(day, start is not null).Read(entry),
        })]);
        midnight = start is null && day.IsValueCreated ? SimTime.Zero + run.Value.Until(day.Value.Start) : null;
        return read;
    }

    /// <summary>The value of a top-level field; null if it is left out, or invalid and reported.</summary>
    private static T? Parse<T>(MapNode root, string key, Func<string, T?> parse, string expected, Problems problems)
    {
        SourceNode? node = root.Find(key)?.Value;
        T? value = node is ScalarNode scalar ? parse(scalar.Text) : default;
        if (node is not null && value is null)
        {
            problems.Add(node.Place, key, node.Describe(), expected);
        }

        return value;
    }

    /// <summary>A date, with or without a time, at which a run can take place; null for other text.</summary>
    public static DateTime? StartOf(string text) => DateOf(text) is { Year: >= 1900 and <= 9000 } start ? start : null;

    private static TimeZoneInfo? ZoneOf(string id) =>
        TimeZoneInfo.TryFindSystemTimeZoneById(id, out TimeZoneInfo? zone) ? zone : null;

    private static SimDuration? LengthIn(MapEntry entry) =>
        entry.Value is ScalarNode scalar && scalar.Text.Contains(':', StringComparison.Ordinal)
        && Lengths.Contains(entry.Key) && ClockOf(scalar.Text) is { } length
            ? SimDuration.FromSeconds(length.TotalSeconds)
            : null;

    private MapEntry Read(MapEntry entry) => entry with
    {
        Value = LengthIn(entry) is { } length ? ((ScalarNode)entry.Value).WithTime(length) : Read(entry.Value),
    };

    private SourceNode Read(SourceNode node) => node.Rewrite(value => value switch
    {
        MapNode map when map.Entries.Any(entry => LengthIn(entry) is not null) =>
            new MapNode(map.Place, [.. map.Entries.Select(Read)]),
        ScalarNode scalar => ReadScalar(scalar),
        ListNode { Items: [ScalarNode from, ScalarNode to] } list
            when ClockOf(from.Text) is { } first && ClockOf(to.Text) is { } last =>
                Window(list.Place, from, first, to, last),
        _ => null,
    });

    private ScalarNode ReadScalar(ScalarNode scalar)
    {
        if (scalar.Kind != ScalarKind.Text || scalar.Text is not [>= '0' and <= '9', ..])
        {
            return scalar;
        }

        if (ClockOf(scalar.Text) is { } clock)
        {
            SimDuration time = SinceStart(clock);
            return scalar.WithTime(time < SimDuration.Zero ? SinceStart(clock + OneDay) : time);
        }

        if (hasDate && DateOf(scalar.Text) is { } date)
        {
            return scalar.WithTime(calendar.Value.Until(date));
        }

        if (Range().Match(scalar.Text) is { Success: true } range
            && ClockOf(range.Groups[1].Value) is { } from && ClockOf(range.Groups[2].Value) is { } to)
        {
            ScalarNode Part(int group) => new(scalar.Place, range.Groups[group].Value, isQuoted: true);
            return scalar.WithPeriod(Window(scalar.Place, Part(1), from, Part(2), to));
        }

        return scalar;
    }

    /// <summary>A time window. It ends on the next day if its end is before its start, and opens no earlier than the
    /// scenario's day.</summary>
    private ListNode Window(SourcePlace place, ScalarNode from, TimeSpan first, ScalarNode to, TimeSpan last)
    {
        last = last < first ? last + OneDay : last;
        (first, last) = SinceStart(last) < SimDuration.Zero ? (first + OneDay, last + OneDay) : (first, last);
        (SimDuration begin, SimDuration end) = (SinceStart(first), SinceStart(last));
        begin = begin < SimDuration.Zero ? SimDuration.Zero : begin;
        return new ListNode(place, [from.WithTime(begin), to.WithTime(end)]);
    }

    // The planning of a day without a date lies before its midnight, but 23:55 is at the end of that day.
    private SimDuration SinceStart(TimeSpan clock) =>
        calendar.Value.Until((hasDate ? calendar.Value.Start.Date : AnyDay) + clock);

    /// <summary>The time since midnight of a text such as <c>8:30</c>; null for other text.</summary>
    public static TimeSpan? ClockOf(string text) =>
        Clock().Match(text) is { Success: true } match
            ? new TimeSpan(
                int.Parse(match.Groups[1].ValueSpan, CultureInfo.InvariantCulture),
                int.Parse(match.Groups[2].ValueSpan, CultureInfo.InvariantCulture),
                match.Groups[3].Success ? int.Parse(match.Groups[3].ValueSpan, CultureInfo.InvariantCulture) : 0)
            : null;

    private static DateTime? DateOf(string text) => text.Length >= "1.1.2026".Length && DateTime.TryParseExact(
        text, DateFormats, CultureInfo.InvariantCulture, DateTimeStyles.None, out DateTime date) ? date : null;

    [GeneratedRegex(@"\A([01]?[0-9]|2[0-4]):([0-5][0-9])(?::([0-5][0-9]))?\z")]
    private static partial Regex Clock();

    [GeneratedRegex(@"\A([\d:]{4,8}) ?(?:-|–|to|bis) ?([\d:]{4,8})\z")]
    private static partial Regex Range();
}
