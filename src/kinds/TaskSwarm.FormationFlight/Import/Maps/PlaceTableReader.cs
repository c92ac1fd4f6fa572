using System.Text.Json.Nodes;
using TaskSwarm.Kernel.World;
using TaskSwarm.Scenarios.Import;

namespace TaskSwarm.FormationFlight.Import.Maps;

/// <summary>Reads a table with a place in each row, in metres or degrees.</summary>
internal static class PlaceTableReader
{
    public static readonly string[] Latitudes = ["lat", "latitude", "lat_deg", "latitude_deg"];
    public static readonly string[] Longitudes = ["lon", "lng", "long", "longitude", "lon_deg", "longitude_deg"];

    private static readonly TableLayout Layout = new(
        "places",
        [
            new("x", CellForm.Metres, InMetres("x", "east", "ahead", "forward", "dx")),
            new("y", CellForm.Metres, InMetres("y", "north", "left", "dy")),
            new("z", CellForm.Metres, InMetres("z", "up", "height", "agl", "dz")),
            new("lat", CellForm.Degrees, Latitudes),
            new("lon", CellForm.Degrees, Longitudes),
            new("alt", CellForm.Metres, InMetres("alt", "altitude")),
            new("amsl", CellForm.Metres, InMetres("amsl", "alt_amsl", "msl", "elevation", "ele")),
            new("name", CellForm.Text, "name", "id", "drone", "slot", "pad", "label"),
        ],
        values => values)
    {
        Unnamed = ["x", "y", "z"],
    };

    /// <summary>Whether a row is the header of a table of places: all its names are known, and one of them is a height.
    /// </summary>
    public static bool IsHeader(IReadOnlyList<string> names)
    {
        string?[] keys = [.. names.Where(name => TableColumn.Fold(name).Length > 0)
            .Select(name => Layout.ColumnOf(TableColumn.Fold(name))?.Key)];
        return !keys.Contains(null) && keys.Any(key => key is "z" or "alt" or "amsl");
    }

    public static FlightMap Read(FlightImportFile file, MapCoordinateConverter site)
    {
        (int Line, JsonObject Values)[] rows = file.Table(Layout);
        List<JsonObject> records = [.. rows.Select(row => row.Values)];
        bool isInDegrees = records.Count > 0 && records[0]["lat"] is not null;
        (string east, string north) = isInDegrees ? ("lon", "lat") : ("x", "y");
        int lacking = records.Count == 0 ? 0 : records.FindIndex(record => record[east] is null
            || record[north] is null || (isInDegrees && Math.Abs(Number(record, north)) > GeoPlace.MaxLatitude));
        if (lacking >= 0)
        {
            throw file.Error(
                rows.ElementAtOrDefault(lacking).Line, "row", "no place",
                "x and y in metres, or lat (within 85) and lon in degrees",
                "name the columns x, y, z or lat, lon, alt");
        }

        Vec3[] places = isInDegrees ? FromDegrees(records, site) : FromMetres(file, records);
        return new FlightMap
        {
            IsInMetres = !isInDegrees,
            Points = [.. places.Select((at, i) => new MapPoint(records[i]["name"]?.GetValue<string>() ?? "", at))],
        };
    }

    private static Vec3[] FromDegrees(IReadOnlyList<JsonObject> records, MapCoordinateConverter site)
    {
        static HeightDatum DatumOf(JsonObject record)
        {
            if (record["z"] is not null)
            {
                return HeightDatum.Ground;
            }

            return record["alt"] is not null ? HeightDatum.Either : HeightDatum.SeaLevel;
        }

        GeoPlace[] places =
        [
            .. records.Select(record => new GeoPlace(
                new GeoPoint(Number(record, "lat"), Number(record, "lon")), Number(record, "z", "alt", "amsl"),
                DatumOf(record))),
        ];
        site.Anchor(null, places);
        return [.. places.Select(site.ToMetres)];
    }

    private static Vec3[] FromMetres(FlightImportFile file, IReadOnlyList<JsonObject> records)
    {
        Vec3[] places = [.. records.Select(r => new Vec3(Number(r, "x"), Number(r, "y"), Number(r, "z", "alt")))];
        Vec3[] level = [.. places.Select(place => place with { Z = 0 })];
        return level[0].Length > 5 && level.Max(level[0].DistanceTo) is > 0 and < 0.05
            ? throw file.Error(
                0, "columns", "places within 5 cm of each other, which look like degrees", "metres",
                "for degrees name the columns lat and lon")
            : places;
    }

    /// <summary>The number in the first of the given columns that has a value; NaN if none has.</summary>
    private static double Number(JsonObject record, params string[] keys) =>
        keys.Select(key => record[key]).FirstOrDefault(value => value is not null)?.GetValue<double>() ?? double.NaN;

    private static string[] InMetres(params string[] names) =>
        [.. names.SelectMany(name => new[] { name, name + "_m" })];
}
