using TaskSwarm.Kernel.Metrics;
using TaskSwarm.Kernel.Tasks;
using static TaskSwarm.Kernel.Metrics.MetricDirection;

namespace TaskSwarm.Crews.Runs;

/// <summary>The metrics of the scenario kinds with crews.</summary>
internal static class CrewMetrics
{
    internal static readonly MetricDefinition AuctionAsked = new("auction.asked", "agents asked in auctions");
    internal static readonly MetricDefinition AuctionLate = new("auction.late", "late replies in auctions");
    internal static readonly MetricDefinition AuctionRounds = new("auction.rounds", "auction rounds");
    internal static readonly MetricDefinition AuctionSilent = new("auction.silent", "missing replies in auctions");

    internal static readonly MetricDefinition BestKnown = new("best.known", "best known result");

    internal static readonly MetricDefinition BestKnownGapPercent =
        new("best.known.gap.percent", "gap to the best known result", "%") { Direction = Lower };

    internal static readonly MetricDefinition Cost = new("crew.cost", "cost")
    {
        Direction = Lower,
        GainsByUndoneTasks = true,
        Matters = static (value, metrics) => value != 0 && metrics.Find(CrewKindMetrics.Profit) is null,
    };

    internal static readonly MetricDefinition MakespanSeconds =
        new("crew.makespan.seconds", "total time (makespan)", "s")
        {
            Direction = Lower,
            GainsByUndoneTasks = true,
            IsTimeToFinish = true,
        };

    internal static readonly MetricDefinition Parts = new("crew.parts", "parts of split tasks");

    internal static readonly MetricDefinition PartsIdleShare =
        new("crew.parts.idle.share", "idle time in splits", MetricDefinition.Share);

    internal static readonly MetricDefinition PartsOverheadShare =
        new("crew.parts.overhead.share", "overhead of splits", MetricDefinition.Share);

    internal static readonly MetricDefinition Plans = new("crew.plans", "plans made");
    internal static readonly MetricDefinition Reallocated = new("crew.reallocated", "tasks moved");

    internal static readonly MetricDefinition StragglersTakenBack =
        new("crew.stragglers.taken.back", "slow tasks taken back");

    internal static readonly MetricDefinition TardinessSeconds = new("crew.tardiness.seconds", "total lateness", "s")
    {
        Direction = Lower,
        GainsByUndoneTasks = true,
        Matters = static (value, _) => value != 0,
    };

    internal static readonly MetricDefinition TasksDone = new("crew.tasks.done", "tasks finished");

    internal static readonly MetricDefinition ThinkingSeconds =
        new("crew.thinking.seconds", "planning time", "s") { Direction = Lower };

    internal static readonly MetricDefinition Transfers = new("crew.transfers", "transfers");
    internal static readonly MetricDefinition TransfersBytes = new("crew.transfers.bytes", "data transferred", "B");

    internal static readonly MetricDefinition TransfersInterrupted =
        new("crew.transfers.interrupted", "interrupted transfers") { Matters = static (count, _) => count > 0 };

    internal static readonly MetricDefinition TransfersSeconds =
        new("crew.transfers.seconds", "time in transfers", "s");

    internal static readonly MetricDefinition Utilisation =
        new("crew.utilisation", "utilisation", MetricDefinition.Share)
        {
            ShareRange = (0, double.PositiveInfinity),
            Direction = Higher,
            Statistics = ["mean", "min", "max"],

            // Utilisation is a share of the makespan, which is zero until a task is done.
            Matters = static (_, metrics) => metrics.Find(MakespanSeconds) > 0,
        };

    internal static readonly MetricDefinition Worth = new("crew.worth", "value of the work done")
    {
        Direction = Higher,
        Matters = static (value, metrics) => value != metrics.Find(TasksDone),
    };

    internal static readonly MetricDefinition WorkCheckpointsSeconds =
        new("work.checkpoints.seconds", "time for checkpoints", "s");

    internal static readonly MetricDefinition WorkLostCost = new("work.lost.cost", "cost of lost work")
    {
        Direction = Lower,
        Matters = static (_, metrics) => HasLostWork(metrics),
    };

    internal static readonly MetricDefinition WorkLostSeconds = new("work.lost.seconds", "lost work", "s")
    {
        Direction = Lower,
        Matters = static (_, metrics) => HasLostWork(metrics),
    };

