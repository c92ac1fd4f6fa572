using System.Net;
using System.Net.Sockets;
using System.Security.Authentication;
using Akka.Actor;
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
    private LinkHealth[] _health = [];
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
            StartThread("links", Accept);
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

    /// <summary>A connection on which nothing arrives for so long is closed.</summary>
    public TimeSpan SilenceTimeout { get; init; } = TimeSpan.FromSeconds(4);

    /// <summary>Receives warnings about connections, on any thread. They are also sent to the coordinator.</summary>
    public Action<string>? Log { get; init; }

    /// <summary>From now on, accepts links of this part's division only. <paramref name="send"/> sends offers by
    /// remoting, to the node with a given index.</summary>
    public void Open(TakePart part, Action<int, ClusterMessage> send)
    {
        Close(null);
        lock (_lock)
        {
            _part = part;
            _send = send;
            _links = new ReportLink?[part.Nodes.Count];
            _health = [.. part.Nodes.Select((_, node) => new LinkHealth(part, node, text => Warn(part, text)))];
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
            _health = [];
            _send = static (_, _) => { };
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
                || _links[offer.From] is not null || !_health[offer.From].TryBeginAttempt())
            {
                return;
            }

            string host = Address.Parse(_part.Nodes[offer.From].Node).Host;
            int me = _part.Me;
            LinkHealth health = _health[offer.From];
            StartThread("link", () =>
            {
                bool wasOpen = Read(stop => Connect(offer, host, me, stop));
                if (!wasOpen)
                {
                    health.NoteDown(FormattableString.Invariant($"cannot be opened on port {offer.Port}"));
                }

                health.EndAttempt(wasOpen);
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
                    StartThread("link", () => Read(stop => AcceptLink(socket, stop)));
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

    private (ReportLink Link, long Division, int From) AcceptLink(Socket socket, CancellationToken stop)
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
    /// <returns>Whether it was opened.</returns>
    private bool Read(Func<CancellationToken, (ReportLink Link, long Division, int From)> open)
    {
        ReportLink? link = null;
        LinkHealth? health = null;
        try
        {
            using var limit = new CancellationTokenSource(ConnectTimeout);
            (link, long division, int from) = open(limit.Token);
            health = Register(division, from, link);
            if (health is null)
            {
                return true;
            }

            link.KeepAlive(SilenceTimeout);
            health.NoteOpen();
            while (true)
            {
                _deliver(link.Read(division, from));
            }
        }
        catch (Exception e) when (e is IOException or SocketException or ObjectDisposedException
            or AuthenticationException or OperationCanceledException)
        {
            // Lost reports are requested by remoting. A link that the other node has closed is no fault.
            if (e.GetBaseException() is SocketException { SocketErrorCode: SocketError.TimedOut })
            {
                health?.NoteDown(FormattableString.Invariant($"was silent for {SilenceTimeout.TotalSeconds} s"));
            }

            return link is not null;
        }
        finally
        {
            if (link is not null)
            {
                Forget(link);
            }
        }
    }

    /// <returns>The link's health; null if the link is rejected, because it is for another division or is a duplicate.
    /// </returns>
    private LinkHealth? Register(long division, int from, ReportLink link)
    {
        lock (_lock)
        {
            // The division's id is random and known only to its nodes, so other processes cannot guess it.
            if (_part?.Division != division || (uint)from >= (uint)_links.Length || from == _part.Me
                || _links[from] is not null)
            {
                return null;
            }

            _links[from] = link;
            return _health[from];
        }
    }

    private void Warn(TakePart part, string text)
    {
        Action<int, ClusterMessage> send;
        lock (_lock)
        {
            if (_part?.Division != part.Division)
            {
                return;
            }

            send = _send;
        }

        Log?.Invoke(text);
        send(0, new PartWarning(part.Division, text));
    }

    private void Forget(ReportLink link)
    {
        lock (_lock)
        {
            _links.AsSpan().Replace(link, null, comparer: null);
        }

        link.Dispose();
    }

    private static void StartThread(string name, ThreadStart work) =>
        new Thread(work) { IsBackground = true, Name = $"taskswarm-{name}" }.Start();
}
