using System.Globalization;
using System.Text;
using TaskSwarm.App.Output;
using TaskSwarm.Hosting;
using TaskSwarm.Hosting.Runs;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Reports;
using TaskSwarm.Reports.Accounts;
using TaskSwarm.Reports.Pictures;
using TaskSwarm.Scenarios.Import;

namespace TaskSwarm.App.Runs;

/// <summary>Turns a run into its plot, for both <c>run --plot</c> and <c>plot</c>.</summary>
internal static class RunPicture
{
    /// <param name="result">With the readers of its kind, which have read the whole run.</param>
    public static Figure Of(RunResult result)
    {
        RunPlot plot = result.Reader<IPlotSource>()?.Plot(result.AgentNames) ?? TaskChart.Of(result);
        plot = ActivityBars.AddTo(plot, result);
        return new Figure(plot with { Title = TitleOf(result, plot.Title) })
        {
            Clock = LocalClock.Of(result.Simulation, result.SimulatedTime),
            Kind = result.Simulation.Kind,
            IsOfFleet = result.Simulation.Scene().ColoursAgents,
        };
    }

    /// <summary>Warns if a PNG file would show boxes for the letters of a name. An SVG file has text, for which its
    /// viewer finds a font.</summary>
    public static void WarnOfMissingLetters(Terminal terminal, string file, IEnumerable<Figure> figures)
    {
        IEnumerable<string?> names = figures.SelectMany(figure => figure.Plot.Panels.OfType<GanttPanel>()
            .SelectMany(chart => chart.Rows.Concat(chart.Bars.Select(bar => bar.Label))).Prepend(figure.Plot.Title));
        if (file.EndsWithIgnoringCase(".png")
            && names.OfType<string>().FirstOrDefault(LacksLetters) is string name)
        {
            terminal.Error.WriteLine($"warning: the font of {file} lacks letters of '{name}'; write an .svg file");
        }
    }

    private static bool LacksLetters(string text) =>
        !Ascii.IsValid(text) && !EmbeddedFont.Typeface.ContainsGlyphs(text);

    private static string TitleOf(RunResult result, string subject)
    {
        Simulation simulation = result.Simulation;
        string head = subject == simulation.Name ? "" : subject + ": ";
        string title = string.Create(CultureInfo.InvariantCulture, $"{head}{simulation.Name}, seed {simulation.Seed}");
        int undone = Shortfall.Of(result).Count;
        string lack = undone == 0 ? "" : $"{Readable.Of(undone, SummaryFacts.TaskWord(result))} not done";
        string[] parts = [title, lack, SummaryFacts.Late(result)];
        return string.Join("; ", parts.Where(part => part.Length > 0));
    }
}
