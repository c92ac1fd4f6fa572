using TaskSwarm.Kernel.Metrics;
using static System.FormattableString;

namespace TaskSwarm.Crews.Runs;

/// <summary>Says in a run's summary who has planned, and which guarantees do not hold.</summary>
internal class CrewSummaryRules : SummaryRules
{
    /// <summary>Null if an older version stored the run.</summary>
    public override string? Planning(MetricSet metrics) => metrics.Find(CommonMetrics.NegotiationMessages) switch
    {
        null => null,
        _ when metrics.Find(CrewMetrics.Plans) > 0 || metrics.Find(CrewMetrics.ReauctionCentral) > 0 => "central",
        _ => "bids only",
    };

    public override IEnumerable<(string Name, string Text)> Lines(MetricSet metrics)
    {
        if (metrics.Find(CrewMetrics.PlansUnproven) > 0)
        {
            yield return ("plan", $"not proven optimal{GapOf(metrics)}");
        }

        if (metrics.Find(CbbaMetrics.RisingGains) > 0)
        {
            yield return ("guarantee", "none, since some tasks were worth more in a bundle than alone");
        }
    }

    private static double? RoundedUp(double? percent) =>
        percent is double exact ? Math.Ceiling(100 * exact) / 100 : null;

    private static string GapOf(MetricSet metrics) => RoundedUp(metrics.Find(CrewMetrics.PlanGapPercent)) switch
    {
        null or double.PositiveInfinity => ", and no bound is known",
        0 => ", except for the plan of most tasks",
        double gap when metrics.Find(CrewMetrics.Plans) == 1 => Invariant($"; the best is at most {gap:0.##} % better"),
        double gap => Invariant($"; for the plan of most tasks, the best is at most {gap:0.##} % better"),
    };
}
