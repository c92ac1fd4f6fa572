using Shouldly;
using TaskSwarm.Kernel.Routing;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Logistics.Agents;
using TaskSwarm.Scenarios.Format;
using Xunit;

namespace TaskSwarm.Tests.Scenarios.Format;

/// <summary>Degrees, clock times and names as people write them.</summary>
public sealed class PlacesAndTimesTests
{
    /// <summary>The day begins at 06:00, ten minutes after the run.</summary>
    private const string Day = """
        taskswarm: 1
        kind: logistics
        name: Dienstag früh
        duration: 30h
        start: 2026-03-03T06:00
        depots: { "Halle 3/B": { lat: 48.15, lon: 11.55 } }
        vehicles:
          - { name: M-AB 101, depot: Halle 3/B, speed: 30km/h, capacity: { kg: 900 }, shift: 07:30-16:00 }
        requests:
          - name: SO-2026/10001
            load: { kg: 3 }
            delivery: { at: { lat: 48.14143, lon: 11.56554 }, window: WINDOW, service: 5 minutes }
        """;

    private static readonly SimDuration Planning = SimDuration.FromSeconds(600);

    [Theory]
    [InlineData("08:30-12:00", 2.5, 6)]
    [InlineData("[\"08:30\", \"12:00\"]", 2.5, 6)]
    [InlineData("08:30 - 12:00", 2.5, 6)]
    [InlineData("05:00-09:00", 0, 3)]
    [InlineData("22:00-02:00", 16, 20)]
    [InlineData("[2026-03-03 08:30, 2026-03-04T01:15]", 2.5, 19.25)]
    [InlineData("[2h30min, 6h]", 2.5, 6)]
    public void A_window_is_read_as_people_write_it(string window, double from, double to)
    {
        Simulation simulation = Load(Day.Replace("WINDOW", window, StringComparison.Ordinal));

        TransportRequest order = PlanOf(simulation).Requests.ShouldHaveSingleItem();
        order.Delivery.Window.Ready.ShouldBe((SimDuration.FromSeconds(from * 3600) + Planning).Micros);
        order.Delivery.Window.Due.ShouldBe((SimDuration.FromSeconds(to * 3600) + Planning).Micros);
        order.Delivery.ServiceMicros.ShouldBe(300_000_000);
    }

    [Theory]
    [InlineData("179.97", "-179.99", 179.99)]
    [InlineData("179.99", "-179.97", -179.99)]
    [InlineData("-0.01", "0.03", 0.01)]
    public void Places_on_both_sides_of_a_meridian_have_their_origin_between_them(string west, string east, double lon)
    {
        Simulation simulation = Load(Day.Replace("WINDOW", "08:30-12:00", StringComparison.Ordinal)
            .Replace("11.55", west, StringComparison.Ordinal).Replace("11.56554", east, StringComparison.Ordinal));

        // A degree of longitude is 74.4 km at this latitude.
        FleetPlan plan = PlanOf(simulation);
        simulation.Map.ShouldNotBeNull().Origin.Longitude.ShouldBe(lon);
        (plan.Requests[0].Delivery.Place - plan.Fleet[0].Depot).X.ShouldBe(0.04 * 74_400, 2);
    }

    [Fact]
    public void Places_in_degrees_lie_around_the_middle_of_the_scenario()
    {
        Simulation simulation = Load(Day.Replace("WINDOW", "08:30-12:00", StringComparison.Ordinal));

        // 1,157 m east and 953 m south of the depot, by PROJ.
        FleetPlan plan = PlanOf(simulation);
        (plan.Requests[0].Delivery.Place - plan.Fleet[0].Depot).X.ShouldBe(1156.5, 0.2);
        (plan.Requests[0].Delivery.Place - plan.Fleet[0].Depot).Y.ShouldBe(-952.8, 0.2);
        simulation.Map.ShouldNotBeNull().ToEarth(plan.Fleet[0].Depot).Latitude.ShouldBe(48.15, 1e-7);
        simulation.Calendar.ShouldNotBeNull().Start.ShouldBe(new DateTime(2026, 3, 3, 5, 50, 0));
    }

    [Fact]
    public void A_stored_scenario_keeps_its_map_when_places_are_added()
    {
        ScenarioLoader loader = Shipped.Loader;
        string written = Day.Replace("WINDOW", "08:30-12:00", StringComparison.Ordinal);
        string stored = loader.LoadText("day.yaml", written, ScenarioOverrides.None).Document;

        ScenarioResult more = loader.LoadText("stored", stored, new ScenarioOverrides
        {
            Set = ["requests[]={ name: far, load: { kg: 1 }, delivery: { at: { lat: 49.4, lon: 11 } } }"],
        });

        FleetPlan plan = PlanOf(more.Simulation.ShouldNotBeNull());
        (plan.Requests[0].Delivery.Place - plan.Fleet[0].Depot).X.ShouldBe(1156.5, 0.2);
        plan.Requests.Count.ShouldBe(2);
    }

