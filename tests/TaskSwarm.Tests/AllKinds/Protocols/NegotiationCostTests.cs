using Shouldly;
using TaskSwarm.Actors;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Tests.Kernel.Runs;
using Xunit;

namespace TaskSwarm.Tests.AllKinds.Protocols;

/// <summary>The messages, bytes and time of negotiation, which the kernel measures for every kind.</summary>
public sealed class NegotiationCostTests
{
    private const int CallBytes = 256;
    private const int AnswerBytes = 96;
    private const double LatencySeconds = 0.05;

    /// <summary>Each kind with a strategy that negotiates, cut short and without faults.</summary>
    public static TheoryData<string, string> ShortRuns => new()
    {
        { "assignment/bundles", "" },
        { "assignment/bundles", "allocation.initiator=peers" },
        { "content-delivery/edge-caches", "duration=20s" },
        { "foraging/two-players", "duration=5s" },
        { "formation-flight/v-formation", "duration=3s" },
        { "logistics/city-couriers", "duration=15min allocation.rule=plain" },
        { "manufacturing/ft06", "allocation.effort=0.01" },
        { "model-collaboration/shards", "duration=1s collaboration.epochs=1" },
        { "serving/burst-and-failure", "duration=5s" },
        { "traffic/crossing", "duration=2min" },
        { "workflow/three-tasks", "" },
    };

    /// <summary>The first peer calls the two others, hears their bids, and rejects both, since it is nearest.</summary>
    [Fact]
    public void A_call_among_peers_costs_three_messages_for_each_other_peer_and_a_round_trip()
    {
        (double messages, double bytes, double seconds) = CostOf(SequentialHost.Run(ThreeRobots("initiator: peers")));

        messages.ShouldBe(2 * 3);
        bytes.ShouldBe(2 * (CallBytes + AnswerBytes + AnswerBytes));
        seconds.ShouldBe(2 * LatencySeconds, 1e-9);
    }

    /// <summary>The nearest peer hears in the second round that it leads, and takes the task when two rounds have
    /// brought no better bid. It withdraws its bid in the fourth.</summary>
    [Fact]
    public void Rounds_among_peers_cost_their_broadcasts_and_their_length()
    {
        Simulation peers = ThreeRobots("initiator: peers, strategy: sequential-auction");

        (double messages, _, double seconds) = CostOf(SequentialHost.Run(peers));

        messages.ShouldBe(4 * 3 * 2);
        seconds.ShouldBe(4 * LatencySeconds, 1e-4);
    }

    [Fact]
    public void A_central_rule_costs_its_award_and_no_time()
    {
        (double messages, _, double seconds) = CostOf(SequentialHost.Run(ThreeRobots("strategy: fifo")));

        (messages, seconds).ShouldBe((1, 0));
    }

    [Fact]
    public void A_run_without_negotiation_reports_zeros() =>
        CostOf(Run("traffic/crossing", "duration=2min allocation.strategy=fixed-time")).ShouldBe((0, 0, 0));

    [Theory]
    [InlineData("strategy: contract-net")]
    [InlineData("initiator: peers")]
    [InlineData("initiator: peers, strategy: cbba")]
    public void The_cost_is_the_same_after_a_resume_and_on_several_threads(string allocation)
    {
        Simulation simulation = ThreeRobots(allocation);
        var threads = new ActorHostOptions { Workers = 2 };

        (double, double, double) whole = CostOf(SequentialHost.Run(simulation));

        CostOf(Snapshots.Run(simulation, every: 3, 1, 3)).ShouldBe(whole);
        CostOf(ActorHost.Run(new RunCore(simulation, 3), threads)).ShouldBe(whole);
    }

    [SkippableTheory]
    [MemberData(nameof(ShortRuns))]
    public void Every_kind_reports_a_part_of_its_traffic_whatever_the_heartbeat(string scenario, string set)
    {
        RunResult run = Run(scenario, $"{set} allocation.heartbeat=400ms");
        RunResult slower = Run(scenario, $"{set} allocation.heartbeat=900ms");

        (double messages, double bytes, double seconds) = CostOf(run);
        messages.ShouldBeInRange(1, run.Metrics.Values["network.messages"]);
        bytes.ShouldBeInRange(1, run.Metrics.Values["network.bytes"]);
        seconds.ShouldBeInRange(0, run.SimulatedTime.Seconds);
        CostOf(slower).ShouldBe(CostOf(run));
    }

    private static (double Messages, double Bytes, double Seconds) CostOf(RunResult run) => (
        run.Metrics.Values["negotiation.messages"], run.Metrics.Values["negotiation.bytes"],
        run.Metrics.Values["negotiation.seconds"]);

    /// <summary>On a network without jitter, loss or queues, where a heartbeat cannot affect another message.</summary>
    private static RunResult Run(string scenario, string set) => SequentialHost.Run(ShippedRuns.Load(
        $"scenarios/{scenario}.yaml",
        ["faults=[]", "network={ latency: 10ms }", .. set.Split(' ', StringSplitOptions.RemoveEmptyEntries)]));

    private static Simulation ThreeRobots(string allocation) => TextRuns.Load($$"""
        taskswarm: 1
        kind: assignment
        name: three
        duration: 1min
        network: { latency: 50ms }
        allocation: { {{allocation}} }
        agents:
          - { name: near, at: [0m, 0m], speed: 10m/s }
          - { name: middle, at: [50m, 0m], speed: 10m/s }
          - { name: far, at: [100m, 0m], speed: 10m/s }
        tasks: [{ name: valve, at: [10m, 0m], duration: 1s }]
        """);
}
