using MathNet.Numerics.Distributions;
using TaskSwarm.Experiments.Comparison;

namespace TaskSwarm.Experiments.Fleets;

/// <summary>An estimate with its 95% confidence interval, whose ends are NaN for fewer than two observations.</summary>
internal readonly record struct ConfidenceInterval(double Mean, double Low, double High);

/// <summary>The ratio of two sums over independent days, such as the orders on time over all orders.</summary>
/// <param name="Value">The ratio.</param>
/// <param name="Residuals">What each day adds to its error (the delta method).</param>
/// <param name="Total">The sum in the denominator.</param>
internal sealed record RatioEstimate(double Value, double[] Residuals, double Total)
{
    public const double UsualLoss = 0.25;

    /// <summary>The only vehicle breaks down in the middle of its day on average, and no other takes over.</summary>
    public const double LoneBreakdownLoss = 0.5;

    private const double Quantile = 1 - (Estimate.Error / 2);

    /// <summary>The least share of a day's orders that is lost on a bad day which the sample has missed.</summary>
    public double UnseenLoss { get; init; } = UsualLoss;

    /// <summary>Of a sort of day that was never seen, -ln(2.5%) = 3.7 may be due.</summary>
    private static double MostUnseen => -Math.Log(1 - Quantile);

    private bool HasInterval => Residuals.Length > 1 && double.IsFinite(Value);

    private double StudentFactor => HasInterval ? StudentT.InvCDF(0, 1, Residuals.Length - 1, Quantile) : double.NaN;

    private double Variance => Residuals.Sum(r => r * r) * Residuals.Length / (Residuals.Length - 1);

    /// <summary>The least that an unseen bad day changes a share: it loses at least one order.</summary>
    private double UnseenDay => Math.Max(UnseenLoss / Residuals.Length, 1 / Total);

    public static RatioEstimate Of(double[] parts, double[] wholes)
    {
        double total = wholes.Sum();
        double ratio = parts.Sum() / total;
        return new(ratio, [.. parts.Zip(wholes, (part, whole) => (part - (ratio * whole)) / total)], total);
    }

    /// <summary>Divides it by another ratio of the same days.</summary>
    public RatioEstimate Over(RatioEstimate other)
    {
        double ratio = Value / other.Value;
        double[] residuals = [.. Residuals.Zip(other.Residuals, (own, its) => (own - (ratio * its)) / other.Value)];
        return new(ratio, residuals, Total);
    }

    /// <summary>Student's interval.</summary>
    public ConfidenceInterval AsMean() => Widened(unseenDay: 0);

    /// <summary>The difference from another share of the same days.</summary>
    public ConfidenceInterval ShareAbove(RatioEstimate other) =>
        Minus(other).Widened(Math.Max(UnseenDay, other.UnseenDay));

    /// <summary>The difference from another cost of the same days. On an unseen day, they differ by as much as days do.
    /// </summary>
    public ConfidenceInterval CostAbove(RatioEstimate other) =>
        Minus(other).Widened(Math.Sqrt(Math.Max(Variance, other.Variance) / Residuals.Length));

    /// <summary>
    /// The interval of a share near 1. Its losses come on a few bad days, and Student's interval is too narrow just
    /// when the sample lacks them. So the lower end is that of a gamma distribution of the losses with one more bad
    /// day, after Fay and Feuer (1997). The upper end allows for unseen good days, which save as large a part of the
    /// losses: days that all lose the same have no variance.
    /// </summary>
    public ConfidenceInterval AsShare()
    {
        ConfidenceInterval usual = AsMean();
        if (!HasInterval)
        {
            return usual;
        }

        double badDay = Math.Max(UnseenDay, -Residuals.Min());
        double loss = 1 - Value + badDay;
        double variance = Variance + (badDay * badDay);

        // The quantile by Wilson and Hilferty's cube, which needs no search however large the shape is.
        double spread = variance / (9 * loss * loss);
        double most = loss * Math.Pow(1 - spread + (Normal.InvCDF(0, 1, Quantile) * Math.Sqrt(spread)), 3);
        double high = Math.Max(usual.High, Value + (MostUnseen * UnseenDay * (1 - Value)));
        return new(Value, Math.Max(0, Math.Min(usual.Low, 1 - most)), Math.Min(1, high));
    }

    /// <summary>Pairs the days.</summary>
    private RatioEstimate Minus(RatioEstimate other) =>
        new(Value - other.Value, [.. Residuals.Zip(other.Residuals, (own, its) => own - its)], Total);

    /// <summary>Student's interval, with room for days that the sample has missed: two fleets may differ only on the
    /// few days that need the spare van.</summary>
    private ConfidenceInterval Widened(double unseenDay)
    {
        double half = double.Hypot(StudentFactor * Math.Sqrt(Variance), MostUnseen * unseenDay);
        return new(Value, Value - half, Value + half);
    }
}
