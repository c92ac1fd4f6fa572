using Shouldly;
using TaskSwarm.Hosting.Runs;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Scenarios.Format;
using Xunit;

namespace TaskSwarm.Tests.Hosting;

/// <summary>What a run left undone is told with reasons, although the run completed.</summary>
public sealed class ShortfallTests
{
    [Fact]
    public void Open_tasks_have_a_reason()
    {
        Shortfall shortfall = Of("""
            kind: workflow
            duration: 10min
            units: [ { name: node } ]
            tasks: [ { name: a, work: 300 }, { name: b, work: 400 }, { name: c, work: 400 } ]
            """);

        shortfall.Text.ShouldBe("2 of 3 tasks not done");
        shortfall.Undone.Select(u => u.Reason).ShouldBe(
        [
            "begun, but time ran out before it was reported done",
            "time ran out while waiting behind other work",
        ]);
    }

    [Fact]
    public void A_run_that_completes_all_tasks_has_no_shortfall() => Of("""
        kind: workflow
        duration: 10min
        units: [ { name: node } ]
        tasks: [ { name: a, work: 300 } ]
        """).IsNone.ShouldBeTrue();

    [Fact]
    public void Vehicles_that_block_each_other_are_a_gridlock()
    {
        // Each stream leaves the ring of four crossings by a road on which another one has to wait.
        (string From, string To, int[] Ring)[] streams =
        [
            ("west-1", "west-2", [11, 21, 22, 12]), ("south-2", "south-1", [21, 22, 12, 11]),
            ("east-2", "east-1", [22, 12, 11, 21]), ("north-1", "north-2", [12, 11, 21, 22]),
        ];
        IEnumerable<string> routes = streams.Select(stream =>
        {
            string[] places =
                [stream.From, .. stream.Ring.Select(c => $"crossing-{c / 10}-{c % 10}"), stream.To];
            return "  - { every: 2s, route: ["
                + string.Join(", ", places.Zip(places.Skip(1), (from, to) => $"{from}.{to}")) + "] }";
        });

        Of($$"""
            kind: traffic
            duration: 15min
            allocation: { strategy: fixed-time }
            grid: { columns: 2, rows: 2, spacing: 120m }
            vehicles:
            {{string.Join("\n", routes)}}
            """).Text.ShouldStartWith("gridlock since ");
    }

    private static Shortfall Of(string rest)
    {
        ScenarioResult loaded = Shipped.Loader.LoadText(
            "some.yaml", $"taskswarm: 1\nname: some\nseed: 1\n{rest.ReplaceLineEndings("\n")}\n",
            ScenarioOverrides.None);
        loaded.Problems.Select(p => p.ToString()).ShouldBeEmpty();
        return Shortfall.Of(SequentialHost.Run(loaded.Simulation!));
    }
}
