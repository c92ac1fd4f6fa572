using TaskSwarm.Kernel.Allocation;
using TaskSwarm.Kernel.Audits;
using TaskSwarm.Kernel.Metrics;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Scenarios.Format;

namespace TaskSwarm.Crews.Runs;

/// <summary>Expresses a crew's <see cref="AllocationObjective"/> as weighted run metrics.</summary>
internal static class CrewObjectiveTerms
{
    private const double MetresPerKilometre = 1000;

    /// <summary>The objective's terms with a non-negligible weight, the largest weight first.</summary>
    public static ObjectiveTerm[] Of(CrewTaskTable tasks)
    {
        AllocationProblem whole = tasks.Plan.Whole;
        AllocationObjective weights = whole.Objective;
        bool hasDue = whole.Tasks.Any(static task => task.Due < SimTime.Never);
        ObjectiveTerm lateness = whole.Tasks.Any(static task => task.Weight != 1)
            ? new(CrewKindMetrics.JobsTardinessWeighted) { TaskWeight = task => tasks[task.Number].Weight }
            : new(CrewMetrics.TardinessSeconds);
        ObjectiveTerm cost = tasks.Plan.IsProfit
            ? new(CrewKindMetrics.Profit) { IsMaximised = true }
            : new(CrewMetrics.Cost);

        // Scale converts a metric to the unit to which its weight applies, such as kilometres to metres.
        (ObjectiveTerm Term, double Weight, double Scale)[] terms =
        [
            (lateness, hasDue ? weights.Tardiness : 0, 1),
            (cost, weights.Cost, 1),
            (new(CrewMetrics.MakespanSeconds), weights.Makespan, 1),
            (new(CommonMetrics.TasksResponseSeconds.Mean), weights.Response, whole.Tasks.Count),
            (new("crew.imbalance.seconds") { Formula = Imbalance }, weights.Imbalance, 1),
            (new(CrewMetrics.Worth) { IsMaximised = true }, weights.Worth, 1),
            (new(CommonMetrics.DistanceKm), weights.Distance, MetresPerKilometre),
        ];
        double least = ObjectiveWords.LeastShare * terms.Max(static term => term.Weight);
        return
        [
            .. terms.Where(term => term.Weight > least).OrderByDescending(static term => term.Weight)
                .Select(static term => term.Term with { Weight = term.Weight * term.Scale }),
        ];
    }

    /// <summary>The unit of a bid, if the objective is one time, the distance or the profit, with a weight of 1; else
    /// empty. A bid for a profit is its difference to the largest profit of any task.</summary>
    public static string BidUnit(CrewTaskTable tasks)
    {
        if (Of(tasks) is not [{ Metric: var metric }])
        {
            return "";
        }

        AllocationObjective weights = tasks.Plan.Whole.Objective;
        if (metric == CommonMetrics.DistanceKm.Key && weights.Distance == 1)
        {
            return "m";
        }

        if (metric == CrewKindMetrics.Profit.Key && weights.Cost == 1)
        {
            return "in lost profit";
        }

        bool isTime = (metric == CrewMetrics.MakespanSeconds.Key && weights.Makespan == 1)
            || (metric == CrewMetrics.TardinessSeconds.Key && weights.Tardiness == 1)
            || (metric == CommonMetrics.TasksResponseSeconds.Mean.Key && weights.Response == 1);

        // A priority weighs the seconds of its task.
        return isTime && !tasks.Objective.HasPriorities ? "s" : "";
    }

    /// <summary>Strategies price a profit by its difference to the largest one. This is what that adds to the objective
    /// of an answer, compared with counting profits as negative costs.</summary>
    public static double ProfitShiftOf(CrewPlan plan, Assignment answer)
    {
        if (plan is not { IsProfit: true, WrittenCost: { } profits, Whole: { Tasks.Count: > 0 } whole })
        {
            return 0;
        }

        int leftOut = whole.Objective.HasOptionalTasks() ? answer.Placements.Count - answer.Placed : 0;
        int shifted = leftOut + answer.Placements.Sum(static placement => placement.Agents?.Count ?? 0);
        return whole.Objective.Cost * (whole.Cost[0, 0] + profits[0, 0]) * shifted;
    }

    /// <summary>How much longer the busiest agent worked than the average agent, in seconds.</summary>
    private static double? Imbalance(MetricSet metrics) => metrics.Find(CrewMetrics.MakespanSeconds)
        * (metrics.Find(CrewMetrics.Utilisation.Max) - metrics.Find(CrewMetrics.Utilisation.Mean));
}
