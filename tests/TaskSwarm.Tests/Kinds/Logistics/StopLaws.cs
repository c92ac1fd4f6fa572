using Shouldly;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Random;
using TaskSwarm.Kernel.Routing;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Logistics.Runs;
using TaskSwarm.Regret;
using TaskSwarm.Tests.AllKinds;
using TaskSwarm.Tests.Kernel.Runs;
using Xunit;
using static System.FormattableString;

namespace TaskSwarm.Tests.Kinds.Logistics;

/// <summary>Random days with docks, plugs, a customer's site and limited rides, beside the other rules of vehicles.
/// </summary>
[Trait("Category", "Long")]
public sealed class StopLaws
{
    private const double SlackSeconds = 1;

    [Fact]
    public void No_place_serves_too_many_and_no_vehicle_queues_for_ever()
    {
        double waited = 0;
        foreach (int seed in LawCases.Seeds(1, 120))
        {
            string text = Day(seed, hasQueues: true);
            (RunResult result, SomeTown.EventKeeper events) = SomeTown.Watch(text);

            result.Violations.ShouldBeEmpty(text);
            result.Audit!.Findings.ShouldBeEmpty(text);
            result.Audit.Delays.ShouldNotContain(finding => finding.Text.StartsWith("still queues"), text);

            // By the events of the services themselves, which know nothing of queues.
            ShouldNotOverlap(
                events, text, e => e is StopServed { At: { X: 3000, Y: 0 } } mall ? mall.Began.Seconds : null);
            ShouldNotOverlap(events, text, e => e is VehicleCharged { At.Y: 1000 } post ? post.Began.Seconds : null);
            waited += result.Metrics.Values["queues.wait.seconds"];
        }

        waited.ShouldBeGreaterThan(0);
    }

    [Fact]
    public void Without_delays_no_ride_is_too_long_and_no_stop_late()
    {
        foreach (int seed in LawCases.Seeds(1, 120))
        {
            string text = Day(seed, hasQueues: false);
            (RunResult result, SomeTown.EventKeeper events) = SomeTown.Watch(text);

            result.Audit!.Findings.ShouldBeEmpty(text);
            result.Metrics.Values["stops.late"].ShouldBe(0, text);
            RideSeconds(events).ShouldAllBe(seconds => seconds <= (60 * RideMinutes(seed)) + SlackSeconds, text);
        }
    }

    [Fact]
    public void A_day_with_queues_is_the_same_on_three_regions_and_from_snapshots()
    {
        foreach (int seed in LawCases.Seeds(1, 12))
        {
            string text = Day(seed, hasQueues: true);

            SnapshotLaws.ShouldBeSame(Snapshots.Run(TextRuns.Load(text), every: 400, 1, 3), TextRuns.Run(text));
        }
    }

    private static int RideMinutes(int seed) => 25 + (seed % 4 * 10);

    private static void ShouldNotOverlap(SomeTown.EventKeeper events, string text, Func<DomainEvent, double?> beginOf)
    {
        double free = 0;
        foreach (EventRecord record in events.Records)
        {
            if (beginOf(record.Event) is double begin && begin < record.Time.Seconds - SlackSeconds)
            {
                begin.ShouldBeGreaterThanOrEqualTo(free - SlackSeconds, text);
                free = record.Time.Seconds;
            }
        }
    }

    private static IEnumerable<double> RideSeconds(SomeTown.EventKeeper events)
    {
        Dictionary<int, double> left = [];
        Dictionary<int, double> pickedUp = [];
        foreach (EventRecord record in events.Records)
        {
            switch (record.Event)
            {
                case TourBegan:
                    left[record.Agent.Index] = record.Time.Seconds;
                    break;
                case StopServed { Kind: StopKind.Pickup } stop:
                    pickedUp[stop.Request] = record.Time.Seconds;
                    break;
                case StopServed stop:
                    double began = pickedUp.GetValueOrDefault(stop.Request, left[record.Agent.Index]);
                    yield return stop.Began.Seconds - began;
                    break;
            }
        }
    }

    private static string Day(int seed, bool hasQueues)
    {
        var random = new RandomStream((ulong)seed, "stops", "day");
        int vans = random.Between(2, 5);
        string rules = random.Pick("", ", costPerHour: 30", ", maxDuty: 6h")
            + random.Pick("", "", ", breaks: [{ window: 10:00-11:00, duration: 20min }]")
            + random.Pick("", "", "", ", breakAfter: { work: 2h, takes: 15min }")
            + random.Pick("", Invariant($", range: 35km, chargeTime: 40min, charge: {random.Between(30, 100)}%"));
        string planning = random.Pick(
            "rule: reauction", "rule: reauction", "rule: central", "strategy: large-neighbourhood-search",
            "initiator: peers");
        string loading = random.Pick("0s", "5min", "15min");
        string capacity = hasQueues ? "capacity: 1" : "";
        string crash = Invariant($"at: {random.Between(8 * 60, 11 * 60)}min, crash: van-1, ")
            + random.Pick("permanent: true", "repair: 20min");
        bool isSameDay = random.OneIn(2);
        IEnumerable<string> orders =
            Enumerable.Range(1, random.Between(6, 20)).Select(k => Order(random, k, isSameDay));
        return StopDay.TextOf(Invariant($$"""
            seed: {{seed}}
            network: { latency: {{random.Pick(5, 20, 200)}}ms, loss: {{(hasQueues ? random.Pick(0, 0, 10) : 0)}}% }
            allocation: { {{planning}}, heartbeat: 2min, effort: 0.05 }
            lateService: {{(hasQueues ? "true" : "false")}}
            maxRide: {{RideMinutes(seed)}}min
            chargers: { post: [-2km, 1km] }
            places:
              hub: { loading: {{loading}}, {{capacity}} }
              post: { {{capacity}} }
              mall: { at: [3km, 0km], {{capacity}} }
            vehicles:
              - { name: van, count: {{vans}}, depot: hub, speed: 30km/h, capacity: { kg: 4 },
                  shift: 08:00-18:00{{rules}} }
            faults: [{{(hasQueues && random.OneIn(3) ? $"{{ {crash} }}" : "")}}]
            requests: [{{string.Join(",\n  ", orders)}}]
            """));
    }

    private static string Order(RandomStream random, int number, bool isSameDay)
    {
        int opens = random.Between(8 * 60, 12 * 60);
        string InTown() => Invariant($"at: [{random.Between(-4, 4)}km, {random.Between(2, 5)}km]");
        string Stop(bool hasWindow) => (random.OneIn(3) ? "at: [3km, 0km]" : InTown())
            + Invariant($", service: {random.Between(0, 6)}min{random.Pick("", "", ", setup: 4min")}")
            + (hasWindow ? Invariant($", window: [{opens}min, {opens + random.Between(10, 90)}min]") : "");
        bool isDueAtPickup = random.OneIn(3);
        return Invariant($"{{ name: o{number}, load: {{ kg: {random.Between(1, 3)} }}")
            + (isSameDay ? Invariant($", release: {opens - random.Between(20, 90)}min") : "")
            + (random.OneIn(3) ? "" : $", pickup: {{ {Stop(isDueAtPickup)} }}")
            + $", delivery: {{ {Stop(!isDueAtPickup)} }} }}";
    }
}
