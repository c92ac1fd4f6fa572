using Akka.Actor;
using Serilog;
using TaskSwarm.Cluster.Members;
using TaskSwarm.Cluster.Messages;
using TaskSwarm.Cluster.Runs;
using TaskSwarm.Hosting.Runs;
using TaskSwarm.Scenarios.Format;
using TaskSwarm.Store;
using TaskSwarm.Store.Databases;
using TaskSwarm.Store.Jobs;

namespace TaskSwarm.Cluster.Jobs;

/// <summary>The cluster's job queue: assigns trials to free cores, and passes runs to the coordinator. The
/// <see cref="QueueSupervisor"/> starts it on one node.</summary>
/// <remarks>A trial may run twice, but counts only when its result is stored. The store's sequence numbers fence off a
/// former singleton. No other message is handled until a change is stored. If the store fails, this actor stops, and
/// its supervisor restarts it; the nodes keep their trials and results meanwhile. If only this node cannot reach the
/// store, it leaves and rejoins the cluster, so that the queue moves. Before that it finishes any run without a store,
/// which no other node could resume.</remarks>
internal sealed class JobQueue(
    RunStore? store, QueueHealth health, AvailableNodes nodes, IActorRef coordinator, ScenarioLoader loader,
    long nodeUid, ILogger log) : UntypedActor, IWithTimers
{
    public const string Name = "jobs";
    public const int PageSize = 200;

    private const string Tick = "tick";

    private readonly MessageReceiver _receiver = new();
    private readonly IJobStore _jobStore =
        store is null ? new InMemoryJobStore() : new DatabaseJobStore(store.Database);
    private JobQueryHandler _answers = null!;
    private TrialDispatch _trials = null!;
    private OpenJobs _open = null!;
    private bool _hasTakenOver;
    private long _request = RunOrder.UniqueNumber();

    /// <summary>The run that the coordinator is executing. It is a job only if it was submitted detached.</summary>
    private JobRow? _currentRun;
    private bool _isCurrentRunCancelled;

    public ITimerScheduler Timers { get; set; } = null!;

    protected override void PreStart()
    {
        _answers = new JobQueryHandler(_jobStore, store, Self);
        _trials = new TrialDispatch(
            nodes, () => _open.WithTrials, (node, message) => NodeActor.Send(Context.System, node, message, Self));
        _open = new OpenJobs(_jobStore, health, nodeUid, _trials.Withdraw);
        Timers.StartPeriodicTimer(Tick, Tick, TimeSpan.Zero, TimeSpan.FromSeconds(1));
    }

    protected override void PostStop() => health.Figures = null;

    protected override void OnReceive(object message)
    {
        IActorRef sender = Sender;
        if ((message is MessageFragment fragment ? _receiver.Take(fragment, sender, Self) : message) is object whole)
        {
            RunTask(() => HandleOrStopAsync(whole, sender));
        }
    }

    private async Task HandleOrStopAsync(object message, IActorRef sender)
    {
        try
        {
            if (!_hasTakenOver)
            {
                await TakeOverAsync();
            }

            await HandleAsync(message, sender);
        }
        catch (StoreException e)
        {
            // Counts as healthy: restarting this node would not fix the store.
            health.Beat();
            log.Warning("Jobs wait for the store {Store:l}: {Reason:l}", store?.Address, DatabaseError.CauseOf(e));
            Context.Stop(Self);
        }
        catch (Exception e)
        {
            log.Error(e, "The queue of jobs has failed, and starts again");
            Context.Stop(Self);
        }
    }

    private async Task TakeOverAsync()
    {
        if (_jobStore is DatabaseJobStore stored && await JournalImport.RunAsync(stored, health, log))
        {
            _ = Task.Run(store!.ReclaimAsync);
        }

        await _open.TakeOverAsync();
        await _open.LoadWaitingAsync();
        _hasTakenOver = true;
    }

    private async Task HandleAsync(object message, IActorRef sender)
    {
        switch (message)
        {
            case Tick:
                await TickAsync();
                break;
            case SubmitJob submit:
                string submitted = await _open.SubmitAsync(submit.Change);
                await AnswerChangeAsync(submitted, sender);
                break;
            case RetryJob retry:
                await _open.RetryAsync(retry);
                await AnswerChangeAsync(retry.Job, sender);
                break;
            case CancelJob cancel:
                MessageFragment.Send(coordinator, new StopRun(cancel.Job), Self);
                _isCurrentRunCancelled |= await ChangeAsync(cancel.Job, "cancelled") && cancel.Job == _currentRun?.Job;
                await AnswerChangeAsync(cancel.Job, sender);
                break;
            case DeleteJobs delete:
                await DeleteAsync(delete, sender);
                break;
            case AskJobs ask:
                _answers.Send(ask, NewsOf(ask.Job), sender);
                break;
            case AskResult ask when store is not null:
                _answers.Send(ask, sender);
                break;
            case TrialsKept kept:
                _trials.Hear(kept);
                await AdvanceAsync();
                break;
            case TrialEnded ended:
                if (_trials.Hear(ended) is JobChange failure)
                {
                    await _open.SaveAsync(failure);
                }

                await AdvanceAsync();
                break;
            case RunStatus status:
                await FollowAsync(status);
                break;
            case RunEnded ended:
                _ = Task.Run(() => EndOfAsync(ended.RunId)).PipeTo(Self);
                break;
            case RunEnd end:
                await ChangeAsync(end.Run, end.State, end.Reason);
                break;
            case RunFailed { Kind: RunFailureKind.Resumable } or Status.Failure:
                _request++;
                break;
            case RunFailed failed:
                await ChangeAsync(failed.RunId, "failed", failed.Reason);
                break;
        }
    }

    /// <returns>False if the job is already in that state, or has ended.</returns>
    private async Task<bool> ChangeAsync(string job, string state, string detail = "")
    {
        if (_open.Find(job) is not QueuedJob open || open.Row.State == state)
        {
            return false;
        }

        await _open.SaveAsync(open.Change(state, detail));
        return true;
    }

    private Task AnswerChangeAsync(string job, IActorRef asker)
    {
        _answers.Send(new AskJobs(job, Skip: int.MaxValue), NewsOf(job), asker);
        return AdvanceAsync();
    }

    private async Task DeleteAsync(DeleteJobs delete, IActorRef asker)
    {
        var deletion = new JobDeletion(_jobStore, store, health);
        JobNews plan = await deletion.PlanAsync(delete, _currentRun?.Job);
        if (!delete.IsDryRun)
        {
            plan = await deletion.CarryOutAsync();
        }

        _answers.Send(delete, plan, asker);
    }

    /// <summary>The in-memory state of one job, or of all open jobs if <paramref name="job"/> is null.</summary>
    private JobNews NewsOf(string? job)
    {
        TrialUnderWay[] underWay = [.. _trials.UnderWay.Where(trial => trial.Job == (job ?? trial.Job))];
        IEnumerable<JobRow> rows = _open.All.Where(open => open.Row.Job == (job ?? open.Row.Job))
            .Select(open => RowOf(open, underWay));
        if (_currentRun is not null && _open.Find(_currentRun.Job) is null
            && _currentRun.Job == (job ?? _currentRun.Job))
        {
            rows = rows.Append(_currentRun);
        }

        QueuedJob? one = _open.Find(job ?? "");
        return new JobNews(store?.Address.ToString(), [.. rows], default, underWay, [.. one?.Notes ?? _trials.LeftOut])
        {
            Change = one is null ? default : new JobChange(one.Row, []).ToBytes(),
        };
    }

    private JobRow RowOf(QueuedJob job, TrialUnderWay[] underWay)
    {
        JobRow row = job.Row;
        if (row.Job == _currentRun?.Job)
        {
            return row with { Detail = _currentRun.Detail };
        }

        if (job.IsRun && _currentRun is not null)
        {
            return row with { State = "queued", Detail = $"behind run {_currentRun.Job} ({_currentRun.Detail})" };
        }

        if (!job.IsRun && job.Order is null)
        {
            return row with { State = "queued", Detail = "waits for memory, which other jobs' inputs use" };
        }

        double[] ages = [.. underWay.Where(trial => trial.Job == row.Job).Select(static trial => trial.Seconds)];
        return ages is []
            ? row with { State = "queued" }
            : row with { State = "running", SecondsLeft = job.SecondsLeft(ages) };
    }

    /// <summary>Runs every second. Stores new results with one commit per job, since a commit per result would limit a
    /// large cluster. Also polls the nodes and the coordinator, since any message may be lost.</summary>
    private async Task TickAsync()
    {
        QueuedJob[] changed = [.. _open.All.Where(static job => job.Unsaved.Count > 0)];
        foreach (QueuedJob job in changed)
        {
            await _open.SaveAsync(job.Change());
        }

        _trials.Remind();
        MessageFragment.Send(coordinator, new AskStatus(), Self);
        if (changed.Length > 0)
        {
            await AdvanceAsync();
        }

        (_jobStore as InMemoryJobStore)?.DropUnused();
        health.Figures = Figures();
        health.Beat();
    }

    private QueueFigures Figures()
    {
        JobNews news = NewsOf(null);
        JobRow[] open = [.. news.Rows.Where(row => _open.Find(row.Job) is not null)];
        int running = open.Count(static row => row.State == "running");
        long left = open.Sum(static row => (long)row.Trials - row.Ended);
        return new QueueFigures(
            open.Length - running, running, Math.Max(0, left - news.UnderWay.Count), news.UnderWay.Count);
    }

    /// <summary>Assigns trials to nodes. For a job that has run out of trials, it first stores the results, so that the
    /// job can plan more trials or end.</summary>
    private async Task AdvanceAsync()
    {
        while (true)
        {
            if (await _open.LoadWaitingAsync())
            {
                _trials.OfferInput();
            }

            if (DueChange() is not JobChange change)
            {
                break;
            }

            await _open.SaveAsync(change);
        }

        _trials.GiveOut();
    }

    private JobChange? DueChange()
    {
        foreach (QueuedJob job in _open.WithTrials)
        {
            job.Refill();
            if (job.IsIdle || (store is null && job.Unsaved.Count > 0))
            {
                return job.Unsaved.Count > 0 ? job.Change() : job.End();
            }
        }

        return null;
    }

    private async Task FollowAsync(RunStatus status)
    {
        (string? id, ClusterProgress far) = status;
        if (id is null)
        {
            _currentRun = null;
            await OrderNextRunAsync();
            return;
        }

        if (id != _currentRun?.Job)
        {
            _isCurrentRunCancelled = _open.Find(id) is null && await _jobStore.FindAsync(id) is JobRecord ended
                && JobSummary.Of(ended).Row.State == "cancelled";
        }

        string detail = far.WaitsFor is null ? $"at {far.Now}" : $"waits for {far.WaitsFor}";
        _currentRun = new JobRow(id, "run", "-", "running", Detail: detail) { Submission = status.Submission };
        if (_isCurrentRunCancelled)
        {
            MessageFragment.Send(coordinator, new StopQueuedRun(id), Self);
        }
        else if (far.Divisions > 0)
        {
            await ChangeAsync(id, "running");
        }
    }

    /// <summary>Sends the oldest open run to the idle coordinator. If the coordinator has just finished that run, it
    /// answers with the outcome.</summary>
    private async Task OrderNextRunAsync()
    {
        while (_open.All.FirstOrDefault(static job => job.IsRun) is QueuedJob next)
        {
            bool hasStarted = next.Start?.Life == nodeUid || await _open.StartAsync(next, await EventsOfAsync(next));
            if (hasStarted && await _open.LoadAsync(next))
            {
                RunOrder order = next.Order!.Run! with
                {
                    Store = NodeCredentials.ForSending(store?.Address.ForOtherProcess(), Context.System),
                    HasBegun = next.Row.State == "running",
                    Request = _request,
                };
                MessageFragment.Send(coordinator, new EnsureRun(order), Self);
                return;
            }
        }
    }

    /// <returns>The number of stored events; 0 if the run is not stored, or is damaged (its coordinator reports that).
    /// </returns>
    private async Task<long> EventsOfAsync(QueuedJob job)
    {
        try
        {
            return store is null ? 0 : (await Task.Run(() => store.FindAsync(job.Row.Job))).Events;
        }
        catch (StoreException e) when (e is RunNotFoundException or StoreCorruptException)
        {
            return 0;
        }
    }

    private async Task<RunEnd> EndOfAsync(string id)
    {
        RunRecord run = await store!.FindAsync(id);
        var end = new RunEnd(id, run.State.ToString().ToLowerInvariant(), "");
        var archive = new RunArchive(store, loader, new RunService(log));
        try
        {
            return run.State != RunState.Failed || (await archive.FindAsync(id)).Ending is not { } ending
                ? end
                : end with { Reason = RunVerdict.Of(ending.Result).Reason };
        }
        catch (RunArchiveException e)
        {
            return end with { Reason = e.Message };
        }
    }

    private sealed record RunEnd(string Run, string State, string Reason);
}
