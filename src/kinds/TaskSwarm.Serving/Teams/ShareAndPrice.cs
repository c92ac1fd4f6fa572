using System.Globalization;
using TaskSwarm.Kernel.Metrics;
using static System.FormattableString;

namespace TaskSwarm.Serving.Teams;

/// <summary>How many of some tasks are right, and the US dollars that each has cost, with 95% intervals. These say how
/// much the figures would vary with other tasks of the same sort.</summary>
internal sealed class ShareAndPrice(IReadOnlyList<Prospect> tasks)
{
    private const double Z = 1.959964;

    public int Tasks => tasks.Count;

    public double Share { get; } = tasks.Sum(task => task.Chance) / tasks.Count;

    public double Price { get; } = tasks.Sum(task => task.Usd) / tasks.Count;

    private IEnumerable<double> Scores => tasks.Select(task => task.Chance);

    /// <summary>Wilson's interval (JASA 22, 1927), which stays within 0 and 1.</summary>
    private (double Low, double High) ShareInterval
    {
        get
        {
            double count = tasks.Count;
            double right = Share * count;
            double centre = (right + (Z * Z / 2)) / (count + (Z * Z));
            double half = Z * Math.Sqrt((right * (1 - Share)) + (Z * Z / 4)) / (count + (Z * Z));
            return (Math.Max(0, centre - half), Math.Min(1, centre + half));
        }
    }

    private (double Low, double High) PriceInterval
    {
        get
        {
            double half = MarginOf([.. tasks.Select(task => task.Usd)]);
            return (Math.Max(0, Price - half), Price + half);
        }
    }

    /// <summary>An amount with three significant digits, and without an exponent.</summary>
    public static string Dollars(double amount)
    {
        double rounded = double.Parse(Invariant($"{amount:G3}"), CultureInfo.InvariantCulture);
        return Invariant($"{rounded:0.############}");
    }

    /// <summary>Sets its metrics: those of a rival, or the team's own if that is null.</summary>
    public void Report(MetricSet metrics, string? rival, bool hasPrices)
    {
        void Set(MetricDefinition ofTeam, MetricDefinition ofRival, double value) =>
            metrics.Set(rival is null ? ofTeam : ofRival.Of(rival), value);

        Set(TeamMetrics.CorrectShare, TeamMetrics.RivalCorrectShare, Share);
        Set(TeamMetrics.CorrectLowShare, TeamMetrics.RivalCorrectLowShare, ShareInterval.Low);
        Set(TeamMetrics.CorrectHighShare, TeamMetrics.RivalCorrectHighShare, ShareInterval.High);
        if (hasPrices)
        {
            Set(TeamMetrics.CostPerTaskUsd, TeamMetrics.RivalCostPerTaskUsd, Price);
            Set(TeamMetrics.CostLowUsd, TeamMetrics.RivalCostLowUsd, PriceInterval.Low);
            Set(TeamMetrics.CostHighUsd, TeamMetrics.RivalCostHighUsd, PriceInterval.High);
        }
    }

    /// <summary>As <see cref="Text"/>, without intervals.</summary>
    public string Brief(bool hasPrices) =>
        Invariant($"{100 * Share:0.0} %") + (hasPrices ? $" at {Dollars(Price)} USD" : "");

    public string Text(bool hasPrices)
    {
        (double low, double high) = ShareInterval;
        string share = Invariant($"{100 * Share:0.0} % ({100 * low:0.0} to {100 * high:0.0})");
        return hasPrices
            ? $"{share} at {Dollars(Price)} USD ({Dollars(PriceInterval.Low)} to {Dollars(PriceInterval.High)})"
            : share;
    }

    /// <summary>How much higher its share is than another on the same tasks, and half the interval of that.</summary>
    public (double Lead, double Margin) LeadOver(ShareAndPrice other) =>
        (Share - other.Share, MarginOf([.. Scores.Zip(other.Scores, (own, theirs) => own - theirs)]));

    /// <summary>Half the interval of a mean, by the normal approximation.</summary>
    private static double MarginOf(double[] values)
    {
        double mean = values.Average();
        double variance = values.Sum(each => (each - mean) * (each - mean)) / Math.Max(1, values.Length - 1);
        return Z * Math.Sqrt(variance / values.Length);
    }
}
