using System.Text.Json;

namespace TaskSwarm.Logistics.Runs;

/// <summary>The section <c>background</c>: what lies below the vehicles when a run is watched.</summary>
[Section("a background")]
internal sealed record BackgroundSection(
    [Field("a PNG, JPEG or WebP file of at most 1 MB, with north at the top")] Located<string>? Picture,
    [Field("location of the picture's lower left corner", Min = "-20000km", Max = "20000km", Dimensions = 2)]
    Vec3? SouthWest,
    [Field("location of the picture's upper right corner", Min = "-20000km", Max = "20000km", Dimensions = 2)]
    Vec3? NorthEast,
    [Field("a GeoJSON file, whose lines and polygons are drawn")] Located<string>? Lines) : ICheckedSection
{
    public void Check(SectionProblems problems)
    {
        if (Picture is null && Lines is null)
        {
            problems.Add(nameof(Picture), "neither a picture nor lines", "one of them, or both");
        }
        else if (Picture is not null && (SouthWest is null || NorthEast is null))
        {
            problems.Add(nameof(Picture), "a picture without its corners", "southWest and northEast beside it");
        }
        else if (SouthWest is Vec3 low && NorthEast is Vec3 high && (high.X <= low.X || high.Y <= low.Y))
        {
            problems.Add(nameof(NorthEast), "a corner that is not north and east of southWest", "one that is");
        }
    }
}

/// <summary>The files of a background, as they are drawn.</summary>
internal sealed record Background(ScenePicture? Picture, IReadOnlyList<IReadOnlyList<Vec3>> Lines)
{
    /// <summary>A report of 5 MB has room for the pictures of two runs.</summary>
    private const int MostPictureBytes = 1 << 20;

    /// <summary>Reads the files, and reports what is wrong with them to the scenario.</summary>
    public static Background Read(ScenarioReading scenario, BackgroundSection? section) => new(
        section is { Picture: { } picture, SouthWest: Vec3 low, NorthEast: Vec3 high }
        && ReadPicture(scenario, picture) is { } file
            ? new ScenePicture(file, low, high)
            : null,
        section?.Lines is { } lines ? ReadLines(scenario, lines) : []);

    private static byte[]? ReadPicture(ScenarioReading scenario, Located<string> path)
    {
        try
        {
            byte[] file = scenario.ReadBytes(
                path.Value,
                at => InstanceFile.ReadBytes(at, out Problem? error, MostPictureBytes)
                    ?? throw new InvalidDataException(error!.Found));
            return file is [0x89, 0x50, 0x4E, 0x47, ..] or [0xFF, 0xD8, 0xFF, ..]
                or [0x52, 0x49, 0x46, 0x46, _, _, _, _, 0x57, 0x45, 0x42, 0x50, ..]
                ? file
                : throw new InvalidDataException("a file of another format");
        }
        catch (InvalidDataException e)
        {
            scenario.Problem(path.Problem(
                $"\"{path.Value}\": {e.Message}",
                "a PNG, JPEG or WebP file of at most 1 MB, named from the scenario's folder"));
            return null;
        }
    }

    private static List<IReadOnlyList<Vec3>> ReadLines(ScenarioReading scenario, Located<string> path)
    {
        var lines = new List<IReadOnlyList<Vec3>>();
        if (scenario.Map is not { } map)
        {
            scenario.Problem(path.Problem(
                "GeoJSON in a scenario without degrees", "places in degrees, or an origin",
                "origin: { lat: 48.14, lon: 11.58 } says where on the Earth [0m, 0m] is"));
            return lines;
        }

        try
        {
            using var json = JsonDocument.Parse(
                scenario.ReadText(path.Value, out Problem? error) ?? throw new InvalidDataException(error!.Found));
            Collect(json.RootElement, map, lines);
            return lines.Count > 0 ? lines : throw new InvalidDataException("no line or polygon");
        }
        catch (Exception e) when (e is InvalidDataException or JsonException)
        {
            string found = e is JsonException bad ? Invariant($"no JSON in line {bad.LineNumber + 1}") : e.Message;
            scenario.Problem(path.Problem(
                $"\"{path.Value}\": {found}",
                "GeoJSON with lines or polygons in degrees (WGS 84), named from the scenario's folder"));
            return [];
        }
    }

    /// <summary>Lines, and rings of polygons, are the arrays of positions at any depth (RFC 7946).</summary>
    private static void Collect(JsonElement node, MapProjection map, List<IReadOnlyList<Vec3>> lines)
    {
        if (node.ValueKind == JsonValueKind.Object
            && !(node.TryGetProperty("type", out JsonElement type) && type.ToString() == "MultiPoint"))
        {
            foreach (JsonProperty part in node.EnumerateObject()
                .Where(p => p.Name is "features" or "geometry" or "geometries" or "coordinates"))
            {
                Collect(part.Value, map, lines);
            }
        }
        else if (node.ValueKind == JsonValueKind.Array && node.GetArrayLength() > 1 && IsPosition(node[0]))
        {
            lines.Add([.. node.EnumerateArray().Select(position => map.ToPlane(PointOf(position)))]);
        }
        else if (node.ValueKind == JsonValueKind.Array)
        {
            foreach (JsonElement part in node.EnumerateArray())
            {
                Collect(part, map, lines);
            }
        }
    }

    private static bool IsPosition(JsonElement node) => node.ValueKind == JsonValueKind.Array
        && node.GetArrayLength() > 1 && node[0].ValueKind == JsonValueKind.Number
        && node[1].ValueKind == JsonValueKind.Number;

    private static GeoPoint PointOf(JsonElement position) =>
        IsPosition(position) && position[0].TryGetDouble(out double east) && position[1].TryGetDouble(out double north)
        && Math.Abs(east) <= 180 && Math.Abs(north) <= 90
            ? new GeoPoint(north, east)
            : throw new InvalidDataException("a position that is no longitude and latitude");
}
