using System.Globalization;
using TaskSwarm.Experiments.Comparison;
using TaskSwarm.Experiments.Sweeps;
using TaskSwarm.Hosting;
using TaskSwarm.Hosting.Runs;
using TaskSwarm.Kernel.Metrics;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Reports.Export;

namespace TaskSwarm.App.Comparisons;

/// <summary>The findings of a comparison, in wording shared by the text and the Markdown report.</summary>
internal static class ComparisonSummary
{
    public const string LeftMoreUndoneTitle =
        "Completed less work than another run with the same seed (times and costs are not compared)";

    public const string MissedPurposeTitle = "Failed, but ran to the end (counted in the means)";

    public const string WithFindingsTitle = "Has audit findings, which 'run' names (counted in the means)";

    public const string Tests = "paired t-test and signed-rank test, Holm-corrected, both p < 0.05";

    private const int MaxNames = 8;

    /// <summary>Further digits of a bid only break ties.</summary>
    private const int CostDigits = 6;

    /// <summary>Minimum number of pairs n for significance: no corrected signed-rank test gives less than
    /// 2 (columns - 1) / 2^n.</summary>
    public static int FewestPairs(int columns) => (int)Math.Log2(2 * Math.Max(1, columns - 1) / Estimate.Error) + 1;

    /// <summary>One cell: the mean and a mark: * best, = no significant difference from it.</summary>
    public static string Cell(MetricComparison metric, int column) => Mean(metric, column) + Mark(metric, column);

    /// <summary>A column's mean with the half-width of its confidence interval, and its runs if not all.</summary>
    public static string Mean(MetricComparison metric, int column)
    {
        Estimate estimate = metric.Estimates[column];
        Func<double, string> write = metric.Label.Write;
        string half = double.IsNaN(estimate.HalfWidth) ? "" : $" ± {WithTwoDigits(write(estimate.HalfWidth))}";
        string runs = estimate.Count < metric.Values[column].Count ? $" (n={estimate.Count})" : "";
        return estimate.Count == 0 ? "-" : write(estimate.Mean) + half + runs;
    }

    /// <summary>A metric's name, with the number of runs that count if not all do.</summary>
    public static string NameWithRuns(ComparisonResult result, string metric) =>
        result.Metrics.First(m => m.Metric == metric).Estimates.Sum(e => e.Count) is var runs
        && runs < result.All.Count()
            ? $"{result.LabelOf(metric).Title} ({Readable.Count(runs)} of {Readable.Of(result.All.Count(), "run")})"
            : result.LabelOf(metric).Title;

    /// <summary>Explains the n of <see cref="Mean"/>; empty if no mean has one.</summary>
    public static string FewerRuns(ComparisonResult result) =>
        result.Metrics.SelectMany(m => m.Estimates).Any(e => e.Count > 0 && e.Count < result.Seeds.Count)
            ? " n: mean of only n runs; the others lack the metric, were cut short, or completed less work."
            : "";

    /// <summary>The metrics in display order: as requested by the user, or else significant differences first, equal
    /// metrics last.</summary>
    public static IReadOnlyList<MetricComparison> InOrder(ComparisonResult result) => result.Plan.Metrics.Count > 0
        ? result.Metrics
        : [.. result.Metrics.OrderBy(m => !HasClearDifference(m)).ThenBy(m => m.Best is null)];

    /// <summary>Says so if every run left work undone, since even the best of them is then no success.</summary>
    public static string? AllUnfinished(ComparisonResult result)
    {
        double best = result.All.Where(run => run.IsComplete).Select(run => run.ShareDone).DefaultIfEmpty(1).Max();
        string share = MetricLabel.Of(CommonMetrics.CompletionRate).Write(best);
        return best < 1 ? $"No run completes all its work: the best does {share}." : null;
    }

    /// <summary>One sentence on the main metric, or on the completion rate if that differs: times and costs fall if
    /// work is left undone, while a profit counts it. If all are equal, a second sentence names the first metric that
    /// tells them apart. Null if no metric can be compared.</summary>
    public static string? Headline(ComparisonResult result)
    {
        MetricComparison[] ranked = [.. result.Metrics.Where(
            m => m.Direction != MetricDirection.Unknown && m.Estimates.Count(e => e.Count > 0) > 1)];
        if (ranked is [] || result.Effects.Count > 0)
        {
            return null;
        }

        MetricComparison main = ranked.FirstOrDefault(m => m.Metric != CommonMetrics.CompletionRate, ranked[0]);
        if (main.Direction != MetricDirection.Higher || !ComparisonFigures.Differs(main))
        {
            main = Array.Find(ranked, m => m.Metric == CommonMetrics.CompletionRate && m.Best is not null) ?? main;
        }

        return !ComparisonFigures.Differs(main) && Array.Find(ranked, ComparisonFigures.Differs) is { } differing
            ? $"{VerdictOn(result, main)} {VerdictOn(result, differing)}"
            : VerdictOn(result, main);
    }

