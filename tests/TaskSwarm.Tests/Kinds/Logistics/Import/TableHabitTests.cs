using System.Globalization;
using System.Text.RegularExpressions;
using MiniExcelLibs;
using Shouldly;
using TaskSwarm.Scenarios.Format;
using TaskSwarm.Scenarios.Import;
using Xunit;
using static System.FormattableString;

namespace TaskSwarm.Tests.Kinds.Logistics.Import;

/// <summary>Random days, written in random habits.</summary>
public sealed partial class TableHabitTests : DispatcherTest
{
    private static readonly int Days = LawCases.Or(300);

    private Random _random = new(0);
    private bool _hasDecimalComma;

    [Fact]
    [Trait("Category", "Long")]
    public void Randomly_formatted_tables_import_the_same_day_or_offer_the_option_that_does()
    {
        int asked = 0;
        for (int seed = 0; seed < Days; seed++)
        {
            _random = new Random(seed);
            _hasDecimalComma = Any(true, false);
            Item[] orders = Items(2, 9), vans = Items(1, 4);
            string[][] first = OrderTable(orders), second = VehicleTable(vans);
            string path = PathOf("day.xlsx");
            string? other = null;
            if (_random.Next(5) == 0)
            {
                SaveWorkbook(path, Shuffled(("a", first), ("b", second), ("Notes", [["Read me"], ["later"]])));
            }
            else
            {
                path = Save("o.csv", Text(first));
                other = Save("v.csv", Text(second));
            }

            ImportResult read = Import(path, other, []);

            string shown = $"seed {seed}\n{Text(first)}\n{Text(second)}\n{string.Join('\n', read.Problems)}";
            read.Problems.ShouldAllBe(p => $"{p.Hint}".StartsWith("say --column", StringComparison.Ordinal), shown);
            if (read.Scenario is null)
            {
                asked++;
                continue;
            }

            // Decimal commas beside degrees with points can look exactly like another day, which a note must name.
            if (_hasDecimalComma)
            {
                read = Import(path, other, read.Notes.SelectMany(note => OfferOfDecimalComma().Matches(note)));
            }

            Lists(read).ShouldBe(Scenario(orders, vans), shown);
        }

        // Many of these days have a column of which every mark could be that of 1.125 or of 1,125.
        asked.ShouldBeInRange(1, Days / 3);
    }

    internal static void SaveWorkbook(string path, params (string Name, string[][] Rows)[] sheets) => MiniExcel.SaveAs(
        path,
        sheets.ToDictionary(sheet => sheet.Name, sheet => (object)sheet.Rows.Select(row => Enumerable.Range(0, 12)
            .ToDictionary(i => $"c{i}", i => (object?)row.ElementAtOrDefault(i))).ToList()),
        printHeader: false, overwriteFile: true);

    private static ImportResult Import(string path, string? other, IEnumerable<Match> options)
    {
        var choices = new TableChoices { Columns = [.. options.Select(o => (o.Groups[1].Value, o.Groups[2].Value))] };
        return Shipped.Catalog.Importers.OfType<ITableImporter>().Single(importer => importer.ReadsTables)
            .ImportFile(path, other, choices);
    }

    private static string Lists(ImportResult read) => Seconds().Replace(
        Notes().Replace(read.Scenario!.Split("depots:\n")[1], ""),
        time => Invariant($"{TimeText.Parse(time.Value)!.Value.Micros / 60e6}min"));

    private static string Scenario(Item[] orders, Item[] vans) => string.Concat(
    [
        "  depot: { lat: 48.15, lon: 11.55 }\nvehicles:\n",
        .. vans.Select((v, i) => Invariant($"  - {{ name: V{i}, depot: depot, speed: 40km/h, detour: 1.3, ")
            + Invariant($"capacity: {{ kg: {v.Kg} }}, shift: {v.From:HH:mm}-{v.To:HH:mm} }}\n")),
        "requests:\n",
        .. orders.Select((o, i) => Invariant($"  - {{ name: A{i}, load: {{ kg: {o.Kg} }}, delivery: {{ at: ")
            + Invariant($"{{ lat: {o.Lat:0.###}, lon: {o.Lon:0.###} }}, window: {o.From:HH:mm}-{o.To:HH:mm}, ")
            + Invariant($"service: {o.Minutes}min }} }}\n")),
    ]);

    private string[][] OrderTable(Item[] orders) => Table(
    [
        Names(orders, "A", "order_id", "Order No.", "Auftrag", "ID", "CustomerID"), .. Places(orders),
        Masses(orders, "weight", "Gewicht", "Gross Wt", "quantity", "order weight"), Services(orders),
        .. Periods(orders, "Time window", Any(("tw_start", "tw_end"), ("von", "bis"), ("Ready", "Due"))),
        [Any("order_date", "distance_km", "Breite", "price"), "", .. orders.Select(_ => "12")],
    ]);

    private string[][] VehicleTable(Item[] vans) => Table(
    [
        Names(vans, "V", "vehicle", "Kennzeichen", "Truck ID"),
        [Any("start", "Depot", "location"), "", .. vans.Select(_ => "48.15, 11.55")],
        Masses(vans, "max", "Nutzlast", "capacity", "Maximum weight"),
        .. Periods(vans, "Shift", Any(("shift_start", "shift_end"), ("Start time", "End time"))),
        [Any("max_kmh", "Länge", "empty weight", "fuel_capacity"), "", .. vans.Select(_ => "80")],
    ]);

    private T Any<T>(params T[] some) => some[_random.Next(some.Length)];

    private T[] Shuffled<T>(params T[] some) => [.. some.OrderBy(_ => _random.Next())];

