using System.Text.Json.Nodes;
using Shouldly;
using Xunit;

namespace TaskSwarm.Tests.App;

public sealed class EventLogTests : TwoRobotsTest
{
    [Theory]
    [InlineData("-v", false)]
    [InlineData("-vv", true)]
    public void Failures_are_verbose_and_negotiation_is_debug(string level, bool hasAwards)
    {
        JsonNode result = JsonNode.Parse(Run(level, "--log-file", PathOf("log"), "--format", "json"))!;

        _error.ToString().ShouldContain("info: [50 s] anna crashes and is down until 30 min 50 s");
        _error.ToString().Contains("assigns pump to anna", StringComparison.Ordinal).ShouldBe(hasAwards);
        JsonNode[] entries = [.. File.ReadLines(PathOf("log")).Select(line => JsonNode.Parse(line)!)];
        entries.Select(e => $"{e["Run"]}").Distinct().ShouldBe([$"{result["run"]}"]);
        JsonNode crash = entries.Single(e => $"{e["Event"]}" == "AgentCrashed");
        $"{crash["@mt"]}|{crash["Agent"]}|{crash["SimulatedSeconds"]}"
            .ShouldBe("{Agent} crashes and is down until {Value}|anna|50");
        $"{entries.Last(e => $"{e["Event"]}" == "TaskAwarded")["Task"]}".ShouldBe("pump");
    }

    [Fact]
    public void A_fork_logs_from_its_instant_on_and_knows_who_is_down()
    {
        Run();
        Do("fork", "last", "--at", "55s", "--host", "sequential", "-v");

        _error.ToString().ShouldMatch("(?s)dispatcher notices that anna has failed.*ben takes over pump from anna");
        _error.ToString().ShouldNotContain("crashes");
    }
}
