using System.Buffers.Binary;
using System.Collections.Concurrent;
using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using System.Security.Authentication;
using System.Threading.Channels;
using Akka.Actor;
using Akka.Actor.Setup;
using Akka.Configuration;
using Akka.Remote.Transport;
using Google.Protobuf;

namespace TaskSwarm.Cluster.Tls;

/// <summary>Passes objects to <see cref="TlsTransport"/> that a configuration cannot hold.</summary>
internal sealed class TlsSetup(TlsCredentials credentials, Action<string> warn) : Setup
{
    public TlsCredentials Credentials => credentials;

    /// <summary>Receives each kind of refused connection once: the peer, the certificate, the reason.</summary>
    public Action<string> Warn => warn;
}

/// <summary>Akka's remoting over TLS.</summary>
/// <remarks>
/// Akka's own transport does not support TLS 1.3, does not report why a certificate is rejected, and stops the whole
/// process when a member it connects to has an invalid certificate: one bad node would end the others.
/// </remarks>
internal sealed class TlsTransport : Transport, IDisposable
{
    private const int MaxWarnings = 100;

    private static readonly TimeSpan AcceptPause = TimeSpan.FromMilliseconds(100);

    private readonly TlsSetup _setup;
    private readonly string _host;
    private readonly TimeSpan _timeout;
    private readonly ConcurrentDictionary<string, bool> _warned = new();
    private readonly ConcurrentDictionary<TlsAssociation, Task> _associations = new(ReferenceEqualityComparer.Instance);
    private Socket? _listener;

    /// <summary>Called by Akka.</summary>
    public TlsTransport(ActorSystem system, Config config)
    {
        System = system;
        Config = config;
        SchemeIdentifier = "ssl.tcp";
        MaximumPayloadBytes = config.GetByteSize("maximum-frame-size") ?? 0;
        _setup = system.Settings.Setup.Get<TlsSetup>().Value;
        _host = config.GetString("hostname");
        _timeout = config.GetTimeSpan("connection-timeout");
    }

    public override bool IsResponsibleFor(Address remote) => true;

    /// <remarks>Akka hangs if this method throws; the returned task may fail.</remarks>
    public override Task<(Address, TaskCompletionSource<IAssociationEventListener>)> Listen() => Task.Run(Bind);

    public override async Task<AssociationHandle> Associate(Address remoteAddress)
    {
        using var limit = new CancellationTokenSource(_timeout);
        try
        {
            var peer = new MemberAddress(remoteAddress.Host, remoteAddress.Port ?? 0);
            NetworkStream connection = await peer.ConnectAsync(limit.Token);
            SslStream stream = await _setup.Credentials.ConnectAsync(connection, peer.Host, limit.Token);
            return Keep(connection, stream, remoteAddress);
        }
        catch (AuthenticationException e)
        {
            string at = ClusterMember.At(remoteAddress);
            Warn(at, "Cannot connect to", at, e);
            throw new InvalidAssociationException(e.Message, e);
        }
        catch (Exception e) when (e is SocketException or OperationCanceledException)
        {
            throw new InvalidAssociationException($"{remoteAddress}: {e.Message}", e);
        }
    }

    public override async Task<bool> Shutdown()
    {
        Dispose();
        foreach (TlsAssociation association in _associations.Keys)
        {
            association.End();
        }

        await Task.WhenAll(_associations.Values);
        return true;
    }

    public void Dispose() => _listener?.Dispose();

    private (Address Me, TaskCompletionSource<IAssociationEventListener> Ready) Bind()
    {
        _listener = new MemberAddress(_host, Config.GetInt("port")).Listen();
        string known = Config.GetString("public-hostname", "");
        int port = Config.GetInt("public-port", 0);
        var ready = new TaskCompletionSource<IAssociationEventListener>(
            TaskCreationOptions.RunContinuationsAsynchronously);
        _ = AcceptAsync(_listener, ready.Task);
        return (
            AddressOf(known.Length > 0 ? known : _host, port > 0 ? port : ((IPEndPoint)_listener.LocalEndPoint!).Port),
            ready);
    }

