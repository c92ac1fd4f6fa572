using Shouldly;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Tests.AllKinds;
using Xunit;
using Xunit.Abstractions;
using static System.FormattableString;

namespace TaskSwarm.Tests.Kinds.FormationFlight.Visits;

/// <summary>A strategy's name means in the air what it means in an assignment.</summary>
[Trait("Category", "Long")]
public sealed class VisitStrategyLaws(ITestOutputHelper output)
{
    private const string Peers = "initiator: peers, knownTo: all, ";

    private static readonly string[] Allocations =
    [
        "strategy: contract-net", "rule: plain", "rule: central", "strategy: iterated-contract-net",
        "strategy: sequential-auction", "strategy: combinatorial-auction", "strategy: cbba", "strategy: static",
        "strategy: priority", "strategy: load-balancing", "strategy: spt", "strategy: edd", "strategy: atc",
        "strategy: fifo", "strategy: longest-path", "strategy: genetic", "strategy: annealing",
        "strategy: quantum-annealing", "strategy: adaptive", "strategy: lp", "strategy: mip",
        $"{Peers}strategy: contract-net", $"{Peers}strategy: sequential-auction", $"{Peers}strategy: cbba",
        $"{Peers}strategy: cbaa", $"{Peers}strategy: pi",
    ];

    public static TheoryData<string> Strategies => [.. Allocations];

    /// <summary>This holds for the mean, and for 19 of 20 visits. A greedy rule can turn a second's difference into
    /// another allocation, such as a far point for the slowest drone.</summary>
    [Theory]
    [MemberData(nameof(Strategies))]
    public void A_flight_takes_at_most_15_percent_longer_than_its_assignment_beyond_taking_off_and_speeding_up(
        string allocation)
    {
        List<string> slower = [];
        List<double> ratios = [];
        foreach (int seed in LawSeeds.From(1, TestExtent.Of(1, 100)))
        {
            var twin = new TwinProblem(seed, maxPoints: 12);
            RunResult assigned = TextRuns.RunWithoutOptimum(twin.Assignment(allocation));
            RunResult flown = TextRuns.Run(twin.Flight(allocation));
            double net = flown.Ledger.Tasks.GroupBy(task => task.Holder.Index)
                .Max(route => route.Max(task => task.EndedAt.Seconds) - twin.Overhead(route.Key, route.Count()));
            flown.Ledger.Done.ShouldBe(twin.Points);
            ratios.Add(net / EndOf(assigned));
            slower.AddRange(ratios[^1] > 1.15 ? [Invariant($"seed {seed}: {ratios[^1]:0.00}")] : []);
        }

        output.WriteLine(
            Invariant($"ratios from {ratios.Min():0.00} to {ratios.Max():0.00}, mean {ratios.Average():0.00}"));
        ratios.Average().ShouldBeLessThanOrEqualTo(1.15);
        slower.Count.ShouldBeLessThanOrEqualTo(ratios.Count / 20, string.Join("; ", slower));
    }

    [Fact]
    public void On_up_to_ten_points_no_strategy_beats_the_exact_one_by_more_than_5_percent()
    {
        List<string> better = [];
        foreach (int seed in LawSeeds.From(1, TestExtent.Of(1, 50)))
        {
            var twin = new TwinProblem(seed, maxPoints: 10);
            double exact = EndOf(TextRuns.Run(twin.Flight("strategy: mip")));
            better.AddRange(
                from allocation in Allocations
                let ratio = EndOf(TextRuns.Run(twin.Flight(allocation))) / exact
                where ratio < 0.95
                select Invariant($"seed {seed}: {ratio:0.000} by\n{twin.Flight(allocation)}"));
        }

        better.ShouldBeEmpty();
    }

    private static double EndOf(RunResult run) => run.Ledger.Tasks.Max(task => task.EndedAt.Seconds);
}
