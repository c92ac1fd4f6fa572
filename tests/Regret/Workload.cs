using TaskSwarm.Kernel.Random;

namespace TaskSwarm.Regret;

internal enum Arrivals
{
    AtTheStart,
    Steady,
    Bursts,
}

/// <summary>The sort of a random scenario. Any 24 neighbouring seeds have all sorts.</summary>
/// <param name="Arrivals">When work becomes known.</param>
/// <param name="IsOverload">Whether it arrives faster than it can be done.</param>
/// <param name="HasDueTimes">Whether it is due at some time.</param>
/// <param name="HasFeature">Whether it has places, set-ups, transfers or unlike instances, as fits the kind.</param>
internal readonly record struct Workload(Arrivals Arrivals, bool IsOverload, bool HasDueTimes, bool HasFeature)
{
    /// <summary>The work that arrives in a time, as a share of what can be done in it.</summary>
    public double Load => IsOverload ? 1.4 : 0.6;

    public static Workload Of(int seed) =>
        new((Arrivals)(seed % 3), seed / 3 % 2 == 1, seed / 6 % 2 == 1, seed / 12 % 2 == 1);

    /// <summary>The seconds at which some jobs arrive, ascending; bursts have four to twelve.</summary>
    /// <param name="random">Draws the gaps.</param>
    /// <param name="count">The number of jobs.</param>
    /// <param name="pace">The seconds that the whole crew needs for one more job.</param>
    public double[] Times(RandomStream random, int count, double pace)
    {
        double[] times = new double[count];
        for (int first = 0; first < count && Arrivals != Arrivals.AtTheStart;)
        {
            int together = Math.Min(count - first, Arrivals == Arrivals.Bursts ? 4 + random.NextInt(9) : 1);
            Array.Fill(times, times[first], first, together);
            first += together;
            if (first < count)
            {
                times[first] = times[first - 1] + random.NextExponential(together * pace / Load);
            }
        }

        return times;
    }

    /// <summary>The seconds that a job is allowed: one and a half to four times its own work, and where all are there
    /// from the start, a share of the time that all take, which is too small under overload.</summary>
    public double Allowed(RandomStream random, double own, double all) => (own * random.NextUniform(1.5, 4))
        + (Arrivals == Arrivals.AtTheStart ? random.NextDouble() * all / Load : 0);

    public string Describe(string feature) => string.Join(", ", (string[])
        [$"{Arrivals}", IsOverload ? "overload" : "light", .. HasDueTimes ? ["due times"] : (string[])[],
            .. HasFeature ? [feature] : (string[])[]]);
}