    private async Task AcceptAsync(Socket listener, Task<IAssociationEventListener> ready)
    {
        IAssociationEventListener receiver = await ready;
        while (true)
        {
            try
            {
                _ = GreetAsync(await listener.AcceptAsync(), receiver);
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

    private async Task GreetAsync(Socket socket, IAssociationEventListener receiver)
    {
        await using var connection = new NetworkStream(socket, ownsSocket: true);
        using var limit = new CancellationTokenSource(_timeout);
        IPEndPoint? from = null;
        try
        {
            from = (IPEndPoint?)socket.RemoteEndPoint;
            socket.NoDelay = true;
            SslStream stream = await _setup.Credentials.AcceptAsync(connection, limit.Token);
            TlsAssociation association = Keep(connection, stream, AddressOf($"{from!.Address}", from.Port));
            receiver.Notify(new InboundAssociation(association));
            await _associations.GetValueOrDefault(association, Task.CompletedTask);
        }
        catch (AuthenticationException e)
        {
            Warn($"{from?.Address}", "Refused a connection from", $"{from}", e);
        }
        catch (Exception e) when (e is IOException or SocketException or OperationCanceledException)
        {
            // The client disconnected or timed out.
        }
    }

    private TlsAssociation Keep(NetworkStream connection, SslStream stream, Address remote)
    {
        Address local = AddressOf(_host, ((IPEndPoint)connection.Socket.LocalEndPoint!).Port);
        var association = new TlsAssociation(stream, local, remote, (int)MaximumPayloadBytes);
        _associations[association] = association.RunAsync()
            .ContinueWith(_ => _associations.TryRemove(association, out Task? _), TaskScheduler.Default);
        return association;
    }

    private Address AddressOf(string host, int port) =>
        new(SchemeIdentifier, System.Name, MemberAddress.Normal(host), port);

    private void Warn(string host, string what, string who, AuthenticationException why)
    {
        // Limited, so that repeated attempts cannot flood the log.
        if (_warned.Count < MaxWarnings && _warned.TryAdd(host + why.Message, true))
        {
            _setup.Warn($"{what} {who}: {why.Message}");
        }
    }
}

/// <summary>One connection of <see cref="TlsTransport"/>. Each frame is its length (4, little endian) and its content.
/// </summary>
internal sealed class TlsAssociation(SslStream stream, Address local, Address remote, int maxBytes)
    : AssociationHandle(local, remote)
{
    private const int HeadBytes = 4;
    private const int BufferBytes = 1 << 16;

    /// <summary>Send queue limit in frames; when it is reached, Akka waits and retries.</summary>
    private const int MaxWaiting = 1000;

    /// <summary>Timeout for closing: time to flush the send queue and for the peer to close too.</summary>
    private static readonly TimeSpan EndTime = TimeSpan.FromSeconds(2);

    private readonly TaskCompletionSource _ended = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly Channel<ByteString> _waiting = Channel.CreateBounded<ByteString>(
        new BoundedChannelOptions(MaxWaiting) { SingleReader = true });

    public override bool Write(ByteString payload) => _waiting.Writer.TryWrite(payload);

    [Obsolete("Akka's own word for it.")]
    public override void Disassociate() => End();

    /// <summary>Flushes the send queue, and closes.</summary>
    public void End()
    {
        if (_waiting.Writer.TryComplete())
        {
            _ended.SetResult();
        }
    }

    /// <summary>Sends and receives until one side closes the connection.</summary>
    public async Task RunAsync()
    {
        var both = Task.WhenAll(ReadAsync(), WriteAsync());
        await _ended.Task;
        await Task.WhenAny(both, Task.Delay(EndTime));
        await stream.DisposeAsync();
        await both;
    }

    private async Task ReadAsync()
    {
        if (await Task.WhenAny(ReadHandlerSource.Task, _ended.Task) == _ended.Task)
        {
            return;
        }

        IHandleEventListener receiver = await ReadHandlerSource.Task;
        try
        {
            var buffer = new BufferedStream(stream, BufferBytes);
            byte[] head = new byte[HeadBytes];
            while (true)
            {
                await buffer.ReadExactlyAsync(head);
                int length = BinaryPrimitives.ReadInt32LittleEndian(head);
                if (length < 0 || length > maxBytes)
                {
                    throw new IOException($"Received a frame of {length} bytes.");
                }

                byte[] payload = GC.AllocateUninitializedArray<byte>(length);
                await buffer.ReadExactlyAsync(payload);
                receiver.Notify(new InboundPayload(UnsafeByteOperations.UnsafeWrap(payload)));
            }
        }
        catch (Exception e) when (IsClosed(e))
        {
            End();
            receiver.Notify(new Disassociated(DisassociateInfo.Unknown));
        }
    }

    private async Task WriteAsync()
    {
        try
        {
            var buffer = new BufferedStream(stream, BufferBytes);
            byte[] head = new byte[HeadBytes];
            while (await _waiting.Reader.WaitToReadAsync())
            {
                while (_waiting.Reader.TryRead(out ByteString? payload))
                {
                    BinaryPrimitives.WriteInt32LittleEndian(head, payload.Length);
                    await buffer.WriteAsync(head);
                    await buffer.WriteAsync(payload.Memory);
                }

                await buffer.FlushAsync();
            }

            await stream.ShutdownAsync();
        }
        catch (Exception e) when (IsClosed(e))
        {
            End();
        }
    }

    /// <summary>Whether the connection is closed. After a local close, BufferedStream throws that it supports neither
    /// reading nor writing.</summary>
    private static bool IsClosed(Exception e) => e is IOException or ObjectDisposedException or NotSupportedException;
}
