using Akka.Actor;
using Akka.TestKit;
using Akka.TestKit.Xunit2;
using Shouldly;
using TaskSwarm.Cluster.Jobs;
using TaskSwarm.Cluster.Members;
using TaskSwarm.Cluster.Messages;
using TaskSwarm.Experiments.Comparison;
using TaskSwarm.Scenarios.Format;
using TaskSwarm.Tests;
using Xunit;

namespace TaskSwarm.Cluster.Tests;

/// <summary>The queue of a cluster without a store; probes play its client, its coordinator and its nodes.</summary>
public sealed class JobQueueTests : TestKit
{
    private const string Job = "k7f2m9";

    private readonly AvailableNodes _nodes = new();
    private readonly TestProbe _client;
    private readonly TestProbe _coordinator;
    private readonly IActorRef _queue;

    public JobQueueTests()
        : base("akka.loglevel = OFF")
    {
        _client = CreateTestProbe();
        _coordinator = CreateTestProbe();
        _queue = Sys.ActorOf(Props.Create(() => new JobQueue(
            null, "akka.persistence.journal.inmem", _nodes, _coordinator, Shipped.Loader, 1,
            Serilog.Core.Logger.None)));
    }

    [Fact]
    public void A_job_waits_for_a_node_and_then_gets_one_trial_for_each_core()
    {
        Submit(Job, seeds: 5).State.ShouldBe("queued");

        Member node = Join("a", cores: 2);

        (node.Hear<MakeRun>().Run.Seed, node.Hear<MakeRun>().Run.Seed).ShouldBe(("1", "2"));
        NewsOf(Job).Running.ShouldBe(2);
    }

    [Fact]
    public void A_job_is_completed_by_its_last_result_and_a_repeated_result_counts_once()
    {
        Submit(Job, seeds: 2);
        Member node = Join("a", cores: 1);

        RunMade first = Made(node.Hear<MakeRun>());
        node.Say(first);
        node.Say(first);
        MakeRun second = node.Hear<MakeRun>();
        RowOf(Job).ShouldBe(new JobRow(Job, "compare", "tasks", "running", Trials: 2, Ended: 1));
        node.Say(Made(second));

        RowOf(Job).ShouldBe(new JobRow(Job, "compare", "tasks", "completed", Trials: 2, Ended: 2));
    }

    [Fact]
    public void A_failed_trial_fails_its_job_with_the_reason()
    {
        Submit(Job, seeds: 1);
        Member node = Join("a", cores: 1);

        MakeRun order = node.Hear<MakeRun>();
        node.Say(new RunMade(order.Number, new SingleRunAnswer(order.Trial.Failure("no memory").ToJson(), null)));

        (RowOf(Job).State, RowOf(Job).Detail).ShouldBe(("failed", "trial 0: no memory"));
    }

    [Fact]
    public void The_trial_of_a_lost_node_moves_to_another_and_its_late_result_is_ignored()
    {
        Submit(Job, seeds: 1);
        Member lost = Join("a", cores: 1);
        MakeRun first = lost.Hear<MakeRun>();

        _nodes.Remove(lost.Address);
        Member other = Join("b", cores: 1);

        other.Hear<MakeRun>().Run.Seed.ShouldBe("1");
        lost.Say(Made(first));
        RowOf(Job).Ended.ShouldBe(0);
        NewsOf(Job).Notes.ShouldHaveSingleItem().ShouldContain("was lost");
    }

    [Fact]
    public void Two_jobs_share_the_cores()
    {
        Submit(Job, seeds: 9);
        Submit("second", seeds: 9);

        Join("a", cores: 4).Hear<MakeRun>();

        (NewsOf(Job).Running, NewsOf("second").Running).ShouldBe((2, 2));
    }

    [Fact]
    public void A_job_fails_if_every_node_objects()
    {
        Submit(Job, seeds: 1);
        Member node = Join("a", cores: 1);

        node.Say(new RunMade(node.Hear<MakeRun>().Number, new SingleRunAnswer(null, "it is too old")));

        RowOf(Job).Detail.ShouldStartWith("No node can make the runs: it is too old.");
    }

    [Fact]
    public void A_cancelled_job_loses_its_trials_and_stays_cancelled_when_it_is_submitted_again()
    {
        Submit(Job, seeds: 1);
        Member node = Join("a", cores: 1);
        node.Hear<MakeRun>();

        _client.Say(_queue, new CancelJob(Job));
        _client.Hear<JobNews>();

        _coordinator.Hear<StopRun>().RunId.ShouldBe(Job);
        node.Hear<KeepRuns>().Numbers.ShouldBeEmpty();
        Submit(Job, seeds: 1).State.ShouldBe("cancelled");
    }

    private static RunMade Made(MakeRun order) =>
        new(order.Number, new SingleRunAnswer(order.Make(Shipped.Loader, default), null));

    private JobRow Submit(string job, int seeds)
    {
        var plan = new ComparisonPlan(
            "tasks.yaml", "tasks", "workflow", "strategy", [new ComparisonColumn("own", ScenarioOverrides.None)],
            [.. Enumerable.Range(1, seeds).Select(seed => (ulong)seed)], [])
        {
            Text = File.ReadAllText(WorkingCopy.PathOf("scenarios", "workflow", "three-tasks.yaml")),
        };
        var first = new JobChange(new JobRow(job, "compare", "tasks", Trials: seeds), [], new JobOrder(plan, null));
        _client.Say(_queue, new SubmitJob(first.ToBytes()));
        return _client.Hear<JobNews>().Rows[0];
    }

    private JobNews NewsOf(string job)
    {
        _client.Say(_queue, new AskJobs(job));
        return _client.Hear<JobNews>();
    }

    private JobRow RowOf(string job) => NewsOf(job).Rows[0];

    /// <summary>The queue writes to <c>ADDRESS/user/node</c>, so the address of a node is a path in this system.
    /// </summary>
    private Member Join(string name, int cores)
    {
        TestProbe probe = CreateTestProbe();
        IActorRef top = Sys.ActorOf(Props.Create(() => new Relay("user/node", probe)), name);
        var node = new Member(top.Path.ToString(), probe, _queue);
        _nodes.Add(node.Address, new HashSet<string>());
        node.Hear<KeepRuns>();
        node.Say(new RunsKept(node.Address, cores, []));
        return node;
    }

    private sealed record Member(string Address, TestProbe Probe, IActorRef Queue)
    {
        public void Say(ClusterMessage message) => Probe.Say(Queue, message);

        public T Hear<T>()
            where T : ClusterMessage => Probe.Hear<T>();
    }

    /// <summary>Has descendants along a path, the last of which forwards to a probe.</summary>
    private sealed class Relay : ReceiveActor
    {
        public Relay(string path, IActorRef probe)
        {
            if (path != "")
            {
                string[] parts = path.Split('/', 2);
                string rest = parts.Length > 1 ? parts[1] : "";
                Context.ActorOf(Props.Create(() => new Relay(rest, probe)), parts[0]);
            }

            ReceiveAny(probe.Forward);
        }
    }
}
