using Shouldly;
using TaskSwarm.Processes;
using Xunit;

namespace TaskSwarm.Library.Tests;

/// <summary>What the contract net does for a program without further code. A message takes 20 ms, so a task begins
/// 60 ms after its call; times are compared in whole seconds.</summary>
public sealed class GuaranteeTests
{
    private readonly Swarm _swarm = new(seed: 1, latency: 20.Milliseconds()) { HasActors = false };

    [Fact]
    public void A_chain_of_tasks_runs_in_its_order_however_it_is_listed()
    {
        _swarm.AddTasks([After(Job(1), 2), After(Job(2), 3), Job(3)], Workers(3));

        Ends().ShouldBe([180, 120, 60]);
    }

    [Fact]
    public void A_task_waits_for_a_predecessor_that_is_not_released_yet()
    {
        _swarm.AddTasks([Job(1, at: 100), After(Job(2), 1)], Workers(2));

        Ends().ShouldBe([160, 220]);
    }

    [Fact]
    public void The_tasks_behind_one_that_expires_fail()
    {
        _swarm.AddTasks([Job(1) with { Deadline = At(30) }, After(Job(2), 1), After(Job(3), 2)], Workers(1));

        Run().Tasks.Select(task => task.Reason)
            .ShouldBe(["the deadline passed", "job-1 was not done", "job-2 was not done"]);
    }

    [Fact]
    public void Tasks_that_wait_for_each_other_fail()
    {
        _swarm.AddTasks([After(Job(1), 2), After(Job(2), 1), After(Job(3), 3), Job(4)], Workers(1));

        Run().Tasks.Select(task => task.State == TaskState.Failed).ShouldBe([true, true, true, false]);
    }

    [Fact]
    public void A_task_begins_within_its_window_even_if_that_is_one_instant()
    {
        TaskSpec exact = Job(2) with { WindowStart = At(300), WindowEnd = At(300) };
        _swarm.AddTasks([Job(1) with { WindowStart = At(100) }, exact], Workers(1));

        Run().Tasks.Select(task => task.StartedAt).ShouldBe([At(100.06), At(300)]);
    }

    [Fact]
    public void A_task_that_nobody_can_begin_in_its_window_fails_without_a_start()
    {
        _swarm.AddTasks([Job(1), Job(2, at: 1) with { WindowEnd = At(30) }], Workers(1));

        TaskRecord late = Run().Tasks.Last();

        (late.State, late.StartedAt).ShouldBe((TaskState.Failed, SimTime.Never));
    }

    [Fact]
    public void A_task_whose_window_ends_is_offered_before_longer_ones()
    {
        _swarm.AddTasks([Job(1, seconds: 10) with { WindowEnd = At(30) }, Job(2), Job(3)], Workers(2));

        Ends().ShouldBe([10, 60, 70]);
    }

    [Fact]
    public void A_worker_whose_task_is_cancelled_gets_work_from_the_queues_of_others()
    {
        IReadOnlyList<AgentId> workers = Workers(2);
        TaskSpec[] tasks = [Job(1, seconds: 100), .. Enumerable.Range(2, 4).Select(number => Job(number, seconds: 20))];
        _swarm.Add("manager", () => new Manager(workers, tasks) { CancelsAt = 5, Cancels = 1 });

        SwarmResult result = Run(10.Minutes());

        result.Tasks.Max(task => task.EndedAt.Seconds).ShouldBeInRange(5 + 40, 5 + 42);
        result.Summary.ShouldContain("cancelled 1");
    }

    [Fact]
    public void A_long_queue_is_given_up_when_its_manager_is_silent_and_taken_over_when_its_worker_is()
    {
        IReadOnlyList<AgentId> workers = Workers(2);
        AgentId manager = _swarm.AddTasks(Enumerable.Range(1, 60).Select(number => Job(number)), workers);
        _swarm.Faults.Add(new Fault.Crash(manager, 20.Seconds()) { RepairAfter = 10.Seconds() });
        _swarm.Faults.Add(new Fault.Crash(workers[0], 90.Seconds()) { Permanent = true });

        SwarmResult result = Run();

        result.AgentOf<Plain>(workers[1]).Lost.Count.ShouldBe(29);
        result.LogOf<FailureDetected>().Single().Time.Seconds.ShouldBeInRange(92, 94);
        ((int)result.SimulatedTime.Seconds).ShouldBe(59 * 60);
    }

