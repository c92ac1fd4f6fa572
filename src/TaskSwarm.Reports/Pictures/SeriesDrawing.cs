using ScottPlot;
using TaskSwarm.Kernel.Runs;

namespace TaskSwarm.Reports.Pictures;

/// <summary>Draws lines over time.</summary>
internal sealed class SeriesDrawing(SeriesPanel panel, SeriesPanel[] peers, TimeAxis time, LocalClock? clock)
    : PanelDrawing
{
    private const int DataHeight = 190;
    private const float Clearance = 8;

    /// <summary>Beside values so many times as large, a limit could not be told from 0 on a linear axis.</summary>
    private const double FarAboveLimit = 20;

    public override IEnumerable<LegendItem> LegendAt(float width) =>
    [
        .. LineItems([.. panel.Series.Select((line, i) => (line.Caption ?? line.Name, line.Colour ?? i))]),
        .. panel.Limit is null ? [] : (LegendItem[])[LineItem("limit", Palette.Alarm, LinePattern.Dashed)],
    ];

    public override int HeightAt(float width) => DataHeight + (int)HeadAt(width);

    public override void Draw(Plot plot, PixelSize size)
    {
        double[] values =
        [
            .. peers.SelectMany(peer => peer.Series).SelectMany(line => line.Values).Where(double.IsFinite),
            .. peers.Select(peer => peer.Limit).OfType<double>(),
        ];
        bool isLogarithmic = panel.Limit > 0 && values.Min() > 0 && values.Max() > FarAboveLimit * panel.Limit;
        double Scale(double value) => isLogarithmic ? Math.Log10(value) : value;
        double low = isLogarithmic ? Math.Floor(Scale(values.Min() / 2)) : values.Append(0).Min();
        double high = values.Select(Scale).Append(low).Max();
        high = high > low ? high : low + 1;

        // Reserve space above the highest value for the labels of moments.
        float height = Math.Max(size.Height / 2, size.Height - HeadAt(size.Width) - Clearance);
        double perPixel = (high - low) / height;
        plot.Axes.SetLimits(time.From, time.To, low - (LineWidth * perPixel), low + (size.Height * perPixel));
        plot.Axes.Left.TickGenerator = Ticks(isLogarithmic
            ? RoundTicks.Powers(low, high)
            : RoundTicks.Within(
                low, high + (Clearance * perPixel), RoundTicks.Up(height), RoundTicks.LeastStepOf(values)));
        plot.YLabel((panel.YCaption ?? panel.YLabel) + (isLogarithmic ? ", log scale" : ""));
        time.Label(plot, size.Width, clock);
        new MomentLabels(panel.Moments, time, size.Width).AddTo(plot);
        if (panel.Limit is double limit)
        {
            ScottPlot.Plottables.Scatter line = AddLine(
                plot, [new(time.From, Scale(limit)), new(time.To, Scale(limit))], 0);
            line.Color = Palette.Alarm;
            line.LinePattern = LinePattern.Dashed;
        }

        foreach ((int i, Series line) in panel.Series.Index())
        {
            AddLine(plot, time.PointsOf(line).Select(at => new Coordinates(at.X, Scale(at.Y))), line.Colour ?? i)
                .MarkerSize = line.Values.Count == 1 ? 3 * LineWidth : 0;
        }
    }

    private float HeadAt(float width) => peers.Max(peer => new MomentLabels(peer.Moments, time, width).Height);
}
