using System.Net.Sockets;
using Akka.Actor;
using Akka.Actor.Setup;
using Akka.Cluster.SBR;
using Akka.Cluster.Tools.Singleton;
using Akka.Configuration;
using Akka.Remote;
using Serilog;
using TaskSwarm.Actors;
using TaskSwarm.Cluster.Connections;
using TaskSwarm.Hosting.Telemetry;

namespace TaskSwarm.Cluster;

/// <summary>Starts the actor system of a cluster member.</summary>
internal static class ActorSystemStarter
{
    /// <summary>Starts the actor system and the node or client in it. The process is in no cluster until
    /// <see cref="Join"/> is called.</summary>
    /// <param name="settings">Cluster settings.</param>
    /// <param name="isNode">True for a node, false for a client.</param>
    /// <param name="warn">Receives warnings about refused or replaced connections, and host names that do not resolve
    /// yet.</param>
    /// <param name="member">Starts the member.</param>
    /// <param name="log">Receives Akka's log, if the settings turn it on.</param>
    /// <exception cref="ClusterSetupException">The process cannot join or start a cluster with these settings.
    /// </exception>
    public static T Start<T>(
        ClusterSettings settings, bool isNode, Action<string> warn, Func<ActorSystem, T> member, ILogger log)
    {
        ActorSystem? system = null;
        try
        {
            MemberAddress[] seeds = [.. settings.SeedNodes.Select(MemberAddress.Parse)];
            Config configuration = ClusterConfiguration.Of(settings, isNode);
            Config transport = configuration.GetConfig(ClusterConfiguration.Transport);
            var connector = new Connector(transport, settings.Peers ?? new ConnectionResultTable(), settings.Secret);
            connector.Credentials?.Warn = warn;
            bool mayBeRestarted = isNode && seeds.Length > 0 && transport.GetString("port") != "0";
            var pause = Task.Delay(mayBeRestarted ? ClusterConfiguration.RestartPause : TimeSpan.Zero);
            HostBinding binding = Bind(transport, [.. seeds.Select(s => s.Host)], settings.NameTimeout, isNode, warn);
            CheckSeedsAsync(seeds, connector).GetAwaiter().GetResult();
            bool isCommand = !isNode && seeds.Length > 0;
            var transportSetup = new TransportSetup(connector, warn) { Loopback = binding.Loopback };
            var setup = ActorSystemSetup.Create(
                BootstrapSetup.Create().WithConfig(ClusterConfiguration.Of(binding).WithFallback(configuration)),
                new LogBridgeSetup(entry => WriteAkkaEntry(log, entry)), transportSetup);
            CheckResolver(configuration.WithFallback(ClusterConfiguration.Usual()));
            pause.GetAwaiter().GetResult();
            system = Create(isCommand ? ClientSystemName.New() : ClusterConfiguration.SystemName, setup, transport);
            transportSetup.SystemEnding = ShutdownSignal.Of(system).Token;
            ReadSettings(system, ofNodes: isNode || seeds.Length == 0);
            return member(system);
        }
        catch (Exception e)
        {
            // Otherwise the actor system would still join the cluster, as a member that does nothing.
            _ = system?.Terminate();
            throw e is ClusterSetupException or Store.StoreException ? e : Unusable(settings, e);
        }
    }

    /// <summary>Keeps asking the other seed nodes to let this process in; without seed nodes, forms a
    /// cluster.</summary>
    /// <returns>The distinct addresses of the seed nodes, which may include this process.</returns>
    public static IReadOnlyList<Address> Join(ActorSystem system, ClusterSettings settings)
    {
        var cluster = Akka.Cluster.Cluster.Get(system);
        Address me = cluster.SelfAddress;
        Address[] seeds = SeedsOf(system, settings.SeedNodes);
        if (seeds.Length == 0)
        {
            cluster.Join(me);
        }
        else
        {
            cluster.JoinSeedNodes(seeds.Where(seed => seed != me));
        }

        return seeds;
    }

    /// <summary>The Akka addresses of seed nodes that are given as <c>HOST:PORT</c>, each once.</summary>
    public static Address[] SeedsOf(ActorSystem system, IEnumerable<string> seeds)
    {
        string protocol = Akka.Cluster.Cluster.Get(system).SelfAddress.Protocol;
        return
        [
            .. seeds.Select(MemberAddress.Parse).Distinct()
                .Select(seed => Address.Parse($"{protocol}://{ClusterConfiguration.SystemName}@{seed}")),
        ];
    }

    /// <summary>Logs an entry of Akka, except its notice about missing seed nodes: Akka always reports that at startup,
    /// since it gets its seed nodes later, from <see cref="Join"/>.</summary>
    private static void WriteAkkaEntry(ILogger log, in HostLogEntry entry)
    {
        if (entry.Level != HostLogLevel.Info
            || !entry.Message.Contains("No seed-nodes configured", StringComparison.Ordinal))
        {
            AkkaLogForwarder.Write(log, entry);
        }
    }

    /// <summary>Translates an exception from Akka's startup into an error that names the wrong setting. Each Akka
    /// module parses its own settings, and throws its own exception types.</summary>
    private static ClusterSetupException Unusable(ClusterSettings settings, Exception e)
    {
        string complaint = Innermost(e).Message;
        string wrong = FaultySettingFinder.Describe(settings.Configuration, ClusterConfiguration.Usual(), complaint)
            ?? $"cannot be used ({complaint})";
        return new($"{settings.ConfigurationFile ?? "the Akka settings"}: {wrong}", e);
    }