    [Fact]
    public void An_urgent_task_passes_those_that_wait_in_a_queue()
    {
        _swarm.AddTasks([Job(1), Job(2), Job(3, at: 10) with { Priority = 1 }], Workers(1));

        Ends().ShouldBe([60, 180, 120]);
    }

    [Fact]
    public void A_task_with_a_deadline_passes_those_without_one()
    {
        _swarm.AddTasks([Job(1), Job(2), Job(3, at: 10) with { Deadline = At(130) }], Workers(1));

        Ends().ShouldBe([60, 180, 120]);
    }

    /// <summary>In the order of the list, the third task would begin at 10 s.</summary>
    [Fact]
    public void The_longest_path_is_begun_first()
    {
        _swarm.AddTasks([Job(1, 10), Job(2, 10), Job(3, 5), After(Job(4, 50), 3)], Workers(2));

        Run().Tasks.Single(task => task.Name == "job-3").StartedAt.ShouldBe(At(0.06));
    }

    [Fact]
    public void Only_a_worker_that_describes_a_skill_gets_a_task_that_needs_it()
    {
        IReadOnlyList<AgentId> workers = _swarm.Add("worker", 2, i => new Skilled(i == 0 ? [] : ["weld"]));
        _swarm.AddTasks([Job(1) with { Skills = ["weld"] }], workers);

        Run().Tasks.Single().Holder.ShouldBe(workers[1]);
    }

    [Fact]
    public void A_task_that_is_cancelled_before_its_release_is_never_begun()
    {
        IReadOnlyList<AgentId> workers = Workers(1);
        _swarm.Add("manager", () => new Manager(workers, [Job(1, at: 50)]) { CancelsAt = 10 });

        TaskRecord task = Run().Tasks.Single();

        (task.State, task.StartedAt).ShouldBe((TaskState.Cancelled, SimTime.Never));
    }

    /// <summary>At half the speed from 20 s to 60 s, 40 s of the work are done by then.</summary>
    [Fact]
    public void A_slow_down_stretches_the_work_that_is_under_way()
    {
        _swarm.AddTasks([Job(1)], Workers(1));
        _swarm.Faults.Add(new Fault.SlowDown(new AgentId(0), At(20), At(60), 0.5));

        Ends().ShouldBe([80]);
    }

    [Fact]
    public void A_worker_that_allows_for_its_speed_itself_is_not_slowed_twice()
    {
        _swarm.AddTasks([Job(1)], [_swarm.Add("worker", () => new SpeedAware())]);
        _swarm.Faults.Add(new Fault.SlowDown(new AgentId(0), SimTime.Zero, SimTime.Never, 0.5));

        Ends().ShouldBe([120]);
    }

    /// <summary>The crash is noticed at 5 s, before the worker's first checkpoint.</summary>
    [Fact]
    public void A_worker_that_has_forgotten_its_manager_wins_again()
    {
        _swarm.AddTasks([Job(1), Job(2, at: 200)], Workers(1));
        _swarm.Faults.Add(new Fault.Crash(new AgentId(0), At(2), "glitch"));

        Ends().ShouldBe([65, 260]);
    }

    [Fact]
    public void A_task_waits_for_the_long_repair_of_its_only_worker()
    {
        _swarm.AddTasks([Job(1)], Workers(1));
        _swarm.Faults.Add(new Fault.Crash(new AgentId(0), At(2), "glitch") { RepairAfter = 2.Hours() });

        // It is asked every 32 s.
        Ends().Single().ShouldBeInRange(7262, 7262 + 35);
    }

    /// <summary>Alone, the other would need 1,200 s. Together they share what is left after the first two minutes.
    /// </summary>
    [Theory]
    [InlineData(0)]
    [InlineData(30)]
    public void A_worker_that_returns_gets_its_share_of_the_waiting_tasks(double crashesAt)
    {
        _swarm.AddTasks(Enumerable.Range(1, 20).Select(number => Job(number)), Workers(2));
        _swarm.Faults.Add(new Fault.Crash(new AgentId(0), At(crashesAt), "glitch") { RepairAfter = 70.Seconds() });

        Ends().Max().ShouldBeInRange(600, 725);
    }

