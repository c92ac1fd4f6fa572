using System.Text.RegularExpressions;
using Shouldly;
using SkiaSharp;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Reports;
using TaskSwarm.Reports.Pictures;
using Xunit;

namespace TaskSwarm.Tests.Reports;

/// <summary>Where the ticks, labels and arrows of plots go.</summary>
public sealed class PlotLayoutTests
{
    [Theory]
    [InlineData(-1, 61, 0, "0 10 20 30 40 50 60")]
    [InlineData(-50, 330, 0, "-50 0 50 100 150 200 250 300")]
    [InlineData(0.089, 0.171, 0, "0.10 0.12 0.14 0.16")]
    [InlineData(1.95, 3.05, 1, "2 3")]
    [InlineData(0, 7300, 0, "0 1,000 2,000 3,000 4,000 5,000 6,000 7,000")]
    [InlineData(-0.3, 0.3, 0, "-0.3 -0.2 -0.1 0.0 0.1 0.2 0.3")]
    public void An_axis_has_a_few_round_labels(double low, double high, double leastStep, string labels) =>
        string.Join(' ', RoundTicks.Within(low, high, 8, leastStep).Select(tick => tick.Label)).ShouldBe(labels);

    [Fact]
    public void Moments_at_one_time_share_a_label_and_no_label_covers_another()
    {
        Moment[] moments =
        [
            .. Enumerable.Range(1, 6).Select(i => new Moment(10, $"server-{i} crashes")),
            .. Enumerable.Range(1, 8).Select(i => new Moment(50 + i, $"robot-{i} crashes")),
        ];

        IReadOnlyList<(string Text, SKRect Box)> labels = new MomentLabels(moments, new TimeAxis(0, 100), 900).Labels;

        labels[0].Text.ShouldBe("server-1 crashes and 5 more");
        labels.Count.ShouldBeGreaterThan(3);
        labels.ShouldAllBe(label => labels.Count(other => other.Box.IntersectsWith(label.Box)) == 1);
    }

    [Fact]
    public void Labels_of_points_stay_in_the_frame_and_clear_of_each_other()
    {
        var frame = new SKRect(0, 0, 200, 200);
        var labels = new PointLabels(frame, []);

        SKRect[] boxes =
            [.. Enumerable.Range(0, 9).Select(_ => labels.Place(new SKPoint(190, 100), 60, 16)).OfType<SKRect>()];

        boxes.Length.ShouldBe(4, "two above and two below, all on the left");
        boxes.ShouldAllBe(box => frame.Contains(box) && boxes.Count(box.IntersectsWith) == 1);
    }

    [Fact]
    public void The_arrows_of_a_way_there_and_back_point_both_ways()
    {
        SKPoint[] way = [new(0, 0), new(500, 0), new(0, 0)];

        new TrackArrows([way], []).Place(way).Select(arrow => Math.Sign(arrow.Heading.X))
            .ShouldBe([1, 1, 1, -1, -1, -1]);
    }

    [Fact]
    public void Vehicles_have_the_colours_of_the_page() => Regex
        .Matches(
            File.ReadAllText(WorkingCopy.PathOf("src/TaskSwarm.Web/Page/styles/world.css")),
            @"--own-\d+: light-dark\((#\w+)")
        .Select(colour => colour.Groups[1].Value).ShouldBe(Hues.Vehicles);
}
