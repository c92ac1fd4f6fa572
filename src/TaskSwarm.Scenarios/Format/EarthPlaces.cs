using System.Globalization;
using TaskSwarm.Kernel.World;
using static System.FormattableString;

namespace TaskSwarm.Scenarios.Format;

/// <summary>
/// Places in degrees: each <c>{ lat: 48.15, lon: 11.55 }</c> of a scenario becomes a list of metres east and north of
/// the scenario's <c>origin</c>. If it has none, the middle of its places is written there, so that a run keeps its map
/// when it is resumed or a fork adds places.
/// </summary>
internal static class EarthPlaces
{
    /// <summary>The field with the place that has the coordinates (0, 0).</summary>
    public const string OriginKey = "origin";

    private const double Edge = 20_000_000;
    private const string BackgroundKey = "background";

    private static readonly string[] Latitude = ["lat", "latitude"];
    private static readonly string[] Longitude = ["lon", "lng", "long", "longitude"];
    private static readonly string[] Altitude = ["alt", "altitude"];

    /// <summary>The same scenario in metres, and its projection: null for a scenario without degrees.</summary>
    public static MapNode ToMetres(MapNode root, Problems problems, out MapProjection? projection)
    {
        projection = null;
        var places = new List<Located<GeoPoint>>();
        foreach (MapEntry entry in root.Entries.Where(entry => entry.Key != OriginKey))
        {
            // The corners of the background image must not move the origin, and with it every distance.
            Collect(entry.Value, NodePath.Root.Field(entry.Key), entry.Key == BackgroundKey ? [] : places, problems);
        }

        HashSet<GeoPoint> remote = [.. StrayPlaces.Find(places, problems)];
        GeoPoint[] usual = [.. places.Select(place => place.Value).Except(remote)];
        GeoPoint? origin = null;
        if (root.Find(OriginKey)?.Value is { } written)
        {
            origin = PointOf(written) ?? Refuse(written, NodePath.Root.Field(OriginKey), problems);
        }
        else if (usual.Length > 0)
        {
            origin = MiddleOf(usual);
        }

        if (origin is not { } zero)
        {
            return root;
        }

        MapProjection map = ProjectionOf(root) ?? new MapProjection(zero);
        projection = map;
        IEnumerable<MapEntry> entries = root.Entries.Select(entry => entry.Key == OriginKey
            ? entry
            : entry with { Value = entry.Value.Rewrite(node => Convert(node, map, remote)) });
        return WithOrigin(new MapNode(root.Place, [.. entries]), map);
    }

    /// <summary>The projection about a scenario's origin; null if it has no valid one.</summary>
    public static MapProjection? ProjectionOf(MapNode root) =>
        root.Find(OriginKey)?.Value is MapNode origin && PointOf(origin) is { } zero
            ? new MapProjection(zero)
            {
                Altitude = Value(origin, Altitude) is { } written
                    && Shape.Measure("m").TryRead(written, NodePath.Root, new Problems(), out double metres)
                        ? metres
                        : null,
            }
            : null;

    /// <summary>The same scenario with the origin of a projection, unless it has one.</summary>
    public static MapNode WithOrigin(MapNode root, MapProjection map) =>
        root.Find(OriginKey) is null ? new MapNode(root.Place, [.. root.Entries, EntryOf(map, root.Place)]) : root;

    private static void Collect(SourceNode node, NodePath path, List<Located<GeoPoint>> places, Problems problems)
    {
        if (node is not MapNode map || !IsPlace(map))
        {
            foreach ((SourceNode child, NodePath inner) in node.Children(path))
            {
                Collect(child, inner, places, problems);
            }
        }
        else if ((PointOf(map) ?? Refuse(map, path, problems)) is { } place)
        {
            places.Add(new(place, map.Place, path.ToString()));
        }
    }

    private static ListNode? Convert(SourceNode node, MapProjection projection, HashSet<GeoPoint> remote)
    {
        if (node is not MapNode map || !IsPlace(map) || PointOf(map) is not { } place)
        {
            return null;
        }

        // A quarter of the globe away the plane ends. One such row has its warning, and must not refuse the others.
        Vec3 at = projection.ToPlane(place);
        at = at.Length <= Edge || !remote.Contains(place) ? at : new Vec3(Edge / 2, 0, 0);
        SourceNode[] metres = [Metres(map.Place, at.X), Metres(map.Place, at.Y)];
        return new ListNode(map.Place, Value(map, Altitude) is { } height ? [.. metres, height] : metres);
    }

    private static ScalarNode Metres(SourcePlace place, double metres) => new(
        place, metres.ToString("0.###'m'", CultureInfo.InvariantCulture), isQuoted: true);

    private static bool IsPlace(MapNode map) => Value(map, Latitude) is not null && Value(map, Longitude) is not null
        && map.Entries.Count == (Value(map, Altitude) is null ? 2 : 3);

    private static GeoPoint? PointOf(SourceNode node) =>
        node is MapNode map && IsPlace(map)
        && Value(map, Latitude) is ScalarNode { Kind: ScalarKind.Number } latitude && Math.Abs(latitude.Number) <= 85
        && Value(map, Longitude) is ScalarNode { Kind: ScalarKind.Number } longitude
        && Math.Abs(longitude.Number) <= 180
            ? new GeoPoint(latitude.Number, longitude.Number)
            : null;

    private static SourceNode? Value(MapNode map, string[] names) =>
        names.Select(name => map.Find(name)?.Value).FirstOrDefault(value => value is not null);

    private static GeoPoint? Refuse(SourceNode node, NodePath path, Problems problems)
    {
        problems.Add(
            node.Place, path.ToString(), node.ToJson()?.ToJsonString() ?? "nothing",
            "a place in degrees, such as { lat: 48.15, lon: 11.55 }, between 85 degrees south and north",
            node is MapNode map && Value(map, Latitude) is ScalarNode { Kind: ScalarKind.Number } latitude
                && Math.Abs(latitude.Number) is > 85 and <= 180 ? "are latitude and longitude swapped?" : null);
        return null;
    }

    private static GeoPoint MiddleOf(GeoPoint[] places)
    {
        static double Middle(IEnumerable<double> degrees) =>
            Math.Round(Math.IEEERemainder((degrees.Min() + degrees.Max()) / 2, 360), 2);

        // Places on both sides of the 180th meridian lie together if longitudes are counted from 0 to 360.
        double[] signed = [.. places.Select(p => p.Longitude)];
        double[] east = [.. signed.Select(x => x < 0 ? x + 360 : x)];
        bool isAcross = signed.Max() - signed.Min() > 180 && east.Max() - east.Min() < 180;
        return new GeoPoint(Middle(places.Select(p => p.Latitude)), Middle(isAcross ? east : signed));
    }

    private static MapEntry EntryOf(MapProjection map, SourcePlace place)
    {
        MapEntry Number(string key, double value) => new(
            key, place, new ScalarNode(place, Invariant($"{value:0.#######}"), isQuoted: false));
        MapEntry[] degrees = [Number(Latitude[0], map.Origin.Latitude), Number(Longitude[0], map.Origin.Longitude)];
        return new MapEntry(OriginKey, place, new MapNode(
            place, map.Altitude is { } metres ? [.. degrees, Number(Altitude[0], metres)] : degrees));
    }
}
