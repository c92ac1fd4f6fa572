using ScottPlot;
using SkiaSharp;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.World;
using TaskSwarm.Reports.Playback;
using static System.FormattableString;

namespace TaskSwarm.Reports.Pictures;

/// <summary>Draws a map with equal scales on both axes. A small fleet whose routes would hide each other gets a map
/// for each vehicle.</summary>
internal sealed class MapDrawing(MapPanel map, MapPanel[] peers, bool isOfFleet) : PanelDrawing
{
    private const int LeastHeight = 160;
    private const int SideHeight = 260;
    private const int MaxHeight = 600;
    private const int HeightOfMany = 840;
    private const int ManyMarks = 300;
    private const int MostMaps = 12;
    private const int MostNamed = 20;
    private const float Margin = 24;
    private const float Gap = 10;
    private const double Kilometre = 1000;

    /// <summary>Routes that cross the map more often than this, all together, cannot be followed on one.</summary>
    private const double MostCrossings = 25;

    private readonly MapStyles _styles = new(isOfFleet);

    /// <summary>Of this map and those beside it that show the same ground.</summary>
    private Box Bounds => field ??= peers.Select(Box.Of).Where(Box.Of(map).Touches).Aggregate((a, b) => a.With(b));

    /// <summary>A track of each vehicle that has a map of its own; none if all share one.</summary>
    private Track[] Vehicles => field ??= isOfFleet && peers.Any(IsTangled)
        && peers.SelectMany(peer => peer.Tracks).DistinctBy(track => track.Colour).ToArray()
            is { Length: > 1 and <= MostMaps } vehicles
            ? [.. vehicles.OrderBy(track => track.Colour)]
            : [];

    public override IEnumerable<LegendItem> LegendAt(float width)
    {
        Track[] named = [.. map.Tracks.Where(track => track.Name.Length > 0).DistinctBy(track => track.Name)];
        bool areNamed = Vehicles is [] && named.Count(track => !track.IsOutline) <= MostNamed;
        return
        [
            .. named.Where(track => areNamed || track.IsOutline)
                .Select(track => LineItem(track.Name, _styles.ColourOf(track.Colour), _styles.PatternOf(track))),
            .. map.Areas.Where(area => area.Name.Length > 0).Take(1)
                .Select(area => new MarkStyle(area.Name, MarkerShape.FilledSquare, 11, MapStyles.AreaFill).Item),

            // In a side view the dots are the agents themselves, as its title says.
            .. map.Marks.Select(mark => mark.Kind).Distinct().Order()
                .Where(kind => kind != MarkKind.End || map.SideAxis is null).Select(kind => MarkStyle.Of(kind).Item),
        ];
    }

    public override int HeightAt(float width)
    {
        int fromAbove = Vehicles is [] && map.Marks.Count <= ManyMarks ? MaxHeight : HeightOfMany;
        int most = map.SideAxis is null ? fromAbove : SideHeight;
        int columns = ColumnsFor(new PixelSize(width, most));
        double each = ((width / columns) - (2 * Margin)) * Bounds.Height / Bounds.Width;
        return (int)Math.Clamp(RowsFor(columns) * (each + (2 * Margin)), LeastHeight, most);
    }

    public override void Draw(Plot plot, PixelSize size)
    {
        if (Vehicles is not [])
        {
            plot.HideAxesAndGrid();
            plot.Add.Plottable(new Sketch((pack, _) => DrawEach(pack)));
            return;
        }

        (double unit, string name) =
            Math.Max(Bounds.Width, Bounds.Height) >= 5 * Kilometre ? (Kilometre, "km") : (1, "m");
        double scale = ScaleFor(size.Width, size.Height);
        double left = (Bounds.Centre.X - (scale * size.Width / 2)) / unit;
        double right = (Bounds.Centre.X + (scale * size.Width / 2)) / unit;
        double bottom = (Bounds.Centre.Y - (scale * size.Height / 2)) / unit;
        double top = (Bounds.Centre.Y + (scale * size.Height / 2)) / unit;
        plot.Axes.SetLimits(left, right, bottom, top);
        plot.Axes.Bottom.TickGenerator = Ticks(RoundTicks.Within(left, right, RoundTicks.Across(size.Width)));
        plot.Axes.Left.TickGenerator = Ticks(RoundTicks.Within(bottom, top, RoundTicks.Up(size.Height)));
        plot.XLabel($"{map.SideAxis ?? "east"} ({name})");
        plot.YLabel($"{(map.SideAxis is null ? "north" : "altitude")} ({name})");
        plot.Grid.IsVisible = map.Ground?.Credit is null;
        plot.Add.Plottable(new Sketch((pack, _) =>
        {
            new MapView(pack, pack.DataRect.ToSKRect(), Bounds.Centre, scale, _styles).Draw(map);
            WriteCredit(pack);
        }));
    }

    private static bool IsTangled(MapPanel map)
    {
        var box = Box.Of(map);
        return map.Tracks.Sum(track => track.Points.Zip(track.Points.Skip(1), (a, b) => a.DistanceTo(b)).Sum())
            > MostCrossings * Math.Max(box.Width, box.Height);
    }

