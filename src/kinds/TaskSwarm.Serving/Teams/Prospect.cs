namespace TaskSwarm.Serving.Teams;

/// <summary>An answer as expected or as it came: the chance that it is right, its US dollars and its seconds.
/// Operators work on each of the three.</summary>
internal readonly record struct Prospect(double Chance, double Usd, double Seconds)
{
    public static Prospect operator +(Prospect a, Prospect b) =>
        new(a.Chance + b.Chance, a.Usd + b.Usd, a.Seconds + b.Seconds);

    public static Prospect operator -(Prospect a, Prospect b) => a + (b * -1);

    public static Prospect operator *(Prospect a, Prospect b) =>
        new(a.Chance * b.Chance, a.Usd * b.Usd, a.Seconds * b.Seconds);

    public static Prospect operator *(Prospect a, double factor) => a * new Prospect(factor, factor, factor);

    public static Prospect MeanOf(IReadOnlyList<Prospect> all) => new(
        all.Average(one => one.Chance), all.Average(one => one.Usd), all.Average(one => one.Seconds));
}
