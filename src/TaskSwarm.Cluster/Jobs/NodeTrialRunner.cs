using System.Diagnostics;
using Akka.Actor;
using Serilog;
using TaskSwarm.Cluster.Members;
using TaskSwarm.Cluster.Messages;
using TaskSwarm.Experiments.Comparison;
using TaskSwarm.Scenarios.Format;

namespace TaskSwarm.Cluster.Jobs;

/// <summary>A node's trials. The node runs one trial per core, and keeps each result until the queue has stored it, so
/// no trial is lost when the queue moves or the store is down. Only the node's actor calls this class.</summary>
/// <param name="loader">Loads scenarios.</param>
/// <param name="settings">The node's settings.</param>
/// <param name="log">Receives an entry for each trial.</param>
/// <param name="owner">The node's actor, which is told when work on another thread has ended.</param>
internal sealed class NodeTrialRunner(ScenarioLoader loader, ClusterSettings settings, ILogger log, IActorRef owner)
{
    /// <summary>A trial that has waited so long for a core is dropped, so that the queue can give it to another node.
    /// </summary>
    private static readonly TimeSpan LongestWait = TimeSpan.FromSeconds(5);

    private readonly WorkerProcessPool? _workers = settings.Worker is null
        ? null
        : new(settings.Worker, CoresOf(settings)) { StartupTime = settings.StartupTime };

    private readonly WorkerStartBackoff _recovery = new(TimeProvider.System);
    private readonly Dictionary<string, JobInput> _inputs = [];
    private readonly OrderedDictionary<long, LocalTrial> _held = [];

    /// <summary>One token for each busy core. A set, not a count: a restarted actor is also told of attempts that
    /// started before its restart.</summary>
    private readonly HashSet<CancellationToken> _busy = [];

    /// <summary>Cancels the running probe, which tests whether a worker can start; null if there is no probe.</summary>
    private Action? _stopProbe;

    public int Cores { get; } = CoresOf(settings);

    public bool IsBusy => _busy.Count > 0;

    /// <inheritdoc cref="KeepTrials.LeftOut"/>
    public string? LeftOut { get; private set; }

    /// <inheritdoc cref="WorkerProcessPool.Fault"/>
    public string? Fault => _workers?.Fault;

    /// <summary>Sends a message to the queue from which this node heard last.</summary>
    public Action<ClusterMessage> ToQueue { get; set; } = static _ => { };

    public IReadOnlyList<string> Jobs => [.. _inputs.Keys];

    public IReadOnlyList<HeldTrial> OfQueue =>
    [
        .. _held.Values.Select(static held => new HeldTrial(
            held.Order.Number, held.Order.Job, held.Order.Trial.Number, held.Age.Elapsed.TotalSeconds)),
    ];

    public void Add(JobInput input) => _inputs[input.Job] = input;

    public void Make(MakeTrial order)
    {
        if (_inputs.TryGetValue(order.Job, out JobInput? input)
            && _held.TryAdd(order.Number, new LocalTrial(input, order)))
        {
            StartWaiting();
        }
    }

    /// <summary>Drops the queue's trials that <paramref name="keep"/> does not list, and resends the results of the
    /// listed ones.</summary>
    /// <returns>The numbers of the listed attempts that this node does not have.</returns>
    public long[] Keep(KeepTrials keep)
    {
        if (keep.LeftOut is not null && LeftOut is null)
        {
            log.Warning("This node gets no trials: {Reason:l}", keep.LeftOut);
        }
        else if (keep.LeftOut is null && LeftOut is not null)
        {
            log.Warning("This node gets trials again.");
        }

        LeftOut = keep.LeftOut;
        Drop(held =>
            !keep.Numbers.Contains(held.Order.Number) || (held.Stop is null && held.Age.Elapsed > LongestWait));
        foreach (string job in _inputs.Keys.Except(keep.Jobs).ToArray())
        {
            _inputs.Remove(job);
        }

        _workers?.KeepInputs(keep.Jobs);
        foreach (LocalTrial held in _held.Values)
        {
            Report(held);
        }

        return [.. keep.Numbers.Except(_held.Keys)];
    }

    public void DropAll()
    {
        Drop(static _ => true);
        _stopProbe?.Invoke();
    }

