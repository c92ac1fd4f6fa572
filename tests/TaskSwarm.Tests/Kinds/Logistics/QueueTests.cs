using System.Globalization;
using Shouldly;
using TaskSwarm.Kernel.Random;
using TaskSwarm.Logistics.Queues;
using TaskSwarm.Logistics.Runs;
using Xunit;
using static System.FormattableString;

namespace TaskSwarm.Tests.Kinds.Logistics;

/// <summary>Docks, plugs and customers' sites. The values are worked by hand; vehicles drive a kilometre a minute.
/// </summary>
public sealed class QueueTests
{
    /// <summary>Each order fills a van. Their windows allow only the order d, c, b, a at one dock.</summary>
    private const string Morning = """
        vehicles: [{ name: van, count: 4, depot: hub, speed: 60km/h, shift: 08:00-17:00, capacity: { kg: 10 } }]
        requests:
          - { name: a, load: { kg: 10 }, delivery: { at: [30km, 0km], window: 08:00-09:40 } }
          - { name: b, load: { kg: 10 }, delivery: { at: [-30km, 0km], window: 08:00-09:20 } }
          - { name: c, load: { kg: 10 }, delivery: { at: [0km, 30km], window: 08:00-09:05 } }
          - { name: d, load: { kg: 10 }, delivery: { at: [0km, -30km], window: 08:00-08:50 } }

        """;

    /// <summary>They reach the charger at 11:00 and 11:10 with 20 km left, and need 40 km more to get home.</summary>
    private const string OnePlug = """
        chargers: { post: [60km, 0km] }
        places: { post: { capacity: 1 } }
        vehicles:
          - { name: one, depot: hub, speed: 60km/h, shift: 10:00-17:00, range: 80km, chargeTime: 80min, skills: x }
          - { name: two, depot: hub, speed: 60km/h, shift: 10:10-17:00, range: 80km, chargeTime: 80min, skills: y }
        requests:
          - { name: a, requires: x, delivery: { at: [60km, 0km] } }
          - { name: b, requires: y, delivery: { at: [60km, 0km] } }

        """;

    [Theory]
    [InlineData("capacity: 1,", "08:15 08:30 08:45 09:00", 90)]
    [InlineData("capacity: 2,", "08:15 08:15 08:30 08:30", 30)]
    [InlineData("", "08:15 08:15 08:15 08:15", 0)]
    public void Four_vans_leave_as_their_docks_allow_and_the_most_urgent_first(string docks, string left, int waited)
    {
        var day = new StopDay(Morning + $"places: {{ hub: {{ {docks} loading: 15min }} }}");

        day.TimesOf<TourBegan>().ShouldBe(left);
        (day.Result.Metrics.Find("queues.wait.seconds") ?? 0).ShouldBe(60 * waited);
        day.Metric("stops.late").ShouldBe(0);
    }

    /// <summary>The second van would leave at 09:00, and gives its order back.</summary>
    [Fact]
    public void A_van_that_has_nothing_left_to_load_leaves_the_queue() => new StopDay("""
        lateService: false
        places: { hub: { capacity: 1, loading: 30min } }
        vehicles: [{ name: van, count: 2, depot: hub, speed: 60km/h, shift: 08:00-17:00, capacity: { kg: 10 } }]
        requests:
          - { name: a, load: { kg: 10 }, delivery: { at: [5km, 0km], window: 08:00-08:40 } }
          - { name: b, load: { kg: 10 }, delivery: { at: [6km, 0km], window: 08:00-08:40 } }
        """).Metric("queues.wait.seconds").ShouldBeLessThan(1);

    [Fact]
    public void A_dock_reports_its_use_and_its_queue()
    {
        var day = new StopDay(Morning + "places: { hub: { capacity: 1, loading: 15min } }");

        string[] names = ["utilisation", "wait.mean.seconds", "wait.max.seconds", "queue.max", "visits"];
        names.Select(name => day.Metric($"place.hub.{name}")).ShouldBe([1, 22.5 * 60, 45 * 60, 3, 4]);
        SomeTown.ReaderOf(day.Result).Activities().Count(bar => bar.What == "queueing").ShouldBe(3);
    }

    [Fact]
    public void A_late_order_names_the_queue_that_held_its_van_up()
    {
        var day = new StopDay(Morning + "places: { hub: { capacity: 1, loading: 20min } }");

        day.Result.Audit!.Causes.ShouldContain(cause => cause.Text.Contains("had queued at hub for"));
        day.Result.Audit.Delays.ShouldContain(finding => finding.Subject == "the queue at hub");
    }

    [Fact]
    public void Paid_drivers_who_leave_late_are_loaded_early_enough_for_all_to_be_in_time()
    {
        var day = new StopDay("""
            places: { hub: { capacity: 1, loading: 15min } }
            vehicles: [{ name: van, count: 4, depot: hub, speed: 60km/h, shift: 08:00-17:00, costPerHour: 60 }]
            requests:
              - { name: a, delivery: { at: [30km, 0km], window: 11:00-11:01 } }
              - { name: b, delivery: { at: [-30km, 0km], window: 11:00-11:01 } }
              - { name: c, delivery: { at: [0km, 30km], window: 11:00-11:01 } }
              - { name: d, delivery: { at: [0km, -30km], window: 11:00-11:01 } }
            """);

        day.TimesOf<TourBegan>().ShouldBe("10:30 10:30 10:30 10:30");
        day.Metric("vehicles.working.hours").ShouldBe(4, tolerance: 1e-3);
    }

