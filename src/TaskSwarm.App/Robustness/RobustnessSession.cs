using TaskSwarm.App.Clusters;
using TaskSwarm.App.Output;
using TaskSwarm.App.Runs;
using TaskSwarm.Cluster.Jobs;
using TaskSwarm.Experiments.Comparison;
using TaskSwarm.Experiments.Robustness;
using TaskSwarm.Reports.Export.Routes;
using TaskSwarm.Scenarios.Format;

namespace TaskSwarm.App.Robustness;

/// <summary>Reports the days of plans, for <c>robustness</c> and for <c>jobs attach</c>.</summary>
internal sealed class RobustnessSession
{
    private readonly Terminal _terminal;
    private readonly ScenarioLoader _loader;
    private readonly string[] _files;
    private readonly bool _isJson;

    /// <exception cref="UsageException">One of the files for the best plan cannot be written.</exception>
    public RobustnessSession(Terminal terminal, ScenarioLoader loader, string[] files, bool isJson)
    {
        _terminal = terminal;
        _loader = loader;
        _files = files;
        _isJson = isJson;
        foreach (string file in files)
        {
            if (Path.GetExtension(file).ToLowerInvariant() is not (".html" or ".xlsx" or ".csv" or ".geojson"))
            {
                throw new UsageException(
                    $"--out {file}: expected .html, .xlsx, .csv or .geojson; for JSON use --format json");
            }

            OutputFile.Require(file, mayReplace: true, "--out");
        }
    }

    /// <summary>Waits for a job, and reports it as its command would have.</summary>
    public int Attach(JobClient client, JobChange job)
    {
        RobustnessOrder order = job.Job!.Robustness ?? throw new UsageException(
            $"Job {job.Row.Job} is of an older version; only the command that made it could report it.");
        DayTrials trials = new DayTrials(job.Job.Plan!).Make(_terminal, (progress, stop) =>
        {
            foreach ((int trial, ResultsLine result) in job.Results)
            {
                progress.End(trial, result);
            }

            client.Collect(job with { Job = null }, progress, stop);
        });
        TestedPlan Load(TrialScenario input) =>
            new(PortableScenario.Of(_loader, input.File, input.Load(_loader, ScenarioOverrides.None)));
        return Show(order, [.. trials.Plan.Scenarios.Select(Load)], trials);
    }

    /// <returns>The exit code.</returns>
    public int Show(RobustnessOrder order, IReadOnlyList<TestedPlan> plans, DayTrials trials)
    {
        RiskReport Report(TestedPlan plan, int index)
        {
            string[] words = order.Plans[index];
            var risk = new PlanRisk(plan.Driver, trials.DaysOf(index, renegotiated: false));

            // Days with renegotiation cancel the orders that the plan leaves out, and so lack their cost.
            DayOutcome[] renegotiated =
            [
                .. trials.DaysOf(index, renegotiated: true)
                    .Select(day => day with { Cost = day.Cost + plan.Driver.CostOfUnserved }),
            ];
            return new RiskReport(
                words[0], plan, risk, renegotiated,
                ShellCommand.Of(["robustness", .. words, "--day", $"{risk.Worst.Day}"]));
        }

        RiskReport[] reports = [.. plans.Select(Report)];
        var best = RiskReport.Best(reports);
        string variation = best.Plan.Scenario.Simulation.Days!.Variation;
        int days = best.Risk.Days.Count;
        _terminal.Out.WriteLines(_isJson
            ? [RunJson.Text(new { days, variation, best = best.Name, plans = reports.Select(r => r.Json()) })]
            : [.. reports.SelectMany(report => report.Lines(_terminal, order.ShowsAll)),
                .. reports is [_] ? [] : RiskReport.Ranking(reports)]);
        foreach (string file in _files)
        {
            RouteFile.Check(best.Sheet, file);
        }

        return _files.Select(file => OutputFile.Report(
            _terminal, file, OutputFile.WriteStream(file, stream => RouteFile.Write(best.Sheet, file, stream)),
            _isJson ? null : $"written, for {best.Name}")).DefaultIfEmpty().Max();
    }
}
