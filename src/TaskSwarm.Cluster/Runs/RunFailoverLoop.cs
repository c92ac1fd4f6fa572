using System.Diagnostics;
using System.Globalization;
using Serilog;
using TaskSwarm.Actors;
using TaskSwarm.Cluster.Members;
using TaskSwarm.Cluster.Messages;
using TaskSwarm.Hosting.Answers;
using TaskSwarm.Hosting.Runs;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Scenarios.Format;
using TaskSwarm.Store;
using TaskSwarm.Store.Databases;

namespace TaskSwarm.Cluster.Runs;

/// <summary>
/// Executes one run despite node losses: starts it, or resumes it from the store, as often as necessary.
/// </summary>
/// <remarks>The callback that is passed to <c>divide</c> receives the progress of each division.</remarks>
internal sealed class RunFailoverLoop(
    RunOrder order, AvailableNodes nodes, Func<RunOrder, Simulation> load, ScenarioLoader loader,
    NodeCredentials credentials, ILogger log, Func<Action<RunProgress>, DistributedRunExecutor> divide) : IDisposable
{
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(500);

    private readonly CancellationTokenSource _stop = new();
    private readonly PlacementLog _placements = new();
    private volatile Stage _stage = new(0, null);
    private volatile RunProgress _progress = new();
    private ClusterCost _cost = ClusterCost.None;
    private volatile bool _otherWriter;
    private bool _mayGather = order.MayGather;

    public StoreAccess StoreAccess { get; } = new(order, credentials, log);

    /// <summary>This node, <c>HOST:PORT</c>; null if the command has started it on its own machine.</summary>
    public string? Node { get; init; }

    public RunStatus Status
    {
        get
        {
            RunProgress progress = _progress;
            Stage stage = _stage;
            return new RunStatus(order.RunId, new ClusterProgress(
                progress.Now, progress.Events, progress.Windows, progress.Tasks, progress.TasksDone,
                progress.Failures, stage.Divisions, stage.Divided?.Lines ?? [])
            {
                WaitsFor = WaitsFor,
                Standby = stage.Divided?.Standby ?? 0,
                Warnings = stage.Divided?.Warnings ?? [],
            })
            {
                Submission = order.Submission,
            };
        }
    }

    /// <summary>Number of available nodes with the run's role.</summary>
    private int Present => nodes.With(order.Role).Count;

    /// <summary>Whether the run was divided among nodes before: if so, it continues with the remaining nodes.</summary>
    private bool HasBegun => order.HasBegun || _stage.Divisions > 0;

    private RunFailureKind FailureOnceLost => (order with { HasBegun = HasBegun }).FailureOnceLost;

    private int Wanted => HasBegun ? 1 : order.Nodes;

    /// <summary>What the run waits for; null while the nodes prepare it.</summary>
    private string? WaitsFor
    {
        get
        {
            if (StoreAccess.IsAwaited)
            {
                return ClusterProgress.TheStore;
            }

            if (_otherWriter)
            {
                return "another process that is writing it";
            }

            if ((Present, Wanted) is (int present, int wanted) && present < wanted)
            {
                return FormattableString.Invariant($"nodes{NodeWait.OfRole(order)} ({present} of {wanted} so far)");
            }

            return null;
        }
    }

    /// <summary>Executes the run on its own thread.</summary>
    public void Start(Action<ClusterMessage> ended) =>
        new Thread(() => ended(Execute())) { IsBackground = true, Name = "taskswarm-driver" }.Start();

    public void Stop() => _stop.Cancel();

    public void Dispose() => _stop.Dispose();

    public void OnTaken(PartTaken taken) => _stage.Divided?.OnTaken(taken);

    public void OnLost(PartLost lost) => _stage.Divided?.OnLost(lost);

    public void OnOffer(StandbyOffer offer) => _stage.Divided?.OnOffer(offer);

    private ClusterMessage Execute()
    {
        OutOfMemoryDetector.ExemptRun();
        try
        {
            if (order is { HasBegun: true, Store: null, Restarts: false })
            {
                throw Lost("the coordinator's node is gone", null);
            }

            if (order.Store is null)
            {
                return Ended(RunWithoutStore(load(order)));
            }

            ScenarioResult loaded = order.Load(loader);
            return StoreAccess.UseAsync(store => RunWithStoreAsync(loaded, store), _stop.Token)
                .GetAwaiter().GetResult();
        }
        catch (StoreException e) when (Node is not null && PostgresDatabase.IsMissingPassword(e))
        {
            string lack = NodeCredentials.Lack(Node, order.Store!);
            log.Warning("{Problem:l}", lack);
            return new RunFailed(order.RunId, lack, HasBegun ? FailureOnceLost : RunFailureKind.Invalid);
        }
        catch (StoreUnavailableException e) when (e.IsTransient && Node is not null)
        {
            return new RunFailed(
                order.RunId, $"{e.Message} {StoreReachability.Advice(order.Store!, Node)}", FailureOnceLost);
        }
        catch (Exception e) when (KindOf(e) is RunFailureKind kind)
        {
            return new RunFailed(order.RunId, e.Message, kind);
        }
        catch (OperationCanceledException) when (_stop.IsCancellationRequested)
        {
            // The run was stopped, or this node is shutting down, between two divisions.
            return HasBegun
                ? new RunFailed(
                    order.RunId, "The run was stopped while it was being moved to other nodes.", FailureOnceLost)
                : new RunFailed(
                    order.RunId, "The run was stopped before it had started.", RunFailureKind.Stopped);
        }
        catch (Exception e)
        {
            // Uncaught, the exception would end this process, and then every next coordinator that resumes the run.
            log.Error(e, "Run {Run} cannot be executed", order.RunId);
            return new RunFailed(order.RunId, $"{e.GetType().Name}: {e.Message}", RunFailureKind.Failed);
        }
    }

    private RunFailureKind? KindOf(Exception e) => e switch
    {
        StoreCorruptException => RunFailureKind.Damaged,
        NodesMissingException or StoreUnavailableException => FailureOnceLost,
        StoreException or RunArchiveException => RunFailureKind.Invalid,
        ActorRuntimeException or InvalidOperationException => RunFailureKind.Failed,
        _ => null,
    };

    private RunEnded Ended(byte[] ending) => new(order.RunId, ending, _cost);

    /// <summary>Serializes the ending for the client. The client has this version, so no layout is needed.</summary>
    private byte[] ForClient(StoredRunResult ending) =>
        order.OmitsReaders ? ending.ToData(layout: "") : ending.ToBytes();

    private byte[] RunWithoutStore(Simulation simulation)
    {
        RunRequest request = RequestFor(simulation);
        long begun = Stopwatch.GetTimestamp();
        while (true)
        {
            WaitForNodes();
            try
            {
                RunResult result = new RunService(log).Run(simulation, request).Result;
                return ForClient(request.EndingOf(result, begun));
            }
            catch (ActorRuntimeException e) when (IsNodeLost(e))
            {
                if (!order.Restarts)
                {
                    throw Lost(e.InnerException!.Message, e);
                }

                log.Warning("{Reason}: restarting the run", e.InnerException!.Message);
            }
            catch (MoveFailedException e)
            {
                log.Warning("{Reason}: restarting the run", e.Message);
            }

            Thread.CurrentThread.Join(Pause);
        }
    }

    private async Task<ClusterMessage> RunWithStoreAsync(ScenarioResult loaded, RunStore store)
    {
        var archive = new RunArchive(store, loader, new RunService(log));
        while (true)
        {
            WaitForNodes();
            try
            {
                PersistedRun? there = await FindAsync(archive);
                if (there?.HasEnded == true)
                {
                    return Ended(there.Ending!.ToData(
                        RunSerializationLayouts.OfWindows(loader.AssemblyOf(there.Record.Kind)).Id));
                }

                RunRequest request = RequestFor(loaded.Simulation!);
                RecordedRun made;
                if (there is not null)
                {
                    made = await archive.ResumeAsync(there, request);
                }
                else if (order.Fork is ForkOrder fork)
                {
                    made = await ForkAsync(archive, fork, request);
                }
                else
                {
                    made = await archive.RunAsync(loaded, request);
                }

                return made.Trouble switch
                {
                    RunOwnedException owned => throw owned,
                    StoreUnavailableException { IsTransient: true } outage => throw outage,
                    StoreException trouble => new RunFailed(
                        order.RunId, trouble.Message,
                        trouble.LeavesRunResumable ? RunFailureKind.Resumable : RunFailureKind.Failed),
                    _ => Ended(ForClient(made.Ending)),
                };
            }
            catch (ActorRuntimeException e) when (IsNodeLost(e))
            {
                log.Warning("{Reason}: resuming the run from its last snapshot", e.InnerException!.Message);
            }
            catch (MoveFailedException e)
            {
                log.Warning("{Reason}: resuming the run from its last snapshot", e.Message);
            }
            catch (RunOwnedException e)
            {
                // The former coordinator may be slow instead of dead: wait for its lease to expire. Or this coordinator
                // was slow and another has taken the run over: then the ending that the other stores applies.
                log.Information("{Reason}", e.Message);
                _otherWriter = true;
            }

            // A coordinator that has stepped down must not wait for the run of its successor.
            await Task.Delay(Pause, _otherWriter ? _stop.Token : CancellationToken.None);
        }
    }

    private static async Task<RecordedRun> ForkAsync(RunArchive archive, ForkOrder fork, RunRequest request)
    {
        (RecordedRun? made, ScenarioResult changed) = await archive.ForkAsync(
            await archive.FindAsync(fork.Parent), new SimTime(fork.AtMicros),
            new ScenarioOverrides { Set = fork.Changes }, request);
        return made ?? throw RunOrder.Refused(changed);
    }

    private async Task<PersistedRun?> FindAsync(RunArchive archive)
    {
        try
        {
            PersistedRun run = await archive.FindAsync(order.RunId);
            return run.Record.Id == order.RunId ? run : null;
        }
        catch (RunNotFoundException)
        {
            return null;
        }
    }

    /// <summary>Creates the request for a run. A run that calls outside services waits for their answers, not for
    /// processors. So the coordinator executes it alone, with one budget and one writer of answers; another node
    /// resumes it if this one is lost.</summary>
    private RunRequest RequestFor(Simulation simulation)
    {
        void Notice(string text) => log.Warning("{Notice}", text);
        HostSettings divided = SettingsFor(simulation) with
        {
            Carrier = (run, _, stop) => Carry(run, stop),
            Placements = _placements.Placements,
        };
        var request = new RunRequest(order.Spec, divided) { Notice = Notice, Cancellation = _stop.Token };
        return !simulation.AsksOutside ? request : request with
        {
            Host = new HostSettings(HostKind.Actors, Workers: 1, Regions: 1),
            Outside = new ExternalQuerySettings { MaxTokens = order.MaxTokens, MaxUsd = order.MaxUsd, Notice = Notice },
            Started = BeginAlone,
        };
    }

    private void BeginAlone(RunProgress progress)
    {
        _otherWriter = false;
        _progress = progress;
        _stage = new Stage(_stage.Divisions + 1, null);
    }

    private RunResult Carry(RunCore run, CancellationToken stop)
    {
        _otherWriter = false;
        using DistributedRunExecutor divided = divide(progress => _progress = progress);
        int before = _stage.Divisions;
        _stage = new Stage(before, divided);
        try
        {
            return divided.Carry(run, _mayGather, _placements, stop);
        }
        catch (Exception e) when (divided.IsGathering && !IsNodeLost(e) && !stop.IsCancellationRequested)
        {
            // A user's agents may hold state that cannot be moved. The run then stays divided, instead of failing.
            _mayGather = false;
            throw new MoveFailedException(e);
        }
        finally
        {
            _cost = _cost.And(divided.Cost);
            _stage = new Stage(before + divided.Divisions, null);
        }
    }

    private HostSettings SettingsFor(Simulation simulation)
    {
        int workers = order.WorkersHere;
        int count = Math.Max(1, Math.Max(order.Nodes, Present));

        // Two regions per worker, so that nodes that join later can take some.
        int regions = order.Regions > 0 ? order.Regions : count * 2 * workers;
        return new HostSettings(
            HostKind.Actors, workers * count, Math.Clamp(regions, 1, Math.Max(1, simulation.Agents.Count)));
    }

    private static InvalidOperationException Lost(string why, Exception? cause) => new(
        $"{char.ToUpperInvariant(why[0])}{why[1..]}, and a run without a store cannot be resumed. Use a store "
        + "(omit --store none), or restart the run in such a case (--restart).", cause);

    /// <summary>Waits until there are enough nodes, as long as further nodes keep joining.</summary>
    /// <exception cref="NodesMissingException">No further node joined before the timeout.</exception>
    /// <exception cref="OperationCanceledException">The run was stopped meanwhile.</exception>
    private void WaitForNodes()
    {
        var wait = new NodeWait(order with { HasBegun = HasBegun });
        for (int present = Present; present < Wanted; present = Present)
        {
            _stop.Token.ThrowIfCancellationRequested();
            wait.Note(present, Wanted);
            Thread.CurrentThread.Join(Pause);
        }
    }

    private static bool IsNodeLost(Exception e) => e.InnerException is WindowExchangeException;

    /// <summary>The current division of the run, if any.</summary>
    private sealed record Stage(int DivisionsBefore, DistributedRunExecutor? Divided)
    {
        public int Divisions => DivisionsBefore + (Divided?.Divisions ?? 0);
    }
}

