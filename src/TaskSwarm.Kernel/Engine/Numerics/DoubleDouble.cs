using System.Runtime.CompilerServices;

namespace TaskSwarm.Kernel.Numerics;

/// <summary>
/// A double-double number, with about 104 bits of precision: the nearest double, and the remainder (Dekker 1971).
/// </summary>
internal readonly record struct DoubleDouble(double High, double Low)
{
    public static implicit operator DoubleDouble(double x) => new(x, 0);

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static DoubleDouble operator +(DoubleDouble a, DoubleDouble b)
    {
        double sum = a.High + b.High;
        double ofB = sum - a.High;
        return Sum(sum, a.High - (sum - ofB) + (b.High - ofB) + (a.Low + b.Low));
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static DoubleDouble operator -(DoubleDouble a, DoubleDouble b) => a + new DoubleDouble(-b.High, -b.Low);

    /// <summary>Splits both factors into halves, whose products are exact. A fused multiply-add would be slow on
    /// processors that lack the instruction.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static DoubleDouble operator *(DoubleDouble a, DoubleDouble b)
    {
        double product = a.High * b.High;
        double a1 = Head(a.High);
        double a2 = a.High - a1;
        double b1 = Head(b.High);
        double b2 = b.High - b1;
        double lost = (a1 * b1) - product + (a1 * b2) + (a2 * b1) + (a2 * b2);
        return Sum(product, lost + ((a.High * b.Low) + (a.Low * b.High)));
    }

    public static DoubleDouble operator /(DoubleDouble a, DoubleDouble b) =>
        Sum(a.High / b.High, (a - (a.High / b.High * b)).High / b.High);

    /// <summary>The exact sum, if the first term is zero or the larger in magnitude.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static DoubleDouble Sum(double large, double small) => new(large + small, small - (large + small - large));

    /// <summary>Rounds to 26 significant bits, so that the product of two such numbers is exact.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static double Head(double x) => (x * ((1 << 27) + 1)) + (x - (x * ((1 << 27) + 1)));

    public DoubleDouble Sqrt() =>
        Math.Sqrt(High) is > 0 and var root ? Sum(root, (this - ((DoubleDouble)root * root)).High / (2 * root)) : 0;
}
