using System.Numerics.Tensors;

namespace TaskSwarm.Learning.Aggregation;

/// <summary>
/// Fixed-point numbers modulo 2^64, in two's complement, so that sums are exact in any order and can be masked. The
/// resolution is 2^-fractionBits; rounds to the nearest step, ties to even.
/// </summary>
internal sealed class FixedPoint
{
    private readonly double _scale;

    /// <summary>Creates a representation.</summary>
    /// <param name="fractionBits">Number of fraction bits, 0 to 52.</param>
    /// <param name="range">The largest absolute value of a number, above zero.</param>
    /// <param name="summands">Maximum number of values in a sum, above zero.</param>
    /// <exception cref="ArgumentOutOfRangeException">An argument is invalid, or a sum could reach 2^63
    /// steps.</exception>
    public FixedPoint(int fractionBits, double range, int summands)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(fractionBits);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(fractionBits, 52);
        ArgumentOutOfRangeException.ThrowIfNegativeOrZero(summands);
        _scale = 1L << fractionBits;
        if (!(range > 0 && ((range * _scale) + 1) * summands < long.MaxValue))
        {
            throw new ArgumentOutOfRangeException(
                nameof(range), range, $"{summands} numbers of {fractionBits} binary places would leave 64 bits.");
        }

        Range = range;
    }

    /// <summary>The largest absolute value of a number.</summary>
    public double Range { get; }

    /// <summary>Encodes a number.</summary>
    /// <exception cref="ArgumentOutOfRangeException">The value is out of range or NaN.</exception>
    public ulong Encode(double value)
    {
        if (!(Math.Abs(value) <= Range))
        {
            throw new ArgumentOutOfRangeException(nameof(value), value, $"Only numbers up to {Range} can be encoded.");
        }

        return unchecked((ulong)(long)Math.Round(value * _scale, MidpointRounding.ToEven));
    }

    /// <summary>Decodes an integer, such as a sum.</summary>
    public double Decode(ulong value) => unchecked((long)value) / _scale;

    /// <summary>Encodes a model.</summary>
    /// <returns>Its parameters times its examples, followed by the number of examples: the sum of such vectors is
    /// sufficient for <see cref="WeightedAverage"/>.</returns>
    /// <exception cref="ArgumentOutOfRangeException">A product or the number of examples is beyond the range.
    /// </exception>
    public ulong[] EncodeWeighted(ModelUpdate update)
    {
        ulong[] encoded = new ulong[update.Parameters.Length + 1];
        double examples = update.Examples;
        for (int i = 0; i < update.Parameters.Length; i++)
        {
            encoded[i] = Encode(update.Parameters[i] * examples);
        }

        encoded[^1] = Encode(examples);
        return encoded;
    }

    /// <summary>Decodes the weighted average from a sum of encoded models.</summary>
    /// <param name="sum">The sum of results of <see cref="EncodeWeighted"/>, modulo 2^64.</param>
    /// <exception cref="ArgumentException">The sum contains no examples.</exception>
    public float[] DecodeAverage(ReadOnlySpan<ulong> sum)
    {
        double examples = sum.IsEmpty ? 0 : Decode(sum[^1]);
        if (examples <= 0)
        {
            throw new ArgumentException("A sum without examples has no average.", nameof(sum));
        }

        float[] average = new float[sum.Length - 1];
        for (int i = 0; i < average.Length; i++)
        {
            average[i] = (float)(Decode(sum[i]) / examples);
        }

        return average;
    }

    /// <summary>Adds one vector of integers to another, modulo 2^64.</summary>
    /// <exception cref="ArgumentException">The lengths differ.</exception>
    public static void Add(Span<ulong> to, ReadOnlySpan<ulong> vector) => TensorPrimitives.Add(to, vector, to);
}
