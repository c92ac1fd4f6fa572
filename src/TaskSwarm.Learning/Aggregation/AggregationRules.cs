namespace TaskSwarm.Learning.Aggregation;

/// <summary>Aggregates the models of clients into one.</summary>
internal interface IAggregationRule
{
    /// <summary>The minimum number of updates.</summary>
    int Fewest { get; }

    /// <summary>Aggregates models. Sums run in the given order and ties go to the earlier update, so callers pass
    /// updates in the order of client ids.</summary>
    /// <param name="updates">At least one, all of one shape; they are not changed.</param>
    /// <returns>The parameters of the new model.</returns>
    /// <exception cref="ArgumentException">There are too few updates for the rule, or they differ in length.
    /// </exception>
    float[] Aggregate(IReadOnlyList<ModelUpdate> updates);
}

/// <summary>A client's update in federated learning.</summary>
/// <param name="Parameters">Its model; must not be changed any more.</param>
/// <param name="Examples">Number of training examples, not negative. Reported by the client and not verified: only
/// <see cref="WeightedAverage"/> uses it.</param>
internal sealed record ModelUpdate(float[] Parameters, int Examples);

/// <summary>Federated averaging (McMahan et al. 2017, algorithm 1): weights models by their examples.</summary>
/// <remarks>Summed in double precision before the division, so that equal models give the same model to the last bit up
/// to 2^29 examples. Not robust: one Byzantine client can move the average arbitrarily far.</remarks>
internal sealed class WeightedAverage : IAggregationRule
{
    /// <inheritdoc/>
    public int Fewest => 1;

    /// <inheritdoc/>
    /// <exception cref="ArgumentException">Also if a number of examples is negative or all are zero.</exception>
    public float[] Aggregate(IReadOnlyList<ModelUpdate> updates)
    {
        UpdateList.Check(updates);
        if (updates.Any(u => u.Examples < 0) || updates.All(u => u.Examples == 0))
        {
            throw new ArgumentException("Numbers of examples are not negative and not all zero.", nameof(updates));
        }

        return UpdateList.Mean([.. updates.Select(u => u.Parameters)], [.. updates.Select(u => u.Examples)]);
    }
}

/// <summary>Checks that all rules apply to updates, and the mean of some of them.</summary>
internal static class UpdateList
{
    /// <summary>Number of parameters summed at a time: a block fits into the L1 cache.</summary>
    private const int Block = 2048;

    /// <summary>Checks that updates are models of one shape, and returns its number of parameters.</summary>
    public static int Check(IReadOnlyList<ModelUpdate> updates)
    {
        ArgumentOutOfRangeException.ThrowIfZero(updates.Count, nameof(updates));
        int length = updates[0].Parameters.Length;
        for (int i = 1; i < updates.Count; i++)
        {
            if (updates[i].Parameters.Length != length)
            {
                throw new ArgumentException(
                    $"Update {i} has {updates[i].Parameters.Length} parameters and update 0 {length}.",
                    nameof(updates));
            }
        }

        return length;
    }

    /// <summary>sum weight x / sum weight, in double precision and in the order given.</summary>
    /// <param name="models">At least one, of one length.</param>
    /// <param name="weights">One for each, not negative, not all zero.</param>
    public static float[] Mean(IReadOnlyList<float[]> models, IReadOnlyList<int> weights)
    {
        double total = weights.Sum(weight => (double)weight);
        float[] mean = new float[models[0].Length];
        double[] sums = new double[Block];
        for (int from = 0; from < mean.Length; from += Block)
        {
            Span<double> sum = sums.AsSpan(0, Math.Min(Block, mean.Length - from));
            sum.Clear();
            for (int model = 0; model < models.Count; model++)
            {
                double weight = weights[model];
                ReadOnlySpan<float> values = models[model].AsSpan(from, sum.Length);
                for (int i = 0; i < sum.Length; i++)
                {
                    sum[i] += weight * values[i];
                }
            }

            for (int i = 0; i < sum.Length; i++)
            {
                mean[from + i] = (float)(sum[i] / total);
            }
        }

        return mean;
    }
}
