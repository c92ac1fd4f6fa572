using System.Numerics;
using TaskSwarm.Kernel.Numerics;

namespace TaskSwarm;

/// <summary>
/// Elementary functions with the same bits on every machine, which those of <see cref="Math"/> are not. The error is
/// below 0.51 units in the last place, or one unit for subnormal results. Special values are as in IEEE 754.
/// </summary>
/// <remarks>A table gives the value at a nearby point, and a Taylor series the rest (Tang 1989, 1990 and 1991), with
/// only operations that IEEE 754 specifies exactly. Reordering any of them changes digests.</remarks>
public static class StableMath
{
    /// <summary>Table entries per factor of 2 (exp), per unit (log) and per half turn (sin).</summary>
    private const int Steps = 128;

    /// <summary>Below this magnitude, sin x, tan x and similar functions round to x.</summary>
    private const double Tiny = 1e-9;

    /// <summary>ln 2 split into two parts; the first has so few bits that its multiples are exact. The constants after
    /// them are the error of Math.PI, also in two parts.</summary>
    private const double Ln2Head = 2977044471.0 / (1L << 32), Ln2Tail = 1.9082149292705877e-10;
    private const double PiSecond = 1.2246467991473532e-16, PiThird = -2.9947698097183397e-33;

    private static readonly DoubleDouble Ln2 = DoubleDouble.Sum(Ln2Head, Ln2Tail);
    private static readonly DoubleDouble Arc = new(Math.PI / Steps, PiSecond / Steps);
    private static readonly DoubleDouble[] Powers = Table(Steps, j => Series(1, n => Ln2 * j / (Steps * n)));
    private static readonly DoubleDouble[] Logs =
        Table(2 * Steps, j => 2 * AtanhSeries((DoubleDouble)(j - Steps) / (j + Steps)));
    private static readonly DoubleDouble[] Sines = Table(2 * Steps, j => SinSeries(
        Arc * (j < Steps ? Math.Min(j, Steps - j) : Math.Max(Steps - j, j - (2 * Steps)))));

    /// <summary>e to the power of x.</summary>
    public static double Exp(double x)
    {
        if (Math.Abs(x) < 750)
        {
            return Math.ScaleB(ExpOf(x, out int twos).High, twos);
        }

        if (x > 0)
        {
            return double.PositiveInfinity;
        }

        return x < 0 ? 0 : double.NaN;
    }

    /// <summary>The natural logarithm.</summary>
    public static double Log(double x)
    {
        if (HasLog(x))
        {
            return LogOf(x).High;
        }

        if (x == 0)
        {
            return double.NegativeInfinity;
        }

        return x > 0 ? x : double.NaN;
    }

    /// <summary>The logarithm to base 2.</summary>
    public static double Log2(double x) => HasLog(x) ? (LogOf(x) / Ln2).High : Log(x);

    /// <summary>The logarithm to base 10.</summary>
    public static double Log10(double x) => HasLog(x) ? (LogOf(x) / LogOf(10)).High : Log(x);

    /// <summary>x to the power of y.</summary>
    public static double Pow(double x, double y) => (x, y) switch
    {
        (1, _) or (_, 0) => 1,
        (double.NaN, _) or (_, double.NaN) => double.NaN,
        (_, 2) => x * x,
        _ when HasLog(-x) && Math.Floor(y) != y => double.NaN,
        _ when double.IsNegative(x) => double.IsOddInteger(y) ? -Pow(-x, y) : Pow(-x, y),
        _ when HasLog(x) && LogOf(x) * y is { High: > -750 and < 750 } log =>
            Math.ScaleB(ExpOf(log, out int twos).High, twos),
        _ => (x > 1) == (y > 0) ? double.PositiveInfinity : 0,
    };

    /// <summary>The sine of an angle in radians.</summary>
    public static double Sin(double x)
    {
        if (Math.Abs(x) < Tiny)
        {
            return x;
        }

        return double.IsFinite(x) ? SinOf(x, 0).High : double.NaN;
    }

