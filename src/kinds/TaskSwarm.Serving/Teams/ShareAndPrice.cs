using System.Globalization;
using static System.FormattableString;

namespace TaskSwarm.Serving.Teams;

/// <summary>How many of some tasks are right, and the US dollars that each has cost, with 95% intervals. These say how
/// much the figures would vary with other tasks of the same sort.</summary>
internal sealed class ShareAndPrice(int right, IReadOnlyList<double> usd)
{
    private const double Z = 1.959964;

    public int Right => right;

    public double Share => (double)right / usd.Count;

    public double Price { get; } = usd.Sum() / usd.Count;

    /// <summary>Wilson's interval (JASA 22, 1927), which stays within 0 and 1.</summary>
    private (double Low, double High) ShareInterval
    {
        get
        {
            double count = usd.Count;
            double centre = (right + (Z * Z / 2)) / (count + (Z * Z));
            double half = Z * Math.Sqrt((right * (1 - Share)) + (Z * Z / 4)) / (count + (Z * Z));
            return (Math.Max(0, centre - half), Math.Min(1, centre + half));
        }
    }

    /// <summary>By the normal approximation.</summary>
    private (double Low, double High) PriceInterval
    {
        get
        {
            double variance = usd.Sum(each => (each - Price) * (each - Price)) / Math.Max(1, usd.Count - 1);
            double half = Z * Math.Sqrt(variance / usd.Count);
            return (Math.Max(0, Price - half), Price + half);
        }
    }

    /// <summary>An amount with three significant digits, and without an exponent.</summary>
    public static string Dollars(double amount)
    {
        double rounded = double.Parse(Invariant($"{amount:G3}"), CultureInfo.InvariantCulture);
        return Invariant($"{rounded:0.############}");
    }

    /// <summary>Its metrics, by the ends of their names.</summary>
    public IEnumerable<(string Name, double Value)> Figures(bool hasPrices)
    {
        yield return ("correct.share", Share);
        yield return ("correct.low.share", ShareInterval.Low);
        yield return ("correct.high.share", ShareInterval.High);
        if (hasPrices)
        {
            yield return ("cost.per.task.usd", Price);
            yield return ("cost.low.usd", PriceInterval.Low);
            yield return ("cost.high.usd", PriceInterval.High);
        }
    }

    public string Text(bool hasPrices)
    {
        (double low, double high) = ShareInterval;
        string share = Invariant($"{100 * Share:0.0} % ({100 * low:0.0} to {100 * high:0.0})");
        return hasPrices
            ? $"{share} at {Dollars(Price)} USD ({Dollars(PriceInterval.Low)} to {Dollars(PriceInterval.High)})"
            : share;
    }
}
