using System.CommandLine;
using TaskSwarm.App.Comparisons;
using TaskSwarm.App.Output;
using TaskSwarm.App.Robustness;
using TaskSwarm.App.Runs;
using TaskSwarm.Cluster.Jobs;
using TaskSwarm.Cluster.Messages;
using TaskSwarm.Experiments.Comparison;
using TaskSwarm.Experiments.Robustness;
using TaskSwarm.Hosting;
using TaskSwarm.Hosting.Runs;
using TaskSwarm.Scenarios;
using TaskSwarm.Scenarios.Format;
using TaskSwarm.Store;

namespace TaskSwarm.App.Clusters;

/// <summary><c>jobs</c>: lists, follows, cancels, retries and deletes the jobs of a cluster, and repeats their trials.
/// </summary>
internal sealed class JobsCommand(Terminal terminal, ScenarioCatalog catalog)
{
    /// <summary>The queue gives out no trials while it deletes, so it gets few jobs at a time.</summary>
    private const int JobsPerDeletion = 20;

    private readonly ClusterOptions _cluster = ClusterOptions.ToAsk();
    private readonly Argument<string?> _job = new("JOB") { Description = "Job id, a prefix of it, or your 'last'" };
    private readonly Argument<string?> _listed = Options.Optional("JOB", "List the ended trials of this job");
    private readonly Argument<int> _trial = new("TRIAL") { Description = "Number of the trial in 'jobs list JOB'" };
    private readonly Option<string?> _format = Options.Format("text");
    private readonly ComparisonOptions _report = new();
    private readonly StoreOption _store = new(terminal, catalog);
    private readonly DeleteOptions _delete = new(terminal, "job", "Job ids, prefixes of them, or your 'last'");

    public Command Build() => new DocumentedCommand(
        "jobs", "Manage the jobs of a cluster", "jobs list --seed-nodes 10.0.0.1:4053",
        "jobs attach k7f2 --plot loss.png --seed-nodes 10.0.0.1:4053", "jobs replay k7f2 17 --seed-nodes 10.0.0.1:4053",
        "jobs delete --older-than 30d --seed-nodes 10.0.0.1:4053")
    {
        Of("list", "List jobs, oldest first, or the trials of one", List, [_listed], [_format]),
        Of("attach", "Wait for a job and report its result", Attach, [_job], [.. _report.OfReport, _store]),
        Of("cancel", "Stop a job, and keep what it has done", Cancel, [_job], []),
        Of("retry", "Repeat the trials of an ended job that have no result", Retry, [_job], [_report.TrialTimeout]),
        Of("replay", "Repeat a trial here, and store it with all events", Replay, [_job, _trial], [_format, _store]),
        new DocumentedCommand("delete", "Delete ended jobs, with their results and detached runs")
        {
            _delete.Names, _delete.OlderThan, _delete.DryRun, _cluster.SeedNodes, _cluster.Config,
        }.Does(Delete),
    };

    /// <summary>A command whose action gets the list of jobs: only the one that the first argument names, if it does.
    /// </summary>
    private DocumentedCommand Of(
        string name, string description, Func<ParseResult, JobClient, JobNews, int> action, Argument[] arguments,
        Option[] options)
    {
        var command = new DocumentedCommand(name, description) { options, _cluster.SeedNodes, _cluster.Config };
        foreach (Argument argument in arguments)
        {
            command.Add(argument);
        }

        return command.Does(parsed =>
        {
            using JobClient client = Connect(parsed);
            JobNews all = client.AskKeeper(new AskJobs(null));
            string? id = parsed.GetValue((Argument<string?>)arguments[0]);
            IReadOnlyList<JobRow> rows =
                id is null ? all.Rows : [Find(all, id, changesIt: name is "cancel" or "retry")];
            return action(parsed, client, all with { Rows = rows });
        });
    }

    private JobClient Connect(ParseResult parsed) =>
        new(terminal, new(_cluster.Read(parsed), 1, RunOrder.UsualJoinTimeout));

    private JobRow Find(JobNews all, string id, bool changesIt)
    {
        JobRow[] found = id == RunStore.Last
            ? LastOf(all.Rows, changesIt)
            : [.. all.Rows.Where(row => row.Job.StartsWith(id, StringComparison.Ordinal))];
        return found is [JobRow only]
            ? only
            : throw new UsageException($"{id}: {(found is [] ? "no such job" : "matches several jobs")}");
    }

    /// <summary>The user's last job, also from another machine. Another user's is only looked at.</summary>
    private JobRow[] LastOf(IReadOnlyList<JobRow> rows, bool changesIt)
    {
        var me = Submission.Now();
        if (rows.LastOrDefault(row => row.Submission?.Who() == me.Who()) is JobRow own)
        {
            return [own];
        }

        JobRow? last = rows.LastOrDefault(row => (row.Submission?.User ?? me.User) == me.User);
        if (last is null && rows is [.., JobRow foreign] && changesIt)
        {
            throw new UsageException(
                $"last: {me.Who()} has no job; to mean that of {foreign.Submission!.Who()}, name it: {foreign.Job}");
        }

        last ??= rows is [.., JobRow any] ? any : null;
        if (last?.Submission is Submission other)
        {
            terminal.Error.WriteLine($"last: {me.Who()} has no job; taking {last.Job} of {other.Who()}");
        }

        return last is null ? [] : [last];
    }