    /// <summary>The cosine of an angle in radians.</summary>
    public static double Cos(double x) => double.IsFinite(x) ? SinOf(x, Steps / 2).High : double.NaN;

    /// <summary>The tangent of an angle in radians.</summary>
    public static double Tan(double x)
    {
        if (Math.Abs(x) < Tiny)
        {
            return x;
        }

        return double.IsFinite(x) ? (SinOf(x, 0) / SinOf(x, Steps / 2)).High : double.NaN;
    }

    /// <summary>The angle with this sine, from -pi/2 to pi/2.</summary>
    public static double Asin(double x)
    {
        if (Math.Abs(x) < Tiny)
        {
            return x;
        }

        return Math.Abs(x) <= 1 ? Math.CopySign(Angle(Math.Abs(x), OtherLeg(x)), x) : double.NaN;
    }

    /// <summary>The angle with this cosine, from 0 to pi.</summary>
    public static double Acos(double x) => Math.Abs(x) <= 1 ? Angle(OtherLeg(x), x) : double.NaN;

    /// <summary>The angle with this tangent, from -pi/2 to pi/2.</summary>
    public static double Atan(double x) => Atan2(x, 1);

    /// <summary>The angle from the x axis to the point (x, y), from -pi to pi.</summary>
    public static double Atan2(double y, double x) => Math.Max(Math.Abs(x), Math.Abs(y)) switch
    {
        double.NaN => double.NaN,
        0 => Atan2(y, Math.CopySign(1, x)),
        double.PositiveInfinity =>
            Atan2(double.IsFinite(y) ? y * 0 : Math.Sign(y), double.IsFinite(x) ? 0 : Math.Sign(x)),
        _ when x > 0 && Math.Abs(y / x) < Tiny * Tiny => y / x,
        var size => Math.CopySign(Angle(Scaled(Math.Abs(y), size), Scaled(x, size)), y),
    };

    /// <summary>The hyperbolic sine.</summary>
    public static double Sinh(double x) => Math.Abs(x) >= Tiny ? Math.CopySign(Hyperbolic(Math.Abs(x), -1), x) : x;

    /// <summary>The hyperbolic cosine.</summary>
    public static double Cosh(double x) => Hyperbolic(Math.Abs(x), 1);

    /// <summary>The hyperbolic tangent.</summary>
    public static double Tanh(double x) => Math.Abs(x) >= Tiny
        ? (1 - (2 / ((ExpOf(Math.Clamp(2 * x, -50, 50), out int twos) * Math.ScaleB(1, twos)) + 1))).High : x;

    /// <summary>The number with this hyperbolic tangent.</summary>
    public static double Atanh(double x)
    {
        if (Math.Abs(x) < Tiny)
        {
            return x;
        }

        if (((DoubleDouble)1 + x) / ((DoubleDouble)1 - x) is { High: > 0 } ratio)
        {
            return (LogOf(ratio.High) + (ratio.Low / ratio.High)).High / 2;
        }

        return Math.Abs(x) == 1 ? x / 0 : double.NaN;
    }

    /// <summary>The distance of the point (x, y) from the origin, without overflow on the way.</summary>
    public static double Hypot(double x, double y)
    {
        double size = Math.Max(Math.Abs(x), Math.Abs(y));
        DoubleDouble a = Scaled(x, size);
        DoubleDouble b = Scaled(y, size);
        if (HasLog(size))
        {
            return Math.ScaleB(((a * a) + (b * b)).Sqrt().High, Math.ILogB(size));
        }

        return double.IsInfinity(x) || double.IsInfinity(y) ? double.PositiveInfinity : size;
    }

    /// <summary>The sine and cosine of x times pi; exact at right angles.</summary>
    public static (double Sin, double Cos) SinCosPi(double x)
    {
        int k = (int)Math.Round(x % 2 * Steps);
        DoubleDouble rest = Arc * ((x % 2 * Steps) - k);
        return (SinNear(k, rest).High, SinNear(k + (Steps / 2), rest).High);
    }

