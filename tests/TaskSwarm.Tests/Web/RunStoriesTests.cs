using System.Text.Json;
using Shouldly;
using TaskSwarm.Reports.Explain;
using TaskSwarm.Tests.Hosting;
using TaskSwarm.Web;
using Xunit;

namespace TaskSwarm.Tests.Web;

/// <summary>The stories in the file of a report.</summary>
public sealed class RunStoriesTests
{
    [Theory]
    [Trait("Category", "Long")]
    [InlineData("logistics", "contract-net")]
    [InlineData("workflow", "sequential-auction")]
    [MoreData("manufacturing", "priority")]
    [InlineData("workflow", "cbba")]
    public void One_pass_over_a_run_tells_the_same_stories_as_one_pass_for_each(string kind, string strategy)
    {
        var run = LiveHistory.Of(Shipped.LoadTemplate(kind, strategy).Simulation!);
        (string Key, Story Value)[] stories = [.. RunStories.Of(run, run.Result.Ledger)];

        stories.Length.ShouldBe(run.Facts.AgentNames.Count + run.Result.Ledger.Count);
        foreach ((string subject, Story story) in stories)
        {
            string name = subject[(subject.IndexOf(':', StringComparison.Ordinal) + 1)..];
            Explanation expected = subject.StartsWith("task:", StringComparison.Ordinal)
                ? Explainer.Task(run, name)
                : Explainer.Agent(run, name);
            JsonSerializer.Serialize(story).ShouldBe(JsonSerializer.Serialize(Story.Of(run.Facts, expected)));
        }
    }
}
