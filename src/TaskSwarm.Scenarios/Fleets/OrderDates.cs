using System.Globalization;
using TaskSwarm.Kernel;
using TaskSwarm.Kernel.World;
using TaskSwarm.Scenarios.Format;
using TaskSwarm.Scenarios.Import;
using TaskSwarm.Scenarios.Import.Inference;
using static System.FormattableString;
using static TaskSwarm.Scenarios.Fleets.FleetSections;

namespace TaskSwarm.Scenarios.Fleets;

/// <summary>The dates of a fleet's orders, and the scenario of one of them. That is chosen before clock times are read,
/// since they count from its start. So a stored run has only its own date's orders.</summary>
internal sealed class OrderDates
{
    private readonly MapNode _root;

    /// <summary>What is due before this time belongs to the night shift of the evening before.</summary>
    private readonly TimeSpan _morning;

    private readonly DatedOrder[] _orders;
    private readonly DateTime[] _dates;

    public OrderDates(MapNode root, TimeSpan morning)
    {
        _root = root;
        _morning = morning;
        _orders =
        [
            .. from order in root.ItemsOf(Requests)
               let windows = WindowsOf(order)
               select new DatedOrder(order, windows, DateOf(windows) ?? DateOf(TimesIn(At(order, "release")))),
        ];
        _dates = [.. _orders.Select(order => order.Day).OfType<DateTime>().Distinct().Order()];
    }

    /// <summary>The scenario of the date that it names; unchanged if it names none.</summary>
    /// <param name="root">The scenario.</param>
    /// <param name="overrides">Whether the first date stands in for a missing one, and whose shifts count.</param>
    /// <param name="problems">Receives a date without orders.</param>
    /// <param name="notes">Receives what becomes of orders that have no one date.</param>
    /// <param name="calendar">Its working days; null if no date is asked for, or no order has one.</param>
    public static MapNode Select(
        MapNode root, ScenarioOverrides overrides, Problems problems, List<string> notes, out OrderCalendar? calendar)
    {
        calendar = null;
        var named = At(root, Date) as ScalarNode;
        if (named is null && !overrides.TakesFirstDate)
        {
            return root;
        }

        FleetShifts shifts = overrides.Shifts ?? new FleetShifts(root.ItemsOf(Vehicles).Select(ShiftOf));
        DateTime? begin = named is null ? null : ClockTimes.StartOf(named.Text);
        bool hasTime = named?.Text.Contains(':', StringComparison.Ordinal) == true;
        TimeSpan? morning = hasTime ? begin?.TimeOfDay : shifts.Morning;
        var orders = new OrderDates(root, morning ?? TimeSpan.Zero);
        DateTime[] all = orders._dates;
        DateTime[] chosen = named is null ? all : Array.FindAll(all, date => date == begin?.Date);
        if (chosen is not [])
        {
            bool isOneDay = named is null && all.Length == 1;
            calendar = new OrderCalendar(isOneDay ? [] : [.. chosen.Select(Text)], shifts, morning)
            {
                SettingsOfOneNight = isOneDay ? orders.SettingsOfOneNight() : [],
                OrdersAfterTheirNight = orders._orders.Count(order => order.IsAfterItsNight(shifts)),
            };

            // With its time, a run keeps its orders when a fork changes the shifts. The day by which a comparison is
            // planned gets none, since results files hold its hash.
            TimeSpan? time = overrides.TakesFirstDate && !hasTime ? null : orders._morning;
            return isOneDay ? root : orders.On(chosen[0], time, notes);
        }

        if (named is not null)
        {
            problems.Add(
                named.Place, Date, named.Describe(), "a date that has orders",
                all is [] ? "no order has a date" : $"they lie between {Text(all[0])} and {Text(all[^1])}");
        }

        return root;
    }

    /// <summary>The value of the field <c>date</c> for a working day that begins at a time of day.</summary>
    public static string ValueOf(string date, TimeSpan? morning) => morning switch
    {
        null => date,
        { Seconds: 0 } => Invariant($@"{date}T{morning:hh\:mm}"),
        _ => Invariant($@"{date}T{morning:hh\:mm\:ss}"),
    };

    /// <summary>The scenario without the orders and cancellations of other dates.</summary>
    public MapNode WithOrdersOf(DateTime date)
    {
        DatedOrder[] today = Array.FindAll(_orders, order => (order.Day ?? date) == date);
        MapNode day = _root.With(Requests, new ListNode(At(_root, Requests)!.Place, [.. today.Select(o => o.Node)]));
        if (day.ItemsOf(Cancelled).Count == 0)
        {
            return day;
        }

        HashSet<string?> others = [.. _orders.Select(order => order.Name).Except(today.Select(order => order.Name))];
        return Keep(day, Cancelled, name => !others.Contains((name as ScalarNode)?.Text));
    }

    private static string Text(DateTime date) => date.ToString("yyyy-MM-dd", CultureInfo.InvariantCulture);

    private static SourceNode? At(SourceNode? node, string key) => (node as MapNode)?.Find(key)?.Value;

    private static IEnumerable<ScalarNode> ScalarsIn(SourceNode? node) => node switch
    {
        ScalarNode scalar when ClockTimes.EndsIn(scalar) is var (from, to) => [from, to],
        ScalarNode scalar => [scalar],
        ListNode list => list.Items.SelectMany(ScalarsIn),
        _ => [],
    };

