using TaskSwarm.Logistics.Agents;
using TaskSwarm.Routing.Lots;

namespace TaskSwarm.Logistics.Reauction;

/// <summary>How many rounds a re-auction has, how many lots are in each, and how it cools. It ends after its rounds or
/// at its deadline, and cools by whichever is nearer. Times are microseconds.</summary>
/// <param name="Rounds">The rounds that are planned.</param>
/// <param name="Lots">The lots of a round.</param>
/// <param name="From">When the first round begins.</param>
/// <param name="Until">No round begins later.</param>
/// <param name="IsBeforeDay">Whether it is the long one before the day.</param>
internal sealed record LotSchedule(int Rounds, int Lots, long From, long Until, bool IsBeforeDay)
{
    /// <summary>Before the day: the lots for each request, of which problems below so many requests get fewer.
    /// </summary>
    private const double LotsPerRequest = 360;
    private const double FullEffortFrom = 60;

    /// <summary>The same where requests have two stops, so that a bid takes longer.</summary>
    private const double LotsPerPickup = 240;

    /// <summary>A factor on both if the first calls have left requests open, however small the problem. Few lots fit
    /// into full routes.</summary>
    private const double EffortIfTight = 1.25;

    /// <summary>The rounds for each request, within limits. More rounds of fewer lots would be a little better, but
    /// take more messages and time.</summary>
    private const int RoundsPerRequest = 10;
    private const int MinRounds = 20;
    private const int MaxRounds = 500;

    /// <summary>More lots in a round than so many for each request would hardly differ.</summary>
    private const int MaxLotsPerRequest = 2;

    /// <summary>During the day: the lots of a round for each request, of at most so many requests for each new one.
    /// </summary>
    private const double DayLotsPerRequest = 1;
    private const int RequestsPerNewOne = 60;

    /// <summary>The first and the last tolerance, as shares of what a request usually costs.</summary>
    private static readonly (double Hot, double Cold) Cooling = (8, 0.1);
    private static readonly (double Hot, double Cold) DayCooling = (0.3, 0.03);

    /// <summary>The share of a re-auction in which room for open requests goes before the price.</summary>
    private const double ShareSeekingRoom = 0.4;

    public static LotSchedule BeforeDay(FleetPlan plan, int requests, int open, long now)
    {
        ReauctionOptions options = plan.Reauction;
        bool hasPickups = plan.Requests.Any(request => request.Pickup is not null && request.ReleaseMicros <= now);
        double lots = EffortOf(plan) * LotsOfRequest(plan, requests, hasPickups) * requests
            * (open > 0 ? EffortIfTight : Math.Min(1, requests / FullEffortFrom));
        double usual = Math.Clamp(RoundsPerRequest * requests, MinRounds, MaxRounds) * Math.Sqrt(options.Effort);
        int rounds = options.Rounds ?? (int)Math.Ceiling(usual);

        // On a slow network, the rounds that fit share all lots.
        double fitting = Math.Clamp((double)(plan.PlanningEndMicros - now) / RoundMicros(plan), 1, rounds);
        return new(rounds, LotsOfRound(lots / fitting, requests), now, plan.PlanningEndMicros, IsBeforeDay: true);
    }

    /// <summary>After a change: a burst of new requests gets more lots, and if some are open, more rounds. Later
    /// re-auctions come too late for those: by then the loads that are in the way are aboard.</summary>
    public static LotSchedule AfterChange(FleetPlan plan, int requests, int fresh, int open, long now)
    {
        const int MaxBurst = 10;
        const long MaxWait = 60 * TimeSpan.MicrosecondsPerSecond;
        int burst = Math.Clamp(fresh, 1, MaxBurst);
        int rounds = plan.DayRounds * (open > 0 ? burst : Math.Min(burst, 3));
        double lots = EffortOf(plan) * DayLotsPerRequest * Math.Min(requests, (long)RequestsPerNewOne * burst);
        long round = RoundMicros(plan);
        long until = now + Math.Min(rounds * round, Math.Max(MaxWait, round));
        return new(rounds, LotsOfRound(lots, requests), now, until, IsBeforeDay: false);
    }

    /// <summary>About how long a round takes without losses.</summary>
    public static long RoundMicros(FleetPlan plan) => Math.Max(1, LotAuction.StepsOfRound * 2 * plan.TalkTime.Micros);

    /// <summary>From 0 to 1, after so many rounds.</summary>
    public double ProgressAt(int rounds, long now) =>
        Math.Min(1, Math.Max((double)rounds / Rounds, (double)(now - From) / Math.Max(1, Until - From)));

    /// <summary>Whether room for open requests goes before the price.</summary>
    public bool SeeksRoomAt(double progress) => progress < ShareSeekingRoom || !IsBeforeDay;

    /// <param name="progress">From 0 to 1.</param>
    /// <param name="coolsFrom">The progress up to which it has sought room. That spoils the routes, so cooling begins
    /// only then.</param>
    /// <param name="options">Those of the scenario.</param>
    public LotOptions OptionsAt(double progress, double coolsFrom, ReauctionOptions options)
    {
        (double hot, double cold) = IsBeforeDay ? Cooling : DayCooling;
        double cooled = IsBeforeDay ? (progress - coolsFrom) / (1 - coolsFrom) : progress;
        return new LotOptions(Lots, options.ClusterSize, hot * StableMath.Pow(cold / hot, cooled))
        {
            Swaps = options.Swaps,
            SeeksRoom = SeeksRoomAt(progress),

            // During the day, the hours in which a request could have been served otherwise may have passed while it
            // had an award.
            MayReplace = IsBeforeDay,
        };
    }

    /// <summary>With a price on response times, a stop delays all later ones, so a bid evaluates the whole route for
    /// each position. Long routes then get fewer lots.</summary>
    private static double LotsOfRequest(FleetPlan plan, int requests, bool hasPickups)
    {
        // The lots for each request, times the square of the stops of a route.
        const double WorkWithPickups = 5000;
        const double Work = 40_000;
        double usual = hasPickups ? LotsPerPickup : LotsPerRequest;
        if (plan.Fleet[0].CostPerResponseSecond == 0)
        {
            return usual;
        }

        double stops = (hasPickups ? 2.0 : 1.0) * requests / plan.Fleet.Count;
        return Math.Min(usual, (hasPickups ? WorkWithPickups : Work) / (stops * stops));
    }

    /// <summary>Rush hours and chargers each make a bid take several times as long, since every position is then
    /// evaluated in full. Fewer lots keep the time of a run within bounds.</summary>
    private static double EffortOf(FleetPlan plan)
    {
        const double Slower = 4;
        bool hasHours = plan.Fleet.Any(static vehicle => vehicle.Roads is { DependsOnTime: true });
        bool hasChargers = plan.Fleet.Any(static vehicle => vehicle.Roads is { Chargers.Count: > 0 });
        return plan.Reauction.Effort / (hasHours ? Slower : 1) / (hasChargers ? Slower : 1);
    }

    private static int LotsOfRound(double wanted, int requests) =>
        (int)Math.Clamp(Math.Ceiling(wanted), 1, Math.Max(1, MaxLotsPerRequest * requests));
}
