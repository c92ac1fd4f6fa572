using System.Text;
using System.Text.Json;
using System.Xml;

namespace TaskSwarm.Reports.Export.Routes;

/// <summary>Writes route sheets for maps and navigation devices. Lines are straight from stop to stop.</summary>
internal static class RouteMap
{
    /// <summary>Without a byte order mark, at which some devices stop.</summary>
    private static readonly XmlWriterSettings Xml = new() { Indent = true, Encoding = new UTF8Encoding(false) };

    /// <summary>GeoJSON (RFC 7946): a line for each tour, and a point for each row of the table.</summary>
    public static void WriteGeoJson(RouteSheet sheet, Stream stream)
    {
        MapProjection map = sheet.Map!;
        ExportTable<RouteRow> table = RouteTable.Of(sheet.Routes.Dimensions, map);
        static double? LengthOf(DrivenTour tour) => RouteTable.Kilometres(tour.Stops.Sum(s => s.Metres));
        IEnumerable<object> lines = sheet.Routes.Tours.Where(t => t.Stops.Count > 1).Select(tour => Feature(
            "LineString", tour.Stops.Select(stop => PositionOf(map, stop.Place)),
            new { vehicle = tour.Vehicle, tour = tour.Tour, km = LengthOf(tour) }));
        IEnumerable<object> points = RouteTable.RowsOf(sheet).Where(row => row.Finding is null).Select(row => Feature(
            "Point", PositionOf(map, row.Place), table.CellsOf(row, time => sheet.Clock.TextOf(time))));
        JsonSerializer.Serialize(
            stream, new { type = "FeatureCollection", features = lines.Concat(points) }, PlainJson.Indented);
    }

    /// <summary>GPX 1.1: a route for each vehicle, and a waypoint for each order that was not done.</summary>
    public static void WriteGpx(RouteSheet sheet, Stream stream)
    {
        using var xml = XmlWriter.Create(stream, Xml);
        xml.WriteStartElement("gpx", "http://www.topografix.com/GPX/1/1");
        xml.WriteAttributeString("version", "1.1");
        xml.WriteAttributeString("creator", "TaskSwarm");
        foreach (UndoneOrder undone in sheet.Undone)
        {
            WritePlace(xml, "wpt", sheet.Map!, undone.Order.Delivery, null, undone.Order.Name, undone.Reason);
        }

        foreach (IGrouping<string, DrivenTour> vehicle in sheet.Vehicles)
        {
            xml.WriteStartElement("rte");
            WriteText(xml, "name", vehicle.Key);
            foreach (RouteRow row in RouteTable.StopsOf(vehicle))
            {
                RouteStop stop = row.Stop!;
                string time = sheet.Clock.TextOf(stop.Arrived);
                WritePlace(
                    xml, "rtept", sheet.Map!, stop.Place, sheet.Clock.UniversalOf(stop.Arrived),
                    stop.Order?.Name ?? row.What, $"{row.What}, {time}");
            }

            xml.WriteEndElement();
        }

        xml.WriteEndElement();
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

    private static void WritePlace(
        XmlWriter xml, string element, MapProjection map, Vec3 place, DateTime? time, string name, string description)
    {
        GeoPoint point = RouteTable.OnEarth(map, place);
        xml.WriteStartElement(element);
        xml.WriteAttributeString("lat", point.Latitude.ToString("0.#######", CultureInfo.InvariantCulture));
        xml.WriteAttributeString("lon", point.Longitude.ToString("0.#######", CultureInfo.InvariantCulture));
        if (time is DateTime universal)
        {
            WriteText(xml, "time", universal.ToString("yyyy-MM-dd'T'HH:mm:ss'Z'", CultureInfo.InvariantCulture));
        }

        WriteText(xml, "name", name);
        WriteText(xml, "desc", description);
        xml.WriteEndElement();
    }

    /// <summary>Writes an element with a text, without control characters, which XML cannot hold.</summary>
    private static void WriteText(XmlWriter xml, string element, string text) =>
        xml.WriteElementString(element, string.Concat(text.Where(c => !char.IsControl(c))));
}
