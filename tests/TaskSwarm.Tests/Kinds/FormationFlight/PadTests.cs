using Shouldly;
using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.World;
using Xunit;

namespace TaskSwarm.Tests.Kinds.FormationFlight;

/// <summary>The default drone takes about 120 W, so a battery of 6 Wh lasts 160 s down to its reserve.</summary>
public sealed class PadTests
{
    private const string Coarse = """
        control: { tick: 200ms, sample: 1s, beacon: 500ms, leaderTimeout: 3s }
        formations: { line: { shape: line, spacing: 8m } }

        """;

    /// <summary>Two strips of 200 s each, along y = 10 and y = 30.</summary>
    private const string Survey = Coarse + """
        drones: { count: 2, battery: 6Wh }
        search: { area: [[0, 0], [100, 0], [100, 40], [0, 40]], swath: 20m, overlap: 0%, speed: 0.5m/s, height: 10m }

        """;

    private const string Watch = Coarse + """
        drones: { count: 3, battery: 6Wh }
        pads: [{ swap: 30s }]
        mission: { at: [30, 0, 10], legs: [{ formation: line, hold: 150s }, { land: home }] }
        """;

    [Theory]
    [Trait("Category", "Long")]
    [InlineData("")]
    [InlineData("network: { loss: 20% }")]
    [InlineData("faults: [{ at: 150s, crash: ground, permanent: true }]")]
    [InlineData("faults: [{ at: 165s, crash: drone-01, permanent: true }]")]
    public void Every_metre_of_a_search_is_flown_whatever_is_lost(string loss)
    {
        var flown = FlownMission.Of(Survey + "pads: [{ swap: 30s }]\n" + loss);
        Vec3[] places = [.. flown.Samples.Select(sample => sample.Event.Position)];

        flown.Troubles.ShouldBeEmpty();
        flown.Metric("battery.swaps").ShouldBeInRange(2, 4);
        Enumerable.Range(0, 200).Select(i => new Vec3(i % 100, i < 100 ? 10 : 30, 10))
            .Max(point => places.Min(point.DistanceTo)).ShouldBeLessThan(1.5);
    }

    [Theory]
    [Trait("Category", "Long")]
    [InlineData("count: 4, slots: 3")]
    [InlineData("count: 7, slots: 5")]
    public void A_relieved_drone_gets_down_past_a_formation_that_holds_above_the_pads(string fleet) =>
        FlownMission.Of($$"""
            drones: { {{fleet}}, battery: 12Wh }
            formations: { vee: { shape: vee } }
            pads: [{ swap: 30s }]
            mission: { at: [0, 0, 30], legs: [{ formation: vee, hold: 8min }, { land: home }] }
            """).Troubles.ShouldBeEmpty();

    [Theory]
    [Trait("Category", "Long")]
    [InlineData("obstacles=[{ name: roof, box: [-15, -15, 10], to: [15, 15, 12] }]", "mission.at=[40, 0, 25]")]
    [InlineData("mission.at=[100, 0, -100]", "drones.battery=9Wh", "mission.legs[0].hold=5min")]
    public void A_pad_is_reached_under_a_roof_and_from_a_deep_valley(params string[] set)
    {
        var flown = FlownMission.Of(Watch, set);

        flown.Troubles.ShouldBeEmpty();
        flown.Metric("battery.swaps").ShouldBeGreaterThanOrEqualTo(3);
    }

    [Fact]
    [Trait("Category", "Long")]
    public void A_strip_that_is_longer_than_a_battery_is_resumed_where_it_was_left()
    {
        // Six strips of 200 s, and about 125 s of work on each battery.
        var flown = FlownMission.Of(
            Survey + "pads: [{ swap: 1s }]", "drones.count=1", "search.swath=7m", "duration=1h");

        flown.Metric("search.coverage").ShouldBe(1);
        flown.Metric("battery.swaps").ShouldBeInRange(9, 11);
    }

    [Theory]
    [Trait("Category", "Long")]
    [InlineData(1, 90)]
    [InlineData(2, 30)]
    [InlineData(3, 0)]
    public void Three_drones_that_land_together_wait_for_a_place(int places, double seconds)
    {
        var flown = FlownMission.Of(Watch, $"pads[0].places={places}");

        flown.Metric("battery.swaps").ShouldBe(3);
        flown.Metric("pads.waiting.seconds").ShouldBe(seconds, 8);
    }