    private int List(ParseResult parsed, JobClient client, JobNews jobs)
    {
        bool isJson = parsed.GetValue(_format) == "json";
        terminal.Out.WriteLine(parsed.GetValue(_listed) is null
            ? JobListing.OfJobs(jobs, isJson)
            : JobListing.OfTrials(TrialsOf(client, jobs), jobs, isJson));
        return ExitCode.Done;
    }

    private static JobChange TrialsOf(JobClient client, JobNews jobs) => jobs.Rows[0] is { Command: not "run" } row
        ? client.Follow(new JobChange(row, []))
        : throw new UsageException($"Job {jobs.Rows[0].Job} is one run, without trials; see 'jobs attach'.");

    private int Cancel(ParseResult parsed, JobClient client, JobNews jobs)
    {
        string id = jobs.Rows[0].Job;
        JobRow? row = client.Ask(new CancelJob(id)).Rows.FirstOrDefault(job => job.Job == id);
        if (row is { IsOpen: false, State: not "cancelled" })
        {
            throw new ClusterException($"Job {id} has already ended ({row.State}).");
        }

        terminal.Out.WriteLine(row is { IsOpen: false }
            ? $"cancelled {id}"
            : $"asked {id} to stop; it was not detached, so check with 'jobs list'");
        return ExitCode.Done;
    }

    private int Delete(ParseResult parsed)
    {
        DeleteOptions.Choice choice = _delete.Read(parsed);
        using JobClient client = Connect(parsed);
        JobNews all = client.AskKeeper(new AskJobs(null));
        IEnumerable<JobRow> wanted = choice.Before is DateTimeOffset before
            ? all.Rows.Where(row => row.IsOlderThan(before))
            : choice.Names.Select(id => Find(all, id, changesIt: true));
        string[] ids = [.. wanted.Select(static row => row.Job).Distinct()];
        var request = new DeleteJobs([], IsDryRun: true, EndedBefore: choice.Before?.UtcTicks);
        JobNews[] plans = [.. ids.Chunk(JobsPerDeletion).Select(some => client.Ask(request with { Jobs = some }))];
        JobRow[] going = [.. plans.SelectMany(static plan => plan.Rows)];
        HashSet<string> runs = [.. plans.SelectMany(static plan => plan.Deletion!.Runs)];
        _delete.Announce(choice, going.Length, () => JobListing.OfDeletion(going, runs));
        terminal.Error.WriteLines(plans.SelectMany(static plan => plan.Notes));
        List<string> refusals = [.. plans.SelectMany(static plan => plan.Deletion!.Refusals.Values)];
        if (!choice.IsDryRun)
        {
            Delete(client, request with { IsDryRun = false }, [.. going.Select(static row => row.Job)], refusals);
        }

        return _delete.Finish(choice, refusals);
    }

    /// <summary>A job may have been retried since it was announced, which adds a refusal.</summary>
    private void Delete(JobClient client, DeleteJobs request, string[] ids, List<string> refusals)
    {
        foreach (string[] some in ids.Chunk(JobsPerDeletion))
        {
            JobNews done = client.AskKeeper(request with { Jobs = some, Reclaims = some[^1] == ids[^1] });
            IReadOnlyDictionary<string, string> refused = done.Deletion!.Refusals;
            refusals.AddRange(refused.Values);
            terminal.Out.WriteLines(some.Except(refused.Keys).Select(static id => $"deleted {id}"));
        }
    }

    private int Retry(ParseResult parsed, JobClient client, JobNews jobs)
    {
        if (jobs.Rows[0] is { Command: "run" } run)
        {
            throw new UsageException(
                $"Job {run.Job} is one run, without trials; 'jobs attach' says whether it can be resumed.");
        }

        (JobRow row, KeyValuePair<int, ResultsLine>[] results, JobOrder? order) = TrialsOf(client, jobs);
        if (row.IsOpen)
        {
            throw new ClusterException($"Job {row.Job} has not ended; wait for it, or cancel it first.");
        }

        Dictionary<int, ResultsLine> kept = results.ToDictionary();
        ComparisonPlan plan = order!.Plan!;
        foreach (int trial in plan.ToRetry(kept))
        {
            kept.Remove(trial);
        }

        int alike = kept.Values.Count(static result => !result.IsComplete);
        if (alike > 0)
        {
            terminal.Error.WriteLine(
                $"Not repeating {Readable.Of(alike, "trial")} that failed in the simulation, and would do so again.");
        }

        if (plan.Next(kept).Length is not (> 0 and int open))
        {
            terminal.Out.WriteLine($"nothing to retry in {row.Job}");
            return alike > 0 ? ExitCode.Failed : ExitCode.Done;
        }

        var retry = new RetryJob(row.Job, row.Retries, parsed.GetValue(_report.TrialTimeout)?.TotalSeconds);
        if (!client.Ask(retry).Rows.Any(now => now.Retries > row.Retries))
        {
            throw new ClusterException($"Job {row.Job} was not opened again, since its queue has moved; try again.");
        }

        terminal.Out.WriteLine($"retrying {Readable.Of(open, "trial")} of {row.Job}");
        client.SayHowToFollow(row.Job);
        return ExitCode.Done;
    }

