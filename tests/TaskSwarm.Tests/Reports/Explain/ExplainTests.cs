using Shouldly;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Faults;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;
using TaskSwarm.Reports.Explain;
using TaskSwarm.Scenarios.Format;
using TaskSwarm.Tests.AllKinds;
using TaskSwarm.Tests.Hosting;
using TaskSwarm.Tests.Kernel;
using TaskSwarm.Tests.Kinds.Logistics;
using Xunit;

namespace TaskSwarm.Tests.Reports.Explain;

/// <summary>Each test puts one cause into a small scenario; the explanation must name it.</summary>
public sealed class ExplainTests
{
    private static readonly AgentId Foreman = Workshop.Foreman;

    [Theory]
    [InlineData("contract-net")]
    [InlineData("sequential-auction")]
    [InlineData("priority")]
    [InlineData("heft")]
    public void A_missing_skill_is_named(string strategy)
    {
        Explanation found = Crew(strategy, "seam", """
            agents: [{ name: carrier, skills: [carry] }, { name: painter, skills: [paint] }]
            tasks: [{ name: wall, skills: [paint], duration: 5s }, { name: seam, skills: [weld], duration: 5s }]
            """);

        found.Conclusion.Outcome.ShouldBe(ExplanationOutcome.NotDone);
        found.Conclusion.Cause.ShouldBe(Cause.NoSkill, found.ToText());
        found.Conclusion.Sentence.ToText().ShouldContain("lacks the skill weld");
    }

    [Fact]
    public void A_request_out_of_range_is_named()
    {
        Explanation found = Town("parcel", SomeTown.OneLoad, "range: 100km");

        found.Conclusion.Outcome.ShouldBe(ExplanationOutcome.NotDone, found.ToText());
        found.Conclusion.Cause.ShouldBe(Cause.OutOfRange, found.ToText());
        found.ToText().ShouldContain("has a range of 100 km, but the tour would be 102.4 km");
        found.Conclusion.Sentence.ToText().ShouldContain("prevented by range: fits with 3 km more range");
    }

    [Fact]
    public void A_request_out_of_range_of_a_central_plan_is_named()
    {
        Explanation found = Town("parcel", SomeTown.OneLoad, "range: 100km", "large-neighbourhood-search");

        found.Conclusion.Outcome.ShouldBe(ExplanationOutcome.NotDone, found.ToText());
        found.Conclusion.Cause.ShouldBe(Cause.OutOfRange, found.ToText());
    }

    [Fact]
    public void A_load_that_is_too_large_is_named()
    {
        Explanation found = Town("parcel", SomeTown.OneLoad.Replace("kg: 5", "kg: 11", StringComparison.Ordinal), null);

        found.Conclusion.Outcome.ShouldBe(ExplanationOutcome.NotDone, found.ToText());
        found.Conclusion.Cause.ShouldBe(Cause.Full, found.ToText());
    }

    [Fact]
    public void Agents_that_are_full_are_named()
    {
        Explanation found = Crew("contract-net", "second", """
            agents: [{ name: small, budget: 3 }]
            tasks: [{ name: first, need: 2, duration: 5s }, { name: second, need: 2, duration: 5s }]
            """);

        found.Conclusion.Outcome.ShouldBe(ExplanationOutcome.NotDone);
        found.Conclusion.Cause.ShouldBe(Cause.Full, found.ToText());
        found.Conclusion.Sentence.ToText().ShouldContain("small has 1 of its budget left, but the task needs 2");
    }

    [Theory]
    [InlineData("contract-net")]
    [InlineData("priority")]
    public void What_nobody_can_begin_in_its_window_is_too_late(string strategy)
    {
        Explanation found = Crew(strategy, "urgent", """
            agents: [{ name: only }]
            tasks:
              - { name: long, duration: 60s }
              - { name: urgent, duration: 5s, known: 10s, release: 10s, latestStart: 30s }
            """);

        found.Conclusion.Outcome.ShouldBe(ExplanationOutcome.NotDone);
        found.Conclusion.Cause.ShouldBe(Cause.TooLate, found.ToText());
    }

    [Fact]
    public void A_lost_call_is_named()
    {
        Explanation found = Cut(new Workshop { Workers = 1, Jobs = 1, EndSeconds = 0.9 }, from: 0.45, until: 0.505);

        found.Conclusion.Outcome.ShouldBe(ExplanationOutcome.NotDone);
        found.Conclusion.Cause.ShouldBe(Cause.MessageLost, found.ToText());
        found.Conclusion.Sentence.ToText().ShouldContain("the call to worker-0 was lost, since the link was cut");
    }

