using Shouldly;
using TaskSwarm.Crews;
using TaskSwarm.Crews.Agents;
using TaskSwarm.Crews.Runs;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Tests.Kernel;
using Xunit;
using static TaskSwarm.Tests.Crews.Parts.SomeWorker;

namespace TaskSwarm.Tests.Crews.Parts;

public sealed class WorkQueueTests
{
    private readonly WorkQueue _queue = new SomeWorker().Queue;

    [Fact]
    public void Jobs_come_in_the_planned_order_unless_their_start_is_fixed()
    {
        Job last = _queue.Add(0, 1, Terms(start: 20));
        _queue.Add(1, 1, Terms(start: 10));
        _queue.Add(2, 1, Terms(start: 15));
        _queue.Reorder([(2, From(5))]);
        _queue.Upcoming().Select(j => j.Task).ShouldBe([2, 1, 0]);

        last.Start = At(30);
        _queue.Upcoming().Select(j => j.Task).ShouldBe([0, 2, 1]);
    }

    [Fact]
    public void Finished_and_started_jobs_use_the_budget_but_queued_ones_do_not()
    {
        _queue.RecordDone(need: 2);
        Job second = _queue.Add(1, 1, Terms());
        _queue.HasRoomFor(2, Terms()).ShouldBeTrue();

        second.Start = At(0);
        _queue.HasRoomFor(2, Terms()).ShouldBeFalse();
    }

    [Fact]
    public void A_crash_leaves_only_committed_jobs()
    {
        _queue.Add(0, 1, Terms()).Committed = true;
        _queue.Add(1, 1, Terms());

        _queue.LoseUncommitted(At(1)).ShouldHaveSingleItem().Task.ShouldBe(1);
        _queue.Jobs.ShouldHaveSingleItem().Task.ShouldBe(0);
    }
}

public sealed class SuppliesTests
{
    private readonly SomeWorker _worker = new();

    [Fact]
    public void An_input_is_expected_by_the_forecast_until_its_transfer_starts()
    {
        Job job = _worker.Queue.Add(1, 1, Terms(inputs: [new InputSource(0, 2e6, Agent: 1, At(10))]));
        _worker.Supplies.ReadyAt(job).ShouldBe(SimTime.Never);
        _worker.Supplies.ExpectedAt(job.Terms, now: At(1)).ShouldBe(At(12));
        _worker.Supplies.ExpectedAt(job.Terms, now: At(30)).ShouldBe(At(32));

        _worker.Do(context => _worker.Supplies.Receive(context, from: 1, new Output(0, At(7))));

        (_worker.Supplies.ReadyAt(job), _worker.Supplies.ExpectedAt(job.Terms, At(8))).ShouldBe((At(9), At(9)));
    }

    [Fact]
    public void A_consumer_that_asks_early_and_twice_gets_the_output_once_it_is_made()
    {
        _worker.Do(context =>
        {
            _worker.Supplies.Serve(context, new AgentId(2), task: 0);
            _worker.Supplies.Serve(context, new AgentId(2), task: 0);
            _worker.Supplies.Deliver(context, task: 0, attempt: 1, At(5));
        });

        _worker.Sent.ShouldBe([(2, new Output(0, At(5)))]);
    }
}

public sealed class JourneyTests
{
    [Fact]
    public void A_worker_that_goes_on_to_another_job_has_to_come_back_for_the_first()
    {
        var worker = new SomeWorker();
        (Job near, Job far) = (worker.Queue.Add(0, 1, Terms()), worker.Queue.Add(1, 1, Terms()));

        worker.Do(context =>
        {
            worker.Journey.SetOut(context, near, context.Now).ShouldBe(At(5));
            worker.Journey.SetOut(context, far, context.Now).ShouldBe(At(8));
        });

        worker.Journey.HasToMove(near, SimTime.Zero).ShouldBeTrue();
        worker.Journey.ArrivalAt(near, At(13), speedFactor: 0.5).ShouldBe(At(19));
    }

