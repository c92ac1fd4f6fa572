using Akka.Actor;
using Akka.TestKit;
using Akka.TestKit.Xunit2;
using Shouldly;
using TaskSwarm.Cluster.Jobs;
using TaskSwarm.Cluster.Members;
using TaskSwarm.Cluster.Messages;
using TaskSwarm.Experiments.Comparison;
using TaskSwarm.Scenarios.Format;
using TaskSwarm.Store;
using Xunit;

namespace TaskSwarm.Cluster.Tests;

/// <summary>The queue of a cluster without a store; probes play its client, its coordinator and its nodes, and the
/// test fires its timer.</summary>
public sealed class JobQueueTests : TestKit
{
    private const string Job = "k7f2m9";

    private readonly AvailableNodes _nodes = new();
    private readonly QueueHealth _health = new(TimeProvider.System);
    private readonly TestProbe _client;
    private readonly TestProbe _coordinator;
    private readonly IActorRef _queue;
    private readonly ManualTimer _tick;

    public JobQueueTests()
        : base($"akka.loglevel = OFF\n{ManualScheduler.Setting}")
    {
        _client = CreateTestProbe();
        _coordinator = CreateTestProbe();
        _queue = Sys.ActorOf(Props.Create(() => new JobQueue(
            null, _health, _nodes, _coordinator, Shipped.Loader, 1,
            Serilog.Core.Logger.None)));
        _tick = ManualScheduler.NextTimer(Sys, _queue, seconds: 1);
    }

    [Fact]
    public void A_job_waits_for_a_node_and_then_gets_one_trial_for_each_core()
    {
        Submit(Job, seeds: 5).State.ShouldBe("queued");

        Member node = Join("a", cores: 2);

        (node.Hear<MakeTrial>().Trial.Seed, node.Hear<MakeTrial>().Trial.Seed).ShouldBe((1UL, 2UL));
        NewsOf(Job).UnderWay.Count.ShouldBe(2);
    }

    [Fact]
    public void A_job_is_completed_by_its_last_result_and_a_repeated_result_counts_once()
    {
        Submit(Job, seeds: 2);
        Member node = Join("a", cores: 1);

        TrialEnded first = Made(node.Hear<MakeTrial>());
        node.Say(first);
        node.Say(first);
        MakeTrial second = node.Hear<MakeTrial>();
        RowOf(Job).ShouldBe(new JobRow(Job, "compare", "tasks", "running", Trials: 2, Ended: 1));
        node.Say(Made(second));

        RowOf(Job).ShouldBe(new JobRow(Job, "compare", "tasks", "completed", Trials: 2, Ended: 2));
    }

    [Fact]
    public void A_failed_trial_fails_its_job_with_the_reason()
    {
        Submit(Job, seeds: 1);
        Member node = Join("a", cores: 1);

        MakeTrial order = node.Hear<MakeTrial>();
        node.Say(new TrialEnded(order.Number, order.Trial.Failure("no memory").ToJson()));

        (RowOf(Job).State, RowOf(Job).Detail).ShouldBe(("failed", "trial 0: no memory"));
    }

    [Fact]
    public void The_trial_of_a_lost_node_moves_to_another_and_its_late_result_is_ignored()
    {
        Submit(Job, seeds: 1);
        Member lost = Join("a", cores: 1);
        MakeTrial first = lost.Hear<MakeTrial>();

        _nodes.Remove(lost.Address);
        Member other = Join("b", cores: 1);

        other.Hear<MakeTrial>().Trial.Overrides.Seed.ShouldBe("1");
        lost.Say(Made(first));
        RowOf(Job).Ended.ShouldBe(0);
        NewsOf(Job).Notes.ShouldHaveSingleItem().ShouldContain("was lost");
    }

    [Fact]
    public void Two_jobs_share_the_cores()
    {
        Submit(Job, seeds: 9);
        Submit("second", seeds: 9);

        Join("a", cores: 4).Hear<MakeTrial>();

        (NewsOf(Job).UnderWay.Count, NewsOf("second").UnderWay.Count).ShouldBe((2, 2));
    }

