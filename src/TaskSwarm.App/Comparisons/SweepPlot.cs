using System.Globalization;
using System.Text.RegularExpressions;
using TaskSwarm.Experiments.Comparison;
using TaskSwarm.Experiments.Sweeps;
using TaskSwarm.Hosting;
using TaskSwarm.Kernel.Metrics;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Reports.Pictures;

namespace TaskSwarm.App.Comparisons;

/// <summary>Draws the metrics of a sweep over one of its parameters, with 95% confidence bands.</summary>
/// <param name="File">The picture, or a table of the curves.</param>
/// <param name="Over">Index of the parameter on the horizontal axis.</param>
internal sealed record SweepPlot(string File, int Over)
{
    /// <summary>A legend cuts off names with more characters.</summary>
    private const int MaxLegend = 22;

    private const int MaxPanels = 6;
    private const int MaxCurves = 8;
    private const int MaxBins = 10;
    private const int LeastInBin = 8;

    /// <summary>In a table, scripts find a metric by the words of its key.</summary>
    private bool IsTable => File.EndsWith(".csv", StringComparison.OrdinalIgnoreCase);

    /// <summary>The plot: one panel for each metric.</summary>
    internal RunPlot Of(ComparisonResult result)
    {
        SweepDesign design = result.Plan.Design!;

        // Scripts rely on the metrics that a table has.
        result = IsTable ? result : ComparisonFigures.Drawn(result);
        if (design.Method == DesignMethod.Morris)
        {
            return new RunPlot(
                $"{result.Plan.Scenario}: effects of settings",
                [
                    .. result.Effects.GroupBy(e => e.Metric).Where(EffectSummary.IsAffected)
                        .Take(Math.Max(MaxPanels, result.Plan.Metrics.Count)).Select(e => Effects(result, e)),
                ]);
        }

        var axis = SweepAxis.Of(design.Parameters[Over].Path, [.. design.Points.Select(p => p[Over])]);
        IEnumerable<MetricComparison> metrics = ComparisonSummary.InOrder(result)
            .Where(m => result.Plan.Metrics.Count > 0
                || m.Estimates.Where(e => e.Count > 0).DistinctBy(e => e.Mean).Count() > 1);
        string curves = design.Method == DesignMethod.Grid && Others(design) is { Length: > 1 } others
            ? $"; curves by {string.Join(", ", others.Select(p => NameOf(design, p)))}"
            : "";
        BandPanel[] panels =
            [.. metrics.Take(Math.Max(MaxPanels, result.Plan.Metrics.Count)).Select(m => Panel(result, axis, m))];
        string title = panels.Any(static panel => panel.Dots.Count > 0)
            ? $"{result.Plan.Scenario}: a dot for each setting, and their means with 95 % confidence bands"
            : ComparisonPlot.TitleOf(result, axis.Categories.Count > 0 ? "intervals" : "bands") + curves;
        return new RunPlot(title, [.. Tradeoffs(result), .. panels]);
    }

    /// <summary>One panel with each metric over the one that it is traded against, such as quality over price. The
    /// first has a curve for each value of the other parameters; the rest are for reference.</summary>
    private BandPanel[] Tradeoffs(ComparisonResult result)
    {
        SweepDesign design = result.Plan.Design!;
        MetricGoal[] goals = [.. result.Plan.Goals.Where(goal => goal.TradedAgainst is not null)];
        var bands = new List<Band>();
        foreach (MetricGoal goal in goals)
        {
            bool isSplit = goal == goals[0] && design.Method == DesignMethod.Grid;
            IEnumerable<IGrouping<string, int>> curves = Enumerable.Range(0, design.Points.Count)
                .GroupBy(column => isSplit ? OthersOf(design, column) : "").Take(MaxCurves);
            string name = goal == goals[0] ? "swept" : NameOfRival(result.LabelOf(goal.Pattern));
            bands.AddRange(curves.Select(curve => new Band(
                curve.Key.Length > 0 ? curve.Key : name,
                [.. curve.SelectMany(column => TradeOf(result, column, goal)).Distinct().OrderBy(point => point.X)])));
        }

        bands.RemoveAll(band => band.Points.Count == 0);
        if (bands.Count == 0)
        {
            return [];
        }

        string gain = LabelOf(result, goals[0].Pattern);
        string price = LabelOf(result, goals[0].TradedAgainst!);
        string across = IsTable ? price : price + UnitOf(result, goals[0].TradedAgainst!);
        string up = IsTable ? gain : gain + UnitOf(result, goals[0].Pattern);
        bool isPercent = IsPercent(result, goals[0].Pattern);
        return [new BandPanel($"{gain} over {price}", across, up, bands) { IsPercent = isPercent }];
    }

