using ScottPlot;
using TaskSwarm.Hosting.Runs;
using TaskSwarm.Kernel.Runs;

namespace TaskSwarm.App.Pictures;

/// <summary>Draws time series.</summary>
internal static class SeriesDrawing
{
    private const int DataHeight = 200;
    private const double LabelHeight = 16;

    /// <summary>Draws the panel.</summary>
    /// <returns>Its height in pixels.</returns>
    public static int Draw(Plot plot, SeriesPanel panel, int width, LocalClock? clock)
    {
        TimeAxis time = TimeAxis.Of(
            panel.Series.SelectMany(s => s.Seconds).Concat(panel.Moments.Select(m => m.Seconds)));
        for (int i = 0; i < panel.Series.Count; i++)
        {
            Series series = panel.Series[i];
            ScottPlot.Plottables.Scatter line = plot.Add.ScatterLine(
                series.Seconds.Zip(series.Values, (s, v) => new Coordinates(time.Scale(s), v)).ToArray());
            line.Color = Palette.Colour(i);
            line.LinePattern = Palette.Pattern(i);
            line.LineWidth = 1.8f;
        }

        (double low, double high) = Range(panel);
        double pixels = width - PanelDrawing.Left - PanelDrawing.Right;
        double heads = time.LevelsOf(panel.Moments, pixels) * LabelHeight;

        // Reserve space above the highest value for the labels of moments.
        double perPixel = (high - low) / (DataHeight - heads - 8);
        double top = high + (perPixel * (heads + 6));
        plot.Axes.SetLimits(time.From, time.To, low, top);
        time.Draw(plot, panel.Moments, pixels, top, perPixel * LabelHeight);
        time.Label(plot, clock);
        plot.YLabel(panel.YLabel);
        int legend = PanelDrawing.ShowLines(plot, [.. panel.Series.Select(s => s.Name)]);
        return Math.Max(DataHeight, legend) + PanelDrawing.Top + PanelDrawing.Bottom;
    }

    private static (double Low, double High) Range(SeriesPanel panel)
    {
        double low = 0, high = double.NegativeInfinity;
        foreach (double value in panel.Series.SelectMany(s => s.Values).Where(double.IsFinite))
        {
            low = Math.Min(low, value);
            high = Math.Max(high, value);
        }

        return high > low ? (low, high) : (low, low + 1);
    }
}

/// <summary>Draws time-space diagrams: thin lines for vehicles, red bars for signals.</summary>
internal static class TimeSpaceDrawing
{
    private const int DataHeight = 420;
    private const float BarHeight = 5;

    /// <summary>Draws the panel.</summary>
    /// <returns>Its height in pixels.</returns>
    public static int Draw(Plot plot, TimeSpacePanel panel, LocalClock? clock)
    {
        TimeAxis time = TimeAxis.Of(panel.Paths.SelectMany(p => p.Seconds));
        foreach (Series path in panel.Paths)
        {
            ScottPlot.Plottables.Scatter line = plot.Add.ScatterLine(
                path.Seconds.Zip(path.Values, (s, v) => new Coordinates(time.Scale(s), v)).ToArray());
            line.Color = Palette.Colour(0).WithAlpha(0.6);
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

            ScottPlot.Plottables.Text text = plot.Add.Text(
                PanelDrawing.Shorten(signal.Name, 28), time.From, signal.Metres);
            text.LabelFontSize = 11;
            text.LabelFontColor = Palette.Ink;
            text.LabelBackgroundColor = Colors.White.WithAlpha(0.7);
            text.LabelAlignment = Alignment.LowerLeft;
            text.OffsetX = 3;
            text.OffsetY = -3;
        }

        double end = panel.Paths.SelectMany(p => p.Values).DefaultIfEmpty(1).Max();
        plot.Axes.SetLimits(time.From, time.To, 0, end);
        time.Label(plot, clock);
        plot.YLabel("along the road (m)");
        PanelDrawing.ShowLegend(plot, []);
        return DataHeight + PanelDrawing.Top + PanelDrawing.Bottom;
    }
}

/// <summary>The axis of simulated time, in seconds, minutes, hours or clock times, with vertical lines at
/// moments.</summary>
internal sealed class TimeAxis
{
    private const int MostLabels = 24;
    private const int Levels = 3;
    private const double LabelSize = 11;
    private const double CharacterWidth = 6.2;
    private const int MostTicks = 12;
    private const double Day = 86_400;

    /// <summary>Seconds between clock times on which people count.</summary>
    private static readonly double[] Steps =
    [
        0.001, 0.01, 0.05, 0.1, 0.5, 1, 2, 5, 10, 15, 30, 60, 120, 300, 600, 900, 1800, 3600, 7200, 10_800, 21_600,
        43_200,
    ];

    private readonly double _unit;
    private readonly string _name;

    private TimeAxis(double from, double to)
    {
        (_unit, _name) = (to - from) switch
        {
            <= 900 => (1, "s"),
            <= 4 * 3600 => (60, "min"),
            _ => (3600.0, "h"),
        };
        From = from / _unit;
        To = Math.Max(to, from + 1e-6) / _unit;
    }

