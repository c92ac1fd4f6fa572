using TaskSwarm.Kernel.Random;

namespace TaskSwarm.Learning.Aggregation;

/// <summary>Secret sharing with a threshold: enough shares restore the secret, fewer reveal nothing (Shamir 1979, How
/// to Share a Secret).</summary>
internal static class ShamirSharing
{
    private const int LimbBits = 60;
    private const ulong Limb = (1UL << LimbBits) - 1;

    /// <summary>Splits a seed.</summary>
    /// <param name="secret">The seed.</param>
    /// <param name="points">Evaluation points, one for each share; positive and distinct.</param>
    /// <param name="threshold">Number of shares needed to restore it, from 1 to the number of points.</param>
    /// <param name="random">Draws 3 (threshold - 1) coefficients.</param>
    /// <returns>The shares in the order of the points.</returns>
    /// <exception cref="ArgumentException">A point is not positive or is duplicated.</exception>
    public static IReadOnlyList<SeedShare> Split(
        MaskSeed secret, IReadOnlyList<int> points, int threshold, RandomStream random)
    {
        ArgumentOutOfRangeException.ThrowIfNegativeOrZero(threshold);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(threshold, points.Count);
        CheckPoints(points);
        ulong[] low = Polynomial(secret.Low & Limb, threshold, random);
        ulong[] middle = Polynomial(
            ((secret.Low >> LimbBits) | (secret.High << (64 - LimbBits))) & Limb, threshold, random);
        ulong[] high = Polynomial(secret.High >> ((2 * LimbBits) - 64), threshold, random);
        return
        [
            .. points.Select(p => new SeedShare(p, Evaluate(low, p), Evaluate(middle, p), Evaluate(high, p))),
        ];
    }

    /// <summary>Restores a seed by Lagrange interpolation at zero, from its first shares up to the threshold, which is
    /// above zero.</summary>
    /// <exception cref="ArgumentException">There are fewer shares, or a point is not positive or is duplicated.
    /// </exception>
    /// <exception cref="InvalidOperationException">The shares are detectably not of one seed.
    /// </exception>
    public static MaskSeed Join(IReadOnlyList<SeedShare> shares, int threshold)
    {
        ArgumentOutOfRangeException.ThrowIfNegativeOrZero(threshold);
        if (shares.Count < threshold)
        {
            throw new ArgumentException(
                $"{shares.Count} shares restore nothing: it takes {threshold}.", nameof(shares));
        }

        SeedShare[] used = [.. shares.Take(threshold)];
        int[] points = Array.ConvertAll(used, s => s.Point);
        CheckPoints(points);
        ulong low = 0;
        ulong middle = 0;
        ulong high = 0;
        for (int i = 0; i < used.Length; i++)
        {
            ulong weight = WeightAtZero(points, i);
            low = PrimeField.Add(low, PrimeField.Multiply(weight, used[i].Low));
            middle = PrimeField.Add(middle, PrimeField.Multiply(weight, used[i].Middle));
            high = PrimeField.Add(high, PrimeField.Multiply(weight, used[i].High));
        }

        if (low > Limb || middle > Limb || high > byte.MaxValue)
        {
            throw new InvalidOperationException("The shares are not of one seed.");
        }

        return new MaskSeed(
            low | (middle << LimbBits), (middle >> (64 - LimbBits)) | (high << ((2 * LimbBits) - 64)));
    }

    private static void CheckPoints(IReadOnlyList<int> points)
    {
        if (points.Any(p => p <= 0) || points.Distinct().Count() != points.Count)
        {
            throw new ArgumentException("Points are above zero and each comes once.", nameof(points));
        }
    }

    private static ulong[] Polynomial(ulong secret, int threshold, RandomStream random) =>
        [secret, .. Enumerable.Range(1, threshold - 1).Select(_ => PrimeField.Draw(random))];

    private static ulong Evaluate(ulong[] coefficients, int point)
    {
        ulong value = 0;
        for (int i = coefficients.Length - 1; i >= 0; i--)
        {
            value = PrimeField.Add(PrimeField.Multiply(value, (ulong)point), coefficients[i]);
        }

        return value;
    }

    private static ulong WeightAtZero(int[] points, int own)
    {
        ulong above = 1;
        ulong below = 1;
        for (int i = 0; i < points.Length; i++)
        {
            if (i != own)
            {
                above = PrimeField.Multiply(above, (ulong)points[i]);
                below = PrimeField.Multiply(
                    below, PrimeField.Subtract((ulong)points[i], (ulong)points[own]));
            }
        }

        return PrimeField.Multiply(above, PrimeField.Inverse(below));
    }
}

/// <summary>One share of a <see cref="MaskSeed"/>: the values of three polynomials over the field of 2^61 - 1 at one
/// point, one for each limb of the seed (60, 60 and 8 bits).</summary>
/// <param name="Point">The evaluation point, above zero.</param>
/// <param name="Low">Value for bits 0 to 59.</param>
/// <param name="Middle">Value for bits 60 to 119.</param>
/// <param name="High">Value for bits 120 to 127.</param>
internal readonly record struct SeedShare(int Point, ulong Low, ulong Middle, ulong High);

/// <summary>Arithmetic modulo the Mersenne prime 2^61 - 1. Arguments must be below it.</summary>
internal static class PrimeField
{
    public const ulong Order = (1UL << 61) - 1;

    public static ulong Add(ulong x, ulong y) => x + y >= Order ? x + y - Order : x + y;

    public static ulong Subtract(ulong x, ulong y) => x >= y ? x - y : x + Order - y;

    /// <summary>2^61 is congruent to 1, so the upper part of the product is added to the lower.</summary>
    public static ulong Multiply(ulong x, ulong y)
    {
        ulong high = Math.BigMul(x, y, out ulong low);
        return Add(low & Order, (high << 3) | (low >> 61));
    }

    public static ulong Power(ulong x, ulong exponent)
    {
        ulong result = 1;
        for (; exponent > 0; exponent >>= 1)
        {
            if ((exponent & 1) == 1)
            {
                result = Multiply(result, x);
            }

            x = Multiply(x, x);
        }

        return result;
    }

    /// <summary>1 / x by Fermat's little theorem; x is not zero.</summary>
    public static ulong Inverse(ulong x) => Power(x, Order - 2);

    /// <summary>Draws a uniform number by rejection: 61 bits, drawn again if they are the prime itself.</summary>
    public static ulong Draw(RandomStream random)
    {
        ulong drawn;
        do
        {
            drawn = random.NextUInt64() >> 3;
        }
        while (drawn == Order);
        return drawn;
    }
}
