using System.Runtime.InteropServices;
using System.Runtime.Intrinsics;

namespace TaskSwarm.Learning.Aggregation;

/// <summary>
/// Selects the models nearest to their neighbours (Blanchard et al. 2017): a model's score is the sum of its squared
/// distances to the n - f - 2 nearest of the n - 1 others, where f is the maximum number of Byzantine clients. Krum
/// takes the model with the lowest score, multi-Krum the mean of several; ties go to the earlier model.
/// </summary>
/// <remarks>Ignores the reported numbers of examples. Complexity is quadratic in the number of models.</remarks>
internal sealed class Krum : IAggregationRule
{
    private readonly int _liars;
    private readonly int _kept;

    /// <summary>Creates the rule.</summary>
    /// <param name="liars">f, not negative: the maximum number of Byzantine clients.</param>
    /// <param name="kept">Number of models averaged, above zero: 1 for Krum, more for multi-Krum.</param>
    public Krum(int liars, int kept = 1)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(liars);
        ArgumentOutOfRangeException.ThrowIfNegativeOrZero(kept);
        _liars = liars;
        _kept = kept;
    }

    /// <summary>The minimum number of models: 2 f + 3, and at least f plus the number kept.</summary>
    public int Fewest => Math.Max((2 * _liars) + 3, _liars + _kept);

    /// <summary>Selects the models to keep.</summary>
    /// <param name="updates">At least <see cref="Fewest"/>, all of one shape.</param>
    /// <returns>Their indices, ascending.</returns>
    /// <exception cref="ArgumentException">There are too few, or they differ in length.</exception>
    public IReadOnlyList<int> Choose(IReadOnlyList<ModelUpdate> updates)
    {
        UpdateList.Check(updates);
        if (updates.Count < Fewest)
        {
            throw new ArgumentException(
                $"{updates.Count} models are too few to keep {_kept} where {_liars} may be false: it takes {Fewest}.",
                nameof(updates));
        }

        int count = updates.Count;
        double[] distances = PairDistances.Squared(updates);

        // The smallest distance is that of the model to itself, which adds nothing.
        double[] scores = [.. distances.Chunk(count).Select(row => row.Order().Take(count - _liars - 1).Sum())];
        return [.. Enumerable.Range(0, count).OrderBy(i => scores[i]).Take(_kept).Order()];
    }

    /// <inheritdoc/>
    public float[] Aggregate(IReadOnlyList<ModelUpdate> updates)
    {
        float[][] chosen = [.. Choose(updates).Select(i => updates[i].Parameters)];
        return UpdateList.Mean(chosen, [.. Enumerable.Repeat(1, chosen.Length)]);
    }
}

/// <summary>Squared distances between all pairs of models.</summary>
internal static class PairDistances
{
    /// <summary>Number of parameters compared at a time for all models, so that they stay in the cache.</summary>
    private const int Block = 2048;

    /// <summary>A symmetric matrix, row by row; infinite if a distance is NaN.</summary>
    public static double[] Squared(IReadOnlyList<ModelUpdate> updates)
    {
        int count = updates.Count;
        int length = updates[0].Parameters.Length;
        double[] distances = new double[count * count];
        for (int from = 0; from < length; from += Block)
        {
            int width = Math.Min(Block, length - from);
            for (int i = 0; i < count; i++)
            {
                ReadOnlySpan<float> one = updates[i].Parameters.AsSpan(from, width);
                for (int j = 0; j < i; j++)
                {
                    distances[(i * count) + j] += Squared(one, updates[j].Parameters.AsSpan(from, width));
                }
            }
        }

        for (int i = 0; i < count; i++)
        {
            for (int j = 0; j < i; j++)
            {
                double distance = distances[(i * count) + j];
                if (double.IsNaN(distance))
                {
                    distance = double.PositiveInfinity;
                }

                distances[(i * count) + j] = distance;
                distances[(j * count) + i] = distance;
            }
        }

        return distances;
    }

    /// <summary>Eight partial sums on every processor, so that the order of additions is fixed.</summary>
    private static double Squared(ReadOnlySpan<float> x, ReadOnlySpan<float> y)
    {
        ref float first = ref MemoryMarshal.GetReference(x);
        ref float second = ref MemoryMarshal.GetReference(y);
        Vector256<double> low = default;
        Vector256<double> high = default;
        int i = 0;
        for (; i + Vector256<float>.Count <= x.Length; i += Vector256<float>.Count)
        {
            Vector256<float> difference =
                Vector256.LoadUnsafe(ref first, (nuint)i) - Vector256.LoadUnsafe(ref second, (nuint)i);
            var lower = Vector256.WidenLower(difference);
            var upper = Vector256.WidenUpper(difference);
            low += lower * lower;
            high += upper * upper;
        }

        low += high;
        double sum = low[0] + low[1] + (low[2] + low[3]);
        for (; i < x.Length; i++)
        {
            double difference = x[i] - y[i];
            sum += difference * difference;
        }

        return sum;
    }
}