    [Theory]
    [InlineData("", "11:40 12:20")]
    [InlineData("faults: [{ at: '11:09', silence: two, for: 2min }]", "11:40 12:20")]
    [InlineData("faults: [{ at: '11:20', crash: one, permanent: true }]", "12:00")]
    public void The_second_van_charges_when_the_first_is_done_or_has_broken_down(string faults, string charged) =>
        new StopDay(OnePlug + faults).TimesOf<VehicleCharged>().ShouldBe(charged);

    [Fact]
    public void A_run_that_ends_during_a_wait_names_the_queue()
    {
        var day = new StopDay(OnePlug, duration: "11.5h");

        day.Result.Audit!.Delays.ShouldContain(finding => finding.Text == "still queues at post when the run ends");
    }

    [Fact]
    public void A_van_keeps_its_dock_for_all_its_orders_at_a_site()
    {
        var day = new StopDay("""
            places: { mall: { at: [10km, 0km], capacity: 1 } }
            vehicles:
              - { name: one, depot: hub, speed: 60km/h, shift: 08:00-17:00, skills: x }
              - { name: two, depot: hub, speed: 60km/h, shift: 08:01-17:00, skills: y }
            requests:
              - { name: a, requires: x, delivery: { at: [10km, 0km], service: 10min } }
              - { name: b, requires: x, delivery: { at: [10km, 0km], service: 10min } }
              - { name: c, requires: y, delivery: { at: [10km, 0km], service: 5min } }
            """);

        day.TimesOf<StopServed>().ShouldBe("08:20 08:30 08:35");
    }

    /// <summary>With 20 of 80 km it must gain 40 km, in 40 minutes, for a tour of 60 km.</summary>
    [Fact]
    public void A_van_that_starts_with_a_low_battery_charges_first()
    {
        var day = new StopDay("""
            vehicles: [{ name: van, depot: hub, speed: 60km/h, shift: 08:00-17:00, range: 80km, chargeTime: 80min,
                         charge: 25% }]
            requests: [{ name: a, delivery: { at: [30km, 0km] } }]
            """);

        day.TimesOf<StopServed>().ShouldBe("09:10");
    }

    [Theory]
    [InlineData("hbu: { capacity: 1 }", "which is no depot or charger")]
    [InlineData("hub: { at: [1km, 0km] }", "no field at for a depot")]
    [InlineData("mall: { at: [1km, 0km], loading: 5min }", "which is no depot")]
    public void A_wrong_place_is_refused_with_its_cause(string place, string cause) =>
        SomeTown.ProblemsOf(StopDay.TextOf(Morning + $"places: {{ {place} }}")).ShouldHaveSingleItem()
            .ShouldContain(cause);

    /// <summary>Each van comes once, at an instant of a Poisson process, for 5 or 15 minutes. The reference is the
    /// recursion of Kiefer and Wolfowitz (1955).</summary>
    [Theory]
    [Trait("Category", "Long")]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(4)]
    public void With_Poisson_arrivals_the_mean_wait_is_that_of_a_plain_queue(int docks)
    {
        (long At, long Stay)[] vans = PoissonArrivals(seed: docks, count: 60, docks);
        long[] free = new long[docks];
        long waited = 0;
        foreach ((long at, long stay) in vans)
        {
            Array.Sort(free);
            waited += Math.Max(0, free[0] - at);
            free[0] = Math.Max(free[0], at) + stay;
        }

        waited.ShouldBeGreaterThan(0);
        MeanWait(vans, docks).ShouldBe((double)waited / vans.Length, tolerance: 1e-3);
    }

    /// <summary>At a load of 0.5, with E[S] = 600 s and E[S²] = 450,000 s², the mean wait is 375 s.</summary>
    [Fact]
    [Trait("Category", "Long")]
    [Trait("Category", "Exhaustive")]
    public void At_one_dock_the_mean_wait_is_that_of_Pollaczek_and_Khinchine() => Enumerable.Range(1, 100)
        .Average(seed => MeanWait(PoissonArrivals(seed, count: 300, docks: 1), docks: 1)).ShouldBe(375, 0.05 * 375);

    /// <summary>Seconds, for a load of 0.5.</summary>
    private static (long At, long Stay)[] PoissonArrivals(int seed, int count, int docks)
    {
        var random = new RandomStream((ulong)seed, "vans", "queue");
        var vans = new (long At, long Stay)[count];
        for (int k = 0; k < count; k++)
        {
            long gap = 1 + (long)random.NextExponential(1200.0 / docks);
            vans[k] = ((k == 0 ? 0 : vans[k - 1].At) + gap, random.NextInt(2) == 0 ? 300 : 900);
        }

        return vans;
    }

    /// <summary>A shift lets each van reach the site at its instant, and only its own order fits into it.</summary>
    private static double MeanWait((long At, long Stay)[] vans, int docks)
    {
        string LoadOf(int van) => Invariant($"{{ a: {van}, b: {vans.Length - van} }}");
        IEnumerable<string> fleet = vans.Select((van, k) =>
            Invariant($"{{ name: v{k}, depot: hub, speed: 60km/h, shift: [{van.At}s, 9d], capacity: {LoadOf(k)} }}"));
        IEnumerable<string> orders = vans.Select((van, k) =>
            Invariant($"{{ name: o{k}, load: {LoadOf(k)}, delivery: {{ at: [1km, 0km], service: {van.Stay}s }} }}"));
        var day = new StopDay(
            string.Create(CultureInfo.InvariantCulture, $$"""
                allocation: { heartbeat: 1h, directory: none }
                reauction: { enabled: false }
                places: { mall: { at: [1km, 0km], capacity: {{docks}} } }
                vehicles: [{{string.Join(", ", fleet)}}]
                requests: [{{string.Join(", ", orders)}}]
                """),
            duration: "10d");
        day.Events.Of<PlaceLeft>().Count().ShouldBe(vans.Length);
        return day.Metric("place.mall.wait.mean.seconds");
    }
}