    private static string NameOfRival(MetricLabel metric) => metric.Part.Length > 0 ? metric.Part : metric.Text;

    /// <summary>The means of a column's runs; nothing if they lack a metric.</summary>
    private BandPoint[] TradeOf(ComparisonResult result, int column, MetricGoal goal)
    {
        ComparedRun[] runs = [.. result.Runs[column].Where(run => run.Counts
            && run.Metrics.ContainsKey(goal.Pattern) && run.Metrics.ContainsKey(goal.TradedAgainst!))];
        if (runs.Length == 0)
        {
            return [];
        }

        double price = runs.Average(run => run.Metrics[goal.TradedAgainst!]) * ScaleOf(result, goal.TradedAgainst!);
        var gain = Estimate.Of([.. runs.Select(run => run.Metrics[goal.Pattern])]);
        return [PointOf(price, gain, ScaleOf(result, goal.Pattern))];
    }

    /// <summary>Mu* and sigma of each parameter: what lies right matters; what lies high is not linear or depends on
    /// the other parameters.</summary>
    private BandPanel Effects(ComparisonResult result, IGrouping<string, ParameterEffect> effects)
    {
        SweepDesign design = result.Plan.Design!;
        string unit = UnitOf(result, effects.Key);
        double scale = ScaleOf(result, effects.Key);
        return new BandPanel(
            TitleOf(result, effects.Key), "mu*" + unit, "sigma" + unit,
            [
                // In the same order, and so with the same colours, for every metric.
                .. design.Parameters.Join(effects.Where(e => e.Count > 1), p => p.Path, e => e.Parameter, (_, e) => e)
                    .Select(e => new Band(e.Parameter, [new BandPoint(scale * e.MeanSize, scale * e.Deviation, 0)])),
            ])
        {
            IsPercent = IsPercent(result, effects.Key),
        };
    }

    private string TitleOf(ComparisonResult result, string metric) =>
        IsTable ? LabelOf(result, metric) : ComparisonSummary.NameWithRuns(result, metric);

    private string LabelOf(ComparisonResult result, string metric) =>
        IsTable ? UndeclaredMetric.Of(metric).Label : result.LabelOf(metric).Title;

    private string UnitOf(ComparisonResult result, string metric) =>
        (IsTable ? UndeclaredMetric.Of(metric).Unit : result.LabelOf(metric).Unit) switch
        {
            "" => "",
            MetricDefinition.Share => IsTable ? "" : " (%)",
            string unit => $" ({unit})",
        };

    private static bool IsPercent(ComparisonResult result, string metric) =>
        result.LabelOf(metric).Unit is MetricDefinition.Share or "%";

    /// <summary>Pictures show shares in percent.</summary>
    private double ScaleOf(ComparisonResult result, string metric) =>
        !IsTable && result.LabelOf(metric).Unit == MetricDefinition.Share ? 100 : 1;

