using ScottPlot;
using ScottPlot.Plottables;
using SkiaSharp;

namespace TaskSwarm.Reports.Pictures;

/// <summary>Skia writes the dashes of a path to SVG, but not those of a single line, of which it warns on standard
/// error. So such lines become paths.</summary>
internal static class SvgDashes
{
    public static void Keep(Plot plot)
    {
        for (int index = 0; index < plot.PlottableList.Count; index++)
        {
            if (plot.PlottableList[index] is Scatter { LinePattern.Intervals: [_, ..] })
            {
                // The library draws all with one paint, in which a line leaves its dashes for the next shape.
                plot.PlottableList.Insert(index + 1, new Sketch((pack, _) => pack.Paint.SKPathEffect = null!));
            }
        }

        foreach (LegendItem item in plot.Legend.ManualItems.Where(item => item.LinePattern.Intervals is [_, ..]))
        {
            item.MarkerStyle = new MarkerStyle(MarkerShape.HorizontalBar, item.LineWidth, item.LineColor)
            {
                CustomRenderer = new LineSample(item.LineStyle, plot.Legend.SymbolWidth),
            };
            item.LineStyle = LineStyle.None;
        }
    }

    private sealed class LineSample(LineStyle style, float width) : IMarker
    {
        public void Render(SKCanvas canvas, Paint paint, Pixel center, float size, MarkerStyle markerStyle)
        {
            using var path = new SKPath();
            path.MoveTo(center.X - (width / 2), center.Y);
            path.LineTo(center.X + (width / 2), center.Y);
            Drawing.DrawPath(canvas, paint, path, style);
            paint.SKPathEffect = null!;
        }
    }
}