    /// <summary>How far the other columns are from the best in the first metric, such as <c>The others are 10 to 22 %
    /// higher.</c> Null where a percentage would mislead: of a share, of 0, or with equals.</summary>
    public static string? Spread(ComparisonResult result)
    {
        if (result.Metrics is not [{ Best: not null, Label.Unit: not (MetricDefinition.Share or "%") } metric, ..]
            || result.Metrics.Any(m => m.Metric == CommonMetrics.CompletionRate && m.Best is not null))
        {
            return null;
        }

        int[] others = [.. metric.Differences.Select(d => d.Column).Where(c => metric.Estimates[c].Count > 0)];
        double[] gaps = [.. others.Select(column => 100 * ComparisonFigures.GapOf(metric, column)).Order()];
        string best = metric.Label.Write(metric.Estimates[metric.Best.Value].Mean);
        if (others.Any(column => metric.Label.Write(metric.Estimates[column].Mean) == best)
            || double.IsInfinity(gaps[^1]))
        {
            return null;
        }

        static string Write(double gap) => gap < 1 ? Readable.Significant(gap, 2) : Readable.Digits(Math.Round(gap));
        string range = string.Join(" to ", new[] { Write(gaps[0]), Write(gaps[^1]) }.Distinct());
        string side = metric.Direction == MetricDirection.Lower ? "higher" : "lower";
        return $"{(others.Length == 1 ? "The other is" : "The others are")} {range} % {side}.";
    }

    /// <summary>Rounds a number in the unit that it is written with. More digits of an interval are noise.</summary>
    private static string WithTwoDigits(string text)
    {
        string number = text.Split(' ')[0];
        return double.TryParse(number, NumberStyles.AllowDecimalPoint, CultureInfo.InvariantCulture, out double value)
            ? Readable.Significant(value, 2) + text[number.Length..]
            : text;
    }

    private static string VerdictOn(ComparisonResult result, MetricComparison metric)
    {
        MetricLabel label = metric.Label;
        string MeanOf(int column) => label.Write(metric.Estimates[column].Mean);
        int[] known = [.. Enumerable.Range(0, result.Columns.Count).Where(c => metric.Estimates[c].Count > 0)];
        if (metric.Best is not int best || !ComparisonFigures.Differs(metric))
        {
            return $"There is no difference in {label.Title}: {MeanOf(known[0])}.";
        }

        double Gap(int column) => Math.Abs(metric.Estimates[column].Mean - metric.Estimates[best].Mean);
        int next = known.Where(column => column != best).MinBy(Gap);
        string winner = result.Columns[best].Name;
        if (MeanOf(next) == MeanOf(best))
        {
            string[] equals = First(known.Where(c => MeanOf(c) == MeanOf(best)).Select(c => result.Columns[c].Name));
            return $"Equally best in {label.Title}, with {MeanOf(best)}: {string.Join(", ", equals)}.";
        }

        string chance = metric.DifferenceOf(next) switch
        {
            { IsClear: true } => "is unlikely to be chance",
            var difference when IsTie(metric, difference) => "may be chance",
            _ => "may be chance (too few seeds to test)",
        };
        return $"{winner} is best in {label.Title}: {MeanOf(best)} against {MeanOf(next)} for "
            + $"{result.Columns[next].Name}, which {chance}.";
    }

    /// <summary>The test results: one line per metric with a significant difference, and one for all others.</summary>
    public static IReadOnlyList<string> Differences(ComparisonResult result)
    {
        string[] equal = [.. result.Metrics
            .Where(m => m.Best is null && m.Direction != MetricDirection.Unknown
                && m.Estimates.Count(e => e.Count > 0) > 1)
            .Select(m => m.Label.Title)];
        return
        [
            .. result.Metrics.Where(HasClearDifference).Select(
                m => $"{m.Label.Title}: {Verdict(m, result.Columns)}"),
            .. result.Metrics.Where(m => m.Best is not null && !HasClearDifference(m)).GroupBy(
                m => m.Differences.Any(d => IsTie(m, d)) ? "no significant difference" : "too few seeds to test",
                m => m.Label.Title, (verdict, names) => $"{verdict}: {string.Join(", ", names)}"),
            .. equal.Length > 0 ? (string[])[$"no difference: {string.Join(", ", equal)}"] : [],
        ];
    }

