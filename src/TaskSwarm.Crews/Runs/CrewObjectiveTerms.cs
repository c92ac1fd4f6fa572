using TaskSwarm.Kernel.Allocation;
using TaskSwarm.Kernel.Audits;
using TaskSwarm.Kernel.Metrics;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Crews.Runs;

/// <summary>The <see cref="AllocationObjective"/> of a crew, in the metrics of its runs.</summary>
internal static class CrewObjectiveTerms
{
    private const double MetresPerKilometre = 1000;

    /// <summary>The terms that count, the heaviest first.</summary>
    public static ObjectiveTerm[] Of(CrewTasks tasks)
    {
        AllocationProblem whole = tasks.Plan.Whole;
        AllocationObjective weights = whole.Objective;
        bool hasDue = whole.Tasks.Any(static task => task.Due < SimTime.Never);
        ObjectiveTerm lateness = whole.Tasks.Any(static task => task.Weight != 1)
            ? new("jobs.tardiness.weighted") { TaskWeight = task => tasks[task.Number].Weight }
            : new("crew.tardiness.seconds");
        ObjectiveTerm cost = tasks.Plan.IsProfit ? new("assignment.profit") { IsMaximised = true } : new("crew.cost");

        // The scale turns the unit of a metric into that of its weight.
        (ObjectiveTerm Term, double Weight, double Scale)[] terms =
        [
            (lateness, hasDue ? weights.Tardiness : 0, 1),
            (cost, weights.Cost, 1),
            (new("crew.makespan.seconds"), weights.Makespan, 1),
            (new("tasks.response.seconds.mean"), weights.Response, whole.Tasks.Count),
            (new("crew.imbalance.seconds") { Formula = Imbalance }, weights.Imbalance, 1),
            (new("crew.worth") { IsMaximised = true }, weights.Worth, 1),
            (new("distance.km"), weights.Distance, MetresPerKilometre),
        ];
        double least = CrewObjective.LeastShare * terms.Max(static term => term.Weight);
        return
        [
            .. terms.Where(term => term.Weight > least).OrderByDescending(static term => term.Weight)
                .Select(static term => term.Term with { Weight = term.Weight * term.Scale }),
        ];
    }

    /// <summary>The time by which the busiest agent has worked longer than the mean, s.</summary>
    private static double? Imbalance(MetricSet metrics) => metrics.Find("crew.makespan.seconds")
        * (metrics.Find("crew.utilisation.max") - metrics.Find("crew.utilisation.mean"));
}
