using SkiaSharp;

namespace TaskSwarm.Reports.Pictures.Frames;

/// <summary>One frame of a video while it is drawn.</summary>
/// <param name="canvas">The frame's pixels.</param>
/// <param name="tick">Its time in the playback.</param>
/// <param name="ticksPerSecond">Ticks of the playback in one second of the video.</param>
/// <param name="places">Where each agent is in the frame; null if it is not shown.</param>
internal sealed class Frame(SKCanvas canvas, double tick, double ticksPerSecond, SKPoint?[] places) : IDisposable
{
    // The colours of the page in its dark theme.
    public static readonly SKColor Paper = new(0x10, 0x13, 0x17);
    public static readonly SKColor Grid = new(0x2c, 0x32, 0x3a);
    public static readonly SKColor Ink = new(0xe6, 0xe8, 0xeb);
    public static readonly SKColor Faint = new(0x98, 0xa0, 0xab);
    public static readonly SKColor Good = SKColor.Parse(Hues.Green.Dark);
    public static readonly SKColor Open = SKColor.Parse(Hues.Orange.Dark);
    public static readonly SKColor Bad = SKColor.Parse(Hues.Red.Dark);

    private readonly SKPaint _paint = new() { IsAntialias = true };

    public double Tick => tick;

    public SKPoint?[] Places => places;

    /// <summary>The ticks that pass in some seconds of the video.</summary>
    public double TicksIn(double seconds) => seconds * ticksPerSecond;

    public static SKRect Square(SKPoint at, float size) => new(at.X - size, at.Y - size, at.X + size, at.Y + size);

    public void Line(SKPoint from, SKPoint to, SKColor colour, float stroke) =>
        canvas.DrawLine(from, to, Paint(colour, stroke));

    /// <summary>Draws a disc, or with a stroke a ring.</summary>
    public void Circle(SKPoint at, float radius, SKColor colour, float? stroke = null) =>
        canvas.DrawCircle(at, radius, Paint(colour, stroke));

    /// <summary>Fills a rectangle, or with a stroke outlines it.</summary>
    public void Rectangle(SKRect rectangle, SKColor colour, float? stroke = null) =>
        canvas.DrawRect(rectangle, Paint(colour, stroke));

    public void Cross(SKPoint at, float size, SKColor colour, float stroke)
    {
        SKRect box = Square(at, size);
        Line(new SKPoint(box.Left, box.Top), new SKPoint(box.Right, box.Bottom), colour, stroke);
        Line(new SKPoint(box.Left, box.Bottom), new SKPoint(box.Right, box.Top), colour, stroke);
    }

    public void Text(string text, float x, float y, SKFont font, SKColor colour, SKTextAlign align = default) =>
        canvas.DrawText(text, x, y, align, font, Paint(colour, null));

    public void Dispose() => _paint.Dispose();

    private SKPaint Paint(SKColor colour, float? stroke)
    {
        _paint.Color = colour;
        _paint.StrokeWidth = stroke ?? 0;
        _paint.Style = stroke is null ? SKPaintStyle.Fill : SKPaintStyle.Stroke;
        return _paint;
    }
}
