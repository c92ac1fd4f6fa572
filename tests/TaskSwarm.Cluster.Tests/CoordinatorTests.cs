using Akka.Actor;
using Akka.Cluster;
using Akka.TestKit;
using Akka.TestKit.Xunit2;
using Shouldly;
using TaskSwarm.Cluster.Members;
using TaskSwarm.Cluster.Messages;
using TaskSwarm.Cluster.Runs;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Scenarios.Format;
using TaskSwarm.Tests;
using Xunit;

namespace TaskSwarm.Cluster.Tests;

/// <summary>The coordinator in a cluster of one member. No node is available, so its runs wait until they are stopped.
/// </summary>
public sealed class CoordinatorTests : TestKit
{
    private static readonly Simulation Tasks = Shipped.Loader.LoadText(
        "tasks.yaml", File.ReadAllText(WorkingCopy.PathOf("scenarios", "workflow", "three-tasks.yaml")),
        ScenarioOverrides.None).Simulation!;

    private readonly AvailableNodes _nodes = new();
    private readonly TestProbe _client;
    private int _drivers;

    public CoordinatorTests()
        : base($$"""
            akka {
              loglevel = OFF
              actor.provider = cluster
              remote.dot-netty.tcp { hostname = 127.0.0.1, port = 0 }
              cluster.app-version = "{{ProgramVersion.Own.Announcement}}"
              cluster { periodic-tasks-initial-delay = 0s, leader-actions-interval = 20ms, gossip-interval = 20ms }
            }
            """)
    {
        var cluster = Akka.Cluster.Cluster.Get(Sys);
        cluster.Join(cluster.SelfAddress);
        Await(() => cluster.State.Members.Any(member => member.Status == MemberStatus.Up));
        _client = CreateTestProbe();
    }

    [Fact]
    [Trait("Category", "Long")]
    public void An_idle_coordinator_has_no_run_and_knows_none()
    {
        IActorRef coordinator = Start();

        Ask<RunStatus>(coordinator, new AskStatus()).RunId.ShouldBeNull();
        Ask<RunUnknown>(coordinator, new AskRun("first")).RunId.ShouldBe("first");
    }

    [Fact]
    public void A_repeated_order_starts_one_run_and_another_run_waits_for_it()
    {
        IActorRef coordinator = Start();

        Ask<RunStatus>(coordinator, Order("first")).Progress.WaitsFor.ShouldBe("nodes (0 of 2 so far)");
        Ask<RunStatus>(coordinator, Order("first")).RunId.ShouldBe("first");
        Ask<RunStatus>(coordinator, Order("second")).Progress.WaitsFor.ShouldBe("run first");

        _drivers.ShouldBe(1);
    }

    [Fact]
    public void A_stopped_run_keeps_its_end_until_a_new_request_resumes_it()
    {
        IActorRef coordinator = Start();
        Ask<RunStatus>(coordinator, Order("first"));

        _client.Say(coordinator, new StopRun("first"));
        Await(() => Ask<RunStatus>(coordinator, new AskStatus()).RunId is null);

        Ask<RunFailed>(coordinator, Order("first")).Kind.ShouldBe(RunFailureKind.Stopped);
        Ask<RunStatus>(coordinator, Order("first", request: 2)).RunId.ShouldBe("first");
        _drivers.ShouldBe(2);
    }

    [Fact]
    public void A_client_of_another_version_is_refused_with_both_versions()
    {
        IActorRef coordinator = Start(new ProgramVersion("9.9.9", "cafe"));

        RunFailed refusal = Ask<RunFailed>(coordinator, Order("first"));

        refusal.Reason.ShouldStartWith("The cluster runs version 9.9.9 (source cafe), and this is version 0.2.0");
        _drivers.ShouldBe(0);
    }

    [Fact]
    public void A_node_that_departs_gets_no_more_regions()
    {
        IActorRef coordinator = Start();
        _nodes.Add("a", new HashSet<string>());
        _nodes.Add("b", new HashSet<string>());

        _client.Say(coordinator, new Depart("a"));
        Ask<RunStatus>(coordinator, new AskStatus());

        _nodes.With(null).ShouldBe(["b"]);
    }

    private static EnsureRun Order(string run, long request = 1) => new(
        new RunOrder(run, "tasks.yaml", "{}", new Dictionary<string, string>(), null, 0, 2, 1, 2, "0.2.0", "", false)
        {
            Request = request,
        });

    private IActorRef Start(ProgramVersion? version = null)
    {
        Func<RunOrder, RunFailoverLoop> drive = order =>
        {
            _drivers++;
            return new RunFailoverLoop(
                order, _nodes, _ => Tasks, Shipped.Loader, NodeCredentials.None, Serilog.Core.Logger.None,
                _ => throw new InvalidOperationException("There is no node to divide the run among."));
        };
        var placement = new RegionPlacement(_nodes, "a");
        version ??= ProgramVersion.Own;
        return Sys.ActorOf(Props.Create(() => new CoordinatorActor(drive, _nodes, placement, version)));
    }

    private void Await(Func<bool> condition) =>
        AwaitCondition(condition, TimeSpan.FromMinutes(1), interval: TimeSpan.FromMilliseconds(20));

    private T Ask<T>(IActorRef coordinator, ClusterMessage message)
        where T : ClusterMessage
    {
        _client.Say(coordinator, message);
        return _client.Hear<T>();
    }
}
