using Shouldly;
using TaskSwarm.Logistics.Runs;
using Xunit;

namespace TaskSwarm.Tests.Kinds.Logistics;

/// <summary>Plans that foresee queues. The values are worked by hand; vehicles drive a kilometre a minute.</summary>
public sealed class BookingTests
{
    public static TheoryData<string> Planners =>
        ["rule: reauction", "rule: central", "strategy: large-neighbourhood-search"];

    /// <summary>Only the first vehicle at the dock is in time. The truck drives 2 x 10 km at 2 each.</summary>
    [Theory]
    [MemberData(nameof(Planners))]
    public void One_truck_takes_what_three_vans_would_bring_late_from_one_dock(string planner)
    {
        var day = new StopDay($$"""
            allocation: { {{planner}} }
            places: { hub: { capacity: 1, loading: 30min } }
            vehicles:
              - { name: van, count: 3, depot: hub, speed: 60km/h, capacity: { kg: 1 }, shift: 08:00-16:00,
                  costPerKm: 0.5 }
              - { name: truck, depot: hub, speed: 60km/h, capacity: { kg: 3 }, shift: 08:00-16:00, costPerKm: 2 }
            requests:
              - { name: a, load: { kg: 1 }, delivery: { at: [6km, 0km], window: 08:00-09:00 } }
              - { name: b, load: { kg: 1 }, delivery: { at: [7km, 0km], window: 08:00-09:00 } }
              - { name: c, load: { kg: 1 }, delivery: { at: [10km, 0km], window: 08:00-09:00 } }
            """);

        day.TimesOf<TourBegan>().ShouldBe("08:30");
        day.Metric("cost.total").ShouldBe(40, tolerance: 0.01);
        day.Metric("requests.late").ShouldBe(0);
    }

    /// <summary>The urgent van could be there at 08:20. The other would come first, and hold the ramp until 08:50.
    /// </summary>
    [Theory]
    [MemberData(nameof(Planners))]
    public void A_van_waits_so_that_an_urgent_one_has_the_ramp_first(string planner)
    {
        var day = new StopDay($$"""
            allocation: { {{planner}} }
            places: { shop: { at: [10km, 0km], capacity: 1 } }
            vehicles:
              - { name: early, depot: hub, speed: 60km/h, shift: 08:00-16:00, skills: x }
              - { name: late, depot: hub, speed: 60km/h, shift: 08:10-16:00, skills: y }
            requests:
              - { name: calm, requires: x, delivery: { at: [10km, 0km], service: 40min } }
              - { name: urgent, requires: y, delivery: { at: [10km, 0km], service: 40min, window: 08:00-08:30 } }
            """);

        day.Metric("queues.wait.seconds").ShouldBe(50 * 60, tolerance: 1);
        day.TimesOf<StopServed>().ShouldBe("09:00 09:40");
        day.Metric("requests.late").ShouldBe(0);
    }

    /// <summary>The most urgent order is called last, when the first turns are booked.</summary>
    [Theory]
    [InlineData("rule: plain")]
    [InlineData("initiator: peers")]
    public void Without_a_reauction_an_urgent_order_gets_a_turn_that_another_van_can_spare(string allocation)
    {
        var day = new StopDay($$"""
            allocation: { {{allocation}} }
            places: { hub: { capacity: 1, loading: 15min } }
            vehicles: [{ name: van, count: 3, depot: hub, speed: 60km/h, shift: 08:00-17:00, capacity: { kg: 1 } }]
            requests:
              - { name: a, load: { kg: 1 }, delivery: { at: [30km, 0km], window: 08:00-09:20 } }
              - { name: b, load: { kg: 1 }, delivery: { at: [0km, 30km], window: 08:00-09:05 } }
              - { name: c, load: { kg: 1 }, delivery: { at: [0km, -30km], window: 08:00-08:50 } }
            """);

        day.TimesOf<TourBegan>().ShouldBe("08:15 08:30 08:45");
        day.Metric("requests.late").ShouldBe(0);
    }

    /// <summary>One of the two is 15 minutes late; the vans drive 80 km.</summary>
    [Theory]
    [MemberData(nameof(Planners))]
    public void The_order_whose_lateness_costs_less_waits_for_the_dock(string planner) => new StopDay($$"""
        allocation: { {{planner}} }
        places: { hub: { capacity: 1, loading: 15min } }
        vehicles: [{ name: van, count: 2, depot: hub, speed: 60km/h, shift: 08:00-17:00, capacity: { kg: 1 } }]
        requests:
          - { name: a, load: { kg: 1 }, costPerLateMinute: 1, delivery: { at: [20km, 0km], window: 08:00-08:35 } }
          - { name: b, load: { kg: 1 }, costPerLateMinute: 10, delivery: { at: [0km, 20km], window: 08:00-08:35 } }
        """).Metric("cost.total").ShouldBe(80 + 15, tolerance: 0.01);

