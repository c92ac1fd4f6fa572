using System.Globalization;
using System.Text;
using Shouldly;
using TaskSwarm.Kernel.Random;
using TaskSwarm.Kernel.Routing;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Logistics.Runs;

namespace TaskSwarm.Tests.Kinds.Logistics;

/// <summary>Random towns with message loss, crashes of vehicles and the dispatcher, and new requests.</summary>
internal static class FaultyTown
{
    /// <summary>The text of a scenario.</summary>
    /// <param name="seed">The random seed.</param>
    /// <param name="strategy">The planning strategy.</param>
    /// <param name="effort">The search effort; the invariants hold for a short search too.</param>
    public static string Of(int seed, string strategy, double effort = 1)
    {
        var random = new RandomStream((ulong)seed, "town", "faults");
        var requests = new StringBuilder();
        int vans = 2 + random.NextInt(2);
        for (int r = 4 + random.NextInt(8); r > 0; r--)
        {
            string release = random.NextInt(2) == 0 ? "" : $"release: {random.NextInt(180)}min, ";
            string pickup = random.NextInt(3) == 0 ? "" : $"pickup: {{ at: {Place(random)} }}, ";
            int load = 1 + random.NextInt(5);
            requests.Append(CultureInfo.InvariantCulture, $"  - {{ name: r{r}, load: {{ kg: {load} }}, ")
                .Append(release).Append(pickup)
                .Append(CultureInfo.InvariantCulture, $"delivery: {{ at: {Place(random)}, service: 2min }} }}\n");
        }

        string faults = string.Join(
            ", ", Enumerable.Range(0, 4 + random.NextInt(3)).Select(f => Crash(random, f == 3 ? 0 : vans)));
        string reauction = random.NextInt(2) == 0 ? "rounds: 30, dayRounds: 10" : "enabled: false";
        string loss = random.NextInt(3) switch { 0 => "0%", 1 => "2%", _ => "5%" };
        return SomeTown.With(
                requests.ToString(),
                $"network: {{ latency: 20ms, loss: {loss} }}\nfaults: [ {faults} ]\nseed: {seed}")
            .Replace("count: 2", $"count: {vans}", StringComparison.Ordinal)
            .Replace("rounds: 30, dayRounds: 10", reauction, StringComparison.Ordinal)
            .Replace("duration: 10h", "duration: 20h", StringComparison.Ordinal)
            .Replace(
                "heartbeat: 10s",
                string.Create(
                    CultureInfo.InvariantCulture,
                    $"strategy: {strategy}, effort: {effort}, heartbeat: 10s, maxReannouncements: 200"),
                StringComparison.Ordinal);
    }

    /// <summary>Every load is delivered exactly once.</summary>
    public static void AssertNothingIsLostOrDoubled(string town)
    {
        (RunResult result, SomeTown.EventKeeper events) = SomeTown.Watch(town);

        result.Violations.ShouldBeEmpty();
        result.Ledger.Violations.ShouldBeEmpty();
        result.Ledger.Tasks.ShouldAllBe(t => t.State == TaskState.Done, town);
        events.Records.Where(r => r.Event is StopServed { Kind: not StopKind.Pickup })
            .GroupBy(r => ((StopServed)r.Event).Request)
            .Where(g => g.Count() > 1)
            .Select(g => g.Key).ShouldBeEmpty(town);
    }

    /// <summary>The crash of a random van, or of the dispatcher if there are no vans.</summary>
    private static string Crash(RandomStream random, int vans)
    {
        int at = 6 + random.NextInt(240);
        string who = vans == 0 ? "dispatcher" : $"van-{1 + random.NextInt(vans)}";
        string repair = random.NextInt(3) == 0 ? $"{5 + random.NextInt(50)}s" : $"{5 + random.NextInt(40)}min";
        return $"{{ at: {at}min, crash: {who}, repair: {repair} }}";
    }

    private static string Place(RandomStream random) => string.Create(
        CultureInfo.InvariantCulture, $"[{random.NextInt(41) - 20}km, {random.NextInt(41) - 20}km]");
}
