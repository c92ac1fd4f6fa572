using Shouldly;
using TaskSwarm.Hosting.Runs;
using TaskSwarm.Hosting.Stories;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Faults;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Reports.Accounts;
using TaskSwarm.Reports.Explain;
using Xunit;

namespace TaskSwarm.Tests.Reports.Explain;

/// <summary>Reasons and events as people read them.</summary>
public sealed class PlainWordsTests
{
    private static readonly AgentId Office = new(0), Van = new(1);

    [Fact]
    public void Every_reason_of_the_kernel_has_plain_words()
    {
        foreach (ReasonCode code in Enum.GetValues<ReasonCode>().Except([ReasonCode.Other, ReasonCode.TooLate]))
        {
            var reason = new Reason(code, code == ReasonCode.InputNotDone ? "weld" : null);
            ReasonRewriter.Of(reason).ShouldNotBe(reason.Text);
            ReasonRewriter.Of(reason).ShouldNotMatch("holder|initiator|award");
        }
    }

    [Fact]
    public void A_reason_names_its_agent_and_keeps_its_details()
    {
        ReasonRewriter.Of(ReasonCode.HolderUnheard, "van-2").ShouldBe("van-2 stopped answering");
        ReasonRewriter.Of(new Reason(ReasonCode.NoBids, "3 refused: too late, 2 silent"))
            .ShouldBe("nobody made a bid (3 refused: too late, 2 did not answer)");
        ReasonRewriter.Of(ReasonCode.NoSufficientBid).ShouldBe("no bid was good enough");
        ReasonRewriter.Of("the lift broke down again").ShouldBe("the lift broke down again");
    }

    [Theory]
    [InlineData(TaskState.Announced, null, "still waiting for an agent")]
    [InlineData(TaskState.Announced, "holder unheard", "still waiting: the agent stopped answering")]
    [InlineData(TaskState.Awarded, "but not begun when the run ended", "assigned, but not begun when the run ended")]
    [InlineData(
        TaskState.Started, "but not reported done when the run ended",
        "begun, but not reported done when the run ended")]
    [InlineData(TaskState.Failed, "no bids (it fits into no route)", "nobody made a bid (no route has room)")]
    [InlineData(TaskState.Expired, "deadline passed", "the deadline passed")]
    [InlineData(TaskState.Failed, "stuck since 76s", "stuck since 76 s")]
    [InlineData(TaskState.Failed, "stuck for 4260s", "stuck for 1 h 11 min")]
    [InlineData(TaskState.Failed, "stuck for 3599.7s", "stuck for 1 h")]
    public void Tasks_that_are_not_done_say_why(TaskState state, string? recorded, string plain) =>
        ReasonRewriter.Undone(new UndoneReason(state, recorded), SimTimeFormatter.Elapsed).ShouldBe(plain);

    [Theory]
    [InlineData(
        "crash in the scenario; 2 restarts within 600s are the bound", "reached the limit of 2 restarts within 10 min")]
    [InlineData("fire; 1 restarts within 60s are the bound", "fire; reached the limit of 1 restart within 1 min")]
    [InlineData("its holder van-2 is down", "van-2, which held the role, is down")]
    [InlineData("nobody is left to take over", "no agent is left to take over as leader")]
    public void The_causes_of_crashes_are_reworded(string recorded, string plain) =>
        ReasonRewriter.Cause(recorded, SimTimeFormatter.Elapsed).ShouldBe(plain);

    [Theory]
    [InlineData("has the 3 tasks that it may do", "has reached its task limit of 3")]
    [InlineData("has its 8 stops of the shift", "has reached its stop limit of 8 for the shift")]
    [InlineData("has room for 1 at once where it takes 2", "has room for 1 at once, but the task needs 2")]
    [InlineData("has 0.5 of its budget left where it takes 2", "has 0.5 of its budget left, but the task needs 2")]
    [InlineData("full", "no capacity left")]
    [InlineData("gets 100 km where its tour would be 120 km", "has a range of 100 km, but the tour would be 120 km")]
    [InlineData(
        "gets 9 km empty, and less with a load, where its tour would be 8.5 km",
        "has a range of 9 km empty, and less with a load, but the tour would be 8.5 km")]
    public void Refusals_are_reworded(string recorded, string plain) =>
        ReasonRewriter.Of(new Reason(ReasonCode.NoBids, $"2 refused: {recorded}"))
            .ShouldBe($"nobody made a bid (2 refused: {plain})");

    [Fact]
    public void A_conclusion_has_no_terms_of_the_protocol()
    {
        var at = SimTime.FromSeconds(8);
        var account = new RunAccount(Facts().Simulation);
        account.OnEvent(new EventRecord(at, Van, 0, new AgentCrashed("crash in the scenario", default, SimTime.Never)));
        Diagnosis why = new AwardDiagnosis(Facts() with { SimulatedTime = at }, account)
            .Of(new AwardRecord(1, SimTime.Zero, Van, 0));
        Sentence conclusion = $"a was done; it was {Term.Announced} 2 times because {why.Clause}.";

        conclusion.ToText().ShouldBe(
            "a was done; it was announced 2 times because its holder van crashed at 8s (crash in the scenario).");
        conclusion.ToText(isPlain: true).ShouldBe("a was done; it was offered 2 times because van crashed at 8s.");
    }

    [Fact]
    public void Instants_and_reasons_are_reworded_but_names_that_look_like_them_are_not()
    {
        (string task, Reason reason) = ("scrapped, at 60s", ReasonCode.Scrapped);
        Sentence sentence = $"{task}: {reason} at {SimTime.FromSeconds(60)} ({new Quote("stuck since 30s")})";

        sentence.ToText(new SimTimeFormatter(null, SimTime.Zero).LabelOf, isPlain: true)
            .ShouldBe("scrapped, at 60s: spoilt beyond repair at 00:01 (stuck since 00:00:30)");
    }

    [Fact]
    public void A_task_is_taken_back_from_the_agent_whose_failure_was_just_detected()
    {
        EventSentenceBuilder sentences = Sentences();
        var back = new TaskReannounced(new TaskId(0), ReasonCode.HolderUnheard);

        Tell(sentences, new FailureDetected(Van)).ShouldBe("office notices that van has failed");
        Tell(sentences, back).ShouldEndWith(" is taken back: van stopped answering");
        Tell(sentences, back, at: 2).ShouldEndWith(" is taken back: the agent stopped answering");
    }

    [Fact]
    public void An_event_without_words_is_told_by_its_name_and_fields() =>
        Tell(Sentences(), new DoorOpened(Van, 1234.5678, SimTime.FromSeconds(90), IsLocked: false))
            .ShouldBe("office reports “door opened”: by van, weight 1,235, closes at 90s, not locked");

    private static string Tell(EventSentenceBuilder sentences, DomainEvent e, double at = 1) =>
        sentences.Of(new EventRecord(SimTime.FromSeconds(at), Office, 0, e));

    private static EventSentenceBuilder Sentences() => new(Facts());

    private static RunMetadata Facts() => new()
    {
        Name = "run",
        Simulation = Shipped.LoadTemplate("assignment", "contract-net").Simulation!,
        AgentNames = ["office", "van"],
        SimulatedTime = SimTime.Zero,
    };

    private sealed record DoorOpened(AgentId By, double Weight, SimTime Closes, bool IsLocked) : DomainEvent;
}