    [Fact]
    public void A_lost_bid_is_named()
    {
        Explanation found = Cut(new Workshop { Workers = 1, Jobs = 1, EndSeconds = 0.9 }, from: 0.51, until: 0.53);

        found.Conclusion.Outcome.ShouldBe(ExplanationOutcome.NotDone);
        found.Conclusion.Cause.ShouldBe(Cause.MessageLost, found.ToText());
        found.Conclusion.Sentence.ToText().ShouldContain("the bid of worker-0");
    }

    [Fact]
    public void A_lost_award_is_named()
    {
        Explanation found = Cut(new Workshop { Workers = 1, Jobs = 1, EndSeconds = 0.9 }, from: 0.535, until: 0.55);

        found.Conclusion.Outcome.ShouldBe(ExplanationOutcome.NotDone);
        found.Conclusion.Cause.ShouldBe(Cause.MessageLost, found.ToText());
        found.Conclusion.Sentence.ToText().ShouldContain("the award to worker-0 at 0.54s was lost");
    }

    [Fact]
    public void A_lost_bid_that_was_the_better_one_explains_who_did_it()
    {
        var shop = new Workshop { Workers = 2, Jobs = 1, EndSeconds = 30 };
        AgentId best = LiveHistory.Of(shop.Build()).Result.Ledger.Find(new(0))!.Holder;
        LinkCut cut = new(
            Stage.At(0.51), Stage.At(0.53), new HashSet<AgentId> { Foreman }, new HashSet<AgentId> { best });
        var history = LiveHistory.Of((shop with { Cuts = [cut] }).Build());

        Explanation found = Explainer.Task(history, "job-0");
        AgentId second = history.Result.Ledger.Find(new(0))!.Holder;
        second.ShouldNotBe(best);
        found.Lines.ShouldContain(
            l => l.Kind == EntryKind.Loss && l.Agent == best && l.Sentence.ToText().Contains("the bid of"));
        found.Lines.ShouldContain(l => l.Kind == EntryKind.Award && l.Agent == second);
        Explanation loser = Explainer.Agent(history, history.Facts.NameOf(best));
        loser.Conclusion.Cause.ShouldBe(Cause.MessageLost, loser.ToText());
    }

    [Fact]
    public void A_bid_that_is_too_late_is_named()
    {
        Explanation found = Explain(new Workshop
        {
            Workers = 1,
            Jobs = 1,
            EndSeconds = 3,
            Link = new LinkSpec(SimDuration.FromMillis(400)),
            Options = new ContractNetOptions { MaxReannouncements = 0, ReplyWithin = SimDuration.FromMillis(500) },
        });

        found.Conclusion.Outcome.ShouldBe(ExplanationOutcome.NotDone);
        found.Conclusion.Cause.ShouldBe(Cause.BidTooLate, found.ToText());
        found.Conclusion.Sentence.ToText().ShouldContain("the bid of worker-0 came after the reply-by time 1s");
    }

    [Fact]
    public void A_crash_of_the_holder_is_named()
    {
        Explanation found = Explain(new Workshop
        {
            Workers = 1,
            Jobs = 1,
            EndSeconds = 60,
            Faults = [new Fault.Crash(Workshop.Worker(0), Stage.At(1), "burnt out") { Permanent = true }],
            Options = new ContractNetOptions { MaxReannouncements = 2 },
        });

        found.Conclusion.Outcome.ShouldBe(ExplanationOutcome.NotDone);
        found.Conclusion.Cause.ShouldBe(Cause.Crash, found.ToText());
        found.Conclusion.Sentence.ToText().ShouldContain("its holder worker-0 crashed at 1s (burnt out)");
    }

    [Fact]
    public void A_crash_explains_a_task_that_is_late()
    {
        Explanation found = Crew("contract-net", "job", """
            agents: [{ name: first }, { name: second }]
            tasks: [{ name: job, duration: 20s, due: 22s }]
            faults: [{ crash: first, at: 15s }, { crash: second, at: 1ms, repair: 1s }]
            """);

        found.Conclusion.Outcome.ShouldBe(ExplanationOutcome.Late, found.ToText());
        found.Conclusion.Cause.ShouldBe(Cause.Crash, found.ToText());
        found.Lines.ShouldContain(l => l.Kind == EntryKind.Reannouncement);
        found.Lines.Count(l => l.Kind == EntryKind.Award).ShouldBe(2);
    }

