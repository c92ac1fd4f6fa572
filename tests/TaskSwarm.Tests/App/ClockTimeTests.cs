using System.Text.Json.Nodes;
using Shouldly;
using TaskSwarm.Kernel.Faults;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Reports;
using TaskSwarm.Reports.Pictures;
using TaskSwarm.Reports.Pictures.Frames;
using TaskSwarm.Reports.Playback;
using TaskSwarm.Tests.Hosting;
using TaskSwarm.Tests.Kinds.Logistics;
using Xunit;

namespace TaskSwarm.Tests.App;

public sealed class ClockTimeTests : DispatcherTest
{
    /// <summary>The van leaves at 08:00 and drives 10 minutes.</summary>
    private const string Day = """
        planning: 10min
        depots: { hub: [0, 0] }
        vehicles: [{ name: van, depot: hub, speed: 60km/h, shift: 08:00-18:00 }]
        requests: [{ name: a, delivery: { at: [10000, 0] } }]

        """;

    /// <summary>In Berlin, clocks went from 2:00 to 3:00 on 29 March 2026, 11,400 seconds after this start.</summary>
    private static readonly RunCalendar Spring =
        new(new DateTime(2026, 3, 28, 22, 50, 0), TimeZoneInfo.FindSystemTimeZoneById("Europe/Berlin"));

    [Theory]
    [InlineData("11:00-09:00", "requests[0]: warning: 11:00-09:00 is read as 22 hours, until 09:00 on the next day")]
    [InlineData("['9:00', '5:30']", "9:00-5:30 is read as 20.5 hours")]
    [InlineData("17:00-09:00", null)]
    [InlineData("06:00-00:00", null)]
    [InlineData("05:00-23:00", null)]
    public void A_window_past_midnight_that_is_too_long_for_a_night_gets_a_warning(string window, string? warning)
    {
        string day = Day.Replace("[10000, 0]", $"[10000, 0], window: {window}", StringComparison.Ordinal);

        Do("validate", Save("day.yaml", Head + day));

        Said.Contains(warning ?? "is read as", StringComparison.Ordinal).ShouldBe(warning is not null, Said);
    }

    [Fact]
    public void Swapped_times_in_a_table_get_a_warning_with_their_row()
    {
        string orders = Save("orders.csv", "name,x_km,y_km,from,to\na,1,0,08:00,12:00\nb,2,0,11:00,09:00\n");

        Do("validate", orders, "--vehicles", Save("vans.csv", "name,x_km,y_km,speed\nvan,0,0,60km/h\n"));

        Said.ShouldMatch("orders.csv:3.*11:00-09:00 is read as 22 hours");
    }

    [Fact]
    public void A_replay_of_a_day_with_a_start_is_in_clock_times()
    {
        Run(Day + "start: 2026-03-02T07:00");

        Do("replay", "last");

        _out.ToString().ShouldContain("2026-03-02 06:50:00.000000  ");
        _out.ToString().ShouldContain("completed at 08:10");
    }

    [Fact]
    public void A_replay_of_a_day_without_a_start_is_in_times_of_the_day()
    {
        Run(Day);

        Do("replay", "last");

        _out.ToString().ShouldContain(" 23:50:00.000000  ");
        _out.ToString().ShouldNotContain("-00:");
        _out.ToString().ShouldContain("completed at 08:10");
    }

    [Theory]
    [Trait("Category", "Long")]
    [InlineData("start: 2026-03-02T07:00", "local time, from 2026-03-02 08:00")]
    [InlineData("", "time of day")]
    public void A_plot_is_in_clock_times_and_begins_with_the_work(string start, string label)
    {
        Run(Day + start, "--plot", PathOf("day.svg"));

        File.ReadAllText(PathOf("day.svg")).ShouldContain(label);
        File.ReadAllText(PathOf("day.svg")).ShouldContain("08:15");
    }

    [Theory]
    [Trait("Category", "Long")]
    [InlineData("", "08:10", "08:10")]
    [InlineData("", "8h20min", "30000s")]
    [InlineData("", "08:09:59.999999", "24:00")]
    [InlineData("start: 2026-03-02T07:00", "08:05", "2026-03-03")]
    [InlineData("start: 2026-03-02T00:00", "08:10", "80000s")]
    [InlineData("start: 2026-03-02T07:00", "2026-03-02 08:10", "08:10")]
    [InlineData("start: 2026-03-28T22:00\ntimeZone: Europe/Berlin", "08:10", "2026-03-29T08:10")]
    public void A_replay_takes_clock_times_and_times_since_the_start(string start, string from, string to)
    {
        Run(Day + start);

        Do("replay", "last", "--from", from, "--to", to);

        _out.ToString().ShouldContain("08:10:00.000000  ");
        _out.ToString().ShouldNotContain("08:00:00.000000  ");
    }

    [Fact]
    [Trait("Category", "Long")]
    public void A_fork_and_its_fault_go_by_the_same_clock()
    {
        Run(Day);

        Do("fork", "last", "--at", "08:05", "--set", "faults[]={ at: 08:05, crash: van, repair: 1min }");
        Do("replay", "last", "--from", "08:05", "--to", "08:05");

        _out.ToString().ShouldContain(" 08:05:00.000000  van");
    }

