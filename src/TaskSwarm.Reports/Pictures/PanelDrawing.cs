using ScottPlot;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Reports.Playback;

namespace TaskSwarm.Reports.Pictures;

/// <summary>Draws one type of panel. Lengths are in pixels, and sizes are those of the data, without axes.</summary>
internal abstract class PanelDrawing
{
    protected const float LineWidth = 2;

    /// <summary>The room that its vertical axis needs.</summary>
    public virtual int LeftMargin => 96;

    /// <summary>The room that labels on its right need; by default, half of the last one below it.</summary>
    public virtual int RightMargin => 28;

    /// <param name="panel">The panel.</param>
    /// <param name="peers">The panels of its row that share their axes; it is one of them.</param>
    /// <param name="figure">Its figure.</param>
    /// <param name="time">The axis that all panels over time share.</param>
    public static PanelDrawing Of(PlotPanel panel, PlotPanel[] peers, Figure figure, TimeAxis time) => panel switch
    {
        MapPanel map => new MapDrawing(map, [.. peers.Cast<MapPanel>()], figure.IsOfFleet),
        SeriesPanel series => new SeriesDrawing(series, [.. peers.Cast<SeriesPanel>()], time, figure.Clock),
        GanttPanel gantt => new GanttDrawing(
            gantt, [.. peers.Cast<GanttPanel>()],
            new ActivityColours(figure.Plot.Panels.OfType<GanttPanel>().SelectMany(chart => chart.Bars)),
            time, figure.Clock),
        TimeSpacePanel road => new TimeSpaceDrawing(road, [.. peers.Cast<TimeSpacePanel>()], figure.Clock),
        BandPanel bands => new BandDrawing(bands),
        IntervalPanel intervals => new IntervalDrawing(intervals),
        ServicePanel service => new ServiceDrawing(service),
        _ => throw new InvalidOperationException($"There is no drawing of {panel.GetType().Name}."),
    };

    /// <summary>An empty plot in the style of all panels: a faint grid and frame, and no minor ticks.</summary>
    public static Plot NewPlot()
    {
        var plot = new Plot();
        plot.FigureBackground.Color = Colors.Transparent;

        // Panels share one canvas: do not clear the previous ones.
        plot.RenderManager.ClearCanvasBeforeEachRender = false;
        plot.Grid.MajorLineColor = Palette.Faint.WithAlpha(0.6);
        plot.Axes.FrameColor(Palette.Faint);
        foreach (IAxis axis in plot.Axes.GetAxes())
        {
            axis.Label.Bold = false;
            axis.Label.FontSize = PlotText.Normal.Size;
            axis.TickLabelStyle.FontSize = PlotText.Normal.Size;
            axis.TickLabelStyle.ForeColor = Palette.Ink;
            axis.MajorTickStyle.Color = Palette.Faint;
        }

        return plot;
    }

    public static ScottPlot.TickGenerators.NumericManual Ticks(IEnumerable<(double At, string Label)> ticks) =>
        new([.. ticks.Select(tick => Tick.Major(tick.At, tick.Label))]);

    public abstract IEnumerable<LegendItem> LegendAt(float width);

    /// <summary>The height that suits its data.</summary>
    public abstract int HeightAt(float width);

    public abstract void Draw(Plot plot, PixelSize size);

    /// <summary>The entries of numbered lines; none if they are so many that their styles repeat.</summary>
    protected static IEnumerable<LegendItem> LineItems(IReadOnlyCollection<(string Name, int Number)> lines) =>
        lines.Count > Palette.Styles
            ? []
            : lines.Select(line => LineItem(line.Name, Palette.Colour(line.Number), Palette.Pattern(line.Number)));

    protected static LegendItem LineItem(string name, Color colour, LinePattern pattern) =>
        new() { LabelText = name, LineColor = colour, LinePattern = pattern, LineWidth = LineWidth };

    /// <summary>Adds a line in the colour and pattern of its number.</summary>
    protected static ScottPlot.Plottables.Scatter AddLine(Plot plot, IEnumerable<Coordinates> points, int number)
    {
        ScottPlot.Plottables.Scatter line = plot.Add.ScatterLine(points.ToArray());
        line.Color = Palette.Colour(number);
        line.LinePattern = Palette.Pattern(number);
        line.LineWidth = LineWidth;
        return line;
    }
}
