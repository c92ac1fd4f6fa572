using System.Text.Json.Nodes;
using Shouldly;
using TaskSwarm.App;
using Xunit;

namespace TaskSwarm.Tests.Kinds.Serving.Teams;

/// <summary>Three models vote on 40 tasks. Each answer takes 4 s and costs a cent. The model a is always right, and so
/// is asked first; b is always wrong, and c is right on even tasks. So a's answer leads every vote.</summary>
public sealed class VoteTests : TeamTest
{
    private string Quiz => Write("quiz.csv", Table("task,model,answer,expected,usd,seconds", 50, task => $"""
        {task},a,yes,yes,0.01,4
        {task},b,no,yes,0.01,4
        {task},c,{(task % 2 == 0 ? "yes" : "maybe")},yes,0.01,4
        """));

    [Theory]
    [InlineData("faults=[{ at: 0s, crash: b, permanent: true }]")]
    [InlineData("faults=[{ at: 0s, crash: [b, c], permanent: true }]")]
    [InlineData("faults=[{ at: 6s, crash: [b, c], permanent: true }]")]
    [InlineData("faults=[{ at: 6s, crash: [b, c], repair: 10min }]")]
    [InlineData("faults=[{ at: 0s, crash: [b, c], permanent: true }, { at: 6s, crash: router, repair: 5s }]")]
    [InlineData("outcomes.deadline=6s")]
    [InlineData("allocation.maxReannouncements=0")]
    public void A_vote_that_cannot_go_on_is_decided_by_the_answers_that_have_come(string change)
    {
        JsonNode run = Run(Quiz, Set("outcomes.votes=3", change));

        ((int)run["tasks"]!["done"]!).ShouldBe(40);
        Metric(run, "outcomes.correct.share").ShouldBe(1);
        Metric(run, "tasks.response.seconds.max").ShouldBeLessThan(30);
    }

    [Fact]
    public void A_voter_that_is_slower_than_it_has_bid_does_not_let_the_task_expire()
    {
        JsonNode run = Run(Quiz, Set(
            "outcomes.votes=3", "outcomes.deadline=9s", "allocation.heartbeat=1min",
            "faults=[{ at: 5s, crash: [b, c], permanent: true }]"));

        Metric(run, "outcomes.correct.share").ShouldBe(1);
        Metric(run, "tasks.response.seconds.max").ShouldBe(9);
    }

    /// <summary>All tasks have begun before the first ballot comes, and further ballots are dear.</summary>
    [Fact]
    public void A_budget_that_is_used_up_ends_the_votes_that_have_begun()
    {
        string table = Table("task,model,answer,expected,usd,seconds", 100, task => $"""
            {task},a,{(task % 3 == 0 ? "no" : "yes")},yes,0.001,4
            {task},b,{(task % 3 == 1 ? "no" : "yes")},yes,0.02,4
            {task},c,{(task % 3 == 2 ? "no" : "yes")},yes,0.03,4
            """);

        JsonNode run = Run(
            Write("dear.csv", table), Set("outcomes.votes=3", "outcomes.every=40ms", "outcomes.budget=0.01"));

        ((int)run["tasks"]!["done"]!).ShouldBe(80);
        Metric(run, "outcomes.cost.per.task.usd").ShouldBeLessThanOrEqualTo(0.01);
    }

    [Fact]
    public void The_summary_counts_the_votes_that_were_decided_early() =>
        Say(ExitCode.Done, ["run", Quiz, "--store", "none", .. Set("outcomes.votes=3", "outcomes.deadline=6s")])
            .ShouldContain("no further model could be asked: 40 votes");
}
