using Shouldly;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Serving.Agents;
using TaskSwarm.Serving.Sessions;
using TaskSwarm.Tests.Kinds.Serving.Sessions;
using Xunit;

namespace TaskSwarm.Tests.AllKinds.Audits;

public sealed class ServingAuditTests
{
    /// <summary>Each of two answers costs 1,000 * 2 + 100 * 10 millionths of a dollar.</summary>
    private const string Fleet = """
        taskswarm: 1
        kind: serving
        name: two-questions
        duration: 10min
        models:
          - { name: m, architecture: Llama-3.1-8B, price: { input: 2, output: 10 }, context: 8000 }
          - { name: other, architecture: Llama-3.1-8B }
        instances:
          - { name: g, model: m, accelerator: H100 }
          - { name: spare, model: other, accelerator: H100, standby: true }
        scaling: { above: 100, below: 0 }
        requests:
          - name: q
            arrivals: { from: 1s, every: 5s, count: 2, prompt: 1000, output: 100, spread: 0 }
            firstToken: 2s
        """;

    [Theory]
    [Trait("Category", "Long")]
    [InlineData("context: 8000", "context: 1099", "context: q-1 has 1100 tokens, but g holds 1099")]
    [InlineData("model: m,", "model: m, cacheTokens: 512,", "context: q-2 has 1100 tokens, but g holds 512")]
    [InlineData("output: 10 ", "output: 20 ", "totals: cost.usd is 0.006, but the events give 0.008")]
    [InlineData("model: m,", "model: m, pricePerHour: 3,", "totals: cost.usd is 0.006, but")]
    [InlineData("firstToken: 2s", "firstToken: 1ms", "totals: requests.within.level.share is 1, but the events give 0")]
    [InlineData("firstToken: 2s", "perToken: 1ms", "totals: requests.late is 0, but the events give 2")]
    [InlineData("firstToken: 2s", "deadline: 100ms", "service levels: q-1 counts as done 60")]
    [InlineData("from: 1s", "from: 0s", "service levels: q-1 is timed from 1 s after its arrival")]
    [InlineData(
        "firstToken: 2s", "\n  - { name: lost, arrivals: { every: 1ms, count: 1, prompt: 9, output: 9 } }",
        "tasks: lost-3 is missing from the result")]
    public void What_the_fleet_ignores_of_its_scenario_is_found(string followed, string written, string finding) =>
        Forgery.OfScenario(Fleet.Replace(followed, written, StringComparison.Ordinal), Fleet)
            .ShouldContain(found => found.StartsWith(finding, StringComparison.Ordinal));

    [Fact]
    public void A_request_that_is_done_without_an_answer_is_found() =>
        Forgery.OfEvents<RequestAnswered>(Fleet, answer => answer with { IsAccepted = answer.Task.Number == 0 })
            .ShouldBe(["tasks: q-2 counts as done without an accepted answer"]);

    [Fact]
    public void A_request_that_is_done_twice_is_found() =>
        Forgery.OfEvents<TaskCompleted>(Fleet, done => done with { Task = new TaskId(0) })
            .ShouldBe(["tasks: q-1 counts as done, but was not waiting for an answer"]);

    [Fact]
    public void A_session_that_ends_twice_or_never_is_found() => Forgery
        .OfEvents<SessionDone>(
            SessionRuns.Text("{ name: a, only: fast, prompt: 1, output: 1 }", "count: 2"),
            done => done with { Session = 0, SessionName = "agent-1" })
        .ShouldBe(["tasks: agent-1 ends a second time", "tasks: agent-2 has never ended"], ignoreOrder: true);

    [Fact]
    public void An_answer_without_a_model_is_found() =>
        Forgery.OfEvents<ModelLoaded>(Fleet, loaded => loaded with { IsReady = false })
            .ShouldContain("tasks: q-1 is answered by g, which has no model loaded");

    [Fact]
    public void A_token_before_its_request_is_found() =>
        Forgery.OfEvents<RequestAnswered>(Fleet, answer => answer with { FirstToken = SimTime.Zero })
            .ShouldContain("service levels: q-1 has its first token before its arrival or after its last token");

    [Theory]
    [InlineData("tasks.done")]
    [InlineData("instances.utilisation")]
    public void A_total_that_the_events_do_not_give_is_found(string metric) =>
        Forgery.OfMetric(Fleet, metric, 1).ShouldContain(found => found.Contains(metric, StringComparison.Ordinal));

    [Fact]
    public void Answers_that_the_run_counts_as_late_are_no_finding() =>
        TextRuns.Run(Fleet + "\n    perToken: 1ms").Metrics.Find("requests.late").ShouldBe(2);
}
