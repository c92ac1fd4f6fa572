using System.Buffers.Binary;
using System.Net;
using System.Net.Sockets;
using System.Security.Authentication;
using Akka.Actor;
using TaskSwarm.Cluster.Members;
using TaskSwarm.Cluster.Messages;
using TaskSwarm.Cluster.Tls;

namespace TaskSwarm.Cluster.Runs;

/// <summary>
/// Direct TCP connections between the nodes of a division, for the reports of windows.
/// </summary>
/// <remarks>
/// An optimisation only: without a working connection a node sends by Akka's remoting, and missing reports are
/// requested by remoting too. A blocking thread per connection costs two context switches per report, remoting about
/// ten.
/// </remarks>
internal sealed class ReportLinks : IDisposable
{
    /// <summary>Maximum number of connections that are not identified yet; further ones are closed at once.</summary>
    private const int MaxUnknown = 64;

    private static readonly TimeSpan ConnectTimeout = TimeSpan.FromSeconds(5);

    private readonly Action<WindowReports> _deliver;
    private readonly TlsCredentials? _credentials;
    private readonly Socket? _listener;
    private readonly Lock _lock = new();
    private TakePart? _part;
    private Action<int, ClusterMessage> _send = static (_, _) => { };
    private ReportLink?[] _links = [];
    private bool[] _connecting = [];
    private int _unknown;

    /// <summary>Listens for links.</summary>
    /// <param name="host">The address to listen on; if it is not an address of this machine, there are no
    /// links.</param>
    /// <param name="credentials">TLS credentials of the links; null for unencrypted links.</param>
    /// <param name="deliver">Receives the reports, on any thread.</param>
    /// <param name="port">The port; 0 for any free one.</param>
    public ReportLinks(string host, TlsCredentials? credentials, Action<WindowReports> deliver, int port = 0)
    {
        _deliver = deliver;
        _credentials = credentials;
        try
        {
            _listener = new MemberAddress(host, port).Listen();
            Begin("links", Accept);
        }
        catch (SocketException e) when (port != 0)
        {
            throw new ClusterSetupException(
                $"exchange port {port}: cannot be listened on at {host} ({e.Message}); expected a free port", e);
        }
        catch (SocketException)
        {
            // The node's public address is not an address of this machine.
        }
    }

    /// <summary>Accepts links of this division only from now on. Offers are sent by remoting, to an index.</summary>
    public void Open(TakePart part, Action<int, ClusterMessage> send)
    {
        Close(null);
        lock (_lock)
        {
            _part = part;
            _send = send;
            _links = new ReportLink?[part.Nodes.Count];
            _connecting = new bool[part.Nodes.Count];
        }

        Offer();
    }

    public void Close(long? division)
    {
        ReportLink?[] links;
        lock (_lock)
        {
            if (_part is null || (division is long d && d != _part.Division))
            {
                return;
            }

            links = _links;
            _part = null;
            _links = [];
        }

        foreach (ReportLink? link in links)
        {
            link?.Dispose();
        }
    }

    /// <summary>Sends this node's port to the nodes without a link: of two nodes the one with the higher index
    /// connects. Called periodically.</summary>
    public void Offer()
    {
        TakePart? part;
        int[] missing;
        Action<int, ClusterMessage> send;
        lock (_lock)
        {
            part = _part;
            send = _send;
            missing = [.. Enumerable.Range(0, _links.Length).Where(i => i > _part!.Me && _links[i] is null)];
        }

        if (part is not null && _listener?.LocalEndPoint is IPEndPoint here)
        {
            foreach (int node in missing)
            {
                send(node, new LinkOffer(part.Division, part.Me, here.Port));
            }
        }
    }

    public void Take(LinkOffer offer)
    {
        lock (_lock)
        {
            if (_listener is null || _part is null || offer.Division != _part.Division
                || offer.From < 0 || offer.From >= _part.Me
                || _links[offer.From] is not null || _connecting[offer.From])
            {
                return;
            }

            _connecting[offer.From] = true;
            string host = Address.Parse(_part.Nodes[offer.From].Node).Host;
            int me = _part.Me;
            bool[] connecting = _connecting;
            Begin("link", () =>
            {
                Read(stop => Connect(offer, host, me, stop));
                Volatile.Write(ref connecting[offer.From], false);
            });
        }
    }

    public bool TrySend(int to, WindowReports reports)
    {
        ReportLink? link;
        lock (_lock)
        {
            link = _part?.Division == reports.Division ? _links[to] : null;
        }

        try
        {
            link?.Send(reports);
            return link is not null;
        }
        catch (Exception e) when (e is IOException or ObjectDisposedException)
        {
            Forget(link!);
            return false;
        }
    }

