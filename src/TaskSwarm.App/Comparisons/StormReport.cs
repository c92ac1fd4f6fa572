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
internal sealed class StormReport(ComparisonPlan plan, CalmRun run, StormTrials trials)
{
    private readonly StormGroup[] _groups = trials.Groups;

    private StressFacts Calm => run.Facts;

    private string Noun => run.Noun;

    public bool IsComplete => trials.Judged == trials.Storms && trials.Error is null;

    public int Failed => CountOf(StormVerdict.Safety) + CountOf(StormVerdict.Liveness);

    private int Passed => trials.Judged - _groups.Sum(static group => group.Count);

    /// <summary>Says that work is undone in the calm run, which a count of passed storms would hide; else null.
    /// </summary>
    public string? Unjudged => Calm.Achievement.Undone == 0
        ? null
        : $"{plan.Scenario}: warning: even without a storm, {Readable.Count(Calm.Achievement.Undone)} of "
            + $"{Readable.Of(Calm.Tasks, Noun)} not done; storms do not judge that work";

    private StormPriceReport? Price =>
        trials.Price is { } price ? new StormPriceReport(price, trials.Costliest, CommandOf) : null;

    public IEnumerable<string> Lines()
    {
        StormGroup[] breaches = Array.FindAll(_groups, static group => group.Example.Finding.IsBreach);
        List<string> lines = [.. Summary(), .. breaches.Take(StormTrials.MaxShrunk).SelectMany(Describe)];
        if (breaches.Length - StormTrials.MaxShrunk is > 0 and int more)
        {
            lines.AddRange("", $"--format json lists {Readable.Of(more, "more group")} of failures");
        }

        return lines.Concat(Price?.Lines(Noun) ?? []);
    }

    public string Json() => RunJson.Text(new
    {
        scenario = plan.Scenario,
        seed = plan.Seeds[0],
        version = RunReport.Version,
        tasks = Calm.Tasks,
        calm = JsonSerializer.SerializeToElement(Calm.Achievement, ResultsFile.Json),
        unjudged = Calm.Achievement.Undone,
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
            duration = group.Example.Duration,
            withoutDeadlines = group.Example.IsWithoutDeadlines,
            command = CommandOf(group.Example.Settings, group.Example.Duration),
        }),
        price = Price?.Json(),
    });

    private static string WordFor(StormGroup group) => group.Example.Finding.Verdict.ToString().ToLowerInvariant();

    private int CountOf(StormVerdict verdict) =>
        _groups.Where(group => group.Example.Finding.Verdict == verdict).Sum(static group => group.Count);

    private IEnumerable<string> Summary()
    {
        if (Unjudged is string warning)
        {
            yield return warning;
            yield return "  this run says why: " + CommandOf([], duration: null);
        }

        int undecided = CountOf(StormVerdict.Undecided);
        yield return $"{plan.Scenario}: {Readable.Count(Failed)} of {Readable.Of(trials.Judged, "storm")} failed"
            + (undecided > 0 ? $", {Readable.Count(undecided)} undecided" : "");
        if (!IsComplete)
        {
            yield return $"  the search of {Readable.Of(trials.Storms, "storm")} is incomplete: "
                + (trials.Error ?? "interrupted");
        }

        yield return Calm.Achievement.Done == 0
            ? $"  without a storm no {Noun} is done, so only safety is judged"
            : $"  without a storm: {run.Done}";
        yield return $"  {Readable.Count(Passed)} passed";
        foreach (StormGroup group in _groups.Where(static group => !group.Example.Finding.IsBreach))
        {
            yield return $"  {Readable.Count(group.Count)} {WordFor(group)}: {group.Example.Finding.Sort}";
        }
    }

    private IEnumerable<string> Describe(StormGroup group) =>
    [
        "",
        $"{WordFor(group)}, in {Readable.Of(group.Count, "storm")}: "
            + group.Example.Finding.Text,
        .. group.Example.Faults.DefaultIfEmpty("this happens without any storm").Select(static fault => "  " + fault),
        .. group.Example.IsWithoutDeadlines ? ["  deadlines are removed, so they are not the cause"] : (string[])[],
        "  " + CommandOf(group.Example.Settings, group.Example.Duration),
    ];

    private string CommandOf(string[] settings, string? duration)
    {
        ScenarioOverrides own = plan.Columns[0].Overrides;
        return ShellCommand.Run(
            ShippedScenarios.AsTyped(plan.File),
            own with { Set = [.. own.Set, .. settings], Duration = duration }, plan.Seeds[0]);
    }
}