    private int Attach(ParseResult parsed, JobClient client, JobNews jobs)
    {
        JobRow row = jobs.Rows[0];
        if (row.Command == "robustness")
        {
            _report.RequireOnly(parsed, row.Command, _report.Out);
            string[] files = parsed.GetValue(_report.Out) is string file ? [file] : [];
            return new RobustnessSession(terminal, catalog.Loader, files, parsed.GetValue(_report.Format) == "json")
                .Attach(client, TrialsOf(client, jobs));
        }

        if (row.Command != "run")
        {
            return new ComparisonSession(terminal, catalog, _report, parsed).Attach(client, TrialsOf(client, jobs));
        }

        if (client.Ask(new AskJobs(row.Job)).Change.IsEmpty)
        {
            throw new UsageException(
                $"Run {row.Job} was not detached; follow it with 'resume', its --store and --seed-nodes.");
        }

        _report.RequireOnly(parsed, "run");
        using (new ProgressDisplay(terminal, (_, _) => $"{row.State} {row.Detail}"))
        {
            client.Follow(new JobChange(row, []), (page, _) => row = page.Row);
        }

        bool isUndone = row.State is "failed" or "cancelled";
        if (isUndone)
        {
            terminal.Error.WriteLine($"Job {row.Job}: {row.State}. {row.Detail}".TrimEnd());
        }

        string? store = parsed.GetValue(_store) ?? jobs.Store;
        var output = new RunOutput(terminal, parsed.GetValue(_report.Format) == "json", all: false, store)
        {
            IsStrict = parsed.GetValue(_report.Strict),
            Nodes = new(_cluster.Read(parsed), 1, RunOrder.UsualJoinTimeout),
        };
        int Show(PersistedRun run, RunArchive? archive)
        {
            int code = output.Show(run, archive);
            if (row.State == "cancelled" && run.HasEnded)
            {
                terminal.Error.WriteLine("Its run has reached its end nevertheless, or was resumed since.");
                return code;
            }

            return isUndone ? ExitCode.Failed : code;
        }

        try
        {
            return parsed.GetValue(_store) is null
                ? Show(client.ResultOf(row).ToRun(catalog.Loader), archive: null)
                : _store.Use(store, archive => Show(archive.FindAsync(row.Job).GetAwaiter().GetResult(), archive));
        }
        catch (RunNotFoundException) when (isUndone)
        {
            throw new ClusterException("The store has nothing of the run to resume; submit it again.");
        }
    }

    private int Replay(ParseResult parsed, JobClient client, JobNews jobs)
    {
        JobChange job = TrialsOf(client, jobs);
        ComparisonPlan plan = job.Job!.Plan!;
        Dictionary<int, ResultsLine> results = job.Results.ToDictionary();
        int number = parsed.GetValue(_trial);
        string? store = parsed.GetValue(_store);
        PlannedTrial trial = plan.Trials(results).ElementAtOrDefault(number)
            ?? throw new UsageException($"{number}: no such trial; see '{client.CommandOf("list", job.Row.Job)}'");
        if (trial.Storms is not null)
        {
            throw new UsageException(
                $"Trial {number} is not one run, but storms; '{client.CommandOf("attach", job.Row.Job)}' prints the "
                + "commands that repeat them");
        }

        if (trial.Days is DayRange days)
        {
            string[] words = job.Job.Robustness?.Plans[trial.Scenario] ?? ["PLAN"];
            throw new UsageException(
                $"Trial {number} is not one run, but {Readable.Of(days.Count, "day")}; repeat one of them with: "
                + ShellCommand.Of(["robustness", .. words, "--day", $"{days.First}"]));
        }

        TrialScenario scenario = plan.Scenarios[trial.Scenario];
        ScenarioResult loaded = scenario.Load(catalog.Loader, trial.Overrides);
        var output = new RunOutput(terminal, parsed.GetValue(_format) == "json", all: false, store);
        return _store.Use(store, create: true, use: archive =>
        {
            RunReport report = output.Repeat(archive, scenario.File, loaded);
            string digest = results.GetValueOrDefault(number)?.Digest ?? report.Result.Digest;
            bool differs = digest != report.Result.Digest && report.State != RunState.Interrupted;
            if (differs)
            {
                terminal.Error.WriteLine($"The run differs from the trial, whose digest is {digest}.");
            }

            return Math.Max(output.Show(report, archive), differs ? ExitCode.Differs : ExitCode.Done);
        });
    }
}
