using Shouldly;
using TaskSwarm.App.Clusters;
using TaskSwarm.Cluster;
using TaskSwarm.Scenarios.Format;
using Xunit;

namespace TaskSwarm.Tests.App;

public sealed class DivisionAdviceTests
{
    private const string Couriers = "scenarios/logistics/city-couriers.yaml";
    private const string Flight = "scenarios/formation-flight/v-formation.yaml";

    [Fact]
    public void A_fleet_with_one_dispatcher_is_told_of_districts() =>
        Advice(Couriers, 4).ShouldNotBeNull().ShouldMatch("one dispatcher.*--set districts");

    [Fact]
    public void A_workflow_is_not_told_of_districts() =>
        Advice("scenarios/workflow/three-tasks.yaml", 4).ShouldNotBeNull().ShouldNotContain("district");

    [Fact]
    public void A_small_swarm_is_told_of_many_runs() =>
        Advice(Flight, 4).ShouldNotBeNull().ShouldMatch("too little work.*compare, sweep or stress");

    [Fact]
    public void One_node_divides_nothing() => Advice(Couriers, 1).ShouldBeNull();

    [Fact]
    public void A_large_swarm_is_not_warned() => Advice(Flight, 4, "drones.count=400").ShouldBeNull();

    private static string? Advice(string file, int nodes, params string[] set) => DivisionAdvice.For(
        Shipped.Loader.LoadFile(WorkingCopy.PathOf(file), new ScenarioOverrides { Set = set }).Simulation!,
        new ClusterRunSettings(new ClusterSettings(), nodes, TimeSpan.Zero));
}
