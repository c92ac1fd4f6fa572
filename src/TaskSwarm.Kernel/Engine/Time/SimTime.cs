using System.Globalization;
using System.Numerics;
using System.Runtime.CompilerServices;

namespace TaskSwarm.Kernel.Time;

/// <summary>An instant of simulated time: whole microseconds since the start of the run.</summary>
/// <param name="Micros">Microseconds since the start; never negative in a run.</param>
public readonly record struct SimTime(long Micros) : IComparable<SimTime>
{
    /// <summary>The start of the run.</summary>
    public static readonly SimTime Zero = new(0);

    /// <summary>Later than every instant of any run. No sum reaches it, and adding to it leaves it unchanged.</summary>
    public static readonly SimTime Never = new(long.MaxValue);

    /// <summary>Seconds since the start.</summary>
    public double Seconds => Micros / 1e6;

    /// <summary>The instant nearest to <paramref name="seconds"/> after the start.</summary>
    public static SimTime FromSeconds(double seconds) => new(SimDuration.FromSeconds(seconds).Micros);

    /// <inheritdoc/>
    public int CompareTo(SimTime other) => Micros.CompareTo(other.Micros);

    /// <summary>Display text: seconds with their fraction and the unit.</summary>
    public override string ToString() =>
        this == Never ? "never" : Seconds.ToString("0.######", CultureInfo.InvariantCulture) + "s";

    /// <summary>The instant <paramref name="d"/> after <paramref name="t"/>.</summary>
    public static SimTime operator +(SimTime t, SimDuration d) =>
        t == Never ? Never : new(SimDuration.Add(t.Micros, d.Micros));

    /// <summary>The instant <paramref name="d"/> before <paramref name="t"/>.</summary>
    public static SimTime operator -(SimTime t, SimDuration d) =>
        t == Never ? Never : new(SimDuration.Subtract(t.Micros, d.Micros));

    /// <summary>The duration from <paramref name="b"/> to <paramref name="a"/>.</summary>
    public static SimDuration operator -(SimTime a, SimTime b) => new(SimDuration.Subtract(a.Micros, b.Micros));

    /// <summary>Whether <paramref name="a"/> is earlier.</summary>
    public static bool operator <(SimTime a, SimTime b) => a.Micros < b.Micros;

    /// <summary>Whether <paramref name="a"/> is later.</summary>
    public static bool operator >(SimTime a, SimTime b) => a.Micros > b.Micros;

    /// <summary>Whether <paramref name="a"/> is not later.</summary>
    public static bool operator <=(SimTime a, SimTime b) => a.Micros <= b.Micros;

    /// <summary>Whether <paramref name="a"/> is not earlier.</summary>
    public static bool operator >=(SimTime a, SimTime b) => a.Micros >= b.Micros;

    /// <summary>The earlier of two instants.</summary>
    public static SimTime Min(SimTime a, SimTime b) => a.Micros <= b.Micros ? a : b;

    /// <summary>The later of two instants.</summary>
    public static SimTime Max(SimTime a, SimTime b) => a.Micros >= b.Micros ? a : b;
}

