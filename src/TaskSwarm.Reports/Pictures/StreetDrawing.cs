using SkiaSharp;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.Reports.Pictures;

/// <summary>Draws the lines below a map as the page does.</summary>
internal static class StreetDrawing
{
    /// <summary>By <see cref="MapLineKind"/>; translucent, for light and dark paper.</summary>
    private static readonly (SKColor Colour, float Width)[] Pens =
        [(0x48808890, 0.8f), (0x68808890, 1.8f), (0x28808890, 0.7f), (0x484090d0, 3)];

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
}