    /// <summary>Columns with runs that completed fewer tasks than others, one per line.</summary>
    public static IReadOnlyList<string> LeftMoreUndone(ComparisonResult result) =>
        ColumnsWith(result, run => run.LeftMoreUndone);

    /// <summary>Columns with runs whose mission failed, one per line.</summary>
    public static IReadOnlyList<string> MissedPurpose(ComparisonResult result) =>
        ColumnsWith(result, run => run.HasMissedPurpose);

    /// <summary>Columns with runs that broke a rule, one per line.</summary>
    public static IReadOnlyList<string> WithFindings(ComparisonResult result) =>
        ColumnsWith(result, run => run.IsComplete && run.Findings > 0);

    private static string[] ColumnsWith(ComparisonResult result, Func<ComparedRun, bool> isCounted) =>
    [
        .. result.Runs.Select((column, c) => (Name: result.Columns[c].Name, Runs: column.Count(isCounted)))
            .Where(c => c.Runs > 0)
            .Select(c => $"{c.Name}: {Readable.Count(c.Runs)} of {Readable.Of(result.Seeds.Count, "run")}"),
    ];

    private static bool HasClearDifference(MetricComparison metric) => metric.Differences.Any(d => d.IsClear);

    private static bool IsTie(MetricComparison metric, PairedDifference? difference) =>
        difference is { IsClear: false } && difference.Pairs >= FewestPairs(metric.Estimates.Count);

    private static string Verdict(MetricComparison metric, IReadOnlyList<ComparisonColumn> columns)
    {
        int best = metric.Best!.Value;
        string[] unclear = First(metric.Differences.Where(d => IsTie(metric, d)).Select(d => columns[d.Column].Name));
        string[] clear = First(metric.Differences.Where(d => d.IsClear).OrderBy(d => Math.Abs(d.Mean)).Select(d =>
            $"{columns[d.Column].Name} ({By(metric, d, best)}{Chance(d)})"));
        return $"best {columns[best].Name}"
            + $"; significantly worse: {string.Join(", ", clear)}"
            + (unclear.Length > 0 ? $"; not significantly worse: {string.Join(", ", unclear)}" : "");
    }

    /// <summary>The first of many names, and how many more there are.</summary>
    public static string[] First(IEnumerable<string> names)
    {
        string[] all = [.. names];
        return all.Length <= MaxNames
            ? all
            : [.. all.Take(MaxNames), $"{Readable.Count(all.Length - MaxNames)} more"];
    }

    /// <summary>The first award in which a column differs from the reference, and its consequence.</summary>
    public static string DivergenceLine(ComparisonResult result, Divergence divergence)
    {
        string here = result.Columns[divergence.Column].Name;
        string there = result.Columns[divergence.Reference].Name;
        if (divergence.Task is null)
        {
            return $"{here} first assigns every {result.Plan.Vocabulary.TaskNoun} to the same agent as {there}";
        }

        MetricComparison? lead = result.Metrics.FirstOrDefault(m => m.Best is not null);
        string? FinalOf(int column) => lead is null ? null : Final(result, column, lead.Metric);
        string? reached = FinalOf(divergence.Column);
        string? instead = FinalOf(divergence.Reference);
        string consequence = reached == instead ? "" : $"; {lead!.Label.Title} {reached} instead of {instead}";
        SimTimeFormatter own = result.ClockOf(divergence.Column);
        SimTimeFormatter other = result.ClockOf(divergence.Reference);
        string at = (divergence.Here?.At == divergence.At ? own : other).LabelOf(divergence.At);
        return $"{here} diverges from {there} at {at}: {divergence.Task} goes to "
            + $"{Fate(divergence.Here, own)} instead of {Fate(divergence.There, other)}{consequence}";
    }

    private static string Mark(MetricComparison metric, int column)
    {
        if (metric.Best == column)
        {
            return " *";
        }

        bool isEqual = metric.Best is int best && metric.Estimates[column].Mean == metric.Estimates[best].Mean;
        return isEqual || IsTie(metric, metric.DifferenceOf(column)) ? " =" : "";
    }

