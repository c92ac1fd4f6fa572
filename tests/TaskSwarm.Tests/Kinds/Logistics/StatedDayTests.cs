using Shouldly;
using TaskSwarm.App;
using Xunit;

namespace TaskSwarm.Tests.Kinds.Logistics;

/// <summary>What a sheet states beats what its times suggest. The van drives a kilometre a minute.</summary>
public sealed class StatedDayTests : DispatcherTest
{
    private const string Day = """
        depots: { hub: [0km, 0km] }
        vehicles: [{ name: van, depot: hub, speed: 60km/h, shift: 08:00-17:00 }]
        requests:
          - { name: a, load: { kg: 1 }, delivery: { at: [10km, 0km], service: 10min } }
          - { name: b, load: { kg: 1 }, delivery: { at: [20km, 0km], service: 10min } }
          - { name: c, load: { kg: 1 }, delivery: { at: [30km, 0km], service: 10min } }

        """;

    private const string Titles = "vehicle,what,order,actual_arrival,actual_departure,status\n";
    private const string Lunch = "vehicles[0].breaks=[{ window: 08:15-09:30, duration: 30min }]";
    private const string EarlyLunch = "vehicles[0].breaks=[{ window: 08:15-08:45, duration: 30min }]";

    /// <summary>The way to b has taken half an hour too long.</summary>
    private const string Delayed = "van,,a,08:10,08:20,\nvan,,b,09:00,09:10,\n";

    private string[] Again(string rows, string now, string day = Day, params string[] options)
    {
        Run(day, ["--from-plan", Save("sheet.csv", Titles + rows), "--now", now, .. options]);
        _out.ToString().ShouldNotContain("finding");
        return Sheet("what order arrival")[1..];
    }

    [Theory]
    [InlineData("08:30,08:40,Failed")]
    [InlineData("08:30,08:40,Not home")]
    [InlineData("08:30,08:40,no")]
    [InlineData("08:30,08:40,pending")]
    [InlineData(",,Refused")]
    public void A_failed_delivery_stays_aboard_and_is_tried_after_the_others(string atB)
    {
        Again($"van,,a,08:10,08:20,Delivered\nvan,,b,{atB}\nvan,,c,,,", "08:40")
            .ShouldBe(["delivery a 08:10", "failed b 08:30", "delivery c 08:50", "delivery b 09:10", "end 09:40"]);

        Said.ShouldContain("1 is done by now, 2 aboard");
        Said.ShouldContain("sheet.csv:3:1: warning: b is not done; it stays aboard");
    }

    /// <summary>The van takes 100 kg, and the cancelled sofa weighs 60.</summary>
    [Theory]
    [InlineData(40, "start,delivery a,pickup new,end")]
    [InlineData(50, "start,delivery a,end,start,pickup new,end")]
    public void A_cancelled_load_that_is_aboard_keeps_its_room(int kg, string stops)
    {
        string sheet = "vehicle,what,order,actual_arrival,actual_departure\nvan,,a,08:10,08:20\nvan,,sofa,,";

        Run(
            FormattableString.Invariant($$"""
                depots: { hub: [0km, 0km] }
                vehicles: [{ name: van, depot: hub, speed: 60km/h, capacity: { kg: 100 }, shift: 08:00-17:00 }]
                requests:
                  - { name: a, load: { kg: 1 }, delivery: { at: [10km, 0km], service: 10min } }
                  - { name: sofa, load: { kg: 60 }, delivery: { at: [20km, 0km] } }
                  - { name: new, load: { kg: {{kg}} }, pickup: { at: [11km, 0km] } }
                cancelled: [sofa]
                """),
            "--from-plan", Save("sheet.csv", sheet), "--now", "08:15");

        Sheet("what order").ShouldBe(stops.Split(','));
    }

    [Fact]
    public void A_refused_delivery_that_is_cancelled_keeps_the_way_to_it() =>
        Again("van,,a,08:10,08:20,\nvan,,c,08:40,09:00,refused\nvan,,b,,,", "09:00", Day, "--set", "cancelled=[c]")
            .ShouldBe(["delivery a 08:10", "failed c 08:40", "delivery b 09:10", "end 09:40"]);

    [Theory]
    [InlineData("van,,c,08:30,08:35,refused\nvan,,a,08:55,09:00,x\nvan,,b,,,")]
    [InlineData("van,,c,,,refused\nvan,,a,08:55,09:00,x\nvan,,b,,,")]
    [InlineData("van,,c,08:30,08:35,refused\nvan,,a,,,\nvan,,b,,,")]
    public void A_first_stop_that_has_failed_and_is_cancelled_keeps_its_trip_without_a_start_row(string rows) =>
        Again(rows, "09:02", Day, "--set", "cancelled=[c]").ShouldContain(row => row.StartsWith("failed c"));

