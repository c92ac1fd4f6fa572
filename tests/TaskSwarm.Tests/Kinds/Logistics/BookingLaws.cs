using Shouldly;
using TaskSwarm.Kernel.Forks;
using TaskSwarm.Kernel.Random;
using TaskSwarm.Kernel.Routing;
using TaskSwarm.Kernel.Routing.Queues;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.World;
using TaskSwarm.Logistics.Agents;
using TaskSwarm.Logistics.Queues;
using TaskSwarm.Logistics.Runs;
using TaskSwarm.Regret;
using TaskSwarm.Tests.AllKinds;
using Xunit;
using static System.FormattableString;

namespace TaskSwarm.Tests.Kinds.Logistics;

/// <summary>Times that shared places grant, on random days with scarce docks, plugs and sites.</summary>
[Trait("Category", "Long")]
public sealed class BookingLaws
{
    private const long Minute = 60_000_000;

    [Fact]
    public void If_nothing_fails_a_day_is_driven_at_the_times_of_its_plan()
    {
        int compared = 0;
        foreach (int seed in LawCases.Seeds(1, 100))
        {
            string text = Day(seed);
            Route[] planned = RoutesInTheMorning(text);
            (RunResult result, SomeTown.EventKeeper events) = SomeTown.Watch(text);
            int placed = planned.Sum(route => route.Stops.Count(stop => stop.Request.Id >= 0));
            if (placed < result.Metrics.Values["requests.served"])
            {
                continue; // An order that had no place in the morning has changed the plan.
            }

            result.Audit!.Findings.ShouldBeEmpty(text);
            result.Metrics.Values["requests.late"].ShouldBe(0, text);
            var served = events.Of<StopServed>().ToDictionary(stop => stop.Request, stop => stop.Began.Micros);
            foreach ((int vehicle, Route route) in planned.Index())
            {
                long[] turns =
                [
                    .. from record in events.Records
                       where record.Agent == FleetAgentIds.Vehicle(vehicle)
                       select (record.Event as PlaceLeft)?.Began.Micros ?? -Minute,
                ];
                route.Itinerary().Stays.ShouldAllBe(stay => turns.Any(at => Math.Abs(at - stay.Begin) < Minute), text);

                // A paid driver leaves late on purpose, so a route knows only the earliest times of the other stops.
                foreach ((int k, Stop stop) in route.Stops.Index().Where(_ => route.Vehicle.Duty is null))
                {
                    Math.Abs(served.GetValueOrDefault(stop.Request.Id, route.BeginOf(k)) - route.BeginOf(k))
                        .ShouldBeLessThan(Minute, $"{stop.Request.Name} in {text}");
                }
            }

            compared++;
        }

        compared.ShouldBeGreaterThan(LawCases.Seeds(1, 100).Count() / 2);
    }

    [Fact]
    public void The_first_free_time_is_the_one_that_counting_vehicles_minute_by_minute_finds()
    {
        foreach (int seed in LawCases.Seeds(1, 2000))
        {
            var random = new RandomStream((ulong)seed, "bookings", "free");
            int capacity = random.Between(1, 3);
            var places = new SharedPlaces([new SharedPlace(0, "hub", PlaceKind.Depot, Vec3.Zero, capacity, 0)]);
            int[] vehiclesAt = new int[400];
            var calendar = PlaceCalendar.EmptyFor(places);
            for (int van = 0; van < 12; van++)
            {
                (int ready, int length) = (random.Between(0, 60), random.Between(1, 20));
                int free = Enumerable.Range(ready, 300)
                    .First(at => vehiclesAt.Skip(at).Take(length).All(count => count < capacity));

                calendar.TurnFor($"van-{van}", default, ready, length).ShouldBe(free, $"seed {seed}");

                calendar = calendar.With($"van-{van}", [new PlaceStay(default, free, length)]);
                Array.ForEach([.. Enumerable.Range(free, length)], minute => vehiclesAt[minute]++);
            }
        }
    }

    /// <summary>The routes at 07:00, an hour before the shifts.</summary>
    private static Route[] RoutesInTheMorning(string text)
    {
        var run = new RunCore(TextRuns.Load(text), regions: 1);
        while (run.NextEvent.Micros < 7 * 60 * Minute && run.TryOpenWindow(out Window window))
        {
            SequentialHost.Step(run, window);
        }

        return [.. ForkPoint.AgentsOf<VehicleAgent>(run).Select(agent => agent.Route)];
    }

    private static string Day(int seed)
    {
        var random = new RandomStream((ulong)seed, "bookings", "day");
        bool charges = random.OneIn(3);
        string rules = random.Pick("", "", ", costPerHour: 20") + random.Pick("", ", turnaround: 10min")
            + (charges ? ", range: 40km, chargeTime: 60min" : "");
        string planning = random.Pick(
            "rule: reauction", "rule: reauction", "rule: central", "strategy: large-neighbourhood-search",
            "strategy: sequential-auction");
        string Order(int number)
        {
            int opens = random.Between(9 * 60, 12 * 60);
            string stop = random.OneIn(4)
                ? Invariant($"at: [3km, 0km], service: {random.Between(10, 25)}min")
                : Invariant($"at: [{random.Between(-12, 12)}km, {random.Between(1, 9)}km], service: 4min");
            return Invariant($"{{ name: o{number}, load: {{ kg: {random.Between(1, 3)} }}, ")
                + Invariant($"delivery: {{ {stop}, window: [{opens}min, {opens + random.Between(40, 120)}min] }} }}");
        }

        return StopDay.TextOf(Invariant($$"""
            seed: {{seed}}
            allocation: { {{planning}}, heartbeat: 10min, effort: 0.1 }
            lateService: false
            chargers: { east: [8km, 4km], west: [-8km, 4km] }
            places:
              hub: { loading: {{random.Pick("0s", "15min", "25min")}}, capacity: {{random.Pick(1, 1, 2)}} }
              east: { capacity: 1 }
              west: { capacity: 1 }
              mall: { at: [3km, 0km], capacity: 1 }
            vehicles:
              - { name: van, count: {{random.Between(3, 6)}}, depot: hub, speed: 40km/h, capacity: { kg: 8 },
                  shift: 08:00-18:00{{rules}} }
            requests: [{{string.Join(",\n  ", Enumerable.Range(1, random.Between(10, 20)).Select(Order))}}]
            """));
    }
}
