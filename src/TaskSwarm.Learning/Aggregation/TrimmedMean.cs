using System.Numerics;
using System.Runtime.InteropServices;
using TaskSwarm.Learning.Models;

namespace TaskSwarm.Learning.Aggregation;

/// <summary>Coordinate-wise median of all models (Yin et al. 2018, option I); the mean of the two middle values if
/// their number is even. Robust as long as fewer than half of the clients are Byzantine.</summary>
/// <remarks>Ignores the reported numbers of examples.</remarks>
internal sealed class CoordinateMedian : IAggregationRule
{
    /// <inheritdoc/>
    public int Fewest => 1;

    /// <inheritdoc/>
    public float[] Aggregate(IReadOnlyList<ModelUpdate> updates) =>
        TrimmedMean.Aggregate(updates, (updates.Count - 1) / 2);
}

/// <summary>Coordinate-wise mean without the lowest and highest values (Yin et al. 2018, option II). Robust up to a
/// share of Byzantine clients equal to the share trimmed at each end.</summary>
/// <remarks>Ignores the reported numbers of examples. Sums run from the lowest to the highest value, in double
/// precision.</remarks>
internal sealed class TrimmedMean : IAggregationRule
{
    private readonly double _share;

    /// <summary>Creates the rule.</summary>
    /// <param name="share">Share of models trimmed at each end, from 0 to below 0.5; rounded down to whole
    /// models.</param>
    /// <exception cref="ArgumentOutOfRangeException">The share is out of range.</exception>
    public TrimmedMean(double share)
    {
        if (!(share is >= 0 and < 0.5))
        {
            throw new ArgumentOutOfRangeException(nameof(share), share, "The share is from 0 to below 0.5.");
        }

        _share = share;
    }

    /// <summary>Number of models trimmed at each end.</summary>
    public int CutOff(int count)
    {
        // The floating-point value of 0.29 is slightly below it: 28 of 100 models would be trimmed.
        int cut = (int)((_share * count) + 1e-9);
        return Math.Min(cut, (count - 1) / 2);
    }

    /// <inheritdoc/>
    public int Fewest => 1;

    /// <inheritdoc/>
    public float[] Aggregate(IReadOnlyList<ModelUpdate> updates) => Aggregate(updates, CutOff(updates.Count));

    /// <summary>Coordinate-wise mean without a given number of the lowest and of the highest values.</summary>
    internal static float[] Aggregate(IReadOnlyList<ModelUpdate> updates, int cut)
    {
        float[] mean = new float[UpdateList.Check(updates)];
        var sort = new CoordinateSort(updates.Count);
        int kept = updates.Count - (2 * cut);
        for (int from = 0; from < mean.Length; from += CoordinateSort.Block)
        {
            int width = Math.Min(CoordinateSort.Block, mean.Length - from);
            sort.Sort(updates, from, width);
            for (int i = 0; i < width; i++)
            {
                double sum = 0;
                for (int rank = cut; rank < cut + kept; rank++)
                {
                    sum += sort.At(rank, i);
                }

                mean[from + i] = (float)(sum / kept);
            }
        }

        return mean;
    }
}

/// <summary>
/// Sorts the values of each parameter over all updates, block by block, with a sorting network (Batcher's merge
/// exchange, Knuth volume 3, algorithm 5.2.2 M). Its comparisons do not depend on the data, so parameters are sorted in
/// parallel.
/// </summary>
/// <remarks>
/// Floats are compared as integers with the same order: -0 comes before 0, and NaN before or after all numbers,
/// depending on its sign. So any value that a Byzantine client sends only occupies a rank at one end.
/// </remarks>
internal sealed class CoordinateSort(int updateCount)
{
    /// <summary>Number of parameters sorted together: those of 100 updates fit into the L1 cache.</summary>
    public const int Block = 64;

    private readonly List<(int Low, int High)> _exchanges = Network(updateCount);
    private readonly int[] _keys = new int[updateCount * Block];

    public void Sort(IReadOnlyList<ModelUpdate> updates, int from, int width)
    {
        for (int update = 0; update < updates.Count; update++)
        {
            ReadOnlySpan<float> values = updates[update].Parameters.AsSpan(from, width);
            Span<int> keys = _keys.AsSpan(update * Block, width);
            for (int i = 0; i < values.Length; i++)
            {
                keys[i] = Ordered((int)ModelFingerprint.BitsOf(values[i]));
            }
        }

        Span<Vector<int>> lanes = MemoryMarshal.Cast<int, Vector<int>>(_keys.AsSpan());
        int row = Block / Vector<int>.Count;
        foreach ((int low, int high) in _exchanges)
        {
            Span<Vector<int>> first = lanes.Slice(low * row, row);
            Span<Vector<int>> second = lanes.Slice(high * row, row);
            for (int i = 0; i < first.Length; i++)
            {
                (first[i], second[i]) = (Vector.Min(first[i], second[i]), Vector.Max(first[i], second[i]));
            }
        }
    }

    /// <summary>The value at a rank, 0 for the lowest, for a parameter of the block.</summary>
    public float At(int rank, int parameter) =>
        BitConverter.Int32BitsToSingle(Ordered(_keys[(rank * Block) + parameter]));

    /// <summary>The comparisons of the sorting network, in order.</summary>
    internal static List<(int Low, int High)> Network(int count)
    {
        var exchanges = new List<(int, int)>();
        int top = (int)BitOperations.RoundUpToPowerOf2((uint)count) / 2;
        for (int p = top; p > 0; p /= 2)
        {
            int q = top;
            int remainder = 0;
            int distance = p;
            while (true)
            {
                for (int i = 0; i + distance < count; i++)
                {
                    if ((i & p) == remainder)
                    {
                        exchanges.Add((i, i + distance));
                    }
                }

                if (q == p)
                {
                    break;
                }

                distance = q - p;
                q /= 2;
                remainder = p;
            }
        }

        return exchanges;
    }

    /// <summary>Converts the bits of a float to an integer with the same order, and back.</summary>
    private static int Ordered(int bits) => bits ^ ((bits >> 31) & int.MaxValue);
}