    private Item[] Items(int min, int below) => [.. Enumerable.Range(0, _random.Next(min, below)).Select(_ => new Item(
        48 + (_random.Next(1, 300) / 1000.0), 11 + (_random.Next(1, 900) / 1000.0),
        Any(_random.Next(1, 3000), _random.Next(1, 30) * 100, _random.Next(1, 80) / 8.0), 3 * _random.Next(2, 10),
        new TimeOnly(_random.Next(5, 12), Any(0, 0, 15, 30)), new TimeOnly(_random.Next(12, 22), Any(0, 0, 30, 45))))];

    private string Number(double value, string format = "0.######") =>
        string.Concat(value.ToString(format, CultureInfo.InvariantCulture).Select(
            c => !_hasDecimalComma ? c : c == '.' ? ',' : c == ',' ? '.' : c));

    // A column is its title, its cell in the row of units, and its values.
    private string[] Names(Item[] items, string letter, params string[] titles) =>
        [Any(titles), "", .. items.Select((_, i) => $"{letter}{i}")];

    private string[] WithUnit(string title, string unit, IEnumerable<string> cells) => Any<string[]>(
        [Any($"{title}_{unit}", $"{title} ({unit})", $"{title} in {unit}"), "", .. cells], [title, unit, .. cells],
        [title, "", .. cells.Select(cell => $"{cell} {unit}")]);

    private string[] Masses(Item[] items, params string[] titles)
    {
        (string unit, double size) = Any(("kg", 1), ("KG", 1), ("t", 1000), ("g", 0.001));
        string format = Any("0.######", "#,0.######");
        return WithUnit(Any(titles), unit, items.Select(item => Number(item.Kg / size, format)));
    }

    private string[] Services(Item[] items)
    {
        (string unit, double count) = Any(("min", 1), ("Minuten", 1), ("sec", 60), ("hrs", 1 / 60.0));
        string[] cells = [.. items.Select(item => Number(item.Minutes * count))];
        string title = Any("service", "Standzeit", "ServiceTime");
        return _random.Next(8) == 0 ? [title, "", .. cells] : WithUnit(title, unit, cells);
    }

    private string[][] Places(Item[] items)
    {
        Func<double, char, string> write = Any<Func<double, char, string>>(
            (x, _) => Number(x), (x, _) => Invariant($"{x:0.00000}"), (x, side) => $"{side} {Number(x)}",
            (x, side) => $"{(int)x}°{Number(x % 1 * 60)}'{side}");
        (string lat, string lon) = Any(("lat", "lng"), ("Breitengrad", "Längengrad"), ("GPS Lat", "GPS Long"));
        return Any<string[][]>(
            [[lat, "", .. items.Select(i => write(i.Lat, 'N'))], [lon, "", .. items.Select(i => write(i.Lon, 'E'))]],
            [["Coordinates", "", .. items.Select(i => $"{write(i.Lat, 'N')}, {write(i.Lon, 'E')}")]]);
    }

    private string[][] Periods(Item[] items, string both, (string From, string To) titles)
    {
        string format = Any("HH:mm", "H:mm:ss", "h:mm tt", "HHmm", "Hmm", "H.mm");
        string Clock(TimeOnly time) => time.ToString(format, CultureInfo.InvariantCulture);
        int minutes = Any(0, 0, 1, 60, 1440);
        string Cell(TimeOnly time) => minutes == 0 ? Clock(time) : Number(time.ToTimeSpan().TotalMinutes / minutes);
        return Any<string[][]>(
            [[titles.From, "", .. items.Select(i => Cell(i.From))], [titles.To, "", .. items.Select(i => Cell(i.To))]],
            [[both, "", .. items.Select(i => Clock(i.From) + Any("-", " – ", " to ") + Clock(i.To))]]);
    }

    private string[][] Table(string[][] columns)
    {
        columns = Shuffled(columns);
        return
        [
            .. Any<string[][]>([], [["Tours of Monday"], []], [["Branch", "Munich"]]),
            .. columns[0].Select((_, row) => Array.ConvertAll(columns, column => column[row])),
            .. Any<string[][]>([], [[Any("Total", "Summe:", "Grand total")]]),
            .. Any<string[][]>([], [[], [Any("Exported on 2026-03-01", "Page 1 of 1", "Müller GmbH")]]),
        ];
    }

    private string Text(string[][] rows)
    {
        // With commas between cells and a decimal point in one, the text would be that of another, English day.
        bool isMixed = _hasDecimalComma && rows.SelectMany(row => row).Any(DecimalPoint().IsMatch);
        char separator = isMixed ? Any(';', '\t') : Any(',', ';', '\t');
        return string.Join(Any("\n", "\r\n"), rows.Select(row => string.Join(
            separator, row.Select(cell => cell.Contains(separator, StringComparison.Ordinal) ? $"\"{cell}\"" : cell))));
    }

    [GeneratedRegex(@"(?<=service: )[\d.]+[sh]")]
    private static partial Regex Seconds();

    [GeneratedRegex(@"^\d+\.(\d{2}|\d{5})$")]
    private static partial Regex DecimalPoint();

    [GeneratedRegex(@"--column ([\w.]+)='?([^']+:decimal-comma)'? reads it as")]
    private static partial Regex OfferOfDecimalComma();

    private sealed record Item(double Lat, double Lon, double Kg, int Minutes, TimeOnly From, TimeOnly To);

    /// <summary>The columns without a meaning differ from table to table.</summary>
    [GeneratedRegex(@", notes: \[.*\](?= }$)", RegexOptions.Multiline)]
    private static partial Regex Notes();
}
