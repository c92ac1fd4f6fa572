using ScottPlot;
using SkiaSharp;
using TaskSwarm.Kernel.Runs;

namespace TaskSwarm.Reports.Pictures;

/// <summary>The service of some fleets over their cost, with the level that is asked for. Shares are of one.</summary>
internal sealed record ServicePanel(string Title, double Level, IReadOnlyList<ServicePoint> Points) : PlotPanel(Title);

/// <summary>A fleet's cost for each served order, and its share on time with the ends of that share's interval.
/// </summary>
internal sealed record ServicePoint(string Name, double Cost, double Share, double Low, double High, bool IsChosen);

internal sealed class ServiceDrawing(ServicePanel panel) : PanelDrawing
{
    private const int DataHeight = 400;
    private const int MaxLabels = 24;
    private const float PointSize = 11;
    private const double Percent = 100;
    private const double Margin = 0.08;

    private static Color Chosen => Palette.Colour(2);

    private static Color Other => Palette.Colour(0);

    public override IEnumerable<LegendItem> LegendAt(float width) =>
    [
        LineItem("95 % interval", Other, LinePattern.Solid),
        LineItem("level of service", Palette.Alarm, LinePattern.Solid),
        .. panel.Points.Where(point => point.IsChosen)
            .Select(_ => LineItem("cheapest that meets it", Chosen, LinePattern.Solid)),
    ];

    public override int HeightAt(float width) => DataHeight;

    public override void Draw(Plot plot, PixelSize size)
    {
        (double left, double right) = Range([.. panel.Points.Select(point => point.Cost).DefaultIfEmpty()]);
        (double low, double high) = Range(
            [Percent * panel.Level, Percent, .. panel.Points.Select(point => Percent * point.Low)]);
        plot.Add.HorizontalLine(Percent * panel.Level, 1.3f, Palette.Alarm);
        foreach (ServicePoint point in panel.Points.OrderBy(point => point.IsChosen))
        {
            Color colour = point.IsChosen ? Chosen : Other;
            ScottPlot.Plottables.LinePlot interval =
                plot.Add.Line(point.Cost, Percent * point.Low, point.Cost, Percent * point.High);
            interval.Color = colour;
            interval.LineWidth = 2;
            plot.Add.Marker(point.Cost, Percent * point.Share, MarkerShape.FilledCircle, PointSize, colour);
        }

        plot.Add.Plottable(new Sketch(WriteNames));
        plot.Axes.SetLimits(left, right, low, high);
        plot.Axes.Bottom.TickGenerator = Ticks(RoundTicks.Within(left, right, RoundTicks.Across(size.Width)));

        // The axis has a margin above 100 %, where no tick belongs.
        plot.Axes.Left.TickGenerator = Ticks(RoundTicks.Within(Math.Max(0, low), Percent, RoundTicks.Up(size.Height)));
        plot.XLabel("cost per served order");
        plot.YLabel("orders on time (%)");
    }

    private static (double Low, double High) Range(double[] values)
    {
        double span = values.Max() - values.Min();
        double margin = span > 0 ? Margin * span : 1;
        return (values.Min() - margin, values.Max() + margin);
    }

    private void WriteNames(RenderPack pack, IAxes axes)
    {
        SKPoint Show(ServicePoint point) => new(axes.GetPixelX(point.Cost), axes.GetPixelY(Percent * point.Share));
        var labels = new PointLabels(pack.DataRect.ToSKRect(), panel.Points.Select(Show));
        foreach (ServicePoint point in panel.Points.Where(point => point.IsChosen || panel.Points.Count <= MaxLabels)
            .OrderByDescending(point => point.IsChosen))
        {
            labels.Write(pack.Canvas, point.Name, Show(point));
        }
    }
}
