using Shouldly;
using Xunit;
using static System.FormattableString;

namespace TaskSwarm.Tests.Kinds.FormationFlight;

/// <summary>Figures and warnings of the pre-flight report that follow from the geometry of a mission.</summary>
public sealed class PreflightFigureTests
{
    /// <summary>Level at 50 m, over ground that rises to 10 m.</summary>
    private const string Slope = """
        drones: { count: 1 }
        formations: { f: { shape: line, spacing: 20m } }
        mission:
          at: [40, 0, 50]
          ground: [[200, 0, 10]]
          legs: [{ formation: f, waypoints: [[200, 0, 50]] }, { land: home }]
        """;

    private const string Strip = "search={ area: [[100, -9], [200, -9], [200, 9], [100, 9]], swath: 20m, height: 25m }";

    [Theory]
    [InlineData(40)]
    [InlineData(40, "mission.at=[0, 0, 0]", "mission.legs[0].waypoints=[[0, 0, 50], [200, 0, 50]]")]
    [InlineData(12, "mission.legs[0].waypoints=[[200, 0, 50], [200, 0, 22], [200, 0, 50]]")]
    [InlineData(25, Strip)]
    [InlineData(15, Strip, "search.followGround=false")]
    public void The_least_clearance_leaves_out_only_the_take_off_and_the_landing(int metres, params string[] set) =>
        Report(set).ShouldContain(line => line.EndsWith(Invariant($"least clearance {metres} m")));

    [Fact]
    public void The_tail_of_a_formation_counts_for_the_clearance()
    {
        // The tail is over the summit when the leader has come down 80 m beyond it.
        string[] report = Report(
            "drones.count=2", "formations.f={ shape: custom, offsets: [[0, 0, 0], [-80, 0, 0]] }",
            "mission.ground=[[120, 0, 30], [200, 0, 0]]", "mission.legs[0].waypoints=[[120, 0, 50], [200, 0, 20]]");

        report[1].ShouldContain("leads 10 m under the ground");
    }

    [Fact]
    public void The_speed_is_that_of_the_outer_slot_in_a_turn()
    {
        // On a radius of 50 m at 5 m/s, a slot that is 20 m farther out flies 7 m/s.
        string speed = Report("drones.count=3", "mission.legs[0].speed=5m/s", Circle(50))
            .Single(line => line.StartsWith("  speed", StringComparison.Ordinal));

        speed.ShouldMatch("speed +(6.[5-9]|7(.[0-9])?) m/s");
    }

    [Theory]
    [InlineData(50)]
    [InlineData(60)]
    [InlineData(70)]
    public void A_short_circle_of_many_points_gets_no_warning_of_the_battery(int radius) =>
        Report("drones.count=4", "mission.legs[0].speed=8m/s", Circle(radius))
            .ShouldAllBe(line => !line.Contains("battery"));

    private static string Circle(int radius)
    {
        IEnumerable<string> points = Enumerable.Range(1, 40).Select(i => i * Math.PI / 20).Select(angle =>
            Invariant($"[{40 + (radius * Math.Sin(angle)):0.##}, {radius * (1 - Math.Cos(angle)):0.##}, 50]"));
        return $"mission.legs[0].waypoints=[{string.Join(", ", points)}]";
    }

    private static string[] Report(params string[] set) =>
        [.. SomeFlight.Of(FlownMission.Text(Slope), set).Briefing!().Lines];
}
