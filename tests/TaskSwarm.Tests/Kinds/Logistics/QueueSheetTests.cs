using Shouldly;
using Xunit;

namespace TaskSwarm.Tests.Kinds.Logistics;

/// <summary>Three vans share a dock in their depot for 15 minutes each, and one at a site 10 km away for 30.</summary>
public sealed class QueueSheetTests : DispatcherTest
{
    private const string Day = """
        places: { hub: { capacity: 1, loading: 15min }, mall: { at: [10km, 0km], capacity: 1 } }
        vehicles: [{ name: van, count: 3, depot: hub, speed: 60km/h, shift: 08:00-17:00, maxTasks: 1 }]
        requests:
          - { name: a, delivery: { at: [10km, 0km], service: 30min, window: 08:00-08:30 } }
          - { name: b, delivery: { at: [10km, 0km], service: 30min, window: 08:00-09:00 } }
          - { name: c, delivery: { at: [10km, 0km], service: 30min, window: 08:00-09:30 } }
        """;

    [Theory]
    [InlineData("--as-is")]
    [InlineData("--now", "08:20")]
    [InlineData("--now", "08:50")]
    [InlineData("--now", "09:10")]
    [InlineData("--now", "11:00")]
    public void A_sheet_has_the_times_that_are_driven_from_any_time_on(params string[] options)
    {
        string day = Save("day.yaml", StopDay.TextOf(Day));
        Do("run", day);
        File.WriteAllText(PathOf("first.csv"), Export("routes.csv"));

        Do(["run", day, "--from-plan", PathOf("first.csv"), .. options]);

        Sheet().Where(row => row["order"] != "").Select(row => $"{row["order"]} {row["begin"]}")
            .Order().ShouldBe(["a 08:25", "b 08:55", "c 09:25"]);
    }

    /// <summary>The vans wait 0, 15 and 30 minutes in the depot, and as long again at the site.</summary>
    [Theory]
    [InlineData("08:05")]
    [InlineData("08:20")]
    [InlineData("08:35")]
    [InlineData("08:50")]
    [InlineData("09:10")]
    [InlineData("11:00")]
    public void The_waits_before_now_count(string now)
    {
        Do("run", Save("day.yaml", StopDay.TextOf(Day)));

        StopDay again = PlanAgain(Day, Export("routes.csv"), now);

        again.Metric("place.hub.wait.mean.seconds").ShouldBe(15 * 60, tolerance: 2);
        again.Metric("place.mall.wait.mean.seconds").ShouldBe(15 * 60, tolerance: 2);
        again.Metric("queues.wait.seconds").ShouldBe(90 * 60, tolerance: 2);
    }

    [Fact]
    public void Waits_count_also_if_a_sheet_has_only_arrivals_and_departures()
    {
        const string Done = """
            vehicle,order,actual_arrival,actual_departure
            van-1,a,08:25,08:55
            van-2,b,08:40,09:25
            van-3,c,08:55,09:55
            """;

        StopDay again = PlanAgain(Day, Done, "10:00");

        again.Metric("place.mall.wait.max.seconds").ShouldBe(30 * 60, tolerance: 2);
        again.Metric("queues.wait.seconds").ShouldBe(90 * 60, tolerance: 2);
    }

    /// <summary>Both vans are back at 08:20 with a fifth of their range used, which takes 12 minutes to charge.
    /// </summary>
    [Fact]
    public void A_wait_for_the_plug_of_the_depot_before_now_counts()
    {
        const string Electric = """
            places: { hub: { capacity: 1 } }
            vehicles: [{ name: van, count: 2, depot: hub, speed: 60km/h, shift: 08:00-17:00, range: 100km,
                         chargeTime: 1h }]
            requests: [{ name: a, delivery: { at: [10km, 0km] } }, { name: b, delivery: { at: [0km, 10km] } },
                       { name: c, release: "12:00", delivery: { at: [1km, 0km] } }]
            """;

        StopDay again = PlanAgain(
            Electric, "vehicle,order,actual_arrival,actual_departure\nvan-1,a,08:10,08:10\nvan-2,b,08:10,08:10",
            "10:00");

        again.Metric("queues.wait.seconds").ShouldBe(12 * 60, tolerance: 2);
    }

    private StopDay PlanAgain(string day, string sheet, string now) =>
        new($"{day}\nfromPlan: {{ file: '{Save("sheet.csv", sheet)}', now: '{now}' }}");

    [Fact]
    public void The_sheet_and_explain_call_a_ride_that_is_too_long_late()
    {
        Do("run", Save("day.yaml", StopDay.TextOf("""
            vehicles: [{ name: van, depot: hub, speed: 60km/h, shift: 08:00-17:00 }]
            requests: [{ name: a, load: { kg: 1 }, maxRide: 15min, delivery: { at: [10km, 0km] } }]
            traffic: [{ during: 08:00-09:00, factor: 0.5 }]
            """)));
        Do("explain", "last", "a");

        _out.ToString().ShouldContain("but its ride took 20 min, with a limit of 15 min");
        Sheet("order late_min").ShouldContain("a 5.0");
    }
}