    [Theory]
    [Trait("Category", "Long")]
    [InlineData("", "fork --at 2026-03-02T08:00", "the scenario has no date")]
    [InlineData("", "fork --at 8:60", "or a clock time, such as 11:00")]
    [InlineData("", "fork --at 99:00", "--at 99:00 is outside the scenario")]
    [InlineData("start: 2026-03-02T07:00", "fork --at 06:00", "which lasts from 06:50 to 2026-03-05 06:50")]
    [InlineData("", "replay --from 08:15 --to 08:05", "--from 08:15 is after --to 08:05")]
    public void A_clock_time_that_the_run_lacks_is_refused(string start, string command, string message)
    {
        Run(Day + start);

        Try([.. command.Split(' '), "last"]).ShouldBe(2);

        Said.ShouldContain(message);
    }

    [Fact]
    [Trait("Category", "Long")]
    public void A_time_of_day_before_the_start_counts_from_the_start_with_a_warning()
    {
        Run(Day + "start: 2026-03-02T07:00");

        Try("replay", "last", "--from", "01:00", "--to", "01:05").ShouldBe(0);

        Said.ShouldContain("--to 01:05 is outside the scenario, and is read as the time since its start: 08:05");
    }

    [Fact]
    [Trait("Category", "Long")]
    public void A_fleet_without_clock_times_is_explained_in_elapsed_time_and_takes_those_of_its_route_sheet()
    {
        Run(Day.Replace("08:00-18:00", "[1h, 8h]", StringComparison.Ordinal));

        Sheet("order arrival").ShouldContain("a 01:10");
        Do("explain", "last", "a");
        Do("fork", "last", "--at", "01:05", "--set", "vehicles[0].speed=30km/h");
        Do("explain", "last", "a");

        _out.ToString().ShouldMatch("(?s)a was done by van at 1 h 20 min,.*a was done by van at 1 h 25 min,");
    }

    [Theory]
    [InlineData("00:05", true)]
    [InlineData("day 2 00:05", false)]
    [InlineData("23:10", false)]
    public void A_clock_time_that_a_night_shift_has_twice_is_warned_of(string time, bool isTwice)
    {
        Run("""
            depots: { hub: [0km, 0km] }
            vehicles: [{ name: van, depot: hub, speed: 60km/h, shift: 23:00-06:00 }]
            requests: [{ name: a, load: { kg: 1 }, delivery: { at: [40km, 0km] } }]

            """);

        Do("replay", "last", "--at", time);

        Said.Contains("the run also has 'day 2 00:05'", StringComparison.Ordinal).ShouldBe(isTwice);
    }

    [Fact]
    public void A_crew_without_clock_times_takes_none()
    {
        Do("run", Save("crew.yaml", Shipped.Kind("assignment").Template), "--host", "sequential");

        Try("fork", "last", "--at", "00:15").ShouldBe(2);

        Said.ShouldContain("--at 00:15: the scenario has no clock times");
    }

    [Fact]
    public void A_fault_shortly_before_midnight_is_at_the_end_of_the_day_and_not_in_its_planning() =>
        SomeTown.Load(Head + Day + "faults: [{ at: 23:55, silence: van, for: 1min }]")
            .Faults.OfType<Fault.Silence>().Single().At.Seconds.ShouldBe(86_700);

    [Fact]
    public void Stacked_durations_have_no_clock()
    {
        var totals = new GanttPanel("Sums", ["saw"], [new GanttBar(0, 0, 3600, "busy")], []) { ShowsDurations = true };

        PlotFile.Save(new RunPlot("shop", [totals]), PathOf("shop.svg"), LocalClock.Of(Spring, SimTime.Zero));

        File.ReadAllText(PathOf("shop.svg")).ShouldContain("duration (min)");
    }

    [Fact]
    public void An_axis_has_round_local_times_and_skips_the_hour_that_clocks_skip() =>
        TimeAxis.Of([7 * 3600]).ClockTicks(LocalClock.Of(Spring, SimTime.FromSeconds(7 * 3600))!).ShouldBe(
        [
            (600, "23:00"), (4200, "2026-03-29"), (7800, "01:00"), (11_400, "03:00"), (15_000, "04:00"),
            (18_600, "05:00"), (22_200, "06:00"),
        ]);

    /// <summary>06:50 on 2 March 2026 is 1,772,434,200 seconds after 1970.</summary>
    [Theory]
    [Trait("Category", "Long")]
    [InlineData("start: 2026-03-02T07:00", """[{"from":0,"offset":1772434200}]""", 4200)]
    [InlineData("", """[{"from":0,"offset":85800,"isUndated":true}]""", 29_400)]
    public void The_page_gets_a_clock_and_begins_just_before_the_van_leaves(string start, string clock, int leaves)
    {
        var history = LiveHistory.Of(SomeTown.Load(Head + Day + start));
        var builder = new PlaybackBuilder(history.Facts.Simulation);
        history.Windows(SimTime.Zero, SimTime.Never).ToList().ForEach(builder.Add);

        byte[] file = PlaybackWriter.Write(
            builder, history.Facts, new PlaybackState("completed", "", ""), new PlaybackLimits());

        (JsonNode.Parse(PlaybackFile.HeaderOf(file).Span)!["clock"]?.ToJsonString()).ShouldBe(clock);
        new PlaybackReader(file).Header.Begin.ShouldBeInRange(leaves - 60, leaves);
    }
}
