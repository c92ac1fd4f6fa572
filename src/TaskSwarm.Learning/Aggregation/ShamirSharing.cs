namespace TaskSwarm.Learning.Aggregation;

/// <summary>Secret sharing with a threshold: enough shares restore the secret, fewer reveal nothing (Shamir 1979, How
/// to Share a Secret).</summary>
internal static class ShamirSharing
{
    private const int LimbBits = 60;
    private const ulong Limb = (1UL << LimbBits) - 1;

    /// <summary>Splits a seed into a share for each evaluation point, in their order. It takes
    /// <paramref name="threshold"/> shares to restore it, from 1 to all. Draws 3 (threshold - 1)
    /// coefficients.</summary>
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
        Reject.ArgumentIf(
            shares.Count < threshold, $"{shares.Count} shares restore nothing: it takes {threshold}.", nameof(shares));
        SeedShare[] used = [.. shares.Take(threshold)];
        int[] points = Array.ConvertAll(used, s => s.Point);
        CheckPoints(points);
        ulong[] weights = Array.ConvertAll(points, point => WeightAtZero(points, point));
        ulong AtZero(Func<SeedShare, ulong> limb) =>
            weights.Zip(used.Select(limb), PrimeField.Multiply).Aggregate(0UL, PrimeField.Add);
        (ulong low, ulong middle, ulong high) = (AtZero(s => s.Low), AtZero(s => s.Middle), AtZero(s => s.High));
        Guard.ThrowIf(low > Limb || middle > Limb || high > byte.MaxValue, "The shares are not of one seed.");
        return new MaskSeed(
            low | (middle << LimbBits), (middle >> (64 - LimbBits)) | (high << ((2 * LimbBits) - 64)));
    }

    private static void CheckPoints(IReadOnlyList<int> points)
    {
        Reject.ArgumentIf(
            points.Any(p => p <= 0) || points.Distinct().Count() != points.Count,
            "Points are above zero and each comes once.", nameof(points));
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
        ulong[] others = [.. points.Where(point => point != own).Select(point => (ulong)point)];
        ulong below = others.Aggregate(1UL, (all, p) => PrimeField.Multiply(all, PrimeField.Subtract(p, (ulong)own)));
        return others.Aggregate(PrimeField.Inverse(below), PrimeField.Multiply);
    }
}

/// <summary>One share of a <see cref="MaskSeed"/>: the values of three polynomials over the field of 2^61 - 1 at one
/// point, one for each limb of the seed (60, 60 and 8 bits).</summary>
/// <param name="Point">The evaluation point, above zero.</param>
/// <param name="Low">Value for bits 0 to 59.</param>
/// <param name="Middle">Value for bits 60 to 119.</param>
/// <param name="High">Value for bits 120 to 127.</param>
public readonly record struct SeedShare(int Point, ulong Low, ulong Middle, ulong High);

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
            result = (exponent & 1) == 1 ? Multiply(result, x) : result;
            x = Multiply(x, x);
        }

        return result;
    }

    /// <summary>1 / x by Fermat's little theorem; x is not zero.</summary>
    public static ulong Inverse(ulong x) => Power(x, Order - 2);

    /// <summary>Draws a uniform number by rejection: 61 bits, drawn again if they are the prime itself.</summary>
    public static ulong Draw(RandomStream random) =>
        random.NextUInt64() >> 3 is < Order and ulong drawn ? drawn : Draw(random);
}
