using System.Net;
using System.Net.Sockets;
using Serilog.Core;
using Shouldly;
using TaskSwarm.Cluster.Commands;
using TaskSwarm.Cluster.Members;
using TaskSwarm.Tests;
using Xunit;

namespace TaskSwarm.Cluster.Tests;

/// <summary>How nodes become one cluster, and what is said when members go.</summary>
public sealed class SeedTests
{
    private const string ShortTimeout = "akka.remote.dot-netty.tcp.connection-timeout = 2s";

    private static readonly TimeSpan WaitLimit = TimeSpan.FromSeconds(90);

    [Theory]
    [InlineData("a", "a", "", "", false, true)]
    [InlineData("a", "abc", "bc", "", false, true)]
    [InlineData("a", "abc", "b", "", false, false)]
    [InlineData("a", "abc", "", "bc", false, false)]
    [InlineData("a", "abc", "", "bc", true, true)]
    [InlineData("a", "abc", "", "", true, false)]
    [InlineData("a", "abc", "", "b", true, false)]
    [InlineData("a", "abc", "b", "", true, true)]
    [InlineData("a", "abcd", "b", "", true, false)]
    [InlineData("a", "abcd", "b", "cd", true, true)]
    [InlineData("b", "abc", "ac", "", true, false)]
    [InlineData("b", "abc", "c", "", false, false)]
    [InlineData("b", "abc", "c", "", true, true)]
    [InlineData("c", "abc", "b", "", true, false)]
    [InlineData("b", "abc", "", "ac", true, false)]
    [InlineData("b", "abcd", "c", "", true, false)]
    [InlineData("d", "abc", "abc", "", true, false)]
    [InlineData("d", "", "", "", true, false)]
    public void The_first_waiting_seed_node_forms_the_cluster_unless_the_silent_ones_may_have_one(
        string me, string seeds, string waiting, string closed, bool isOverdue, bool forms) => ClusterFormationRules
        .Forms(me, Each(seeds), Each(waiting).Contains, Each(closed).Contains, isOverdue).ShouldBe(forms);

    [Theory]
    [InlineData("a", "bc", true)]
    [InlineData("bc", "a", false)]
    [InlineData("bc", "da", true)]
    [InlineData("da", "bc", false)]
    [InlineData("a", "abc", false)]
    [InlineData("", "abc", false)]
    [InlineData("a", "", false)]
    public void Of_two_clusters_the_smaller_gives_way(string own, string other, bool givesWay) =>
        ClusterFormationRules.GivesWay(Each(own), Each(other)).ShouldBe(givesWay);

    [Fact]
    public void Every_pod_of_the_Kubernetes_manifests_is_a_seed_node()
    {
        string manifests = File.ReadAllText(WorkingCopy.PathOf("deploy", "kubernetes.yaml"));

        manifests.ShouldContain("replicas: 3\n");
        manifests.ShouldContain("taskswarm-0.taskswarm:4053,taskswarm-1.taskswarm:4053,taskswarm-2.taskswarm:4053");
    }

    [Fact]
    public void A_node_waits_until_its_own_name_and_one_of_a_seed_node_resolve()
    {
        var answers = new Dictionary<string, Queue<string?>>
        {
            ["me"] = new([null, null, "192.0.2.1", "127.0.0.1", "127.0.0.1"]),
            ["first"] = new([null, null]),
            ["second"] = new([null, "127.0.0.1"]),
        };
        var told = new List<string>();
        IPAddress[] Resolve(string name) => answers[name].Dequeue() is string address
            ? [IPAddress.Parse(address)]
            : throw new SocketException((int)SocketError.HostNotFound);

        new HostNameWait(Resolve, TimeSpan.Zero, new VirtualClock())
            .Wait("me", ["first", "second"], TimeSpan.FromMinutes(10), told.Add);

        answers.Values.ShouldAllBe(left => left.Count == 0);
        told.ShouldBe([
            "The name me does not resolve yet; waiting for up to 600 s (--join-timeout)",
            "The name me resolves to 192.0.2.1, which is not an address of this machine; waiting for up to 600 s "
            + "(--join-timeout)",
            "No seed node's name resolves yet (first, second); waiting for up to 600 s (--join-timeout)",
        ]);
    }

