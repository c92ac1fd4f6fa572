using System.Collections.Concurrent;
using System.Net;
using System.Net.Sockets;
using Shouldly;
using TaskSwarm.Cluster.Messages;
using TaskSwarm.Cluster.Runs;
using TaskSwarm.Cluster.Tls;
using Xunit;

namespace TaskSwarm.Cluster.Tests;

/// <summary>Direct connections between nodes, over loopback.</summary>
public sealed class LinkTests(Certificates certificates) : IClassFixture<Certificates>
{
    private static readonly TimeSpan WaitLimit = TimeSpan.FromSeconds(20);

    private const string Node = "akka.tcp://taskswarm@127.0.0.1:1";

    private static readonly TakePart Part = new(
        77, new RunOrder(
            "r", "", "", new SortedDictionary<string, string>(), null, 0, 2, 1, 2, "", "", false),
        0, [new NodeRegions(Node, [0]), new NodeRegions(Node, [1])], 2, HasState: false);

    [SkippableTheory]
    [Trait("Category", "Long")]
    [InlineData(0, false)]
    [InlineData(100, false)]
    [InlineData(3_000_000, false)]
    [InlineData(100, true)]
    [InlineData(3_000_000, true)]
    public void Reports_of_any_size_arrive_as_they_were_sent_both_ways(int size, bool isEncrypted)
    {
        using var nodes = new Pair(isEncrypted ? certificates.Credentials() : null);
        byte[] reports = [.. Enumerable.Range(0, size).Select(i => (byte)(i * 31))];

        nodes.SendUntilTaken(0, new WindowReports(77, 0, 5, reports, 2, 7));
        nodes.SendUntilTaken(1, new WindowReports(77, 1, 6, reports, 2, 7));

        foreach ((int at, long window) in ((int, long)[])[(1, 5), (0, 6)])
        {
            WindowReports arrived = nodes.Take(at);
            (arrived.Division, arrived.From, arrived.Window).ShouldBe((77, 1 - at, window));
            (arrived.Piece, arrived.Pieces).ShouldBe((2, 7));
            arrived.Reports.Span.SequenceEqual(reports).ShouldBeTrue();
        }
    }

    [Fact]
    public void Reports_of_another_division_are_not_taken()
    {
        using var nodes = new Pair();
        nodes.SendUntilTaken(0, new WindowReports(77, 0, 1, default));

        nodes.Links[0].TrySend(1, new WindowReports(78, 0, 1, default)).ShouldBeFalse();
    }

    [Fact]
    public void A_caller_that_does_not_know_the_id_of_the_division_is_disconnected()
    {
        int port = 0;
        using var links = new ReportLinks("127.0.0.1", null, _ => { });
        links.Open(Part, (_, offer) => port = ((LinkOffer)offer).Port);
        using var caller = new TcpClient("127.0.0.1", port) { ReceiveTimeout = (int)WaitLimit.TotalMilliseconds };
        using var link = new ReportLink(caller.GetStream(), caller.GetStream());

        link.Greet(78, 1);

        caller.GetStream().ReadByte().ShouldBe(-1);
    }

    [Fact]
    public void Once_the_division_is_over_nothing_is_taken_any_more()
    {
        using var nodes = new Pair();
        nodes.SendUntilTaken(0, new WindowReports(77, 0, 1, default));

        nodes.Links[0].Close(77);

        nodes.Links[0].TrySend(1, new WindowReports(77, 0, 2, default)).ShouldBeFalse();
    }

    [Fact]
    public void TrySend_returns_false_soon_after_the_peer_has_closed_the_link()
    {
        using var nodes = new Pair();
        nodes.SendUntilTaken(0, new WindowReports(77, 0, 1, default));

        nodes.Links[1].Close(77);

        SpinWait.SpinUntil(() => !nodes.Links[0].TrySend(1, new WindowReports(77, 0, 2, default)), WaitLimit)
            .ShouldBeTrue();
    }

    [Fact]
    public void A_connection_that_is_closed_between_two_reads_is_told_as_one_that_broke()
    {
        using var listener = new TcpListener(IPAddress.Loopback, 0);
        listener.Start();
        using var client = new TcpClient();
        client.Connect((IPEndPoint)listener.LocalEndpoint);
        NetworkStream connection = client.GetStream();
        var link = new ReportLink(connection, connection);

        link.Dispose();

        Should.Throw<IOException>(() => link.Read(77, 0));
    }

    [Fact]
    public void A_connection_that_stays_open_but_silent_is_given_up_and_the_coordinator_is_told()
    {
        using var mute = new TcpListener(IPAddress.Loopback, 0);
        mute.Start();
        using BlockingCollection<ClusterMessage> told = [];
        using var links = new ReportLinks("127.0.0.1", null, _ => { }) { SilenceTimeout = TimeSpan.FromSeconds(0.2) };
        links.Open(Part with { Me = 1 }, (_, message) => told.Add(message));

        links.Take(new LinkOffer(77, 0, ((IPEndPoint)mute.LocalEndpoint).Port));

        told.TryTake(out ClusterMessage? warning, WaitLimit).ShouldBeTrue();
        warning.ShouldBeOfType<PartWarning>().Text.ShouldContain("was silent for 0.2 s; using the slower main port");
        SpinWait.SpinUntil(() => !links.TrySend(0, new WindowReports(77, 1, 1, default)), WaitLimit).ShouldBeTrue();
    }

    [Fact]
    public void An_idle_connection_carries_heartbeats_which_are_no_reports()
    {
        using var listener = new TcpListener(IPAddress.Loopback, 0);
        listener.Start();
        using var client = new TcpClient();
        client.Connect((IPEndPoint)listener.LocalEndpoint);
        using TcpClient server = listener.AcceptTcpClient();
        using var sender = new ReportLink(client.GetStream(), client.GetStream());
        using var receiver = new ReportLink(server.GetStream(), server.GetStream());

        sender.KeepAlive(TimeSpan.FromSeconds(0.1));
        SpinWait.SpinUntil(() => server.Available > 0, WaitLimit).ShouldBeTrue();
        sender.Send(new WindowReports(77, 0, 5, default));

        receiver.Read(77, 0).Window.ShouldBe(5);
    }

    /// <summary>Two nodes; a remoting message from one arrives at the other immediately.</summary>
    private sealed class Pair : IDisposable
    {
        private readonly BlockingCollection<WindowReports>[] _arrived = [[], []];

        public Pair(TlsCredentials? credentials = null)
        {
            Links = [.. _arrived.Select(a => new ReportLinks("127.0.0.1", credentials, a.Add))];
            // The second one first: it must be open to connect when the first one sends its address.
            Links[1].Open(Part with { Me = 1 }, Remote);
            Links[0].Open(Part, Remote);
        }

        public ReportLinks[] Links { get; }

        public void SendUntilTaken(int from, WindowReports reports) =>
            SpinWait.SpinUntil(() => Links[from].TrySend(1 - from, reports), WaitLimit).ShouldBeTrue();

        public WindowReports Take(int node)
        {
            _arrived[node].TryTake(out WindowReports? reports, WaitLimit).ShouldBeTrue();
            return reports!;
        }

        public void Dispose()
        {
            foreach (ReportLinks links in Links)
            {
                links.Dispose();
            }
        }

        private void Remote(int to, ClusterMessage message)
        {
            if (message is LinkOffer offer)
            {
                Links[to].Take(offer);
            }
        }
    }
}
