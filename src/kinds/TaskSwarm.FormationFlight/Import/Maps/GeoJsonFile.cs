namespace TaskSwarm.FormationFlight.Import.Maps;

/// <summary>Reads the points, lines and polygons of GeoJSON (RFC 7946).</summary>
internal static class GeoJsonFile
{
    private static readonly string[] LabelKeys = ["type", "role", "kind", "category", "restriction"];

    public static FlightMap Read(FlightFile file, JsonPart root, MapSite site)
    {
        MapFeature[] features = [.. FeaturesOf(root, root["properties"]).Where(feature => feature.Places.Count > 0)];
        return features.Length > 0
            ? MapFeature.ToMap(file, site, features, OriginOf(root))
            : throw root["features"].Error("a feature with a line, a polygon or a point");
    }

    /// <summary>The origin of an exported run, with the ground's altitude; null in files of other programs.</summary>
    public static GeoPlace? OriginOf(JsonPart root) =>
        root["origin"].IsList ? PlaceOf(root["origin"]) : null;

    /// <summary>A position: longitude, latitude and perhaps altitude. The standard counts that from the ellipsoid, but
    /// programs for drones often from the ground.</summary>
    public static GeoPlace PlaceOf(JsonPart position) =>
        position[0].Optional is >= -180 and <= 180 and { } longitude
        && position[1].Optional is >= -GeoPlace.MostLatitude and <= GeoPlace.MostLatitude and { } latitude
            ? new GeoPlace(
                new GeoPoint(latitude, longitude),
                position[2].Exists ? position[2].Number(-GeoPlace.MostHeight, GeoPlace.MostHeight) : double.NaN,
                HeightDatum.Either)
            : throw position.Error("[longitude, latitude] in degrees", "save the layer in WGS 84 (EPSG:4326)");

    private static IEnumerable<MapFeature> FeaturesOf(JsonPart part, JsonPart properties)
    {
        JsonPart coordinates = part["coordinates"];
        return part["type"].Text switch
        {
            "FeatureCollection" => part["features"].Items.SelectMany(f => FeaturesOf(f, f["properties"])),
            "Feature" => part["geometry"].Exists ? FeaturesOf(part["geometry"], properties) : [],
            "GeometryCollection" => part["geometries"].Items.SelectMany(inner => FeaturesOf(inner, properties)),
            "Point" => [Feature(FeatureForm.Point, [coordinates])],
            "MultiPoint" => [Feature(FeatureForm.Point, coordinates.Items)],
            "LineString" => [Feature(FeatureForm.Line, coordinates.Items)],
            "MultiLineString" => coordinates.Items.Select(line => Feature(FeatureForm.Line, line.Items)),
            "Polygon" => Rings(coordinates),
            "MultiPolygon" => coordinates.Items.SelectMany(Rings),
            _ => throw part["type"].Error("a type of GeoJSON, such as FeatureCollection or Polygon"),
        };

        IEnumerable<MapFeature> Rings(JsonPart polygon) =>
            polygon.Items.Select((ring, i) => Feature(i == 0 ? FeatureForm.Outline : FeatureForm.Hole, ring.Items));

        MapFeature Feature(FeatureForm form, IEnumerable<JsonPart> positions) =>
            new(properties["name"].Or(properties["Name"]).Text ?? "", form, [.. positions.Select(PlaceOf)])
            {
                Labels = properties["inclusion"].Truth is { } isInside
                    ? isInside ? "inclusion" : "exclusion"
                    : string.Join(' ', LabelKeys.Select(key => properties[key].Text)),
                Ceiling = MapFeature.CeilingKeys.Select(key => properties[key].Optional).FirstOrDefault(h => h > 0),
            };
    }
}
