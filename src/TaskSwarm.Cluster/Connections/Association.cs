using System.Threading.Channels;
using Akka.Actor;
using Akka.Remote.Transport;
using Google.Protobuf;

namespace TaskSwarm.Cluster.Connections;

/// <summary>Akka's link to another process. Subclasses switch to a new TCP connection if the current one falls silent.
/// </summary>
/// <remarks>The switch is hidden from Akka, since two members that both associate again can stop hearing each other;
/// see <see cref="ClusterConfiguration.RestartPause"/>. Frames in transit are lost, and their senders repeat them.
/// </remarks>
internal abstract class Association(Address local, Address remote) : AssociationHandle(local, remote)
{
    /// <summary>Send queue limit in frames; when it is reached, Akka waits and retries.</summary>
    private const int MaxWaiting = 1000;

    /// <summary>Timeout for closing: time to flush the send queue and for the peer to close too.</summary>
    private static readonly TimeSpan EndTime = TimeSpan.FromSeconds(2);

    /// <summary>The instruction <c>DISASSOCIATE_SHUTTING_DOWN</c> of Akka's wire format.</summary>
    private static readonly ByteString ShuttingDown = ByteString.CopyFrom(0x12, 0x02, 0x08, 0x04);

    private readonly TaskCompletionSource _ended = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly Channel<ByteString> _waiting = Channel.CreateBounded<ByteString>(
        new BoundedChannelOptions(MaxWaiting) { SingleReader = true });

    /// <summary>Whether the actor system of this process is terminating.</summary>
    public Func<bool> IsShuttingDown { get; set; } = static () => false;

    /// <summary>Time between heartbeats: empty frames that the accepting side sends to show that the connection works.
    /// </summary>
    protected static TimeSpan HeartbeatInterval { get; } = TimeSpan.FromMilliseconds(500);

    public override bool Write(ByteString payload) => _waiting.Writer.TryWrite(payload);

    [Obsolete("Akka's own word for it.")]
    public override void Disassociate() => End();

    /// <summary>Flushes the send queue, and closes.</summary>
    public void End()
    {
        // Akka sends this notice too, but may stop the sending actor first. The peer would then log an error, as it
        // does for a process that was killed.
        if (IsShuttingDown())
        {
            Write(ShuttingDown);
        }

        if (_waiting.Writer.TryComplete())
        {
            _ended.SetResult();
        }
    }

    /// <summary>Sends and receives until one side ends the association. Closes all its connections.</summary>
    public async Task RunAsync(FrameConnection first)
    {
        if (await Task.WhenAny(ReadHandlerSource.Task, _ended.Task) == _ended.Task)
        {
            first.Dispose();
            return;
        }

        IHandleEventListener receiver = await ReadHandlerSource.Task;
        try
        {
            FrameConnection? connection = first;
            while (connection is not null)
            {
                connection = await UseAsync(connection, receiver);
            }
        }
        finally
        {
            End();
            receiver.Notify(new Disassociated(DisassociateInfo.Unknown));
        }
    }

    /// <summary>Waits for the connection that replaces the current one; null ends the association.</summary>
    /// <param name="current">The connection in use.</param>
    /// <param name="closed">Completes with the exception that ends the reading from the current connection.</param>
    /// <param name="stop">Cancelled when the association ends.</param>
    protected abstract Task<FrameConnection?> ReplacementAsync(
        FrameConnection current, Task<Exception> closed, CancellationToken stop);

    private async Task<FrameConnection?> UseAsync(FrameConnection connection, IHandleEventListener receiver)
    {
        using var over = new CancellationTokenSource();
        Task<Exception> reading = ReadAsync(connection, receiver);
        var both = Task.WhenAll(reading, WriteAsync(connection, over.Token));
        Task<FrameConnection?> replacement = ReplacementAsync(connection, reading, over.Token);
        if (await Task.WhenAny(replacement, _ended.Task) == _ended.Task)
        {
            await Task.WhenAny(both, Task.Delay(EndTime));
        }

        await over.CancelAsync();
        connection.Dispose();
        await both;
        return await replacement;
    }

    private static async Task<Exception> ReadAsync(FrameConnection connection, IHandleEventListener receiver)
    {
        try
        {
            while (true)
            {
                Deliver(await connection.ReadAsync(CancellationToken.None), receiver);
            }
        }
        catch (Exception e) when (FrameConnection.IsClosed(e))
        {
            return e;
        }
    }

    private static void Deliver(byte[] frame, IHandleEventListener receiver)
    {
        if (frame.Length > 0)
        {
            receiver.Notify(new InboundPayload(UnsafeByteOperations.UnsafeWrap(frame)));
        }
    }

    private async Task WriteAsync(FrameConnection connection, CancellationToken stop)
    {
        try
        {
            await foreach (ByteString frame in _waiting.Reader.ReadAllAsync(stop))
            {
                if (_waiting.Reader.Count > 0)
                {
                    await connection.BufferAsync(frame.Memory, stop);
                }
                else
                {
                    await connection.SendAsync(frame.Memory, stop);
                }
            }

            await connection.ShutdownAsync();
        }
        catch (Exception e) when (FrameConnection.IsClosed(e))
        {
            // Reading fails too, and that failure decides whether to reconnect.
        }
    }
}
