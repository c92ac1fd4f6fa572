using Shouldly;
using SkiaSharp;
using TaskSwarm.Reports.Pictures.Frames;
using Xunit;

namespace TaskSwarm.Tests.App;

public sealed class FrameTests
{
    [Fact]
    public void A_circle_is_a_disc_unless_it_has_a_stroke()
    {
        using var bitmap = new SKBitmap(60, 30);
        using var canvas = new SKCanvas(bitmap);
        using var frame = new Frame(canvas, tick: 0, ticksPerSecond: 1, places: []);
        canvas.Clear(SKColors.Black);

        frame.Circle(new SKPoint(15, 15), 10, SKColors.Red, stroke: 4);
        frame.Circle(new SKPoint(45, 15), 10, SKColors.Blue);

        bitmap.GetPixel(15, 15).ShouldBe(SKColors.Black);
        bitmap.GetPixel(25, 15).ShouldBe(SKColors.Red);
        bitmap.GetPixel(45, 15).ShouldBe(SKColors.Blue);
    }
}
