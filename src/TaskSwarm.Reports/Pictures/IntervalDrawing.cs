using ScottPlot;
using TaskSwarm.Kernel.Runs;

namespace TaskSwarm.Reports.Pictures;

/// <summary>One metric of some alternatives, such as strategies. The label has its unit.</summary>
internal sealed record IntervalPanel(string Title, string XLabel, IReadOnlyList<IntervalRow> Rows) : PlotPanel(Title);

/// <summary>A mean, NaN without runs, with half of its confidence interval, and both as text.</summary>
internal sealed record IntervalRow(string Name, double Mean, double HalfWidth, string Text)
{
    public bool IsBest { get; init; }

    /// <summary>The values of the single runs.</summary>
    public IReadOnlyList<double> Runs { get; init; } = [];
}

/// <summary>Draws a forest plot: a row for each alternative, with its name on the left and its figures on the right.
/// </summary>
internal sealed class IntervalDrawing(IntervalPanel panel) : PanelDrawing
{
    private const int RowHeight = 38;
    private const float MaxNameWidth = 380;
    private const int Gap = 28;
    private const float MeanSize = 11;
    private const float RunSize = 5;
    private const double RunOpacity = 0.45;

    /// <summary>Beyond the data, as a share of their range.</summary>
    private const double Margin = 0.06;

    // In rows: half the height of an interval's ends, and how far below it the single runs lie.
    private const double CapHeight = 0.14;
    private const double RunsBelow = 0.3;

    public override int LeftMargin => Gap + (int)Names.Max(PlotText.Normal.WidthOf);

    public override int RightMargin => Gap + (int)Texts.Max(PlotText.Normal.WidthOf);

    private IEnumerable<string> Names => panel.Rows.Select(static row => PlotText.Normal.Fit(row.Name, MaxNameWidth));

    private IEnumerable<string> Texts => panel.Rows.Select(static row => row.IsBest ? row.Text + "  (best)" : row.Text);

    public override IEnumerable<LegendItem> LegendAt(float width) => [];

    public override int HeightAt(float width) => RowHeight * panel.Rows.Count;

    public override void Draw(Plot plot, PixelSize size)
    {
        foreach ((int place, IntervalRow row) in panel.Rows.Index().Where(static row => double.IsFinite(row.Item.Mean)))
        {
            DrawRow(plot, row, -place, Palette.Colour(place));
        }

        (double left, double right) = Range();
        double bottom = -panel.Rows.Count + 0.4;
        plot.Axes.SetLimits(left, right, bottom, 0.5);
        plot.Axes.SetLimitsY(bottom, 0.5, plot.Axes.Right);
        plot.Axes.Left.TickGenerator = Ticks(Names.Select(static (name, place) => ((double)-place, name)));
        plot.Axes.Right.TickGenerator = Ticks(Texts.Select(static (text, place) => ((double)-place, text)));
        plot.Axes.Bottom.TickGenerator = Ticks(RoundTicks.Within(left, right, RoundTicks.Across(size.Width)));
        plot.XLabel(panel.XLabel);
    }

    private static void DrawRow(Plot plot, IntervalRow row, double y, Color colour)
    {
        if (row.Runs.Count > 1)
        {
            Coordinates[] runs = [.. row.Runs.Select(value => new Coordinates(value, y - RunsBelow))];
            plot.Add.Markers(runs, MarkerShape.FilledCircle, RunSize, colour.WithAlpha(RunOpacity));
        }

        double low = row.Mean - row.HalfWidth;
        double high = row.Mean + row.HalfWidth;
        if (high > low)
        {
            AddStroke(plot, new CoordinateLine(low, y, high, y), colour);
            AddStroke(plot, new CoordinateLine(low, y - CapHeight, low, y + CapHeight), colour);
            AddStroke(plot, new CoordinateLine(high, y - CapHeight, high, y + CapHeight), colour);
        }

        plot.Add.Marker(row.Mean, y, MarkerShape.FilledCircle, MeanSize, colour);
    }

    private static void AddStroke(Plot plot, CoordinateLine ends, Color colour)
    {
        ScottPlot.Plottables.LinePlot line = plot.Add.Line(ends);
        line.Color = colour;
        line.LineWidth = LineWidth;
    }

    private (double Left, double Right) Range()
    {
        double[] values =
        [
            .. panel.Rows.SelectMany(static r => r.Runs.Append(r.Mean - r.HalfWidth).Append(r.Mean + r.HalfWidth))
                .Where(double.IsFinite).DefaultIfEmpty(),
        ];
        double span = values.Max() - values.Min();
        double margin = Margin * (span > 0 ? span : Math.Max(1, Math.Abs(values[0])));
        return (values.Min() - margin, values.Max() + margin);
    }
}
