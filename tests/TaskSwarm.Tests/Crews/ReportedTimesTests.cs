using Shouldly;
using TaskSwarm.Crews;
using TaskSwarm.Crews.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;
using TaskSwarm.Tests.AllKinds.Protocols;
using Xunit;
using static TaskSwarm.Tests.Crews.Parts.SomeWorker;

namespace TaskSwarm.Tests.Crews;

/// <summary>What the dispatcher makes of the times that bidding workers tell it.</summary>
public sealed class ReportedTimesTests
{
    private readonly CrewState _crew = new(new CrewTaskTable(Plan));

    public ReportedTimesTests()
    {
        for (int task = 0; task < 3; task++)
        {
            _crew.Split(task, parts: 1);
        }
    }

    [Theory]
    [InlineData("strategy: contract-net", false)]
    [InlineData("rule: plain", false)]
    [InlineData("strategy: sequential-auction", false)]
    [InlineData("strategy: cbba", false)]
    [InlineData("rule: central", true)]
    [InlineData("strategy: heft", true)]
    public void Only_a_central_planner_hears_places_and_speeds(string allocation, bool hears)
    {
        List<object> sent = [.. Sent($$"""
            allocation: { {{allocation}} }
            agents: [{ name: robot, at: [0m, 0m], speed: 1m/s }]
            tasks: [{ name: valve, at: [40m, 0m], duration: 10s }]
            faults: [{ at: 20s, slow: robot, factor: 0.5 }]
            """)];

        sent.OfType<LegChanged>().Any().ShouldBe(hears);
        sent.OfType<SpeedChanged>().Any().ShouldBe(hears);
        sent.OfType<TimesExpected>().Any().ShouldBe(!hears);
    }

    /// <summary>The robot sets out at 10 s. At 20 s, the remaining 30 m take 60 s, and the work 20 s.</summary>
    [Fact]
    public void A_slowed_worker_tells_its_new_times() => Sent("""
        agents: [{ name: robot, at: [0m, 0m], speed: 1m/s }]
        tasks: [{ name: valve, at: [40m, 0m], duration: 10s }]
        faults: [{ at: 20s, slow: robot, factor: 0.5 }]
        """).OfType<TimesExpected>().ShouldHaveSingleItem().Times
        .ShouldBe([new AwardProgress(new TaskId(0), At(80), At(100), HasBegun: false)]);

    [Fact]
    public void A_worker_that_was_slowed_while_idle_adds_the_times_of_its_first_task_only() => Sent("""
        agents: [{ name: robot }]
        tasks: [{ name: job, count: 3, duration: 10s, known: 30s, release: 30s }]
        faults: [{ at: 20s, slow: robot, factor: 0.5 }]
        """).OfType<TimesExpected>().Select(report => (report.IsNews, report.Times.Count))
        .ShouldBe([(true, 0), (false, 1)]);

    [Fact]
    public void A_worker_that_became_faster_while_idle_is_not_taken_for_a_liar()
    {
        var bid = new Propose(new ConversationId(CrewAgents.DispatcherId, new TaskId(2), 1), 1, 1)
        {
            Terms = new BidTerms { Start = At(0), End = At(2.5) },
        };
        _crew.Promises.Weigh(0, bid);

        ReportedTimes.Record(_crew, 0, new TimesExpected([new(new TaskId(2), At(0), At(2.5), false)], IsNews: false));

        _crew.Move(2, TaskPhase.Running, [0]);
        _crew.Expect(2, [0], At(0));
        new Parts.SomeWorker().Do(context =>
        {
            for (int done = 0; done < 2; done++)
            {
                _crew.Promises.Judge(context, 0, new InformDone(bid.Conversation, 1, 1, At(2.5)));
            }
        });
        _crew.Promises.DiscountOf(0).ShouldBe(1);
    }

    [Fact]
    public void A_worker_is_expected_on_the_straight_line_to_its_task_until_it_withdraws()
    {
        ReportedTimes.Record(_crew, 0, new ArrivalExpected(0, At(20), AsOf: At(0)));
        _crew.LegOf(0).PositionAt(At(10)).ShouldBe(new Vec3(5, 0, 0));

        ReportedTimes.Record(_crew, 0, new ArrivalExpected(ArrivalExpected.Nowhere, At(5), AsOf: At(12)));
        _crew.LegOf(0).PositionAt(At(20)).ShouldBe(new Vec3(2.5, 0, 0));
    }

    [Fact]
    public void New_times_move_the_end_of_running_work_and_stretch_the_forecast_of_other_work()
    {
        _crew.Move(0, TaskPhase.Running, [0]);
        AwardProgress[] times = [new(new TaskId(0), At(5), At(16), true), new(new TaskId(2), At(16), At(36), false)];

        ReportedTimes.Record(_crew, 0, new TimesExpected(times, IsNews: true));

        (_crew[0].End, _crew.ExpectedMicros(0, task: 1), _crew.SpeedChanges).ShouldBe((At(16), 20_000_000, 1));
    }

    /// <summary>The worker holds a task from 5 s to 10 s.</summary>
    [Theory]
    [InlineData(0, true)]
    [InlineData(10, false)]
    public void A_first_award_goes_where_the_winning_bid_offered_to_start(double start, bool isAhead)
    {
        var queues = new CrewQueues(_crew);
        queues.Hold(SimTime.Zero, 0, [0], From(5));
        queues.NoteOffer(2, agent: 0, At(start));
        queues.NoteOffer(2, agent: 1, At(10 - start));

        queues.Insert(SimTime.Zero, 2, agent: 0);

        (_crew[2].Order.CompareTo(_crew[0].Order) < 0).ShouldBe(isAhead);
    }

    private static List<IMessage> Sent(string crew)
    {
        var sent = new SentMessages("robot") { To = CrewAgents.DispatcherId };
        SequentialHost.Run(new RunCore(BiddingCrews.Load("assignment", crew), regions: 1) { Tap = sent });
        return sent.Messages;
    }
}
