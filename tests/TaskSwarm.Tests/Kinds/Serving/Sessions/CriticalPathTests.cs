using Shouldly;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Reports.Explain;
using TaskSwarm.Reports.Explain.Jobs;
using TaskSwarm.Tests.Hosting;
using Xunit;

namespace TaskSwarm.Tests.Kinds.Serving.Sessions;

/// <summary>Explains sessions on the engines of <see cref="SessionRuns"/>. All arrive within a few microseconds.
/// </summary>
public sealed class CriticalPathTests
{
    private const string Fork = """
        { name: plan, only: fast, prompt: 10, output: 100 }, { name: search, after: plan, takes: 3s },
        { name: draft, after: plan, only: middle, prompt: 10, output: 100 },
        { name: merge, after: [search, draft], only: slow, prompt: 10, output: 10 }
        """;

    [Fact]
    public void The_path_takes_the_longer_of_two_branches()
    {
        Explanation explanation = Explain(Fork);

        PathOf(explanation).ShouldBe(["plan", "search", "merge"]);
        TimesOf(explanation).ShouldBe([0, 1 + 0.5, 3], 1e-3);
        explanation.Job!.Spans.Count.ShouldBe(4);
        explanation.Conclusion.Outcome.ShouldBe(ExplanationOutcome.Done);
        explanation.ToText().ShouldMatch(@"Critical path of agent-1:\n  step +queueing +computing +tools +by\n  plan ");
    }

    [Fact]
    public void A_call_has_the_trace_of_its_session() =>
        Explain(Fork, subject: "agent-1/draft").Job!.Name.ShouldBe("agent-1");

    [Fact]
    public void Of_the_first_two_answers_the_second_counts_and_not_the_cancelled_third()
    {
        Explanation explanation =
            Explain("{ name: ask, only: [fast, middle, slow], count: 3, first: 2, prompt: 10, output: 100 }");

        PathOf(explanation).ShouldBe(["ask/2"]);
        TimesOf(explanation).ShouldBe([0, 2, 0], 1e-3);
        explanation.Job!.Spans.Select(span => span.State)
            .ShouldBe([TaskState.Done, TaskState.Done, TaskState.Cancelled]);
    }

    [Fact]
    public void The_third_session_queues_for_two_uses_of_a_tool() => TimesOf(Explain(
        "{ name: run, takes: 2s, capacity: 1 }, { name: tell, after: run, only: fast, prompt: 10, output: 100 }",
        sessions: 3, subject: "agent-3")).ShouldBe([4, 1, 2], 1e-3);

    [Theory]
    [InlineData("requests[0].deadline=3s", "agent-2", 2, 1, TaskState.Started)]
    [InlineData("duration=3s", "agent-2", 2, 1, TaskState.Started)]
    [InlineData("duration=3s", "agent-3", 3, 0, TaskState.Announced)]
    public void A_path_can_end_in_a_tool_or_in_its_queue(
        string limit, string session, double queueing, double tools, TaskState state)
    {
        Explanation explanation = Explain(
            "{ name: run, takes: 2s, capacity: 1 }, { name: tell, after: run, only: fast, prompt: 10, output: 10 }",
            sessions: 3, subject: session, set: limit);

        TimesOf(explanation).ShouldBe([queueing, 0, tools], 1e-3);
        explanation.Job!.Spans.ShouldHaveSingleItem().State.ShouldBe(state);
        explanation.Conclusion.Outcome.ShouldBe(ExplanationOutcome.NotDone);
    }

    [Fact]
    public void What_follows_a_checker_waits_for_the_attempt_that_has_passed() => PathOf(Explain("""
        { name: work, only: fast, prompt: 10, output: 100 },
        { name: check, after: work, takes: 1s, checker: { of: work, falseAccept: 100%, retries: 3 } },
        { name: send, after: check, takes: 1s }
        """)).ShouldBe(["work", "check", "send"]);