/// <summary>
/// A duration of simulated time in whole microseconds. Arithmetic saturates at <see cref="Longest"/>: a task that takes
/// a million years never ends in a run, and is no error.
/// </summary>
/// <param name="Micros">Microseconds; may be negative as a difference of two instants.</param>
public readonly record struct SimDuration(long Micros) : IComparable<SimDuration>
{
    private const long MaxMicros = (1L << 62) - 1;

    /// <summary>Zero duration.</summary>
    public static readonly SimDuration Zero = new(0);

    /// <summary>The limit at which arithmetic saturates, some 146,000 years; its negative for differences.</summary>
    public static readonly SimDuration Longest = new(MaxMicros);

    /// <summary>The longest duration of a run, 3650 days.</summary>
    public static readonly SimDuration LongestRun = new(3650L * 86_400 * 1_000_000);

    /// <summary>The duration in seconds.</summary>
    public double Seconds => Micros / 1e6;

    /// <summary>The duration nearest to <paramref name="seconds"/>, halves away from zero.</summary>
    /// <exception cref="ArgumentOutOfRangeException">Not a number.</exception>
    public static SimDuration FromSeconds(double seconds) =>
        FromMicros(Math.Round(seconds * 1e6, MidpointRounding.AwayFromZero));

    /// <summary>The smallest whole number of microseconds that is not below <paramref name="seconds"/>.</summary>
    /// <exception cref="ArgumentOutOfRangeException">Not a number.</exception>
    public static SimDuration CeilingSeconds(double seconds) => FromMicros(Math.Ceiling(seconds * 1e6));

    /// <summary>A duration of <paramref name="millis"/> milliseconds.</summary>
    public static SimDuration FromMillis(long millis) => new SimDuration(millis) * 1000;

    /// <summary>A sum of microseconds, saturated at <see cref="Longest"/> either way.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    internal static long Add(long a, long b)
    {
        long sum = unchecked(a + b);
        bool wrapped = ((a ^ sum) & (b ^ sum)) < 0;
        if (wrapped)
        {
            return a < 0 ? -MaxMicros : MaxMicros;
        }

        return Math.Max(-MaxMicros, Math.Min(sum, MaxMicros));
    }

    /// <summary>A difference of microseconds, saturated at <see cref="Longest"/> either way.</summary>
    internal static long Subtract(long a, long b) => Add(a, b == long.MinValue ? long.MaxValue : -b);

    private static SimDuration FromMicros(double micros) => double.IsNaN(micros)
        ? throw new ArgumentOutOfRangeException(nameof(micros), micros, "A simulated span must be a number.")
        : new SimDuration(Math.Clamp((long)micros, -Longest.Micros, Longest.Micros));

    /// <inheritdoc/>
    public int CompareTo(SimDuration other) => Micros.CompareTo(other.Micros);

    /// <summary>Display text: seconds with their fraction and the unit.</summary>
    public override string ToString() => Seconds.ToString("0.######", CultureInfo.InvariantCulture) + "s";

    /// <summary>The same length of simulated time, rounded to whole microseconds.</summary>
    public static implicit operator SimDuration(TimeSpan span) =>
        new((long)Math.Round((decimal)span.Ticks / TimeSpan.TicksPerMicrosecond, MidpointRounding.AwayFromZero));

    /// <summary>The sum of two durations.</summary>
    public static SimDuration operator +(SimDuration a, SimDuration b) => new(Add(a.Micros, b.Micros));

    /// <summary>The difference of two durations.</summary>
    public static SimDuration operator -(SimDuration a, SimDuration b) => new(Subtract(a.Micros, b.Micros));

    /// <summary>A whole multiple of a duration.</summary>
    public static SimDuration operator *(SimDuration a, long factor)
    {
        long high = Math.BigMul(a.Micros, factor, out long low);
        long saturated = high < 0 ? long.MinValue : long.MaxValue;
        long product = high == low >> 63 ? low : saturated;
        return new SimDuration(Math.Clamp(product, -Longest.Micros, Longest.Micros));
    }

    /// <summary>Whether <paramref name="a"/> is shorter.</summary>
    public static bool operator <(SimDuration a, SimDuration b) => a.Micros < b.Micros;

    /// <summary>Whether <paramref name="a"/> is longer.</summary>
    public static bool operator >(SimDuration a, SimDuration b) => a.Micros > b.Micros;

    /// <summary>Whether <paramref name="a"/> is not longer.</summary>
    public static bool operator <=(SimDuration a, SimDuration b) => a.Micros <= b.Micros;

    /// <summary>Whether <paramref name="a"/> is not shorter.</summary>
    public static bool operator >=(SimDuration a, SimDuration b) => a.Micros >= b.Micros;
}

/// <summary>
/// Durations of simulated time as literals: <c>20.Milliseconds()</c>, <c>1.5.Hours()</c>. Rounded to whole
/// microseconds.
/// </summary>
public static class Durations
{
    extension<T>(T count)
        where T : INumber<T>
    {
        /// <summary>A number of milliseconds.</summary>
        public SimDuration Milliseconds() => Of(count, seconds: 0.001);

        /// <summary>A number of seconds.</summary>
        public SimDuration Seconds() => Of(count, seconds: 1);

        /// <summary>A number of minutes.</summary>
        public SimDuration Minutes() => Of(count, seconds: 60);

        /// <summary>A number of hours.</summary>
        public SimDuration Hours() => Of(count, seconds: 3600);

        /// <summary>A number of days.</summary>
        public SimDuration Days() => Of(count, seconds: 86_400);
    }

    private static SimDuration Of<T>(T count, double seconds)
        where T : INumber<T>
        => SimDuration.FromSeconds(double.CreateChecked(count) * seconds);
}
