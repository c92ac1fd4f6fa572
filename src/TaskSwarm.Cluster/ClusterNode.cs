using Akka.Actor;
using Akka.Cluster.Tools.Singleton;
using Serilog;
using TaskSwarm.Cluster.Commands;
using TaskSwarm.Cluster.Connections;
using TaskSwarm.Cluster.Jobs;
using TaskSwarm.Cluster.Members;
using TaskSwarm.Cluster.Messages;
using TaskSwarm.Cluster.Runs;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Scenarios.Format;

namespace TaskSwarm.Cluster;

/// <summary>A cluster node: executes regions of runs, and may be the coordinator.</summary>
internal sealed class ClusterNode : IAsyncDisposable
{
    /// <summary>The role of members that execute regions.</summary>
    public const string Role = "node";

    /// <summary>The role of a client that has started its own cluster. Other clients do not join a cluster.</summary>
    public const string ClientRole = "client";

    internal const string CoordinatorName = "coordinator";

    /// <summary>How long a removed node waits for its actors to stop, since they may be blocked on a store.</summary>
    private static readonly TimeSpan StopTime = TimeSpan.FromSeconds(2);

    private readonly ActorSystem _system;
    private readonly Akka.Cluster.Cluster _cluster;
    private readonly IActorRef _node;
    private readonly NodeExitReason _exit;
    private readonly QueueHealth _queue;
    private readonly NodeMeter _meter;
    private readonly TaskCompletionSource _up = new(TaskCreationOptions.RunContinuationsAsynchronously);

    private ClusterNode(
        ActorSystem system, IActorRef node, NodeExitReason exit, NodeRunTelemetry observation, RunStoreDependent runs,
        QueueHealth queue)
    {
        _system = system;
        _cluster = Akka.Cluster.Cluster.Get(system);
        _node = node;
        _exit = exit;
        _queue = queue;
        _meter = new NodeMeter(system, observation, queue);
        _cluster.RegisterOnMemberUp(() => _up.TrySetResult());
        Ended = EndAsync(runs);
    }

    /// <summary>The node's address: <c>akka.tcp://taskswarm@HOST:PORT</c>.</summary>
    public string Address => _cluster.SelfAddress.ToString();

    /// <summary>The address at which other members reach the node: <c>HOST:PORT</c>.</summary>
    public string Seed => ClusterMember.At(_cluster.SelfAddress);

    /// <summary>Whether the node's membership status is up.</summary>
    public bool IsUp => !Ended.IsCompleted && _cluster.SelfMember.Status == Akka.Cluster.MemberStatus.Up;

    /// <summary>Completes when the node's membership status becomes up.</summary>
    public Task Up => _up.Task;

    /// <summary>Completes when the node has left the cluster or was removed from it.</summary>
    public Task Ended { get; }

    /// <summary>Whether the node was asked to leave, by <see cref="Leave"/> or by a client.</summary>
    public bool IsAskedToLeave => _exit.IsAskedToLeave;

    /// <summary>Why the cluster has removed the node, as a clause for users; null if it has not.</summary>
    public string? Removal => _exit.Removal;

    /// <summary>The error message if the node has left because its version or store differs from the cluster's; else
    /// null.</summary>
    internal string? Refusal => _exit.Refusal;

    /// <summary>The nodes (<c>HOST:PORT</c>) of a second cluster that this node has found through its seed nodes, and
    /// should join instead. The node leaves, and should be restarted with these as seed nodes. Empty if there is no
    /// such cluster.</summary>
    /// <remarks>If the node steps down because it cannot reach the store, these are the other nodes of its own cluster.
    /// </remarks>
    public IReadOnlyList<string> OtherCluster => _exit.OtherCluster;

    /// <summary>Why the node should be restarted, in a few words; null if it is healthy, even if it waits for the
    /// store.</summary>
    internal string? Failure
    {
        get
        {
            if (Ended.IsCompleted)
            {
                return "ended";
            }

            return _queue.IsStuck ? "the queue of jobs is stuck" : null;
        }
    }

    /// <inheritdoc cref="NodeExitReason.StepsDown"/>
    internal bool StepsDown => _exit.StepsDown;

    /// <summary>Starts a node.</summary>
    /// <param name="settings">Cluster settings.</param>
    /// <param name="loader">Loads scenarios.</param>
    /// <param name="log">Receives the progress of runs and refused connections.</param>
    /// <exception cref="ClusterSetupException">The process cannot join or start a cluster with these settings.
    /// </exception>
    public static ClusterNode Start(ClusterSettings settings, ScenarioLoader loader, ILogger log) =>
        Start(settings, order => order.Load(loader).Simulation!, loader, log);

