using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Routing.Lots;

namespace TaskSwarm.Crews.Lots;

/// <summary>The rounds of a session. It ends after them or at its deadline, and cools by whichever is nearer.</summary>
/// <param name="Rounds">The rounds that are planned.</param>
/// <param name="Wanted">The rounds that it would have with time enough.</param>
/// <param name="Lots">The lots of each round.</param>
/// <param name="From">When it begins.</param>
/// <param name="Until">No round begins later.</param>
/// <param name="HandedOver">When its awards will have arrived.</param>
/// <param name="IsBeforeOpening">Whether it ends before any work begins.</param>
internal sealed record SessionSchedule(
    int Rounds, int Wanted, int Lots, SimTime From, SimTime Until, SimTime HandedOver, bool IsBeforeOpening)
{
    /// <summary>The lots of a session before the opening at effort 1: for each task, and at most. Fewer tasks than
    /// <see cref="FullEffortFrom"/> get fewer lots for each.</summary>
    private const double LotsPerTask = 150, MaxLots = 15_000, FullEffortFrom = 30;

    /// <summary>The most lots if only the distance counts. A few agents then take all tasks, and each bid values one of
    /// their long queues.</summary>
    private const double MaxLotsOfTours = 7_000;

    /// <summary>The share of those lots that a session gets while work is under way, or if others follow it.</summary>
    private const double WorkShare = 0.15;

    /// <summary>The share of the mean duration of a task that such a session may take.</summary>
    private const double TimeShare = 0.05;

    private const int MinRounds = 8, MaxRounds = 300;

    /// <summary>If few rounds fit into the time, each has up to so many lots for each task.</summary>
    private const int MaxLotsOfRound = 8;

    private const int LotSize = 8;

    /// <summary>The bidders for a lot. Without places, nothing tells whose bid may be low, so more are asked.</summary>
    private const int NearBidders = 4, AnyBidders = 12;

    /// <summary>The first <see cref="LotOptions.Heat"/> before and after the opening, and the last.</summary>
    private const double Hot = 0.7, HotAtWork = 0.2, Cold = 0.1;

    /// <summary>The first share of a session, in which room for open tasks matters more than the price.</summary>
    private const double RoomShare = 0.4;

    private const int FirstSquarings = 3, LastSquarings = 6;

    /// <summary>The round trips for the last round, the offers of times and the awards.</summary>
    private const int StepsToClose = 2 * LotAuction.StepsOfRound;

    /// <summary>So often the workers are told a new <see cref="PeakPrice"/>.</summary>
    private const int Stages = 8;

    public static SessionSchedule Of(
        CrewState crew, int tasks, AgentContext context, SimDuration roundTrip, PlanningWindow window)
    {
        SimTime now = context.Now;
        SimDuration round = roundTrip * LotAuction.StepsOfRound;
        SimDuration closing = roundTrip * StepsToClose;
        SimTime opening = window.Begin(context);
        bool isBeforeOpening = now + round + closing <= opening;
        double most = crew.Plan.Whole.Objective is { Distance: > 0, Makespan: 0 } ? MaxLotsOfTours : MaxLots;
        double lots = crew.Plan.Options.Effort * (isBeforeOpening && !window.WasLimited ? 1 : WorkShare)
            * Math.Min(most, LotsPerTask * tasks * Math.Min(1, tasks / FullEffortFrom));

        // One or two tasks leave little to try.
        double wanted = Math.Min(2.0 * tasks * tasks, Math.Clamp(2 * lots / tasks, MinRounds, MaxRounds));

        // An idle worker waits for the result, so it gets that of one round first.
        double spare = crew.Up.Any(crew.IsIdle) ? 0 : TimeShare * crew.Tasks.Objective.MeanSeconds;
        SimTime until = isBeforeOpening
            ? window.Limited(now, opening - closing)
            : now + SimDuration.FromSeconds(Math.Min(spare, wanted * closing.Seconds));
        int rounds = (int)Math.Clamp((until - now).Seconds / round.Seconds, 1, wanted);
        return new(
            rounds, (int)wanted, (int)Math.Clamp(lots / rounds, 2, MaxLotsOfRound * tasks), now, until,
            until + closing, isBeforeOpening);
    }

    /// <summary>From 0 to 1.</summary>
    public double ProgressAt(int rounds, SimTime now) => rounds == 0
        ? 0
        : Math.Min(1, Math.Max((double)rounds / Rounds, (now - From).Micros / Math.Max(1.0, (Until - From).Micros)));

    /// <summary>Whether so few rounds have left much to gain, as on a slow or lossy network.</summary>
    public bool IsCutShortAt(int rounds) => rounds < Wanted / 4;

    public static int StageAt(double progress) => (int)(progress * Stages);

    /// <summary>See <see cref="PeakPrice.Squarings"/>. A low power lets work flow through all queues, and a high one
    /// then shortens the longest.</summary>
    public static int SquaringsAt(int stage) => Math.Max(FirstSquarings, LastSquarings - (Stages - 1 - stage));

    public LotOptions OptionsAt(double progress, bool hasPlaces)
    {
        double hot = IsBeforeOpening ? Hot : HotAtWork;
        return new LotOptions(Lots, LotSize, hot * StableMath.Pow(Cold / hot, progress))
        {
            SeeksRoom = progress < RoomShare || !IsBeforeOpening,
            MayReplace = IsBeforeOpening,
            Bidders = hasPlaces ? NearBidders : AnyBidders,
        };
    }
}