    private static string By(MetricComparison metric, PairedDifference difference, int best)
    {
        double reference = metric.Estimates[best].Mean;
        string sign = difference.Mean > 0 ? "+" : "";
        return Math.Abs(reference) > 1e-9
            ? $"{sign}{Readable.Digits(100 * difference.Mean / Math.Abs(reference))} %"
            : sign + metric.Label.Write(difference.Mean);
    }

    private static string Chance(PairedDifference difference)
    {
        double p = Math.Max(difference.StudentP, difference.WilcoxonP);
        return p < 0.001 ? ", p < 0.001" : string.Create(CultureInfo.InvariantCulture, $", p {p:0.000}");
    }

    private static string Fate(FirstAward? award, SimTimeFormatter clock)
    {
        if (award is null)
        {
            return "nobody";
        }

        string started = award.Start < SimTime.Never ? $"started {clock.LabelOf(award.Start)}, " : "";
        string end = award.State == TaskState.Done
            ? $"{started}done {clock.LabelOf(award.End)}"
                + (award.Late > SimDuration.Zero ? $", {Readable.Time(award.Late.Seconds)} late" : "")
            : award.State.Word();
        string successor = award.DoneBy is null ? "" : $"taken over by {award.DoneBy}, ";
        return $"{award.Agent} (cost {Readable.Digits(Math.Round(award.Cost, CostDigits))}, {successor}{end})";
    }

    private static string Final(ComparisonResult result, int column, string metric) =>
        result.Runs[column][0].Metrics.TryGetValue(metric, out double value)
            ? result.LabelOf(metric).Write(value)
            : "-";
}

/// <summary>The effects of parameters on metrics, in wording shared by the text and the Markdown report.</summary>
internal static class EffectSummary
{
    public static readonly IReadOnlyList<string> Heads = ["metric", "setting", "mu*", "sigma"];

    /// <summary>The number of columns before those with numbers.</summary>
    public const int TextColumns = 2;

    /// <summary>The rows: for each metric that depends on any parameter the strongest first.</summary>
    public static IEnumerable<IReadOnlyList<string>> Rows(ComparisonResult result) =>
        result.Effects.GroupBy(e => e.Metric).Where(IsAffected).SelectMany(metric => metric.Select(
            (effect, i) => (IReadOnlyList<string>)
            [
                i == 0 ? ComparisonSummary.NameWithRuns(result, effect.Metric) : "", effect.Parameter,
                Write(result.LabelOf(effect.Metric), effect.MeanSize),
                Write(result.LabelOf(effect.Metric), effect.Deviation),
            ]));

    public static bool IsAffected(IEnumerable<ParameterEffect> effects) => effects.Any(e => e.MeanSize > 0);

    public static string Explanation(ComparisonResult result) =>
        $"Morris screening, {Readable.Count(result.Plan.Design!.Trajectories.Count)} trajectories. mu*: mean absolute "
        + "change over the setting's whole range. sigma: standard deviation of the change; large if the effect is "
        + "nonlinear or depends on other settings.";

    /// <summary>The names of the metrics that depend on no parameter.</summary>
    public static string[] Unaffected(ComparisonResult result) => [.. result.Effects.GroupBy(e => e.Metric)
        .Where(m => !IsAffected(m)).Select(m => ComparisonSummary.NameWithRuns(result, m.Key))];

    private static string Write(MetricLabel label, double value) =>
        double.IsNaN(value) ? "-" : label.Write(value);
}

/// <summary>Comparisons in formats for other programs.</summary>
internal static class ComparisonReport
{
    /// <summary>Comma-separated values (RFC 4180): one row per run, with every metric of any run. Numbers have all
    /// digits and a decimal point, whatever the system's culture. A sweep has a column for each parameter; by Morris'
    /// design, it has one row per effect.</summary>
    public static string Csv(ComparisonResult result)
    {
        if (result.Effects.Count > 0)
        {
            return CsvWriter.Line("metric", "setting", "effects", "mu", "mu*", "sigma")
                + string.Concat(result.Effects.Select(e => CsvWriter.Line(
                    e.Metric, e.Parameter, e.Count, Finite(e.Mean), Finite(e.MeanSize), Finite(e.Deviation))));
        }

        SweepDesign? design = result.Plan.Design;
        IReadOnlyList<string> names = result.MetricNames;
        List<(string Title, Func<ComparedRun, string?> CellOf)> optional = [];
        if (result.Plan.Sample is { Dates.Count: > 0 } sample)
        {
            optional.Add(("date", run => sample.DateOf(run.Seed)));
        }

        if (result.All.Any(static run => run.IsOfOtherBuild))
        {
            optional.Add(("version", ComparisonJson.VersionOf));
        }

        string header = CsvWriter.Line(
        [
            result.Plan.ColumnWord, .. design?.Parameters.Select(p => p.Path) ?? [], "seed", "outcome", "reason",
            "digest", .. optional.Select(column => column.Title), .. names,
        ]);
        return header + string.Concat(result.All.Select(run => CsvWriter.Line(
        [
            result.Columns[run.Column].Name, .. design?.Points[run.Column] ?? [], result.Seeds[run.Seed],
            run.OutcomeWord, run.Reason, run.Digest, .. optional.Select(column => column.CellOf(run)),
            .. names.Select(n => Finite(run.Metrics.GetValueOrDefault(n, double.NaN))),
        ])));
    }

