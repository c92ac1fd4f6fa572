using TaskSwarm.Crews.Runs;
using TaskSwarm.Kernel.Metrics;
using static TaskSwarm.Kernel.Metrics.MetricDirection;

namespace TaskSwarm.Manufacturing;

/// <summary>The metrics of the kind <c>manufacturing</c>, and how its runs are described.</summary>
internal static class ShopMetrics
{
    public static readonly MetricDefinition JobsFlowSeconds = new("jobs.flow.seconds", "time in the shop", "s")
    {
        Direction = Lower,
        Statistics = Distribution.Statistics,
        GainsByUndoneTasks = true,
    };

    public static readonly MetricDefinition JobsLate = new("jobs.late", "late jobs") { Direction = Lower };

    public static readonly MetricDefinition MachinesBlockedShare =
        new("machines.blocked.share", "machine time blocked", MetricDefinition.Share);

    public static readonly MetricDefinition MachinesBreakdowns =
        new("machines.breakdowns", "breakdowns") { Direction = Lower };

    public static readonly MetricDefinition MachinesBusyShare =
        new("machines.busy.share", "machine use", MetricDefinition.Share) { Direction = Higher };

    public static readonly MetricDefinition MachinesDownShare =
        new("machines.down.share", "machine time down", MetricDefinition.Share);

    public static readonly MetricDefinition MachinesMaintained =
        new("machines.maintained", "maintenance stops") { Direction = Lower };

    public static readonly MetricDefinition MachinesSetupShare =
        new("machines.setup.share", "machine time in set-up", MetricDefinition.Share) { Direction = Lower };

    public static readonly MetricDefinition MachinesStarvedShare =
        new("machines.starved.share", "machine time idle", MetricDefinition.Share);

    public static readonly MetricDefinition OperationsReworked = new("operations.reworked", "operations reworked");
    public static readonly MetricDefinition OperationsScrapped = new("operations.scrapped", "operations scrapped");

    public static readonly MetricDefinition MachineBlockedShare =
        new("machine.*.blocked.share", "blocked", MetricDefinition.Share) { IsOfAgent = true };

    public static readonly MetricDefinition MachineBusyShare =
        new("machine.*.busy.share", "busy", MetricDefinition.Share) { IsOfAgent = true };

    public static readonly MetricDefinition MachineDownShare =
        new("machine.*.down.share", "down", MetricDefinition.Share) { IsOfAgent = true };

    public static readonly MetricDefinition MachineSetupShare =
        new("machine.*.setup.share", "in set-up", MetricDefinition.Share) { IsOfAgent = true };

    public static readonly MetricDefinition MachineStarvedShare =
        new("machine.*.starved.share", "idle", MetricDefinition.Share) { IsOfAgent = true };

    public static readonly GroupFigures ByProduct = new("product", "jobs.product", "flow", "time in the shop");

    public static KindVocabulary Vocabulary => field ??= CrewMetrics.Vocabulary with
    {
        TaskNoun = "operation",
        Rules = new ShopSummaryRules(),
        GroupFigures = ByProduct,
        Metrics =
        [
            .. MetricDefinition.AllIn(typeof(ShopMetrics)), .. CrewMetrics.Vocabulary.Metrics, CrewKindMetrics.JobsDone,
            CrewKindMetrics.JobsTardinessSeconds, CrewKindMetrics.JobsTardinessWeighted, CrewKindMetrics.JobsTotal,
            .. ByProduct.Metrics,
        ],
        Summary =
        [
            CrewKindMetrics.JobsDone, CrewKindMetrics.JobsTardinessSeconds, CrewMetrics.MakespanSeconds,
            CrewMetrics.BestKnownGapPercent, CrewMetrics.Cost, MachinesBusyShare, .. CrewMetrics.LostWork,
            CommonMetrics.DistanceKm,
        ],
        Compared =
        [
            CrewKindMetrics.JobsTardinessWeighted, JobsLate, CrewKindMetrics.JobsDone,
            .. CrewMetrics.Vocabulary.Compared, MachinesBusyShare, MachinesSetupShare, MachinesBreakdowns,
            MachinesMaintained,
        ],
        Secondary = [.. CrewMetrics.Vocabulary.Secondary, JobsFlowSeconds],
    };
}