    /// <summary>After a <see cref="Fault"/>, periodically tests whether a worker can start again, so that no trial is
    /// spent on finding out.</summary>
    public void ProbeIfDue()
    {
        if (_stopProbe is not null || !_recovery.IsDue(Fault is not null))
        {
            return;
        }

        var stop = new CancellationTokenSource();
        _stopProbe = stop.Cancel;
        ComparisonService.Start(() =>
        {
            _workers!.Probe(stop.Token);
            owner.Tell(new WorkerProbed());
        });
    }

    public void FinishProbe() => _stopProbe = null;

    public void Finish(AttemptEnded attempt)
    {
        _busy.Remove(attempt.Dropped);
        StartWaiting();

        // Ignore a dropped trial: it may have been assigned again, with the same number.
        if (!attempt.Dropped.IsCancellationRequested)
        {
            LocalTrial held = _held[attempt.End.Number];
            held.End = attempt.End;
            Report(held);
        }
    }

    /// <inheritdoc cref="WorkerProcessPool.Release"/>
    public void Release() => _workers?.Release();

    /// <summary>A command's local nodes use one core each, since they share a machine.</summary>
    private static int CoresOf(ClusterSettings settings) => settings.EndsWithClients ? 1 : Environment.ProcessorCount;

    private void Drop(Func<LocalTrial, bool> isUnwanted)
    {
        foreach (LocalTrial held in _held.Values.Where(isUnwanted).ToArray())
        {
            _held.Remove(held.Order.Number);
            held.Stop?.Cancel();
        }
    }

    private void StartWaiting()
    {
        while (_busy.Count < Cores && _held.Values.FirstOrDefault(static held => held.Stop is null) is LocalTrial next)
        {
            next.Stop = new CancellationTokenSource();
            next.Age.Restart();
            CancellationToken stop = next.Stop.Token;
            _busy.Add(stop);
            ComparisonService.Start(() => owner.Tell(new AttemptEnded(Attempt(next.Input, next.Order, stop), stop)));
        }
    }

    private void Report(LocalTrial held)
    {
        if (held.End is TrialEnded ended)
        {
            ToQueue(ended);
        }
    }

    private TrialEnded Attempt(JobInput input, MakeTrial order, CancellationToken stop)
    {
        if (TrialVersion.Of(loader, input.Kind) is var version && !TrialVersion.Suits(version, input.Version))
        {
            return new TrialEnded(order.Number, null, Objection: $"it runs version {version}; this is {input.Version}");
        }

        PlannedTrial trial = order.Trial;
        log.Information(
            "Running {File} ({Trial}) with seed {Seed}", input.Scenarios[trial.Scenario].File, trial.Name,
            trial.Overrides.Seed);
        var clock = Stopwatch.StartNew();
        TrialEnded ended = _workers?.Attempt(input, order, stop) ?? new TrialEnded(
            order.Number,
            new ComparisonService(loader, input.Scenarios)
            {
                TrialLimit = order.LimitSeconds is double limit ? TimeSpan.FromSeconds(limit) : null,
            }.MakeInTime(trial, stop).ToJson());
        if (ended.Trouble == TrialTrouble.Frozen)
        {
            log.Warning(
                "The worker with trial {Trial} of job {Job:l} has not responded for {Seconds} s, and is replaced.",
                trial.Number, order.Job, WorkerWatchdog.SilentChecksOfTrial * WorkerWatchdog.Interval.TotalSeconds);
        }

        return ended with { Seconds = clock.Elapsed.TotalSeconds, Build = settings.BuildOf(input.Kind) };
    }

    private sealed class LocalTrial(JobInput input, MakeTrial order)
    {
        public JobInput Input => input;

        public MakeTrial Order => order;

        /// <summary>Time since the trial was assigned, or since it started once it has a core.</summary>
        public Stopwatch Age { get; } = Stopwatch.StartNew();

        /// <summary>Cancels the trial; null while the trial waits for a core.</summary>
        public CancellationTokenSource? Stop { get; set; }

        public TrialEnded? End { get; set; }
    }
}

/// <summary>An attempt at a trial has ended. <paramref name="Dropped"/> is cancelled if the node has dropped the trial.
/// </summary>
internal sealed record AttemptEnded(TrialEnded End, CancellationToken Dropped) : LocalMessage;

/// <summary>The test of whether a worker can start has ended.</summary>
internal sealed record WorkerProbed : LocalMessage;
