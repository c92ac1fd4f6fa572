using TaskSwarm.Kernel.Time;
using TaskSwarm.Routing.Lots;

namespace TaskSwarm.FormationFlight.Visits;

/// <summary>
/// The schedule of one re-auction session. Drones cannot wait for a long session, so they fly on their first awards,
/// and each further session is twice as long as the last.
/// </summary>
/// <param name="Rounds">The rounds that are planned.</param>
/// <param name="Lots">The number of points for which each round offers lots.</param>
/// <param name="Until">No round begins later.</param>
internal sealed record LotRounds(int Rounds, int Lots, SimTime Until)
{
    private const int FirstRounds = 4;
    private const int LotSize = 5;

    /// <summary>The lots of a round for each point.</summary>
    private const double LotsPerPoint = 1;

    /// <summary>Each new point justifies lots for this many points.</summary>
    private const int PointsPerNewOne = 30;

    /// <summary>A session of more than one round lasts at most this long, s: the points that a drone reaches
    /// meanwhile cannot move.</summary>
    private const double MaxSeconds = 10;

    /// <summary>
    /// The annealing temperatures at the start and the end of a session, as shares of a point's usual cost.
    /// </summary>
    private const double Hot = 0.3, Cold = 0.02;

    /// <summary>How many sessions to hold after a change that brought <paramref name="fresh"/> new points.</summary>
    public static int SessionsAfter(int fresh) => fresh switch
    {
        0 => 1,
        < 4 => 2,
        _ => 4,
    };

    public static LotOptions OptionsFor(int points, double heat) =>
        new((int)Math.Ceiling(LotsPerPoint * points), LotSize, heat) { MayReplace = false };

    /// <param name="effort">The strategy's effort, which scales the number of rounds.</param>
    /// <param name="session">Its number since the last change, from 0.</param>
    /// <param name="points">The points that are not done, and how many of them that change has brought.</param>
    /// <param name="now">When it begins.</param>
    /// <param name="talkTime">The longest time for a message.</param>
    public static LotRounds Of(
        double effort, int session, (int All, int Fresh) points, SimTime now, SimDuration talkTime)
    {
        SimDuration round = talkTime * (2 * LotAuction.StepsOfRound);
        double wanted = Math.Ceiling((FirstRounds << session) * effort);
        int rounds = (int)Math.Clamp(MaxSeconds / round.Seconds, 1, Math.Max(1, wanted));
        int lots = Math.Min(points.All, PointsPerNewOne * Math.Max(1, points.Fresh));
        return new LotRounds(rounds, lots, now + (round * rounds));
    }

    /// <summary>The options for the next round, after <paramref name="held"/> rounds.</summary>
    public LotOptions OptionsAfter(int held) =>
        OptionsFor(Lots, Hot * StableMath.Pow(Cold / Hot, (held + 1.0) / Rounds)) with { SeeksRoom = held % 2 == 0 };
}
