using System.Buffers.Binary;
using System.Diagnostics;
using System.Net.Security;
using System.Net.Sockets;

namespace TaskSwarm.Cluster.Connections;

/// <summary>A TCP connection, plain or with TLS, for one reader and one writer. Each frame is its length (4 bytes,
/// little endian) and its content, as in Akka's own transport.</summary>
internal sealed class FrameConnection(Stream stream, int maxBytes) : IDisposable
{
    private const int HeadBytes = 4;
    private const int BufferBytes = 1 << 16;

    private readonly BufferedStream _input = new(stream, BufferBytes);
    private readonly BufferedStream _output = new(stream, BufferBytes);
    private readonly byte[] _inputHead = new byte[HeadBytes];
    private readonly byte[] _outputHead = new byte[HeadBytes];
    private long _heard = Stopwatch.GetTimestamp();

    /// <summary>Time since the last byte was read, so a frame that arrives slowly does not count as silence.</summary>
    public TimeSpan Silence => Stopwatch.GetElapsedTime(Volatile.Read(ref _heard));

    /// <summary>Whether an exception means that a connection is over. After a local close, BufferedStream throws that
    /// it supports neither reading nor writing.</summary>
    public static bool IsClosed(Exception e) => e is IOException or SocketException or InvalidDataException
        or ObjectDisposedException or NotSupportedException or OperationCanceledException;

    /// <exception cref="EndOfStreamException">The peer has closed the connection.</exception>
    /// <exception cref="InvalidDataException">The frame is too long.</exception>
    public async ValueTask<byte[]> ReadAsync(CancellationToken stop)
    {
        await FillAsync(_inputHead, stop);
        int length = BinaryPrimitives.ReadInt32LittleEndian(_inputHead);
        if (length < 0 || length > maxBytes)
        {
            throw new InvalidDataException($"Received a frame of {length} bytes.");
        }

        byte[] frame = GC.AllocateUninitializedArray<byte>(length);
        await FillAsync(frame, stop);
        return frame;
    }

    /// <summary>Writes a frame, which may wait in a buffer until the next <see cref="SendAsync"/>.</summary>
    public async ValueTask BufferAsync(ReadOnlyMemory<byte> frame, CancellationToken stop)
    {
        BinaryPrimitives.WriteInt32LittleEndian(_outputHead, frame.Length);
        await _output.WriteAsync(_outputHead, stop);
        await _output.WriteAsync(frame, stop);
    }

    public async ValueTask SendAsync(ReadOnlyMemory<byte> frame, CancellationToken stop)
    {
        await BufferAsync(frame, stop);
        await _output.FlushAsync(stop);
    }

    /// <summary>Tells the peer that no more frames follow.</summary>
    public Task ShutdownAsync()
    {
        if (stream is SslStream encrypted)
        {
            return encrypted.ShutdownAsync();
        }

        ((NetworkStream)stream).Socket.Shutdown(SocketShutdown.Send);
        return Task.CompletedTask;
    }

    /// <summary>Closes without flushing, which would block on a silent connection.</summary>
    public void Dispose() => stream.Dispose();

    private async ValueTask FillAsync(Memory<byte> rest, CancellationToken stop)
    {
        while (!rest.IsEmpty)
        {
            int read = await _input.ReadAtLeastAsync(rest, 1, throwOnEndOfStream: true, stop);
            Volatile.Write(ref _heard, Stopwatch.GetTimestamp());
            rest = rest[read..];
        }
    }
}