    [Fact]
    public void A_status_counts_as_the_user_translates_it()
    {
        Again("van,,b,08:30,08:40,Shut\nvan,,a,,,\nvan,,c,,,", "08:40", Day, "--column", "done=status:Shut=failed");

        Said.ShouldContain("b is not done; it stays aboard");
    }

    [Fact]
    public void A_column_that_a_mapping_only_watches_may_still_give_the_order_of_the_stops()
    {
        string mapping = Save("m.yaml", "plan:\n  columns:\n    Drop No: ignore:watch\n");
        string sheet = Save("p.csv", "vehicle,order,Drop No\nvan,b,2\nvan,a,1\nvan,c,3");

        Run(Day, "--from-plan", sheet, "--mapping", mapping);

        Said.ShouldContain("the stops are driven in the order of the rows");
    }

    [Fact]
    public void An_open_stop_that_the_van_has_reached_is_served_next() =>
        Again("van,,a,08:10,08:20,\nvan,,b,08:30,,open\nvan,,c,,,", "08:35").ShouldContain("delivery c 08:55");

    [Fact]
    public void A_stop_at_which_the_van_has_arrived_keeps_its_time() =>
        Again("van,,a,08:10,08:20,\nvan,,b,08:30,,arrived\nvan,,c,,,", "08:39").ShouldContain("delivery c 08:50");

    [Fact]
    public void A_second_attempt_keeps_the_way_to_the_first() =>
        Again("van,,a,08:10,08:15,failed\nvan,,b,08:25,08:35,\nvan,,a,08:45,08:55,\nvan,,c,,,", "08:55")
            .ShouldBe(["failed a 08:10", "delivery b 08:25", "delivery a 08:45", "delivery c 09:15", "end 09:55"]);

    [Fact]
    public void A_load_whose_pickup_has_failed_is_not_aboard() => Again(
        "van,pickup,d,08:05,08:10,failed\nvan,delivery,d,,,failed\nvan,,a,,,\nvan,,b,,,\nvan,,c,,,", "08:10",
        Day + "  - { name: d, load: { kg: 1 }, pickup: { at: [5km, 0km] }, delivery: { at: [2km, 0km] } }")[^3..]
        .ShouldBe(["pickup d 09:30", "delivery d 09:33", "end 09:35"]);

    [Fact]
    public void A_failed_delivery_of_a_tour_that_is_over_is_planned_again()
    {
        Again("van,,a,08:10,08:20,\nvan,,b,08:30,08:40,\nvan,,c,08:50,08:55,failed\nvan,end,,09:25,,", "09:30")
            .ShouldContain("failed c 08:50");

        Said.ShouldContain("c is not done, but its tour is over");
    }

    [Fact]
    [Trait("Category", "Long")]
    public void A_failed_delivery_is_fetched_from_a_van_that_breaks_down() => Again(
        "van,,a,08:10,08:20,failed\nvan,,b,,,\nvan,,c,,,", "08:20", Day,
        "--set", "vehicles[]={ name: spare, depot: hub, speed: 60km/h }", "--drop-vehicle", "van")
        .Count(row => row.StartsWith("pickup", StringComparison.Ordinal)).ShouldBe(3);

    [Theory]
    [InlineData("van,,a,08:10,08:20,Signed", "2:1: warning: status: 'Signed' is unknown")]
    [InlineData("van,,a,07:50,08:00,", "2:1: warning: actual_arrival: '07:50' is outside the shift")]
    [InlineData("van,,a,08:40,08:50,\nvan,,b,08:20,08:30,", "3:1: warning: actual_arrival: '08:20' is before the row")]
    public void What_may_be_true_counts_with_a_warning(string rows, string warning)
    {
        Again(rows, "08:50");

        Said.ShouldContain("sheet.csv:" + warning);
    }

    [Theory]
    [InlineData("van,,a,11:50,12:00,\nvan,,b,1:05,1:15,", "sheet.csv:3:1: actual_arrival: found '1:05'")]
    [InlineData("van,,a,1:05,1:15,", "sheet.csv:2:1: actual_arrival: found '1:05'")]
    public void An_afternoon_that_is_written_as_a_night_is_refused(string rows, string error)
    {
        Try("run", Save("day.yaml", Head + Day), "--from-plan", Save("sheet.csv", Titles + rows), "--now", "13:20")
            .ShouldNotBe(ExitCode.Done);

        Said.ShouldContain(error);
    }

