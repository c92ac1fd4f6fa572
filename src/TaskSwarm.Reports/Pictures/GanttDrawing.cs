using ScottPlot;
using SkiaSharp;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Reports.Playback;

namespace TaskSwarm.Reports.Pictures;

/// <summary>Draws a Gantt chart, one row per agent or other resource, from top to bottom.</summary>
internal sealed class GanttDrawing(
    GanttPanel panel, GanttPanel[] peers, ActivityColours colours, TimeAxis shared, LocalClock? clock) : PanelDrawing
{
    private const int MaxHeight = 900;
    private const int RowHeight = 30;
    private const int ThickestBar = 32;
    private const int WidestName = 170;

    /// <summary>Lower rows have no gaps between them, which would make stripes.</summary>
    private const float LeastSpacedRow = 5;
    private const float LeastBordered = 6;

    /// <summary>The least widths of bars, however short their times are.</summary>
    private const float LeastWidth = 1.5f, LeastDownWidth = 3;

    private readonly TimeAxis _time = panel.ShowsDurations
        ? TimeAxis.Of(peers.SelectMany(peer => peer.Bars).Select(bar => bar.ToSeconds).Append(0))
        : shared;

    public override int LeftMargin =>
        20 + (int)Math.Min(WidestName, panel.Rows.Select(PlotText.Normal.WidthOf).DefaultIfEmpty().Max());

    private int Rows => Math.Max(1, panel.Rows.Count);

    /// <summary>The states, and the names that not all of their bars carry.</summary>
    public override IEnumerable<LegendItem> LegendAt(float width)
    {
        bool hasLabels = MaxHeight / Rows >= PlotText.Small.Height;
        HashSet<ActivityLook> unexplained =
        [
            .. panel.Bars.Where(IsSeen)
                .Where(bar => !hasLabels || bar.Label != bar.What || !Fits(bar.Label, WidthOf(bar, width)))
                .Select(LookOf),
        ];
        HashSet<ActivityLook> used = [.. panel.Bars.Where(IsSeen).Select(LookOf)];
        bool needsNames = unexplained.Any(look => look.Type is null);
        return colours.All.Where(used.Contains).Where(look => needsNames || look.Type is not null)
            .OrderBy(look => look.Type is null).Select(Item)
            .Concat(panel.CriticalPath.Take(1).Select(_ => LineItem("critical path", Colors.Black, LinePattern.Solid)));
    }

    public override int HeightAt(float width) => (int)HeadAt(width) + Math.Min(MaxHeight, Rows * RowHeight);

    public override void Draw(Plot plot, PixelSize size)
    {
        float head = Math.Min(HeadAt(size.Width), size.Height / 2);
        float rowHeight = (size.Height - head) / Rows;
        plot.Axes.SetLimits(_time.From, _time.To, Rows - 0.5, -0.5 - (head / rowHeight));
        new MomentLabels(panel.Moments, _time, size.Width).AddTo(plot);
        plot.Add.Plottable(new Sketch((pack, axes) => DrawBars(pack.Canvas, axes, rowHeight)));
        _time.Label(plot, size.Width, panel.ShowsDurations ? null : clock, panel.ShowsDurations);
        LabelRows(plot, rowHeight);
        plot.Grid.YAxisStyle.IsVisible = false;
    }

    private static bool Fits(string label, float width) =>
        label.Length > 0 && width > PlotText.Small.Size && PlotText.Small.WidthOf(label) + 4 <= width;

    private static LegendItem Item(ActivityLook look) => new()
    {
        LabelText = look.Name,
        LineWidth = 0,
        FillColor = new Color(look.Colour.Light),
        FillHatch = look.Pattern == ActivityPattern.Solid ? null : new Tiles(look.Pattern),
        FillHatchColor = Colors.White,
    };

    private static void DrawBar(SKCanvas canvas, SKRect box, ActivityLook look)
    {
        var colour = new Color(look.Colour.Light);
        using var fill = new SKPaint { Color = colour.ToSKColor(), IsAntialias = true };
        if (look.Pattern == ActivityPattern.Solid || box.Width < LeastBordered)
        {
            canvas.DrawRect(box, fill);
            return;
        }

        using SKShader tiles = new Tiles(look.Pattern).GetShader(colour, Colors.White, default);
        using var pattern = new SKPaint { Shader = tiles };
        canvas.DrawRect(box, pattern);
        fill.IsStroke = true;
        fill.StrokeWidth = 1;
        canvas.DrawRect(box, fill);
    }

    private static void DrawLabel(SKCanvas canvas, SKRect box, ActivityLook look, string label)
    {
        float width = PlotText.Small.WidthOf(label);
        if (look.Pattern != ActivityPattern.Solid)
        {
            var middle = SKRect.Create(box.MidX, box.MidY, 0, 0);
            PlotText.Small.Label(canvas, label, SKRect.Inflate(middle, (width / 2) + 2, PlotText.Small.Size / 2));
            return;
        }

        var fill = SKColor.Parse(look.Colour.Light);
        bool isLight = (0.3 * fill.Red) + (0.59 * fill.Green) + (0.11 * fill.Blue) > 125;
        SKColor ink = isLight ? SKColors.Black : SKColors.White;
        PlotText.Small.Write(canvas, label, box.MidX - (width / 2), box.MidY, ink);
    }

    private ActivityLook LookOf(GanttBar bar) => colours.Of(bar);

    private float WidthOf(GanttBar bar, float width) =>
        (float)(width * (_time.ShareOf(bar.ToSeconds) - _time.ShareOf(bar.FromSeconds)));

    private float HeadAt(float width) => peers.Max(peer => new MomentLabels(peer.Moments, _time, width).Height);

    private bool IsSeen(GanttBar bar) => bar.ToSeconds > bar.FromSeconds || LeastWidthOf(LookOf(bar)) > 0;

    private float LeastWidthOf(ActivityLook look)
    {
        if (panel.ShowsDurations || look.IsIdle)
        {
            return 0;
        }

        return look.Role == ActivityRole.Down ? LeastDownWidth : LeastWidth;
    }

    /// <summary>Transfers lie below work, short bars on long ones, and outages on all.</summary>
    private void DrawBars(SKCanvas canvas, IAxes axes, float rowHeight)
    {
        float half = rowHeight < LeastSpacedRow ? rowHeight / 2 : Math.Min(0.4f * rowHeight, ThickestBar / 2);
        foreach (GanttBar bar in panel.Bars.Where(IsSeen).OrderBy(bar => LeastWidthOf(LookOf(bar)))
            .ThenBy(bar => bar.Type != ActivityType.Transfer).ThenBy(bar => bar.FromSeconds - bar.ToSeconds))
        {
            ActivityLook look = LookOf(bar);
            float middle = axes.GetPixelY(bar.Row);
            var box = new SKRect(
                axes.GetPixelX(_time.Scale(bar.FromSeconds)), middle - half,
                axes.GetPixelX(_time.Scale(bar.ToSeconds)), middle + half);
            bool hasLabel = rowHeight >= PlotText.Small.Height && Fits(bar.Label, box.Width);

            // A gap tells neighbours of one colour apart, but would hide a narrow bar.
            box.Inflate(box.Width > LeastBordered ? -0.5f : Math.Max(0, LeastWidthOf(look) - box.Width) / 2, 0);
            DrawBar(canvas, box, look);
            if (hasLabel)
            {
                DrawLabel(canvas, box, look, bar.Label);
            }
        }

        using var line = new SKPaint { Color = SKColors.Black, StrokeWidth = LineWidth };
        foreach (GanttBar bar in panel.CriticalPath)
        {
            float y = axes.GetPixelY(bar.Row) + half;
            canvas.DrawLine(
                axes.GetPixelX(_time.Scale(bar.FromSeconds)), y, axes.GetPixelX(_time.Scale(bar.ToSeconds)), y, line);
        }
    }

    /// <summary>Labels all rows if there is room, and else a few at round distances.</summary>
    private void LabelRows(Plot plot, float rowHeight)
    {
        int step = rowHeight >= PlotText.Normal.Size
            ? 1
            : (int)RoundTicks.StepOf(2 * PlotText.Normal.Height / rowHeight, 1);
        plot.Axes.Left.TickGenerator = Ticks(panel.Rows.Index().Where(row => row.Index % step == 0).Select(row =>
            ((double)row.Index, PlotText.Normal.Fit(row.Item.Length == 0 ? $"{row.Index}" : row.Item, WidestName))));
        plot.Axes.Left.MajorTickStyle.Length = step == 1 ? 0 : 4;
    }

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
