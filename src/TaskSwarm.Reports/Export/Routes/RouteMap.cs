using System.Globalization;
using System.Text;
using System.Text.Json;
using System.Xml;
using System.Xml.Linq;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.Reports.Export.Routes;

/// <summary>Writes route sheets for maps and navigation devices. Lines follow the streets, if a run has any.</summary>
internal static class RouteMap
{
    /// <summary>Without a byte order mark, at which some devices stop.</summary>
    private static readonly XmlWriterSettings Xml = new() { Indent = true, Encoding = new UTF8Encoding(false) };

    private static readonly XNamespace Gpx = "http://www.topografix.com/GPX/1/1";

    /// <summary>GeoJSON (RFC 7946): a line for each tour, and a point for each row of the table.</summary>
    public static void WriteGeoJson(RouteSheet sheet, Stream stream)
    {
        MapProjection map = sheet.Map!;
        ExportTable<RouteRow> table = RouteTable.Of(sheet);
        static double? LengthOf(DrivenTour tour) => RouteTable.Kilometres(tour.Stops.Sum(s => s.Metres));
        IEnumerable<object> lines = sheet.Routes.Tours.Where(t => t.Stops.Count > 1).Select(tour => Feature(
            "LineString", PathOf(tour).Select(at => PositionOf(map, at)),
            new { vehicle = tour.Vehicle, tour = tour.Tour, km = LengthOf(tour) }));
        IEnumerable<object> points =
            from row in RouteTable.RowsOf(sheet)
            where row is { Finding: null, Delay: null }
            select Feature("Point", PositionOf(map, row.Place), table.CellsOf(row, time => sheet.Clock.TextOf(time)));
        string type = "FeatureCollection";
        IEnumerable<object> features = lines.Concat(points);
        object all = sheet.Simulation.Scene().Credit is { } attribution
            ? new { type, attribution, features }
            : new { type, features };
        JsonSerializer.Serialize(stream, all, PlainJson.Indented);
    }

    /// <summary>GPX 1.1: a route and, on streets, a track per vehicle; a waypoint per undone order.</summary>
    public static void WriteGpx(RouteSheet sheet, Stream stream)
    {
        XElement Stop(RouteRow row) => Place(
            "rtept", RouteTable.OnEarth(sheet.Map!, row.Place), sheet.Clock.UniversalOf(row.Stop!.Arrived),
            row.Order?.Name ?? row.What, $"{row.What}, {sheet.Clock.TextOf(row.Stop.Arrived)}");

        XElement Segment(DrivenTour tour) => new(Gpx + "trkseg", PathOf(tour).Select(
            at => new XElement(Gpx + "trkpt", Degrees(RouteTable.OnEarth(sheet.Map!, at)))));

        string? credit = sheet.Simulation.Scene().Credit;
        using var xml = XmlWriter.Create(stream, Xml);
        new XStreamingElement(
            Gpx + "gpx", new XAttribute("version", "1.1"), new XAttribute("creator", "TaskSwarm"),
            credit is null ? null : new XElement(Gpx + "metadata", Text("desc", credit)),
            sheet.Undone.Select(undone => Place(
                "wpt", RouteTable.OnEarth(sheet.Map!, undone.Order.Delivery), null, undone.Order.Name, undone.Reason)),
            sheet.Vehicles.Select(tours => new XElement(
                Gpx + "rte", Text("name", tours.Key), RouteTable.StopsOf(tours).Select(Stop))),
            sheet.Vehicles.Where(_ => credit is not null).Select(
                tours => new XElement(Gpx + "trk", Text("name", tours.Key), tours.Select(Segment)))).Save(xml);
    }

    /// <summary>A feature of GeoJSON, with the type of its geometry.</summary>
    public static object Feature(string type, object coordinates, object properties) =>
        new { type = "Feature", geometry = new { type, coordinates }, properties };

    /// <summary>Longitude first, as in all formats of JSON for maps.</summary>
    public static double[] PositionOf(MapProjection map, Vec3 place)
    {
        GeoPoint point = RouteTable.OnEarth(map, place);
        return [point.Longitude, point.Latitude];
    }

    private static IEnumerable<Vec3> PathOf(DrivenTour tour) => tour.Stops.SelectMany(s => s.Way.Append(s.Place));

    private static XAttribute[] Degrees(GeoPoint at) =>
    [
        new XAttribute("lat", at.Latitude.ToString("0.#######", CultureInfo.InvariantCulture)),
        new XAttribute("lon", at.Longitude.ToString("0.#######", CultureInfo.InvariantCulture)),
    ];

    private static XElement Place(string element, GeoPoint at, DateTime? time, string name, string description) => new(
        Gpx + element, Degrees(at),
        time is null ? null : Text("time", $"{time:s}Z"), Text("name", name), Text("desc", description));

    /// <summary>An element with a text, without control characters, which XML cannot hold.</summary>
    private static XElement Text(string element, string text) =>
        new(Gpx + element, string.Concat(text.Where(c => !char.IsControl(c))));
}
