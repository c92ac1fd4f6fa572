using System.Text.Json.Nodes;
using Shouldly;
using TaskSwarm.App.Pictures;
using TaskSwarm.Hosting.Playback;
using TaskSwarm.Hosting.Runs;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Tests.Hosting;
using TaskSwarm.Tests.Scenarios.Logistics;
using Xunit;

namespace TaskSwarm.Tests.Cli;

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

    [Fact]
    public void A_replay_of_a_day_with_a_start_is_in_clock_times()
    {
        Run(Day + "start: 2026-03-02T07:00");

        Do("replay", "last");

        _out.ToString().ShouldContain("2026-03-02 06:50:00.000000  ");
        _out.ToString().ShouldContain("completed at 2026-03-02 08:10");
    }

    [Fact]
    public void A_replay_of_a_day_without_a_start_counts_seconds()
    {
        Run(Day);

        Do("replay", "last");

        _out.ToString().ShouldContain("      0.000000  ");
        _out.ToString().ShouldContain("completed at 30000s");
    }

    [Theory]
    [InlineData("start: 2026-03-02T07:00", "local time, from 2026-03-02 06:50")]
    [InlineData("", "simulated time (h)")]
    public void A_plot_is_in_clock_times_if_the_day_has_a_start(string start, string label)
    {
        Run(Day + start, "--plot", PathOf("day.svg"));

        File.ReadAllText(PathOf("day.svg")).ShouldContain(label);
    }

    [Fact]
    public void An_axis_has_round_local_times_and_skips_the_hour_that_clocks_skip() =>
        TimeAxis.Of([7 * 3600]).ClockTicks(LocalClock.Of(Spring, SimTime.FromSeconds(7 * 3600))!).ShouldBe(
        [
            (600, "23:00"), (4200, "29 Mar"), (7800, "01:00"), (11_400, "03:00"), (15_000, "04:00"),
            (18_600, "05:00"), (22_200, "06:00"),
        ]);

    /// <summary>06:50 on 2 March 2026 is 1,772,434,200 seconds after 1970.</summary>
    [Theory]
    [InlineData("start: 2026-03-02T07:00", """[{"from":0,"offset":1772434200}]""")]
    [InlineData("", null)]
    public void The_page_gets_a_clock_if_the_day_has_a_start(string start, string? clock)
    {
        var history = LiveHistory.Of(SomeTown.Load(Head + Day + start));

        byte[] file = PlaybackWriter.Write(
            new PlaybackBuilder(history.Facts.Simulation), history.Facts, new PlaybackState("completed", "", ""),
            new PlaybackLimits());

        (JsonNode.Parse(PlaybackFile.HeaderOf(file).Span)!["clock"]?.ToJsonString()).ShouldBe(clock);
    }
}