    private BandPanel Panel(ComparisonResult result, SweepAxis axis, MetricComparison metric)
    {
        SweepDesign design = result.Plan.Design!;
        int[] known = [.. Enumerable.Range(0, design.Points.Count).Where(c => metric.Estimates[c].Count > 0)
            .OrderBy(c => axis.Places[c])];
        IGrouping<string, int>[] groups = [.. known.GroupBy(c => OthersOf(design, c))];
        string label = LabelOf(result, metric.Metric) + UnitOf(result, metric.Metric);
        double scale = ScaleOf(result, metric.Metric);
        BandPanel PanelOf(params IEnumerable<Band> bands) =>
            new(TitleOf(result, metric.Metric), axis.Label, label, [.. bands])
            {
                Categories = axis.Categories,
                IsPercent = IsPercent(result, metric.Metric),
            };
        if (groups.Length == 1 || (design.Method == DesignMethod.Grid && groups.Length <= MaxCurves))
        {
            return PanelOf(groups.Select(g => new Band(
                g.Key, [.. g.Select(c => PointOf(axis.Places[c], metric.Estimates[c], scale))])
            {
                ShortName = Others(design).Length > 1 || g.Key.Length > MaxLegend
                    ? OthersOf(design, g.First(), withNames: false)
                    : g.Key,
            }));
        }

        // Other parameters change too: show the trend over all of them.
        (double X, double Mean)[] dots = [.. known.Select(c => (axis.Places[c], metric.Estimates[c].Mean))];
        int max = Math.Clamp(dots.Length / LeastInBin, 2, MaxBins);
        IEnumerable<(double X, double Mean)[]> bins = dots.DistinctBy(d => d.X).Count() <= MaxBins
            ? dots.GroupBy(d => d.X).Select(g => g.ToArray())
            : dots.Index().GroupBy(d => d.Index * max / dots.Length, d => d.Item).Select(g => g.ToArray());
        var trend = new Band("mean of settings", [.. bins.Select(bin => PointOf(
            bin.Average(d => d.X), Estimate.Of([.. bin.Select(d => d.Mean)]), scale))]);
        return PanelOf(trend) with { Dots = [.. dots.Select(d => new BandPoint(d.X, scale * d.Mean, 0))] };
    }

    private static BandPoint PointOf(double x, Estimate estimate, double scale) =>
        new(x, scale * estimate.Mean, double.IsNaN(estimate.HalfWidth) ? 0 : scale * estimate.HalfWidth);

    /// <summary>The parameters that distinguish the curves.</summary>
    private int[] Others(SweepDesign design) =>
        [.. Enumerable.Range(0, design.Parameters.Count).Where(p => p != Over && !design.Parameters[p].IsFixed)];

    private string OthersOf(SweepDesign design, int column, bool withNames = true) => string.Join(
        ", ", Others(design).Select(p => (withNames ? NameOf(design, p) + "=" : "") + design.Points[column][p]));

    /// <summary>The last word of a parameter's path, or all of it if another parameter ends alike.</summary>
    private static string NameOf(SweepDesign design, int parameter)
    {
        string[] words = [.. design.Parameters.Select(p => p.Path.Split('.')[^1])];
        return words.Count(w => w == words[parameter]) > 1 ? design.Parameters[parameter].Path : words[parameter];
    }
}

/// <summary>The horizontal axis of a sweep's plot.</summary>
/// <param name="Label">The parameter, with its unit.</param>
/// <param name="Places">The place of each point of the design.</param>
/// <param name="Categories">The names of the places if the values are not numbers in one unit; else empty.</param>
internal sealed partial record SweepAxis(
    string Label, IReadOnlyList<double> Places, IReadOnlyList<string> Categories)
{
    public static SweepAxis Of(string path, IReadOnlyList<string> values)
    {
        Match[] numbers = [.. values.Select(v => Number().Match(v))];
        string[] units = [.. numbers.Select(n => n.Groups["unit"].Value).Distinct()];
        if (numbers.All(n => n.Success) && units.Length == 1)
        {
            return new SweepAxis(
                units[0].Length == 0 ? path : $"{path} ({units[0]})",
                [.. numbers.Select(n => double.Parse(n.Groups["number"].Value, CultureInfo.InvariantCulture))], []);
        }

        string[] categories = [.. values.Distinct()];
        return new SweepAxis(path, [.. values.Select(v => (double)Array.IndexOf(categories, v))], categories);
    }

    [GeneratedRegex(@"\A(?<number>-?[0-9]+(?:\.[0-9]+)?(?:[eE][-+]?[0-9]+)?) ?(?<unit>[A-Za-z%][^ ]*)?\z")]
    private static partial Regex Number();
}