    [Fact]
    public void A_queue_at_the_holder_explains_a_task_that_is_late()
    {
        Explanation found = Crew("contract-net", "second", """
            agents: [{ name: only }]
            tasks: [{ name: first, duration: 40s, deadline: 41s }, { name: second, duration: 5s, due: 20s }]
            """);

        found.Conclusion.Outcome.ShouldBe(ExplanationOutcome.Late, found.ToText());
        found.Conclusion.Cause.ShouldBe(Cause.Queue, found.ToText());
        found.Conclusion.Sentence.ToText().ShouldContain("only was at first first");
    }

    [Fact]
    public void Work_that_takes_longer_than_there_is_explains_a_task_that_is_late()
    {
        Explanation found = Crew("contract-net", "job", """
            agents: [{ name: only }]
            tasks: [{ name: job, duration: 40s, due: 20s }]
            """);

        found.Conclusion.Outcome.ShouldBe(ExplanationOutcome.Late, found.ToText());
        found.Conclusion.Cause.ShouldBe(Cause.Work, found.ToText());
    }

    [Fact]
    public void A_task_whose_input_was_not_made_says_so()
    {
        Explanation found = Crew("contract-net", "after", """
            agents: [{ name: only, skills: [paint] }]
            tasks: [{ name: before, skills: [weld] }, { name: after, after: [before] }]
            """);

        found.Conclusion.Outcome.ShouldBe(ExplanationOutcome.NotDone, found.ToText());
        found.Conclusion.Cause.ShouldBe(Cause.Input, found.ToText());
        found.Conclusion.Sentence.ToText().ShouldContain("before, whose output it needs, was not done");
    }

    [Fact]
    public void An_input_that_was_made_late_explains_a_task_that_is_late()
    {
        Explanation found = Crew("contract-net", "after", """
            agents: [{ name: one }, { name: other }]
            tasks: [{ name: before, duration: 40s }, { name: after, duration: 5s, due: 20s, after: [before] }]
            """);

        found.Conclusion.Outcome.ShouldBe(ExplanationOutcome.Late, found.ToText());
        found.Conclusion.Cause.ShouldBe(Cause.Input, found.ToText());
        found.Conclusion.Sentence.ToText().ShouldContain("it needs the output of before");
    }

    [Fact]
    public void An_agent_that_is_outbid_loses_to_a_named_rival_by_a_margin()
    {
        var history = LiveHistory.Of(Load("contract-net", """
            agents: [{ name: slow }, { name: fast }]
            tasks: [{ name: job, duration: [20s, 10s] }]
            """));

        Explanation found = Explainer.Agent(history, "slow");
        found.Conclusion.Cause.ShouldBe(Cause.Outbid, found.ToText());
        found.Lines.Single(l => l.Kind == EntryKind.Defeat).Sentence.ToText()
            .ShouldBe("loses job to fast: 20 s against 10 s");
        Explainer.Task(history, "job").Lines.Single(l => l.Kind == EntryKind.Award).Sentence.ToText()
            .ShouldContain("the best of 2 bids, ahead by 10");
    }

    [Fact]
    public void What_the_run_does_not_know_is_said_to_be_unknown()
    {
        var history = LiveHistory.Of(new Workshop { EndSeconds = 1 }.Build());
        Explainer.Task(history, "nothing").Conclusion.Outcome.ShouldBe(ExplanationOutcome.Unknown);
        Explainer.Agent(history, "nobody").Conclusion.Outcome.ShouldBe(ExplanationOutcome.Unknown);
    }

