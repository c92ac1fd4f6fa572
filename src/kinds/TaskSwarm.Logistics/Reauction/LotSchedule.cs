using TaskSwarm.Logistics.Agents;
using TaskSwarm.Routing.Lots;

namespace TaskSwarm.Logistics.Reauction;

/// <summary>The schedule of a re-auction: its number of rounds, the lots per round, and its annealing temperature. The
/// re-auction ends after its rounds or at its deadline, and cools according to whichever is nearer. Times are
/// microseconds.</summary>
/// <param name="Rounds">The rounds that are planned.</param>
/// <param name="Lots">The number of lots per round.</param>
/// <param name="From">When the first round begins.</param>
/// <param name="Until">The deadline: no round begins later.</param>
/// <param name="IsBeforeDay">Whether this is the long re-auction before the working day.</param>
internal sealed record LotSchedule(int Rounds, int Lots, long From, long Until, bool IsBeforeDay)
{
    /// <summary>The number of lots per request in the re-auction before the day. Problems with fewer than
    /// <see cref="FullEffortFrom"/> requests get proportionally fewer lots.</summary>
    private const double LotsPerRequest = 360;
    private const double FullEffortFrom = 60;

    /// <summary>Replaces <see cref="LotsPerRequest"/> if requests have a pickup as well as a delivery, which makes bids
    /// slower to compute.</summary>
    private const double LotsPerPickup = 240;

    /// <summary>Multiplies the number of lots if the first calls for bids have left requests unassigned, however small
    /// the problem. More lots are needed because few of them fit into full routes.</summary>
    private const double EffortIfTight = 1.25;

    /// <summary>The number of rounds per request, clamped to <see cref="MinRounds"/> and <see cref="MaxRounds"/> in
    /// total. More rounds with fewer lots would give slightly better routes, but take more messages and time.</summary>
    private const int RoundsPerRequest = 10;
    private const int MinRounds = 20;
    private const int MaxRounds = 500;

    /// <summary>A round has at most this many lots per request; further lots would be near duplicates.</summary>
    private const int MaxLotsPerRequest = 2;

    /// <summary>The number of lots per request in a round during the day. At most <see cref="RequestsPerNewOne"/>
    /// requests are counted for each new request.</summary>
    private const double DayLotsPerRequest = 1;
    private const int RequestsPerNewOne = 60;

    /// <summary>The first and last annealing temperature: the tolerated price increase, as a share of a request's usual
    /// cost.</summary>
    private static readonly (double Hot, double Cold) Cooling = (8, 0.1);
    private static readonly (double Hot, double Cold) DayCooling = (0.3, 0.03);

    /// <summary>The share of a re-auction, from its start, in which placing unassigned requests matters more than the
    /// price.</summary>
    private const double ShareSeekingRoom = 0.4;

    public static LotSchedule BeforeDay(FleetPlan plan, int requests, int open, long now)
    {
        ReauctionOptions options = plan.Reauction;
        bool hasPickups = plan.Requests.Any(request => request.Pickup is not null && request.ReleaseMicros <= now);
        double lots = EffortOf(plan) * LotsOfRequest(plan, requests, hasPickups) * requests
            * (open > 0 ? EffortIfTight : Math.Min(1, requests / FullEffortFrom));
        double usual = Math.Clamp(RoundsPerRequest * requests, MinRounds, MaxRounds) * Math.Sqrt(options.Effort);
        int rounds = options.Rounds ?? (int)Math.Ceiling(usual);

        // On a slow network fewer rounds fit into the planning time, so spread all lots over those rounds.
        double fitting = Math.Clamp((double)(plan.PlanningEndMicros - now) / RoundMicros(plan), 1, rounds);
        return new(rounds, LotsOfRound(lots / fitting, requests), now, plan.PlanningEndMicros, IsBeforeDay: true);
    }

    /// <summary>The schedule of a short re-auction after a change during the day. A burst of new requests gets more
    /// lots, and more rounds if some are unassigned. A later re-auction could not place those, because the loads that
    /// block them would be aboard by then.</summary>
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

    /// <summary>The approximate duration of a round if no message is lost.</summary>
    public static long RoundMicros(FleetPlan plan) => Math.Max(
        1, (LotAuction.StepsOfRound + (plan.ClearsLots ? LotAuction.StepsToClear : 0)) * 2 * plan.TalkTime.Micros);

    /// <summary>The re-auction's progress from 0 to 1, by rounds held or by elapsed time, whichever is further.
    /// </summary>
    public double ProgressAt(int rounds, long now) =>
        Math.Min(1, Math.Max((double)rounds / Rounds, (double)(now - From) / Math.Max(1, Until - From)));

    /// <summary>Whether placing unassigned requests matters more than the price at this stage.</summary>
    public bool SeeksRoomAt(double progress) => progress < ShareSeekingRoom || !IsBeforeDay;

    /// <param name="progress">The re-auction's progress, from 0 to 1.</param>
    /// <param name="coolsFrom">The progress up to which the re-auction gave priority to unassigned requests. That makes
    /// routes more expensive, so cooling begins only afterwards.</param>
    /// <param name="options">The scenario's re-auction options.</param>
    public LotOptions OptionsAt(double progress, double coolsFrom, ReauctionOptions options)
    {
        (double hot, double cold) = IsBeforeDay ? Cooling : DayCooling;
        double cooled = IsBeforeDay ? (progress - coolsFrom) / (1 - coolsFrom) : progress;
        return new LotOptions(Lots, options.ClusterSize, hot * StableMath.Pow(cold / hot, cooled))
        {
            Swaps = options.Swaps,
            SeeksRoom = SeeksRoomAt(progress),

            // No request may be displaced during the day: its other chances of being served may have passed while it
            // held its award.
            MayReplace = IsBeforeDay,
        };
    }

    /// <summary>The number of lots per request. If response time has a price, long routes get fewer lots: a new stop
    /// then delays all later stops, so a bid must evaluate the whole route for each position.</summary>
    private static double LotsOfRequest(FleetPlan plan, int requests, bool hasPickups)
    {
        // Work budgets: the lots per request, times the square of the number of stops per route.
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

    /// <summary>The effort factor, reduced for rush hours and for chargers to bound the run time. Each of these makes a
    /// bid several times slower, since every insertion position must be evaluated in full.</summary>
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
