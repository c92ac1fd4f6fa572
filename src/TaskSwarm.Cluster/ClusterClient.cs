using System.Collections.Concurrent;
using System.Diagnostics;
using Akka.Actor;
using TaskSwarm.Cluster.Commands;
using TaskSwarm.Cluster.Connections;
using TaskSwarm.Cluster.Jobs;
using TaskSwarm.Cluster.Members;
using TaskSwarm.Cluster.Messages;
using TaskSwarm.Cluster.Runs;

namespace TaskSwarm.Cluster;

/// <summary>Submits runs to a cluster, and asks for the cluster's status. A client with seed nodes does not join the
/// cluster, so neither its settings nor its connections can cause the removal of a node.</summary>
internal sealed class ClusterClient : IAsyncDisposable
{
    private static readonly TimeSpan AnswerTimeout = TimeSpan.FromSeconds(3);
    private static readonly TimeSpan AskTime = TimeSpan.FromMilliseconds(500);
    private static readonly TimeSpan PollTime = TimeSpan.FromMilliseconds(20);
    private static readonly TimeSpan LongSilence = TimeSpan.FromSeconds(10);

    /// <summary>The longer limit for local nodes that a command has started, which need time to come up.</summary>
    private static readonly TimeSpan LongLocalSilence = TimeSpan.FromSeconds(20);

    private readonly ClusterSettings _settings;
    private readonly ActorSystem _system;
    private readonly ContactNode _contact;
    private bool _hasQueueAnswered;

    private ClusterClient(ClusterSettings settings, ActorSystem system)
    {
        _settings = settings;
        _system = system;
        _contact = new ContactNode(system);
        Func<IEnumerable<string>> seeds;
        if (HasSeeds)
        {
            Address[] given =
                ActorSystemStarter.SeedsOf(system, [.. settings.SeedNodes, .. ClusterConfiguration.OwnSeeds(settings)]);
            seeds = () => given.Select(seed => Peers.NameOf(seed).ToString());
        }
        else
        {
            ActorSystemStarter.Join(system, settings);
            seeds = OwnNodes;
        }

        system.ActorOf(Props.Create(() => new MemberListPoller(_contact, seeds)));
    }

    private bool HasSeeds => _settings.SeedNodes.Count > 0;

    private ConnectionResultTable Peers => ConnectionResultTable.Of(_system);

    private Akka.Cluster.Cluster Cluster => Akka.Cluster.Cluster.Get(_system);

    /// <summary>The address of this process: <c>HOST:PORT</c>. Nodes join there if it has started the cluster.
    /// </summary>
    public string Seed => ClusterMember.At(Cluster.SelfAddress);

    /// <summary>Whether a node of the cluster has answered in the last few seconds.</summary>
    internal bool IsInContact => _contact.Last is not null && _contact.Age < AnswerTimeout;

    /// <inheritdoc cref="MemberList.LostStore"/>
    internal string? LostStore => _contact.Last?.LostStore;

    /// <summary>Starts a client.</summary>
    /// <param name="settings">Cluster settings; without seed nodes the process starts a new cluster.</param>
    /// <exception cref="ClusterSetupException">The process cannot join or start a cluster with these settings.
    /// </exception>
    public static ClusterClient Start(ClusterSettings settings) => Start(settings, static _ => { });

    /// <summary>Starts a client that reports refused and replaced connections, on any thread.</summary>
    internal static ClusterClient Start(ClusterSettings settings, Action<string> warn) => ActorSystemStarter.Start(
        settings, isNode: false, warn, system => new ClusterClient(settings, system), Serilog.Core.Logger.None);

    /// <summary>Explains to the user why the cluster does not answer.</summary>
    internal string ExplainSilence()
    {
        if (IsInContact)
        {
            // A coordinator of another version may seem silent: its answers can be read only if their fields match.
            return VersionObjection()
                ?? $"A node answers, but the coordinator on {_contact.Last!.Oldest()?.Shown.Address} does not.";
        }

        if (HasSeeds)
        {
            return Peers.Explain(_settings.SeedNodes);
        }

        return _contact.Last is null ? "No node has joined." : "No node answers any more.";
    }

