using System.CommandLine;
using System.Text.Json;
using TaskSwarm.App.Comparisons;
using TaskSwarm.App.Output;
using TaskSwarm.App.Runs;
using TaskSwarm.Cluster.Jobs;
using TaskSwarm.Cluster.Messages;
using TaskSwarm.Experiments.Comparison;
using TaskSwarm.Scenarios;
using TaskSwarm.Scenarios.Format;
using TaskSwarm.Store;

namespace TaskSwarm.App.Clusters;

/// <summary><c>jobs</c>: lists, follows and cancels the jobs of a cluster, and repeats their trials.</summary>
internal sealed class JobsCommand(Terminal terminal, ScenarioCatalog catalog)
{
    private readonly ClusterOptions _cluster = ClusterOptions.ToAsk();
    private readonly Argument<string?> _job = new("JOB") { Description = "Job id, a prefix of it, or 'last'" };
    private readonly Argument<string?> _listed = Options.Optional("JOB", "List the ended trials of this job");
    private readonly Argument<int> _trial = new("TRIAL") { Description = "Number of the trial in 'jobs list JOB'" };
    private readonly Option<string?> _format = Options.Format("text");
    private readonly ComparisonOptions _report = new();
    private readonly StoreOption _store = new(terminal, catalog);

    public Command Build() => new DocumentedCommand(
        "jobs", "Manage the jobs of a cluster", "jobs list --seed-nodes 10.0.0.1:4053",
        "jobs attach k7f2 --plot loss.png --seed-nodes 10.0.0.1:4053", "jobs replay k7f2 17 --seed-nodes 10.0.0.1:4053")
    {
        Of("list", "List jobs, oldest first, or the trials of one", List, [_listed], [_format]),
        Of("attach", "Wait for a job and report its result", Attach, [_job], [.. _report.OfReport, _store]),
        Of("cancel", "Stop a job, and keep what it has done", Cancel, [_job], []),
        Of("replay", "Repeat a trial here, and store it with all events", Replay, [_job, _trial], [_format, _store]),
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
            using var client = new JobClient(terminal, new(_cluster.Read(parsed), 1, RunOrder.UsualJoinTimeout));
            JobNews all = client.Ask(new AskJobs(null));
            string? id = parsed.GetValue((Argument<string?>)arguments[0]);
            JobRow[] found = id == RunStore.Last
                ? [.. all.Rows.TakeLast(1)]
                : [.. all.Rows.Where(row => row.Job.StartsWith(id ?? "", StringComparison.Ordinal))];
            if (id is not null && found is not [_])
            {
                throw new UsageException($"{id}: {(found is [] ? "no such job" : "matches several jobs")}");
            }

            return action(parsed, client, all with { Rows = found });
        });
    }

    private int List(ParseResult parsed, JobClient client, JobNews jobs)
    {
        if (parsed.GetValue(_listed) is null)
        {
            return Print(parsed, "jobs", jobs.Rows);
        }

        return Print(parsed, "trials",
            from result in TrialsOf(client, jobs).Results
            let line = result.Value
            orderby result.Key
            select new { Trial = result.Key, line.Setting, line.Seed, line.Outcome, line.Digest, line.Reason });
    }

    /// <summary>Prints rows as JSON, or as a table with the same names.</summary>
    private int Print(ParseResult parsed, string name, IEnumerable<object> rows)
    {
        JsonElement[] json = [.. rows.Select(row => JsonSerializer.SerializeToElement(row, ResultsFile.Json))];
        terminal.Out.WriteLine(json switch
        {
            _ when parsed.GetValue(_format) == "json" => RunJson.Text(new Dictionary<string, object> { [name] = json }),
            [] => $"no {name}",
            _ => RunListText.Table(
                [.. json[0].EnumerateObject().Select(field => field.Name)],
                json.Select(row => row.EnumerateObject().Select(field => $"{field.Value}").ToArray())),
        });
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

    private int Attach(ParseResult parsed, JobClient client, JobNews jobs)
    {
        JobRow row = jobs.Rows[0];
        if (row.Command == "robustness")
        {
            throw new UsageException($"Only the command that made job {row.Job} can report it.");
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
        return _store.Use(store, archive =>
        {
            try
            {
                int code = output.Show(archive.FindAsync(row.Job).GetAwaiter().GetResult());
                return isUndone ? ExitCode.Failed : code;
            }
            catch (RunNotFoundException) when (isUndone)
            {
                throw new ClusterException("The store has nothing of the run to resume; submit it again.");
            }
        });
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
        ScenarioResult loaded = catalog.Loader.LoadText(plan.File, plan.Text, trial.Overrides, plan.Companions);
        var output = new RunOutput(terminal, parsed.GetValue(_format) == "json", all: false, store);
        return _store.Use(store, create: true, use: archive =>
        {
            RunReport report = output.Repeat(archive, plan.File, loaded);
            string digest = results.GetValueOrDefault(number)?.Digest ?? report.Result.Digest;
            bool differs = digest != report.Result.Digest && report.Outcome != "interrupted";
            if (differs)
            {
                terminal.Error.WriteLine($"The run differs from the trial, whose digest is {digest}.");
            }

            return Math.Max(output.Show(report), differs ? ExitCode.Differs : ExitCode.Done);
        });
    }
}
