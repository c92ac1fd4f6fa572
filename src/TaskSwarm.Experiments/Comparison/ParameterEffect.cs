using TaskSwarm.Experiments.Sweeps;

namespace TaskSwarm.Experiments.Comparison;

/// <summary>
/// The effect of a parameter on a metric, by Morris' screening (1991) with the measure mu* of Campolongo, Cariboni and
/// Saltelli (2007). An elementary effect is the change of the metric when only this parameter moves, divided by the
/// part of its range that it moves through; runs with the same seed are compared.
/// </summary>
/// <param name="Metric">The metric.</param>
/// <param name="Parameter">The parameter's path.</param>
/// <param name="Count">Number of elementary effects: one for each trajectory whose runs completed.</param>
/// <param name="Mean">Their mean, mu; NaN without effects.</param>
/// <param name="MeanSize">The mean of their absolute values, mu*: how much the parameter matters.</param>
/// <param name="Deviation">Their standard deviation, sigma: large if the effect is not linear or depends on other
/// parameters; NaN for fewer than two.</param>
internal sealed record ParameterEffect(
    string Metric, string Parameter, int Count, double Mean, double MeanSize, double Deviation)
{
    private const double Rounding = 1e-9;

    /// <summary>The effects on all compared metrics, the strongest first for each.</summary>
    public static IReadOnlyList<ParameterEffect> Of(
        SweepDesign design, IReadOnlyList<MetricComparison> metrics) =>
    [
        .. metrics.SelectMany(metric => Enumerable.Range(0, design.Parameters.Count)
            .Where(p => !design.Parameters[p].IsFixed).Select(p => Of(design, p, metric))
            .OrderByDescending(e => e.Count > 0 ? e.MeanSize : -1)),
    ];

    private static ParameterEffect Of(SweepDesign design, int parameter, MetricComparison metric)
    {
        double[] effects =
        [
            .. design.Trajectories.Select(t => Elementary(design, t, parameter, metric)).Where(double.IsFinite),
        ];
        var estimate = Estimate.Of(effects);
        double size = Estimate.Of([.. effects.Select(Math.Abs)]).Mean;

        // The effects of a linear metric differ by rounding errors.
        return new ParameterEffect(
            metric.Metric, design.Parameters[parameter].Path, effects.Length, estimate.Mean, size,
            estimate.Deviation < Rounding * size ? 0 : estimate.Deviation);
    }

    /// <summary>The elementary effect on one trajectory; NaN if runs are missing.</summary>
    private static double Elementary(
        SweepDesign design, MorrisTrajectory trajectory, int parameter, MetricComparison metric)
    {
        int step = trajectory.Moved.Index().First(m => m.Item == parameter).Index;
        int from = trajectory.Points[step];
        int to = trajectory.Points[step + 1];
        double LevelAt(int point) => design.Parameters[parameter].LevelOf(design.Points[point][parameter]);
        double[] changes =
        [
            .. metric.Values[from].Zip(metric.Values[to], (before, after) => after - before).OfType<double>(),
        ];
        return Estimate.Of(changes).Mean / (LevelAt(to) - LevelAt(from));
    }
}
