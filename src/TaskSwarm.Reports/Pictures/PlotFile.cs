using System.Text;
using System.Text.RegularExpressions;
using ScottPlot;
using SkiaSharp;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Reports.Export;
using TaskSwarm.Scenarios.Import;

namespace TaskSwarm.Reports.Pictures;

internal static partial class PlotFile
{
    public static bool IsSupported(string path) => Array.Exists([".png", ".csv", ".svg"], path.EndsWithIgnoringCase);

    /// <summary>Why this machine cannot write a plot in a file's format; null if it can.</summary>
    public static string? Objection(string path) =>
        path.EndsWithIgnoringCase(".csv") ? null : DrawingLibrary.Objection();

    /// <summary>Draws a plot to a file; the extension selects the format. Without a clock, times count from the start
    /// of the run.</summary>
    public static void Save(RunPlot picture, string path, LocalClock? clock = null) =>
        Save([new Figure(picture) { Clock = clock }], path);

    /// <summary>Draws figures side by side. A table has the curves of the first.</summary>
    public static void Save(IReadOnlyList<Figure> figures, string path, PlotSize? size = null)
    {
        if (path.EndsWithIgnoringCase(".csv"))
        {
            CurveTable.Save(figures[0].Plot, path);
            return;
        }

        var sheet = new PlotSheet(figures, size);

        // Skia writes from native code, which cannot propagate exceptions: a full disk would end the process.
        File.WriteAllBytes(path, path.EndsWithIgnoringCase(".png") ? PngOf(sheet) : SvgOf(sheet));
    }

    private static byte[] PngOf(PlotSheet sheet)
    {
        using var surface = SKSurface.Create(new SKImageInfo(sheet.Width, sheet.Height));
        sheet.Draw(surface.Canvas, isSvg: false);
        using SKImage image = surface.Snapshot();
        using SKData data = image.Encode(SKEncodedImageFormat.Png, 100);
        return data.ToArray();
    }

    private static byte[] SvgOf(PlotSheet sheet)
    {
        using var memory = new MemoryStream();
        using (SKCanvas canvas = SKSvgCanvas.Create(new SKRect(0, 0, sheet.Width, sheet.Height), memory))
        {
            sheet.Draw(canvas, isSvg: true);
        }

        // Skia places each letter. Converters such as librsvg ignore such lists, and put the whole text at 0.
        string svg = Encoding.UTF8.GetString(memory.ToArray());
        return Encoding.UTF8.GetBytes(LetterPlaces().Replace(svg, """$1x="$2" y="$3">"""));
    }

    [GeneratedRegex("""(<text [^>]*)x="([^,"]+),[^"]*" y="([^,"]+),[^"]*">""")]
    private static partial Regex LetterPlaces();
}

/// <summary>
/// The embedded font of all plots. Without it, a machine without fonts would draw no text, and plots would differ
/// between machines.
/// </summary>
internal sealed class EmbeddedFont : IFontResolver
{
    private const string Name = "DejaVu Sans";

    // Skia takes over the stream.
    public static SKTypeface Typeface { get; } =
        SKTypeface.FromStream(typeof(EmbeddedFont).Assembly.GetManifestResourceStream("DejaVuSans.ttf"));

    private static readonly Lazy<string> Registered = new(static () =>
    {
        ScottPlot.Fonts.FontResolvers.Insert(0, new EmbeddedFont());
        return ScottPlot.Fonts.Sans = ScottPlot.Fonts.Default = Name;
    });

    /// <summary>Registers the font as the default of all plots.</summary>
    public static void Use() => _ = Registered.Value;

    public SKTypeface? CreateTypeface(string fontName, FontWeight weight, FontSlant slant, FontSpacing spacing) =>
        fontName == Name ? Typeface : null;

    public SKTypeface? CreateTypeface(string fontName, bool bold, bool italic) =>
        fontName == Name ? Typeface : null;
}

/// <summary>The curves of a plot as a table (RFC 4180), for other plotting tools.</summary>
internal static class CurveTable
{
    /// <summary>Writes one row per point with all digits: panel, series, simulated seconds and value; or for a sweep
    /// panel, series, the setting's value, and the mean with its confidence interval. Other panels, such as maps, are
    /// omitted.</summary>
    public static void Save(RunPlot picture, string path) => File.WriteAllText(
        path,
        string.Concat(picture.Panels.Any(p => p is BandPanel or ServicePanel) ? Bands(picture) : Curves(picture)));

    private static IEnumerable<string> Curves(RunPlot picture) => (
        from panel in picture.Panels.OfType<SeriesPanel>()
        from series in panel.Series
        from point in series.Seconds.Zip(series.Values)
        select CsvWriter.Line($"{panel.Title}, {panel.YLabel}", series.Name, point.First, point.Second))
        .Prepend(CsvWriter.Line("panel", "series", "seconds", "value"));

    private static IEnumerable<string> Bands(RunPlot picture) => (
        from panel in picture.Panels.OfType<BandPanel>()
        from band in panel.Bands
        from point in band.Points
        let x = panel.Categories.Count > 0 ? panel.Categories[(int)point.X] : (object)point.X
        select CsvWriter.Line(panel.Title, band.Name, x, point.Mean, point.Low, point.High))
        .Concat(
            from panel in picture.Panels.OfType<ServicePanel>()
            from point in panel.Points
            select CsvWriter.Line(panel.Title, point.Name, point.Cost, point.Share, point.Low, point.High))
        .Prepend(CsvWriter.Line("panel", "series", "x", "mean", "low", "high"));
}

/// <summary>The default plot for kinds without their own: a Gantt chart of tasks by agent.</summary>
internal static class TaskChart
{
    /// <summary>The chart of a run, from its task ledger.</summary>
    public static RunPlot Of(RunResult result)
    {
        TaskRecord[] tasks =
            [.. result.Ledger.Tasks.Where(t => t.StartedAt < SimTime.Never && t.Holder != AgentId.None)];
        int[] agents = [.. tasks.Select(t => t.Holder.Index).Distinct().Order()];
        HashSet<TaskId?> parents = [.. result.Ledger.Tasks.Select(t => t.Parent)];
        GanttBar BarOf(TaskRecord task)
        {
            int row = Array.IndexOf(agents, task.Holder.Index);
            double from = task.StartedAt.Seconds;
            double to = SimTime.Min(task.EndedAt, result.SimulatedTime).Seconds;
            return task.State switch
            {
                TaskState.Done when parents.Contains(task.Id) => new(row, from, to, "done in parts", task.Name),
                TaskState.Done => new(row, from, to, ActivityType.Done, task.Name),
                _ => new(row, from, to, ActivityType.NotDone, task.Name),
            };
        }

        string[] rows =
            Array.ConvertAll(agents, a => result.AgentNames.ElementAtOrDefault(a) ?? $"{new AgentId(a)}");
        return new RunPlot("Tasks", [new GanttPanel("Who did what when", rows, [.. tasks.Select(BarOf)], [])]);
    }
}
