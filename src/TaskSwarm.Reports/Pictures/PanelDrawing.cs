using ScottPlot;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Reports.Playback;

namespace TaskSwarm.Reports.Pictures;

/// <summary>Draws one panel. Frames and legends have fixed sizes, so that panels align. The drawing of each type of
/// panel returns the height of its data in pixels.</summary>
internal static class PanelDrawing
{
    /// <summary>Width of the data in pixels.</summary>
    public const double DataWidth = PlotFile.Width - Left - Right;

    /// <summary>Mean width of a label's characters in pixels.</summary>
    public const double CharacterWidth = 6.2;

    // Space around the data: for tick labels, the legend, the title, and the label of the horizontal axis.
    private const int Left = 96;
    private const int Right = 210;
    private const int Top = 40;
    private const int Bottom = 56;

    /// <summary>Height of a legend entry in pixels.</summary>
    private const int EntryHeight = 20;

    /// <summary>The plot of a panel and its height in pixels. All series share one axis of time.</summary>
    public static (Plot Plot, int Height) Of(PlotPanel panel, ActivityColours colours, TimeAxis time, LocalClock? clock)
    {
        var plot = new Plot();
        plot.Title(panel.Title, 15);
        plot.Axes.Title.Label.Bold = false;
        plot.FigureBackground.Color = Colors.Transparent;

        // Panels share one canvas: do not clear the previous ones.
        plot.RenderManager.ClearCanvasBeforeEachRender = false;
        plot.Layout.Fixed(new PixelPadding(Left, Right, Bottom, Top));
        plot.Grid.MajorLineColor = Palette.Faint.WithAlpha(0.5);
        int dataHeight = panel switch
        {
            MapPanel map => MapDrawing.Draw(plot, map),
            SeriesPanel series => SeriesDrawing.Draw(plot, series, time, clock),
            GanttPanel gantt => GanttDrawing.Draw(plot, gantt, colours, clock),
            TimeSpacePanel road => TimeSpaceDrawing.Draw(plot, road, clock),
            BandPanel bands => BandDrawing.Draw(plot, bands),
            ServicePanel service => ServiceDrawing.Draw(plot, service),
            _ => throw new InvalidOperationException($"There is no drawing of {panel.GetType().Name}."),
        };
        foreach (IAxis axis in plot.Axes.GetAxes())
        {
            axis.Label.Bold = false;
            axis.Label.FontSize = 13;
        }

        return (plot, Top + dataHeight + Bottom);
    }

    /// <summary>The height in pixels that the data needs beside a legend. Beside lower data, the legend would go on in
    /// a second column, beyond the picture's edge.</summary>
    public static int HeightFor(int entries) => (entries + 1) * EntryHeight;

    /// <summary>Shows a legend to the right of the data, where it covers nothing.</summary>
    public static void ShowLegend(Plot plot, IReadOnlyCollection<LegendItem> items)
    {
        if (items.All(i => i.LabelText.Length == 0))
        {
            return;
        }

        plot.Legend.ManualItems.AddRange(items);
        ScottPlot.Panels.LegendPanel panel = plot.ShowLegend(Edge.Right);
        panel.Alignment = Alignment.UpperLeft;
        panel.Legend.BackgroundColor = Colors.White;
        panel.Legend.OutlineColor = Colors.Transparent;
        panel.Legend.ShadowColor = Colors.Transparent;
        panel.Legend.FontSize = 12;

        // Higher than its text, which would be cut off at the top.
        panel.Legend.SymbolHeight = 18;
        panel.Legend.InterItemPadding = new PixelPadding(10, 10, 1, 1);

        // Wide enough to distinguish line patterns.
        panel.Legend.SymbolWidth = 34;
    }

    /// <summary>Shows the legend of lines, unless they are so many that their styles repeat.</summary>
    /// <returns>The height in pixels that the data needs beside it.</returns>
    public static int ShowLines(Plot plot, IReadOnlyList<string> names)
    {
        LegendItem[] items = names.Count > Palette.Styles ? [] : [.. names.Select(LineItem)];
        ShowLegend(plot, items);
        return HeightFor(items.Length);
    }

    public static LegendItem LineItem(string name, int colour) => new()
    {
        LabelText = Shorten(name, 22),
        LineColor = Palette.Colour(colour),
        LinePattern = Palette.Pattern(colour),
        LineWidth = 2,
    };

    /// <summary>Adds a label at a point of the data, moved by some pixels.</summary>
    public static ScottPlot.Plottables.Text AddLabel(
        Plot plot, string label, Coordinates at, Alignment alignment, float right, float down)
    {
        ScottPlot.Plottables.Text text = plot.Add.Text(label, at);
        text.LabelFontSize = 11;
        text.LabelFontColor = Palette.Ink;
        text.LabelAlignment = alignment;
        text.OffsetX = right;
        text.OffsetY = down;
        return text;
    }

    /// <summary>Adds a line in the colour and pattern of its number.</summary>
    public static ScottPlot.Plottables.Scatter AddLine(Plot plot, IEnumerable<Coordinates> points, int number)
    {
        ScottPlot.Plottables.Scatter line = plot.Add.ScatterLine(points.ToArray());
        line.Color = Palette.Colour(number);
        line.LinePattern = Palette.Pattern(number);
        line.LineWidth = 1.8f;
        return line;
    }

    public static string Shorten(string text, int max) => text.Length <= max ? text : text[..(max - 1)] + "…";

    public static ScottPlot.TickGenerators.NumericManual Ticks(IEnumerable<(double At, string Label)> ticks) =>
        new([.. ticks.Select(tick => Tick.Major(tick.At, tick.Label))]);
}

/// <summary>The colours of plots, the faint yellow last. After it they repeat with another line pattern.</summary>
internal static class Palette
{
    /// <summary>For frames, grids and background elements.</summary>
    public static readonly Color Faint = new("#d0d0d0");

    /// <summary>For text outside the data area.</summary>
    public static readonly Color Ink = new("#404040");

    /// <summary>For failures.</summary>
    public static readonly Color Alarm = new(Hues.Red.Light);

    private static readonly Color[] Colours =
    [
        new(Hues.Blue.Light), new(Hues.Orange.Light), new(Hues.Green.Light), new(Hues.Pink.Light), new(Hues.Sky.Light),
        Colors.Black, new(Hues.Red.Light), new("#b8a800"),
    ];

    private static readonly LinePattern[] Patterns =
        [LinePattern.Solid, LinePattern.Dashed, LinePattern.Dotted, LinePattern.DenselyDashed];

    /// <summary>The number of lines that are easily told apart: the solid and the dashed ones.</summary>
    public static int Styles => 2 * Colours.Length;

    public static Color Colour(int number) => Colours[(int)((uint)number % Colours.Length)];

    public static LinePattern Pattern(int number) => Patterns[(int)((uint)number / Colours.Length % Patterns.Length)];
}
