using System.Collections.Concurrent;
using System.Diagnostics;
using Akka.Actor;
using Akka.Cluster;
using TaskSwarm.Cluster.Jobs;
using TaskSwarm.Cluster.Members;
using TaskSwarm.Cluster.Messages;

namespace TaskSwarm.Cluster;

/// <summary>A cluster member that carries no regions and submits runs.</summary>
public sealed class ClusterClient : IAsyncDisposable
{
    private static readonly TimeSpan AnswerTimeout = TimeSpan.FromSeconds(3);
    private static readonly TimeSpan AskTime = TimeSpan.FromMilliseconds(500);

    private readonly ClusterSettings _settings;
    private ActorSystem _system;
    private IActorRef _coordinator;
    private IActorRef _queue;
    private string[] _nodes = [];
    private bool _isDisposed;

    private ClusterClient(ClusterSettings settings)
    {
        _settings = settings;
        (_system, _coordinator, _queue) = Join(settings, isAgain: false);
    }

    private bool Joined => _settings.SeedNodes.Count > 0;

    private Akka.Cluster.Cluster Cluster => Akka.Cluster.Cluster.Get(_system);

    private IEnumerable<Member> AllNodes => Cluster.State.Members.Where(static m => m.HasRole(ClusterNode.Role));

    /// <summary>The address at which other members reach this one: <c>HOST:PORT</c>.</summary>
    public string Seed => ClusterMember.At(Cluster.SelfAddress);

    /// <summary>Starts a member.</summary>
    /// <param name="settings">Cluster settings; without seed nodes the process starts a new cluster.</param>
    /// <exception cref="ClusterSetupException">The process cannot join or start a cluster with them.</exception>
    public static ClusterClient Start(ClusterSettings settings) => new ClusterClient(settings);

    /// <summary>Submits a run and waits for its end. Gives up after <see cref="RunOrder.JoinTimeout"/> without an
    /// answer.</summary>
    /// <param name="order">The run.</param>
    /// <param name="progress">Receives the run's progress, on any thread.</param>
    /// <param name="silence">Receives the time since the last answer, if that is long.</param>
    /// <param name="stop">Ends the run after its current window, or at once while it waits for nodes.</param>
    /// <returns>The run's ending, or the reason why it failed.</returns>
    public async Task<ClusterRunOutcome> RunAsync(
        RunOrder order, Action<ClusterProgress> progress, Action<TimeSpan> silence, CancellationToken stop)
    {
        order = order with { Trace = order.Trace ?? Activity.Current?.Id };
        string asked = Joined
            ? $"no node is up at {string.Join(" or ", _settings.SeedNodes)}, or its TLS settings differ"
            : "no node has joined";
        var changes = new CoordinatorChanges();
        while (true)
        {
            var ended = new TaskCompletionSource<ClusterMessage>(TaskCreationOptions.RunContinuationsAsynchronously);
            Action<ClusterProgress, ActorPath> tell = (status, from) =>
            {
                order = order with { HasBegun = order.HasBegun || status.Divisions > 0 };
                if (NodesNow() is { Length: > 0 } nodes)
                {
                    _nodes = nodes;
                }

                progress(changes.Add(status, ClusterMember.At(from.Address), from.Uid));
            };

            Func<string?> objection = () => VersionObjection() ?? StoreReach.Objection(order, _settings, NodesNow());
            IActorRef client = _system.ActorOf(Props.Create(
                () => new ClientActor(_coordinator, asked, order, objection, tell, ended, silence, stop)));
            await WaitAsMemberAsync(ended.Task);
            if (ended.Task.IsCompleted)
            {
                _system.Stop(client);
                return OutcomeOf(await ended.Task, changes.DivisionsBefore);
            }

            if (_isDisposed || !Joined)
            {
                return new ClusterRunOutcome(
                    default, "Lost the connection to the nodes.", order.FailureOnceLost);
            }

            // The run continues on the other side of a partition, or on nodes that are restarted. Ask for it there.
            Rejoin();
        }
    }

    private void Rejoin() => (_system, _coordinator, _queue) = Join(
        _settings with { SeedNodes = [.. _settings.SeedNodes.Union(_nodes)] }, isAgain: true);

