using System.Text.Json.Nodes;

namespace TaskSwarm.Logistics.Import;

/// <summary>The places of a problem for VROOM: coordinates, or rows of its matrices.</summary>
internal sealed class VroomPlaces
{
    /// <summary>Metres on a drawn map for a second of travel time.</summary>
    private const double DrawnSpeed = 10;

    /// <summary>Degrees by which rows with the same coordinates are kept apart: a centimetre.</summary>
    private const double Apart = 1e-7;

    private static readonly string[] Fields = ["location", "start", "end"];

    /// <param name="items">Its vehicles and tasks.</param>
    /// <param name="matrix">Its travel times; null if it has none.</param>
    public VroomPlaces(IEnumerable<JsonObject> items, float[][]? matrix)
    {
        if (matrix is null)
        {
            return;
        }

        ILookup<int, GeoPoint?> used = (from item in items
                                        from field in Fields
                                        where item[field + "_index"] is not null
                                        select (Row: (int)item[field + "_index"]!, At: PointOf(item[field])))
                        .ToLookup(u => u.Row, u => u.At);
        IsDrawn = used.Count == 0 || used.Any(row => row.All(at => at is null));
        HashSet<GeoPoint> taken = [];
        GeoPoint Own(int row)
        {
            GeoPoint at = used[row].Concat(used.First()).OfType<GeoPoint>().First();
            return taken.Add(at) ? at : at with { Latitude = at.Latitude + (Apart * row) };
        }

        Rows = IsDrawn ? Draw(matrix) : [.. Enumerable.Range(0, matrix.Length).Select(row => ToJson(Own(row)))];
    }

    /// <summary>The place of each row, all different; null without a matrix.</summary>
    public JsonNode[]? Rows { get; }

    /// <summary>Whether coordinates are missing, so that the places follow from the travel times.</summary>
    public bool IsDrawn { get; }

    /// <summary>The place in a field of a vehicle or task; null if it has none.</summary>
    public JsonNode? Of(JsonObject item, string field) => Rows is not null
        ? Rows.ElementAtOrDefault((int?)item[field + "_index"] ?? -1)?.DeepClone()
        : PointOf(item[field]) is { } at ? ToJson(at) : null;

    private static GeoPoint? PointOf(JsonNode? node) =>
        node is JsonArray and [{ } lon, { } lat] ? new GeoPoint((double)lat, (double)lon) : null;

    private static JsonObject ToJson(GeoPoint at) => new() { ["lat"] = at.Latitude, ["lon"] = at.Longitude };

    /// <summary>Places whose distances resemble the travel times: each axis runs between two rows that are far apart
    /// (FastMap; Faloutsos and Lin 1995). Re-auctions find neighbours by them, and pictures show them.</summary>
    private static JsonNode[] Draw(float[][] matrix)
    {
        IEnumerable<int> rows = Enumerable.Range(0, matrix.Length);
        double[] Axis(double[]? before)
        {
            double Squared(int a, int b)
            {
                double way = double.MinNumber((matrix[a][b] + matrix[b][a]) / 2, 86400) * DrawnSpeed;
                double shown = before is null ? 0 : before[a] - before[b];
                return Math.Max(0, (way * way) - (shown * shown));
            }

            int from = rows.MaxBy(row => Squared(0, row)), to = rows.MaxBy(row => Squared(from, row));
            double length = Math.Max(1, Math.Sqrt(Squared(from, to)));
            return [.. rows.Select(row => Math.Clamp(
                (Squared(from, row) + Squared(from, to) - Squared(to, row)) / (2 * length), -length, 2 * length))];
        }

        double[] east = Axis(null), north = Axis(east);
        return [.. rows.Select(row => new JsonArray(
            Invariant($"{Math.Round(east[row]) + (row % 1000 / 1e3):0.###}m"),
            Invariant($"{Math.Round(north[row]) + (row / 1000 / 1e3):0.###}m")))];
    }
}
