using TaskSwarm.Store.Databases;
using TaskSwarm.Store.Jobs;
using TaskSwarm.Store.Tables;

namespace TaskSwarm.Store;

/// <summary>A plan for deleting runs: which can be deleted together, and why the rest cannot.</summary>
/// <param name="Going">The runs to delete, each fork before its parent.</param>
/// <param name="Kept">The runs that cannot be deleted.</param>
internal sealed record RunDeletionPlan(IReadOnlyList<string> Going, IReadOnlyList<UndeletableRun> Kept)
{
    private const string During = "while runs were deleted";

    /// <summary>Plans the deletion of all runs that ended before an instant. It also gives the reason for each other
    /// run that began before it and has not ended, or whose age is unknown.</summary>
    public static async Task<RunDeletionPlan> OlderThanAsync(RunStore store, DateTimeOffset instant)
    {
        RunListing all = await RunTable.ListAsync(store.Reading(During, CancellationToken.None));
        IEnumerable<string> old = all.Runs
            .Where(run => (HasEnded(run) ? run.EndedAt : run.StartedAt) < instant)
            .OrderBy(static run => run.StartedAt).Select(static run => run.Id);
        return await OfAsync(store, old.Concat(all.Damaged.Select(static run => run.Id)), instant);
    }

    /// <summary>Plans the deletion of the given runs, without changing the store. Unknown ids are ignored.</summary>
    /// <param name="store">The store.</param>
    /// <param name="runs">The ids.</param>
    /// <param name="endedBefore">Keeps the runs that have not ended before this instant; null for any run.</param>
    public static async Task<RunDeletionPlan> OfAsync(
        RunStore store, IEnumerable<string> runs, DateTimeOffset? endedBefore = null)
    {
        Session session = store.Reading(During, CancellationToken.None);
        var going = new List<string>();
        var kept = new List<UndeletableRun>();
        var wanted = runs.ToList();
        var undecided = wanted.ToHashSet();
        var gone = new HashSet<string>();
        List<string> openJobs = await DatabaseJobStore.OpenIdsAsync(session);

        async Task DecideAsync(string run)
        {
            if (!undecided.Remove(run))
            {
                return;
            }

            if (openJobs.Contains(run) && await RunTable.ExistsAsync(session, run))
            {
                string reason = $"Run {run} belongs to an open job; on a node with this store, let that end, or stop "
                    + "it with 'jobs cancel'.";
                kept.Add(new UndeletableRun(run, reason, IsRunning: true));
                return;
            }

            List<string> forks = await RunTable.ForksAsync(session, run);
            foreach (string fork in forks)
            {
                await DecideAsync(fork);
            }

            try
            {
                await RunTable.RequireDeletableAsync(session, run, forks.FindAll(fork => !gone.Contains(fork)));
                if (endedBefore is DateTimeOffset instant && await WhyNotOldAsync(session, run, instant) is string why)
                {
                    kept.Add(new UndeletableRun(run, why, IsRunning: false));
                    return;
                }

                going.Add(run);
                gone.Add(run);
            }
            catch (RunNotFoundException)
            {
                // Another command has just deleted it.
                gone.Add(run);
            }
            catch (StoreException e) when (e is not StoreUnavailableException)
            {
                kept.Add(new UndeletableRun(run, e.Message, IsRunning: e is RunOwnedException));
            }
        }

        foreach (string run in wanted)
        {
            await DecideAsync(run);
        }

        return new RunDeletionPlan(going, kept);
    }

    /// <summary>Deletes the runs, also those that another command deletes at the same time.</summary>
    /// <param name="store">The store.</param>
    /// <param name="onGone">Receives each run that is gone.</param>
    /// <returns>The runs that stay after all, since they have been resumed or forked meanwhile.</returns>
    public async Task<List<UndeletableRun>> CarryOutAsync(RunStore store, Action<string> onGone)
    {
        var kept = new List<UndeletableRun>();
        foreach (string run in Going)
        {
            try
            {
                await store.DeleteRowsAsync(run);
            }
            catch (RunNotFoundException)
            {
                // It is gone, as was asked.
            }
            catch (StoreException e) when (e is not (StoreUnavailableException or StoreCorruptException))
            {
                kept.Add(new UndeletableRun(run, e.Message, IsRunning: e is RunOwnedException));
                continue;
            }

            onGone(run);
        }

        return kept;
    }

    /// <summary>An interrupted run has a time of its end too, if it was stopped in good order.</summary>
    private static bool HasEnded(RunRecord run) => run.State is RunState.Completed or RunState.Failed;

    /// <returns>The reason for users; null if the run has ended before the instant.</returns>
    private static async Task<string?> WhyNotOldAsync(Session session, string id, DateTimeOffset instant)
    {
        try
        {
            RunRecord run = (await RunTable.RequireAsync(session, id)).Record;
            if (!HasEnded(run))
            {
                return $"Run {id} is kept, since it has not ended and can be resumed; 'runs delete {id}' deletes it.";
            }

            return run.EndedAt < instant ? null : $"Run {id} is kept, since it has ended later.";
        }
        catch (StoreCorruptException)
        {
            return $"Run {id} is kept, since it is damaged and its age unknown; 'runs delete {id}' deletes it.";
        }
    }
}

/// <summary>A run that is not deleted, with the reason for users. <paramref name="IsRunning"/> says whether it is being
/// written or belongs to an open job.</summary>
internal sealed record UndeletableRun(string Id, string Reason, bool IsRunning);