    /// <summary>Metres for each pixel: the tighter axis decides, and the other shows more of the surroundings.
    /// </summary>
    private double ScaleFor(float width, float height) => Math.Max(
        Bounds.Width / Math.Max(0.8 * width, width - (2 * Margin)),
        Bounds.Height / Math.Max(0.8 * height, height - (2 * Margin)));

    private int RowsFor(int columns) => (Math.Max(1, Vehicles.Length) + columns - 1) / columns;

    /// <summary>The columns in which the maps are largest.</summary>
    private int ColumnsFor(PixelSize size) => Enumerable.Range(1, Math.Max(1, Vehicles.Length))
        .MinBy(columns => ScaleFor(size.Width / columns, size.Height / RowsFor(columns)));

    private void DrawEach(RenderPack pack)
    {
        PixelRect data = pack.DataRect;
        int columns = ColumnsFor(new PixelSize(data.Width, data.Height));
        var step = new SKSize((data.Width + Gap) / columns, (data.Height + Gap) / RowsFor(columns));
        double scale = ScaleFor(step.Width - Gap, step.Height - Gap);
        using var pen = new SKPaint { Color = Palette.Faint.ToSKColor(), IsStroke = true, StrokeWidth = 1 };
        foreach ((int i, Track vehicle) in Vehicles.Index())
        {
            (int row, int column) = Math.DivRem(i, columns);
            var frame = SKRect.Create(
                data.Left + (column * step.Width), data.Top + (row * step.Height), step.Width - Gap, step.Height - Gap);
            new MapView(pack, frame, Bounds.Centre, scale, _styles).Draw(map with
            {
                Tracks = [.. map.Tracks.Where(track => track.Colour == vehicle.Colour)],

                // Labels would cover much of so small a map.
                Marks =
                [
                    .. map.Marks.Where(mark => (mark.Colour ?? vehicle.Colour) == vehicle.Colour)
                        .Select(mark => mark with { Name = "" }),
                ],
            });
            pack.Canvas.DrawRect(SKRect.Inflate(frame, -1, -1), pen);
            string name = PlotText.Normal.Fit(vehicle.Name, frame.Width - Gap);
            PlotText.Normal.Label(pack.Canvas, name, SKRect.Create(
                frame.Left + 3, frame.Top + 3, PlotText.Normal.WidthOf(name) + 6, PlotText.Normal.Height));
            if (i == 0)
            {
                DrawScale(pack.Canvas, frame, scale);
            }
        }

        WriteCredit(pack);
    }

    private static void DrawScale(SKCanvas canvas, SKRect frame, double scale)
    {
        double metres = RoundTicks.StepOf(scale * frame.Width, 10);
        float right = frame.Left + Gap + (float)(metres / scale);
        using var pen = new SKPaint { Color = Palette.Ink.ToSKColor(), StrokeWidth = 2 };
        canvas.DrawLine(frame.Left + Gap, frame.Bottom - Gap, right, frame.Bottom - Gap, pen);
        string length = metres >= Kilometre ? Invariant($"{metres / Kilometre:G6} km") : Invariant($"{metres:G6} m");
        PlotText.Small.Write(canvas, length, right + 4, frame.Bottom - Gap, pen.Color);
    }

    private void WriteCredit(RenderPack pack)
    {
        if (map.Ground?.Credit is string credit)
        {
            float left = pack.DataRect.Right - 6 - PlotText.Small.WidthOf(credit);
            PlotText.Small.Write(pack.Canvas, credit, left, pack.DataRect.Bottom - Gap, SKColors.DimGray);
        }
    }

    /// <summary>The rectangle around all that a map shows, in metres; never flat.</summary>
    private sealed record Box(Extent Extent)
    {
        private const double LeastSide = 1e-3;
        private const double AroundPoint = 10;

        public double Width => Math.Max(LeastSide, Extent.Max.X - Extent.Min.X);

        public double Height => Math.Max(LeastSide, Extent.Max.Y - Extent.Min.Y);

        public Vec3 Centre => (Extent.Min + Extent.Max) / 2;

        public static Box Of(MapPanel map)
        {
            Extent extent = Extent.Empty.With(map.Tracks.SelectMany(track => track.Points))
                .With(map.Areas.SelectMany(area => area.Corners)).With(
                    from mark in map.Marks
                    from sign in (int[])[-1, 1]
                    select mark.At + new Vec3(sign * mark.Radius, sign * mark.Radius, 0));
            var box = new Box(extent.IsEmpty ? extent.With(Vec3.Zero) : extent);
            var around = new Vec3(AroundPoint, AroundPoint, 0);
            return Math.Max(box.Width, box.Height) > LeastSide
                ? box
                : new Box(new Extent(box.Centre - around, box.Centre + around));
        }

        public Box With(Box other) => new(Extent.With(other.Extent.Corners));

        public bool Touches(Box other) =>
            With(other) is var both && both.Width <= Width + other.Width && both.Height <= Height + other.Height;
    }
}