    /// <summary>Markdown: what is amiss, the table, the test results, and the first different awards.</summary>
    public static string Markdown(ComparisonResult result)
    {
        var paragraphs = new List<string>();
        if (result.Note is string note && note != result.Plan.Note)
        {
            paragraphs.Add(note);
        }

        if (ComparisonSummary.MissedPurpose(result) is { Count: > 0 } failed)
        {
            paragraphs.Add($"{ComparisonSummary.MissedPurposeTitle}: {string.Join("; ", failed)}.");
        }

        if (ComparisonSummary.WithFindings(result) is { Count: > 0 } unlawful)
        {
            paragraphs.Add($"{ComparisonSummary.WithFindingsTitle}: {string.Join("; ", unlawful)}.");
        }

        if (ComparisonWarnings.Lines(result) is { Count: > 0 } warnings)
        {
            paragraphs.Add($"{ComparisonWarnings.Title}:\n\n- {string.Join("\n- ", warnings)}");
        }

        paragraphs.Add(MarkdownFigures(result));
        return string.Join("\n\n", paragraphs) + (result.Plan.Note is null ? "" : $"\n{result.Plan.Note}\n");
    }

    private static string MarkdownFigures(ComparisonResult result)
    {
        if (result.Effects.Count > 0)
        {
            return Table(EffectSummary.Heads, EffectSummary.TextColumns, EffectSummary.Rows(result))
                + $"\n{EffectSummary.Explanation(result)}\n";
        }

        IReadOnlyList<MetricComparison> metrics = ComparisonSummary.InOrder(result);
        string table = Table(
            [result.Plan.ColumnWord, .. metrics.Select(m => m.Label.Title)], 1,
            result.Columns.Select((column, c) => metrics.Select(m => Cell(m, c)).Prepend(column.Name)));
        string[] findings =
        [
            .. ComparisonSummary.Differences(result),
            .. ComparisonSummary.LeftMoreUndone(result).Select(l => $"{ComparisonSummary.LeftMoreUndoneTitle}: {l}"),
            .. result.Divergences.Select(d => ComparisonSummary.DivergenceLine(result, d)),
        ];
        return $"{table}\n{result.Plan.Scenario}, {Readable.Of(result.Seeds.Count, "seed")}: mean ± half of its 95 % "
            + $"confidence interval. Bold: best. =: not significantly worse ({ComparisonSummary.Tests})."
            + $"{ComparisonSummary.FewerRuns(result)}\n\n"
            + string.Concat(findings.Select(line => $"- {Escape(line)}\n"));
    }

    /// <summary>A value for CSV and JSON, which have none for NaN and infinity.</summary>
    public static double? Finite(double value) => double.IsFinite(value) ? value : null;

    /// <summary>A Markdown table whose first columns are texts, and the others numbers.</summary>
    public static string Table(IReadOnlyList<string> heads, int texts, IEnumerable<IEnumerable<string>> rows)
    {
        static string Row(IEnumerable<string> cells) => $"| {string.Join(" | ", cells.Select(Escape))} |\n";
        string rule = string.Concat(heads.Select((_, i) => i < texts ? "---|" : "---:|"));
        return $"{Row(heads)}|{rule}\n{string.Concat(rows.Select(Row))}";
    }

    private static string Cell(MetricComparison metric, int column) => metric.Best == column
        ? $"**{ComparisonSummary.Mean(metric, column)}**"
        : ComparisonSummary.Cell(metric, column);

    private static string Escape(string text) => text.Replace("|", "\\|", StringComparison.Ordinal);
}
