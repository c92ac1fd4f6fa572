using Shouldly;
using TaskSwarm.Allocation;
using TaskSwarm.App;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Scenarios;
using Xunit;

namespace TaskSwarm.Tests.App;

/// <summary>Reports name the failures and refusals of a program's classes.</summary>
public sealed class UserCodeReportTests : CommandLineTest
{
    private const string Units = """
        kind: workflow
        units: [{ name: unit, cores: 1 }]
        tasks: [{ name: job, work: 10 }]
        """;

    private const string Line = """
        kind: formation-flight
        drones: { count: 2 }
        allocation: { bidders: [drone-01] }
        formations: { line: { shape: line, spacing: 8m } }
        mission: { at: [0, 0, 8], legs: [{ formation: line, hold: 1s }] }
        """;

    [Fact]
    public void A_failing_strategy_is_named_by_run_and_replay_and_a_corrected_one_resumes()
    {
        const string Words = "Throwing.Choose threw InvalidOperationException";
        ScenarioCatalog faulty = TaskSwarmApp.Create().AddStrategy<Throwing>().Catalog;
        ScenarioCatalog corrected = TaskSwarmApp.Create().AddStrategy<FirstBid>().Catalog;
        string store = Path.Combine(_folder, "own.db");

        Call(faulty, "run", SaveScenario(Units), "--strategy", "own", "--store", store);
        _error.ToString().ShouldContain(Words);
        Call(corrected, "resume", "last", "--store", store).ShouldBe(ExitCode.Done);
        Call(faulty, "replay", "last", "--verify", "--store", store).ShouldBe(ExitCode.Differs);
        _out.ToString().ShouldContain($"made    {Words}");
    }

    [Theory]
    [InlineData("20s")]
    [InlineData("5min")]
    public void A_slot_that_a_bid_refuses_has_the_reason_of_that_bid(string duration)
    {
        Call(
            TaskSwarmApp.Create().AddBid<OnHoliday>("own").Catalog, "run", SaveScenario(Line), "--strategy", "own",
            "--duration", duration, "--store", "none");

        _out.ToString().ShouldContain("holiday");
    }

    private string SaveScenario(string sections)
    {
        string file = Path.Combine(_folder, "own.yaml");
        File.WriteAllText(file, $"taskswarm: 1\nname: own\nduration: 1h\n{sections}");
        return file;
    }

    private sealed class OnHoliday : BidRule
    {
        public override BidDecision Bid(BidCall call) => BidDecision.Refuse("holiday");
    }

    private class FirstBid : GreedyStrategy
    {
        public override string Name => "own";

        public override string Description => "the first bid";

        protected override TaskBid Choose(IReadOnlyList<TaskBid> bids) => bids[0];
    }

    private sealed class Throwing : FirstBid
    {
        protected override TaskBid Choose(IReadOnlyList<TaskBid> bids) => throw new InvalidOperationException();
    }
}
