using System.Collections.Immutable;
using System.Numerics.Tensors;
using System.Runtime.InteropServices;
using TaskSwarm.Kernel.Random;

namespace TaskSwarm.Learning.Aggregation;

/// <summary>
/// Stochastic quantisation: rounds each coordinate at random to one of the two nearest levels, without bias (QSGD,
/// Alistarh et al. 2017, scaled by the largest absolute value as in their experiments). With b bits there are 2^b - 1
/// levels, evenly spaced between minus and plus the largest absolute value.
/// </summary>
/// <remarks>The error of a coordinate is at most the distance between two levels, and its standard deviation at most
/// half of it. The receiver must know the length of the vector.</remarks>
internal sealed class Quantisation
{
    private readonly int _bits;

    /// <summary>Creates a quantisation.</summary>
    /// <param name="bits">Bits per coordinate, 2 to 16.</param>
    public Quantisation(int bits)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(bits, 2);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(bits, 16);
        _bits = bits;
    }

    /// <summary>Number of levels on each side of zero.</summary>
    public int Levels => LevelsOf(_bits);

    /// <summary>Compresses a vector, always with one random draw per coordinate.</summary>
    /// <exception cref="ArgumentException">A coordinate is not finite.</exception>
    public QuantisedVector Compress(ReadOnlySpan<float> vector, RandomStream random)
    {
        float scale = vector.IsEmpty ? 0 : Math.Abs(TensorPrimitives.MaxMagnitude(vector));
        if (!float.IsFinite(scale))
        {
            throw new ArgumentException("Only finite numbers can be quantised.", nameof(vector));
        }

        int levels = Levels;
        ulong[] words = new ulong[QuantisedVector.WordsOf(_bits, vector.Length)];
        long at = 0;
        foreach (float value in vector)
        {
            double place = scale == 0 ? 0 : value / (double)scale * levels;
            double rounded = Math.Floor(place + random.NextDouble());

            // The highest level plus a draw close to 1 may be rounded up to the level above.
            ulong level = (ulong)(Math.Clamp((int)rounded, -levels, levels) + levels);
            int word = (int)(at / 64);
            int shift = (int)(at % 64);
            words[word] |= level << shift;
            if (shift + _bits > 64)
            {
                words[word + 1] |= level >> (64 - shift);
            }

            at += _bits;
        }

        return new QuantisedVector(_bits, vector.Length, scale, ImmutableCollectionsMarshal.AsImmutableArray(words));
    }

    internal static int LevelsOf(int bits) => (1 << (bits - 1)) - 1;
}

/// <summary>A vector of small integers with a common scale, made by <see cref="Quantisation"/>. The receiver must know
/// the length and the number of bits.</summary>
/// <param name="Bits">Bits per coordinate, 2 to 16.</param>
/// <param name="Length">Number of coordinates.</param>
/// <param name="Scale">The largest absolute value; 0 if all are zero.</param>
/// <param name="Words">The bits of all coordinates, lowest first.</param>
internal sealed record QuantisedVector(int Bits, int Length, float Scale, ImmutableArray<ulong> Words)
{
    /// <summary>Message size in bytes: 4 for the scale, plus the bits of all coordinates, rounded up.</summary>
    public static int SizeOf(int bits, int length) => sizeof(float) + (int)((((long)length * bits) + 7) / 8);

    /// <summary>Restores the vector, up to the quantisation error.</summary>
    /// <exception cref="ArgumentException">The number of words does not match that of coordinates.</exception>
    public float[] Decompress()
    {
        if (Words.Length != WordsOf(Bits, Length))
        {
            throw new ArgumentException($"{Length} coordinates of {Bits} bits do not fill {Words.Length} words.");
        }

        int levels = Quantisation.LevelsOf(Bits);
        ulong mask = (1UL << Bits) - 1;
        float[] values = new float[Length];
        long at = 0;
        for (int i = 0; i < values.Length; i++, at += Bits)
        {
            int word = (int)(at / 64);
            int shift = (int)(at % 64);
            ulong held = Words[word] >> shift;
            if (shift + Bits > 64)
            {
                held |= Words[word + 1] << (64 - shift);
            }

            values[i] = (float)(((int)(held & mask) - levels) * (double)Scale / levels);
        }

        return values;
    }

    internal static int WordsOf(int bits, int length) => (int)((((long)length * bits) + 63) / 64);
}

/// <summary>
/// Top-k sparsification with error feedback: sends only the coordinates with the largest absolute values, and adds the
/// rest to the next vector (Stich, Cordonnier and Jaggi 2018, Sparsified SGD with Memory).
/// </summary>
internal sealed class TopSparsification
{
    private readonly double _share;

