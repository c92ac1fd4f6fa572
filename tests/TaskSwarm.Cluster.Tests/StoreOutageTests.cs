using System.Buffers;
using System.Net;
using System.Net.Sockets;
using Serilog.Core;
using Shouldly;
using TaskSwarm.Cluster.Members;
using TaskSwarm.Cluster.Messages;
using TaskSwarm.Cluster.Runs;
using TaskSwarm.Store;
using Xunit;

namespace TaskSwarm.Cluster.Tests;

/// <summary>What a node does without its store.</summary>
public sealed class StoreOutageTests : IDisposable
{
    /// <summary>Takes connections, and never answers.</summary>
    private readonly Socket _server = new(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);

    public StoreOutageTests()
    {
        _server.Bind(new IPEndPoint(IPAddress.Loopback, 0));
        _server.Listen();
    }

    private RunOrder Order => new(
        "run", "a.yaml", "{}", new Dictionary<string, string>(),
        $"postgresql://me@{_server.LocalEndPoint}/runs?connect_timeout=1", 0, 1, 1, 1, "", "", false, HasBegun: true);

    public void Dispose() => _server.Dispose();

    /// <summary>Each character is a second, with + if the store can be reached in it.</summary>
    [Theory]
    [InlineData("++++++++++", "----------", true)]
    [InlineData("----------", "----------", false)]
    [InlineData("++++++++++", "++++++++++", false)]
    [InlineData("----++++++", "------++++", false)]
    [InlineData("+---------", "----------", false)]
    [InlineData("-----+++++", "----------", true)]
    public void A_node_steps_down_only_if_others_keep_reaching_the_store_without_it(
        string others, string own, bool stepsDown)
    {
        int second = 0;
        var outage = new LocalStoreOutageCheck("db", _ => Task.FromResult(own[second] == '+'));

        for (; second < own.Length && !outage.IsLocal; second++)
        {
            if (others[second] == '+')
            {
                outage.NoteReachedByPeer();
            }

            outage.Tick();
        }

        outage.IsLocal.ShouldBe(stepsDown);
    }

    [Fact]
    [Trait("Category", "Long")]
    public void A_node_whose_store_is_silent_leaves_its_part_of_a_snapshot_to_the_coordinator()
    {
        using var store = new SnapshotPartWriter(Order, NodeCredentials.None, default);

        store.Add(new ReadOnlySequence<byte>(new byte[100_000])).ShouldBeNull();
    }

    [Fact]
    [Trait("Category", "Long")]
    public async Task A_run_that_has_begun_waits_for_its_store_until_it_is_stopped()
    {
        var access = new StoreAccess(Order, NodeCredentials.None, Logger.None);
        using var stop = new CancellationTokenSource(TimeSpan.FromMinutes(1));
        Task running = access.UseAsync(Task.FromResult, stop.Token);

        // One opening makes five attempts, each with at most two connections.
        for (int connection = 0; connection < 11; connection++)
        {
            (await _server.AcceptAsync(stop.Token)).Dispose();
        }

        access.IsAwaited.ShouldBeTrue();
        await stop.CancelAsync();
        await Should.ThrowAsync<StoreUnavailableException>(running);
        access.IsAwaited.ShouldBeFalse();
    }
}
