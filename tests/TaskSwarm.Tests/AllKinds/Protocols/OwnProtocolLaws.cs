using Shouldly;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Allocation;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Peers;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Regret;
using TaskSwarm.Reports.Explain;
using TaskSwarm.Scenarios.Format;
using Xunit;

namespace TaskSwarm.Tests.AllKinds.Protocols;

/// <summary>Whatever a protocol does through its interface, the run stays correct.</summary>
public sealed class OwnProtocolLaws
{
    public static TheoryData<string> Families =>
        ["searches", "visits", "fleets", "crews", "workflows", "factories"];

    [Theory]
    [Trait("Category", "Long")]
    [MemberData(nameof(Families))]
    public void Peers_that_take_tasks_without_a_word_do_them_all(string family) => ShouldDoAll<Hasty>(family);

    [Theory]
    [Trait("Category", "Long")]
    [MemberData(nameof(Families))]
    public void Peers_that_take_drop_and_reorder_tasks_at_random_do_them_all(string family) =>
        ShouldDoAll<Fickle>(family);

    /// <summary>No task changes between the end of the first visit and the drone's start of the second.</summary>
    [Fact]
    [Trait("Category", "Long")]
    public void A_protocol_that_only_reacts_to_tasks_goes_on_with_a_second_visit()
    {
        const string Mission = """
            taskswarm: 1
            kind: formation-flight
            name: twice
            duration: 5min
            allocation: { initiator: peers, strategy: own, heartbeat: 5s }
            drones: { start: { pads: [[0, 0, 0], [0, 6, 0]] } }
            control: { tick: 100ms }
            mission:
              legs: [{ visit: [{ at: [30, 0, 20] }] }, { visit: [{ at: [30, 30, 20] }] }]
            """;

        RunResult run = SequentialHost.Run(
            LoaderWith<Hasty>().LoadText("twice.yaml", Mission, ScenarioOverrides.None).Simulation!);

        run.Ledger.Tasks.Select(task => task.State).ShouldBe([TaskState.Done, TaskState.Done]);
    }

    [Fact]
    public void A_field_that_cannot_be_stored_is_named_with_a_remedy()
    {
        PeerStrategies.FlawOf(StrategyOf<KeepsPeer>())
            .ShouldBe("KeepsPeer.Kept keeps a Peer, which is valid for one call");
        PeerStrategies.FlawOf(StrategyOf<KeepsRandom>())!
            .ShouldMatch("^KeepsRandom.Kept has .* use peer.Random for random numbers$");
    }

    [Theory]
    [InlineData("cbaa")]
    [InlineData("pi")]
    [InlineData("greedy")]
    public void A_program_may_use_the_name_of_a_shipped_protocol_or_of_another_kind_s_strategy(string name) =>
        TaskSwarmApp.Create([]).AddProtocol<Hasty>(name).Catalog.Strategies.All.Single(known => known.Name == name)
            .Description.ShouldBe("peers follow Hasty");

    [Fact]
    public void Of_peers_that_take_a_task_at_once_the_lowest_bidder_is_told_as_its_holder()
    {
        var life = new TaskLife(new TaskId(0), scenario: null);
        foreach ((int peer, int cost) in ((int[])[7, 5, 9]).Index())
        {
            var award = new TaskAwarded(life.Id, 1, new AgentId(peer), cost);
            life.OnStep(new EventRecord(default, award.Winner, 0, award), award);
        }

        life.LastAward!.Cost.ShouldBe(5);
    }

    private static Strategy StrategyOf<T>()
        where T : PeerProtocol, new() => PeerStrategies.Of<T>("own", "of a test");

    private static ScenarioLoader LoaderWith<T>()
        where T : PeerProtocol, new() =>
        new(Shipped.Kinds, new StrategyCatalog([.. Shipped.Strategies.All, StrategyOf<T>()]));

    /// <summary>Scenarios with teams are refused.</summary>
    private static void ShouldDoAll<T>(string family)
        where T : PeerProtocol, new()
    {
        ScenarioLoader loader = LoaderWith<T>();
        var overrides = new ScenarioOverrides { Set = ["allocation={ strategy: own, heartbeat: 5s }"] };
        Simulation[] simulations =
        [
            .. LawSeeds.From(1, TestExtent.Of(6, 40)).Select(seed => new StormScenarios(family, seed).Draw())
                .Select(text => loader.LoadText("own.yaml", text, overrides).Simulation).OfType<Simulation>(),
        ];

        simulations.ShouldNotBeEmpty();
        foreach (RunResult run in simulations.Select(simulation => SequentialHost.Run(simulation)))
        {
            string seed = $"seed {run.Simulation.Seed}";
            run.Failure.ShouldBeNull(seed);
            run.Violations.ShouldBeEmpty(seed);
            run.Audit!.Findings.ShouldBeEmpty(seed);
            run.Ledger.Tasks.Where(task => task.State != TaskState.Done)
                .Select(task => $"{task.Name}: {task.State} {task.Reason}").ShouldBeEmpty(seed);
        }
    }

    private class Hasty : PeerProtocol
    {
        public override void OnTasks(Peer peer)
        {
            if (peer.IsIdle)
            {
                peer.Follow([.. peer.Open.Where(task => peer.BidFor(task, []) is not null).Take(1)]);
            }
        }
    }

    private sealed class Fickle : Hasty
    {
        private int _changes = 20;

        public override void OnHeartbeat(Peer peer)
        {
            if (_changes-- > 0)
            {
                TaskId[] all = [.. peer.Path.Concat(peer.Open).OrderBy(_ => peer.Random.NextDouble())];
                peer.Follow([.. all.Where(_ => peer.Random.NextDouble() < 0.7)]);
            }
        }
    }

    private sealed class KeepsPeer : PeerProtocol
    {
        public Peer? Kept { get; set; }
    }

    private sealed class KeepsRandom : PeerProtocol
    {
        public Random Kept { get; } = new(1);
    }
}