    /// <summary>Submits a run and waits for its end. Gives up after <see cref="RunOrder.JoinTimeout"/> without an
    /// answer.</summary>
    /// <param name="order">The run.</param>
    /// <param name="progress">Receives the run's progress, on any thread.</param>
    /// <param name="silence">Called with the length of the silence when the cluster has not answered for a long time.
    /// </param>
    /// <param name="stop">Ends the run after its current window, or at once while it waits for nodes.</param>
    /// <returns>The run's ending, or the reason why it failed.</returns>
    public async Task<ClusterRunOutcome> RunAsync(
        RunOrder order, Action<ClusterProgress> progress, Action<TimeSpan> silence, CancellationToken stop)
    {
        order = order with
        {
            Store = NodeCredentials.ForSending(order.Store, _system),
            Trace = order.Trace ?? Activity.Current?.Id,
            Submission = Submission.Now(),
        };
        var notice = new SilenceNotice(HasSeeds ? LongSilence : LongLocalSilence, silence, ExplainSilence);
        var changes = new RunProgressMerger();
        var ended = new TaskCompletionSource<ClusterMessage>(TaskCreationOptions.RunContinuationsAsynchronously);
        Action<RunStatus> tell = status =>
        {
            order = order with { HasBegun = order.HasBegun || status.Progress.Divisions > 0 };
            progress(changes.Add(status.Progress, status.Node, status.Incarnation));
        };
        Func<string?> objection = () => VersionObjection() ?? StoreReachability.Objection(
            order, _settings, _contact.Last?.Nodes().Select(static node => node.Shown.Address) ?? []);
        IActorRef client = _system.ActorOf(Props.Create(
            () => new RunSubmitterActor(_contact, order, objection, tell, ended, notice, stop)));
        if (await Task.WhenAny(ended.Task, _system.WhenTerminated) != ended.Task)
        {
            return new ClusterRunOutcome(default, "Lost the connection to the nodes.", order.FailureOnceLost);
        }

        _system.Stop(client);
        return OutcomeOf(await ended.Task, changes.DivisionsBefore);
    }

    /// <summary>Repeats a request to the job queue until it is answered, also across node restarts. Meanwhile
    /// <paramref name="waits"/> is called, on any thread, with the time waited: first for any node, then for the queue.
    /// </summary>
    /// <returns>Null if stopped or timed out. Once the queue has answered this client, the timeout is at least
    /// <see cref="RunOrder.RecoveryTime"/>.</returns>
    /// <exception cref="ClusterSetupException">The cluster runs another version.</exception>
    internal async Task<JobNews?> AskQueueAsync(
        ClusterMessage request, TimeSpan timeout, Action<TimeSpan> waits, CancellationToken stop)
    {
        if (_hasQueueAnswered && timeout < RunOrder.RecoveryTime)
        {
            timeout = RunOrder.RecoveryTime;
        }

        // Listing, fetching and cancelling jobs simulate nothing, so an edited program or another .NET may do that.
        ProgramVersion own =
            request is SubmitJob ? _settings.Version : _settings.Version with { Program = null, Runtime = null };
        var clock = Stopwatch.StartNew();
        await WaitForContactAsync(() =>
        {
            waits(clock.Elapsed);
            return stop.IsCancellationRequested || clock.Elapsed > timeout;
        });
        JobNews? news = null;
        TimeSpan left = timeout - clock.Elapsed;
        bool GivesUp(TimeSpan silence)
        {
            waits(silence);
            return stop.IsCancellationRequested || silence > left || VersionObjection(own) is not null;
        }

        if (_contact.Last is not null && VersionObjection(own) is null)
        {
            await AskAsync(
                self => _contact.Send(JobQueue.Name, request, self),
                answer => (news ??= answer as JobNews) is not null, GivesUp);
        }

        _hasQueueAnswered |= news is not null;
        return VersionObjection(own) is string objection ? throw new ClusterSetupException(objection) : news;
    }

    /// <summary>The nodes that are up, reachable and of a compatible version, as a map from Akka address to
    /// <c>HOST:PORT</c>.</summary>
    public IReadOnlyDictionary<string, string> Nodes() => (_contact.Current?.Nodes() ?? [])
        .Where(node => node.Shown.State == "up" && _settings.Version.Suits(ProgramVersion.Read(node.Version)))
        .ToDictionary(static node => node.Address, static node => node.Shown.Address);

    /// <summary>The error message if the cluster's version is incompatible with this program's; null if it is
    /// compatible, or if no node is up yet.</summary>
    internal string? VersionObjection() => VersionObjection(_settings.Version);

    private string? VersionObjection(ProgramVersion own)
    {
        string? why = null;
        if (_contact.Last?.Oldest() is KnownMember node)
        {
            why = own.ObjectionTo(node.Shown.Address, ProgramVersion.Read(node.Version));
        }
        else if (_contact.OlderNode is string older)
        {
            why = $"{older} runs an older version, and this is version {own}";
        }

        return why is null ? null : $"Node {why}. {ProgramVersion.Remedy}";
    }

    /// <summary>Whether this client is disposed, or the cluster that it has started has ended.</summary>
    public bool HasEnded => _system.WhenTerminated.IsCompleted;

