using Shouldly;
using TaskSwarm.Scenarios.Format;
using Xunit;

namespace TaskSwarm.Tests.Kinds.Serving.Sessions;

/// <summary>In these steps, a star stands for the prompt and output of a call.</summary>
public sealed class SessionInputTests
{
    [Theory]
    [InlineData("{ name: a, after: b, * }, { name: b, after: a, * }", "[0].name: found the cycle a after b after a")]
    [InlineData("{ name: a, after: a, * }", "a loop or a checker repeats steps")]
    [InlineData("{ name: plan, * }, { name: b, after: plna, * }", "found \"plna\" (did you mean \"plan\"?)")]
    [InlineData("{ name: a, * }, { name: a, * }", "[1].name: found a second step called \"a\"")]
    [InlineData("{ name: a, only: [fats], * }", "[0].only[0]: found \"fats\" (did you mean \"fast\"?)")]
    [InlineData("{ name: a, * }, { name: b, takes: 1s, count: 2 }", "[1].count: found a field of a call beside takes")]
    [InlineData("{ name: a, prompt: 1 }", "[0].output: found nothing")]
    [InlineData("{ name: a, takes: 1s }", "found only tools")]
    [InlineData("{ name: a, capacity: 1, * }", "[0].capacity: found the capacity of a call")]
    [InlineData("{ name: a, count: 2, first: 3, * }", "[0].first: found 3; expected at most count, which is 2")]
    [InlineData("{ name: a, count: 2, votes: 3, * }", "[0].votes: found votes beside count or first")]
    [InlineData("{ name: a, votes: 5, * }", "[0].votes: found 5 votes; expected at most 3")]
    [InlineData("{ name: a, prompt: 200000, output: 1 }", "found a call of 200001 tokens")]
    [InlineData("{ name: a, * }, { name: b, continues: a, * }", "add a to after")]
    [InlineData("{ name: a, votes: 3, * }, { name: b, after: a, continues: a, * }", "which has several answers")]
    [InlineData("{ name: a, takes: 1s }, { name: b, after: a, continues: a, * }", "found the tool \"a\"")]
    [InlineData("{ name: a, * }, { name: b, checker: { of: a }, * }", "[1].checker.of: found \"a\"; expected a step")]
    [InlineData("{ name: a, loop: { from: a, mean: 5, max: 3 }, * }", "[0].loop.mean: found 5")]
    [InlineData(
        "{ name: a, * }, { name: b, after: a, checker: { of: a }, * }, { name: c, after: a, checker: { of: a }, * }",
        "let c come after b")]
    public void A_mistake_is_told_with_its_line_and_field(string steps, string expected)
    {
        string problem = ProblemOf(steps, "count: 1");

        problem.ShouldStartWith("some.yaml:20:");
        problem.ShouldContain("requests[0].steps");
        problem.ShouldContain(expected);
    }

    [Theory]
    [InlineData("{ name: a, * }", "count: 1, prompt: 5", "found prompt, output or turns beside steps")]
    [InlineData("", "count: 1, prompt: 5", "found no output")]
    public void Either_the_arrivals_or_the_steps_have_lengths(string steps, string arrivals, string expected) =>
        ProblemOf(steps, arrivals).ShouldContain(expected);

    [Fact]
    [Trait("Category", "Long")]
    public void Sessions_that_would_fill_the_memory_are_refused() => ProblemOf(
        """
        { name: a, count: 10, * }, { name: b, after: a, checker: { of: a, retries: 1000 }, * },
        { name: c, after: b, checker: { of: a, retries: 1000 }, * }
        """, "count: 1").ShouldContain("lower arrivals.count, retries or the rounds of loops");

    private static string ProblemOf(string steps, string arrivals) => Shipped.Loader.LoadText(
            "some.yaml",
            SessionRuns.Text(steps.Replace("*", "prompt: 1, output: 1", StringComparison.Ordinal), arrivals),
            ScenarioOverrides.None)
        .Problems.ShouldHaveSingleItem().ToString();
}
