using Shouldly;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Random;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Logistics.Agents;
using TaskSwarm.Routing.Lots;
using TaskSwarm.Tests.AllKinds.Protocols;
using TaskSwarm.Tests.Kernel.Runs;
using Xunit;
using static System.FormattableString;

namespace TaskSwarm.Tests.Kinds.Logistics.Reauction;

/// <summary>Random days on which vehicles only bid, with up to 20 % loss. Any one van could serve all orders.</summary>
public sealed class BiddingLaws
{
    private const int Orders = 12;
    private const string Breakdown = "{ at: 08:20, crash: van-2, repair: 30min }";

    private static readonly string[] Strategies =
        ["contract-net", "sequential-auction", "contract-net", "combinatorial-auction", "contract-net", "cbba"];

    private static readonly string[] Variants =
        ["", "balance: 5", "districts: 2", "traffic: [{ during: 08:00-09:00, factor: 0.3 }]", "planning: 0s"];

    [Law(15)]
    [Trait("Category", "Long")]
    public void Only_prices_sets_of_orders_positions_progress_and_refusals_leave_a_vehicle(int seed)
    {
        string variant = Pick(Variants, seed);
        string more = seed % 4 == 3 && variant == "" ? ", directory: { first: 2 }" : "";
        var sent = new SentMessages("van");
        var run = new RunCore(SomeTown.Load(Day(seed, more: more) + $"faults: [{Breakdown}]\n{variant}"), regions: 1)
        {
            Tap = sent,
        };

        RunResult result = SequentialHost.Run(run);

        result.Violations.ShouldBeEmpty();
        result.Ledger.Done.ShouldBe(Orders);
        sent.Messages.ShouldContain(message => message is RoundReply || message is Propose);
        sent.Messages.Where(message => !IsPublic(message)).ShouldBeEmpty();
    }

    [Law(12)]
    [Trait("Category", "Long")]
    public void A_van_that_bids_a_thousand_times_its_cost_serves_no_order(int seed) => LieLaws.ShouldLeaveIdle(
        "van-1", Orders, Day(seed) + $"faults: [{{ at: 0s, lie: van-1, factor: 1000 }}, {Breakdown}]");

    [Law(6)]
    [Trait("Category", "Long")]
    public void A_day_on_roads_is_the_same_if_it_is_restored_in_the_middle_of_its_rounds(int seed)
    {
        Simulation day = SomeTown.Load(Day(seed) + "travel: { hours: [{ during: 08:00-09:00, factor: 0.5 }] }");

        SnapshotLaws.ShouldBeSame(
            Snapshots.Run(day, every: day.Strategy == "contract-net" ? 97 : 7, 2), SequentialHost.Run(day));
    }

    [Theory]
    [Trait("Category", "Long")]
    [InlineData("ring")]
    [InlineData("[[van-1, van-2]]")]
    public void A_consensus_along_a_graph_serves_each_order_once(string topology)
    {
        RunResult run = SomeTown.Run(Day(seed: 5, more: $", topology: {topology}"));

        run.Violations.ShouldBeEmpty();
        run.Metrics.Values["stops.served"].ShouldBe(Orders);
    }

    [Theory]
    [InlineData("reauction: { rounds: 5 }", "reauction.rounds")]
    [InlineData("faults: [{ at: 0s, lie: van-1, factor: 2 }]", "rule: reauction")]
    public void Under_the_rule_central_what_concerns_only_bids_gets_a_warning(string settings, string word) =>
        Shipped.Loader.LoadText("town.yaml", Day(seed: 0, more: ", rule: central") + settings, new()).Notes
            .ShouldContain(note => note.Contains(word, StringComparison.Ordinal));

    private static bool IsPublic(IMessage message) => message switch
    {
        VehicleStatus status => SentMessages.IsSet(status.Aboard.Select(load => load.Request)),
        VehicleRepaired repaired => SentMessages.IsSet(repaired.Aboard.Select(load => load.Request)),
        _ => SentMessages.IsPublic(message),
    };

    private static string Pick(string[] choices, int seed) => choices[(uint)seed % choices.Length];

    private static string Day(int seed, string more = "")
    {
        RandomStream random = SomeLogistics.Stream(seed);
        string Order(int number)
        {
            string release = random.NextDouble() < 0.3 ? Invariant($"release: 08:{10 + number}, ") : "";
            return Invariant($"  - {{ name: o{number}, {release}delivery: ")
                + Invariant($"{{ at: [{random.NextInt(20) - 10}km, {random.NextInt(10) + 1}km] }} }}");
        }

        return Invariant($$"""
            taskswarm: 1
            kind: logistics
            name: town
            seed: {{(uint)seed}}
            duration: 20h
            network: { latency: 20ms, loss: {{random.NextInt(21)}}% }
            allocation: { strategy: {{Pick(Strategies, seed)}}, effort: 0.2{{more}} }
            depots: { hub: [0km, 0km] }
            vehicles: [{ name: van, count: 4, depot: hub, speed: 60km/h, shift: 08:00-17:00 }]
            requests:
            {{string.Join('\n', Enumerable.Range(0, Orders).Select(Order))}}

            """);
    }
}
