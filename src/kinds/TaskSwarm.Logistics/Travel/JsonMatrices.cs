using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;

namespace TaskSwarm.Logistics.Travel;

/// <summary>Reads the answer of OSRM's table service, the matrices of a problem for VROOM, and bare lists of
/// rows.</summary>
internal sealed partial class JsonMatrices
{
    private readonly List<float[][]> _matrices = [];

    /// <summary>Reads a whole text.</summary>
    /// <exception cref="InvalidDataException">A matrix is damaged.</exception>
    /// <exception cref="JsonException">The text is no JSON.</exception>
    public JsonMatrices(MatrixText text)
    {
        var rest = new StringBuilder();
        while (text.Through(']') is { Length: > 0 } piece && rest.Length < MatrixText.MostBytes)
        {
            string part = Encoding.UTF8.GetString(piece);
            if (Opening().Match(part) is { Success: true } opening)
            {
                rest.Append(part, 0, opening.Index).Append(Invariant($"{{\"number\":{_matrices.Count}}}"));
                _matrices.Add(Rows(text, piece));
            }
            else
            {
                rest.Append(part);
            }
        }

        Rest = JsonNode.Parse(rest.ToString(), documentOptions: new() { AllowDuplicateProperties = false });
    }

    /// <summary>The document, with a mark in place of each matrix.</summary>
    public JsonNode? Rest { get; }

    /// <summary>Whether the document has any matrix.</summary>
    public bool HasAny => _matrices.Count > 0;

    /// <summary>The matrices by profile, and where their rows are.</summary>
    /// <exception cref="InvalidDataException">There is none, or rows and columns are different places.</exception>
    /// <exception cref="InvalidOperationException">A field has another type.</exception>
    public MatrixFile ToFile()
    {
        JsonObject root = Rest as JsonObject ?? [];
        IEnumerable<TravelMatrix?> found = MatrixOf("", root) is { } only ? [only]
            : (root["matrices"] as JsonObject ?? root).Select(profile => MatrixOf(profile.Key, profile.Value));
        TravelMatrix[] profiles = [.. found.OfType<TravelMatrix>()];
        if (profiles.Length == 0)
        {
            throw new InvalidDataException(root["message"] is JsonValue message
                ? $"the error {InstanceText.Quoted(message.ToString())} of a server"
                : "JSON without \"durations\"");
        }

        RoadPoint[] sources = PointsOf(root["sources"]), destinations = PointsOf(root["destinations"]);
        return destinations.Length > 0 && !sources.Select(s => s.At).SequenceEqual(destinations.Select(d => d.At))
            ? throw new InvalidDataException("other destinations than sources")
            : new MatrixFile(profiles) { Points = sources };
    }

    private TravelMatrix? MatrixOf(string profile, JsonNode? node)
    {
        float[][]? Marked(JsonNode? mark) =>
            (int?)(mark as JsonObject)?["number"] is { } number ? _matrices.ElementAtOrDefault(number) : null;
        JsonObject map = node as JsonObject ?? [];
        (float[][]? durations, float[][]? distances) =
            (Marked(map["durations"] ?? map["matrix"] ?? map), Marked(map["distances"]));
        return (durations ?? distances) is null ? null : new TravelMatrix(profile, durations, distances);
    }

    private static RoadPoint[] PointsOf(JsonNode? waypoints) =>
    [
        .. (waypoints as JsonArray ?? []).OfType<JsonObject>().Select(point =>
            point["location"] is JsonArray and [{ } lon, { } lat, ..]
                ? new RoadPoint(
                    new GeoPoint((double)lat, (double)lon),
                    (double?)(point["distance"] ?? point["snapped_distance"]) ?? 0)
                : throw new InvalidDataException("a source without a location")),
    ];

    private static float[][] Rows(MatrixText text, ReadOnlySpan<byte> piece)
    {
        List<float[]> rows = [];
        for (; MatrixText.Trim(piece) is not [(byte)']']; piece = text.Through(']'))
        {
            int open = piece.LastIndexOf((byte)'[');
            if (open < 0 || piece[^1] != ']' || rows.Count == MatrixText.MostPlaces)
            {
                throw new InvalidDataException(Invariant($"a matrix that breaks off in row {rows.Count + 1}"));
            }

            rows.Add(MatrixText.Numbers(piece[(open + 1)..^1], (byte)',', rows.Count + 1));
        }

        return MatrixText.Square(rows);
    }

    [GeneratedRegex("""(?<=(?:\A|"(?:durations|distances|matrix|costs)"\s*:)\s*)\[\s*\[""")]
    private static partial Regex Opening();
}
