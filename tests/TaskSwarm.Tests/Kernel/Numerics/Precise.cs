using System.Numerics;

namespace TaskSwarm.Tests.Kernel.Numerics;

/// <summary>A number with 320 binary places, and functions by their plain series: slow, and without tables.</summary>
internal readonly record struct Precise(BigInteger Units)
{
    private const int Places = 320;

    public static Precise Ln2 { get; } = 2 * OddSeries((Precise)1 / 3, 1);

    public static Precise Pi { get; } = 4 * (OddSeries(0.5, -1) + OddSeries((Precise)1 / 3, -1));

    public static implicit operator Precise(double x) =>
        x == 0 ? default : new(new BigInteger(Math.ScaleB(x, 52 - Math.ILogB(x))) << (Places + Math.ILogB(x) - 52));

    public static Precise operator +(Precise a, Precise b) => new(a.Units + b.Units);

    public static Precise operator -(Precise a, Precise b) => new(a.Units - b.Units);

    public static Precise operator *(Precise a, Precise b) => new((a.Units * b.Units) >> Places);

    public static Precise operator /(Precise a, Precise b) => new((a.Units << Places) / b.Units);

    public static Precise Exp(Precise x)
    {
        int twos = (int)(x.Units / Ln2.Units);
        return new(Series(1, x - (twos * Ln2), n => (1, n)).Units << twos);
    }

    public static Precise Log(Precise x)
    {
        int twos = (int)(x * 0.7).Units.GetBitLength() - Places;
        var mantissa = new Precise(x.Units >> twos);
        return (twos * Ln2) + (2 * OddSeries((mantissa - 1) / (mantissa + 1), 1));
    }

    public static Precise Sqrt(Precise x) => Exp(Log(x) / 2);

    public static Precise Sin(Precise x)
    {
        var rest = new Precise(x.Units % (2 * Pi).Units);
        return Series(rest, rest * rest, n => (-1, 2 * n * ((2 * n) + 1)));
    }

    public static Precise Cos(Precise x) => Sin(x + (Pi / 2));

    /// <summary>One step of Newton's method triples the digits of the platform's answer.</summary>
    public static Precise Atan2(Precise y, Precise x)
    {
        Precise guess = Math.Atan2((double)y.Units, (double)x.Units), sin = Sin(guess), cos = Cos(guess);
        return guess + (((y * cos) - (x * sin)) / ((x * cos) + (y * sin)));
    }

    /// <summary>The error of a double, in units in the last place of this number.</summary>
    public double ErrorOf(double x) =>
        (double)(BigInteger.Abs((this - x).Units) >> ((int)BigInteger.Abs(Units).GetBitLength() - 73)) / (1 << 20);

    /// <summary>atanh x for a sign of 1, atan x for -1.</summary>
    private static Precise OddSeries(Precise x, int sign) => Series(x, x * x, n => (sign * ((2 * n) - 1), (2 * n) + 1));

    private static Precise Series(Precise term, Precise factor, Func<int, (int Times, int Over)> ratio)
    {
        Precise sum = 0;
        for (int n = 1; !term.Units.IsZero; n++)
        {
            sum += term;
            term = new((term * factor).Units * ratio(n).Times / ratio(n).Over);
        }

        return sum;
    }
}
