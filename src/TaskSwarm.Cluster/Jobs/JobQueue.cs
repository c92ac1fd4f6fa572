using System.Diagnostics;
using Akka.Actor;
using Akka.Persistence;
using Serilog;
using TaskSwarm.Cluster.Members;
using TaskSwarm.Cluster.Messages;
using TaskSwarm.Experiments.Comparison;
using TaskSwarm.Hosting.Runs;
using TaskSwarm.Scenarios.Format;
using TaskSwarm.Store;

namespace TaskSwarm.Cluster.Jobs;

/// <summary>The jobs of a cluster, a singleton beside the coordinator: gives trials to free cores, and runs to the
/// coordinator.</summary>
/// <remarks>A trial may be made twice, but counts when its result is in the journal, whose sequence numbers fence a
/// former singleton. At any failure of the journal the actor stops, and its supervisor has it recover.</remarks>
internal sealed class JobQueue(
    RunStore? store, string journal, AvailableNodes nodes, IActorRef coordinator, ScenarioLoader loader, long life,
    ILogger log) : UntypedPersistentActor, IWithTimers
{
    public const string Name = "jobs";
    public const int PageSize = 200;

    private const string Tick = "tick";
    private const int MaxStarts = 5;

    /// <summary>How long the input and results of an ended job stay in memory after their last use.</summary>
    private static readonly TimeSpan IdleLimit = TimeSpan.FromMinutes(10);

    private readonly FragmentAssembler _fragments = new();
    private readonly OrderedDictionary<string, Entry> _jobs = [];
    private readonly Dictionary<long, (Entry Job, PlannedTrial Trial, string Node)> _running = [];
    private readonly Dictionary<string, int> _cores = [];
    private long _request = RunOrder.UniqueNumber();

    /// <summary>The coordinator's run; it has no entry if its client has not detached.</summary>
    private JobRow? _divided;

    public override string PersistenceId => "taskswarm:jobs";

    public ITimerScheduler Timers { get; set; } = null!;

    private IEnumerable<Entry> Open => _jobs.Values.Where(static job => job.Row.IsOpen);

    public override void AroundPreStart()
    {
        JournalPluginId = journal;
        SnapshotPluginId = "akka.persistence.no-snapshot-store";
        base.AroundPreStart();
    }

    protected override void OnRecover(object message)
    {
        if (message is byte[] change && Apply(JobChange.Read(change)) is { Row.IsOpen: false } ended)
        {
            Unload(ended);
        }
    }

    protected override void OnReplaySuccess() =>
        Timers.StartPeriodicTimer(Tick, Tick, TimeSpan.Zero, TimeSpan.FromSeconds(1));

    protected override void OnRecoveryFailure(Exception reason, object? message = null) => Fail(reason);

    protected override void OnPersistFailure(Exception cause, object @event, long sequenceNr) => Fail(cause);

    protected override void OnPersistRejected(Exception cause, object @event, long sequenceNr) => Fail(cause);

    protected override void OnCommand(object message)
    {
        switch (message is MessageFragment fragment ? _fragments.Add(fragment) : message)
        {
            case Tick:
                Look();
                break;
            case SubmitJob submit when JobChange.Read(submit.Change) is var first:
                Save(_jobs.ContainsKey(first.Row.Job) ? null : first, () => Answer(new AskJobs(first.Row.Job)));
                break;
            case CancelJob cancel:
                MessageFragment.Send(coordinator, new StopRun(cancel.Job), Self);
                Save(Change(cancel.Job, "cancelled"), () => Answer(new AskJobs(null)));
                break;
            case AskJobs ask:
                Answer(ask);
                break;
            case RunsKept kept:
                _cores[kept.Node] = kept.Cores;
                Repeat(kept.Missing);
                Dispatch();
                break;
            case RunMade made when _running.Remove(made.Number, out (Entry Job, PlannedTrial Trial, string Node) run):
                Take(made.Answer, run.Job, run.Trial, run.Node);
                break;
            case RunStatus status:
                Follow(status);
                break;
            case RunEnded ended:
                _ = EndOfAsync(ended.RunId).PipeTo(Self);
                break;
            case (RunRecord run, string reason):
                Save(Change(run.Id, run.State.ToString().ToLowerInvariant(), reason));
                break;
            case (Entry { Row.IsOpen: true } job, long events) when job.Start?.Life != life:
                Start(job, events);
                break;
            case RunFailed { Kind: RunFailureKind.Resumable } or Status.Failure:
                _request++;
                break;
            case RunFailed failed:
                Save(Change(failed.RunId, "failed", failed.Reason));
                break;
            case ReplayedMessage { Persistent.Payload: byte[] stored } when JobChange.Read(stored) is var old:
                (_jobs[old.Row.Job] is { Used: not null, Row.IsOpen: false } wanted ? wanted : null)?.Add(old);
                break;
            case ReplayMessagesFailure failure:
                Fail(failure.Cause);
                break;
        }
    }

    private void Fail(Exception cause)
    {
        log.Warning("Jobs wait for the store {Store:l}: {Reason:l}", store?.Address, cause.GetBaseException().Message);
        Context.Stop(Self);
    }

    /// <returns>Null if the job has ended: that is final.</returns>
    private JobChange? Change(string job, string state, string detail = "") =>
        _jobs.GetValueOrDefault(job)?.Row is { IsOpen: true } row && row.State != state
            ? new JobChange(row with { State = state, Detail = detail }, [])
            : null;

    /// <summary>No other message is handled until the change is stored and applied.</summary>
    private void Save(JobChange? change, Action? then = null)
    {
        void Saved(byte[] stored)
        {
            Apply(change);
            then?.Invoke();
            Dispatch();
        }

        if (change is null)
        {
            then?.Invoke();
        }
        else if (store is null)
        {
            Saved([]);
        }
        else
        {
            Persist(change.ToBytes(), Saved);
        }
    }

    private Entry Apply(JobChange change)
    {
        Entry job = _jobs[change.Row.Job] = _jobs.GetValueOrDefault(change.Row.Job) ?? new(change.Row, LastSequenceNr);
        job.Row = change.Row;
        job.Last = LastSequenceNr;
        job.Add(change);
        return job;
    }

    private void Unload(Entry job)
    {
        _jobs[job.Row.Job] = new Entry(job.Row, job.First) { Last = job.Last };
        if (store is null)
        {
            _jobs.Remove(job.Row.Job);
        }
    }

    private void Answer(AskJobs ask)
    {
        IEnumerable<JobRow> rows = _jobs.Values.Select(RowOf).Append(_divided).OfType<JobRow>().DistinctBy(r => r.Job);
        var news = new JobNews(
            store?.Address.ToString(), [.. rows.Where(row => row.Job == (ask.Job ?? row.Job))], default, 0, []);
        if (_jobs.TryGetValue(ask.Job ?? "", out Entry? job))
        {
            if (job.Used is null)
            {
                Journal.Tell(new ReplayMessages(job.First, job.Last, long.MaxValue, PersistenceId, Self));
            }

            job.Used = Stopwatch.StartNew();
            var page = new JobChange(
                RowOf(job), [.. job.Results.Skip(ask.Skip).Take(PageSize)], ask.WantsInput ? job.Job : null);
            news = news with { Change = page.ToBytes(), Running = Running(job), Notes = job.Notes };
        }

        MessageFragment.Send(Sender, news, Self);
    }

    private JobRow RowOf(Entry job)
    {
        if (!job.Row.IsOpen)
        {
            return job.Row;
        }

        if (job.Row.Job == _divided?.Job)
        {
            return job.Row with { Detail = _divided.Detail };
        }

        if (job.Job!.Run is not null && _divided is not null)
        {
            return job.Row with { State = "queued", Detail = $"behind run {_divided.Job} ({_divided.Detail})" };
        }

        return job.Row with { State = Running(job) > 0 ? "running" : "queued" };
    }

    private int Running(Entry job) => _running.Values.Count(run => run.Job == job);

    /// <summary>Any message may be lost, so the queue keeps asking what nodes and coordinator are doing.</summary>
    private void Look()
    {
        Repeat([.. _running.Where(r => !nodes.IsMember(r.Value.Node) || !r.Value.Job.Row.IsOpen).Select(r => r.Key)]);
        ILookup<string, long> numbers = _running.ToLookup(static run => run.Value.Node, static run => run.Key);
        foreach (string node in nodes.With(null))
        {
            NodeActor.Send(Context.System, node, new KeepRuns([.. numbers[node]]), Self);
        }

        MessageFragment.Send(coordinator, new AskStatus(), Self);
        Entry[] idle = [.. _jobs.Values.Where(static job => !job.Row.IsOpen && job.Used?.Elapsed > IdleLimit)];
        foreach (Entry job in idle)
        {
            Unload(job);
        }
    }

    private void Repeat(IReadOnlyList<long> lost)
    {
        foreach (long number in lost)
        {
            if (_running.Remove(number, out (Entry Job, PlannedTrial Trial, string Node) run) && run.Job.Row.IsOpen)
            {
                run.Job.Waiting.Push(run.Trial);
                run.Job.Notes.Add($"Node {run.Node.Split('@')[^1]} was lost; its run moves to another node.");
            }
        }
    }

    private void Take(SingleRunAnswer answer, Entry job, PlannedTrial trial, string node)
    {
        if (answer.Objection is string why)
        {
            job.Waiting.Push(trial);
            job.Objectors.Add(node);
            job.Notes.Add($"Node {node.Split('@')[^1]} gets no runs: {why}");
            string detail = $"No node can make the runs: {why}. {ProgramVersion.Remedy}";
            Save(job.Objectors.IsSupersetOf(nodes.With(null)) ? Change(job.Row.Job, "failed", detail) : null);
        }
        else if (job.Row is { IsOpen: true } row)
        {
            var line = ResultsLine.Read(answer.Result!);
            row = row with { Ended = row.Ended + 1, Failed = row.Failed + (line.IsComplete ? 0 : 1) };
            Save(new JobChange(row, [new(trial.Number, line)]));
        }
    }

    /// <summary>Gives each free core a trial of the job that has the fewest under way.</summary>
    private void Dispatch()
    {
        Entry[] open = [.. Open.Where(static job => job.Job!.Plan is not null)];
        foreach (Entry job in open.Where(job => job.Waiting.Count == 0 && Running(job) == 0))
        {
            job.Waiting = new Stack<PlannedTrial>(job.Job!.Plan!.Next(job.Results).AsEnumerable().Reverse());
            if (job.Waiting.Count == 0)
            {
                // For stress a failed trial is a finding; it fails itself if it gets no further than the calm run.
                bool hasFailed = job.Job.Plan.StressRuns is null ? job.Row.Failed > 0 : job.Row.Ended == 1;
                JobRow row = job.Row with { State = hasFailed ? "failed" : "completed", Trials = job.Row.Ended };
                string reason = job.Results.Where(static r => !r.Value.IsComplete).OrderBy(static r => r.Key)
                    .Select(static r => $"trial {r.Key}: {r.Value.Reason}").FirstOrDefault("no trouble to try");
                Save(new(row with { Detail = hasFailed ? reason : "" }, []));
                return;
            }
        }

        var busy = _running.Values.CountBy(static run => run.Node).ToDictionary();
        IEnumerable<string> free =
            from node in nodes.With(null)
            from core in Enumerable.Range(0, _cores.GetValueOrDefault(node)).Skip(busy.GetValueOrDefault(node))
            orderby core
            select node;
        foreach (string node in free)
        {
            if (open.Where(j => j.Waiting.Count > 0 && !j.Objectors.Contains(node) && Running(j) != j.Job!.Workers)
                .MinBy(Running) is { Job.Plan: ComparisonPlan plan } job)
            {
                long number = RunOrder.UniqueNumber();
                PlannedTrial trial = job.Waiting.Pop();
                ScenarioOverrides own = trial.Overrides;
                _running[number] = (job, trial, node);
                var run = new SingleRun(
                    plan.File, plan.Text, plan.Companions, own.Set, own.Seed!, own.Duration, own.Strategy,
                    trial.HasAwards, plan.Kind, job.Job.Version);
                NodeActor.Send(
                    Context.System, node, new MakeRun(number, run, trial.Name, trial.HasFacts, trial.Days), Self);
            }
        }
    }

    /// <summary>An idle coordinator gets the oldest open run, and answers with its end if it has just made it.
    /// </summary>
    private void Follow(RunStatus status)
    {
        (string? id, ClusterProgress far) = status;
        string detail = far.WaitsFor is null ? $"at {far.Now}" : $"waits for {far.WaitsFor}";
        _divided = id is null ? null : new JobRow(id, "run", "-", "running", Detail: detail);
        if (id is not null && _jobs.GetValueOrDefault(id)?.Row.State == "cancelled")
        {
            MessageFragment.Send(coordinator, new StopQueuedRun(id), Self);
        }
        else if (id is not null)
        {
            Save(far.Divisions > 0 ? Change(id, "running") : null);
        }
        else if (Open.FirstOrDefault(static job => job.Job!.Run is not null) is { Job.Run: RunOrder order } next)
        {
            if (next.Start?.Life != life)
            {
                _ = store?.FindAsync(order.RunId).PipeTo(
                    Self, success: run => (next, run.Events),
                    failure: e => e.GetBaseException() is RunNotFoundException ? (next, 0L) : new Status.Failure(e));
                return;
            }

            order = order with { Store = store?.Address.ForOtherProcess(), HasBegun = next.Row.State == "running" };
            MessageFragment.Send(coordinator, new EnsureRun(order with { Request = _request }), Self);
        }
    }

    private void Start(Entry job, long events)
    {
        int lost = job.Start?.Events >= events ? job.Start.Lost + 1 : 0;
        string reason = $"The run lost its coordinator {lost} times without progress, probably for lack of memory; "
            + "see the nodes' logs.";
        Save(
            lost < MaxStarts ? new(job.Row, []) { Start = new(life, events, lost) }
                : Change(job.Row.Job, "failed", reason),
            Look);
    }

    private async Task<(RunRecord Run, string Reason)> EndOfAsync(string id)
    {
        RunRecord run = await store!.FindAsync(id);
        var archive = new RunArchive(store, loader, new RunService(log));
        try
        {
            return (run, run.State != RunState.Failed || (await archive.FindAsync(id)).Ending is not { } ending ? ""
                : RunVerdict.Of(ending.Result).Reason);
        }
        catch (RunArchiveException e)
        {
            return (run, e.Message);
        }
    }

    /// <summary>A job, with the sequence numbers between which the journal has its changes.</summary>
    private sealed class Entry(JobRow row, long first)
    {
        public JobRow Row { get; set; } = row;

        public long First => first;

        public long Last { get; set; }

        /// <summary>Time since the last use; null while only the journal has the job and its results.</summary>
        public Stopwatch? Used { get; set; }

        public JobOrder? Job { get; private set; }

        public RunStart? Start { get; private set; }

        public OrderedDictionary<int, ResultsLine> Results { get; } = [];

        public Stack<PlannedTrial> Waiting { get; set; } = [];

        public HashSet<string> Objectors { get; } = [];

        public List<string> Notes { get; } = [];

        public void Add(JobChange change)
        {
            Job = Job ?? change.Job;
            Start = change.Start ?? Start;
            Used = Stopwatch.StartNew();
            foreach (KeyValuePair<int, ResultsLine> result in change.Results)
            {
                Results.TryAdd(result.Key, result.Value);
            }
        }
    }
}