    /// <summary>Behind the other van, the urgent one would be in time by five minutes.</summary>
    [Fact]
    public void An_urgent_van_gets_a_margin_that_costs_the_others_nothing() => new StopDay("""
        places: { shop: { at: [10km, 0km], capacity: 1 } }
        vehicles:
          - { name: one, depot: hub, speed: 60km/h, shift: 08:00-16:00, skills: x }
          - { name: two, depot: hub, speed: 60km/h, shift: 08:00-16:00, skills: y }
        requests:
          - { name: calm, requires: x, delivery: { at: [10km, 0km], service: 30min } }
          - { name: urgent, requires: y, delivery: { at: [10km, 0km], service: 30min, window: 08:15-08:45 } }
        """).TimesOf<StopServed>().ShouldBe("08:45 09:15");

    /// <summary>The ramp is taken from 08:20 to 09:00, and the way there takes 10 minutes.</summary>
    [Fact]
    public void A_driver_who_is_paid_leaves_just_in_time_for_the_booked_turn()
    {
        var day = new StopDay("""
            places: { shop: { at: [10km, 0km], capacity: 1 } }
            vehicles:
              - { name: paid, depot: hub, speed: 60km/h, shift: 08:00-16:00, skills: x, costPerHour: 60 }
              - { name: other, depot: hub, speed: 60km/h, shift: 08:10-16:00, skills: y }
            requests:
              - { name: calm, requires: x, delivery: { at: [10km, 0km], service: 40min } }
              - { name: urgent, requires: y, delivery: { at: [10km, 0km], service: 40min, window: 08:00-08:30 } }
            """);

        day.TimesOf<TourBegan>().ShouldBe("08:10 08:50");
        day.Metric("cost.wages").ShouldBe(60, tolerance: 0.01);
    }

    /// <summary>Each van must charge for 20 minutes or more on its way out, and has no time to wait for the other.
    /// </summary>
    [Theory]
    [MemberData(nameof(Planners))]
    public void A_van_charges_at_a_free_plug_nearby_rather_than_be_late(string planner)
    {
        var day = new StopDay($$"""
            allocation: { {{planner}} }
            chargers: { near: [30km, 0km], other: [30km, 1km] }
            places: { near: { capacity: 1 }, other: { capacity: 1 } }
            vehicles:
              - { name: van, count: 2, depot: hub, speed: 60km/h, capacity: { kg: 1 }, shift: 08:00-17:00,
                  range: 50km, chargeTime: 50min, turnaround: 9h }
            requests:
              - { name: a, load: { kg: 1 }, delivery: { at: [50km, 0km], window: 08:00-09:15 } }
              - { name: b, load: { kg: 1 }, delivery: { at: [50km, 0km], window: 08:00-09:15 } }
            """);

        day.Events.Of<VehicleCharged>().Take(2).Select(charge => charge.At.Y).ShouldBe([0, 1000], ignoreOrder: true);
        day.Metric("requests.late").ShouldBe(0);
        day.Metric("cost.total").ShouldBe(200, tolerance: 0.2);
    }

    /// <summary>Both must begin by 08:20, and the first holds the ramp until 08:40.</summary>
    [Theory]
    [InlineData("true", "made b late")]
    [InlineData("false", "left b undone")]
    public void An_order_for_which_no_turn_is_left_is_put_down_to_its_place(string servesLate, string effect)
    {
        var day = new StopDay($$"""
            lateService: {{servesLate}}
            places: { shop: { at: [10km, 0km], capacity: 1 } }
            vehicles: [{ name: van, count: 2, depot: hub, speed: 60km/h, shift: 08:00-16:00 }]
            requests:
              - { name: a, priority: 2, delivery: { at: [10km, 0km], service: 30min, window: 08:00-08:20 } }
              - { name: b, delivery: { at: [10km, 0km], service: 30min, window: 08:00-08:20 } }
            """);

        day.Result.Audit!.Delays.Select(delay => (delay.Subject, delay.Text)).ShouldBe([("the queue at shop", effect)]);
        day.Result.Audit.CauseOf(new(1)).ShouldBe("no vehicle could get a turn at shop in time");
    }

    /// <summary>The first van has booked 08:10 to 08:40, but comes at 08:20 at half its speed. It does not go behind
    /// the second, which has booked 08:40.</summary>
    [Fact]
    public void A_van_that_misses_its_time_takes_an_ordinary_place_in_the_queue()
    {
        var day = new StopDay("""
            places: { shop: { at: [10km, 0km], capacity: 1 } }
            traffic: [{ during: 08:00-08:20, factor: 0.5 }]
            vehicles:
              - { name: first, depot: hub, speed: 60km/h, shift: 08:00-16:00, skills: x }
              - { name: second, depot: hub, speed: 60km/h, shift: 08:30-16:00, skills: y }
            requests:
              - { name: a, requires: x, delivery: { at: [10km, 0km], service: 30min } }
              - { name: b, requires: y, delivery: { at: [10km, 0km], service: 30min } }
            """);

        day.TimesOf<StopServed>().ShouldBe("08:50 09:20");
    }
}