    [Fact]
    public void A_time_of_zero_is_a_placeholder()
    {
        Again("van,,a,08:10,08:20,\nvan,,b,0:00,0:00,\nvan,,c,00:00:00,,", "08:25");

        Said.ShouldContain("1 is done by now, 2 aboard");
    }

    [Fact]
    public void A_night_shift_goes_on_after_midnight() => Again(
        "van,,a,23:40,23:50,\nvan,,b,0:00,0:10,\nvan,,c,,,", "00:15", Day, "--set", "vehicles[0].shift=22:00-06:00")
        .ShouldBe(["delivery a 23:40", "delivery b 24:00", "delivery c 24:20", "end 25:00"]);

    [Fact]
    public void A_fault_in_the_night_before_a_night_shift_is_named()
    {
        Run(Day + "faults: [{ at: '00:02', crash: van, repair: 5min }]", "--set", "vehicles[0].shift=22:00-06:00");

        Said.ShouldContain("for the night shift, write 24:02");
    }

    /// <summary>From b, the van needs 50 minutes without lunch.</summary>
    [Theory]
    [InlineData("", "end 10:00")]
    [InlineData("van,break,,,,no\n", "end 10:30")]
    [InlineData("van,delay,,08:25,08:55,\n", "end 10:30")]
    public void A_gap_is_a_break_unless_the_sheet_says_otherwise(string row, string end) =>
        Again(Delayed + row + "van,,c,,,", "09:10", Day, "--set", Lunch)[^1].ShouldBe(end);

    [Theory]
    [InlineData("08:25,08:55", "delay 08:25 08:55")]
    [InlineData("08:25,", "delay 08:25")]
    public void A_delay_is_exported_and_is_still_no_break_in_the_next_plan(string times, string row)
    {
        Again(Delayed + $"van,delay,,{times},\nvan,,c,,,", "09:10", Day, "--set", EarlyLunch);
        string[] first = Sheet("what arrival departure");

        Run(Day, "--from-plan", Save("again.csv", Export("routes.csv")), "--now", "09:10", "--set", EarlyLunch);

        first[2].ShouldBe(row);
        first[^1].ShouldBe("end 10:30");
        Sheet("what arrival departure").ShouldBe(first);
    }

    [Fact]
    public void A_gap_that_an_exported_sheet_already_had_is_no_break()
    {
        string sheet = Save("sheet.csv", """
            vehicle,stop,what,order,arrival,departure,leg_km,actual_arrival,actual_departure
            van,0,start,,,08:00,0,,08:00
            van,1,delivery,a,08:10,08:20,10,08:10,08:20
            van,2,delivery,b,09:00,09:10,10,09:00,09:10
            van,3,delivery,c,09:20,09:30,10,,
            van,4,end,,10:00,,30,,
            """);

        Run(Day, "--from-plan", sheet, "--now", "09:10", "--set", Lunch);

        Sheet("what arrival")[^1].ShouldBe("end 10:30");
    }

    [Fact]
    public void A_break_that_is_denied_is_still_owed_after_its_window()
    {
        Again(Delayed + "van,break,,,,no\nvan,,c,,,", "09:10", Day, "--set", EarlyLunch);

        Said.ShouldContain("van has not had a break of 30 min");
    }

    [Fact]
    public void A_break_that_is_done_without_a_time_is_not_had_again() =>
        Again("van,,a,08:10,08:20,\nvan,break,,,,x\nvan,,b,,,\nvan,,c,,,", "08:25", Day, "--set", Lunch)
            .ShouldNotContain(row => row.StartsWith("break", StringComparison.Ordinal));

    [Fact]
    public void A_gap_is_no_break_if_the_sheet_has_the_break_later() =>
        Again(Delayed + "van,lunch,,09:10,09:40,\nvan,,c,,,", "09:40", Day, "--set", Lunch)
            .Where(row => row.StartsWith("break", StringComparison.Ordinal)).ShouldBe(["break 09:10"]);

    [Fact]
    public void A_jam_of_the_scenario_is_no_break_after_the_window_either()
    {
        Again(
            Delayed + "van,,c,,,", "09:10", Day + "traffic: [{ during: 08:20-09:00, factor: 0.25 }]",
            "--set", EarlyLunch);

        Said.ShouldContain("leave no room for a break");
    }
}
