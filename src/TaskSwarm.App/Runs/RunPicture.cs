using System.Globalization;
using TaskSwarm.Hosting;
using TaskSwarm.Hosting.Runs;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Reports;
using TaskSwarm.Reports.Accounts;
using TaskSwarm.Reports.Pictures;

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