    [Fact]
    public void The_wait_for_a_name_ends_with_its_timeout()
    {
        var clock = new VirtualClock();
        int attempts = 0;
        IPAddress[] FailAfterAMinute(string name)
        {
            attempts++;
            attempts.ShouldBeLessThan(100);
            clock.Advance(TimeSpan.FromMinutes(1));
            return [];
        }

        new HostNameWait(FailAfterAMinute, TimeSpan.Zero, clock)
            .Wait("me", [], TimeSpan.FromMinutes(10), static _ => { });

        attempts.ShouldBe(10);
    }

    [Fact]
    public void Divisions_are_counted_on_when_another_coordinator_takes_over_even_at_the_same_address()
    {
        var changes = new RunProgressMerger();
        (int, int) Add(int divisions, string node, long incarnation)
        {
            ClusterProgress all = changes.Add(ClusterProgress.None with { Divisions = divisions }, node, incarnation);
            return (all.Divisions, all.Takeovers);
        }

        Add(0, "a", 1).ShouldBe((0, 0));
        Add(2, "b", 2).ShouldBe((2, 0));
        Add(0, "c", 3).ShouldBe((2, 1));
        Add(1, "c", 3).ShouldBe((3, 1));
        Add(1, "c", 4).ShouldBe((4, 2));
    }

    [Fact]
    [Trait("Category", "Long")]
    public async Task A_first_node_that_is_restarted_without_seed_nodes_gives_way_to_the_others()
    {
        await using ClusterNode first = Start(new());
        await using ClusterNode second = Start(new() { SeedNodes = [first.Seed] });
        await using ClusterNode third = Start(new() { SeedNodes = [first.Seed] });
        await Task.WhenAll(second.Up, third.Up).WaitAsync(WaitLimit);
        int port = MemberAddress.Parse(first.Seed).Port;
        first.Leave();
        await first.Ended.WaitAsync(WaitLimit);

        await using ClusterNode again = Start(new() { Port = port });
        await again.Ended.WaitAsync(WaitLimit);

        (first.IsAskedToLeave, first.Removal).ShouldBe((true, null));
        again.IsAskedToLeave.ShouldBeFalse();
        again.OtherCluster.ShouldBe([second.Seed, third.Seed], ignoreOrder: true);
    }

    [Fact]
    [Trait("Category", "Long")]
    public async Task A_first_seed_node_that_starts_in_a_partition_waits_for_its_end_and_joins_the_others()
    {
        using var toItself = new PortForwarder();
        using var partition = new PortForwarder();
        await using ClusterNode other = Start(new());
        await using ClusterNode first = Start(new()
        {
            SeedNodes = [toItself.Address, partition.Address],
            Configuration = ShortTimeout,
        });
        toItself.ForwardTo(first.Seed);

        // Seed nodes are overdue after ten seconds.
        await Should.ThrowAsync<TimeoutException>(first.Up.WaitAsync(TimeSpan.FromSeconds(15)));
        partition.ForwardTo(other.Seed);
        await first.Up.WaitAsync(WaitLimit);

        await using var client = ClusterClient.Start(new() { SeedNodes = [first.Seed] });
        (await client.StatusAsync().WaitAsync(WaitLimit)).Coordinator.ShouldBe(other.Seed);
    }

    [Fact]
    [Trait("Category", "Long")]
    public async Task A_first_seed_node_forms_the_cluster_alone_if_no_node_runs_at_the_others()
    {
        using var toItself = new PortForwarder();
        using var closed = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
        closed.Bind(new IPEndPoint(IPAddress.Loopback, 0));
        await using ClusterNode first = Start(new()
        {
            SeedNodes = [toItself.Address, $"{closed.LocalEndPoint}"],
            Configuration = ShortTimeout,
        });
        toItself.ForwardTo(first.Seed);

        await Should.NotThrowAsync(first.Up.WaitAsync(WaitLimit));
    }

    private static ClusterNode Start(ClusterSettings settings) =>
        ClusterNode.Start(settings, Shipped.Loader, Logger.None);

    private static string[] Each(string letters) => [.. letters.Select(char.ToString)];
}
