using Shouldly;
using TaskSwarm.Kernel.Random;
using TaskSwarm.Scenarios;
using TaskSwarm.Tests.AllKinds;
using Xunit;
using static System.FormattableString;

namespace TaskSwarm.Tests.Kinds.Logistics;

/// <summary>A fleet's cost does not depend on the order of its file, also without the re-auction that would hide it.
/// </summary>
public sealed class FleetOrderLaws
{
    private const int Files = 12;
    private const int Requests = 6;
    private const double Tolerance = 0.04;

    public static TheoryData<string> Strategies =>
    [
        .. Shipped.Kinds.Single(kind => kind.Name == "logistics").StrategiesFrom(Shipped.Strategies)
            .Select(strategy => strategy.Name).Except(["static", "fifo"]),
    ];

    [Theory]
    [Trait("Category", "Long")]
    [MemberData(nameof(Strategies))]
    public void Reversing_vehicles_and_requests_does_not_change_the_mean_cost(string strategy)
    {
        string[] vans =
        [
            .. Enumerable.Range(1, 3).Select(price => Invariant($"depot: hub, speed: 60km/h, costPerKm: {price}")),
        ];
        double sorted = 0, reversed = 0;
        for (int seed = 1; seed <= Files; seed++)
        {
            var random = new RandomStream((ulong)seed, "file", "order");
            string[] requests =
            [
                .. Enumerable.Range(0, Requests).Select(_ => random.NextInt(20_000) - 10_000).Order().Select(
                    x => Invariant($"delivery: {{ at: [{x}m, {random.NextInt(20_000) - 10_000}m] }}")),
            ];
            sorted += CostOf(strategy, seed, vans, requests);
            reversed += CostOf(strategy, seed, Enumerable.Reverse(vans), Enumerable.Reverse(requests));
        }

        (reversed / sorted).ShouldBe(1, Tolerance);
    }

    private static double CostOf(string strategy, int seed, IEnumerable<string> vans, IEnumerable<string> requests)
    {
        static string ListOf(IEnumerable<string> lines, string prefix) =>
            string.Join(", ", lines.Select((line, at) => Invariant($"{{ name: {prefix}{at}, {line} }}")));

        return TextRuns.Run(Invariant($$"""
            taskswarm: 1
            kind: logistics
            name: listed
            seed: {{seed}}
            duration: 10h
            allocation: { strategy: {{strategy}}, effort: 0.05, heartbeat: 10min }
            reauction: { enabled: false }
            depots: { hub: [0km, 0km] }
            vehicles: [{{ListOf(vans, "van")}}]
            requests: [{{ListOf(requests, "order")}}]
            """)).Metrics.Values["cost.total"];
    }
}