    [Fact]
    public void A_job_fails_if_every_node_objects()
    {
        Submit(Job, seeds: 1);
        Member node = Join("a", cores: 1);

        node.Say(new TrialEnded(node.Hear<MakeTrial>().Number, null, Objection: "it is too old"));

        RowOf(Job).Detail.ShouldStartWith("No node can execute the runs: it is too old.");
    }

    [Fact]
    public void A_cancelled_job_loses_its_trials_and_stays_cancelled_when_it_is_submitted_again()
    {
        Submit(Job, seeds: 1);
        Member node = Join("a", cores: 1);
        node.Hear<MakeTrial>();

        _client.Say(_queue, new CancelJob(Job));
        _client.Hear<JobNews>();

        _coordinator.Hear<StopRun>().RunId.ShouldBe(Job);
        KeepTrials keep = Remind(node);
        keep.Jobs.ShouldBeEmpty();
        keep.Numbers.ShouldBeEmpty();
        Submit(Job, seeds: 1).State.ShouldBe("cancelled");
    }

    [Fact]
    public void A_new_queue_goes_on_with_the_trials_that_a_node_holds()
    {
        Submit(Job, seeds: 2);

        Member node = Join("a", cores: 1, new HeldTrial(77, Job, Trial: 1, Seconds: 30));

        Remind(node).Numbers.ShouldBe([77]);
        TrialUnderWay adopted = NewsOf(Job).UnderWay.ShouldHaveSingleItem();
        (adopted.Seed, adopted.Seconds >= 30).ShouldBe((2UL, true));
    }

    [Fact]
    public void A_core_has_its_next_trial_waiting_only_if_trials_are_short()
    {
        Submit(Job, seeds: 9);
        Member node = Join("a", cores: 1);

        node.Say(Made(node.Hear<MakeTrial>(), seconds: 0.1));
        MakeTrial[] both = [node.Hear<MakeTrial>(), node.Hear<MakeTrial>()];
        node.Say(Made(both[0], seconds: 60));
        node.Say(Made(both[1], seconds: 60));

        MakeTrial last = node.Hear<MakeTrial>();
        Remind(node).Numbers.ShouldBe([last.Number]);
    }

    [Fact]
    public void The_time_left_is_that_of_the_remaining_trials_on_the_cores_at_work()
    {
        Submit(Job, seeds: 7);
        Member node = Join("a", cores: 2);

        node.Say(Made(node.Hear<MakeTrial>(), seconds: 1000));

        // Six trials of 1,000 s on two cores, less the moment for which two have run.
        NewsOf(Job).Rows[0].SecondsLeft!.Value.ShouldBeInRange(2900, 3000);
    }

    [Fact]
    public void Retry_repeats_only_the_trials_without_a_result_and_a_repeated_request_has_no_effect()
    {
        Submit(Job, seeds: 2);
        Member node = Join("a", cores: 1);
        node.Say(Made(node.Hear<MakeTrial>()));
        node.Say(new TrialEnded(node.Hear<MakeTrial>().Number, null, new("took too long", IsOverdue: true)));
        RowOf(Job).Detail.ShouldStartWith("trial 1: took too long on ");

        _client.Say(_queue, new RetryJob(Job, Retries: 0, TrialSeconds: 90));
        _client.Hear<JobNews>();
        MakeTrial again = node.Hear<MakeTrial>();
        node.Say(Made(again));
        _client.Say(_queue, new RetryJob(Job, Retries: 0, TrialSeconds: 90));

        (again.Trial.Number, again.LimitSeconds).ShouldBe((1, 90));
        JobRow row = _client.Hear<JobNews>().Rows[0];
        (row.State, row.Ended, row.Failed, row.Retries).ShouldBe(("completed", 2, 0, 1));
    }

