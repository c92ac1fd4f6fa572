using ScottPlot;
using TaskSwarm.Kernel.Runs;
using static TaskSwarm.Reports.Pictures.PanelDrawing;

namespace TaskSwarm.Reports.Pictures;

/// <summary>A metric over a setting: means with their confidence bands. Both labels have their units.</summary>
internal sealed record BandPanel(string Title, string XLabel, string YLabel, IReadOnlyList<Band> Bands)
    : PlotPanel(Title)
{
    /// <summary>Single observations behind the curves.</summary>
    public IReadOnlyList<BandPoint> Dots { get; init; } = [];

    /// <summary>Names of the places 0, 1, 2... on the horizontal axis; empty if it shows numbers.</summary>
    public IReadOnlyList<string> Categories { get; init; } = [];
}

/// <summary>A curve with its confidence band, from left to right.</summary>
internal sealed record Band(string Name, IReadOnlyList<BandPoint> Points)
{
    /// <summary>The name in the legend, which has little room.</summary>
    public string ShortName { get; init; } = Name;
}

/// <summary>A mean with half of its confidence interval; 0 without one.</summary>
internal readonly record struct BandPoint(double X, double Mean, double HalfWidth)
{
    public double Low => Mean - HalfWidth;

    public double High => Mean + HalfWidth;
}

internal static class BandDrawing
{
    private const int DataHeight = 260;
    private const float DotSize = 4;
    private const float PointSize = 7;
    private const double Margin = 0.05;

    public static int Draw(Plot plot, BandPanel panel)
    {
        if (panel.Dots.Count > 0)
        {
            plot.Add.Markers(
                panel.Dots.Select(d => new Coordinates(d.X, d.Mean)).ToArray(), MarkerShape.FilledCircle, DotSize,
                Palette.Ink.WithAlpha(0.4));
        }

        foreach ((int i, Band band) in panel.Bands.Index().Where(band => band.Item.Points.Count > 0))
        {
            DrawBand(plot, band.Points, i, isJoined: panel.Categories.Count == 0);
        }

        BandPoint[] all = [.. panel.Bands.SelectMany(b => b.Points), .. panel.Dots];
        (double left, double right) = panel.Categories.Count > 0
            ? (-0.5, panel.Categories.Count - 0.5)
            : Range(all.Select(p => p.X));
        (double low, double high) = Range(all.SelectMany(p => (double[])[p.Low, p.High]));
        plot.Axes.SetLimits(left, right, low, high);
        if (panel.Categories.Count > 0)
        {
            plot.Axes.Bottom.TickGenerator = Ticks(panel.Categories.Select((c, i) => ((double)i, Shorten(c, 20))));
        }

        plot.XLabel(panel.XLabel);
        plot.YLabel(panel.YLabel);
        int legend = ShowLines(plot, [.. panel.Bands.Select(b => b.ShortName)]);
        return Math.Max(DataHeight, legend);
    }

    private static void DrawBand(Plot plot, IReadOnlyList<BandPoint> points, int number, bool isJoined)
    {
        double[] xs = [.. points.Select(p => p.X)];
        double[] means = [.. points.Select(p => p.Mean)];
        Color colour = Palette.Colour(number);
        if (isJoined && points.Count > 1)
        {
            ScottPlot.Plottables.FillY band = plot.Add.FillY(
                xs, [.. points.Select(p => p.Low)], [.. points.Select(p => p.High)]);
            band.FillColor = colour.WithAlpha(0.2);
            band.LineWidth = 0;
        }
        else
        {
            plot.Add.ErrorBar(xs, means, [.. points.Select(p => p.HalfWidth)]).Color = colour;
        }

        ScottPlot.Plottables.Scatter line = plot.Add.Scatter(xs, means, colour);
        line.LinePattern = Palette.Pattern(number);
        line.LineWidth = isJoined ? 1.8f : 0;
        line.MarkerSize = PointSize;
    }

    private static (double Low, double High) Range(IEnumerable<double> values)
    {
        (double low, double high) = values.Where(double.IsFinite).Aggregate(
            (Low: double.PositiveInfinity, High: double.NegativeInfinity),
            (range, value) => (Math.Min(range.Low, value), Math.Max(range.High, value)));
        double margin = high > low ? Margin * (high - low) : Math.Max(1e-9, Math.Abs(low) * Margin);
        return low > high ? (0, 1) : (low - margin, high + margin);
    }
}