    /// <summary>Repeats a request to the queue of jobs, also while nodes are restarted.</summary>
    /// <returns>Null if stopped, or after the timeout, which is longer once the queue has answered.</returns>
    /// <exception cref="ClusterSetupException">The cluster runs another version.</exception>
    internal async Task<JobNews?> AskQueueAsync(ClusterMessage request, TimeSpan timeout, CancellationToken stop)
    {
        if (_nodes.Length > 0 && timeout < RunOrder.RecoveryTime)
        {
            timeout = RunOrder.RecoveryTime;
        }

        var clock = Stopwatch.StartNew();
        JobNews? news = null;
        bool IsOver() => stop.IsCancellationRequested || clock.Elapsed > timeout || VersionObjection() is not null;
        while (true)
        {
            await WaitAsMemberAsync(AskAsync(
                self => MessageFragment.Send(_queue, request, self),
                answer => (news ??= answer as JobNews) is not null, IsOver, AnswerTimeout));
            if (news is not null || IsOver() || !Joined)
            {
                if (NodesNow() is { Length: > 0 } nodes)
                {
                    _nodes = nodes;
                }

                return VersionObjection() is string objection ? throw new ClusterSetupException(objection) : news;
            }

            Rejoin();
        }
    }

    /// <summary>Waits until a task has ended or this process is out of the cluster. It leaves a cluster that all nodes
    /// have left: when they are back, they form another.</summary>
    private async Task WaitAsMemberAsync(Task task)
    {
        Task over = Task.WhenAny(task, _system.WhenTerminated);
        while (await Task.WhenAny(over, Task.Delay(AskTime)) != over)
        {
            if (Joined && Cluster.IsUp && NodesNow().Length == 0 && _nodes.Length > 0)
            {
                await _system.Terminate();
            }
        }
    }

    /// <summary>The nodes of this version that are up and reachable: <c>HOST:PORT</c>, by their addresses.</summary>
    public IReadOnlyDictionary<string, string> Nodes() => AllNodes
        .Where(m => m.Status == MemberStatus.Up && !Cluster.State.Unreachable.Contains(m))
        .Where(m => _settings.Version.Suits(ProgramVersion.Of(m)))
        .ToDictionary(m => m.Address.ToString(), m => ClusterMember.At(m.Address));

    /// <summary>Why the cluster makes no run for this program, naming both versions; null if it does, or if no node is
    /// up yet.</summary>
    internal string? VersionObjection() =>
        ProgramVersion.OldestNode(Cluster.State) is Member node && _settings.Version.ObjectionTo(node) is string why
            ? $"Node {why}. {ProgramVersion.Remedy}"
            : null;

    /// <summary>Whether this process has left the cluster or was cut off from it.</summary>
    public bool HasEnded => _system.WhenTerminated.IsCompleted;

    /// <summary>Has one node make a run alone, and waits for its answer.</summary>
    /// <param name="node">The node, a key of <see cref="Nodes"/>.</param>
    /// <param name="run">The run.</param>
    /// <param name="stop">Stops waiting; the node then stops the run.</param>
    /// <returns>The answer; null if the node was lost, or the run was stopped.</returns>
    public async Task<SingleRunAnswer?> MakeAsync(string node, SingleRun run, CancellationToken stop)
    {
        var order = new MakeRun(RunOrder.UniqueNumber(), run);
        RunMade? made = null;
        await AskAsync(
            self => NodeActor.Send(_system, node, order, self), answer => (made ??= answer as RunMade) is not null,
            () => stop.IsCancellationRequested || !Nodes().ContainsKey(node), AskTime);
        return made?.Answer;
    }

