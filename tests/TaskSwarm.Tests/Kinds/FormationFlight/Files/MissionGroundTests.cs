using Shouldly;
using TaskSwarm.FormationFlight.Import;
using TaskSwarm.FormationFlight.Import.Maps;
using Xunit;
using static System.FormattableString;

namespace TaskSwarm.Tests.Kinds.FormationFlight.Files;

/// <summary>Missions that lead east from a home at 400 m, in steps of 111 m.</summary>
public sealed class MissionGroundTests
{
    private static readonly string TakeOff = Item(22, step: 0, height: 20);

    [Fact]
    public void A_way_home_climbs_over_a_ridge_as_the_report_says()
    {
        FlownMission flown = Fly(TakeOff, OverGround(1, 470), OverGround(2, 405), Item(20, 0, 0));
        string[] report = [.. flown.Result.Simulation.Briefing!().Lines];

        report[1].ShouldMatch("the way home climbs to (79|80) m .* present height of 25 m would hit the ground$");
        flown.Troubles.ShouldBeEmpty();
        flown.LastPlaceOf(0).X.ShouldBe(0, 1);
        flown.Metric("clearance.ground.smallest.m").ShouldBe(10, 1.5);
    }

    [Fact]
    public void A_course_through_a_ridge_is_named_before_and_after_the_flight()
    {
        FlownMission flown = Fly(TakeOff, OverGround(1, 470), OverGround(2, 405), Item(16, 0, 25));

        flown.Result.Simulation.Briefing!().Lines.ElementAt(1).ShouldContain("leads 45 m under the ground");
        flown.Result.Simulation.Briefing!().Lines.ElementAt(1).ShouldEndWith("add waypoints over the hill");
        flown.HasFailed.ShouldBeTrue();

        // It returns at 25 m, which the slope from 5 to 70 m reaches after 20 / 65 of a step.
        flown.LastPlaceOf(0).X.ShouldBe(SomeFile.East * (2 - (20 / 65.0)), 1);
        flown.Result.Audit!.Findings.ShouldHaveSingleItem().Rule.ShouldBe("ground");
    }

    [Theory]
    [InlineData(460, 30)]
    [InlineData(360, -20)]
    public void A_landing_ends_on_the_slope_between_two_points(int altitude, double level)
    {
        FlownMission flown = Fly(TakeOff, OverGround(2, altitude), Item(16, 1, level + 20), Item(21, 1, 0));

        flown.LastPlaceOf(0).Z.ShouldBe(level, 0.2);
        flown.Troubles.ShouldBeEmpty();
    }

    [Fact]
    public void A_payload_is_placed_from_a_metre_above_the_ground_there() =>
        Fly(TakeOff, OverGround(1, 430), Item(94, 1, 0), Item(20, 0, 0)).Samples.Select(s => s.Event.Position)
            .Where(at => at.X > 110).Min(at => at.Z).ShouldBe(31, 0.3);

    [Theory]
    [InlineData(2, 30)]
    [InlineData(3, 10)]
    public void A_vertical_speed_is_flown(int which, double height)
    {
        string change = Invariant($$"""{ "command": 178, "frame": 2, "params": [{{which}}, 0.5, -1, 0, 0, 0, 0] }""");

        FlownMission flown = Fly(TakeOff, change, Item(16, 0, height));

        // 10 m take 20 s, with five samples in each.
        flown.Samples.Count(sample => Math.Abs(Math.Abs(sample.Event.Velocity.Z) - 0.5) < 0.2).ShouldBeInRange(95, 110);
    }

    [Fact]
    public void A_home_whose_altitude_was_never_set_stands_on_the_nearest_terrain() =>
        PlanOf(homeAltitude: 0, OverGround(0, 500), OverGround(1, 530)).Map().Ground.Select(point => point.Z)
            .ShouldBe([0, 30]);

    [Fact]
    public void A_home_at_the_sea_keeps_its_altitude() =>
        PlanOf(homeAltitude: 0, OverGround(1, 30)).Map().Ground.ShouldHaveSingleItem().Z.ShouldBe(30);

    [Fact]
    public void A_survey_that_follows_the_terrain_gives_the_ground_also_by_heights_above_home()
    {
        string survey = $$"""
            { "complexItemType": "survey", "TransectStyleComplexItem": { "FollowTerrain": true,
              "CameraCalc": { "DistanceToSurface": 40 }, "Items": [{{Item(16, 1, 55)}}, {{Item(16, 2, 145)}}] } }
            """;

        PlanOf(homeAltitude: 400, TakeOff, survey).Map().Ground.Select(point => point.Z).ShouldBe([15, 105]);
    }

    private static string Item(int command, int step, double height, string more = "\"frame\": 3") => Invariant(
        $$"""{ "command": {{command}}, {{more}}, "params": [0, 0, 0, 0, 0, {{10 + (step / 1000.0)}}, {{height}}] }""");

    private static string OverGround(int step, int altitude) => Item(16, step, altitude + 20, Invariant($"""
        "frame": 0, "AltitudeMode": 3, "Altitude": 20, "AMSLAltAboveTerrain": {altitude + 20}
        """));

    private static FlightImportFile PlanOf(int homeAltitude, params string[] items) => SomeFile.Of("hill.plan", $$"""
        { "mission": { "plannedHomePosition": [0, 10, {{homeAltitude}}], "items": [{{string.Join(',', items)}}] } }
        """);

    private static FlownMission Fly(params string[] items)
    {
        FlightImportFile file = PlanOf(homeAltitude: 400, items);
        return FlownMission.Of(SomeFlight.Of(MapScenarioWriter.Write(file, file.Map(), origin: null, "")));
    }
}
