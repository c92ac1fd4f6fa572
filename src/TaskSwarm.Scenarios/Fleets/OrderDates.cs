using System.Globalization;
using TaskSwarm.Kernel.World;
using TaskSwarm.Scenarios.Format;
using TaskSwarm.Scenarios.Import;
using static System.FormattableString;

namespace TaskSwarm.Scenarios.Fleets;

/// <summary>The dates of a fleet's orders, and the scenario of one of them. That is chosen before clock times are read,
/// since they count from its start. So a stored run has only its own date's orders.</summary>
internal sealed class OrderDates
{
    public const string Key = "date";

    private const string Requests = "requests";

    private readonly MapNode _root;

    /// <summary>What is due before this time belongs to the night shift of the evening before.</summary>
    private readonly TimeSpan _morning;

    private OrderDates(MapNode root)
    {
        _root = root;
        TimeSpan?[][] shifts = [.. root.ItemsOf("vehicles").Select(vehicle => ClocksOf(At(vehicle, "shift")))];
        bool hasNight = shifts.Any(shift => shift is [var from, var to] && to < from);
        _morning = hasNight ? shifts.Min(shift => shift.FirstOrDefault() ?? TimeSpan.Zero) : TimeSpan.Zero;
    }

    /// <summary>The scenario of the date that it names; unchanged if it names none.</summary>
    /// <param name="root">The scenario.</param>
    /// <param name="takesFirst">Whether the first of several dates stands in for a missing one.</param>
    /// <param name="problems">Receives a date without orders.</param>
    /// <param name="notes">Receives what becomes of orders that have no one date.</param>
    /// <param name="dates">All dates in order, if the first was taken; else empty.</param>
    public static MapNode Select(
        MapNode root, bool takesFirst, Problems problems, List<string> notes, out IReadOnlyList<string> dates)
    {
        dates = [];
        var named = At(root, Key) as ScalarNode;
        if (named is null && !takesFirst)
        {
            return root;
        }

        var orders = new OrderDates(root);
        DateTime[] all = [.. root.ItemsOf(Requests).Select(orders.DateOfOrder).OfType<DateTime>().Distinct().Order()];
        if (named is null)
        {
            dates = all.Length > 1 ? [.. all.Select(Text)] : [];
            return all.Length > 1 ? orders.On(all[0], notes) : root;
        }

        if (ClockTimes.StartOf(named.Text) is DateTime date && all.Contains(date))
        {
            return orders.On(date, notes);
        }

        problems.Add(
            named.Place, Key, named.Describe(), "a date that has orders",
            all is [] ? "no order has a date" : $"they lie between {Text(all[0])} and {Text(all[^1])}");
        return root;
    }

    private static string Text(DateTime date) => date.ToString("yyyy-MM-dd", CultureInfo.InvariantCulture);

    private static SourceNode? At(SourceNode? node, string key) => (node as MapNode)?.Find(key)?.Value;

    private static string? NameOf(SourceNode order) => (At(order, "name") as ScalarNode)?.Text;

    private static IEnumerable<ScalarNode> ScalarsIn(SourceNode? node) => node switch
    {
        ScalarNode scalar when ClockTimes.EndsIn(scalar) is var (from, to) => [from, to],
        ScalarNode scalar => [scalar],
        ListNode list => list.Items.SelectMany(ScalarsIn),
        _ => [],
    };

    private static TimeSpan?[] ClocksOf(SourceNode? period) =>
        [.. ScalarsIn(period).Select(end => ClockTimes.ClockOf(end.Text))];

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

    private DateTime? DateOfOrder(SourceNode order) =>
        DateOf(WindowsOf(order)) ?? DateOf(TimesIn(At(order, "release")));

    private MapNode On(DateTime date, List<string> notes)
    {
        NoteDoubts(notes);
        ILookup<bool, SourceNode> isToday = _root.ItemsOf(Requests).ToLookup(o => (DateOfOrder(o) ?? date) == date);
        HashSet<string?> others = [.. isToday[false].Select(NameOf).Except(isToday[true].Select(NameOf))];
        MapNode day = _root.With(Requests, new ListNode(At(_root, Requests)!.Place, [.. isToday[true]]));
        day = Keep(day, "cancelled", name => !others.Contains((name as ScalarNode)?.Text));
        day = Keep(day, "faults", fault => (DateOf(TimesIn(At(fault, "at"))) ?? date) == date);
        day = Keep(day, "traffic", jam => TimesIn(At(jam, "during")) is not [_, var end] || end > date);

        // The rows of a matrix are labelled with the ids as the table has them.
        string suffix = DatedNames.SuffixOf(Text(date));
        day = (MapNode)day.Rewrite(node =>
            node is ScalarNode name && name.Text.EndsWith(suffix, StringComparison.Ordinal)
                ? new ScalarNode(name.Place, name.Text[..^suffix.Length], isQuoted: true)
                : null);

        // All dates lie on one plane.
        _ = EarthPlaces.ToMetres(_root, new Problems(), out MapProjection? map);
        return WithOneDay(map is null ? day : EarthPlaces.WithOrigin(day, map), date);
    }

    private static MapNode WithOneDay(MapNode root, DateTime date)
    {
        ScalarNode Quoted(string text) => new(root.Place, text, isQuoted: true);
        DateTime start = date + TimesIn(At(root, ClockTimes.StartKey)).FirstOrDefault().TimeOfDay;
        double laterDays = At(root, "days") is ScalarNode { Kind: ScalarKind.Number } days ? days.Number - 1 : 0;
        double? seconds = (At(root, "duration") as ScalarNode)?.AsTime()?.Seconds;
        if (laterDays > 0 && seconds - (laterDays * TimeSpan.SecondsPerDay) is > 0 and double rest)
        {
            // As after --duration, the faults beyond the new end are left out.
            root = root.With("duration", new ScalarNode(new(Key, 0, 0), ImportText.Seconds(rest), isQuoted: true));
        }

        return root.Without(key => key == "days").With(Key, Quoted(Text(date)))
            .With(ClockTimes.StartKey, Quoted(Invariant($"{start:yyyy-MM-dd HH:mm:ss}")));
    }

    private void NoteDoubts(List<string> notes)
    {
        void Note(Func<SourceNode, bool> isMeant, string what)
        {
            if (_root.ItemsOf(Requests).Where(isMeant).Select(NameOf).ToArray() is [_, ..] names)
            {
                notes.Add($"warning: {what}: {TableReading.Some(names)}");
            }
        }

        Note(order => DateOfOrder(order) is null, "orders without a date count on every date");
        Note(
            order => WindowsOf(order) is [] && DateOfOrder(order) is not null,
            "orders without a date of delivery count on the date of their release");
        Note(
            order => WindowsOf(order) is [var first, .., var last] && (last - first).TotalDays > 1,
            "orders with times on several dates must be served on the first");
    }
}
