using System.Collections.Concurrent;
using System.Net;
using System.Net.Sockets;
using System.Security.Authentication;
using Akka.Actor;
using Akka.Actor.Setup;
using Akka.Configuration;
using Akka.Remote.Transport;

namespace TaskSwarm.Cluster.Connections;

/// <summary>Passes objects to <see cref="SocketTransport"/> that a configuration cannot hold.</summary>
internal sealed class TransportSetup(Connector connector, Action<string> warn) : Setup
{
    public Connector Connector => connector;

    /// <summary>Receives a warning for each replaced connection, and one for each peer and cause of a refused
    /// connection.</summary>
    public Action<string> Warn => warn;

    /// <inheritdoc cref="HostBinding.Loopback"/>
    public IPAddress? Loopback { get; init; }

    /// <summary>Cancelled when the actor system begins to terminate, before remoting stops. Set after the system has
    /// started.</summary>
    public CancellationToken SystemEnding { get; set; }
}

/// <summary>Akka's remoting over TCP, with or without TLS.</summary>
/// <remarks>
/// Akka's own transport does not report why a connection fails, knows a member by one spelling only, and keeps a silent
/// connection until both its ends are removed from the cluster. It lacks TLS 1.3, and stops the whole process when a
/// member it connects to has an invalid certificate: one bad node would end the others.
/// </remarks>
internal sealed class SocketTransport : Transport, IDisposable
{
    private const int MaxWarnings = 100;

    private static readonly TimeSpan AcceptPause = TimeSpan.FromMilliseconds(100);

    private readonly TransportSetup _setup;
    private readonly Connector _connector;
    private readonly ConcurrentDictionary<string, bool> _warned = new();
    private readonly ConcurrentDictionary<Association, Task> _associations = new(ReferenceEqualityComparer.Instance);
    private readonly List<Socket> _listeners = [];
    private MemberAddress _name;

    /// <summary>Called by Akka.</summary>
    public SocketTransport(ActorSystem system, Config config)
    {
        System = system;
        Config = config;
        _setup = system.Settings.Setup.Get<TransportSetup>().Value;
        _connector = _setup.Connector;
        SchemeIdentifier = _connector.Credentials is null ? "tcp" : "ssl.tcp";
        MaximumPayloadBytes = _connector.MaxFrameBytes;
    }

    private Address Me => AddressOf(_name.Host, _name.Port);

    public override bool IsResponsibleFor(Address remote) => true;

    /// <remarks>Akka hangs if this method throws; the returned task may fail.</remarks>
    public override Task<(Address, TaskCompletionSource<IAssociationEventListener>)> Listen() => Task.Run(Bind);

    public override async Task<AssociationHandle> Associate(Address remoteAddress)
    {
        // Akka calls back a peer that has connected a second time, but nodes may be unable to connect to a command.
        // Failing this call makes Akka answer on the command's next connection.
        if (ClientSystemName.IdOf(remoteAddress.System) is Guid command)
        {
            EndIncoming(command);
            throw new InvalidAssociationException($"{remoteAddress}: a command opens its connections itself");
        }

        using var limit = new CancellationTokenSource(_connector.Timeout);
        var peer = MemberAddress.Of(remoteAddress);
        FrameConnection? connection = null;
        try
        {
            connection = await _connector.ConnectAsync(peer, limit.Token);
            Guid id = ClientSystemName.IdOf(System.Name) ?? Guid.NewGuid();
            await connection.SendAsync(Handshake.Request(id, resumes: false), limit.Token);
            return Run(new OutgoingAssociation(id, Me, remoteAddress, _setup), connection);
        }
        catch (Exception e) when (FrameConnection.IsClosed(e))
        {
            connection?.Dispose();
            if (e is ConnectException { Fault.IsMisconfiguration: true })
            {
                WarnOnce($"{peer}", $"Cannot connect to {peer}", e);
            }

            throw new InvalidAssociationException($"{remoteAddress}: {e.Message}", e);
        }
    }

    public override async Task<bool> Shutdown()
    {
        Dispose();
        foreach (Association association in _associations.Keys)
        {
            association.End();
        }

        await Task.WhenAll(_associations.Values);
        return true;
    }

    public void Dispose()
    {
        foreach (Socket listener in _listeners)
        {
            listener.Dispose();
        }
    }

    private (Address Me, TaskCompletionSource<IAssociationEventListener> Ready) Bind()
    {
        _listeners.Add(new MemberAddress(Config.GetString("hostname"), Config.GetInt("port")).Listen());
        int port = ((IPEndPoint)_listeners[0].LocalEndPoint!).Port;
        if (_setup.Loopback is IPAddress loopback)
        {
            _listeners.Add(new MemberAddress(loopback.ToString(), port).Listen());
        }

        int publicPort = Config.GetInt("public-port", 0);
        _name = new(MemberAddress.Normal(Config.GetString("public-hostname")), publicPort > 0 ? publicPort : port);
        var ready = new TaskCompletionSource<IAssociationEventListener>(
            TaskCreationOptions.RunContinuationsAsynchronously);
        foreach (Socket listener in _listeners)
        {
            _ = AcceptAsync(listener, ready.Task);
        }

        return (Me, ready);
    }

