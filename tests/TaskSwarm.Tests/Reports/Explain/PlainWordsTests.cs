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
    public void A_conclusion_has_no_terms_of_the_protocol()
    {
        var at = SimTime.FromSeconds(8);
        var account = new RunAccount(Facts().Simulation);
        var crash = new AgentCrashed(new CrashCause.Scripted(), default, SimTime.Never);
        account.OnEvent(new EventRecord(at, Van, 0, crash));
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
        var note = new Quote($"stuck since {SimTime.FromSeconds(30)}");
        Sentence sentence = $"{task}: {reason} at {SimTime.FromSeconds(60)} ({note})";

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