    /// <summary>The tangent of x times pi.</summary>
    public static double TanPi(double x) => SinCosPi(x).Sin / SinCosPi(x).Cos;

    private static bool HasLog(double x) => x is > 0 and < double.PositiveInfinity;

    private static double Scaled(double x, double size) => Math.ScaleB(x, -Math.ILogB(size));

    private static DoubleDouble OtherLeg(DoubleDouble x) => ((1 - x) * (1 + x)).Sqrt();

    /// <summary>(e^x + sign e^-x) / 2, for x of at least 0.</summary>
    private static double Hyperbolic(double x, int sign) => x < 750 && ExpOf(x, out int twos) is var rising
        ? Math.ScaleB((rising + (Math.ScaleB(sign, -2 * twos) / rising)).High, twos - 1) : Exp(x);

    /// <summary>
    /// e^x divided by 2^twos. That factor is returned separately, since it may be outside the range of a double.
    /// </summary>
    private static DoubleDouble ExpOf(DoubleDouble x, out int twos)
    {
        double k = Math.Round(x.High * (Steps / Ln2Head));
        double most = x.High - (k * (Ln2Head / Steps));
        double least = x.Low - (k * (Ln2Tail / Steps));
        double r = most + least;
        double curve = r * r * (0.5 + (r * (1.0 / 6)) + (r * r * ((1.0 / 24) + (r * (1.0 / 120)) + (r * r / 720))));
        twos = (int)k >> BitOperations.Log2(Steps);
        DoubleDouble power = Powers[(int)k & (Steps - 1)];
        double p = DoubleDouble.Head(power.High);
        double m = DoubleDouble.Head(most);
        (double high, double low) = DoubleDouble.Sum(power.High, p * m);
        low += power.Low + ((power.High - p + power.Low) * m);
        return DoubleDouble.Sum(high, low + (power.High * (most - m + least + curve)));
    }

    /// <summary>With x = 2^twos (point + f), ln x is twos ln 2, plus the table's ln(point), plus 2 atanh(s),
    /// where s = f / (2 point + f).</summary>
    private static DoubleDouble LogOf(double x)
    {
        // The mantissa lies between 0.75 and 1.5, so that nothing cancels near 1.
        int lift = x < 1e-300 ? 62 : 0;
        long bits = BitConverter.DoubleToInt64Bits(lift == 0 ? x : x * (1L << 62));
        long exponent = (bits - BitConverter.DoubleToInt64Bits(0.75)) >> 52;
        double mantissa = BitConverter.Int64BitsToDouble(bits - (exponent << 52));
        double twos = exponent - lift;
        double j = Math.Round(mantissa * Steps);
        double point = j / Steps;
        double f = mantissa - point;
        double f1 = DoubleDouble.Head(f);
        double inverse = 1 / (mantissa + point);
        double s = f * inverse;
        double s1 = DoubleDouble.Head(s);
        double q = s * s;
        double s2 = (f - (2 * point * s1) - (f1 * s1) - ((f - f1) * s1)) * inverse;
        double curve = s * q * ((1.0 / 3) + (q * (0.2 + (q * (1.0 / 7)))));
        DoubleDouble log = Logs[(int)j];
        var coarse = DoubleDouble.Sum(twos * Ln2Head, log.High);
        var fine = DoubleDouble.Sum(coarse.High, 2 * s1);
        return DoubleDouble.Sum(fine.High, (twos * Ln2Tail) + log.Low + coarse.Low + fine.Low + (2 * (s2 + curve)));
    }

