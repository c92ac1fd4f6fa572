using TaskSwarm.Store;
using TaskSwarm.Store.Jobs;

namespace TaskSwarm.Cluster.Jobs;

/// <summary>Deletes ended jobs. The stored run of a detached job is deleted with the job, unless the run has forks,
/// or jobs are chosen by age and the run has not ended by then.</summary>
internal sealed class JobDeletion(IJobStore jobStore, RunStore? store, QueueHealth health)
{
    private readonly List<JobRow> _jobs = [];
    private readonly Dictionary<string, string> _refusals = [];
    private readonly List<string> _notes = [];
    private RunDeletionPlan _runs = new([], []);

    /// <summary>Determines which of the given jobs can be deleted. Unknown jobs are ignored.</summary>
    /// <param name="request">The jobs.</param>
    /// <param name="currentRun">The id of the run that the coordinator is executing; null for none.</param>
    /// <returns>The answer to <see cref="DeleteJobs"/>.</returns>
    public async Task<JobNews> PlanAsync(DeleteJobs request, string? currentRun)
    {
        DateTimeOffset? before = request.EndedBefore is long ticks ? new DateTimeOffset(ticks, TimeSpan.Zero) : null;
        foreach (string job in request.Jobs)
        {
            JobRow? row = await jobStore.FindAsync(job) is JobRecord record ? JobSummary.Of(record).Row : null;
            if (job == currentRun && row is { IsOpen: false })
            {
                _refusals[job] = $"The run of job {job} is still stopping; try again in a moment.";
            }
            else if (job == currentRun || row is { IsOpen: true })
            {
                _refusals[job] = $"Job {job} has not ended; wait for it, or cancel it first.";
            }
            else if (before is DateTimeOffset time && row?.HasEndedBefore(time) == false)
            {
                _refusals[job] = $"Job {job} is kept, since it is not known to have ended by then; "
                    + $"'jobs delete {job}' deletes it.";
            }
            else if (row is not null)
            {
                _jobs.Add(row);
            }
        }

        if (store is not null)
        {
            string[] runs = [.. _jobs.Where(static row => row.Command == "run").Select(static row => row.Job)];
            _runs = await Task.Run(() => RunDeletionPlan.OfAsync(store, runs, before));
        }

        Keep(_runs.Kept);
        return News();
    }

    /// <summary>Deletes the runs before their jobs, so that after an interruption every remaining run still has its
    /// job.</summary>
    /// <returns>The answer to <see cref="DeleteJobs"/>.</returns>
    public async Task<JobNews> CarryOutAsync()
    {
        if (store is not null)
        {
            Keep(await Task.Run(() => _runs.CarryOutAsync(store, _ => health.Beat())));
        }

        foreach (JobRow job in _jobs)
        {
            await jobStore.DeleteAsync(job.Job);
            health.Beat();
        }

        return News();
    }

    /// <summary>A job stays while its run is being written. Other runs that stay outlive their jobs.</summary>
    private void Keep(IEnumerable<UndeletableRun> runs)
    {
        foreach (UndeletableRun run in runs)
        {
            if (run.IsRunning)
            {
                _refusals[run.Id] = run.Reason;
            }
            else
            {
                _notes.Add($"note: {run.Reason}");
            }
        }

        _jobs.RemoveAll(row => _refusals.ContainsKey(row.Job));
    }

    private JobNews News() => new(store?.Address.ToString(), [.. _jobs], default, [], [.. _notes])
    {
        Deletion = new DeletionNews(_runs.Going, _refusals),
    };
}
