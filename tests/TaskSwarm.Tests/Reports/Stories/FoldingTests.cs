using Shouldly;
using TaskSwarm.Hosting.Runs;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Logistics.Runs;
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
    [InlineData(
        "logistics/city-couriers",
        "07:58  van-2 crashes.*09:10  drone-1 crashes.*10:12  van-2 crashes.*12:15  van-1 crashes"
        + ".*van-2 takes over order-.. from van-1.*14:10  bike-2 crashes.*Left out: .. more re-auctions")]
    public void A_shipped_story_is_short_and_tells_who_failed_who_noticed_and_who_took_over(string name, string told)
    {
        string[] lines = [.. StoryOf(LiveHistory.Of(ShippedRuns.Load($"scenarios/{name}.yaml")))];

        lines.Length.ShouldBeLessThanOrEqualTo(75);
        string.Join(' ', lines).ShouldMatch(told);
    }

    [Fact]
    public void Events_without_words_are_folded_between_the_first_five_and_the_last() =>
        StoryOf(new OnePerSecond(100, i => [new Rang(i)])).Skip(4).ShouldBe(
            ["4 s  anna reports “rang”: count 4", "and 94 more like this", "99 s  anna reports “rang”: count 99"]);

    [Fact]
    public void Folding_names_every_task_that_has_failed()
    {
        string[] lines = [.. StoryOf(new OnePerSecond(100, i => [new TaskExpired(new TaskId(i))]))];

        lines.Length.ShouldBeLessThan(15);
        lines.SelectMany(line => line.Split(' ', ',')).Where(word => word.StartsWith('j'))
            .ShouldBe(Enumerable.Range(0, 100).Select(i => $"j{i}"));
    }

    /// <summary>Every third second has a re-auction that moves two tasks.</summary>
    [Fact]
    public void Reauctions_after_the_first_are_counted_except_in_the_story_of_their_agent()
    {
        var ended = new ReauctionEnded(Rounds: 1, Improvements: 1, Swaps: 0, CostBefore: 10, CostAfter: 9);
        var run = new OnePerSecond(10, i => i switch
        {
            0 => [.. Enumerable.Range(0, 2).SelectMany(task => (DomainEvent[])[Announced(task), Awarded(task, 1)])],
            _ when i % 3 == 0 => [ended, Awarded(0, 1 + (i % 2)), Awarded(1, 1 + (i % 2))],
            8 => [Awarded(0, 0)],
            _ => [],
        });

        StoryOf(run).Skip(2).ShouldBe(
        [
            "3 s  anna ends a re-auction that saves 10% of the cost",
            "3 s  anna moves j0 from ben to cleo", "3 s  anna moves j1 from ben to cleo",
            "8 s  anna takes over j0 from ben",
            "Left out: 2 more re-auctions with 4 moves, the last at 9 s; see --agent anna or --events.",
        ]);
        StoryOf(run, new AgentId(0)).Count(line => line.Contains("moves", StringComparison.Ordinal)).ShouldBe(6);
    }

    [Fact]
    public void A_story_begins_before_its_run_is_read_to_the_end()
    {
        var run = new OnePerSecond(
            2000,
            i => i < 1000 ? [new TaskFailed(new TaskId(i), $"cause {i}")] : throw new InvalidOperationException());

        StoryOf(run).First().ShouldBe("0 s  j0 is given up: cause 0");
    }

    private static IEnumerable<string> StoryOf(IRunHistory run, AgentId? agent = null) =>
        new ReplayStory(run, new StoryScope(SimTime.Zero, SimTime.Never, agent)).Lines(default)
            .Select(line => line.Text.Trim());

    private static TaskAnnounced Announced(int task) => new(new TaskId(task), $"j{task}", SimTime.Zero, SimTime.Never);

    private static TaskAwarded Awarded(int task, int winner) => new(new TaskId(task), 1, new AgentId(winner), 0);

    private sealed record Rang(int Count) : DomainEvent;

    private sealed class OnePerSecond(int count, Func<int, DomainEvent[]> create) : IRunHistory
    {
        public RunMetadata Facts { get; } = new()
        {
            Name = "run",
            Simulation = Shipped.LoadTemplate("assignment", "contract-net").Simulation! with { Faults = [] },
            AgentNames = ["anna", "ben", "cleo"],
            AnnouncedName = task => $"j{task.Number}",
            SimulatedTime = SimTime.FromSeconds(count),
        };

        public IEnumerable<WindowRecord> Windows(SimTime from, SimTime to) => Enumerable.Range(0, count).Select(
            i => new WindowRecord(default, 0, [.. create(i).Select(e => RecordOf(i, e))], [], []));

        private static EventRecord RecordOf(int second, DomainEvent e) =>
            new(SimTime.FromSeconds(second), new AgentId(0), second, e);
    }
}
