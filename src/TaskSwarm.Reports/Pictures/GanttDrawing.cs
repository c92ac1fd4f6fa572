using ScottPlot;
using SkiaSharp;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Reports.Playback;
using static TaskSwarm.Reports.Pictures.PanelDrawing;

namespace TaskSwarm.Reports.Pictures;

/// <summary>Draws a Gantt chart, one row per agent or other resource, from top to bottom.</summary>
internal static class GanttDrawing
{
    private const int MaxHeight = 1600;
    private const int RowHeight = 22;
    private const int LeastRowHeight = 6;
    private const int LabelHeight = 14;
    private const int ThickestBar = 28;
    private const double LeastBordered = 4;

    public static int Draw(Plot plot, GanttPanel panel, ActivityColours colours, LocalClock? clock)
    {
        if (panel.ShowsDurations)
        {
            clock = null;
        }

        var time = TimeAxis.Of(panel.Bars.SelectMany(b => (double[])[b.FromSeconds, b.ToSeconds])
            .Concat(panel.Moments.Select(m => m.Seconds)), clock);
        int rows = Math.Max(1, panel.Rows.Count);
        HashSet<ActivityLook> used = [.. panel.Bars.Select(b => colours.Of(b.What))];
        LegendItem[] legend = [.. colours.All.Where(look => look.Name.Length > 0 && used.Contains(look)).Select(Item)];
        int rowHeight = Math.Max(
            Math.Clamp(MaxHeight / rows, LeastRowHeight, RowHeight),
            (int)Math.Ceiling(HeightFor(legend.Length) / (double)rows));
        foreach (GanttBar bar in panel.Bars)
        {
            DrawBar(plot, bar, colours.Of(bar.What), time, rowHeight);
        }

        double heads = time.LevelsOf(panel.Moments) * (LabelHeight + 2) / (double)rowHeight;
        double top = -0.5 - heads;
        int data = (int)((rows + heads) * rowHeight);
        plot.Axes.SetLimits(time.From, time.To, rows - 0.5, top);
        time.Draw(plot, panel.Moments, top, -(LabelHeight + 2) / (double)rowHeight);
        time.Label(plot, clock, panel.ShowsDurations);
        LabelRows(plot, panel.Rows, rowHeight);
        plot.Grid.YAxisStyle.IsVisible = false;
        ShowLegend(plot, legend);
        return data;
    }

    private static void DrawBar(Plot plot, GanttBar bar, ActivityLook look, TimeAxis time, int rowHeight)
    {
        double from = time.Scale(bar.FromSeconds);
        double to = time.Scale(bar.ToSeconds);
        double half = Math.Min(0.38, ThickestBar / 2.0 / rowHeight);
        ScottPlot.Plottables.Rectangle box = plot.Add.Rectangle(from, to, bar.Row - half, bar.Row + half);
        (box.FillColor, box.FillHatch, box.FillHatchColor) = FillOf(look);
        double room = (to - from) / (time.To - time.From) * DataWidth;

        // A border would hide a very narrow bar.
        box.LineColor = room > LeastBordered ? Colors.White : box.FillColor;
        box.LineWidth = rowHeight > LabelHeight ? 0.5f : 0;
        if (bar.Label.Length > 0 && rowHeight > LabelHeight && bar.Label.Length * CharacterWidth < room)
        {
            ScottPlot.Plottables.Text text = plot.Add.Text(bar.Label, (from + to) / 2, bar.Row);
            text.LabelFontSize = 10;
            double luma = (0.3 * box.FillColor.R) + (0.59 * box.FillColor.G) + (0.11 * box.FillColor.B);
            bool isLight = look.Pattern == ActivityPattern.Hatched || luma > 125;
            text.LabelPixelPadding = new PixelPadding(2, 2, 0, 2);
            text.LabelFontColor = isLight ? Colors.Black : Colors.White;
            text.LabelBackgroundColor = look.Pattern switch
            {
                ActivityPattern.Solid => Colors.Transparent,
                ActivityPattern.Hatched => Colors.White,
                _ => box.FillColor,
            };
            text.LabelAlignment = Alignment.MiddleCenter;
        }
    }

    // With many rows, label only every n-th.
    private static void LabelRows(Plot plot, IReadOnlyList<string> rows, int rowHeight)
    {
        int step = Math.Max(1, (int)Math.Ceiling(LabelHeight / (double)rowHeight));
        plot.Axes.Left.TickGenerator = Ticks(rows.Index().Where(row => row.Index % step == 0)
            .Select(row => ((double)row.Index, Shorten(row.Item.Length == 0 ? $"{row.Index}" : row.Item, 14))));
        plot.Axes.Left.MajorTickStyle.Length = 0;
    }

    private static LegendItem Item(ActivityLook look)
    {
        var item = new LegendItem { LabelText = Shorten(look.Name, 22), LineWidth = 0 };
        (item.FillColor, item.FillHatch, item.FillHatchColor) = FillOf(look);
        return item;
    }

    private static (Color Colour, IHatch? Hatch, Color HatchColour) FillOf(ActivityLook look) => (
        new Color(look.Colour.Light), look.Pattern == ActivityPattern.Solid ? null : new Tiles(look.Pattern),
        Colors.White);

    /// <summary>A pattern as a plain repeated image: SVG files lose the filtered ones of the library.</summary>
    private sealed class Tiles(ActivityPattern pattern) : IHatch
    {
        private const int Size = 7;

        public SKShader GetShader(Color backgroundColor, Color hatchColor, PixelRect rect)
        {
            using var tile = new SKBitmap(Size, Size);
            for (int i = 0; i < Size * Size; i++)
            {
                (int y, int x) = Math.DivRem(i, Size);
                bool isMarked = pattern == ActivityPattern.Dotted ? x is 2 or 3 && y is 2 or 3 : (x + y) % Size < 4;
                tile.SetPixel(x, y, (isMarked ? hatchColor : backgroundColor).ToSKColor());
            }

            using var image = SKImage.FromBitmap(tile);
            return image.ToShader(SKShaderTileMode.Repeat, SKShaderTileMode.Repeat);
        }
    }
}
