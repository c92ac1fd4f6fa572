using System.Globalization;
using TaskSwarm.FormationFlight.Control;
using TaskSwarm.FormationFlight.Import.Maps;
using TaskSwarm.Kernel.World;
using TaskSwarm.Scenarios.Import;

namespace TaskSwarm.FormationFlight.Import.Shows;

/// <summary>Reads GeoJSON as <c>export</c> writes it: a line for each drone, with a time and a light for each position.
/// The lines of targets are left out.</summary>
internal static class TimedGeoJsonReader
{
    private const string TimesKey = "times_s";

    public static bool AreIn(FlightImportFile file) =>
        !file.IsZip && file.Initial == '{' && file.Text.Contains(TimesKey, StringComparison.Ordinal)
        && file.Json["features"][0]["properties"][TimesKey].Exists;

    public static IReadOnlyList<TimedPath> Read(FlightImportFile file, MapCoordinateConverter site)
    {
        JsonPart root = file.Json;
        IEnumerable<JsonPart> drones = root["features"].Items.Where(line => !line["properties"]["target"].Exists);
        (JsonPart Properties, GeoPlace[] Places)[] lines = [.. drones.Select(
            line => (line["properties"], line["geometry"]["coordinates"].Items.Select(GeoJsonFile.PlaceOf).ToArray()))];
        GeoPlace? origin = GeoJsonFile.OriginOf(root);
        double ground = origin?.Height is double known and not double.NaN ? known : 0;

        // The heights of an export count from the altitude of its origin, or else from the ground.
        GeoPlace InDatum(GeoPlace place) => place.Height switch
        {
            double.NaN => new GeoPlace(place.Point, 0),
            _ when origin is null => place,
            var height => new GeoPlace(place.Point, height - ground),
        };

        site.Anchor(origin, [.. lines.SelectMany(line => line.Places).Select(InDatum)]);
        return lines.Length > 0
            ? [.. lines.Select(line => PathOf(line.Properties, [.. line.Places.Select(ToMetres)]))]
            : throw root["features"].Error($"a line for each drone, with {TimesKey} among its properties");

        Vec3 ToMetres(GeoPlace place) => site.ToMetres(InDatum(place));
    }

    private static TimedPath PathOf(JsonPart properties, Vec3[] places)
    {
        double[] times = [.. properties[TimesKey].Items.Select(time => time.Number(0, 1e6))];
        int[] lights = [.. properties["lights"].Items.Select(LightOf)];
        return times.Length > 0 && times.Length == places.Length
            && times.Zip(times.Skip(1)).All(t => t.First < t.Second)
            ? new TimedPath(
                properties["name"].Text ?? "",
                [.. places.Select((place, i) => new PathPoint(times[i], place, lights.ElementAtOrDefault(i)))])
            : throw properties[TimesKey].Error(
                "rising seconds, one for each position", "a path without times belongs in the waypoints of a leg");
    }

    private static int LightOf(JsonPart colour) => colour.Text is ['#', .. { Length: 6 } digits]
        && int.TryParse(digits, NumberStyles.AllowHexSpecifier, CultureInfo.InvariantCulture, out int rgb)
            ? rgb
            : throw colour.Error("a colour such as #ffcc00");
}
