using MathNet.Numerics.Distributions;
using MathNet.Numerics.Statistics;

namespace TaskSwarm.Experiments.Comparison;

/// <summary>The mean of a metric over the runs that have it, NaN without any; its standard deviation and half of the
/// mean's 95% confidence interval (Student's t), NaN for fewer than two.</summary>
internal sealed record Estimate(int Count, double Mean, double Deviation, double HalfWidth)
{
    /// <summary>Significance level: one minus the confidence level.</summary>
    public const double Error = 0.05;

    /// <summary>Values that differ by at most this share are equal.</summary>
    private const double Rounding = 1e-12;

    /// <summary>The estimate of a metric from its values in several runs, in a fixed order.</summary>
    public static Estimate Of(IReadOnlyList<double> values)
    {
        int n = values.Count;
        double mean = n == 0 ? double.NaN : values.Sum() / n;

        // The deviation of equal values must be exactly zero, despite rounding in them or in their sum.
        bool areEqual = n > 0 && values.All(v => Math.Abs(v - values[0]) <= Rounding * Math.Abs(values[0]));
        if (areEqual)
        {
            mean = values[0];
        }

        double squares = areEqual ? 0 : values.Sum(v => (v - mean) * (v - mean));
        double deviation = n < 2 ? double.NaN : Math.Sqrt(squares / (n - 1));
        double half = n < 2 ? double.NaN : StudentT.InvCDF(0, 1, n - 1, 1 - (Error / 2)) * deviation / Math.Sqrt(n);
        return new Estimate(n, mean, deviation, half);
    }
}

/// <summary>One column compared with the best in one metric, paired by seed.</summary>
/// <param name="Column">The column.</param>
/// <param name="Pairs">Number of seeds for which both have the metric.</param>
/// <param name="Mean">Mean of the differences, column minus best; NaN without pairs.</param>
/// <param name="StudentP">The p-value of the paired t-test after Holm's correction.</param>
/// <param name="WilcoxonP">The p-value of the signed-rank test after Holm's correction.</param>
internal sealed record PairedDifference(int Column, int Pairs, double Mean, double StudentP, double WilcoxonP)
{
    /// <summary>Whether the difference is significant at 5% in both tests.</summary>
    public bool IsClear => StudentP < Estimate.Error && WilcoxonP < Estimate.Error;

    /// <summary>Tests several columns against the best one; Holm's correction covers all of them. The values are by
    /// column and seed; null for runs without the metric.</summary>
    public static IReadOnlyList<PairedDifference> Against(int best, IReadOnlyList<IReadOnlyList<double?>> values)
    {
        int[] others = [.. Enumerable.Range(0, values.Count).Where(c => c != best)];
        double[][] differences =
        [
            .. others.Select(c => Enumerable.Range(0, values[c].Count)
                .Where(s => values[c][s] is not null && values[best][s] is not null)
                .Select(s => Exactly(values[c][s]!.Value, values[best][s]!.Value)).ToArray()),
        ];
        double[] student = Holm([.. differences.Select(Student)]);
        double[] wilcoxon = Holm([.. differences.Select(SignedRank.TwoSided)]);
        return
        [
            .. others.Select((c, i) => new PairedDifference(
                c, differences[i].Length, Estimate.Of(differences[i]).Mean, student[i], wilcoxon[i])),
        ];
    }

    /// <summary>Holm 1979: the smallest of m p-values times m, the next times m - 1, never below the previous
    /// one.</summary>
    public static double[] Holm(IReadOnlyList<double> probabilities)
    {
        int[] order = [.. Enumerable.Range(0, probabilities.Count).OrderBy(i => probabilities[i]).ThenBy(i => i)];
        double[] adjusted = new double[order.Length];
        double least = 0;
        for (int i = 0; i < order.Length; i++)
        {
            least = Math.Max(least, Math.Min(1, probabilities[order[i]] * (order.Length - i)));
            adjusted[order[i]] = least;
        }

        return adjusted;
    }

    /// <summary>The paired t-test, two-sided; 1 for fewer than two pairs or a mean difference of 0.</summary>
    internal static double Student(double[] differences)
    {
        var estimate = Estimate.Of(differences);
        if (estimate.Count < 2 || estimate.Mean == 0)
        {
            return 1;
        }

        double t = estimate.Mean / (estimate.Deviation / Math.Sqrt(estimate.Count));
        return 2 * StudentT.CDF(0, 1, estimate.Count - 1, -Math.Abs(t));
    }

    // Rounding errors from another order of summation do not count as a difference.
    private static double Exactly(double a, double b) =>
        Math.Abs(a - b) <= 1e-12 * Math.Max(Math.Abs(a), Math.Abs(b)) ? 0 : a - b;
}

/// <summary>
/// Wilcoxon's signed-rank test (1945) of paired differences. Exact up to <see cref="MaxExact"/> differences, also with
/// ties: the permutation distribution over all signs of the observed ranks. Beyond that, the normal approximation with
/// corrections for ties and continuity.
/// </summary>
internal static class SignedRank
{
    /// <summary>Maximum number of differences for the exact distribution.</summary>
    public const int MaxExact = 60;

    /// <summary>The two-sided p-value under the null hypothesis of symmetric differences. Zero differences are
    /// ignored.</summary>
    /// <returns>1 if all differences are zero.</returns>
    public static double TwoSided(IReadOnlyList<double> differences)
    {
        double[] signed = [.. differences.Where(d => d != 0)];
        if (signed.Length == 0)
        {
            return 1;
        }

        // Twice the mid-ranks, which are integers.
        int[] ranks = [.. signed.Select(Math.Abs).Ranks(RankDefinition.Average).Select(rank => (int)(2 * rank))];
        long up = ranks.Where((_, i) => signed[i] > 0).Sum(r => (long)r);
        long smaller = Math.Min(up, ranks.Sum(r => (long)r) - up);
        return signed.Length <= MaxExact ? Exact(ranks, smaller) : Approximate(ranks, smaller);
    }

    private static double Exact(int[] ranks, long smaller)
    {
        double[] ways = new double[ranks.Sum() + 1];
        ways[0] = 1;
        int reached = 0;
        foreach (int rank in ranks)
        {
            reached += rank;
            for (int sum = reached; sum >= rank; sum--)
            {
                ways[sum] += ways[sum - rank];
            }
        }

        return Math.Min(1, 2 * ways.Take((int)smaller + 1).Sum() / Math.Pow(2, ranks.Length));
    }

    private static double Approximate(int[] ranks, long smaller)
    {
        double mean = ranks.Sum(r => (double)r) / 2;
        double deviation = Math.Sqrt(ranks.Sum(r => (double)r * r) / 4);

        // Doubled ranks have a spacing of 2, so the continuity correction is 1.
        double z = Math.Max(0, mean - smaller - 1) / deviation;
        return 2 * Normal.CDF(0, 1, -z);
    }
}
