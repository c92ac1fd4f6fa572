using System.Text.Json;

namespace TaskSwarm.Logistics.Travel;

/// <summary>What a file of travel times has.</summary>
/// <param name="Profiles">Its matrices, all with the same rows.</param>
internal sealed record MatrixFile(TravelMatrix[] Profiles)
{
    /// <summary>What each row is called; empty if the file does not say.</summary>
    public string[] Names { get; init; } = [];

    /// <summary>Where each row is; empty if the file does not say.</summary>
    public RoadPoint[] Points { get; init; } = [];

    /// <summary>What 1 stands for in its travel times; null if it does not say.</summary>
    public double? Seconds { get; init; }

    /// <summary>What 1 stands for in its distances; null if it does not say.</summary>
    public double? Metres { get; init; }

    public IEnumerable<float[][]> Matrices =>
        Profiles.SelectMany(p => new[] { p.Durations, p.Distances }).OfType<float[][]>();

    /// <summary>Number of rows.</summary>
    public int Count => Matrices.First().Length;

    /// <summary>Reads JSON or CSV.</summary>
    /// <exception cref="InvalidDataException">The file has no matrix; the message says what it has.</exception>
    /// <exception cref="IOException">It cannot be read.</exception>
    public static MatrixFile Read(string path)
    {
        try
        {
            MatrixFile file = MatrixText.Read(
                path, text => text.IsJson ? new JsonMatrices(text).ToFile() : CsvMatrices.Read(text));
            int[] sizes =
                [.. file.Matrices.Select(m => m.Length), .. file.Points is [] ? [] : new[] { file.Points.Length }];
            return sizes.Distinct().Count() == 1 ? file : throw new InvalidDataException(
                sizes is [] ? "no row of numbers" : $"parts with {string.Join(" and ", sizes.Distinct())} places");
        }
        catch (Exception e) when (e is JsonException or InvalidOperationException or FormatException)
        {
            throw new InvalidDataException("JSON that is damaged or of another kind", e);
        }
    }
}

/// <summary>The ways of one kind of vehicle, from the place of a row to that of a column, in the file's
/// units.</summary>
/// <param name="Profile">What the file calls the kind; empty if it has only one.</param>
/// <param name="Durations">Travel times.</param>
/// <param name="Distances">Lengths.</param>
internal sealed record TravelMatrix(string Profile, float[][]? Durations, float[][]? Distances);

/// <summary>The point of a road to which a router has moved a place.</summary>
/// <param name="At">The point.</param>
/// <param name="Moved">How far the place is from it, metres.</param>
internal readonly record struct RoadPoint(GeoPoint At, double Moved);