    /// <summary>The sine of x + arcs * pi / <see cref="Steps"/>. Large angles are reduced with big integers, with pi
    /// from Machin's formula.</summary>
    private static DoubleDouble SinOf(double x, int arcs)
    {
        if (Math.Abs(x) < 1e11)
        {
            double k = Math.Round(x * (Steps / Math.PI));
            return SinNear(
                (long)k + arcs,
                x - ((DoubleDouble)k * Arc.High) - ((DoubleDouble)k * Arc.Low) - (k * (PiThird / Steps)));
        }

        const int Bits = 1200;
        static BigInteger Acot(int n) => Enumerable.Range(0, Bits / 4).Reverse()
            .Aggregate(BigInteger.Zero, (sum, i) => ((BigInteger.One << Bits) / ((2 * i) + 1)) - (sum / (n * n))) / n;
        BigInteger arc = ((16 * Acot(5)) - (4 * Acot(239))) / Steps;
        BigInteger angle = new BigInteger(Scaled(x, x) * (1L << 52)) << (Bits + Math.ILogB(x) - 52);
        BigInteger whole = (angle + (angle.Sign * arc / 2)) / arc;
        BigInteger rest = (angle - (whole * arc)) >> (Bits - 200);
        var wide = DoubleDouble.Sum((double)rest, (double)(rest - new BigInteger((double)rest)));
        return SinNear((long)(whole % (2 * Steps)) + arcs, wide * Math.ScaleB(1, -200));
    }

    private static DoubleDouble SinNear(long arcs, DoubleDouble rest)
    {
        (DoubleDouble sin, DoubleDouble cos) = SinCosAt(arcs);
        double q = rest.High * rest.High;
        double even = q * (-0.5 + (q * ((1.0 / 24) + (q * ((-1.0 / 720) + (q * (1.0 / 40320)))))));
        double odd = rest.High * q * ((-1.0 / 6) + (q * ((1.0 / 120) - (q * (1.0 / 5040)))));
        return sin + ((sin.High * even) + (cos.High * odd)) + (cos * rest);
    }

    private static (DoubleDouble Sin, DoubleDouble Cos) SinCosAt(long arcs) =>
        (Sines[arcs & ((2 * Steps) - 1)], Sines[(arcs + (Steps / 2)) & ((2 * Steps) - 1)]);

    /// <summary>The angle of a point in the upper half plane. A cubic estimates it to within one table step; the point
    /// is rotated back by that estimate, and a series gives the remaining angle.</summary>
    private static double Angle(DoubleDouble y, DoubleDouble x)
    {
        double lean = (y.High - Math.Abs(x.High)) / (y.High + Math.Abs(x.High));
        int acute = (int)Math.Round(Steps / 4 * (1 + (lean * (1.24 - (0.24 * lean * lean)))));
        int arcs = x.High < 0 ? Steps - acute : acute;
        (DoubleDouble sin, DoubleDouble cos) = SinCosAt(arcs);
        DoubleDouble tan = ((y * cos) - (x * sin)) / ((x * cos) + (y * sin));
        double q = tan.High * tan.High;
        double curve = tan.High * q * ((-1.0 / 3) + (q * (0.2 + (q * ((-1.0 / 7) + (q * ((1.0 / 9) - (q / 11))))))));
        return ((Arc * arcs) + tan + curve).High;
    }

    private static DoubleDouble[] Table(int count, Func<int, DoubleDouble> at) =>
        [.. Enumerable.Range(0, count).Select(at)];

    private static DoubleDouble SinSeries(DoubleDouble x) => Series(x, n => x * x / (-2 * n * ((2 * n) + 1)));

    private static DoubleDouble AtanhSeries(DoubleDouble x) => Series(x, n => x * x * ((2 * n) - 1) / ((2 * n) + 1));

    /// <summary>Sums a series, given its first term and the ratios of successive terms. The number of terms suffices
    /// for the entries of the tables.</summary>
    private static DoubleDouble Series(DoubleDouble term, Func<int, DoubleDouble> ratio, int n = 1) =>
        n > 22 ? term : term + Series(term * ratio(n), ratio, n + 1);
}
