using System.Text.RegularExpressions;
using Shouldly;
using SkiaSharp;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.World;
using TaskSwarm.Reports.Pictures;
using Xunit;
using ActivityColours = TaskSwarm.Reports.Playback.ActivityColours;

namespace TaskSwarm.Tests.App;

public sealed class PictureTests : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("taskswarm-tests-").FullName;

    public static TheoryData<string> Empty => ["map", "series", "gantt", "none"];

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Fact]
    [Trait("Category", "Long")]
    public void Each_panel_leaves_its_colours_on_the_picture()
    {
        using SKBitmap picture = Draw(Everything);

        // The map's track, the chart's line and the bars, in three panels from top to bottom.
        int third = picture.Height / 3;
        CountOf(picture, new SKColor(0x00, 0x72, 0xb2), 0, third).ShouldBeGreaterThan(100);
        CountOf(picture, new SKColor(0x00, 0x72, 0xb2), third, 2 * third).ShouldBeGreaterThan(100);
        CountOf(picture, SKColors.Black, 0, 48).ShouldBeGreaterThan(50);
    }

    [Fact]
    public void A_vector_picture_holds_its_texts()
    {
        string file = Path.Combine(_folder, "all.svg");

        PlotFile.Save(Everything, file);

        string svg = File.ReadAllText(file);
        svg.ShouldContain("<svg");
        svg.ShouldContain("</svg>");
        svg.ShouldContain("DejaVu Sans");
        Regex.Count(svg, @"<text [^>]* x=""[-\d.]+"" y=""[-\d.]+"">\s*truck-1\s*<").ShouldBe(1);
    }

    [Fact]
    public void A_table_holds_every_point_of_every_curve()
    {
        string file = Path.Combine(_folder, "curves.csv");
        var picture = new RunPlot("Title", [
            new MapPanel("Map", [], []),
            new SeriesPanel("Loss, on \"test\"", "nats", [new Series("a", [0, 0.1], [1, 1.0 / 3])], []),
        ]);

        PlotFile.Save(picture, file);

        File.ReadAllText(file).ShouldBe(
            "panel,series,seconds,value\r\n\"Loss, on \"\"test\"\", nats\",a,0,1\r\n"
            + "\"Loss, on \"\"test\"\", nats\",a,0.1,0.3333333333333333\r\n");
    }

    [Theory]
    [Trait("Category", "Long")]
    [MemberData(nameof(Empty))]
    public void Panels_without_data_are_drawn_too(string panel)
    {
        IReadOnlyList<PlotPanel> panels = panel switch
        {
            "map" => [new MapPanel("Map", [new Track("nobody", [], 0)], [])],
            "series" => [new SeriesPanel("Series", "m", [new Series("none", [], [])], [])],
            "gantt" => [new GanttPanel("Gantt", [], [], [])],
            _ => [],
        };

        using SKBitmap picture = Draw(new RunPlot("Empty", panels));

        picture.Width.ShouldBe(1200);
    }

    [Fact]
    [Trait("Category", "Long")]
    public void Extreme_data_is_drawn()
    {
        Series spiked = new("spiked", [0, 1, 2], [double.NaN, 1e9, double.PositiveInfinity]);
        Moment[] crowd = [.. Enumerable.Range(0, 100).Select(i => new Moment(i * 1000, "crash " + i))];
        string[] rows = Enumerable.Range(0, 400).Select(i => "vehicle-" + i).ToArray();
        GanttBar[] bars = [.. rows.Select((_, i) => new GanttBar(i, i, i + 1e5, "work " + (i % 40), "label"))];
        var point = new Track("a point", [new Vec3(5, 5, 0)], 3);

        using SKBitmap picture = Draw(new RunPlot("Extreme",
        [
            new MapPanel("Point", [point], [new Mark("here", new Vec3(5, 5, 0), MarkKind.Depot)]),
            new SeriesPanel("Spikes", "m", [spiked], crowd), new GanttPanel("Many", rows, bars, crowd),
        ]));

        picture.Height.ShouldBeLessThan(4000);
    }

    [Fact]
    public void A_legend_longer_than_its_rows_stays_in_one_column()
    {
        GanttBar[] bars = [.. Enumerable.Range(0, 16).Select(i => new GanttBar(0, i, i + 1, "task-" + i))];

        string file = Path.Combine(_folder, "legend.svg");

        PlotFile.Save(new RunPlot("Legend", [new GanttPanel("Agents", ["robot"], bars, [])]), file);

        // The library moves each text to its place.
        string[] lefts = [.. Regex.Matches(File.ReadAllText(file), @"translate\(([\d.]+)[^>]*>\s*task-\d+\s*<")
            .Select(entry => entry.Groups[1].Value)];
        lefts.Length.ShouldBe(16);
        lefts.Distinct().ShouldHaveSingleItem();
    }

    [Fact]
    public void A_short_time_down_is_seen_beside_a_day_of_work()
    {
        GanttBar[] bars =
        [
            new(0, 0, 40_000, ActivityType.Busy), new(0, 40_000, 40_001, ActivityType.Down),
            new(0, 40_001, 86_400, ActivityType.Busy),
        ];

        using SKBitmap picture = Draw(new RunPlot("Day", [new GanttPanel("Agents", ["robot"], bars, [])]));

        // Left of the legend, in the middle of the row.
        Enumerable.Range(0, 1000).Count(x => picture.GetPixel(x, 110) == new SKColor(0xd5, 0x5e, 0x00))
            .ShouldBeGreaterThanOrEqualTo(2);
    }

    [Fact]
    public void Sixteen_programs_and_the_states_beside_them_all_look_different()
    {
        ActivityType[] states =
        [
            ActivityType.Lost, ActivityType.FailedCheck, ActivityType.SetUp, ActivityType.Blocked,
            ActivityType.Maintenance, ActivityType.Down,
        ];
        GanttBar[] bars =
        [
            .. Enumerable.Range(0, 16).Select(i => new GanttBar(0, 0, 1, "program-" + i)),
            .. states.Select(state => new GanttBar(0, 0, 1, state)),
        ];

        var colours = new ActivityColours(bars);

        bars.Select(bar => colours.Of(bar)).Select(look => (look.Colour, look.Pattern)).ShouldBeUnique();
    }

    [Fact]
    [Trait("Category", "Long")]
    public void The_words_of_activities_change_no_pixel()
    {
        GanttBar[] bars = [.. Enum.GetValues<ActivityType>().Select((type, i) => new GanttBar(0, i, i + 1.5, type))];
        byte[] PixelsOf(IEnumerable<GanttBar> shown)
        {
            using SKBitmap picture = Draw(new RunPlot("Day", [new GanttPanel("Agents", ["robot"], [.. shown], [])]));
            return picture.Bytes;
        }

        PixelsOf(bars.Select(bar => bar with { What = "down" })).SequenceEqual(PixelsOf(bars)).ShouldBeTrue();
    }

    [Theory]
    [Trait("Category", "Long")]
    [InlineData(48, 170)]
    [InlineData(220, 340)]
    public void A_state_has_one_colour_in_all_panels(int from, int to)
    {
        GanttBar setUp = new(0, 1, 2, ActivityType.SetUp);

        using SKBitmap picture = Draw(new RunPlot("Factory",
        [
            new GanttPanel("Machines", ["saw"], [new GanttBar(0, 0, 1, "shaft"), setUp], []),
            new GanttPanel("States", ["saw"], [setUp], []),
        ]));

        CountOf(picture, new SKColor(0x4d, 0x53, 0x5b), from, to).ShouldBeGreaterThan(8000);
    }

    private static RunPlot Everything => new("Everything",
    [
        new MapPanel(
            "Map", [new Track("drone-1", [Vec3.Zero, new Vec3(100, 50, 0)], 0)],
            [.. Enum.GetValues<MarkKind>().Select((k, i) => new Mark(k.ToString(), new Vec3(i * 10, 5, 0), k, 3))]),
        new SeriesPanel("Error", "m", [new Series("error", [0, 1, 2], [3, 2, 1])], [new Moment(1, "crash")]),
        new GanttPanel("Work", ["truck-1"], [new GanttBar(0, 0, 10, "drive", "7")], [new Moment(9, "stop")]),
    ]);

    private SKBitmap Draw(RunPlot picture)
    {
        string file = Path.Combine(_folder, "picture.png");
        PlotFile.Save(picture, file);
        return SKBitmap.Decode(file);
    }

    // Colours are semi-transparent and antialiased, so they are compared with a tolerance.
    private static int CountOf(SKBitmap picture, SKColor colour, int from, int to)
    {
        int count = 0;
        for (int y = from; y < to; y++)
        {
            for (int x = 0; x < picture.Width; x++)
            {
                SKColor pixel = picture.GetPixel(x, y);
                count += Math.Abs(pixel.Red - colour.Red) + Math.Abs(pixel.Green - colour.Green)
                    + Math.Abs(pixel.Blue - colour.Blue) < 90 ? 1 : 0;
            }
        }

        return count;
    }
}
