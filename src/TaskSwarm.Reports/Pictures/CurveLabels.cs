using TaskSwarm.Hosting;
using TaskSwarm.Kernel.Runs;

namespace TaskSwarm.Reports.Pictures;

/// <summary>Gives curves the labels that summaries use. A kind's own titles cannot change, since scripts find the rows
/// of a <see cref="CurveTable"/> by them.</summary>
internal static class CurveLabels
{
    public static PlotPanel Apply(string? kind, PlotPanel panel)
    {
        if (panel is not SeriesPanel chart)
        {
            return panel;
        }

        return (kind, chart.Title) switch
        {
            ("formation-flight", "Height") => chart with { Title = "Altitude" },
            ("formation-flight", "Formation error") => chart with { Title = TitleOf("formation.rmse.m") },
            ("formation-flight", "Smallest separation") => chart with { Title = TitleOf("separation.smallest.m") },
            ("formation-flight", "Order parameters") => chart with
            {
                Title = "Order of the flock",
                Series = [chart.Series[0] with { Name = "alignment" }, chart.Series[1] with { Name = "speed" }],
            },
            ("content-delivery", "Sent by the origin") => chart with { Title = TitleOf("delivery.origin.bytes") },
            ("model-collaboration", "Loss on test images") => chart with { Title = TitleOf("model.loss") },
            ("traffic", "Vehicles that stand") => chart with { Title = "Vehicles queuing" },
            ("foraging" or "serving" or "traffic", "Learning curve") => chart with
            {
                YLabel = "reward of an episode",
                Series = [chart.Series[0] with { Name = "reward" }],
            },
            _ => chart,
        };
    }

    private static string TitleOf(string metric)
    {
        string label = MetricLabel.Of(metric).Text;
        return char.ToUpperInvariant(label[0]) + label[1..];
    }
}
