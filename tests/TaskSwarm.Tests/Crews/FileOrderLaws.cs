using Shouldly;
using TaskSwarm.Kernel.Random;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Tests.AllKinds;
using Xunit;
using static System.FormattableString;

namespace TaskSwarm.Tests.Crews;

/// <summary>
/// The order of the tasks and agents in a file does not change the mean result. Two shuffles are equally bad on
/// average, so the law also compares the orders that would help and harm a strategy most if it followed them.
/// </summary>
public sealed class FileOrderLaws
{
    private const int Files = 8;
    private const int Tasks = 12;

    /// <summary>Searches draw their moves by index, so each order gives them other luck.</summary>
    private const double Tolerance = 0.04;

    /// <summary>The first two follow the file by definition, and the last plans no crews.</summary>
    private static readonly string[] Exempt = ["static", "fifo", "large-neighbourhood-search"];

    public static TheoryData<string> Allocations =>
    [
        .. Shipped.Strategies.All.Where(s => !Exempt.Contains(s.Name)).SelectMany(
            s => s.Rules.Skip(1).Select(rule => $"{s.Name}, rule: {rule}").Prepend(s.Name)),
    ];

    /// <summary>Tasks that differ only in their places, listed along the road, or from one end to the other and back.
    /// </summary>
    [Theory]
    [Trait("Category", "Long")]
    [MemberData(nameof(Allocations))]
    [Trait("Category", "Exhaustive")]
    public void The_order_of_places_in_a_file_does_not_change_the_mean_makespan(string allocation) =>
        AssertSameMeans(allocation, random =>
        {
            int[] places = [.. Enumerable.Range(0, Tasks).Select(_ => random.NextInt(2000) - 1000).Order()];
            string[] tasks =
                [.. places.Select(x => Invariant($"at: [{x}m, {random.NextInt(50)}m], duration: 30s"))];
            string[] agents =
            [
                .. Enumerable.Range(0, 1 + random.NextInt(3))
                    .Select(a => Invariant($"at: [{random.NextInt(200) - 100}m, 0m], speed: {3 - a}m/s")),
            ];
            return new Listing(agents, tasks);
        });

    /// <summary>The longest tasks are best begun first, and agents with a rare skill are best kept free.</summary>
    [Theory]
    [Trait("Category", "Long")]
    [Trait("Category", "Exhaustive")]
    [MemberData(nameof(Allocations))]
    public void The_order_of_durations_in_a_file_does_not_change_the_mean_makespan(string allocation) =>
        AssertSameMeans(allocation, random =>
        {
            IEnumerable<int> seconds = Enumerable.Range(0, Tasks).Select(_ => 5 + random.NextInt(20))
                .Select(root => root * root).OrderDescending();
            char Skill() => random.NextInt(4) == 0 ? 'b' : 'a';
            return new Listing(
                ["skills: [a]", "skills: [a]", "skills: [a, b]", "skills: [a, b]"],
                [.. seconds.Select(s => Invariant($"duration: {s}s, skills: [{Skill()}]"))]);
        });

    /// <summary>The robot goes 130 m one way and 260 m back, and works for 8 s.</summary>
    [Theory]
    [InlineData(100, -100, 110, -110, 120, -120, 130, -130)]
    [InlineData(-130, 130, -120, 120, -110, 110, -100, 100)]
    [InlineData(100, 110, 120, 130, -100, -110, -120, -130)]
    public void CBBA_finishes_one_side_of_a_road_before_the_other(params int[] places)
    {
        var listing = new Listing(
            ["at: [0m, 0m], speed: 1m/s"], [.. places.Select(x => Invariant($"at: [{x}m, 0m], duration: 1s"))]);

        MakespanOf("cbba", listing, seed: 1).ShouldBe(398, tolerance: 0.01);
    }

    /// <summary>The same way, with 1 + 2 + ... + 8 s of work.</summary>
    [Fact]
    public void CBBA_does_not_cross_the_field_for_a_task_that_is_a_second_longer()
    {
        int[] places = [100, -100, 110, -110, 120, -120, 130, -130];
        var listing = new Listing(
            ["at: [0m, 0m], speed: 1m/s"],
            [.. places.Select((x, at) => Invariant($"at: [{x}m, 0m], duration: {at + 1}s"))]);

        MakespanOf("cbba", listing, seed: 1).ShouldBe(390 + 36, tolerance: 0.01);
    }

    private static void AssertSameMeans(string allocation, Func<RandomStream, Listing> makeSorted)
    {
        var means = new SortedDictionary<string, double>(StringComparer.Ordinal);
        for (int seed = 1; seed <= Files; seed++)
        {
            var random = new RandomStream((ulong)seed, "file", "order");
            Listing sorted = makeSorted(random);
            (string Name, Listing Listing)[] orders =
            [
                ("sorted", sorted),
                ("reversed", sorted.Rearranged(lines => lines.Reverse())),
                ("alternating", sorted.Rearranged(FromBothEnds)),
                ("shuffled", sorted.Rearranged(lines => lines.OrderBy(_ => random.NextUInt64()))),
            ];
            foreach ((string name, Listing listing) in orders)
            {
                means[name] = means.GetValueOrDefault(name) + (MakespanOf(allocation, listing, seed) / Files);
            }
        }

        (means.Values.Max() / means.Values.Min()).ShouldBeLessThan(1 + Tolerance, string.Join(", ", means));
    }

    private static IEnumerable<string> FromBothEnds(IReadOnlyList<string> lines) =>
        lines.Select((_, at) => at % 2 == 0 ? lines[lines.Count - 1 - (at / 2)] : lines[at / 2]);

    /// <summary>Names follow the positions, so that sorting by name does not satisfy the law.</summary>
    private static double MakespanOf(string allocation, Listing listing, int seed)
    {
        static string ListOf(IReadOnlyList<string> lines, string prefix) =>
            string.Join(", ", lines.Select((line, at) => Invariant($"{{ name: {prefix}{at}, {line} }}")));

        // The solver's unit of effort takes far longer than that of the searches.
        double effort = allocation == "mip" ? 0.002 : 0.05;
        Simulation simulation = TextRuns.Load(Invariant($$"""
            taskswarm: 1
            kind: assignment
            name: listed
            seed: {{seed}}
            duration: 1d
            planning: 1min
            allocation: { strategy: {{allocation}}, effort: {{effort}}, heartbeat: 10min }
            agents: [{{ListOf(listing.Agents, "agent")}}]
            tasks: [{{ListOf(listing.Tasks, "task")}}]
            """));
        RunResult result = SequentialHost.Run(SomeCrews.WithoutOptimum(simulation));
        result.Violations.ShouldBeEmpty();
        result.Ledger.Done.ShouldBe(listing.Tasks.Count);
        return result.Metrics.Find("crew.makespan.seconds").ShouldNotBeNull();
    }

    /// <summary>The fields of each agent and task of a file, without their names.</summary>
    private sealed record Listing(IReadOnlyList<string> Agents, IReadOnlyList<string> Tasks)
    {
        public Listing Rearranged(Func<IReadOnlyList<string>, IEnumerable<string>> arrange) =>
            new([.. arrange(Agents)], [.. arrange(Tasks)]);
    }
}