    [Fact]
    public void All_attempts_of_a_session_that_never_passes_are_on_its_path() => PathOf(Explain("""
        { name: work, only: fast, prompt: 10, output: 100 },
        { name: check, after: work, takes: 1s, checker: { of: work, falseReject: 100%, retries: 1 } }
        """)).ShouldBe(["work", "check", "work#2", "check#2"]);

    [Fact]
    public void Work_that_a_crash_has_cost_is_lost_and_not_computing()
    {
        Explanation explanation = Explain(
            "{ name: ask, only: slow, prompt: 10, output: 100 }",
            set: "faults=[{ at: 2s, crash: slow, repair: 1s }]");

        TimesOf(explanation)[1].ShouldBe(5, 1e-3);
        TimesOf(explanation)[3].ShouldBeGreaterThanOrEqualTo(2 - 1e-3);
        explanation.Lines.ShouldContain(line => line.Kind == EntryKind.Reannouncement);
    }

    [Fact]
    public void Work_on_an_instance_that_never_returns_is_lost_too()
    {
        double[] times = TimesOf(Explain(
            "{ name: ask, only: slow, prompt: 10, output: 100 }",
            set: "faults=[{ at: 2s, crash: slow, permanent: true }]"));

        times[..3].ShouldBe([0, 0, 0], 1e-3);
        times[3].ShouldBeGreaterThan(2);
    }

    [Fact]
    public void An_outage_of_the_router_is_named() =>
        Explain(Fork, set: "faults=[{ at: 900ms, crash: router, repair: 500ms }]").ToText()
            .ShouldContain("No step could begin in the 500 ms that router was down.");

    [Fact]
    [Trait("Category", "Long")]
    public void The_paths_of_random_sessions_with_a_crash_add_up_to_their_latency()
    {
        foreach (int seed in LawSeeds.From(1, TestExtent.Of(10, 100)))
        {
            string text = new Regret.RandomPipeline(seed).Scenario("strategy: contract-net")
                + "faults: [{ at: 3s, crash: b, repair: 2s }]";
            var run = LiveHistory.Of(Shipped.Loader.LoadText("pipeline.yaml", text, new()).Simulation!);

            JobTrace[] jobs =
            [
                .. Enumerable.Range(1, (int)run.Result.Metric("sessions.total"))
                    .Select(number => Explainer.Task(run, $"job-{number}").Job!),
            ];

            foreach (JobTrace job in jobs.Where(job => job.Spans.Count > 0))
            {
                JobInterval[] path = [.. job.CriticalPath.SelectMany(span => span.Critical)];
                path.Select(part => part.From).Append(job.Until)
                    .ShouldBe(path.Select(part => part.Until).Prepend(job.Arrival), $"{job.Name} of seed {seed}");
            }

            jobs.Where(job => job.End is JobFact.Done).Select(job => job.Parts.Sum(part => part.Took.Seconds))
                .DefaultIfEmpty().Average()
                .ShouldBe(run.Result.Metrics.Find("sessions.latency.seconds.mean") ?? 0, 1e-6, $"seed {seed}");
        }
    }

    private static Explanation Explain(
        string steps, int sessions = 1, string subject = "agent-1", string set = "seed=1")
    {
        string text = SessionRuns.Text(steps, $"count: {sessions}, every: 1us");
        return Explainer.Task(
            LiveHistory.Of(Shipped.Loader.LoadText("steps.yaml", text, new() { Set = [set] }).Simulation!), subject);
    }

    private static string[] PathOf(Explanation explanation) =>
        [.. explanation.Job!.CriticalPath.Select(explanation.Job.StepOf)];

    /// <summary>Seconds of queueing, computing, tools, and if there are any, lost ones.</summary>
    private static double[] TimesOf(Explanation explanation) =>
        [.. explanation.Conclusion.Parts.Select(part => part.Seconds)];
}
