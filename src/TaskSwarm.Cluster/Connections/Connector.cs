using System.Net.Sockets;
using System.Security.Authentication;
using Akka.Configuration;
using TaskSwarm.Cluster.Tls;

namespace TaskSwarm.Cluster.Connections;

/// <summary>Opens connections to members, and records in the <see cref="ConnectionResultTable"/> each member's name or
/// connection error.</summary>
internal sealed class Connector
{
    private const int MinFrameBytes = 32_000;

    private static readonly TimeSpan UsualTimeout = TimeSpan.FromSeconds(15);
    private static readonly TimeSpan SlowHandshake = TimeSpan.FromSeconds(2);

    /// <summary>Whether the members use Akka's own transport, which has no <see cref="Handshake"/>. They are then only
    /// probed.</summary>
    private readonly bool _isOtherTransport;

    /// <param name="transport">The settings of the transport.</param>
    /// <param name="peers">Receives the names and errors.</param>
    /// <param name="secret">The cluster's secret; null for the user's.</param>
    /// <exception cref="ClusterSetupException">A certificate or the user's secret cannot be used.</exception>
    public Connector(Config transport, ConnectionResultTable peers, ClusterSecret? secret)
    {
        Peers = peers;
        Credentials = TlsCredentials.Of(transport);
        Timeout = transport.GetTimeSpan("connection-timeout", UsualTimeout);
        MaxFrameBytes = (int)Math.Min(transport.GetByteSize("maximum-frame-size") ?? 0, int.MaxValue);
        if (MaxFrameBytes < MinFrameBytes)
        {
            throw new ConfigurationException($"maximum-frame-size must be at least {MinFrameBytes} bytes");
        }

        _isOtherTransport =
            !transport.GetString("transport-class", "").Contains(nameof(SocketTransport), StringComparison.Ordinal);
        bool needsSecret = !_isOtherTransport && Credentials is not { AuthenticatesMembers: true };
        Secret = needsSecret ? secret ?? ClusterSecret.OfUser() : ClusterSecret.None;
    }

    public ConnectionResultTable Peers { get; }

    /// <summary>Null without TLS.</summary>
    public TlsCredentials? Credentials { get; }

    public ClusterSecret Secret { get; }

    /// <summary>The time allowed for a connection and its handshake.</summary>
    public TimeSpan Timeout { get; }

    public int MaxFrameBytes { get; }

    /// <summary>Why no member answers at an address; null if one does.</summary>
    public async Task<ConnectFault?> ProbeAsync(MemberAddress address)
    {
        try
        {
            (FrameConnection connection, _) = await GreetAsync(address, CancellationToken.None);
            connection.Dispose();
            return null;
        }
        catch (ConnectException e)
        {
            return e.Fault;
        }
    }

    /// <summary>Connects to the member that calls itself <paramref name="member"/>. The caller must then send a
    /// <see cref="Handshake.Request"/>.</summary>
    /// <exception cref="ConnectException">With the fault at the first address that was tried.</exception>
    public async Task<FrameConnection> ConnectAsync(MemberAddress member, CancellationToken stop)
    {
        ConnectFault? first = null;
        MemberAddress[] addresses = [.. Peers.AliasesOf(member), member];
        foreach (MemberAddress address in addresses)
        {
            try
            {
                (FrameConnection connection, MemberAddress name) = await GreetAsync(address, stop);
                if (name == member)
                {
                    return connection;
                }

                connection.Dispose();
                first ??= new ConnectFault($"the node there is called {name}");
            }
            catch (ConnectException e)
            {
                first ??= e.Fault;
            }
        }

        throw new ConnectException(first!);
    }

    private async Task<(FrameConnection Connection, MemberAddress Name)> GreetAsync(
        MemberAddress address, CancellationToken stop)
    {
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(stop);
        limit.CancelAfter(Timeout);
        NetworkStream? stream = null;
        ConnectFault fault;
        try
        {
            stream = await address.ConnectAsync(limit.Token);
            using var slow = new CancellationTokenSource(SlowHandshake);
            slow.Token.Register(() => Peers.NoteFault(address, ConnectFault.NoHandshake));
            FrameConnection connection = await SecureAsync(stream, address, limit.Token);
            await connection.SendAsync(Handshake.Hello, limit.Token);
            byte[] answer = await connection.ReadAsync(limit.Token);
            if (!Handshake.NeedsTls.Span.SequenceEqual(answer))
            {
                MemberAddress name = _isOtherTransport
                    ? address
                    : await Handshake.AnswerAsync(connection, answer, Secret, limit.Token);
                Peers.NoteName(address, name);
                return (connection, name);
            }

            fault = ConnectFault.NeedsTls;
        }
        catch (TlsHandshakeException e)
        {
            fault = await AnswersWithoutTlsAsync(address, limit.Token)
                ? ConnectFault.LacksTls
                : ConnectFault.OfHandshake(e);
        }
        catch (Exception e) when (e is AuthenticationException || FrameConnection.IsClosed(e))
        {
            fault = stream is null ? ConnectFault.OfConnecting(e) : ConnectFault.OfHandshake(e);
        }

        stream?.Dispose();
        stop.ThrowIfCancellationRequested();
        Peers.NoteFault(address, fault);
        throw new ConnectException(fault);
    }

    private async Task<FrameConnection> SecureAsync(NetworkStream stream, MemberAddress peer, CancellationToken stop) =>
        new(Credentials is null ? stream : await Credentials.ConnectAsync(stream, peer.Host, stop), MaxFrameBytes);

    /// <summary>Tests whether the peer answers without TLS. This only selects the error message: nothing else is sent
    /// on the connection.</summary>
    private async Task<bool> AnswersWithoutTlsAsync(MemberAddress address, CancellationToken stop)
    {
        try
        {
            using var connection = new FrameConnection(await address.ConnectAsync(stop), MaxFrameBytes);
            await connection.SendAsync(Handshake.Hello, stop);
            return Handshake.IsChallenge(await connection.ReadAsync(stop));
        }
        catch (Exception e) when (FrameConnection.IsClosed(e))
        {
            return false;
        }
    }
}
