using System.Net;
using System.Net.Sockets;
using System.Text;

namespace TaskSwarm.Store.Tests;

/// <summary>A relay to the test's server that stops passing requests on, and closes nothing. Like a pooler, it still
/// answers the server's keepalive probes.</summary>
internal sealed class SilentRelay : IDisposable
{
    private readonly TcpListener _listener = new(IPAddress.Loopback, 0);
    private readonly TaskCompletionSource _silent = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly TaskCompletionSource _resumed = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private volatile byte[]? _trigger;

    public SilentRelay(StoreAddress server)
    {
        _listener.Start();
        Address = StoreAddress.Parse(
            $"postgresql://taskswarm@{_listener.LocalEndpoint}/{server.Postgres!.Database}?connect_timeout=0");
        _ = AcceptAsync(server.Postgres.Port);
    }

    public StoreAddress Address { get; }

    /// <summary>Completes when a client sends a text, which is held back with all that follows.</summary>
    public Task FallSilentAtAsync(string text)
    {
        _trigger = Encoding.ASCII.GetBytes(text);
        return _silent.Task;
    }

    public void Resume() => _resumed.TrySetResult();

    public void Dispose()
    {
        _listener.Dispose();
        _resumed.TrySetCanceled();
    }

    private async Task AcceptAsync(int port)
    {
        while (true)
        {
            _ = RelayAsync(await _listener.AcceptSocketAsync(), port);
        }
    }

    private async Task RelayAsync(Socket accepted, int port)
    {
        accepted.NoDelay = true;
        await using var client = new NetworkStream(accepted, ownsSocket: true);
        using var server = new TcpClient { NoDelay = true };
        await server.ConnectAsync(IPAddress.Loopback, port);
        await Task.WhenAny(server.GetStream().CopyToAsync(client), PassRequestsAsync(client, server.GetStream()));
    }

    private async Task PassRequestsAsync(NetworkStream client, NetworkStream server)
    {
        byte[] buffer = new byte[1 << 16];
        while (await client.ReadAsync(buffer) is > 0 and int count)
        {
            Memory<byte> rest = buffer.AsMemory(0, count);
            if (!_silent.Task.IsCompleted && _trigger is byte[] text && rest.Span.IndexOf(text) is >= 0 and int at)
            {
                await server.WriteAsync(rest[..at]);
                rest = rest[at..];
                _silent.TrySetResult();
            }

            if (_silent.Task.IsCompleted)
            {
                await _resumed.Task;
            }

            await server.WriteAsync(rest);
        }
    }
}