    internal static readonly MetricDefinition WorkLostShare =
        new("work.lost.share", "lost share of all work", MetricDefinition.Share) { Direction = Lower };

    internal static readonly MetricDefinition WorkUsefulSeconds =
        new("work.useful.seconds", "useful work", "s") { Matters = static (_, metrics) => HasLostWork(metrics) };

    internal static readonly MetricDefinition OptimumExcess =
        new("optimum.excess", "objective above its optimum") { Direction = Lower };

    internal static readonly MetricDefinition OptimumObjective =
        new("optimum.objective", "best possible objective value");

    internal static readonly MetricDefinition OptimumRatio =
        new("optimum.ratio", "objective value / best possible") { Direction = Lower };

    internal static readonly MetricDefinition OptimumTasksMissed =
        new("optimum.tasks.missed", "tasks short of the optimum") { Direction = Lower };

    internal static readonly MetricDefinition PlanBound = new("plan.bound", "proven bound on the objective");

    internal static readonly MetricDefinition PlanGapPercent =
        new("plan.gap.percent", "gap to the proven bound", "%") { Direction = Lower };

    internal static readonly MetricDefinition PlansUnproven = new("plans.unproven", "plans not proven optimal");

    internal static readonly MetricDefinition PlanObjective = new("plan.objective", "objective of the plan");

    internal static readonly MetricDefinition ReauctionCentral = new("reauction.central", "central re-auctions");
    internal static readonly MetricDefinition ReauctionDecided = new("reauction.decided", "re-auctions decided");
    internal static readonly MetricDefinition ReauctionMoved = new("reauction.moved", "tasks moved by re-auctions");
    internal static readonly MetricDefinition ReauctionOvertaken = new("reauction.overtaken", "outdated re-auctions");

    internal static readonly MetricDefinition ReauctionSilent =
        new("reauction.silent", "missing replies in re-auctions");

    /// <summary>The mean response time, shown in a summary only if it is a term of the objective. Omitted for runs
    /// with jobs, which show the jobs' time instead.</summary>
    internal static MetricDefinition ResponseIfObjective => CommonMetrics.TasksResponseSeconds.Mean with
    {
        AppliesTo = static run => run is { Objective: not null, Facts: CrewScenarioFacts facts }
            && CrewObjectiveTerms.Of(facts.Tasks).Any(
                static term => term.Metric == CommonMetrics.TasksResponseSeconds.Mean.Key),
        Matters = static (_, metrics) => metrics.Find(CrewKindMetrics.JobsTotal) is null,
    };

    internal static MetricDefinition[] LostWork =>
        [WorkUsefulSeconds, WorkLostSeconds, WorkLostCost, WorkCheckpointsSeconds];

    internal static KindVocabulary Vocabulary => field ??= new()
    {
        Metrics = MetricDefinition.AllIn(typeof(CrewMetrics)),
        Rules = new CrewSummaryRules(),
        BidUnit = static run => run.Facts is CrewScenarioFacts facts ? facts.Tasks.BidUnit : "",
        IsLeftOut = static (run, task) => run.Facts is CrewScenarioFacts facts && IsLeftOut(facts, task),
        Compared =
        [
            MakespanSeconds, TardinessSeconds, Cost, Worth, Utilisation.Mean, OptimumRatio, OptimumExcess,
            OptimumTasksMissed, OptimumObjective, CommonMetrics.DistanceKm,
        ],
        Secondary =
        [
            Utilisation, WorkLostCost, WorkLostSeconds, WorkLostShare, WorkCheckpointsSeconds, WorkUsefulSeconds,
            PlanGapPercent, PlanBound, PlanObjective, CommonMetrics.DistanceMaxKm,
        ],
    };

    /// <summary>Each strategy has its own word for a task that it does not want. One that nobody can do has failed.
    /// </summary>
    private static bool IsLeftOut(CrewScenarioFacts facts, TaskRecord task) =>
        facts.Tasks.Plan.Whole.Objective.HasOptionalTasks()
        && task.Why?.Code is ReasonCode.NoSufficientBid or ReasonCode.NotPlanned or ReasonCode.NoBidInAuction
            or ReasonCode.NotClaimed or ReasonCode.NoBids
        && facts.Workers.Any(worker => facts.WhyUnable(worker, task.Id) is null);

    private static bool HasLostWork(MetricSet metrics) => metrics.Find(WorkLostSeconds) > 0;
}