    /// <summary>Start of the axis, in its unit.</summary>
    public double From { get; }

    /// <summary>End of the axis, in its unit.</summary>
    public double To { get; }

    /// <summary>Creates an axis that contains some times in seconds.</summary>
    public static TimeAxis Of(IEnumerable<double> seconds)
    {
        double from = double.PositiveInfinity, to = double.NegativeInfinity;
        foreach (double s in seconds)
        {
            from = Math.Min(from, s);
            to = Math.Max(to, s);
        }

        return from > to ? new TimeAxis(0, 1) : new TimeAxis(Math.Min(from, 0), to);
    }

    /// <summary>Converts seconds to the axis' unit.</summary>
    public double Scale(double seconds) => seconds / _unit;

    /// <summary>Labels the axis, with local times if there is a clock.</summary>
    public void Label(Plot plot, LocalClock? clock)
    {
        if (clock is null)
        {
            plot.XLabel($"simulated time ({_name})");
            return;
        }

        var ticks = new ScottPlot.TickGenerators.NumericManual();
        foreach ((double seconds, string label) in ClockTicks(clock))
        {
            ticks.AddMajor(Scale(seconds), label);
        }

        plot.Axes.Bottom.TickGenerator = ticks;
        plot.XLabel($"local time, from {clock.TextOf(0, "yyyy-MM-dd HH:mm")}");
    }

    /// <summary>Round local times on the axis, in simulated seconds; midnight is labelled with its date.</summary>
    public IEnumerable<(double Seconds, string Label)> ClockTicks(LocalClock clock)
    {
        double least = (To - From) * _unit / MostTicks;
        double step = Steps.FirstOrDefault(s => s >= least, Day * Math.Ceiling(least / Day));
        string format = step < 1 ? "HH:mm:ss.fff" : step < 60 ? "HH:mm:ss" : "HH:mm";
        string LabelOf(double seconds) =>
            clock.TextOf(seconds, format) is not "00:00" and var time ? time : clock.TextOf(seconds, "d MMM");
        return clock.Ticks(From * _unit, To * _unit, step).Select(seconds => (seconds, LabelOf(seconds)));
    }

    /// <summary>Number of label rows for some moments, from 0 to 3.</summary>
    public int LevelsOf(IReadOnlyList<Moment> moments, double pixels) =>
        moments.Count is 0 or > MostLabels ? 0 : Place(moments, pixels).Max(p => p.Level) + 1;

    /// <summary>Draws moments as vertical lines, with labels in rows from the top.</summary>
    /// <param name="plot">The plot.</param>
    /// <param name="moments">The moments.</param>
    /// <param name="pixels">Width of the data area in pixels.</param>
    /// <param name="top">Upper end of the other axis.</param>
    /// <param name="row">Distance of label rows on the other axis; negative if that points down.</param>
    public void Draw(Plot plot, IReadOnlyList<Moment> moments, double pixels, double top, double row)
    {
        foreach ((Moment moment, int level) in Place(moments, pixels))
        {
            ScottPlot.Plottables.VerticalLine line = plot.Add.VerticalLine(Scale(moment.Seconds));
            line.Color = Palette.Alarm.WithAlpha(0.8);
            line.LinePattern = LinePattern.Dashed;
            line.LineWidth = 1.3f;
            if (moments.Count <= MostLabels && moment.Label.Length > 0)
            {
                ScottPlot.Plottables.Text text = plot.Add.Text(
                    PanelDrawing.Shorten(moment.Label, 28), Scale(moment.Seconds), top - (level * row));
                text.LabelFontSize = (float)LabelSize;
                text.LabelFontColor = Palette.Ink;
                text.LabelAlignment = IsLate(moment, pixels) ? Alignment.UpperRight : Alignment.UpperLeft;
                text.OffsetY = 4;
                text.OffsetX = IsLate(moment, pixels) ? -3 : 3;
            }
        }
    }

    // Each label goes to the first row with free space at its position, or else to the last row.
    private IEnumerable<(Moment Moment, int Level)> Place(IReadOnlyList<Moment> moments, double pixels)
    {
        double[] free = new double[Levels];
        foreach (Moment moment in moments.OrderBy(m => m.Seconds))
        {
            double x = Pixel(moment, pixels);
            double width = Math.Min(moment.Label.Length, 28) * CharacterWidth;
            double start = IsLate(moment, pixels) ? x - width : x;
            int level = Array.FindIndex(free, f => f <= start);
            level = level < 0 ? Levels - 1 : level;
            free[level] = start + width + 8;
            yield return (moment, level);
        }
    }

    private double Pixel(Moment moment, double pixels) => (Scale(moment.Seconds) - From) / (To - From) * pixels;

    // Labels near the right edge are drawn to the left of their line.
    private bool IsLate(Moment moment, double pixels) =>
        Pixel(moment, pixels) + (Math.Min(moment.Label.Length, 28) * CharacterWidth) > pixels;
}
