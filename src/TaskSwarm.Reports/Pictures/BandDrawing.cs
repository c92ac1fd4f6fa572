using ScottPlot;
using TaskSwarm.Kernel.Runs;

namespace TaskSwarm.Reports.Pictures;

/// <summary>A metric over a setting: means with their confidence bands. Both labels have their units.</summary>
internal sealed record BandPanel(string Title, string XLabel, string YLabel, IReadOnlyList<Band> Bands)
    : PlotPanel(Title)
{
    /// <summary>Single observations behind the curves.</summary>
    public IReadOnlyList<BandPoint> Dots { get; init; } = [];

    /// <summary>Names of the places 0, 1, 2... on the horizontal axis; empty if it shows numbers.</summary>
    public IReadOnlyList<string> Categories { get; init; } = [];

    /// <summary>Whether the vertical axis is in percent, so that bands end at 100 unless a mean is higher.</summary>
    public bool IsPercent { get; init; }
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

/// <summary>Draws means with their intervals: as bands over numbers, and as bars over categories.</summary>
internal sealed class BandDrawing(BandPanel panel) : PanelDrawing
{
    private const int DataHeight = 300;
    private const float DotSize = 5;
    private const float PointSize = 8;
    private const double BandOpacity = 0.2;

    /// <summary>Pixels beyond the data, so that the frame cuts no point.</summary>
    private const float Margin = 10;

    /// <summary>The share of a category's room over which the bars of several bands are spread.</summary>
    private const double Spread = 0.5;

    /// <summary>Metrics can have long numbers.</summary>
    public override int LeftMargin => 108;

    private bool IsJoined => panel.Categories.Count == 0;

    private BandPoint[] All => field ??= [.. panel.Bands.SelectMany(band => band.Points), .. panel.Dots];

    public override IEnumerable<LegendItem> LegendAt(float width)
    {
        bool hasBands = panel.Bands.Any(band => IsBand(band) && band.Points.Any(point => point.HalfWidth > 0));
        bool hasIntervals = All.Any(point => point.HalfWidth > 0);
        string unnamed = hasIntervals ? "mean" : "";
        List<LegendItem> items =
        [
            .. LineItems([.. panel.Bands.Select((band, i) => (band.ShortName is "" ? unnamed : band.ShortName, i))])
                .Select(line => IsJoined
                    ? line
                    : new MarkStyle(line.LabelText, MarkerShape.FilledCircle, PointSize, line.LineColor).Item),
        ];
        Color colour = panel.Bands.Count == 1 ? Palette.Colour(0) : Palette.Ink;
        const string Interval = "95 % confidence";
        if (hasIntervals)
        {
            items.Add(hasBands
                ? new LegendItem { LabelText = Interval, LineWidth = 0, FillColor = colour.WithAlpha(BandOpacity) }
                : new MarkStyle(Interval, MarkerShape.VerticalBar, 2 * PointSize, colour).Item);
        }

        if (panel.Dots.Count > 0)
        {
            items.Add(new MarkStyle("one setting", MarkerShape.FilledCircle, DotSize, Palette.Ink.WithAlpha(0.4)).Item);
        }

        return items;
    }

    public override int HeightAt(float width) => DataHeight;

    public override void Draw(Plot plot, PixelSize size)
    {
        if (panel.Dots.Count > 0)
        {
            plot.Add.Markers(
                panel.Dots.Select(d => new Coordinates(d.X, d.Mean)).ToArray(), MarkerShape.FilledCircle, DotSize,
                Palette.Ink.WithAlpha(0.4));
        }

        // The interval of a mean can reach where no value does: below 0, or above 100 %.
        bool isPositive = IsJoined && !All.Any(point => point.Mean < 0);
        bool isShare = isPositive && panel.IsPercent && !All.Any(point => point.Mean > 100);
        double lowest = isPositive ? 0 : double.MinValue;
        double highest = isShare ? 100 : double.MaxValue;
        double Possible(double value) => Math.Clamp(value, lowest, highest);
        foreach ((int i, Band band) in panel.Bands.Index().Where(band => band.Item.Points.Count > 0))
        {
            DrawBand(plot, band, i, Possible);
        }

        double[] xs = [.. All.Select(point => point.X)];
        (double left, double right) = IsJoined ? Range(xs, size.Width) : (-0.5, panel.Categories.Count - 0.5);
        (double low, double high) = Range(All.SelectMany(p => (double[])[p.Low, p.High]).Select(Possible), size.Height);
        plot.Axes.SetLimits(left, right, low, high);
        plot.Axes.Bottom.TickGenerator = Ticks(IsJoined
            ? RoundTicks.Within(left, right, RoundTicks.Across(size.Width), RoundTicks.LeastStepOf(xs))
            : panel.Categories.Select((name, i) =>
                ((double)i, PlotText.Normal.Fit(name, size.Width / panel.Categories.Count))));
        plot.Axes.Left.TickGenerator = Ticks(
            RoundTicks.Within(Possible(low), Possible(high), RoundTicks.Up(size.Height)));
        plot.XLabel(panel.XLabel);
        plot.YLabel(panel.YLabel);
    }

    /// <summary>The limits of an axis of some pixels. A single value has no room below 0 unless it is negative.
    /// </summary>
    private static (double Low, double High) Range(IEnumerable<double> values, float pixels)
    {
        double[] finite = [.. values.Where(double.IsFinite).DefaultIfEmpty()];
        (double low, double high) = (finite.Min(), finite.Max());
        if (high - low <= 1e-9 * Math.Abs(high))
        {
            (low, high) = low == 0 ? (0, 1) : (Math.Min(low, 0), Math.Max(high, 0));
        }

        double margin = (high - low) * Margin / pixels;
        return (low - margin, high + margin);
    }

    private bool IsBand(Band band) => IsJoined && band.Points.Count > 1;

    private void DrawBand(Plot plot, Band band, int number, Func<double, double> possible)
    {
        double shift = IsJoined ? 0 : Spread * (((number + 0.5) / panel.Bands.Count) - 0.5);
        double[] xs = [.. band.Points.Select(p => p.X + shift)];
        double[] means = [.. band.Points.Select(p => p.Mean)];
        Color colour = Palette.Colour(number);
        if (IsBand(band))
        {
            ScottPlot.Plottables.FillY fill = plot.Add.FillY(
                xs, [.. band.Points.Select(p => possible(p.Low))], [.. band.Points.Select(p => possible(p.High))]);
            fill.FillColor = colour.WithAlpha(BandOpacity);
            fill.LineWidth = 0;
        }
        else
        {
            ScottPlot.Plottables.ErrorBar bars =
                plot.Add.ErrorBar(xs, means, [.. band.Points.Select(p => p.HalfWidth)]);
            bars.Color = colour;
            bars.LineWidth = LineWidth;
        }

        ScottPlot.Plottables.Scatter line = plot.Add.Scatter(xs, means, colour);
        line.LinePattern = Palette.Pattern(number);
        line.LineWidth = IsJoined ? LineWidth : 0;
        line.MarkerSize = PointSize;
    }
}
