using System.Net;
using System.Net.Sockets;
using System.Security.Authentication;
using Akka.Actor;
using Akka.Actor.Setup;
using Akka.Configuration;
using TaskSwarm.Cluster.Tls;

namespace TaskSwarm.Cluster;

/// <summary>Starts the actor system of a cluster member.</summary>
internal static class ClusterSystem
{
    private static readonly TimeSpan ConnectTime = TimeSpan.FromSeconds(3);
    private static readonly TimeSpan HandshakeTime = TimeSpan.FromSeconds(10);

    /// <summary>Starts the actor system, which then joins the seed nodes if there are any.</summary>
    /// <param name="settings">Cluster settings.</param>
    /// <param name="isNode">Whether it carries regions.</param>
    /// <param name="warn">Receives refused connections.</param>
    /// <exception cref="ClusterSetupException">The process cannot join or start a cluster with them.</exception>
    public static ActorSystem Start(ClusterSettings settings, bool isNode, Action<string> warn)
    {
        try
        {
            Config configuration = ClusterConfiguration.Of(settings, isNode);
            Config transport = configuration.GetConfig(ClusterConfiguration.Transport);
            CheckHost(transport);
            var setup = ActorSystemSetup.Create(BootstrapSetup.Create().WithConfig(configuration));
            var credentials = TlsCredentials.Of(transport);
            if (credentials is not null)
            {
                setup = setup.And(new TlsSetup(credentials, warn));
            }

            CheckSeedsAsync(settings.SeedNodes, credentials).GetAwaiter().GetResult();
            return Create(setup, transport);
        }
        catch (Exception e) when (e is not ClusterSetupException)
        {
            throw Unusable(settings, e);
        }
    }

    /// <summary>The error for an exception from the start of Akka or one of its modules, each of which parses its
    /// settings then and throws exceptions of its own types.</summary>
    public static ClusterSetupException Unusable(ClusterSettings settings, Exception e) =>
        new($"{settings.ConfigurationFile ?? "the Akka settings"}: cannot be used ({Innermost(e).Message})", e);

    private static void CheckHost(Config transport)
    {
        string host = transport.GetString("public-hostname", "") is { Length: > 0 } known
            ? known
            : transport.GetString("hostname", "");
        if (!MemberAddress.IsHost(host))
        {
            throw new ClusterSetupException(
                $"host \"{host}\": expected the one name or address by which other members reach this process; to "
                + $"listen on all addresses too, set {ClusterConfiguration.Transport}.hostname = \"0.0.0.0\" in the "
                + "Akka settings");
        }
    }

    private static ActorSystem Create(ActorSystemSetup setup, Config transport)
    {
        try
        {
            return ActorSystem.Create(ClusterConfiguration.SystemName, setup);
        }
        catch (Exception e) when (Innermost(e) is SocketException cause)
        {
            (string host, string port) = (transport.GetString("hostname"), transport.GetString("port"));
            throw new ClusterSetupException(
                cause.SocketErrorCode switch
                {
                    SocketError.AddressAlreadyInUse =>
                        $"port {port}: is taken by another process on {host}; expected one that is free",
                    SocketError.AddressNotAvailable => $"host {host}: is no address of this machine",
                    SocketError.AccessDenied => $"port {port}: this user may not listen on it; try one above 1023",
                    _ => $"host {host}: cannot be listened on ({cause.Message})",
                },
                e);
        }
    }

    private static Exception Innermost(Exception e) => e.InnerException is null ? e : Innermost(e.InnerException);

    /// <summary>Throws if no seed node can ever be joined. A seed node that does not answer may still start
    /// later.</summary>
    private static async Task CheckSeedsAsync(IReadOnlyList<string> seeds, TlsCredentials? credentials)
    {
        string?[] obstacles = await Task.WhenAll(
            seeds.Select(s => ObstacleAsync(MemberAddress.Parse(s), credentials)));
        if (seeds.Count > 0 && Array.TrueForAll(obstacles, static o => o is not null))
        {
            throw new ClusterSetupException("cannot join " + string.Join("; ", obstacles));
        }
    }

    private static async Task<string?> ObstacleAsync(MemberAddress seed, TlsCredentials? credentials)
    {
        try
        {
            await Dns.GetHostAddressesAsync(seed.Host);
            if (credentials is null)
            {
                return null;
            }
        }
        catch (SocketException e)
        {
            return $"{seed}: the name does not resolve ({e.Message})";
        }

        try
        {
            using var limit = new CancellationTokenSource(ConnectTime);
            await using NetworkStream connection = await seed.ConnectAsync(limit.Token);
            limit.CancelAfter(HandshakeTime);
            await using var stream = await credentials.ConnectAsync(connection, seed.Host, limit.Token);
            return null;
        }
        catch (AuthenticationException e)
        {
            return $"{seed}: {e.Message}";
        }
        catch (Exception e) when (e is SocketException or OperationCanceledException)
        {
            return null;
        }
    }
}
