using Shouldly;
using TaskSwarm.Hosting.Runs;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Reports.Stories;
using TaskSwarm.Tests.AllKinds;
using TaskSwarm.Tests.Hosting;
using Xunit;

namespace TaskSwarm.Tests.Reports.Stories;

public sealed class FoldingTests
{
    /// <summary>The summary below a story takes up to 25 of 100 lines.</summary>
    [Theory]
    [Trait("Category", "Long")]
    [InlineData(
        "formation-flight/v-formation",
        "45 s  drone-05 crashes.*ground notices that drone-05.*takes over leg-1-vee-slot-.. from drone-05"
        + ".*75 s  drone-02 crashes.*takes over the lead")]
    [InlineData(
        "assignment/two-halls",
        "3 min  lift-1 crashes, and the supervisor of squad lifts escalates.*squad north restarts"
        + ".*6 min  lift-2 crashes.*squad north is stopped.*notices that lift-2.*cart-. takes over")]
    public void A_shipped_story_is_short_and_tells_who_failed_who_noticed_and_who_took_over(string name, string told)
    {
        string[] lines = [.. StoryOf(LiveHistory.Of(ShippedRuns.Load($"scenarios/{name}.yaml")))];

        lines.Length.ShouldBeLessThanOrEqualTo(75);
        string.Join(' ', lines).ShouldMatch(told);
    }

    [Fact]
    public void Events_without_words_are_folded_between_the_first_five_and_the_last() =>
        StoryOf(new OnePerSecond(100, i => new Rang(i))).Skip(4).ShouldBe(
            ["4 s  anna reports “rang”: count 4", "and 94 more like this", "99 s  anna reports “rang”: count 99"]);

    [Fact]
    public void Folding_names_every_task_that_has_failed()
    {
        string[] lines = [.. StoryOf(new OnePerSecond(100, i => new TaskExpired(new TaskId(i))))];

        lines.Length.ShouldBeLessThan(15);
        lines.SelectMany(line => line.Split(' ', ',')).Where(word => word.StartsWith('j'))
            .ShouldBe(Enumerable.Range(0, 100).Select(i => $"j{i}"));
    }

    [Fact]
    public void A_story_begins_before_its_run_is_read_to_the_end()
    {
        var run = new OnePerSecond(
            2000, i => i < 1000 ? new TaskFailed(new TaskId(i), $"cause {i}") : throw new InvalidOperationException());

        StoryOf(run).First().ShouldBe("0 s  j0 is given up: cause 0");
    }

    private static IEnumerable<string> StoryOf(IRunHistory run) =>
        new ReplayStory(run, new StoryScope(SimTime.Zero, SimTime.Never)).Lines(default).Select(l => l.Text.Trim());

    private sealed record Rang(int Count) : DomainEvent;

    private sealed class OnePerSecond(int count, Func<int, DomainEvent> create) : IRunHistory
    {
        public RunFacts Facts { get; } = new()
        {
            Name = "run",
            Simulation = Shipped.LoadTemplate("assignment", "contract-net").Simulation! with { Faults = [] },
            AgentNames = ["anna"],
            AnnouncedName = task => $"j{task.Number}",
            SimulatedTime = SimTime.FromSeconds(count),
        };

        public IEnumerable<WindowRecord> Windows(SimTime from, SimTime to) => Enumerable.Range(0, count).Select(
            i => new WindowRecord(default, 0, [new(SimTime.FromSeconds(i), new AgentId(0), i, create(i))], [], []));
    }
}
