using Shouldly;
using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.FormationFlight.LostLinks;
using TaskSwarm.FormationFlight.Visits;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Random;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Tests.AllKinds;
using TaskSwarm.Tests.AllKinds.Protocols;
using TaskSwarm.Tests.Kernel.Runs;
using Xunit;
using static System.FormattableString;

namespace TaskSwarm.Tests.Kinds.FormationFlight.Visits;

/// <summary>Random visits in which drones only bid, with up to 20 % loss. Any one drone could visit all points.
/// </summary>
[Trait("Category", "Long")]
public sealed class DroneBiddingLaws
{
    private const int Points = 12;
    private const string Crash = "{ at: 25s, crash: drone-02, repair: 20s }";

    private static readonly string[] Strategies =
        ["contract-net", "sequential-auction", "contract-net", "combinatorial-auction", "contract-net", "cbba"];

    [Law(12)]
    public void Only_prices_sets_of_points_positions_progress_and_refusals_leave_a_drone(int seed)
    {
        var sent = new SentMessages("drone");
        var run = new RunCore(TextRuns.Load(Visit(seed, Crash)), regions: 1) { Tap = sent };

        RunResult result = SequentialHost.Run(run);

        result.Violations.ShouldBeEmpty();
        result.Ledger.Done.ShouldBe(Points);
        sent.Messages.ShouldContain(message => message is SessionReply || message is Propose);
        sent.Messages.Where(message => !IsPublic(message)).ShouldBeEmpty();
    }

    [Law(12)]
    public void A_drone_that_bids_a_thousand_times_its_cost_visits_no_point(int seed) => LieLaws.ShouldLeaveIdle(
        "drone-01", Points, Visit(seed, $"{{ at: 0s, lie: drone-01, factor: 1000 }}, {Crash}"));

    [Law(6)]
    public void A_visit_is_the_same_if_it_is_restored_in_the_middle_of_its_rounds(int seed)
    {
        Simulation visit = TextRuns.Load(Visit(seed, Crash));

        SnapshotLaws.ShouldBeSame(Snapshots.Run(visit, every: 211, 2), SequentialHost.Run(visit));
    }

    private static bool IsPublic(IMessage message) => message switch
    {
        SessionReply { Reply: PointsPriced { Start: not null } } => false,
        SessionReply session => SentMessages.IsPublic(session.Reply),
        StatusReport or DelayedReport or LeavingNotice => true,
        _ => SentMessages.IsPublic(message),
    };

    private static string Visit(int seed, string faults)
    {
        var random = new RandomStream((ulong)seed, "bids", "tests");
        string Point(int number)
        {
            string known = random.NextDouble() < 0.3 ? Invariant($", known: {10 + (4 * number)}s") : "";
            return Invariant($"{{ at: [{30 + (20 * number)}, {random.NextInt(200) - 100}, 20]{known} }}");
        }

        return FlownMission.Text(Invariant($$"""
            seed: {{(uint)seed}}
            network: { latency: 20ms, loss: {{random.NextInt(21)}}% }
            allocation: { strategy: {{Strategies[(uint)seed % Strategies.Length]}} }
            drones: { count: 5 }
            control: { tick: 100ms }
            mission: { legs: [{ hold: 5s, visit: [{{string.Join(", ", Enumerable.Range(0, Points).Select(Point))}}] }] }
            faults: [{{faults}}]
            """));
    }
}
