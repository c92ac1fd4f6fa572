using Shouldly;
using TaskSwarm.Scenarios.Format;
using Xunit;

namespace TaskSwarm.Tests.Scenarios.Format;

/// <summary>A slip that leaves a scenario valid gets a warning, and never a refusal.</summary>
public sealed class UsualSlipTests
{
    private const string Town = """
        taskswarm: 1
        kind: logistics
        name: town
        duration: 1d
        depots: { north: [0m, 4km] }
        vehicles:
          - { name: van, depot: north, speed: 40km/h, capacity: { kg: 600 }, shift: [0h, 9h] }
          - { name: drone, depot: north, speed: 60km/h, capacity: { kg: 4 } }
        requests:
          - { name: flowers, load: { kg: 2 }, delivery: { at: [3km, 2km] } }
          - { name: sofa, load: { kg: 300 }, delivery: { at: [-5km, -3km], window: [2h, 6h] } }
        """;

    [Fact]
    public void A_scenario_without_a_slip_gets_no_warning() => Load(Town).Notes.ShouldBeEmpty();

    [Theory]
    [InlineData("speed: 40km/h", "speed: 40", "the speed 40 has no unit, and is read as m/s (144 km/h)")]
    [InlineData("[2h, 6h]", "[14h, 16h]", "sofa has its window outside the shifts of all vehicles that it fits")]
    [InlineData("[-5km, -3km]", "[48.15, 11.55]", "[48.15, 11.55] and places like it are read as metres")]
    public void A_slip_in_a_fleet_gets_a_warning(string right, string slip, string warning)
    {
        ScenarioResult loaded = Load(Town.Replace(right, slip, StringComparison.Ordinal));

        loaded.Simulation.ShouldNotBeNull();
        loaded.Notes.ShouldHaveSingleItem().ShouldContain(warning);
    }

    [Fact]
    public void A_field_under_another_usual_name_gets_a_suggestion_and_no_long_list() =>
        Load(Town.Replace("requests:", "orders:", StringComparison.Ordinal)).Problems[0].ToString()
            .ShouldEndWith("the unknown field \"orders\" (did you mean \"requests\"?); expected a known field");

    /// <summary>The 1,500 m take 250 s.</summary>
    [Theory]
    [InlineData("240s", true)]
    [InlineData("400s", false)]
    public void A_mission_that_is_longer_than_the_run_gets_a_warning(string duration, bool isWarned) => Load($$"""
        taskswarm: 1
        kind: formation-flight
        name: long
        duration: {{duration}}
        drones: { count: 3 }
        formations: { vee: { shape: vee, spacing: 8m } }
        mission: { at: [0, 0, 30], legs: [{ formation: vee, waypoints: [[1500, 0, 30]], speed: 6m/s }] }
        """).Simulation!.Briefing!().Lines.Any(line => line.Contains("raise duration", StringComparison.Ordinal))
        .ShouldBe(isWarned);

    private static ScenarioResult Load(string text) =>
        Shipped.Loader.LoadText("slip.yaml", text, ScenarioOverrides.None);
}
