using Shouldly;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Logistics.Runs;
using Xunit;

namespace TaskSwarm.Tests.Kinds.Logistics;

/// <summary>Limits on rides, and waits before stops. The values are worked by hand; the van drives a kilometre a
/// minute.</summary>
public sealed class RideTests
{
    private const string Van = "vehicles: [{ name: van, depot: hub, speed: 60km/h, shift: 08:00-17:00 }]\n";

    private const string Meal = Van + """
        requests:
          - { name: meal, maxRide: 30min, load: { kg: 1 }, pickup: { at: [5km, 0km], window: 12:00-14:00 },
              delivery: { at: [15km, 0km], window: 13:00-14:00 } }

        """;

    [Theory]
    [InlineData("")]
    [InlineData("allocation: { rule: central }")]
    [InlineData("allocation: { strategy: large-neighbourhood-search }")]
    public void A_meal_is_picked_up_no_sooner_than_its_ride_allows(string planning)
    {
        var day = new StopDay(Meal + planning);

        day.TimesOf<StopServed>().ShouldBe("12:30 13:00");
        (day.Metric("rides.seconds.max"), day.Metric("rides.late")).ShouldBe((1800, 0));
    }

    /// <summary>The van leaves at 12:50, and takes 20 minutes for the 10 km.</summary>
    [Fact]
    public void A_ride_that_a_jam_makes_too_long_is_late_though_its_window_is_kept()
    {
        var day = new StopDay(Meal + "traffic: [{ during: 12:45-14:00, factor: 0.5 }]");

        (day.Metric("rides.late"), day.Metric("requests.late"), day.Metric("stops.late")).ShouldBe((1, 1, 0));
        day.Metric("stops.on.time.share").ShouldBe(0.5);
        day.Result.Audit!.Causes.ShouldHaveSingleItem().Text.ShouldBe("its ride was 10 min too long");
        day.MissOf(0).Text.ShouldBe("its ride took 40 min, with a limit of 30 min");
    }

    /// <summary>The meal is picked up at 12:00 and stranded at 12:05, at 10 km. The other van has to come 10 km for it,
    /// and bring it 5 km more: it is delivered at 12:20 or later, though in that van for only 5 minutes.</summary>
    [Fact]
    public void The_sheet_and_explain_have_a_ride_as_late_that_took_too_long_in_two_vans()
    {
        var day = new StopDay("""
            vehicles:
              - { name: first, depot: hub, speed: 60km/h, shift: 08:00-17:00 }
              - { name: second, depot: hub, speed: 60km/h, shift: 08:00-17:00, fixedCost: 100 }
            requests:
              - { name: meal, maxRide: 15min, load: { kg: 1 }, pickup: { at: [5km, 0km], window: 12:00-14:00 },
                  delivery: { at: [15km, 0km] } }
            faults: [{ at: '12:05', crash: first, permanent: true }]
            """);

        RouteStop delivery = day.Routes().Tours.SelectMany(tour => tour.Stops)
            .Single(stop => stop.Kind == RouteStopKind.Delivery);

        // The run begins with 10 minutes of planning.
        double limitEnds = new TimeSpan(12, 25, 0).TotalSeconds;
        delivery.Late.Seconds.ShouldBe(delivery.Began.Seconds - limitEnds, tolerance: 1);
        delivery.Late.Seconds.ShouldBeGreaterThan(4 * 60);
        day.MissOf(0).Late.ShouldBe(delivery.Late);
    }

    /// <summary>In one tour the second would arrive after 10 + 20 minutes.</summary>
    [Theory]
    [InlineData("30min", 1)]
    [InlineData("29min", 2)]
    public void The_ride_of_a_load_from_the_depot_begins_as_the_van_leaves(string limit, int tours)
    {
        var day = new StopDay(Van + $$"""
            maxRide: {{limit}}
            requests:
              - { name: a, load: { kg: 1 }, delivery: { at: [10km, 0km], service: 10min } }
              - { name: b, load: { kg: 1 }, delivery: { at: [20km, 0km], service: 10min } }
            """);

        (day.Metric("vehicles.tours"), day.Metric("rides.late")).ShouldBe((tours, 0));
    }

    /// <summary>Until 09:00 the 20 km take 40 minutes, and then 20.</summary>
    [Theory]
    [InlineData("25min")]
    [InlineData("2399s")]
    public void A_ride_that_is_too_long_in_the_rush_hour_begins_later(string limit)
    {
        var day = new StopDay(Van + $$"""
            travel: { hours: [{ during: 06:00-09:00, factor: 0.5 }] }
            requests: [{ name: a, load: { kg: 1 }, maxRide: {{limit}}, delivery: { at: [20km, 0km] } }]
            """);

        (day.Metric("requests.served"), day.Metric("rides.late")).ShouldBe((1, 0));
    }

    [Fact]
    public void An_order_whose_way_alone_is_too_long_stays_undone() =>
        new StopDay(Meal.Replace("30min", "9min", StringComparison.Ordinal)).Metric("requests.served").ShouldBe(0);

    [Fact]
    public void A_bus_with_a_rider_aboard_does_not_wait_for_further_orders()
    {
        static string RiderAt(int hour) => FormattableString.Invariant(
            $"  - {{ name: r{hour}, release: '{hour}:00', load: {{ seats: 1 }}, delivery: {{ at: [8km, 0km] }},\n")
            + FormattableString.Invariant($"      pickup: {{ at: [4km, 0km], window: {hour}:00-{hour}:15 }} }}\n");

        var day = new StopDay($"{Van}requests:\n{RiderAt(10)}{RiderAt(11)}{RiderAt(12)}");

        day.Metric("rides.seconds.max").ShouldBe(240, tolerance: 1);
    }

    [Theory]
    [InlineData("window: 09:00-09:10")]
    [InlineData("windows: [06:00-06:10, 09:00-09:10]")]
    public void A_van_parks_before_the_window_opens(string window)
    {
        var day = new StopDay(Van + $$"""
            requests:
              - { name: a, load: { kg: 1 }, delivery: { at: [5km, 0km], {{window}}, setup: 15min, service: 1min } }
              - { name: b, load: { kg: 1 }, delivery: { at: [5km, 0km], {{window}}, setup: 15min, service: 1min } }
            """);

        (day.TimesOf<TourBegan>(), day.TimesOf<StopServed>()).ShouldBe(("08:40", "09:01 09:02"));
    }
}
