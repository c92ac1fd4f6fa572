using System.Globalization;

namespace TaskSwarm.Reports.Pictures;

/// <summary>The few round values at which an axis is labelled: multiples of 1, 2 or 5 times a power of ten.</summary>
internal static class RoundTicks
{
    private const int MostSteps = 8;
    private const double Rounding = 1e-9;

    private static readonly double[] Factors = [1, 2, 5, 10];

    /// <summary>The most steps on a horizontal axis of some pixels.</summary>
    public static int Across(float width) => Math.Clamp((int)(width / 80), 3, MostSteps);

    /// <summary>The most steps on a vertical axis of some pixels.</summary>
    public static int Up(float height) => Math.Clamp((int)(height / 36), 4, MostSteps);

    /// <summary>The ticks in a range, at least <paramref name="leastStep"/> apart, such as 1 for counts.</summary>
    public static IEnumerable<(double At, string Label)> Within(
        double low, double high, int steps, double leastStep = 0)
    {
        double step = Math.Max(leastStep, StepOf(high - low, steps));
        string format = "N" + (int)Math.Clamp(-Math.Floor(Math.Log10(step) + Rounding), 0, 15);
        double first = Math.Ceiling((low / step) - Rounding);
        for (int i = 0; i <= steps && first + i <= (high / step) + Rounding; i++)
        {
            double at = (first + i) * step;
            bool isLong = step is < 1e-5 or >= 1e7 && at != 0;
            yield return (at, at.ToString(isLong ? "0.#####e0" : format, CultureInfo.InvariantCulture));
        }
    }

    /// <summary>The least round length of which so many cover a span.</summary>
    public static double StepOf(double span, int steps)
    {
        double least = span > 0 && double.IsFinite(span) ? span / steps : 1;
        double power = Math.Pow(10, Math.Floor(Math.Log10(least)));
        return power * Array.Find(Factors, factor => factor * power >= least * (1 - Rounding));
    }

    /// <summary>The powers of ten on an axis of decimal logarithms.</summary>
    public static IEnumerable<(double At, string Label)> Powers(double low, double high)
    {
        for (double power = Math.Ceiling(low); power <= high; power++)
        {
            yield return (power, Math.Pow(10, power).ToString("#,0.######", CultureInfo.InvariantCulture));
        }
    }

    /// <summary>1 if all values are whole, as counts are; else 0.</summary>
    public static double LeastStepOf(IReadOnlyCollection<double> values) =>
        values.All(double.IsInteger) && values.Any(value => value > 1) ? 1 : 0;
}