    [Fact]
    public void A_short_outage_of_the_manager_discards_no_work()
    {
        AgentId manager = _swarm.AddTasks([Job(1, 600), Job(2, 600)], Workers(1));
        _swarm.Faults.Add(new Fault.Crash(manager, At(500), "glitch") { RepairAfter = 5.Seconds() });

        Ends().ShouldBe([600, 1200]);
    }

    [Fact]
    public void A_result_outlasts_a_long_outage_of_the_manager()
    {
        AgentId manager = _swarm.AddTasks([Job(1)], Workers(2));
        _swarm.Faults.Add(new Fault.Crash(manager, At(10), "glitch") { RepairAfter = 1.Hours() });

        Ends().ShouldBe([60]);
    }

    [Theory]
    [InlineData(70, TaskState.Done)]
    [InlineData(50, TaskState.Expired)]
    public void A_deadline_during_the_outage_of_the_manager_is_judged_by_the_end_of_the_work(int due, TaskState state)
    {
        AgentId manager = _swarm.AddTasks([Job(1) with { Deadline = At(due) }], Workers(1));
        _swarm.Faults.Add(new Fault.Crash(manager, At(10), "glitch") { RepairAfter = 10.Minutes() });

        Run().Tasks.Single().State.ShouldBe(state);
    }

    [Fact]
    public void The_tasks_of_a_lost_manager_fail_and_its_worker_is_told()
    {
        AgentId manager = _swarm.AddTasks([Job(1), Job(2)], Workers(1));
        _swarm.Faults.Add(new Fault.Crash(manager, At(10), "gone") { Permanent = true });

        SwarmResult result = Run();

        result.Tasks.ShouldAllBe(task => task.State == TaskState.Failed && task.Reason == "its initiator was lost");
        result.Agents<Plain>().Single().Lost.ShouldBe(["job-2"]);
        result.Run.EndReason.ShouldBe("no events left");
    }

    [Fact]
    public void A_worker_may_complete_a_task_that_has_expired()
    {
        IReadOnlyList<AgentId> workers = [_swarm.Add("worker", () => new SelfTimed())];
        _swarm.Add("manager", () => new Manager(workers, [Job(1) with { Deadline = At(30) }]));

        SwarmResult result = Run();

        result.Tasks.Single().State.ShouldBe(TaskState.Expired);
        result.Agents<Plain>().Single().Lost.ShouldBe(["job-1"]);
    }

    [Theory]
    [InlineData(0)]
    [InlineData(10)]
    public void A_task_that_the_best_bidder_fails_goes_to_the_next(int failsAfter)
    {
        _swarm.AddTasks([Job(1)], [_swarm.Add("cheap", () => new Unreliable(failsAfter)), .. Workers(1)]);

        Ends().ShouldBe([failsAfter + 60]);
    }