    /// <summary>Starts a node that creates its simulations with <paramref name="load"/>.</summary>
    internal static ClusterNode Start(
        ClusterSettings settings, Func<RunOrder, Simulation> load, ScenarioLoader loader, ILogger log)
    {
        settings = ClusterConfiguration.WithOwnSeeds(settings);
        if (settings.Store is Store.RunStore store)
        {
            string id = store.IdentifyAsync().GetAwaiter().GetResult();
            settings = settings with { StoreName = new NamedStore(id, store.Address.ToString()) };
        }

        return ActorSystemStarter.Start(
            settings, isNode: true, problem => log.Warning("{Problem:l}", problem),
            system => StartIn(system, settings, load, loader, log), log);
    }

    private static ClusterNode StartIn(
        ActorSystem system, ClusterSettings settings, Func<RunOrder, Simulation> load, ScenarioLoader loader,
        ILogger log)
    {
        string me = Akka.Cluster.Cluster.Get(system).SelfAddress.ToString();
        var nodes = new AvailableNodes();
        var placement = new RegionPlacement(nodes, me);
        var credentials = NodeCredentials.OfNode(settings.Store?.Address);
        var current = new CurrentRunPart(load, log)
        {
            System = system,
            Credentials = credentials,
        };
        current.Links = new ReportLinks(
            system.Settings.Config.GetString(ClusterConfiguration.Transport + ".hostname"),
            system.Settings.Setup.Get<TransportSetup>().Value.Connector.Credentials,
            reports => current.Deliver(reports, isDirect: true), settings.ExchangePort)
        {
            Log = settings.EndsWithClients ? null : text => log.Warning("{Problem:l}", text),
        };
        system.RegisterOnTermination(current.Links.Dispose);
        IActorRef? node = null;
        void Send(string to, ClusterMessage message) => NodeActor.Send(system, to, message, node);
        var runs = new RunStoreDependent(credentials);
        Func<RunOrder, RunFailoverLoop> drive = order =>
        {
            var driver = new RunFailoverLoop(
                order, nodes, load, loader, credentials, log,
                started => new DistributedRunExecutor(order, nodes, placement, current, Send, started))
            {
                Node = settings.EndsWithClients ? null : ClusterMember.At(Akka.Actor.Address.Parse(me)),
            };
            runs.Access = driver.StoreAccess;
            return driver;
        };
        StartSingleton(
            system, CoordinatorName, Role,
            Props.Create(() => new CoordinatorActor(drive, nodes, placement, settings.Version)));
        IActorRef proxy = ProxyOf(system, CoordinatorName, Role);
        var exit = new NodeExitReason();
        var health = new QueueHealth(TimeProvider.System);
        Func<IActorRef> queue = StartQueue(system, settings, nodes, proxy, exit, health, loader, log);
        system.ActorOf(Props.Create(() => new CommandGateway(proxy, queue, nodes)), CommandGateway.Name);
        Action leave = () => LeaveNow(system, settings, exit);
        Func<IActorRef, NodeTrialRunner> trials = owner => new NodeTrialRunner(loader, settings, log, owner);
        node = system.ActorOf(
            Props.Create(() => new NodeActor(current, trials, nodes, proxy, leave, settings)), "node");
        Action<string> warn = problem => log.Warning("{Problem:l}", problem);
        system.ActorOf(Props.Create(() => new MembershipCheckActor(settings.Version, settings.StoreName, exit, warn)));
        // A command reports the loss of its local nodes itself, on the same console.
        if (!settings.EndsWithClients)
        {
            system.ActorOf(Props.Create(() => new MembershipChangeLogger(log)));
            WatchStores(system, settings, runs, nodes, node, exit, warn);
        }

        // Before the node counts as ended, so that the exporter still receives its last spans.
        system.RegisterOnTermination(current.Observation.Dispose);
        Join(system, settings, other =>
        {
            if (current.Part is null && exit.OtherCluster.Count == 0 && !exit.IsAskedToLeave)
            {
                exit.OtherCluster = other;
                MessageFragment.Send(node, new LeaveCluster(), null);
            }
        });
        return new ClusterNode(system, node, exit, current.Observation, runs, health);
    }

    /// <summary>Starts the job queue as a singleton on the oldest node that has a store. Nodes without a store host the
    /// queue only while no node has one, so the stored jobs stay visible when such a node becomes the oldest.</summary>
    /// <returns>A function that returns the proxy of the active queue.</returns>
    private static Func<IActorRef> StartQueue(
        ActorSystem system, ClusterSettings settings, AvailableNodes nodes, IActorRef coordinator, NodeExitReason exit,
        QueueHealth health, ScenarioLoader loader, ILogger log)
    {
        var cluster = Akka.Cluster.Cluster.Get(system);
        long nodeUid = cluster.SelfUniqueAddress.Uid;
        settings.Store?.MigrateAsync().GetAwaiter().GetResult();
        var queue = Props.Create(() => new JobQueue(settings.Store, health, nodes, coordinator, loader, nodeUid, log));
        StoreLease? lease = settings.Store is null
            ? null
            : new(settings.Store, nodes.HasKnown, ClusterMember.At(cluster.SelfAddress), nodeUid);
        Func<Task<LeaseState>> check = async () => lease is null
            ? new LeaseState(IsHeld: !nodes.HaveStore, null)
            : await lease.RenewAsync() with { StoreBytes = await settings.Store!.SizeAsync() };
        string? address = settings.StoreName?.Address;
        Action ended = () => lease?.Release();
        Action<string> refuse = objection =>
        {
            exit.Refusal ??= objection;
            cluster.Leave(cluster.SelfAddress);
        };
        StartSingleton(
            system, JobQueue.Name,
            lease is null ? NodeStoreTags.WithoutStore : NodeStoreTags.WithStore,
            Props.Create(() => new QueueSupervisor(queue, address, check, ended, refuse, health, log)));
        IActorRef stored = ProxyOf(system, JobQueue.Name, NodeStoreTags.WithStore);
        IActorRef unstored = ProxyOf(system, JobQueue.Name, NodeStoreTags.WithoutStore);
        return () => nodes.HaveStore ? stored : unstored;
    }