    [Fact]
    public void No_time_left_is_given_when_the_last_trial_has_outlasted_the_others()
    {
        Submit(Job, seeds: 2);
        Member node = Join("a", cores: 2, new HeldTrial(77, Job, Trial: 1, Seconds: 11));

        node.Say(Made(node.Hear<MakeTrial>(), seconds: 10));

        NewsOf(Job).Rows[0].ShouldBe(new JobRow(Job, "compare", "tasks", "running", Trials: 2, Ended: 1));
    }

    [Fact]
    public void The_trial_of_a_frozen_worker_is_made_again_and_the_job_says_so()
    {
        Submit(Job, seeds: 1);
        Member node = Join("a", cores: 1);

        node.Say(new TrialEnded(node.Hear<MakeTrial>().Number, null, TrialTrouble.Frozen));
        node.Say(Made(node.Hear<MakeTrial>()));

        RowOf(Job).State.ShouldBe("completed");
        NewsOf(Job).Notes.ShouldHaveSingleItem().ShouldEndWith("froze in trial 0, and is replaced.");
    }

    [Fact]
    [Trait("Category", "Long")]
    public void A_node_that_starts_no_worker_is_left_out_until_it_recovers_and_costs_no_attempt()
    {
        Submit(Job, seeds: 2);
        Member sick = Join("a", cores: 1);
        Join("b", cores: 1).Hear<MakeTrial>();

        sick.Say(Unstarted(sick.Hear<MakeTrial>()));
        NewsOf(Job).UnderWay.ShouldHaveSingleItem().Node.ShouldEndWith("b");
        NewsOf(Job).Notes.ShouldHaveSingleItem().ShouldEndWith("a is left out: its workers hang.");
        sick.Say(new TrialsKept(sick.Address, 'a', 1, 1 << 30, [Job], [], []));

        NewsOf(Job).UnderWay.Select(trial => trial.Attempt).ShouldBe([1, 1]);
    }

    [Fact]
    public void A_job_fails_at_the_second_failed_start_of_its_only_node_and_not_at_the_first()
    {
        Submit(Job, seeds: 1);
        Member node = Join("a", cores: 1);

        node.Say(Unstarted(node.Hear<MakeTrial>()));
        RowOf(Job).State.ShouldBe("running");
        node.Say(Unstarted(node.Hear<MakeTrial>()));

        (RowOf(Job).State, RowOf(Job).Failed).ShouldBe(("failed", 0));
        RowOf(Job).Detail.ShouldMatch("^No node can start workers.*: its workers hang.$");
    }

    [Fact]
    public void A_job_fails_when_it_has_lost_the_last_node_that_starts_workers()
    {
        Submit(Job, seeds: 1);
        Member sick = Join("a", cores: 1);
        sick.Say(Unstarted(sick.Hear<MakeTrial>()));
        MakeTrial lastResort = sick.Hear<MakeTrial>();
        Member sound = Join("b", cores: 1);
        sick.Say(Unstarted(lastResort));
        sound.Hear<MakeTrial>();

        _nodes.Remove(sound.Address);
        Remind(sick);
        NewsOf(Job).UnderWay.ShouldBeEmpty();
        sick.Say(new TrialsKept(sick.Address, 'a', 1, 1 << 30, [Job], [], []) { Fault = "its workers hang" });
        sick.Say(Unstarted(sick.Hear<MakeTrial>()));

        RowOf(Job).Detail.ShouldStartWith("No node can start workers.");
    }

    [Theory]
    [InlineData("0.2.0 (source 0badc0de), workflow 1", "older than the cluster: version 0.2.0 (source 0badc0de) ")]
    [InlineData("99.0.0 (source 0badc0de), workflow 1", "newer than the cluster")]
    public void A_job_of_another_version_says_so_and_how_to_keep_its_results(string version, string relation)
    {
        Submit(Job, seeds: 1, version);
        Member node = Join("a", cores: 1);

        node.Say(new TrialEnded(node.Hear<MakeTrial>().Number, null, Objection: "it runs another version"));

        RowOf(Job).Detail.ShouldStartWith($"The job is {relation}");
        RowOf(Job).Detail.ShouldContain("'jobs attach k7f2m9 --results FILE'");
    }