    /// <summary>Creates a sparsification.</summary>
    /// <param name="share">Share of the coordinates that is sent, above 0 to 1; at least one is sent.</param>
    /// <exception cref="ArgumentOutOfRangeException">The share is out of range.</exception>
    public TopSparsification(double share)
    {
        if (!(share is > 0 and <= 1))
        {
            throw new ArgumentOutOfRangeException(nameof(share), share, "The share is above 0 and at most 1.");
        }

        _share = share;
    }

    /// <summary>Number of coordinates sent for a length: the share, rounded up.</summary>
    public int Sent(int length)
    {
        // The floating-point value of 0.07 is slightly above it: 8 of 100 coordinates would be sent.
        int sent = (int)Math.Ceiling((_share * length) - 1e-9);
        return Math.Clamp(sent, Math.Min(1, length), length);
    }

    /// <summary>Compresses the sum of a vector and the accumulated error of earlier ones.</summary>
    /// <param name="vector">The vector.</param>
    /// <param name="memory">The error accumulated so far, initially zero; receives the new one. Old error plus vector,
    /// rounded once, equals new error plus sent values exactly.</param>
    /// <returns>The largest coordinates; ties go to the earlier one.</returns>
    /// <exception cref="ArgumentException">The lengths differ.</exception>
    public SparseVector Compress(ReadOnlySpan<float> vector, Span<float> memory)
    {
        if (vector.Length != memory.Length)
        {
            throw new ArgumentException(
                $"The memory is one for {memory.Length} coordinates, not {vector.Length}.", nameof(memory));
        }

        TensorPrimitives.Add(memory, vector, memory);
        int sent = Sent(vector.Length);
        int[] places = new int[sent];
        float[] values = new float[sent];
        (uint least, int ofLeast) = Least(memory, sent);
        for (int i = 0, at = 0; at < sent; i++)
        {
            uint size = Size(memory[i]);
            if (size > least || (size == least && ofLeast-- > 0))
            {
                places[at] = i;
                values[at++] = memory[i];
                memory[i] = 0;
            }
        }

        return new SparseVector(vector.Length, [.. places], [.. values]);
    }

    /// <summary>The smallest absolute value that is sent, and how many coordinates with that value are.</summary>
    private static (uint Size, int Count) Least(ReadOnlySpan<float> values, int sent)
    {
        if (sent == 0)
        {
            return (0, 0);
        }

        uint[] sizes = Array.ConvertAll(values.ToArray(), Size);
        Array.Sort(sizes);
        uint least = sizes[^sent];
        return (least, sizes.AsSpan(^sent).Count(least));
    }

    /// <summary>Without the sign bit, the bits of floats are ordered like their absolute values.</summary>
    private static uint Size(float value) => BitConverter.SingleToUInt32Bits(value) & int.MaxValue;
}

/// <summary>A sparse vector: some coordinates, the others being zero. The receiver must know the length.</summary>
/// <param name="Length">Number of coordinates, zeros included.</param>
/// <param name="Places">The indices of the coordinates, ascending.</param>
/// <param name="Values">Their values, in the same order.</param>
internal sealed record SparseVector(int Length, ImmutableArray<int> Places, ImmutableArray<float> Values)
{
    /// <summary>Message size in bytes: 4 for the index and 4 for the value of each coordinate.</summary>
    public static int SizeOf(int places) => (sizeof(int) + sizeof(float)) * places;

    /// <summary>Expands the vector.</summary>
    /// <exception cref="ArgumentException">Indices are not ascending, are out of range, or do not match the values.
    /// </exception>
    public float[] Decompress()
    {
        if (Places.Length != Values.Length)
        {
            throw new ArgumentException($"{Places.Length} places are not for {Values.Length} values.");
        }

        float[] vector = new float[Length];
        int last = -1;
        for (int i = 0; i < Places.Length; i++)
        {
            if (Places[i] <= last || Places[i] >= Length)
            {
                throw new ArgumentException($"Places rise and are below {Length}.");
            }

            last = Places[i];
            vector[last] = Values[i];
        }

        return vector;
    }
}

/// <summary>Models as differences from other models, by parameter.</summary>
internal static class ModelDelta
{
    /// <summary>The difference between a model and its starting point.</summary>
    public static ImmutableArray<float> Between(ReadOnlySpan<float> begin, ReadOnlySpan<float> model)
    {
        float[] delta = new float[model.Length];
        TensorPrimitives.Subtract(model, begin, delta);
        return ImmutableCollectionsMarshal.AsImmutableArray(delta);
    }

    /// <summary>Adds a difference to a model; the result overwrites the difference.</summary>
    public static float[] AddTo(ReadOnlySpan<float> begin, float[] delta)
    {
        TensorPrimitives.Add(begin, delta, delta);
        return delta;
    }
}
