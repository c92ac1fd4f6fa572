using System.Globalization;
using TaskSwarm.App.Runs;
using TaskSwarm.Cluster.Jobs;
using TaskSwarm.Experiments.Comparison;
using TaskSwarm.Hosting;

namespace TaskSwarm.App.Clusters;

/// <summary>What <c>jobs list</c> prints, as tables or as JSON.</summary>
internal static class JobListing
{
    public static string OfJobs(JobNews jobs, bool isJson)
    {
        if (isJson)
        {
            return RunJson.Text(new { jobs = jobs.Rows.Select(Json), underWay = Json(jobs), notes = jobs.Notes });
        }

        return Text(jobs, jobs.Rows is [] ? "no jobs" : RunListText.Table(
            ["job", "command", "scenario", "state", "trials", "ended", "failed", "by", "submitted", "left", "detail"],
            jobs.Rows.Select(Cells)));
    }

    public static string OfTrials(JobChange job, JobNews jobs, bool isJson)
    {
        KeyValuePair<int, ResultsLine>[] trials = [.. job.Results.OrderBy(static result => result.Key)];
        if (isJson)
        {
            return RunJson.Text(new { trials = trials.Select(Json), underWay = Json(jobs), notes = jobs.Notes });
        }

        return Text(jobs, trials is [] ? "no trials" : RunListText.Table(
            ["trial", "setting", "seed", "outcome", "digest", "node", "time", "reason"], trials.Select(Cells)));
    }

    /// <summary>Jobs that are about to be deleted, with the ids of those whose stored runs go too.</summary>
    public static string OfDeletion(IEnumerable<JobRow> jobs, IReadOnlySet<string> runs) => RunListText.Table(
        ["job", "command", "scenario", "state", "by", "ended", "with"],
        jobs.Select(row => (string[])
        [
            row.Job, row.Command, row.Scenario, row.State, row.Submission?.Who() ?? "-", When(row.EndTime),
            runs.Contains(row.Job) ? "its stored run" : Results(row),
        ]));

    private static string Results(JobRow row) => row.Command == "run" ? "-" : Readable.Of(row.Ended, "result");

    private static string When(string? time) =>
        time is null ? "-" : RunListText.When(DateTimeOffset.Parse(time, CultureInfo.InvariantCulture));

    private static string Text(JobNews jobs, string ended)
    {
        TrialUnderWay[] underWay = UnderWay(jobs);
        string table = RunListText.Table(
            ["under way", "trial", "setting", "seed", "node", "age", "attempt"],
            underWay.Select(static trial => (string[])
            [
                trial.Job, $"{trial.Trial}", trial.Setting, $"{trial.Seed}", trial.Node, Time(trial.Seconds),
                $"{trial.Attempt}",
            ]));
        string[] lines = [ended, .. underWay is [] ? [] : new[] { "", table }];
        return string.Join(Environment.NewLine, jobs.Notes is [] ? lines : [.. lines, "", .. jobs.Notes]);
    }

    private static TrialUnderWay[] UnderWay(JobNews jobs) =>
    [
        .. jobs.Rows.SelectMany(row => jobs.UnderWay.Where(trial => trial.Job == row.Job).OrderBy(t => t.Trial)),
    ];

    private static IEnumerable<object> Json(JobNews jobs) => UnderWay(jobs).Select(static trial => new
    {
        job = trial.Job,
        trial = trial.Trial,
        setting = trial.Setting,
        seed = trial.Seed,
        node = trial.Node,
        seconds = trial.Seconds,
        attempt = trial.Attempt,
    });

    private static object Json(JobRow row) => new
    {
        job = row.Job,
        command = row.Command,
        scenario = row.Scenario,
        state = row.State,
        trials = row.Trials,
        ended = row.Ended,
        failed = row.Failed,
        detail = row.Detail,
        by = row.Submission?.Who(),
        submitted = row.Submission?.Time,
        secondsLeft = row.SecondsLeft,
    };

    private static string[] Cells(JobRow row) =>
    [
        row.Job, row.Command, row.Scenario, row.State, $"{row.Trials}", $"{row.Ended}", $"{row.Failed}",
        row.Submission?.Who() ?? "-", When(row.Submission?.Time), Time(row.SecondsLeft), row.Detail,
    ];

    private static object Json(KeyValuePair<int, ResultsLine> trial) => new
    {
        trial = trial.Key,
        setting = trial.Value.Setting,
        seed = trial.Value.Seed,
        outcome = trial.Value.Outcome.Word(),
        digest = trial.Value.Digest,
        reason = trial.Value.Reason,
        node = trial.Value.Origin?.Node,
        build = trial.Value.Origin?.Build ?? trial.Value.Version,
        seconds = trial.Value.Origin?.Seconds,
        attempts = trial.Value.Origin?.Attempts,
    };

    private static string[] Cells(KeyValuePair<int, ResultsLine> trial) =>
    [
        $"{trial.Key}", trial.Value.Setting, $"{trial.Value.Seed}", trial.Value.Outcome.Word(),
        trial.Value.Digest ?? "-", trial.Value.Origin?.Node ?? "-", Time(trial.Value.Origin?.Seconds),
        trial.Value.Reason,
    ];

    private static string Time(double? seconds) => seconds is double known ? Readable.Time(known) : "-";
}