/// <summary>One wait for the nodes of a run; every change in their number restarts the timeout.</summary>
internal sealed class NodeWait(RunOrder order)
{
    private int _present = -1;
    private long _since;

    /// <summary>The role required of nodes, for messages.</summary>
    public static string OfRole(RunOrder order) => order.Role is string role ? $" with the role {role}" : "";

    /// <summary>Records the current number of nodes.</summary>
    /// <exception cref="NodesMissingException">The number has not changed before the timeout.</exception>
    public void Note(int present, int wanted)
    {
        if (present != _present)
        {
            _present = present;
            _since = Stopwatch.GetTimestamp();
        }
        else if (present < wanted && Stopwatch.GetElapsedTime(_since) > order.WaitLimit)
        {
            throw new NodesMissingException(string.Create(
                CultureInfo.InvariantCulture,
                $"The run needs {wanted} {(wanted == 1 ? "node" : "nodes")}{OfRole(order)} and has {present}; no other "
                + $"has joined within {order.WaitLimit.TotalSeconds} s. Start more, or wait longer with "
                + $"--join-timeout."));
        }
    }
}

/// <summary>The regions of a run could not be collected on one node. The run can still be executed divided.</summary>
internal sealed class MoveFailedException(Exception cause)
    : Exception($"The run cannot move to one node ({cause.Message})", cause);

/// <summary>A run was given up because too few nodes have joined. The message is for users.</summary>
internal sealed class NodesMissingException(string message) : Exception(message);
