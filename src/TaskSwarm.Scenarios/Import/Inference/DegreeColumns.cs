namespace TaskSwarm.Scenarios.Import.Inference;

/// <summary>Finds the latitude and the longitude among columns whose titles say nothing.</summary>
internal sealed class DegreeColumns(TableReading table, IEnumerable<int> candidates)
{
    /// <summary>Degrees within which the places of one day lie, and those of one town.</summary>
    private const double Country = 20, Town = 1;

    /// <summary>Prices and loads have fewer decimals.</summary>
    private const int Precise = 4;

    /// <summary>Two columns of smaller numbers are more likely sizes than places in the Gulf of Guinea.</summary>
    private const double Small = 5;

    private readonly Axis[] _axes =
        [.. candidates.Where(place => table.ContentOf(place).Unit is "" or "deg" || !table.Titles[place].HasUnit)
            .Select(place => AxisOf(table, place)).OfType<Axis>()];

    /// <summary>Null unless exactly one pair of columns fits.</summary>
    /// <param name="areRequired">Whether the table must have degrees, so that rounded ones are likely too.</param>
    public (int Lat, int Lon)? Find(bool areRequired)
    {
        TableReading first = table.TablesOfImport[0];
        if (first != table && Near(first, "lat") is [var lat] && Near(first, "lon") is [var lon] && lat != lon)
        {
            return (lat.Place, lon.Place);
        }

        Axis[] pair = Array.FindAll(_axes, axis => axis.Decimals >= Precise);
        if (pair.Length < 2 && areRequired && table.Rows.Count > 1)
        {
            pair = Array.FindAll(_axes, axis => axis is { Decimals: >= Precise } or { Decimals: > 1, Spread: < Town });
        }

        if (pair is not [var left, var right] || pair.All(axis => Math.Abs(axis.Middle) < Small)
            || !pair.Any(axis => axis.MayBeLatitude))
        {
            return null;
        }

        bool isLatFirst = left.MayBeLatitude
            && !(right.MayBeLatitude && PlaceInference.IsNorthward(table.Table.Names[right.Place]));
        return isLatFirst ? (left.Place, right.Place) : (right.Place, left.Place);
    }

    private static Axis? AxisOf(TableReading table, int place)
    {
        string[] cells = Array.ConvertAll(table.ContentOf(place).Texts, ForeignCell.Rewrite);
        double[] degrees = [.. cells.Select(PlaceCell.Degrees).OfType<double>().Where(x => x != 0).Order()];
        if (2 * degrees.Length <= cells.Length || degrees[^1] - degrees[0] > Country)
        {
            return null;
        }

        // Hardly anybody delivers beyond these latitudes, but India and America have such longitudes.
        bool mayBeLatitude = degrees[0] > -56 && degrees[^1] < 72 && !cells[0].AsSpan().ContainsAny("EOW");
        return new Axis(
            place, degrees[degrees.Length / 2], degrees[^1] - degrees[0], cells.Max(DecimalsOf), mayBeLatitude);
    }

    private static int DecimalsOf(string cell) => cell.Contains('°', StringComparison.Ordinal)
        ? Precise
        : cell.SkipWhile(c => c is not ('.' or ',')).Count(char.IsAsciiDigit);

    /// <summary>Vehicles start near their orders.</summary>
    private Axis[] Near(TableReading other, string key) =>
        other[key] is { } reader && AxisOf(other, reader.Place) is { } known
            ? Array.FindAll(_axes, axis => axis.Decimals > 0 && Math.Abs(axis.Middle - known.Middle) < Town)
            : [];

    private sealed record Axis(int Place, double Middle, double Spread, int Decimals, bool MayBeLatitude);
}
