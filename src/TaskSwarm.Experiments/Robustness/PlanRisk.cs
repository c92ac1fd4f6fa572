using TaskSwarm.Experiments.Comparison;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Experiments.Robustness;

/// <summary>What many days say of a plan.</summary>
internal sealed class PlanRisk
{
    /// <summary>The normal quantile of a 95% interval.</summary>
    private const double Z = 1.959964;

    public PlanRisk(DayDriver plan, IReadOnlyList<DayOutcome> days)
    {
        var missed = days.SelectMany(day => day.Missed).CountBy(stop => stop).ToDictionary();
        Days = days;
        PlannedCost = plan.CostOf(plan.Planned);
        Stops = [.. plan.Stops.Select((stop, k) => stop with { Risk = RiskOf(stop, k, missed.GetValueOrDefault(k)) })];
        var rated = plan.Stops.Zip(Stops).ToDictionary();
        Routes = plan.Planned with
        {
            Tours = [.. plan.Planned.Tours.Select(
                tour => tour with { Stops = [.. tour.Stops.Select(stop => rated.GetValueOrDefault(stop, stop))] })],
        };
    }

    public IReadOnlyList<DayOutcome> Days { get; }

    /// <summary>The planned stops at customers, with their risks.</summary>
    public IReadOnlyList<RouteStop> Stops { get; }

    /// <summary>The planned routes over these stops.</summary>
    public DrivenRoutes Routes { get; }

    public double PlannedCost { get; }

    /// <summary>The mean number of stops a day that are late or not served.</summary>
    public double Missed => Days.Average(day => day.Missed.Length);

    /// <summary>The chance of the least punctual stop.</summary>
    public double Least => Stops.Min(stop => stop.Risk?.OnTime) ?? 0;

    public DayOutcome Worst => Days.MaxBy(day => (day.Missed.Length, day.Overtime, day.Cost))!;

    /// <summary>The stops at which a vehicle's lateness most often begins, with the number of days, the commonest
    /// cause, and the mean number of late stops on such a day.</summary>
    public IEnumerable<(RouteStop Stop, int Days, DelayCause Cause, double Late)> Culprits =>
        from setback in Days.SelectMany(day => day.Setbacks)
        group setback by setback.Stop into all
        orderby all.Count() descending, all.Key
        select (Stops[all.Key], all.Count(), all.CountBy(s => s.Cause).MaxBy(cause => (cause.Value, cause.Key)).Key,
            all.Average(s => s.Late));

    /// <summary>The chance that lies four standard errors above a share of some days: many stops must all pass.
    /// </summary>
    public static double SafelyAbove(double share, int days) => Wilson(share, days, 4);

    /// <summary>By nearest rank.</summary>
    public double Quantile(Func<DayOutcome, double> figure, double share) => Quantile(Days.Select(figure), share);

    /// <summary>By how much a figure is lower on the same days, driven in another way.</summary>
    public Estimate Saving(IEnumerable<DayOutcome> other, Func<DayOutcome, double> figure) =>
        Estimate.Of([.. Days.Zip(other, (own, theirs) => figure(own) - figure(theirs))]);

    private static double Quantile(IEnumerable<double> values, double share)
    {
        double[] sorted = [.. values.Order()];
        return sorted[Math.Max(0, (int)Math.Ceiling(share * sorted.Length) - 1)];
    }

    /// <summary>An end of the score interval (Wilson, JASA 22, 1927).</summary>
    private static double Wilson(double share, double n, double z) => Math.Clamp(
        (share + (z * z / (2 * n)) + (z * Math.Sqrt((share * (1 - share) / n) + (z * z / (4 * n * n)))))
            / (1 + (z * z / n)),
        0, 1);

    private StopPunctuality RiskOf(RouteStop stop, int number, int missed)
    {
        double share = (double)(Days.Count - missed) / Days.Count;
        double doubt = stop.Closes is null && missed == 0 ? 0 : Z;
        double[] begins =
            [.. Days.Select(day => (double)day.Begins[number]).Where(at => at >= 0).DefaultIfEmpty(stop.Began.Seconds)];
        return new StopPunctuality(
            share, Wilson(share, Days.Count, -doubt), Wilson(share, Days.Count, doubt),
            SimTime.FromSeconds(Quantile(begins, 0.05)), SimTime.FromSeconds(Quantile(begins, 0.95)));
    }
}