    public void Dispose()
    {
        Close(null);
        _listener?.Dispose();
    }

    private void Accept()
    {
        try
        {
            while (true)
            {
                Socket socket = _listener!.Accept();
                if (Interlocked.Increment(ref _unknown) <= MaxUnknown)
                {
                    Begin("link", () => Read(stop => Welcome(socket, stop)));
                }
                else
                {
                    Interlocked.Decrement(ref _unknown);
                    socket.Dispose();
                }
            }
        }
        catch (Exception e) when (e is SocketException or ObjectDisposedException)
        {
            // The node is shutting down.
        }
    }

    private (ReportLink Link, long Division, int From) Welcome(Socket socket, CancellationToken stop)
    {
        try
        {
            var connection = new NetworkStream(socket, ownsSocket: true);
            var link = new ReportLink(connection, _credentials is null
                ? connection
                : _credentials.AcceptAsync(connection, stop).GetAwaiter().GetResult());
            (long division, int from) = link.ReadGreeting();
            return (link, division, from);
        }
        catch
        {
            socket.Dispose();
            throw;
        }
        finally
        {
            Interlocked.Decrement(ref _unknown);
        }
    }

    private (ReportLink Link, long Division, int From) Connect(
        LinkOffer offer, string host, int me, CancellationToken stop)
    {
        NetworkStream connection = new MemberAddress(host, offer.Port).Connect(stop);
        var link = new ReportLink(connection, _credentials is null
            ? connection
            : _credentials.ConnectAsync(connection, host, stop).GetAwaiter().GetResult());
        link.Greet(offer.Division, me);
        return (link, offer.Division, offer.From);
    }

    /// <summary>Opens a link, and reads from it until it breaks.</summary>
    private void Read(Func<CancellationToken, (ReportLink Link, long Division, int From)> open)
    {
        ReportLink? link = null;
        try
        {
            using var limit = new CancellationTokenSource(ConnectTimeout);
            (link, long division, int from) = open(limit.Token);
            bool isWanted = Keep(division, from, link);
            while (isWanted)
            {
                _deliver(link.Read(division, from));
            }
        }
        catch (Exception e) when (e is IOException or SocketException or ObjectDisposedException
            or AuthenticationException or OperationCanceledException)
        {
            // A firewall allows only remoting, or the link broke: lost reports are requested by remoting.
        }
        finally
        {
            if (link is not null)
            {
                Forget(link);
            }
        }
    }

    private bool Keep(long division, int from, ReportLink link)
    {
        lock (_lock)
        {
            // The division's id is random and known only to its nodes, so it keeps strangers out.
            bool wanted = _part?.Division == division && (uint)from < (uint)_links.Length && from != _part.Me
                && _links[from] is null;
            if (wanted)
            {
                _links[from] = link;
            }

            return wanted;
        }
    }

    private void Forget(ReportLink link)
    {
        lock (_lock)
        {
            _links.AsSpan().Replace(link, null, comparer: null);
        }

        link.Dispose();
    }

    private static void Begin(string name, ThreadStart work) =>
        new Thread(work) { IsBackground = true, Name = $"taskswarm-{name}" }.Start();
}

/// <summary>One connection between two nodes in one division, for reports of windows only.</summary>
/// <remarks>The connecting node first sends the division (8) and its index (4). Then each frame is its length (4), the
/// window (8), the piece (4), the number of pieces (4) and the bytes. Numbers are little endian.</remarks>
internal sealed class ReportLink : IDisposable
{
    private const int HelloBytes = 12;
    private const int HeadBytes = 20;
    private const int BufferBytes = 1 << 16;

    /// <summary>Maximum frame size: far above that of a piece.</summary>
    private const int MaxBytes = 1 << 26;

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
        _connection.ReadTimeout = Timeout.Infinite;
        return (BinaryPrimitives.ReadInt64LittleEndian(hello), BinaryPrimitives.ReadInt32LittleEndian(hello[8..]));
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

    /// <summary>Reads the next frame, which a node of a division has sent; blocks until it is complete.</summary>
    /// <exception cref="IOException">The peer is gone.</exception>
    public WindowReports Read(long division, int from)
    {
        Span<byte> head = stackalloc byte[HeadBytes];
        Fill(head);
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
            BinaryPrimitives.ReadInt32LittleEndian(head[12..]), BinaryPrimitives.ReadInt32LittleEndian(head[16..]));
    }

    public void Dispose() => _connection.Dispose();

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