    private static TimeSpan? TimeOf(ScalarNode end) => ClockTimes.ClockOf(end.Text)
        ?? (end.AsTime() is { } time ? TimeSpan.FromMicroseconds(time.Micros) : null);

    private static (TimeSpan From, TimeSpan To)? ShiftOf(SourceNode vehicle)
    {
        if (ScalarsIn(At(vehicle, "shift")).Select(TimeOf).ToArray() is not [TimeSpan from, TimeSpan to])
        {
            return null;
        }

        return (from, to < from ? to + TimeSpan.FromDays(1) : to);
    }

    private static DateTime[] TimesIn(params IEnumerable<SourceNode?> nodes) =>
        [.. nodes.SelectMany(ScalarsIn).Select(time => ClockTimes.WrittenDateOf(time.Text)).OfType<DateTime>()];

    private static DateTime[] WindowsOf(SourceNode order) => TimesIn(
        new[] { At(order, "pickup"), At(order, "delivery") }.Select(site => At(site, "window") ?? At(site, "windows")));

    private static MapNode Keep(MapNode root, string key, Func<SourceNode, bool> isKept) =>
        At(root, key) is ListNode list ? root.With(key, new ListNode(list.Place, [.. list.Items.Where(isKept)])) : root;

    /// <summary>The working day of some times, by the first of them.</summary>
    private DateTime? DateOf(DateTime[] times) => times switch
    {
        [] => null,
        _ when times[^1] - times[0].Date < _morning => times[0].Date.AddDays(-1),
        _ => times[0].Date,
    };

    private string StartOn(DateTime date) =>
        Invariant($"{date + TimesIn(At(_root, ClockTimes.StartKey)).FirstOrDefault().TimeOfDay:yyyy-MM-dd HH:mm:ss}");

    /// <summary>Else the vehicles would work, and cost, two days.</summary>
    private string[] SettingsOfOneNight()
    {
        TimeSpan? afterMidnight =
            _orders.SelectMany(order => order.Windows).Max(time => (DateTime?)time) - _dates[0].AddDays(1);
        return afterMidnight > TimeSpan.Zero && afterMidnight < _morning
            ? [$"{ClockTimes.StartKey}={StartOn(_dates[0])}", "days=1"]
            : [];
    }

    private MapNode On(DateTime date, TimeSpan? time, List<string> notes)
    {
        NoteDoubts(notes);
        MapNode day = WithOrdersOf(date);
        day = Keep(day, "faults", fault => (DateOf(TimesIn(At(fault, "at"))) ?? date) == date);
        day = Keep(day, "traffic", jam => TimesIn(At(jam, "during")) is not [_, var end] || end > date);

        // The rows of a matrix are labelled with the ids as the table has them.
        string suffix = DatedNames.SuffixOf(Text(date));
        day = (MapNode)day.Rewrite(node =>
            node is ScalarNode name && name.Text.EndsWith(suffix, StringComparison.Ordinal)
                ? new ScalarNode(name.Place, name.Text[..^suffix.Length], isQuoted: true)
                : null);

        // All dates lie on one plane.
        MapProjection? map = EarthPlaces.ProjectionOf(_root);
        if (map is null)
        {
            _ = EarthPlaces.ToMetres(_root, new Problems(), out map);
        }

        return WithOneDay(map is null ? day : EarthPlaces.WithOrigin(day, map), date, time);
    }

    private MapNode WithOneDay(MapNode root, DateTime date, TimeSpan? time)
    {
        ScalarNode Quoted(string text) => new(root.Place, text, isQuoted: true);
        double laterDays = At(root, "days") is ScalarNode { Kind: ScalarKind.Number } days ? days.Number - 1 : 0;
        double? seconds = (At(root, "duration") as ScalarNode)?.AsTime()?.Seconds;
        if (laterDays > 0 && seconds - (laterDays * TimeSpan.SecondsPerDay) is > 0 and double rest)
        {
            // As after --duration, the faults beyond the new end are left out.
            root = root.With("duration", new ScalarNode(new(Date, 0, 0), ImportText.Seconds(rest), isQuoted: true));
        }

        return root.Without(key => key == "days").With(Date, Quoted(ValueOf(Text(date), time)))
            .With(ClockTimes.StartKey, Quoted(StartOn(date)));
    }

    private void NoteDoubts(List<string> notes)
    {
        void Note(Func<DatedOrder, bool> isMeant, string what)
        {
            if (_orders.Where(isMeant).Select(order => order.Name).ToArray() is [_, ..] names)
            {
                notes.Add($"warning: {what}: {Listing.Some(names)}");
            }
        }

        Note(order => order.Day is null, "orders without a date count on every date");
        Note(
            order => order.Windows is [] && order.Day is not null,
            "orders without a date of delivery count on the date of their release");
        Note(
            order => order.Windows is [var first, .., var last] && (last - first).TotalDays > 1,
            "orders with times on several dates must be served on the first");
    }

    /// <summary>An order with the dated ends of its windows, and its working day if it has one.</summary>
    private sealed record DatedOrder(SourceNode Node, DateTime[] Windows, DateTime? Day)
    {
        public string? Name => (At(Node, "name") as ScalarNode)?.Text;

        public bool IsAfterItsNight(FleetShifts shifts) =>
            Windows is [var opens, .., var closes] && Day == opens.Date && shifts.NeedsEveningBefore(opens, closes);
    }
}