    [Theory]
    [InlineData("at: { lat: 48.14143, lon: 11.56554 }", "at: [48.14143, 11.56554]", "which looks like degrees")]
    [InlineData("lat: 48.14143", "lat: 481.4143", "a place in degrees")]
    [InlineData("start: 2026-03-03T06:00", "start: tomorrow", "a date with time, such as 2026-03-02T06:00")]
    [InlineData("start:", "timeZone: Europe/Munich\nstart:", "a time zone of the IANA list")]
    public void What_may_mean_something_else_is_refused(string written, string wrong, string message)
    {
        string text = Day.Replace("WINDOW", "08:30-12:00", StringComparison.Ordinal)
            .Replace(written, wrong, StringComparison.Ordinal);

        Shipped.Loader.LoadText("day.yaml", text, ScenarioOverrides.None)
            .Problems.ShouldContain(problem => problem.ToString().Contains(message));
    }

    /// <summary>The vehicle starts at the first place, and delivers to the others; the last is a depot too.</summary>
    [Theory]
    [InlineData("", "[0, 0]", "[12.25, 30.75]")]
    [InlineData("", "[0, 0]", "[12.25, 30.75]", "[40.25, 3.75]")]
    [InlineData("", "[48.13m, 11.57m]", "[48.14m, 11.56m]")]
    [InlineData("warning", "[0, 0]", "[12.25, 30.75]", "[12.75, 30.25]")]
    [InlineData("warning", "[52.52, 13.4]", "[53.55, 9.99]", "[48.14, 11.58]")]
    [InlineData("warning", "[40.7128, -74.006]", "[0, 0]", "[51.5074, -0.1278]")]
    [InlineData("warning", "[40.42, -3.70]", "[48.86, 2.35]", "[52.52, 13.41]")]
    [InlineData("warning", "[48.1, 11.6]", "[48.4, 10.9]")]
    [InlineData("", "[3.5, 1.5]", "[20.5, 8.5]")]
    [InlineData("warning", "{ lat: 52.52, lon: 13.4 }", "[48.14, 11.58]")]
    [InlineData("warning", "{ lat: 48, lon: 11 }", "[48.3, 11.0]")]
    [InlineData("error", "[48.13, 11.57]", "[48.14, 11.56]")]
    [InlineData("error", "[-33.87, 151.21]", "[-32.93, 151.78]")]
    public void Pairs_are_metres_unless_all_places_would_lie_within_two(string verdict, params string[] places)
    {
        IEnumerable<string> requests = places.Skip(1).Select((at, i) => $"{{ name: r{i}, delivery: {{ at: {at} }} }}");

        ScenarioResult loaded = Shipped.Loader.LoadText("hall.yaml", $$"""
            taskswarm: 1
            kind: logistics
            name: hall
            duration: 1h
            depots: { dock: {{places[^1]}} }
            vehicles: [{ name: cart, depot: {{places[0]}}, speed: 1m/s }]
            requests: [{{string.Join(", ", requests)}}]
            """, ScenarioOverrides.None);

        loaded.Problems.Select(problem => problem.Found.EndsWith("looks like degrees", StringComparison.Ordinal))
            .ShouldBe(verdict == "error" ? [true, true, true] : [], string.Concat(loaded.Problems));
        loaded.Notes.Count(note => note.Contains("may be degrees", StringComparison.Ordinal))
            .ShouldBe(verdict == "warning" ? 1 : 0);
    }

    [Theory]
    [InlineData("[47.3977, 8.5456, 20]", "[47.3990, 8.5480, 30]", true)]
    [InlineData("[0.3977, 0.5456, 1]", "[0.3990, 0.5480, 2]", false)]
    public void A_flight_between_places_that_may_be_degrees_gets_a_warning(string from, string to, bool warns)
    {
        ScenarioResult loaded = Shipped.Loader.LoadText("field.yaml", $$"""
            taskswarm: 1
            kind: formation-flight
            name: field
            duration: 5min
            drones: { count: 2 }
            formations: { line: { shape: line } }
            mission: { at: {{from}}, legs: [{ formation: line, waypoints: [{{to}}] }] }
            """, ScenarioOverrides.None);

        loaded.Problems.ShouldBeEmpty();
        loaded.Notes.Any(note => note.Contains("{ lat: 47.3977, lon: 8.5456, alt: 20 }", StringComparison.Ordinal))
            .ShouldBe(warns);
    }

    private static Simulation Load(string text)
    {
        ScenarioResult loaded = Shipped.Loader.LoadText("day.yaml", text, ScenarioOverrides.None);
        loaded.Problems.ShouldBeEmpty();
        return loaded.Simulation!;
    }

    private static FleetPlan PlanOf(Simulation simulation) => simulation.Facts.ShouldBeOfType<FleetFacts>().Plan;
}