    [Fact]
    public void Custom_events_count_in_the_history_and_the_working_time()
    {
        var job = new TaskId(0);
        var history = LiveHistory.Of(new Stage
        {
            EndSeconds = 10,
            Agents =
            [
                Stage.Actor("smith", () => new Scripted
                {
                    Start = (_, context) =>
                    {
                        context.Emit(new TaskAnnounced(job, "horseshoe", SimTime.Zero, SimTime.Never));
                        context.Emit(new TaskAwarded(job, 1, context.Self, 1));
                        context.Schedule(Stage.For(5), new Say("forged"));
                    },
                    Timer = (_, context, _) => context.Emit(new Forged(job, Stage.At(1))),
                }),
            ],
        }.Build(new EventLog()));

        Explainer.Task(history, "horseshoe").Lines.ShouldContain(l => l.At == Stage.At(5)
            && l.Kind == EntryKind.Work && l.Sentence.ToText() == "smith has forged it, 2s after the window");
        Explanation smith = Explainer.Agent(history, "smith");
        smith.Lines.ShouldContain(l => l.Sentence.ToText() == "horseshoe: has forged it, 2s after the window");
        smith.Conclusion.Sentence.ToText().ShouldContain("it worked 80 % of the time");
    }

    /// <summary>From the opening at 10 s to the end at 70 s, Ann is down for 10 s and works for the other 50 s.
    /// </summary>
    [Fact]
    public void Work_that_a_crash_breaks_off_is_not_idle_time()
    {
        Simulation day = Load("contract-net", """
            agents: [{ name: ann }]
            tasks: [{ name: one, duration: 20s }, { name: two, duration: 20s }]
            faults: [{ at: 40s, crash: ann, repair: 10s }]
            """);

        Explainer.Agent(LiveHistory.Of(day), "ann").Conclusion.Sentence.ToText()
            .ShouldContain("it worked 71 % of the time and was idle 14 %, down 14 %");
    }

    /// <summary>Bob carries from 10 s to 60 s. Ann hears of his crash at 63 s, waits 20 s for Cat, and ends at 183 s.
    /// </summary>
    [Fact]
    public void Work_that_a_team_gives_up_counts_for_each_member()
    {
        Simulation day = TextRuns.Load("""
            taskswarm: 1
            kind: assignment
            name: move
            duration: 1h
            allocation: { heartbeat: 1s }
            agents:
              - { name: ann, skills: [lift], at: [0m, 0m], speed: 1m/s }
              - { name: bob, skills: [lift], at: [0m, 0m], speed: 1m/s }
              - { name: cat, skills: [lift], at: [20m, 0m], speed: 1m/s }
            tasks: [{ name: sofa, skills: [lift, lift], duration: 100s, at: [0m, 0m] }]
            faults: [{ at: 60s, crash: bob, permanent: true }]
            """);

        Explainer.Agent(LiveHistory.Of(day), "bob").Conclusion.Sentence.ToText().ShouldContain("it worked 27 %");
    }

    private static Explanation Cut(Workshop shop, double from, double until) => Explain(shop with
    {
        Cuts = [new LinkCut(Stage.At(from), Stage.At(until), new HashSet<AgentId> { Foreman })],
    });

    private static Explanation Explain(Workshop shop) => Explainer.Task(LiveHistory.Of(shop.Build()), "job-0");

    private static Explanation Crew(string strategy, string task, string rest) =>
        Explainer.Task(LiveHistory.Of(Load(strategy, rest)), task);

    private static Simulation Load(string strategy, string rest)
    {
        ScenarioResult loaded = Shipped.Loader.LoadText("some.yaml", $$"""
            taskswarm: 1
            kind: assignment
            name: some
            duration: 5min
            network: { latency: 5ms }
            allocation: { strategy: {{strategy}} }
            {{rest.ReplaceLineEndings("\n")}}

            """, ScenarioOverrides.None);
        loaded.Problems.Select(p => p.ToString()).ShouldBeEmpty();
        return loaded.Simulation!;
    }

    private static Explanation Town(string task, string requests, string? vehicle, string strategy = "contract-net")
    {
        string text = SomeTown.With(requests).Replace(
            "capacity: { kg: 10 }", "capacity: { kg: 10 }" + (vehicle is null ? "" : ", " + vehicle),
            StringComparison.Ordinal);
        text = text.Replace("heartbeat: 10s", $"heartbeat: 10s, strategy: {strategy}", StringComparison.Ordinal);
        return Explainer.Task(LiveHistory.Of(SomeTown.Load(text)), task);
    }

    private sealed record Forged(TaskId Task, SimTime Began) : DomainEvent, IExplainedEvent
    {
        public WorkInterval? Work() => new(Began);

        public EventExplanation Explain() =>
            new(ExplanationKind.Work, Task, "has forged it, 2s after the window") { Late = Stage.For(2) };
    }
}
