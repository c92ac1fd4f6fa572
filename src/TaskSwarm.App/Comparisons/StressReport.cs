using System.Text.Json;
using TaskSwarm.App.Runs;
using TaskSwarm.App.Scenarios;
using TaskSwarm.Experiments.Comparison;
using TaskSwarm.Experiments.Stress;
using TaskSwarm.Hosting;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Reports.Pictures;

namespace TaskSwarm.App.Comparisons;

/// <summary>The result of <c>stress</c> as text, JSON and plot.</summary>
internal sealed class StressReport(ComparisonPlan plan, CalmRun run, StressResult result)
{
    private StressFacts Calm => run.Facts;

    private string Noun => run.Noun;

    private string LateThing => Calm.HasStops ? "stop" : Noun;

    private LimitReport? Limits =>
        Calm.Safeguard is { } safeguard ? new LimitReport(safeguard, result, CommandOf) : null;

    public IEnumerable<string> Lines()
    {
        if (Limits is not { } limits)
        {
            return RankedLines();
        }

        return result.Calm.Done == 0 ? limits.Lines() : [.. limits.Lines(), "", .. RankedLines()];
    }

    private IEnumerable<string> RankedLines()
    {
        string name = plan.Scenario;
        if (result.Calm.Failure is string failure)
        {
            yield return $"{name} fails without any further fault: {failure}";
        }

        int harmful = result.Tried.Count(static trial => trial.Harm != default);
        int losing = result.Tried.Count(static trial => trial.Harm is { Undone: > 0 } or { Fails: true });
        yield return $"{name}: of {Readable.Of(result.Tried.Count, "fault")}, {Readable.Count(losing)} "
            + $"cost {Noun}s and {Readable.Count(harmful - losing)} only time";
        if (result.Untried > 0)
        {
            yield return $"  {Readable.Count(result.Untried)} more were not tried; raise --runs for them";
        }

        if (Calm.HasOwnLinks)
        {
            yield return "  links that state their own loss or jitter have kept it";
        }

        yield return $"  without them: {run.Done}"
            + (result.Calm.Late > 0 ? $", {Readable.Of(result.Calm.Late, LateThing)} late" : "");
        foreach (string line in run.FigureLines())
        {
            yield return line;
        }

        foreach (Trial trial in result.Worst)
        {
            yield return "";
            yield return trial.Trouble.BriefBy(run.Clock);
            yield return "  " + string.Join(", ", CostOf(trial));
            yield return "  " + CommandOf(trial.Trouble);
        }
    }

    public string Json() => RunJson.Text(new
    {
        scenario = plan.Scenario,
        seed = plan.Seeds[0],
        version = RunReport.Version,
        tasks = Calm.Tasks,
        calm = JsonSerializer.SerializeToElement(result.Calm, ResultsFile.Json),
        untried = result.Untried,
        hasOwnLinks = Calm.HasOwnLinks,
        worst = result.Worst.Select(Fields),
        tried = result.Tried.Select(Fields),
        safeguard = Limits?.Fields(),
    });

    /// <summary>The tasks done over the loss of messages, from the scenario's own loss on.</summary>
    public RunPlot Plot()
    {
        IEnumerable<BandPoint> points = result.Tried
            .Select(static trial => (Loss: trial.Trouble as Trouble.Loss, trial.Achievement))
            .Where(static point => point.Loss is not null)
            .Select(static point => new BandPoint(point.Loss!.Percent, PercentDone(point.Achievement), 0))
            .Append(new BandPoint(100 * Calm.Loss, PercentDone(result.Calm), 0));
        return new RunPlot(
            $"{plan.Scenario}, seed {plan.Seeds[0]}",
            [
                new BandPanel(
                    "Work done on a lossy network", "messages lost (%)", $"{Noun}s done (%)",
                    [new Band("", [.. points.OrderBy(static point => point.X)])])
                {
                    IsPercent = true,
                },
            ]);
    }

    private string CommandOf(Trouble trouble) => ShellCommand.Run(
        ShippedScenarios.AsTyped(plan.File),
        plan.Columns[0].Overrides with { Set = [.. plan.Columns[0].Overrides.Set, .. trouble.Settings] },
        plan.Seeds[0]);

    private static double PercentDone(Achievement run) => 100.0 * run.Done / Math.Max(1, run.Done + run.Undone);

    private object Fields(Trial trial) => new
    {
        trouble = trial.Trouble.BriefBy(run.Clock),
        settings = trial.Trouble.Settings,
        done = trial.Achievement.Done,
        undone = trial.Achievement.Undone,
        late = trial.Achievement.Late,
        seconds = trial.Achievement.Seconds,
        failure = trial.Achievement.Failure,
        command = CommandOf(trial.Trouble),
    };

    private IEnumerable<string> CostOf(Trial trial)
    {
        Harm harm = trial.Harm;
        return new[]
        {
            harm.Fails ? $"the run fails: {trial.Achievement.Failure}" : null,
            harm.Undone > 0 ? $"{Readable.Of(harm.Undone, "more " + Noun)} not done" : null,
            harm.Late > 0 ? $"{Readable.Of(harm.Late, "more " + LateThing)} late" : null,
            harm.Delay > 0 ? $"the last {Noun} ends {Readable.Digits(Math.Round(100 * harm.Delay))} % later" : null,
        }.OfType<string>();
    }
}
