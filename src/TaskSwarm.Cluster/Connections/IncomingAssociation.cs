using System.Threading.Channels;
using Akka.Actor;
using Google.Protobuf;

namespace TaskSwarm.Cluster.Connections;

/// <summary>An association that the peer has opened. It sends heartbeats, and the peer reconnects if it misses them.
/// </summary>
internal sealed class IncomingAssociation(Guid id, Address local, Address remote) : Association(local, remote)
{
    private readonly Channel<FrameConnection> _offered = Channel.CreateUnbounded<FrameConnection>();

    public Guid Id => id;

    /// <summary>Continues on another connection; false if the association has ended.</summary>
    public bool TryResume(FrameConnection connection) => _offered.Writer.TryWrite(connection);

    protected override async Task<FrameConnection?> ReplacementAsync(
        FrameConnection current, Task<Exception> closed, CancellationToken stop)
    {
        Task change = Task.WhenAny(closed, _offered.Reader.WaitToReadAsync(stop).AsTask());
        while (await Task.WhenAny(change, Task.Delay(HeartbeatInterval, CancellationToken.None)) != change)
        {
            Write(ByteString.Empty);
        }

        if (_offered.Reader.Count == 0)
        {
            _offered.Writer.TryComplete();
        }

        return _offered.Reader.TryRead(out FrameConnection? next) ? next : null;
    }
}