    private async Task AcceptAsync(Socket listener, Task<IAssociationEventListener> ready)
    {
        IAssociationEventListener receiver = await ready;
        while (true)
        {
            try
            {
                _ = AdmitAsync(await listener.AcceptAsync(), receiver);
            }
            catch (Exception e) when (e is ObjectDisposedException
                or SocketException { SocketErrorCode: SocketError.OperationAborted })
            {
                return;
            }
            catch (SocketException)
            {
                // The client has disconnected already, or this process is temporarily out of file descriptors.
                await Task.Delay(AcceptPause);
            }
        }
    }

    private async Task AdmitAsync(Socket socket, IAssociationEventListener receiver)
    {
        using var limit = new CancellationTokenSource(_connector.Timeout);
        IPEndPoint? from = null;
        FrameConnection? connection = null;
        try
        {
            from = (IPEndPoint?)socket.RemoteEndPoint;
            socket.NoDelay = true;
            connection = await SecureAsync(new NetworkStream(socket, ownsSocket: true), limit.Token);
            if (await GreetAsync(connection, AddressOf($"{from!.Address}", from.Port), receiver, limit.Token))
            {
                return;
            }
        }
        catch (AuthenticationException e)
        {
            WarnOnce($"{from?.Address}", $"Refused a connection from {from}", e);
        }
        catch (Exception e) when (FrameConnection.IsClosed(e))
        {
            // The client disconnected or timed out.
        }

        connection?.Dispose();
        socket.Dispose();
    }

    /// <exception cref="AuthenticationException">Only one side uses TLS, or a certificate is rejected.</exception>
    private async Task<FrameConnection> SecureAsync(NetworkStream stream, CancellationToken stop)
    {
        byte[] start = new byte[Handshake.TlsStart.Length];
        int read = await stream.Socket.ReceiveAsync(start, SocketFlags.Peek, stop);
        if (read == 0)
        {
            throw new EndOfStreamException();
        }

        if (Handshake.TlsStart.StartsWith(start.AsSpan(0, read)))
        {
            return _connector.Credentials is null
                ? throw new AuthenticationException(ConnectFault.NeedsTls.Text)
                : new FrameConnection(await _connector.Credentials.AcceptAsync(stream, stop), _connector.MaxFrameBytes);
        }

        var plain = new FrameConnection(stream, _connector.MaxFrameBytes);
        if (_connector.Credentials is null)
        {
            return plain;
        }

        // Closing with unread bytes would reset the connection, and could discard the answer.
        await plain.ReadAsync(stop);
        await plain.SendAsync(Handshake.NeedsTls, stop);
        throw new AuthenticationException(ConnectFault.LacksTls.Text);
    }

    /// <summary>Answers the <see cref="Handshake"/>; true if an association has taken the connection.</summary>
    /// <exception cref="AuthenticationException">The peer has not proved the secret.</exception>
    private async Task<bool> GreetAsync(
        FrameConnection connection, Address from, IAssociationEventListener receiver, CancellationToken stop)
    {
        await Handshake.ChallengeAsync(connection, _name, _connector.Secret, stop);
        (Guid id, bool resumes) = Handshake.ReadRequest(await connection.ReadAsync(stop));
        if (!resumes)
        {
            EndIncoming(id);
            receiver.Notify(new InboundAssociation(Run(new IncomingAssociation(id, Me, from), connection)));
            return true;
        }

        if (Incoming(id).FirstOrDefault() is not { } known)
        {
            return false;
        }

        await connection.SendAsync(ReadOnlyMemory<byte>.Empty, stop);
        return known.TryResume(connection);
    }

    private IEnumerable<IncomingAssociation> Incoming(Guid id) =>
        _associations.Keys.OfType<IncomingAssociation>().Where(association => association.Id == id);

    private void EndIncoming(Guid id)
    {
        foreach (IncomingAssociation association in Incoming(id))
        {
            association.End();
        }
    }

    private Association Run(Association association, FrameConnection connection)
    {
        association.IsShuttingDown = () => _setup.SystemEnding.IsCancellationRequested;
        _associations[association] = association.RunAsync(connection)
            .ContinueWith(_ => _associations.TryRemove(association, out Task? _), TaskScheduler.Default);
        return association;
    }

    private Address AddressOf(string host, int port) =>
        new(SchemeIdentifier, System.Name, MemberAddress.Normal(host), port);

    private void WarnOnce(string peer, string what, Exception why)
    {
        // Limited, so that repeated attempts cannot flood the log.
        if (_warned.Count < MaxWarnings && _warned.TryAdd(peer + why.Message, true))
        {
            _setup.Warn($"{what}: {why.Message}");
        }
    }
}
