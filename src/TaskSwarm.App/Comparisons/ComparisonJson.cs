using TaskSwarm.App.Fleets;
using TaskSwarm.App.Runs;
using TaskSwarm.Experiments.Comparison;
using TaskSwarm.Hosting;
using TaskSwarm.Kernel.Metrics;
using TaskSwarm.Kernel.Time;
using static TaskSwarm.App.Comparisons.ComparisonReport;

namespace TaskSwarm.App.Comparisons;

/// <summary>A comparison as the object of <c>--format json</c>. There, <c>clear</c> marks a significant difference,
/// <c>partings</c> are the divergences, and <c>leftMoreUndone</c> marks a run that did less than another with its seed.
/// </summary>
internal static class ComparisonJson
{
    public static string Of(ComparisonResult result)
    {
        ComparisonPlan plan = result.Plan;
        var json = new Dictionary<string, object?>
        {
            ["scenario"] = plan.Scenario,
            ["kind"] = plan.Kind,
            ["version"] = VersionOf(result),
            [plan.ColumnWord == "strategy" ? "strategies" : "settings"] = plan.Columns.Select(c => c.Name),
            ["seeds"] = plan.Seeds,
            ["completed"] = result.All.Count(r => r.IsComplete),
            ["metrics"] = result.Metrics.Select(m => Metric(plan, m)),
            ["partings"] = result.Divergences.Select(d => new Dictionary<string, object?>
            {
                [plan.ColumnWord] = plan.Columns[d.Column].Name,
                ["from"] = plan.Columns[d.Reference].Name,
                ["seed"] = plan.Seeds[0],
                ["task"] = d.Task,
                ["simulatedSeconds"] = d.Task is null ? null : Seconds(d.At),
                ["award"] = Award(d.Here),
                ["awardThere"] = Award(d.There),
            }),
            ["runs"] = result.All.Select(r => Run(plan, r)),
        };
        if (result.Note is string note)
        {
            json["note"] = note;
        }

        if (plan.Sample is not null)
        {
            json["days"] = new FleetReport(result).Json();
        }

        if (result.Effects.Count > 0)
        {
            json["effects"] = result.Effects.Select(e => new
            {
                metric = e.Metric,
                setting = e.Parameter,
                effects = e.Count,
                mu = Finite(e.Mean),
                muStar = Finite(e.MeanSize),
                sigma = Finite(e.Deviation),
            });
        }

        return RunJson.Text(json);
    }

    /// <summary>The version that made a run; null if it was not made.</summary>
    public static string? VersionOf(ComparedRun run) => run.IsStarted ? run.Version ?? RunReport.Version : null;

    /// <summary>The version that made all runs of the figures; this program's if they differ, as each run names its
    /// own.</summary>
    private static string VersionOf(ComparisonResult result)
    {
        string[] versions =
            [.. result.All.Where(static run => !run.IsOfOtherBuild).Select(VersionOf).OfType<string>().Distinct()];
        return versions is [string only] ? only : RunReport.Version;
    }

    private static object Metric(ComparisonPlan plan, MetricComparison metric) => new
    {
        name = metric.Metric,
        better = metric.Direction == MetricDirection.Unknown ? null : metric.Direction.Word(),
        best = metric.Best is int best ? plan.Columns[best].Name : null,
        results = metric.Estimates.Select((e, c) => new Dictionary<string, object?>
        {
            [plan.ColumnWord] = plan.Columns[c].Name,
            ["runs"] = e.Count,
            ["mean"] = Finite(e.Mean),
            ["deviation"] = Finite(e.Deviation),
            ["low"] = Finite(e.Mean - e.HalfWidth),
            ["high"] = Finite(e.Mean + e.HalfWidth),
        }),
        differences = metric.Differences.Select(d => new Dictionary<string, object?>
        {
            [plan.ColumnWord] = plan.Columns[d.Column].Name,
            ["pairs"] = d.Pairs,
            ["mean"] = Finite(d.Mean),
            ["studentP"] = Finite(d.StudentP),
            ["wilcoxonP"] = Finite(d.WilcoxonP),
            ["clear"] = d.IsClear,
        }),
    };

    private static object? Award(FirstAward? award) => award is null ? null : new
    {
        simulatedSeconds = Seconds(award.At),
        agent = award.Agent,
        cost = Finite(award.Cost),
        start = Seconds(award.Start),
        end = Seconds(award.End),
        lateSeconds = award.Late.Seconds,
        state = award.State.Word(),
    };

    private static Dictionary<string, object?> Run(ComparisonPlan plan, ComparedRun run)
    {
        ComparisonColumn column = plan.Columns[run.Column];
        ulong seed = plan.Seeds[run.Seed];
        var json = new Dictionary<string, object?>
        {
            [plan.ColumnWord] = column.Name,
            ["seed"] = seed,
            ["outcome"] = run.OutcomeWord,
            ["leftMoreUndone"] = run.LeftMoreUndone,
            ["digest"] = run.Digest,
            ["version"] = VersionOf(run),
            ["metrics"] = run.Metrics,
            ["warnings"] = run.Warnings,
        };
        if (plan.Sample?.DateOf(run.Seed) is string date)
        {
            json["date"] = date;
        }

        if (!run.IsComplete)
        {
            json["reason"] = run.Reason;
            json["reproduce"] = TrialCommand.Sequential(plan, run);
        }

        return json;
    }

    private static double? Seconds(SimTime time) => time < SimTime.Never ? time.Seconds : null;
}