    /// <summary>Makes this node step down if it is the only one that cannot reach the store of its singletons. Akka
    /// keeps singletons on the oldest node, so the node leaves and rejoins as the youngest.</summary>
    private static void WatchStores(
        ActorSystem system, ClusterSettings settings, RunStoreDependent runs, AvailableNodes nodes, IActorRef node,
        NodeExitReason exit, Action<string> warn)
    {
        var cluster = Akka.Cluster.Cluster.Get(system);
        void Watch(string work, IStoreDependent user, Action leave)
        {
            Action stepDown = () =>
            {
                warn($"This node cannot reach the store, but another can. It hands over the {work}, and joins the "
                    + "cluster again.");
                exit.StepsDown = true;
                exit.OtherCluster =
                [
                    .. cluster.State.Members.Where(member => member.Address != cluster.SelfAddress)
                        .Select(static member => ClusterMember.At(member.Address)),
                ];
                leave();
            };
            system.ActorOf(Props.Create(() => new StoreFailoverMonitor(user, nodes, stepDown)), $"store-of-{work}");
        }

        // A run that waits for its store cannot hand over regions first.
        Watch("run", runs, () => cluster.Leave(cluster.SelfAddress));
        if (settings.Store is Store.RunStore store)
        {
            Watch(
                "jobs", new JobStoreDependent(store, cluster),
                () => MessageFragment.Send(node, new LeaveCluster(), null));
        }
    }

    private static void StartSingleton(ActorSystem system, string name, string role, Props props) => system.ActorOf(
        ClusterSingletonManager.Props(
            props, PoisonPill.Instance, ClusterSingletonManagerSettings.Create(system).WithRole(role)),
        name);

    private static void Join(ActorSystem system, ClusterSettings settings, Action<IReadOnlyList<string>> giveWay)
    {
        Akka.Cluster.Cluster.Get(system).RegisterOnMemberRemoved(() => system.Terminate());
        IReadOnlyList<Address> seeds = ActorSystemStarter.Join(system, settings);
        if (!settings.EndsWithClients)
        {
            system.ActorOf(Props.Create(() => new ClusterFormationActor(seeds, giveWay)), ClusterFormationActor.Name);
        }
    }

    private static void LeaveNow(ActorSystem system, ClusterSettings settings, NodeExitReason exit)
    {
        var cluster = Akka.Cluster.Cluster.Get(system);
        if (exit.OtherCluster.Count == 0)
        {
            exit.IsAskedToLeave = true;
        }

        // A node started for one run, or one that never joined, has no regions to hand over.
        if (settings.EndsWithClients || cluster.SelfMember.Status == Akka.Cluster.MemberStatus.Removed)
        {
            system.Terminate();
        }
        else
        {
            cluster.Leave(cluster.SelfAddress);
        }
    }

    /// <summary>Hands the regions over to other nodes and leaves; then <see cref="Ended"/> completes.</summary>
    public void Leave()
    {
        _exit.IsAskedToLeave = true;
        MessageFragment.Send(_node, new LeaveCluster(), null);
    }

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        _ = _system.Terminate();
        await Ended;
        _meter.Dispose();
    }

    /// <summary>Completes when the actor system has terminated. A run's actors stop only between two windows, so a
    /// writer that retries an unreachable store delays that. Only a node that will rejoin waits so long, since it needs
    /// its ports again.</summary>
    private async Task EndAsync(RunStoreDependent runs)
    {
        Task terminated = _system.WhenTerminated;
        var removed = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        _cluster.RegisterOnMemberRemoved(() => removed.TrySetResult());
        await Task.WhenAny(terminated, removed.Task);
        while (await Task.WhenAny(terminated, Task.Delay(StopTime)) != terminated)
        {
            bool joinsAgain = OtherCluster.Count > 0 && !IsAskedToLeave;
            if (!joinsAgain && runs.AwaitedStore is not null)
            {
                return;
            }
        }
    }

    private static IActorRef ProxyOf(ActorSystem system, string name, string role) => system.ActorOf(
        ClusterSingletonProxy.Props("/user/" + name, ClusterSingletonProxySettings.Create(system).WithRole(role)));
}