    [Fact]
    public void A_worker_that_may_not_leave_yet_is_woken_once_when_it_may()
    {
        var worker = new SomeWorker();
        Job job = worker.Queue.Add(0, 1, Terms());

        worker.Do(context =>
        {
            worker.Journey.SetOut(context, job, At(3));
            worker.Journey.SetOut(context, job, At(3));
        });

        worker.Journey.Leg.Goal.ShouldBe(-1);
        worker.Timers.ShouldBe([(3, new WorkerAgent.WakeTag(At(3)))]);
    }
}

public sealed class TeamworkTests
{
    private readonly SomeWorker _worker = new();

    [Fact]
    public void A_team_starts_with_its_last_member_and_takes_as_long_as_its_slowest()
    {
        Job job = _worker.Queue.Add(2, 1, Terms(team: [0, 1]));

        _worker.Do(context =>
        {
            _worker.Teamwork.Promise(context, job, At(4)).ShouldBeFalse();
            _worker.Teamwork.OnPresent(context, sender: 1, new Present(2, 1, At(3), Micros: 7_000_000));
            _worker.Teamwork.Promise(context, job, At(4)).ShouldBeTrue();
        });

        _worker.Sent.ShouldBe([(2, new StartTogether(2, 1, At(4), At(11)))]);
    }

    [Fact]
    public void A_member_leaves_if_the_start_is_earlier_than_it_has_promised()
    {
        _worker.Queue.Add(2, 1, Terms(team: [1, 0])).Promise = At(4);

        _worker.Do(context =>
            _worker.Teamwork.OnStartTogether(context, new AgentId(2), new StartTogether(2, 1, At(3), At(8))));

        _worker.Sent.ShouldBe([(2, new Disband(2, 1))]);
        _worker.Queue.Jobs.ShouldBeEmpty();
    }
}

public sealed class JobRunnerTests
{
    [Fact]
    public void A_member_commits_its_part_two_latencies_before_the_end()
    {
        var worker = new SomeWorker();
        Job job = worker.Queue.Add(2, 1, Terms(team: [1, 0]));
        (job.Start, job.End) = (At(0), At(5));

        worker.Do(worker.Runner.StartWhatCan);

        worker.Timers.ShouldBe([(4.98, new WorkerAgent.CommitTag(2, job.Version))]);
    }
}

public sealed class UpkeepTests
{
    [Fact]
    public void A_machine_is_maintained_after_the_job_that_completes_its_interval()
    {
        var worker = new SomeWorker(Plan with { Wear = new WearModel(After: Stage.For(8), Takes: Stage.For(3)) });
        Job Ran(double start) =>
            new() { Task = 2, Attempt = 1, Terms = Terms(), Start = At(start), End = At(start + 5) };

        StageRun run = worker.Do(context =>
        {
            worker.Upkeep.Wear(context, Ran(0));
            worker.Upkeep.Wear(context, Ran(5));
        });

        run.Of<AgentWorn>().ShouldBe([new AgentWorn(At(10), At(13), IsMaintained: true)]);
        worker.Journey.FreeFrom.ShouldBe(At(13));
    }

    [Fact]
    public void A_full_buffer_blocks_a_machine_until_the_output_is_taken()
    {
        var worker = new SomeWorker(Plan with { Buffer = new OutputBuffer(Size: 0, Longest: Stage.For(60)) });
        worker.Upkeep.Buffer(task: 0, At(0));

        worker.Do(context =>
        {
            worker.Upkeep.IsBlocked(context).ShouldBeTrue();
            worker.Upkeep.OnOutputTaken(0);
            worker.Upkeep.IsBlocked(context).ShouldBeFalse();
        });
    }

    [Fact]
    public void Scrap_is_reported_with_its_reason()
    {
        var worker = new SomeWorker(Plan with { ScrapShare = 1 });
        Job job = worker.Queue.Add(2, 1, Terms());

        worker.Do(context => worker.Upkeep.Check(context, job).ShouldBe(new Reason(ReasonCode.Scrapped)))
            .Of<CheckFailed>().ShouldBe([new CheckFailed(new TaskId(2), IsScrap: true)]);
    }
}
