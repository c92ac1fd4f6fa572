using System.Net;
using System.Text;

namespace TaskSwarm.Reports.Export.Routes;

/// <summary>Writes route sheets as a document to print: a page for each vehicle, and one of the orders that were not
/// done.</summary>
internal static class RoutePages
{
    private const string Head = """
        <style>
        body { font: 10pt/1.35 system-ui, sans-serif; margin: 1.5em; }
        section { break-after: page; }
        section:last-child { break-after: auto; }
        table { border-collapse: collapse; width: 100%; }
        th, td { border-bottom: 1px solid #bbb; padding: .3em .6em .3em 0; text-align: left; vertical-align: top; }
        td.number, th.number { text-align: right; }
        td:nth-child(5) { white-space: nowrap; }
        tr { break-inside: avoid; }
        thead { display: table-header-group; }
        </style>
        </head>
        <body>

        """;

    /// <summary>Writes the document. It has no scripts, and needs no other files.</summary>
    public static void Write(RouteSheet sheet, Stream stream)
    {
        var text = new StringBuilder("<!DOCTYPE html>\n<html lang=\"en\">\n<head>\n<meta charset=\"utf-8\">\n");
        text.Append("<meta name=\"viewport\" content=\"width=device-width\">\n");
        text.Append(CultureInfo.InvariantCulture, $"<title>{Escape(sheet.Name)}: routes</title>\n").Append(Head);
        if (sheet.Findings.Count > 0)
        {
            text.Append("<section>\n<h1>Audit findings</h1>\n")
                .AppendJoin("", sheet.Findings.Select(finding => $"<p>{Escape(finding)}</p>\n")).Append("</section>\n");
        }

        foreach (IGrouping<string, DrivenTour> vehicle in sheet.Vehicles)
        {
            WriteVehicle(text, sheet, vehicle.Key, [.. RouteTable.StopsOf(vehicle)]);
        }

        if (sheet.Undone.Count > 0)
        {
            WriteTable(
                text, "Not done", Readable.Of(sheet.Undone.Count, "order"), [("Order", false), ("Reason", false)],
                sheet.Undone.Select(undone => new[] { (undone.Order.Name, false), (undone.Reason, false) }));
        }

        stream.Write(Encoding.UTF8.GetBytes(text.Append("</body>\n</html>\n").ToString()));
    }

    private static void WriteVehicle(StringBuilder text, RouteSheet sheet, string vehicle, RouteRow[] rows)
    {
        DateTime? day = sheet.Clock.DateOf(rows[0].Stop!.Arrived)?.Date;
        string date = day?.ToString(", yyyy-MM-dd", CultureInfo.InvariantCulture) ?? "";
        int served = rows.Count(r => r.IsServed);
        string way = Kilometres(rows[^1].Metres!.Value);
        (string, bool)[] heads =
        [
            ("", true), ("Arrival", false), ("Departure", false), ("What", false), ("Order", false), ("Window", false),
            .. sheet.Routes.Dimensions.Select(d => ("Load " + d, true)), ("km", true), ("Place", false),
        ];

        // Only a time on another day than that of the heading has its date.
        string Time(SimTime? time) => time is SimTime at ? sheet.Clock.TextOf(at, day) : "";
        (string, bool)[] CellsOf(RouteRow row)
        {
            RouteStop stop = row.Stop!;
            string window = stop.Opens is null && stop.Closes is null
                ? ""
                : $"{Time(stop.Opens)} – {Time(stop.Closes)}";
            string? address = stop.TakenFrom is null ? row.Address : $"{row.Address}: {PlaceOf(sheet, stop)}";
            string late = row.LateMinutes > 0 ? $", {Readable.Time(stop.Late.Seconds)} late" : "";
            return
            [
                ($"{row.Number}", true), (Time(row.Arrival), false),
                (Time(stop.Left), false), (row.What, false), (row.Order?.Name ?? "", false), (window + late, false),
                .. stop.Aboard.Select(amount => (Readable.Digits(amount), true)),
                (Kilometres(stop.Metres), true), (address ?? PlaceOf(sheet, stop), false),
            ];
        }

        string line = $"{sheet.Name}{date}: {Readable.Of(served, "stop")}, {way} km";
        WriteTable(text, vehicle, line, heads, rows.Select(CellsOf));
    }

    private static void WriteTable(
        StringBuilder text, string title, string line, (string, bool)[] heads, IEnumerable<(string, bool)[]> rows) =>
        text.Append(CultureInfo.InvariantCulture, $"<section>\n<h1>{Escape(title)}</h1>\n<p>{Escape(line)}</p>\n")
            .Append(CultureInfo.InvariantCulture, $"<table>\n<thead>\n{Row("th", heads)}</thead>\n<tbody>\n")
            .AppendJoin("", rows.Select(cells => Row("td", cells))).Append("</tbody>\n</table>\n</section>\n");

    private static string Row(string element, (string Text, bool IsNumber)[] cells) => "<tr>" + string.Concat(
        cells.Select(c => $"<{element}{(c.IsNumber ? " class=\"number\"" : "")}>{Escape(c.Text)}</{element}>"))
        + "</tr>\n";

    private static string PlaceOf(RouteSheet sheet, RouteStop stop) =>
        sheet.Map is { } map && RouteTable.OnEarth(map, stop.Place) is var point
            ? FormattableString.Invariant($"{point.Latitude:0.00000}, {point.Longitude:0.00000}")
            : FormattableString.Invariant($"{stop.Place.X:0}, {stop.Place.Y:0} m");

    private static string Kilometres(double metres) =>
        (metres / 1000).ToString("0.0", CultureInfo.InvariantCulture);

    private static string Escape(string text) => WebUtility.HtmlEncode(text);
}