    /// <summary>The cluster's status. Waits until a coordinator answers.</summary>
    public async Task<ClusterStatus> StatusAsync()
    {
        RunStatus? status = null;
        await AskAsync(
            self => MessageFragment.Send(_coordinator, new AskStatus(), self),
            answer => (status ??= answer as RunStatus) is not null, static () => false, AskTime);
        _ = status ?? throw new TimeoutException("This process is no longer a member of the cluster.");
        ClusterEvent.CurrentClusterState state = Cluster.State;
        ClusterMember Describe(Member m) => new(
            ClusterMember.At(m.Address), string.Join(",", m.Roles.Order(StringComparer.Ordinal)),
            state.Unreachable.Contains(m) ? "unreachable" : m.Status.ToString().ToLowerInvariant());

        Member[] nodes = [.. state.Members.Where(m => m.HasRole(ClusterNode.Role))];
        IReadOnlyDictionary<string, NodeReport> reports = await HearAsync(
            [.. nodes.Where(n => !state.Unreachable.Contains(n)).Select(n => n.Address.ToString())]);
        NodeReport? first = reports.Values.FirstOrDefault(r => r.Status.Coordinates);
        NodeStatus StatusOf(Member node) => reports.TryGetValue(node.Address.ToString(), out NodeReport? report)
            ? report.Status with
            {
                Member = Describe(node),
                HoldsUpShare = first is not null && first.Status.RunId == report.Status.RunId
                    ? first.WaitedFor.ElementAtOrDefault(report.Place)
                    : 0,
            }
            : new NodeStatus(Describe(node), null);

        return new ClusterStatus(
            [.. state.Members.Select(Describe)], status.RunId, status.Progress, [.. nodes.Select(StatusOf)]);
    }

    /// <summary>The status reports of the nodes that answer before the timeout.</summary>
    private async Task<IReadOnlyDictionary<string, NodeReport>> HearAsync(IReadOnlyList<string> nodes)
    {
        var reports = new ConcurrentDictionary<string, NodeReport>();
        var clock = Stopwatch.StartNew();
        void AskSilentNodes(IActorRef self)
        {
            foreach (string node in nodes.Except(reports.Keys).ToArray())
            {
                NodeActor.Send(_system, node, new AskNode(), self);
            }
        }

        await AskAsync(
            AskSilentNodes,
            answer => answer is NodeReport own && reports.TryAdd(own.Node, own) && reports.Count == nodes.Count,
            () => nodes.Count == 0 || clock.Elapsed > AnswerTimeout, AskTime);
        return reports;
    }

    /// <summary>Repeats a query until the answers are complete, it is given up, or this member has ended.</summary>
    private async Task AskAsync(
        Action<IActorRef> ask, Func<ClusterMessage, bool> completes, Func<bool> givesUp, TimeSpan interval)
    {
        var complete = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        Action<ClusterMessage> take = answer => _ = completes(answer) && complete.TrySetResult();
        Task over = Task.WhenAny(complete.Task, _system.WhenTerminated);
        IActorRef? asker = CoordinatedShutdown.Get(_system).ShutdownReason is null && !HasEnded
            ? _system.ActorOf(Props.Create(() => new QueryActor(interval, ask, take)))
            : null;
        while (!over.IsCompleted && !givesUp())
        {
            await Task.WhenAny(over, Task.Delay(AskTime));
        }

        asker?.Tell(PoisonPill.Instance);
    }

    /// <summary>Asks all nodes to leave.</summary>
    public void DismissAll()
    {
        foreach (Member node in AllNodes)
        {
            NodeActor.Send(_system, node.Address.ToString(), new LeaveCluster(), null);
        }
    }

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        _isDisposed = true;
        await (Joined
            ? CoordinatedShutdown.Get(_system).Run(CoordinatedShutdown.ClusterLeavingReason.Instance)
            : _system.Terminate());
    }

    private static (ActorSystem, IActorRef, IActorRef) Join(ClusterSettings settings, bool isAgain) =>
        ClusterSystem.Start(settings, isNode: false, static _ => { }, system =>
        {
            ClusterSystem.Join(system, settings);
            IActorRef coordinator = ClusterNode.ProxyOf(system, ClusterNode.CoordinatorName);
            return (system, coordinator, ClusterNode.ProxyOf(system, JobQueue.Name));
        }, checksSeeds: !isAgain);

    private static ClusterRunOutcome OutcomeOf(ClusterMessage message, int divisionsBefore) => message is RunEnded how
        ? new ClusterRunOutcome(how.Ending, null, null)
        {
            Cost = how.Cost with { Divisions = divisionsBefore + how.Cost.Divisions },
        }
        : new ClusterRunOutcome(default, ((RunFailed)message).Reason, ((RunFailed)message).Kind);

    private string[] NodesNow() => [.. AllNodes.Select(static m => ClusterMember.At(m.Address))];
}
