using System.Collections.Concurrent;
using System.Net;
using System.Net.Sockets;

namespace TaskSwarm.Cluster.Tests;

/// <summary>Forwards a loopback port to a member as a NAT does, and can lose the connections that are open.</summary>
internal sealed class PortForwarder : IDisposable
{
    private readonly TcpListener _listener = new(IPAddress.Loopback, 0);
    private readonly ConcurrentQueue<Socket> _callers = new();
    private readonly ConcurrentQueue<Socket> _called = new();
    private int _generation;

    public PortForwarder() => _listener.Start();

    public string Address => $"{_listener.LocalEndpoint}";

    public void ForwardTo(string member) => _ = AcceptAsync(IPEndPoint.Parse(member));

    /// <summary>Passes nothing more on the open connections, and tells neither end.</summary>
    public void Silence() => Interlocked.Increment(ref _generation);

    /// <summary>Resets the open connections for their callers, and does not tell the member.</summary>
    public void ResetCallers()
    {
        Silence();
        Reset(_callers);
    }

    public void ResetBothEnds()
    {
        Silence();
        Reset(_called);
        Reset(_callers);
    }

    public void Dispose()
    {
        _listener.Dispose();
        ResetBothEnds();
    }

    private static void Reset(ConcurrentQueue<Socket> sockets)
    {
        foreach (Socket socket in sockets)
        {
            socket.Close(0);
        }
    }

    private async Task AcceptAsync(IPEndPoint member)
    {
        while (true)
        {
            Socket caller = await _listener.AcceptSocketAsync();
            var called = new Socket(SocketType.Stream, ProtocolType.Tcp);
            await called.ConnectAsync(member);
            _callers.Enqueue(caller);
            _called.Enqueue(called);
            _ = CopyAsync(caller, called);
            _ = CopyAsync(called, caller);
        }
    }

    private async Task CopyAsync(Socket from, Socket to)
    {
        int generation = Volatile.Read(ref _generation);
        byte[] buffer = new byte[4096];
        while (await from.ReceiveAsync(buffer.AsMemory()) is int read && generation == Volatile.Read(ref _generation))
        {
            if (read == 0)
            {
                to.Shutdown(SocketShutdown.Send);
                return;
            }

            await to.SendAsync(buffer.AsMemory(0, read));
        }
    }
}