    [Theory]
    [InlineData("broke")]
    [InlineData("the part is bent")]
    [InlineData("the part 1 has failed: bent")]
    [InlineData("its winner is busy")]
    [InlineData("its winner has won another task since its bid")]
    [InlineData("the attempt has failed, and no retry is left")]
    [InlineData("its earlier holder is back, and still at work on it")]
    public void A_task_that_everybody_fails_is_given_up_with_their_reason(string reason)
    {
        _swarm.AddTasks([Job(1)], _swarm.Add("cheap", 2, _ => new Unreliable(0, reason)));

        TaskRecord task = Run().Tasks.Single();

        (task.State, task.Reason, task.Attempts).ShouldBe((TaskState.Failed, reason, 11));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Eight_managers_spread_their_tasks_without_a_further_attempt(bool refusesWhenBusy)
    {
        IReadOnlyList<AgentId> workers = _swarm.Add("worker", 8, _ => new Plain(refusesWhenBusy));
        _swarm.Add("manager", 8, number => new Manager(workers, [Job(number)]));

        Run(10.Minutes()).Tasks.ShouldAllBe(task => task.EndedAt < At(61) && task.Attempts == 1);
    }

    /// <summary>The last waits far longer than the ten announcements take after which a task fails that nobody wants.
    /// </summary>
    [Fact]
    public void Tasks_wait_for_a_worker_that_is_busy_for_other_managers()
    {
        IReadOnlyList<AgentId> workers = [_swarm.Add("worker", () => new Plain(refusesWhenBusy: true))];
        _swarm.Add("manager", 3, number => new Manager(workers, [Job(number, 600)]));

        Ends().Order().ShouldBe([600, 1200, 1800]);
    }

    [Fact]
    public void A_stated_limit_of_announcements_holds_although_the_worker_is_only_busy()
    {
        AgentId worker = _swarm.Add("worker", () => new Plain(refusesWhenBusy: true));
        _swarm.AddTasks([Job(1, 600), Job(2)], [worker], new ContractNetOptions { MaxReannouncements = 10 });

        Run().Tasks.Select(task => task.State).ShouldBe([TaskState.Done, TaskState.Failed]);
    }

    [Fact]
    public void A_response_time_counts_from_the_announcement()
    {
        IReadOnlyList<AgentId> workers = Workers(1);
        _swarm.Add("manager", () => new Manager(workers, [Job(1, 10)]) { AnnouncesAt = 1000 });

        Run().Metrics["tasks.response.seconds.mean"].ShouldBe(10.06, tolerance: 1e-9);
    }

    [Fact]
    public void Two_managers_with_one_task_number_get_one_error()
    {
        IReadOnlyList<AgentId> workers = Workers(2);
        _swarm.Add("manager", 2, _ => new Manager(workers, [Job(1)]));

        Should.Throw<SwarmFailedException>(() => Run()).Message
            .ShouldContain("the number 1 is that of job-1, which manager-1 has announced");
    }

    [Fact]
    public void The_end_of_a_run_is_sampled()
    {
        _swarm.AddTasks([Job(1, 50), Job(2, 50)], Workers(1));
        _swarm.Sample<Plain>("made", every: 1.Minutes(), all => all.Sum(worker => worker.Made));

        SwarmResult result = Run();

        result.Samples("made").Select(point => (Math.Round(point.Time.Seconds), point.Value))
            .ShouldBe([(0, 0), (60, 1), (100, 2)]);
        result.Metrics["samples.made.average"].ShouldBe(0.5);
    }

    /// <summary>The first is lost while it holds the desk, the second while it waits, or as its turn comes.</summary>
    [Theory]
    [InlineData(0, 5)]
    [InlineData(1, 5)]
    [InlineData(1, 10.07)]
    public void A_process_that_is_lost_blocks_no_resource(int lost, double at)
    {
        Resource desk = _swarm.AddResource("desk");
        IReadOnlyList<AgentId> users = _swarm.Add("user", 3, _ => new User(desk));
        _swarm.Faults.Add(new Fault.Crash(users[lost], At(at), "gone") { Permanent = true });

        SwarmResult result = Run();

        result.Events<Heard>().Count().ShouldBe(2);
        result.Agents<Stock>().Single().Level.ShouldBe(1);
    }

    [Fact]
    public async Task A_paced_run_without_events_lasts_for_the_actors_that_may_write_to_it()
    {
        var swarm = new Swarm(seed: 1, latency: 20.Milliseconds()) { Pace = 1 };
        swarm.Add("echo", () => new Scripted { Message = static (context, to, ping) => context.Send(to, ping) });
        using var stop = new CancellationTokenSource();
        Task<Akka.Actor.IActorRef> echo = swarm.ActorOf("echo");
        Task<SwarmResult> run = swarm.RunAsync(1.Hours(), stop.Token);

        // The run has no event left between the two.
        foreach (int number in new[] { 1, 2 })
        {
            (await Akka.Actor.Futures.Ask<Ping>(await echo, new Ping(number), TimeSpan.FromMinutes(1))).Number
                .ShouldBe(number);
        }

        await stop.CancelAsync();
        (await run).Run.EndReason.ShouldBe("interrupted");
    }

    private static SimTime At(double seconds) => SimTime.FromSeconds(seconds);

    private static TaskSpec Job(int number, double seconds = 60, double at = 0) =>
        new(new TaskId(number), $"job-{number}") { Duration = seconds.Seconds(), Release = At(at) };

    private static TaskSpec After(TaskSpec task, int predecessor) => task with { After = [new TaskId(predecessor)] };

    private IReadOnlyList<AgentId> Workers(int count) => _swarm.Add("worker", count, _ => new Plain());

    private SwarmResult Run(SimDuration? until = null)
    {
        SwarmResult result = _swarm.RunAsync(until ?? 3.Hours()).GetAwaiter().GetResult();
        result.Run.Violations.ShouldBeEmpty();
        return result;
    }

    private int[] Ends()
    {
        TaskRecord[] tasks = [.. Run().Tasks];
        tasks.ShouldAllBe(task => task.State == TaskState.Done);
        return [.. tasks.Select(task => (int)task.EndedAt.Seconds)];
    }

    private class Plain(bool refusesWhenBusy = false) : Participant
    {
        public List<string> Lost { get; } = [];

        public int Made { get; private set; }

        protected override BidDecision Bid(AgentContext context, TaskSpec task) =>
            refusesWhenBusy && ContractNet.Held.Count > 0
                ? BidDecision.Refuse("busy")
                : BidDecision.Propose((Backlog(context) + task.Duration).Seconds);

        protected override void OnCompleted(AgentContext context, TaskSpec task) => Made++;

        protected override void OnAwardLost(AgentContext context, TaskSpec task, Reason reason) => Lost.Add(task.Name);
    }

    private sealed class Skilled(IReadOnlyList<string> skills) : Plain
    {
        protected override AgentDescription Describe(AgentContext context) =>
            base.Describe(context) with { Skills = skills };
    }

    private sealed class SpeedAware : Plain
    {
        protected override void OnAwarded(AgentContext context, TaskSpec task) =>
            Work(context, task, (task.Duration.Seconds / context.SpeedFactor).Seconds());
    }

    private sealed class SelfTimed : Plain
    {
        protected override void OnAwarded(AgentContext context, TaskSpec task) => context.Schedule(task.Duration);

        protected override void OnOtherTimer(AgentContext context, IMessage tag) =>
            ContractNet.Complete(context, new TaskId(1));
    }

    private sealed class Unreliable(int failsAfter, string reason = "broke") : Participant
    {
        protected override BidDecision Bid(AgentContext context, TaskSpec task) => BidDecision.Propose(1);

        protected override void OnAwarded(AgentContext context, TaskSpec task)
        {
            Work(context, task, task.Duration);
            context.Schedule(failsAfter.Seconds() + 1.Milliseconds());
        }

        protected override void OnOtherTimer(AgentContext context, IMessage tag) =>
            ContractNet.Fail(context, new TaskId(1), reason);
    }

    private sealed class Manager(IReadOnlyList<AgentId> workers, IReadOnlyList<TaskSpec> tasks) : Initiator(workers)
    {
        public int AnnouncesAt { get; init; }

        public int CancelsAt { get; init; }

        /// <summary>The highest number that it cancels.</summary>
        public int Cancels { get; init; } = int.MaxValue;

        public override void OnStart(AgentContext context)
        {
            context.Schedule(AnnouncesAt.Seconds() + 1.Milliseconds(), "announce");
            if (CancelsAt > 0)
            {
                context.Schedule(CancelsAt.Seconds(), "cancel");
            }
        }

        protected override void OnOtherTimer(AgentContext context, IMessage tag)
        {
            foreach (TaskSpec task in tasks)
            {
                if (tag is NamedTimer("announce"))
                {
                    Announce(context, task);
                }
                else if (task.Id.Number <= Cancels)
                {
                    ContractNet.CancelTask(context, task.Id, "not wanted");
                }
            }
        }
    }

    private sealed class User(Resource desk) : ProcessAgent
    {
        protected override IEnumerable<Step> Life()
        {
            yield return Use(desk, 10.Seconds());
            Context.Emit(new Heard(Context.Name, 0));
        }
    }
}
