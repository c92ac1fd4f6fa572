using System.Text.Json;
using TaskSwarm.App.Runs;
using TaskSwarm.App.Scenarios;
using TaskSwarm.Experiments.Comparison;
using TaskSwarm.Experiments.Storms;
using TaskSwarm.Experiments.Stress;
using TaskSwarm.Hosting;
using TaskSwarm.Scenarios.Format;

namespace TaskSwarm.App.Comparisons;

/// <summary>The result of <c>stress --storms</c> as text and JSON.</summary>
internal sealed class StormReport(ComparisonPlan plan, StressFacts calm, StormTrials trials)
{
    private readonly StormGroup[] _groups = trials.Groups;

    private string Noun => KindWords.Task(plan.Kind);

    public bool IsComplete => trials.Judged == trials.Storms && trials.Error is null;

    public int Failed => CountOf(StormVerdict.Safety) + CountOf(StormVerdict.Liveness);

    private int Passed => trials.Judged - _groups.Sum(static group => group.Count);

    public IEnumerable<string> Lines()
    {
        StormGroup[] breaches = Array.FindAll(_groups, static group => group.Example.Finding.IsBreach);
        IEnumerable<string> lines = Summary().Concat(breaches.Take(StormTrials.MaxShrunk).SelectMany(Describe));
        return breaches.Length - StormTrials.MaxShrunk is > 0 and int more
            ? [.. lines, "", $"--format json lists {Readable.Of(more, "more group")} of failures"]
            : lines;
    }

    public string Json() => RunJson.Text(new
    {
        scenario = plan.Scenario,
        seed = plan.Seeds[0],
        version = RunReport.Version,
        tasks = calm.Tasks,
        calm = JsonSerializer.SerializeToElement(calm.Achievement, ResultsFile.Json),
        storms = trials.Judged,
        untried = trials.Storms - trials.Judged,
        error = trials.Error,
        passed = Passed,
        failed = Failed,
        undecided = CountOf(StormVerdict.Undecided),
        excused = CountOf(StormVerdict.Excused),
        groups = _groups.Select(group => new
        {
            verdict = WordFor(group),
            storms = group.Count,
            finding = group.Example.Finding.Text,
            reason = group.Example.Finding.IsBreach ? null : group.Example.Finding.Sort,
            faults = group.Example.Faults,
            settings = group.Example.Settings,
            command = CommandOf(group.Example),
        }),
    });

    private static string WordFor(StormGroup group) => group.Example.Finding.Verdict.ToString().ToLowerInvariant();

    private int CountOf(StormVerdict verdict) =>
        _groups.Where(group => group.Example.Finding.Verdict == verdict).Sum(static group => group.Count);

    private IEnumerable<string> Summary()
    {
        int undecided = CountOf(StormVerdict.Undecided);
        yield return $"{plan.Scenario}: {Readable.Count(Failed)} of {Readable.Of(trials.Judged, "storm")} failed"
            + (undecided > 0 ? $", {Readable.Count(undecided)} undecided" : "");
        if (!IsComplete)
        {
            yield return $"  the search of {Readable.Of(trials.Storms, "storm")} is incomplete: "
                + (trials.Error ?? "interrupted");
        }

        yield return calm.Achievement.Done == 0
            ? $"  without a storm no {Noun} is done, so only safety is judged"
            : $"  without a storm: {Readable.Count(calm.Achievement.Done)} of {Readable.Of(calm.Tasks, Noun)} done "
                + $"in {Readable.Time(calm.Achievement.Seconds)}";
        yield return $"  {Readable.Count(Passed)} passed";
        foreach (StormGroup group in _groups.Where(static group => !group.Example.Finding.IsBreach))
        {
            yield return $"  {Readable.Count(group.Count)} {WordFor(group)}: {group.Example.Finding.Sort}";
        }
    }

    private IEnumerable<string> Describe(StormGroup group) =>
    [
        "",
        $"{WordFor(group)}, in {Readable.Of(group.Count, "storm")}: {group.Example.Finding.Text}",
        .. group.Example.Faults.DefaultIfEmpty("this happens without any storm").Select(static fault => "  " + fault),
        "  " + CommandOf(group.Example),
    ];

    private string CommandOf(StormExample storm)
    {
        ScenarioOverrides own = plan.Columns[0].Overrides;
        return ShellCommand.Run(
            ShippedScenarios.AsTyped(plan.File),
            own with { Set = [.. own.Set, .. storm.Settings], Duration = storm.Duration }, plan.Seeds[0]);
    }
}
