namespace TaskSwarm.Crews.Lots;

/// <summary>
/// A market needs prices that add up, but a makespan is a maximum. So each worker pays a high power of its own time:
/// the sum of those ranks allocations as their p-norm does, which tends to the maximum as p grows.
/// </summary>
/// <param name="Level">The p-norm of all workers' amounts, at which a further second costs 1. If 0, only
/// <paramref name="Slope"/> counts.</param>
/// <param name="Squarings">The exponent p is 2 to this power.</param>
/// <param name="Slope">What a second costs far below the level, so that no time is wasted there.</param>
internal readonly record struct PeakPrice(double Level, int Squarings, double Slope)
{
    /// <summary>The <see cref="Slope"/> of all workers together.</summary>
    private const double TotalSlope = 0.02;

    public static PeakPrice For(IReadOnlyList<double> amounts, int squarings)
    {
        double most = amounts.Max();
        double norm = most > 0 ? amounts.Sum(amount => Power(amount / most, squarings)) : 0;
        for (int root = 0; root < squarings; root++)
        {
            norm = Math.Sqrt(norm);
        }

        return new PeakPrice(most * norm, squarings, TotalSlope / amounts.Count);
    }

    public double Of(double amount) =>
        (Slope * amount) + (Level > 0 ? Level / (1 << Squarings) * Power(amount / Level, Squarings) : 0);

    private static double Power(double x, int squarings)
    {
        for (int i = 0; i < squarings; i++)
        {
            x *= x;
        }

        return x;
    }
}