    [Fact]
    [Trait("Category", "Long")]
    public void A_drone_is_awarded_a_farther_pad_if_the_nearest_is_taken() =>
        FlownMission.Of(Watch, "drones.count=2", "pads=[{ swap: 60s }, { at: [90, 0, 0], swap: 60s }]")
            .Of<BatteryRenewed>().Select(renewed => renewed.Event.Pad).ShouldBe([0, 1]);

    [Fact]
    public void Charging_takes_the_used_share_of_its_time()
    {
        var flown = FlownMission.Of(Watch, "drones.count=1", "pads=[{ charge: 200s }]");
        double landed = flown.Of<DroneLanded>().First().Seconds;
        double used = flown.Samples.First(sample => sample.Seconds > landed).Event.Energy / (6 * 3600);

        (flown.Of<BatteryRenewed>().Single().Seconds - landed).ShouldBe(200 * used, 2);
    }

    [Fact]
    [Trait("Category", "Long")]
    public void One_spare_relieves_the_members_in_turn()
    {
        var flown = FlownMission.Of(
            Watch, "drones={ count: 4, slots: 3, battery: 15Wh }", "mission.legs[0].hold=800s");
        int[] inSlots =
        [
            .. flown.Samples.Where(s => s.Seconds is > 30 and < 800).GroupBy(s => s.Seconds).Select(
                all => all.Count(s => s.Event.Slot >= 0 && s.Event.Position.DistanceTo(s.Event.Target) < 3)),
        ];

        flown.Troubles.ShouldBeEmpty();
        inSlots.Min().ShouldBe(2);
        inSlots.Average().ShouldBeGreaterThan(2.9);
    }

    [Fact]
    public void Nobody_is_relieved_early_if_the_spares_cannot_keep_that_up()
    {
        // A battery gives over 100 s in a slot, so each of the three slots needs one more.
        var flown = FlownMission.Of(Watch, "drones={ count: 4, slots: 3, battery: 6Wh }");

        flown.Metric("battery.swaps").ShouldBeLessThanOrEqualTo(3);
        flown.Metric("formation.time.on.station.seconds").ShouldBeInRange(149, 156);
    }

    [Fact]
    [Trait("Category", "Long")]
    public void Members_are_relieved_where_no_slot_is_in_a_zone()
    {
        // A battery gives at least 160 - 2 x 30 s of travel - 20 s of landing = 80 s in a slot. So each of the two
        // slots takes three for its 200 s, and one more for the waits. A relief by a spare in reserve takes under 15 s.
        FlownMission flown = AlongZone(drones: 4, from: 60, to: 130, "drones.reserve=10%");

        flown.Troubles.ShouldBeEmpty();
        flown.Metric("battery.swaps").ShouldBeLessThanOrEqualTo(8);
        flown.Metric("formation.halted.seconds").ShouldBeLessThan(8 * 15);
    }

    [Fact]
    [Trait("Category", "Long")]
    public void A_detour_that_outlasts_a_battery_is_not_begun_again_for_ever() =>
        AlongZone(drones: 2, from: 40, to: 270).Result.EndReason.ShouldBe("the mission is flown");

    [Fact]
    public void A_single_drone_resumes_its_waypoints_where_it_left_them()
    {
        var flown = FlownMission.Of(
            Watch, "drones.count=1", "mission.legs[0]={ formation: line, waypoints: [[30, 200, 10]], speed: 1m/s }");
        Vec3[] places = [.. flown.Samples.Select(sample => sample.Event.Position)];

        flown.Metric("battery.swaps").ShouldBe(1);
        Enumerable.Range(0, 200).Max(y => places.Min(new Vec3(30, y, 10).DistanceTo)).ShouldBeLessThan(1);
    }

    [Fact]
    public void A_drone_goes_out_and_home_along_a_chain_of_pads()
    {
        var flown = FlownMission.Of(
            Watch, "drones.count=1", "mission.at=[2200, 0, 10]", "mission.legs[0].hold=1s",
            "pads=[{ at: [1000, 0, 0], swap: 5s }, { at: [2000, 0, 0], swap: 5s }]");

        flown.Of<BatteryRenewed>().Select(renewed => renewed.Event.Pad).ShouldBe([0, 1, 1, 0]);
        flown.LastPlaceOf(0).Length.ShouldBeLessThan(1);
    }

    [Fact]
    [Trait("Category", "Long")]
    public void Without_pads_an_empty_battery_names_them_as_the_remedy() =>
        FlownMission.Of(Survey).Troubles[0].ShouldContain("add pads: [{ swap: 60s }]");

