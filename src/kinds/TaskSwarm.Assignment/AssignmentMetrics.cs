using TaskSwarm.Crews.Runs;
using TaskSwarm.Kernel.Metrics;

namespace TaskSwarm.Assignments;

/// <summary>The metrics of the kind <c>assignment</c>, and how its runs are described.</summary>
internal static class AssignmentMetrics
{
    public static KindVocabulary Vocabulary => field ??= CrewMetrics.Vocabulary with
    {
        Metrics =
        [
            .. MetricDefinition.AllIn(typeof(CbbaMetrics)), .. CrewMetrics.Vocabulary.Metrics, CommonMetrics.DistanceKm,
            CommonMetrics.DistanceMaxKm, CrewKindMetrics.Profit,
        ],
        Summary =
        [
            CrewMetrics.MakespanSeconds, CrewMetrics.ResponseIfObjective, CrewMetrics.TardinessSeconds,
            CrewKindMetrics.Profit, CrewMetrics.Cost, CrewMetrics.Worth, CrewMetrics.Utilisation.Mean,
            CrewMetrics.BestKnownGapPercent, .. CrewMetrics.LostWork, CommonMetrics.DistanceKm,
        ],
    };
}
