using System.Text;
using System.Text.RegularExpressions;
using TaskSwarm.Scenarios.Import;
using static System.FormattableString;

namespace TaskSwarm.Logistics.Travel;

/// <summary>Reads travel matrices from JSON: a response of OSRM's table service, a VROOM problem, or a bare list of
/// rows.</summary>
internal sealed partial class JsonMatrixReader
{
    /// <summary>How many metres below zero a distance may be and count as zero. OSRM gives such values for two places
    /// on the same road segment.</summary>
    private const float Slack = 50;

    private readonly List<float[][]> _matrices = [];

    /// <summary>Reads a whole text.</summary>
    /// <exception cref="InvalidDataException">A matrix is damaged.</exception>
    /// <exception cref="InputException">The text is not JSON.</exception>
    public JsonMatrixReader(MatrixTextReader text, string file)
    {
        var rest = new StringBuilder();
        while (text.Through(']') is { Length: > 0 } piece && rest.Length < MatrixTextReader.MaxBytes)
        {
            string part = Encoding.UTF8.GetString(piece);
            if (Opening().Match(part) is { Success: true } opening)
            {
                rest.Append(part, 0, opening.Index).Append(Invariant($"{{\"number\":{_matrices.Count}}}"));
                rest.Append('\n', part.AsSpan(opening.Index).Count('\n'));
                _matrices.Add(Rows(text, piece, rest, opening.Groups[1].Value == "distances" ? Slack : 1));
            }
            else
            {
                rest.Append(part);
            }
        }

        Text = rest.ToString();
        Root = JsonInstance.Read(file, Text);
    }

    /// <summary>The text of <see cref="Root"/>.</summary>
    public string Text { get; }

    /// <summary>The JSON document, with each matrix replaced by a placeholder <c>{"number":n}</c>.</summary>
    public JsonPart Root { get; }

    public bool HasAny => _matrices.Count > 0;

    /// <summary>The matrices by profile, with the coordinates of their rows.</summary>
    /// <exception cref="InvalidDataException">There is no matrix, or rows and columns are different places.</exception>
    /// <exception cref="InputException">A field has the wrong type.</exception>
    public MatrixFile ToFile()
    {
        IEnumerable<TravelMatrix?> found = MatrixOf("", Root) is { } only ? [only]
            : Root["matrices"].Or(Root).Members.Select(profile => MatrixOf(profile.Key, profile.Value));
        TravelMatrix[] profiles = [.. found.OfType<TravelMatrix>()];
        if (profiles.Length == 0)
        {
            throw new InvalidDataException(Root["message"].Text is { } message
                ? $"the error {InstanceText.Quoted(message)} of a server"
                : "JSON without \"durations\"");
        }

        RoadPoint[] sources = PointsOf(Root["sources"]);
        RoadPoint[] destinations = PointsOf(Root["destinations"]);
        return destinations.Length > 0 && !sources.Select(s => s.At).SequenceEqual(destinations.Select(d => d.At))
            ? throw new InvalidDataException("other destinations than sources")
            : new MatrixFile(profiles) { Points = sources };
    }

    private TravelMatrix? MatrixOf(string profile, JsonPart map)
    {
        float[][]? Marked(JsonPart mark) => _matrices.ElementAtOrDefault((int)(mark["number"].Optional ?? -1));
        float[][]? durations = Marked(map["durations"].Or(map["matrix"]).Or(map));
        float[][]? distances = Marked(map["distances"]);
        return (durations ?? distances) is null ? null : new TravelMatrix(profile, durations, distances);
    }

    private static RoadPoint[] PointsOf(JsonPart waypoints) =>
    [
        .. waypoints.Items.Where(point => point.IsObject).Select(point => new RoadPoint(
            GeoJson.PointOf(point["location"]), point["distance"].Or(point["snapped_distance"]).Optional ?? 0)),
    ];

    /// <summary>Reads a matrix, and appends its line breaks to <paramref name="rest"/>, so that line numbers in JSON
    /// errors stay correct.</summary>
    private static float[][] Rows(MatrixTextReader text, ReadOnlySpan<byte> piece, StringBuilder rest, float slack)
    {
        List<float[]> rows = [];
        while (piece.TrimStart(", \t\r\n"u8) is not [(byte)']'])
        {
            int open = piece.LastIndexOf((byte)'[');
            if (open < 0 || piece[^1] != ']' || rows.Count == MatrixTextReader.MaxPlaces)
            {
                throw new InvalidDataException(Invariant($"a matrix that breaks off in row {rows.Count + 1}"));
            }

            rows.Add(MatrixTextReader.Numbers(piece[(open + 1)..^1], (byte)',', rows.Count + 1, slack));
            piece = text.Through(']');
            rest.Append('\n', piece.Count((byte)'\n'));
        }

        return MatrixTextReader.Square(rows);
    }

    [GeneratedRegex("""(?<=(?:\A|"(durations|distances|matrix|costs)"\s*:)\s*)\[\s*\[""")]
    private static partial Regex Opening();
}
