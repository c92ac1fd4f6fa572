namespace TaskSwarm.Routing.Slack;

/// <summary>An uncertain instant, in microseconds: its mean, the variance and third cumulant of its independent delays,
/// and the standard deviation of those that a jam causes together.</summary>
internal readonly record struct Spread(double Mean, double Variance = 0, double Third = 0, double Common = 0)
{
    /// <summary>For a chance from 0.5, to 0.00045 (Abramowitz and Stegun 26.2.23).</summary>
    public static double NormalQuantile(double chance)
    {
        double t = Math.Sqrt(-2 * StableMath.Log(1 - chance));
        return t - ((2.515517 + (t * (0.802853 + (t * 0.010328))))
            / (1 + (t * (1.432788 + (t * (0.189269 + (t * 0.001308)))))));
    }

    /// <summary>A delay of a length that happens so many times on average.</summary>
    public static Spread Rare(double times, double length) =>
        new(times * length, times * length * length, times * length * length * length);

    public static Spread operator +(in Spread a, in Spread b) =>
        new(a.Mean + b.Mean, a.Variance + b.Variance, a.Third + b.Third, a.Common + b.Common);

    public Spread Times(double x) => new(Mean * x, Variance * x * x, Third * x * x * x, Common * x);

    /// <summary>How far above the mean the quantile lies that is <paramref name="z"/> for a normal instant (Cornish
    /// and Fisher 1937). The expansion overshoots for rare, long delays, so its correction is limited.</summary>
    public double Margin(double z)
    {
        double variance = Variance + (Common * Common);
        double normal = z * Math.Sqrt(variance);
        return normal + Math.Min(normal / 2, Math.Max(0, (z * z) - 1) * Third / ((6 * variance) + 1));
    }

    /// <summary>After waiting until a time. The quantile stays where it was, unless the wait takes up all delays.
    /// </summary>
    public Spread NotBefore(double time, double z) => time <= Mean ? this
        : Times(Math.Max(0, 1 - ((time - Mean) / (Margin(z) + 1)))) with { Mean = time };
}