    [Theory]
    [Trait("Category", "Long")]
    [InlineData("[{ places: 2 }]", "swap: 60s or charge: 40min")]
    [InlineData("[{ swap: 1s, charge: 1s }]", "both swap and charge")]
    [InlineData("[{ swap: 1s, at: [5000, 0, 0] }]", "none in range of [0, 10] in leg 1")]
    [InlineData("[{ swap: 1s, at: [0, 0, 5] }]", "a pad off the ground")]
    [InlineData("[{ swap: 1s, at: [300, 0, 0] }]\nnetwork: { range: 200m }", "a pad beyond network.range")]
    public void Pads_that_cannot_serve_are_refused(string pads, string message) =>
        SomeFlight.ProblemsOf(FlownMission.Text($"{Survey}pads: {pads}")).ShouldHaveSingleItem().ShouldContain(message);

    [Fact]
    [Trait("Category", "Long")]
    public void Types_that_would_start_on_one_spot_are_refused() =>
        SomeFlight.ProblemsOf(FlownMission.Text(Survey.Replace(
            "{ count: 2, battery: 6Wh }", "[{ count: 1 }, { count: 1, start: { spacing: 9m } }]",
            StringComparison.Ordinal))).ShouldHaveSingleItem().ShouldContain("drones that start 0 m apart");

    [Fact]
    public void The_strips_of_a_square_point_away_from_the_pad() =>
        FlownMission.Of(
            Survey + "pads: [{ swap: 1s }]", "drones={ count: 1, start: { at: [50, -20, 0] } }", "search.swath=100m",
            "search.area=[[0, 0], [100, 0], [100, 100], [0, 100]]", "search.speed=8m/s")
            .Samples.ShouldAllBe(sample => Math.Abs(sample.Event.Position.X - 50) < 1);

    [Fact]
    public void A_survey_waits_at_a_waypoint_for_a_drone_on_a_detour() =>
        FlownMission.Of(
            Watch, "drones={ count: 1 }", "fence={ keepOut: [[[80, -150], [90, -150], [90, 150], [80, 150]]] }",
            "mission.legs[0]={ formation: line, swath: 9m, waypoints: [[110, 0, 10], [400, 0, 10]] }")
            .Samples.Min(sample => sample.Event.Position.DistanceTo(new Vec3(110, 0, 10))).ShouldBeLessThan(1);

    [Fact]
    public void The_way_home_is_counted_round_a_wall()
    {
        // 940 m out and 810 m back take 180 s; straight home it would be 105 s.
        var flown = FlownMission.Of(Coarse + """
            drones: { count: 1, battery: 6Wh }
            fence: { keepOut: [[[40, -400], [60, -400], [60, 400], [40, 400]]] }
            mission: { at: [0, 0, 10],
                legs: [{ formation: line, waypoints: [[0, 420, 10], [100, 420, 10], [100, 0, 10]], speed: 10m/s }] }
            """);

        flown.Metric("distance.km").ShouldBe(0);
    }

    [Theory]
    [InlineData("maxSpeed: 3m/s", "time", "90%")]
    [InlineData("mass: 3kg", "energy", "90%")]
    [InlineData("mass: 1.2kg", "time", "30%")]
    public void The_nearer_drone_loses_a_strip_by_its_speed_energy_or_sensor(string type, string bid, string sees) =>
        FlownMission.Of(
            Survey, $"drones=[{{ count: 1, {type} }}, {{ count: 1, start: {{ at: [-20, 0, 0] }} }}]",
            $"control.bid={bid}", "search.swath=40m", "search.speed=8m/s", "duration=5s",
            $"search.sensors=[{{ name: a, detection: {sees}, drones: drone-01 }}, {{ name: b, drones: drone-02 }}]")
            .Of<TaskStarted>().ShouldHaveSingleItem().Drone.ShouldBe(1);

    /// <summary>Two slots fly 300 m east in 200 s, the left one through a zone between two values of x.</summary>
    private static FlownMission AlongZone(int drones, int from, int to, params string[] settings) => FlownMission.Of(
        Watch,
        [
            $"drones={{ count: {drones}, slots: 2, battery: 6Wh }}", "pads=[{ swap: 10s }]",
            $"fence={{ keepOut: [[[{from}, 3], [{to}, 3], [{to}, 60], [{from}, 60]]] }}", "mission.at=[0, 0, 10]",
            "mission.legs[0]={ formation: line, waypoints: [[300, 0, 10]], speed: 1.5m/s }", .. settings,
        ]);
}
