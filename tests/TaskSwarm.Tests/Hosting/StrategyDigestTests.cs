using Serilog.Core;
using Shouldly;
using TaskSwarm.Hosting.Runs;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Scenarios.Format;
using TaskSwarm.Tests.AllKinds;
using Xunit;

namespace TaskSwarm.Tests.Hosting;

/// <summary>Every strategy of every kind gives the same run on every host. The kind's template is the test scenario, so
/// new kinds and strategies are covered automatically.</summary>
public sealed class StrategyDigestTests
{
    private static readonly HostSettings Oracle = new(HostKind.Sequential, 1, 1);

    private static readonly HostSettings Actors = new(HostKind.Actors, 2, 3);

    private static readonly HostSettings MoreThanNeeded = new(HostKind.Actors, 4, 8);

    [Theory]
    [Trait("Category", "Long")]
    [MemberData(nameof(StrategyPairs.Rows), MemberType = typeof(StrategyPairs))]
    public void A_strategy_makes_one_run_as_actors_and_in_one_loop(string kind, string strategy) =>
        ShouldBeOneRun(Template(kind, strategy), TestExtent.IsAll ? [Actors, MoreThanNeeded] : [Actors]);

    private static void ShouldBeOneRun(Simulation? simulation, params HostSettings[] layouts)
    {
        if (simulation is null)
        {
            return;
        }

        RunResult oracle = Run(simulation, Oracle);
        oracle.Failure.ShouldBeNull();
        oracle.Violations.ShouldBeEmpty();
        foreach (HostSettings layout in layouts)
        {
            RunResult run = Run(simulation, layout);
            run.Digest.ShouldBe(oracle.Digest, layout.ToString());
            run.Metrics.Values.ShouldBe(oracle.Metrics.Values, layout.ToString());
        }
    }

    /// <summary>The kind's template with a strategy; null if the strategy refuses it, which must be reported.</summary>
    private static Simulation? Template(string kind, string strategy)
    {
        ScenarioResult loaded = Shipped.LoadTemplate(kind, strategy);
        if (loaded.Simulation is null)
        {
            loaded.Problems.ShouldHaveSingleItem().ToString().ShouldContain(strategy);
        }

        return loaded.Simulation;
    }

    private static RunResult Run(Simulation simulation, HostSettings settings) =>
        new RunService(Logger.None)
            .Carry(new RunCore(simulation, settings.FirstRegions), settings, _ => { }, CancellationToken.None);
}
