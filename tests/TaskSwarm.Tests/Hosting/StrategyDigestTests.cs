using Serilog.Core;
using Shouldly;
using TaskSwarm.Hosting.Runs;
using TaskSwarm.Kernel.Runs;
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
        ShouldBeOneRun(StrategyPairs.Load(kind, strategy), TestExtent.IsAll ? [Actors, MoreThanNeeded] : [Actors]);

    private static void ShouldBeOneRun(Simulation simulation, params HostSettings[] layouts)
    {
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

    private static RunResult Run(Simulation simulation, HostSettings settings) =>
        new RunService(Logger.None)
            .Carry(new RunCore(simulation, settings.FirstRegions), settings, _ => { }, CancellationToken.None);
}