    [Fact]
    public void Only_a_job_that_has_ended_is_deleted_and_a_dry_run_deletes_none()
    {
        Submit(Job, seeds: 1);
        Submit("second", seeds: 1);
        _client.Say(_queue, new CancelJob(Job));
        _client.Hear<JobNews>();

        foreach (bool isDryRun in (bool[])[true, false])
        {
            _client.Say(_queue, new DeleteJobs([Job, "second", "unknown"], isDryRun));
            JobNews news = _client.Hear<JobNews>();

            news.Rows.ShouldHaveSingleItem().Job.ShouldBe(Job);
            news.Deletion!.Refusals.Keys.ShouldBe(["second"]);
            NewsOf(Job).Rows.Count.ShouldBe(isDryRun ? 1 : 0);
        }
    }

    [Fact]
    public void The_figures_count_the_open_jobs_and_their_trials()
    {
        Submit(Job, seeds: 5);
        Submit("second", seeds: 3);
        Member node = Join("a", cores: 1);
        node.Hear<MakeTrial>();

        Remind(node);
        NewsOf(Job);

        _health.Figures.ShouldBe(new QueueFigures(Queued: 1, Running: 1, QueuedTrials: 7, RunningTrials: 1));
    }

    private static TrialEnded Unstarted(MakeTrial order) =>
        new(order.Number, null, Objection: "its workers hang") { IsNodeSick = true };

    private static TrialEnded Made(MakeTrial order, double seconds = 10) =>
        new(order.Number, (order.Trial.Failure("") with { Outcome = RunState.Completed, Digest = "cafe" }).ToJson())
        {
            Seconds = seconds,
        };

    private JobRow Submit(string job, int seeds, string version = "")
    {
        var plan = new ComparisonPlan(
            "tasks.yaml", "tasks", "workflow", "strategy", [new ComparisonColumn("own", ScenarioOverrides.None)],
            [.. Enumerable.Range(1, seeds).Select(seed => (ulong)seed)], []);
        var first = new JobChange(
            new JobRow(job, "compare", "tasks", Trials: seeds), [], new JobOrder(plan, null, version));
        _client.Say(_queue, new SubmitJob(first.ToBytes()));
        return _client.Hear<JobNews>().Rows[0];
    }

    private JobNews NewsOf(string job)
    {
        _client.Say(_queue, new AskJobs(job));
        return _client.Hear<JobNews>();
    }

    private JobRow RowOf(string job) => NewsOf(job).Rows[0] with { SecondsLeft = null, EndTime = null };

    private KeepTrials Remind(Member node)
    {
        _tick.Fire();
        return node.Hear<KeepTrials>();
    }

    /// <summary>The queue writes to <c>ADDRESS/user/node</c>, so the address of a node is a path in this system.
    /// </summary>
    private Member Join(string name, int cores, params HeldTrial[] held)
    {
        TestProbe probe = CreateTestProbe();
        IActorRef top = Sys.ActorOf(Props.Create(() => new Relay("user/node", probe)), name);
        probe.ExpectMsg(Relay.Ready, TimeSpan.FromMinutes(1));
        var node = new Member(top.Path.ToString(), probe, _queue);
        _nodes.Add(node.Address, new HashSet<string>());
        _tick.Fire();
        node.Hear<AskTrials>();
        node.Say(new TrialsKept(node.Address, name[0], cores, 1 << 30, [Job, "second"], held, []));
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
        /// <summary>Tells the probe that the whole path exists.</summary>
        public const string Ready = "ready";

        public Relay(string path, IActorRef probe)
        {
            if (path == "")
            {
                probe.Tell(Ready);
            }
            else
            {
                string[] parts = path.Split('/', 2);
                string rest = parts.Length > 1 ? parts[1] : "";
                Context.ActorOf(Props.Create(() => new Relay(rest, probe)), parts[0]);
            }

            ReceiveAny(probe.Forward);
        }
    }
}
