using System.Buffers.Binary;
using System.Net.Sockets;
using TaskSwarm.Cluster.Members;
using TaskSwarm.Cluster.Messages;

namespace TaskSwarm.Cluster.Runs;

/// <summary>One connection between two nodes in one division, for reports of windows only.</summary>
/// <remarks>The connecting node first sends the division (8 bytes) and its index (4). Then each frame has the length
/// (4), the window (8), the piece (4), the number of pieces (4) and the content. Numbers are little endian. A frame
/// with 0 pieces is a heartbeat, which is needed because a lost machine or a firewall does not close the connection.
/// </remarks>
internal sealed class ReportLink : IDisposable
{
    private const int HelloBytes = 12;
    private const int HeadBytes = 20;
    private const int BufferBytes = 1 << 16;

    /// <summary>Maximum frame size: far above that of a piece.</summary>
    private const int MaxBytes = 1 << 26;

    private const int HeartbeatsInTimeout = 8;

    private readonly NetworkStream _connection;
    private readonly Stream _stream;
    private readonly BufferedStream _reader;
    private readonly Lock _sending = new();
    private readonly byte[] _frame = new byte[BufferBytes];

    /// <summary>Reads and writes <paramref name="stream"/>: the open connection itself, or TLS over it.</summary>
    public ReportLink(NetworkStream connection, Stream stream)
    {
        _connection = connection;
        _stream = stream;
        _connection.Socket.NoDelay = true;
        _connection.WriteTimeout = 5000;
        _reader = new BufferedStream(stream, BufferBytes);
    }

    public void Greet(long division, int me)
    {
        Span<byte> hello = stackalloc byte[HelloBytes];
        BinaryPrimitives.WriteInt64LittleEndian(hello, division);
        BinaryPrimitives.WriteInt32LittleEndian(hello[8..], me);
        Send(hello);
    }

    public (long Division, int From) ReadGreeting()
    {
        Span<byte> hello = stackalloc byte[HelloBytes];
        _connection.ReadTimeout = 5000;
        Fill(hello);
        return (BinaryPrimitives.ReadInt64LittleEndian(hello), BinaryPrimitives.ReadInt32LittleEndian(hello[8..]));
    }

    /// <summary>Starts to send heartbeats, and makes a read fail after <paramref name="timeout"/> without data.
    /// </summary>
    public void KeepAlive(TimeSpan timeout)
    {
        _connection.ReadTimeout = (int)timeout.TotalMilliseconds;

        // Not on the thread pool: a write to a silent peer blocks.
        new Thread(() => SendHeartbeats(timeout / HeartbeatsInTimeout))
        {
            IsBackground = true,
            Name = "taskswarm-heartbeat",
        }.Start();
    }

    /// <summary>Sends a piece of the reports of a window. Thread-safe.</summary>
    /// <exception cref="IOException">The peer is gone, or has not read for too long.</exception>
    public void Send(WindowReports piece)
    {
        ReadOnlySpan<byte> reports = piece.Reports.Span;
        lock (_sending)
        {
            BinaryPrimitives.WriteInt32LittleEndian(_frame, reports.Length);
            BinaryPrimitives.WriteInt64LittleEndian(_frame.AsSpan(4), piece.Window);
            BinaryPrimitives.WriteInt32LittleEndian(_frame.AsSpan(12), piece.Piece);
            BinaryPrimitives.WriteInt32LittleEndian(_frame.AsSpan(16), piece.Pieces);
            int first = Math.Min(reports.Length, _frame.Length - HeadBytes);
            reports[..first].CopyTo(_frame.AsSpan(HeadBytes));
            Send(_frame.AsSpan(0, HeadBytes + first));
            if (first < reports.Length)
            {
                Send(reports[first..]);
            }
        }
    }

    /// <summary>Reads the next piece, and labels it with the given division and sender. Blocks until the piece is
    /// complete.</summary>
    /// <exception cref="IOException">The peer is gone or silent.</exception>
    public WindowReports Read(long division, int from)
    {
        Span<byte> head = stackalloc byte[HeadBytes];
        int pieces = 0;
        while (pieces == 0)
        {
            Fill(head);
            pieces = BinaryPrimitives.ReadInt32LittleEndian(head[16..]);
        }

        int length = BinaryPrimitives.ReadInt32LittleEndian(head);
        if (length is < 0 or > MaxBytes)
        {
            throw new IOException($"Received a frame of {length} bytes.");
        }

        byte[] reports = GC.AllocateUninitializedArray<byte>(length);
        Fill(reports);
        Traffic.CountReceived(HeadBytes + length);
        return new WindowReports(
            division, from, BinaryPrimitives.ReadInt64LittleEndian(head[4..]), reports,
            BinaryPrimitives.ReadInt32LittleEndian(head[12..]), pieces);
    }

    public void Dispose() => _connection.Dispose();

    private void SendHeartbeats(TimeSpan period)
    {
        byte[] heartbeat = new byte[HeadBytes];
        try
        {
            while (true)
            {
                Thread.CurrentThread.Join(period);
                lock (_sending)
                {
                    _stream.Write(heartbeat);
                }
            }
        }
        catch (Exception e) when (e is IOException or ObjectDisposedException)
        {
            // Part of a frame may have been written.
            Dispose();
        }
    }

    /// <summary>Reads until a buffer is full.</summary>
    /// <exception cref="IOException">Either side has closed the connection.</exception>
    private void Fill(Span<byte> buffer)
    {
        try
        {
            _reader.ReadExactly(buffer);
        }
        catch (NotSupportedException e)
        {
            // BufferedStream throws this if the stream below it is closed between two reads.
            throw new IOException("The connection was closed.", e);
        }
    }

    private void Send(ReadOnlySpan<byte> bytes)
    {
        Traffic.CountSent(bytes.Length);
        _stream.Write(bytes);
    }
}
