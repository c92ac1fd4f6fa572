using TaskSwarm.FormationFlight.Missions;

namespace TaskSwarm.FormationFlight.Surveys;

/// <summary>
/// Chooses how far apart the strips of a search may lie. A drone does not know its GPS error, so it cannot detect the
/// gaps that the error leaves; only overlap closes them.
/// </summary>
internal static class StripSpacing
{
    /// <summary>The expected share of unseen ground that a tightened spacing aims for.</summary>
    private const double Unseen = 0.002;

    /// <summary>
    /// The requested spacing is kept if at most this share would stay unseen, since one more strip may be a long
    /// flight.
    /// </summary>
    private const double Tolerated = 0.005;

    /// <summary>The outermost strip reaches beyond the area by so many standard deviations, or lies on its edge.
    /// </summary>
    private const double EdgeDeviations = 2.5;

    /// <summary>The size of the mean, and the standard deviation, of min(0, x) for a standard normal x.</summary>
    private const double LowMean = 0.4, LowDeviation = 0.58;
    private const double Closest = 0.1;
    private const double Tightening = 0.98;

    /// <summary>
    /// The number of points, from a strip to midway to the next, at which the chance of a miss is computed.
    /// </summary>
    private const int Places = 64;

    /// <summary>The spacing that swath and overlap ask for, m.</summary>
    public static double Asked(SearchSection search) => search.Swath * (1 - search.Overlap);

    /// <summary>
    /// The requested spacing, tightened if the GPS noise (m) would leave gaps, down to about a tenth of the swath.
    /// </summary>
    public static double For(SearchSection search, double noise)
    {
        double spacing = Asked(search);
        if (noise <= 0 || Missed(search, noise, spacing) <= Tolerated)
        {
            return spacing;
        }

        while (spacing > Closest * search.Swath && Missed(search, noise, spacing) > Unseen)
        {
            spacing *= Tightening;
        }

        return spacing;
    }

    /// <summary>By how much the area is widened on both sides before strips at a spacing are laid over it, m.</summary>
    public static double Widening(SearchSection search, double noise, double spacing)
    {
        double inset = Math.Max(0, (search.Swath / 2) - (EdgeDeviations * noise));
        return spacing < Asked(search) ? Math.Max(0, (spacing / 2) - inset) : 0;
    }

    /// <summary>The chance that no strip sees a place, if their errors are independent. A drone that is too low sees
    /// a narrower swath.</summary>
    private static double Missed(SearchSection search, double noise, double spacing)
    {
        double lost = search.Swath / 2 * Math.Min(1, noise / search.Height);
        double half = (search.Swath / 2) - (LowMean * lost);
        double deviation = StableMath.Hypot(noise, LowDeviation * lost);
        int strips = 1 + (int)Math.Min(1000, (half + (4 * deviation)) / spacing);
        double sum = 0;
        for (int place = 0; place < Places; place++)
        {
            double missed = 1;
            for (int strip = -strips; strip <= strips; strip++)
            {
                double aside = spacing * (strip + ((place + 1.0) / (2 * Places)));
                missed *= Beyond((half - aside) / deviation) + Beyond((half + aside) / deviation);
            }

            // The gaps lie midway between two strips, which the trapezoidal rule counts half.
            sum += place == Places - 1 ? missed / 2 : missed;
        }

        return sum / Places;
    }

    /// <summary>The chance that a standard normal number exceeds x, within 0.00014 (Bowling et al., Journal of
    /// Industrial Engineering and Management 2(1), 2009).</summary>
    private static double Beyond(double x) =>
        1 / (1 + StableMath.Exp(Math.Clamp((1.5976 * x) + (0.07056 * x * x * x), -50, 50)));
}
