using ScottPlot;
using SkiaSharp;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.Reports.Pictures;

/// <summary>Draws the lines below a map as the page does; in a plot, with their credit.</summary>
internal sealed class StreetDrawing(Scene scene, double unit) : IPlottable
{
    /// <summary>By <see cref="MapLineKind"/>; translucent, for light and dark paper.</summary>
    private static readonly (SKColor Colour, float Width)[] Pens =
        [(0x48808890, 0.8f), (0x68808890, 1.8f), (0x28808890, 0.7f), (0x484090d0, 3)];

    public bool IsVisible { get; set; } = true;

    public IAxes Axes { get; set; } = new Axes();

    public IEnumerable<LegendItem> LegendItems => [];

    public static void Draw(SKCanvas canvas, IEnumerable<(MapLineKind Kind, SKPoint[] Points)> lines)
    {
        foreach (IGrouping<MapLineKind, SKPoint[]> alike in lines.GroupBy(line => line.Kind, line => line.Points))
        {
            using var path = new SKPath();
            using var pen = new SKPaint { IsAntialias = true, IsStroke = true, StrokeJoin = SKStrokeJoin.Round };
            (pen.Color, pen.StrokeWidth) = Pens[(int)alike.Key];
            foreach (SKPoint[] points in alike)
            {
                path.AddPoly(points, close: false);
            }

            canvas.DrawPath(path, pen);
        }
    }

    public AxisLimits GetAxisLimits() => AxisLimits.NoLimits;

    public void Render(RenderPack rp)
    {
        SKPoint Show(Vec3 at) => new(Axes.GetPixelX(at.X / unit), Axes.GetPixelY(at.Y / unit));
        Draw(rp.Canvas, scene.Outlines.Select(line => (MapLine.KindOf(line), line.Select(Show).ToArray())));
        using var font = new SKFont(EmbeddedFont.Typeface, 11);
        using var ink = new SKPaint { Color = SKColors.DimGray, IsAntialias = true };
        rp.Canvas.DrawText(scene.Credit, rp.DataRect.Right - 6, rp.DataRect.Bottom - 6, SKTextAlign.Right, font, ink);
    }
}
