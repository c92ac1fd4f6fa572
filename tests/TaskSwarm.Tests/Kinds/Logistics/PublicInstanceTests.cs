using System.Globalization;
using Shouldly;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Logistics.Import;
using TaskSwarm.Tests.Scenarios.Import;
using Xunit;

namespace TaskSwarm.Tests.Kinds.Logistics;

public sealed class PublicInstanceTests
{
    [SkippableTheory]
    [Trait("Category", "Long")]
    [InlineData("lr104")]
    [MoreData("lrc202")]
    [MoreData("lc1_2_4")]
    public void A_public_instance_is_served_whole_and_within_ten_percent_of_the_best_known(string name)
    {
        string folder = Path.Combine(Needs.Benchmarks(), "pdptw-lilim");
        string path = Path.Combine(folder, "instances", name + ".txt");
        string[] best = File.ReadLines(Path.Combine(folder, "best_known.csv"))
            .Select(line => line.Split(',')).First(row => row[0] == name);
        RoutingInstance instance = InstanceReaderTests.ReadFile(path).Instance.ShouldNotBeNull();

        string scenario = Shipped.Importer("li-lim").ImportFile(path).Scenario!;
        RunResult result = SequentialHost.Run(SomeTown.Load(scenario));

        result.Ledger.Done.ShouldBe(instance.Requests.Count());
        result.Metrics.Find("stops.late").ShouldBe(0);
        double distance = result.Metrics.Find("distance.km")!.Value;
        (distance / double.Parse(best[7], CultureInfo.InvariantCulture)).ShouldBeLessThanOrEqualTo(1.10);
        result.Metrics.Find("vehicles.used")!.Value.ShouldBeLessThanOrEqualTo(instance.Vehicles);
    }
}
