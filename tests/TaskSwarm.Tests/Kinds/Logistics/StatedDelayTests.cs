using Shouldly;
using Xunit;

namespace TaskSwarm.Tests.Kinds.Logistics;

/// <summary>A vehicle makes no progress during a stated delay. The van drives a kilometre a minute, so without a delay
/// it is at a at 08:10, at b at 09:40, at c at 11:20, and back at 14:40.</summary>
public sealed class StatedDelayTests : DispatcherTest
{
    private const string Day = """
        depots: { hub: [0km, 0km] }
        vehicles: [{ name: van, depot: hub, speed: 60km/h, shift: 08:00-17:00 }]
        requests:
          - { name: a, delivery: { at: [10km, 0km] } }
          - { name: b, delivery: { at: [100km, 0km], window: 08:00-10:00 } }
          - { name: c, delivery: { at: [200km, 0km] } }

        """;

    private const string Titles = "vehicle,what,order,actual_arrival,actual_departure\n";
    private const string Start = "van,start,,,08:00\n";
    private const string AtA = Start + "van,visit,a,08:10,08:10\n";
    private const string Open = "van,visit,b,,\nvan,visit,c,,\n";
    private const string Columns = "what order arrival departure late_min total_km";

    /// <summary>Plans again, checks that the export reads back to the same day, and returns the arrivals.</summary>
    private string[] Again(string sheet, string now, params string[] options)
    {
        Run(Day, ["--from-plan", Save("sheet.csv", sheet), "--now", now, .. options]);
        string[] first = Sheet(Columns);
        Run(Day, ["--from-plan", Save("again.csv", Export("routes.csv")), "--now", now, .. options]);
        Sheet(Columns).ShouldBe(first);
        _out.ToString().ShouldNotContain("finding");
        return [.. Sheet("what order arrival")[1..].Where(row => !row.StartsWith("delay", StringComparison.Ordinal))];
    }

    [Theory]
    [InlineData("08:30,09:30", "09:30")]
    [InlineData("08:30,09:30", "09:35")]
    [InlineData("08:30,09:30", "09:00")]
    [InlineData("08:30,", "09:30")]
    [InlineData(",09:10", "09:30")]
    [InlineData("08:30,09:10\nvan,delay,,08:50,09:30", "09:00")]
    public void An_hour_in_a_jam_after_the_last_done_stop_makes_the_rest_an_hour_later(string times, string now)
    {
        Again(Titles + AtA + $"van,delay,,{times}\n" + Open, now)
            .ShouldBe(["visit a 08:10", "visit b 10:40", "visit c 12:20", "end 15:40"]);

        Sheet("order late_min").ShouldContain("b 40.0");
    }

    [Theory]
    [InlineData(Start + "van,delay,,08:05,09:05\nvan,visit,a,,\n", "08:30")]
    [InlineData(Start + "van,delay,,08:05,\nvan,visit,a,,\n", "09:05")]
    [InlineData("van,delay,,08:05,09:05\nvan,visit,a,09:10,09:10\n", "09:10")]
    public void A_delay_before_the_first_stop_counts(string rows, string now)
    {
        Again(Titles + rows + Open, now).ShouldBe(["visit a 09:10", "visit b 10:40", "visit c 12:20", "end 15:40"]);

        Sheet("what departure")[0].ShouldBe("start 08:00");
    }

    [Fact]
    public void A_van_stays_in_its_depot_until_its_delay_ends() =>
        Again(Titles + "van,delay,,08:00,08:15\nvan,visit,a,,\n" + Open, "08:05")
            .ShouldBe(["visit a 08:25", "visit b 09:55", "visit c 11:35", "end 14:55"]);

    [Theory]
    [InlineData("12:00,13:00", "12:30")]
    [InlineData("12:00,13:00", "15:00")]
    [InlineData("12:00,13:00", "16:00")]
    [InlineData("12:00,", "13:00")]
    public void A_delay_on_the_way_home_counts(string times, string now) =>
        Again(Titles + AtA + $"van,visit,b,09:40,09:40\nvan,visit,c,11:20,11:20\nvan,delay,,{times}\n", now)[^1]
            .ShouldBe("end 15:40");

    [Theory]
    [InlineData("09:00")]
    [InlineData("09:30")]
    public void A_break_is_still_taken_after_a_delay(string now) =>
        Again(
            Titles + AtA + "van,delay,,08:30,09:30\n" + Open, now,
            "--set", "vehicles[0].breaks=[{ window: 09:00-10:00, duration: 30min }]")[^1].ShouldBe("end 16:10");

    [Fact]
    public void A_van_with_a_position_waits_there_until_its_delay_ends() =>
        Again(Titles + AtA + "van,delay,,08:30,09:30\n" + Open, "09:00", "--set", "vehicles[0].position=[40km,0km]")
            .ShouldBe(["visit a 08:10", "visit b 10:30", "visit c 12:10", "end 15:30"]);

    [Fact]
    public void A_delay_that_is_added_to_an_export_overrides_its_planned_times() =>
        Again(
            """
            vehicle,stop,what,order,arrival,departure,leg_km,x_m,y_m
            van,0,start,,,08:00,0,0,0
            van,1,visit,a,08:10,08:10,10,10000,0
            van,,delay,,08:30,09:30,,,
            van,2,visit,b,09:40,09:40,90,100000,0
            van,3,visit,c,11:20,11:20,100,200000,0
            van,4,end,,14:40,,200,0,0
            """,
            "10:00").ShouldBe(["visit a 08:10", "visit b 10:40", "visit c 12:20", "end 15:40"]);

    /// <summary>The jam is at 30 km. From there, b is 70 km ahead, and c 30 km further than the depot.</summary>
    [Fact]
    public void A_van_that_is_too_late_for_its_next_stop_drives_on_to_it_without_turning_round()
    {
        Again(
            Titles + AtA + "van,delay,,08:30,\n" + Open, "09:30", "--set", "requests[2].delivery.at=[-30km,0km]",
            "--set", "allocation.rule=central")
            .ShouldBe(["visit a 08:10", "visit b 10:40", "visit c 12:50", "end 13:20"]);

        Sheet("total_km")[^1].ShouldBe("260.0");
    }

    [Fact]
    public void A_van_that_is_too_late_leaves_its_next_stop_to_one_that_is_in_time()
    {
        Run(
            Day, "--from-plan", Save("sheet.csv", Titles + AtA + "van,delay,,08:30,\n" + Open), "--now", "09:30",
            "--set", "depots.east=[110km,0km]", "--set", "vehicles[]={ name: cab, depot: east, speed: 60km/h }");

        Sheet("vehicle order arrival").ShouldContain(row => row.StartsWith("cab b 09:4", StringComparison.Ordinal));
    }

    [Fact]
    public void A_van_can_turn_for_a_new_order_where_its_delay_ends()
    {
        Run(
            Day, "--from-plan", Save("sheet.csv", Titles + AtA + "van,delay,,08:30,\n" + Open), "--now", "09:30",
            "--set", "requests[1].delivery.window=08:00-12:00",
            "--set", "requests[]={ name: new, delivery: { at: [20km, 0km], window: 08:00-10:00 } }");

        Sheet("order arrival").ShouldContain("new 09:40");
    }

    [Fact]
    public void A_delay_that_has_not_begun_gets_a_warning()
    {
        Again(Titles + AtA + "van,delay,,08:30,09:30\n" + Open, "08:20")[^1].ShouldBe("end 14:40");

        Said.ShouldContain("it counts once --now is later");
    }
}