    /// <summary>Validates the split brain resolver's settings early. With invalid ones the actor system terminates soon
    /// after its start, which hides the cause.</summary>
    private static void CheckResolver(Config all)
    {
        Config resolver = all.GetConfig("akka.cluster.split-brain-resolver");
        if (resolver.GetString("active-strategy") == "static-quorum"
            && resolver.GetString("static-quorum.quorum-size") == "undefined")
        {
            throw new ConfigurationException("\"static-quorum\" needs a line such as static-quorum.quorum-size = 2");
        }

        string provider = all.GetString("akka.cluster.downing-provider-class", "");
        if (provider.Contains(typeof(SplitBrainResolverProvider).FullName!, StringComparison.Ordinal))
        {
            _ = new SplitBrainResolverSettings(all);
        }
    }

    /// <summary>Validates the settings that Akka would only read later, inside its actors. There a wrong value silently
    /// ends the process, or disables its failure detection.</summary>
    /// <remarks>The nodes' settings are included if this process is a node, or passes its settings to nodes.</remarks>
    private static void ReadSettings(ActorSystem system, bool ofNodes)
    {
        var cluster = Akka.Cluster.Cluster.Get(system);
        Config ofTransport = system.Settings.Config.GetConfig("akka.remote.transport-failure-detector");
        _ = CoordinatedShutdown.Get(system);
        _ = cluster.DowningProvider.DowningActorProps;
        _ = FailureDetectorLoader.Load(
            cluster.Settings.FailureDetectorImplementationClass, cluster.Settings.FailureDetectorConfig, system);
        _ = FailureDetectorLoader.Load(ofTransport.GetString("implementation-class"), ofTransport, system);
        _ = ClusterSingletonProxySettings.Create(system);
        if (ofNodes)
        {
            _ = ClusterSingletonManagerSettings.Create(system);
        }
    }

    /// <summary>Waits for the names to resolve, and chooses the address to listen on.</summary>
    private static HostBinding Bind(
        Config transport, string[] seeds, TimeSpan timeout, bool isNode, Action<string> warn)
    {
        string host = MemberAddress.Normal(transport.GetString("hostname", ""));
        string name = transport.GetString("public-hostname", "") is { Length: > 0 } known ? known : host;
        if (!MemberAddress.IsAny(name))
        {
            CheckHost(name);
        }

        HostNameWait.Usual.Wait(host, seeds, timeout, warn);
        AddressFamily family =
            transport.GetBoolean("dns-use-ipv6", false) ? AddressFamily.InterNetworkV6 : AddressFamily.InterNetwork;
        var binder = new BindAddressSelector(LocalNetwork.OfThisMachine(), isNode ? seeds : [], family);
        HostBinding binding = binder.Choose(host, name);
        CheckHost(binding.Name);
        if (binding.Warning is string warning)
        {
            warn(warning);
        }

        return binding;
    }

    private static void CheckHost(string host)
    {
        if (!MemberAddress.IsHost(host))
        {
            throw new ClusterSetupException(
                $"host \"{host}\": expected the one name or address by which other members reach this process; to "
                + $"listen on all addresses too, set {ClusterConfiguration.Transport}.hostname = \"0.0.0.0\" in the "
                + "Akka settings");
        }
    }

    private static ActorSystem Create(string name, ActorSystemSetup setup, Config transport)
    {
        try
        {
            return ActorSystem.Create(name, setup);
        }
        catch (Exception e) when (Innermost(e) is SocketException cause)
        {
            string host = transport.GetString("hostname");
            string port = transport.GetString("port");
            throw new ClusterSetupException(
                cause.SocketErrorCode switch
                {
                    SocketError.AddressAlreadyInUse =>
                        $"port {port}: is in use on {host}; expected a free port",
                    SocketError.AddressNotAvailable => $"host {host}: is not an address of this machine",
                    SocketError.AccessDenied => $"port {port}: this user may not listen on it; try one above 1023",
                    _ => $"host {host}: cannot be listened on ({cause.Message})",
                },
                e);
        }
    }

    private static Exception Innermost(Exception e) => e.InnerException is null ? e : Innermost(e.InnerException);

    /// <summary>Throws if no seed node can ever be joined. A seed node that does not answer may still start
    /// later.</summary>
    private static async Task CheckSeedsAsync(MemberAddress[] seeds, Connector connector)
    {
        Task<ConnectFault?>[] probes = [.. seeds.Select(connector.ProbeAsync)];
        await foreach (Task<ConnectFault?> probe in Task.WhenEach(probes))
        {
            if (await probe is not { IsMisconfiguration: true })
            {
                return;
            }
        }

        if (seeds.Length > 0)
        {
            IEnumerable<string> causes = seeds.Zip(await Task.WhenAll(probes))
                .GroupBy(static probe => probe.Second!.Text, static probe => probe.First)
                .Select(static alike => $"{string.Join(", ", alike)}: {alike.Key}");
            throw new ClusterSetupException("cannot join " + string.Join("; ", causes));
        }
    }
}
