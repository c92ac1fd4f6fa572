using ScottPlot;
using SkiaSharp;
using TaskSwarm.Kernel.Runs;

namespace TaskSwarm.Reports.Pictures;

/// <summary>Draws time-space diagrams: thin lines for vehicles, red bars for signals.</summary>
internal sealed class TimeSpaceDrawing(TimeSpacePanel panel, TimeSpacePanel[] peers, LocalClock? clock) : PanelDrawing
{
    private const int DataHeight = 380;
    private const float BarHeight = 5;

    public override IEnumerable<LegendItem> LegendAt(float width) =>
    [
        LineItem("vehicle", Palette.Colour(0), LinePattern.Solid),
        new() { LabelText = "red signal", LineColor = Palette.Alarm, LineWidth = BarHeight },
    ];

    public override int HeightAt(float width) => DataHeight;

    public override void Draw(Plot plot, PixelSize size)
    {
        Series[] all = [.. peers.SelectMany(peer => peer.Paths)];
        var time = TimeAxis.Of(all.SelectMany(path => path.Seconds), clock);
        foreach (Series path in panel.Paths)
        {
            ScottPlot.Plottables.Scatter line = AddLine(plot, time.PointsOf(path), 0);
            line.Color = line.Color.WithAlpha(0.85);
            line.LineWidth = 0.8f;
        }

        foreach (StopLine signal in panel.StopLines)
        {
            foreach ((double from, double to) in signal.Reds)
            {
                ScottPlot.Plottables.LinePlot red = plot.Add.Line(
                    time.Scale(from), signal.Metres, time.Scale(to), signal.Metres);
                red.Color = Palette.Alarm;
                red.LineWidth = BarHeight;
            }
        }

        double end = all.SelectMany(path => path.Values).Append(1).Max();
        plot.Add.Plottable(new Sketch(NameSignals));
        plot.Axes.SetLimits(time.From, time.To, 0, end);
        plot.Axes.Left.TickGenerator = Ticks(RoundTicks.Within(0, end, RoundTicks.Up(size.Height)));
        time.Label(plot, size.Width, clock);
        plot.YLabel("along the road (m)");
    }

    private void NameSignals(RenderPack pack, IAxes axes)
    {
        var labels = new PointLabels(pack.DataRect.ToSKRect(), []);
        foreach (StopLine signal in panel.StopLines)
        {
            labels.Write(pack.Canvas, signal.Name, new SKPoint(pack.DataRect.Left, axes.GetPixelY(signal.Metres)));
        }
    }
}
