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