    /// <summary>The cluster's status. Waits until a coordinator answers.</summary>
    /// <exception cref="ClusterSetupException">The cluster is too old to answer a client outside it.</exception>
    public async Task<ClusterStatus> StatusAsync()
    {
        RunStatus? status = null;
        await WaitForContactAsync(static () => false);
        if (_contact.Last is null && VersionObjection() is string objection)
        {
            throw new ClusterSetupException(objection);
        }

        await AskAsync(
            self => _contact.Send(ClusterNode.CoordinatorName, new AskStatus(), self),
            answer => (status ??= answer as RunStatus) is not null, static _ => false);
        _ = status ?? throw new TimeoutException("This client has ended.");
        MemberList list = _contact.Last!;
        IEnumerable<KnownMember> reachable = list.Nodes().Where(static n => n.Shown.State != KnownMember.Unreachable);
        IReadOnlyDictionary<string, NodeReport> reports =
            await CollectReportsAsync([.. reachable.Select(static n => n.Address)]);
        NodeReport? first = reports.Values.FirstOrDefault(r => r.Status.Coordinates);
        NodeStatus StatusOf(KnownMember node) => reports.TryGetValue(node.Address, out NodeReport? report)
            ? report.Status with
            {
                Member = node.Shown,
                HoldsUpShare = first is not null && first.Status.RunId == report.Status.RunId
                    ? first.WaitedFor.ElementAtOrDefault(report.Place)
                    : 0,
            }
            : new NodeStatus(node.Shown, null);

        return new ClusterStatus(
            [.. list.Members.Select(static member => member.Shown)], status.RunId, status.Progress,
            [.. list.Nodes().Select(StatusOf)])
        {
            Coordinator = status.Node,
        };
    }

    /// <summary>The status of the job store, as last checked by the node that hosts the job queue.</summary>
    internal async Task<StoreStatus> StoreStatusAsync()
    {
        if (LostStore is string lost)
        {
            return StoreStatus.Down(lost, "no node with that store is up; start one with --store");
        }

        if (VersionObjection() is not null)
        {
            return StoreStatus.Unknown("the cluster runs another version");
        }

        StoreStatus? status = null;
        await AskAsync(
            self => _contact.Send(JobQueue.Name, new AskStore(), self),
            answer => (status ??= answer as StoreStatus) is not null, static silence => silence > AnswerTimeout);
        return status ?? StoreStatus.Unknown("the queue of jobs does not answer");
    }

    /// <summary>The status reports of the nodes that answer before the timeout.</summary>
    private async Task<IReadOnlyDictionary<string, NodeReport>> CollectReportsAsync(IReadOnlyList<string> nodes)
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
            _ => nodes.Count == 0 || clock.Elapsed > AnswerTimeout);
        return reports;
    }

    private async Task WaitForContactAsync(Func<bool> givesUp)
    {
        while (_contact is { Last: null, OlderNode: null } && !HasEnded && !givesUp())
        {
            await Task.Delay(PollTime);
        }
    }

    /// <summary>Repeats a query until <paramref name="completes"/> accepts an answer, this client has ended, or
    /// <paramref name="givesUp"/> returns true for the time since the last answer.</summary>
    private async Task AskAsync(
        Action<IActorRef> ask, Func<ClusterMessage, bool> completes, Func<TimeSpan, bool> givesUp)
    {
        if (HasEnded || CoordinatedShutdown.Get(_system).ShutdownReason is not null)
        {
            return;
        }

        var over = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        Action<ClusterMessage> take = answer => _ = completes(answer) && over.TrySetResult();
        Action<TimeSpan> wait = silence => _ = givesUp(silence) && over.TrySetResult();
        IActorRef asker = _system.ActorOf(Props.Create(() => new RepeatingQueryActor(AskTime, ask, take, wait)));
        await Task.WhenAny(over.Task, _system.WhenTerminated);
        asker.Tell(PoisonPill.Instance);
    }

    /// <summary>Asks all nodes to leave.</summary>
    public void DismissAll()
    {
        foreach (string node in OwnNodes().Union(_contact.Last?.Nodes().Select(static node => node.Address) ?? []))
        {
            NodeActor.Send(_system, node, new LeaveCluster(), null);
        }
    }

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        if (HasSeeds && !HasEnded && _contact.Current is MemberList list)
        {
            MessageFragment.Send(_system.ActorSelection(CommandGateway.PathOf(list.Node)), new CommandLeaves(), null);
        }

        await _system.Terminate();
    }

    /// <summary>The addresses of the nodes that have joined the cluster of this process.</summary>
    private IEnumerable<string> OwnNodes() => Cluster.State.Members
        .Where(static member => member.HasRole(ClusterNode.Role)).Select(static member => member.Address.ToString());

    private static ClusterRunOutcome OutcomeOf(ClusterMessage message, int divisionsBefore) => message is RunEnded how
        ? new ClusterRunOutcome(how.Ending, null, null)
        {
            Cost = how.Cost with { Divisions = divisionsBefore + how.Cost.Divisions },
        }
        : new ClusterRunOutcome(default, ((RunFailed)message).Reason, ((RunFailed)message).Kind);
}
