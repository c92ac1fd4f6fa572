using TaskSwarm.Kernel.Runs;

namespace TaskSwarm.Reports.Pictures;

/// <summary>Arranges the panels of figures that stand side by side.</summary>
internal static class PanelRows
{
    /// <summary>The panels by row and column; null where a figure has none. Like panels stand beside each other. Any
    /// other stands beside one of another kind of scenario, or else in a row of its own.</summary>
    public static List<PlotPanel?[]> Of(IReadOnlyList<Figure> figures)
    {
        List<PlotPanel?[]> rows = [];
        foreach ((int column, Figure figure) in figures.Index())
        {
            bool IsOfOtherKinds(PlotPanel?[] row) =>
                row.Zip(figures).All(cell => cell.First is null || cell.Second.Kind != figure.Kind);
            int next = 0;
            foreach (PlotPanel panel in figure.Plot.Panels)
            {
                int place = rows.FindIndex(next, row => row.Any(other => other is not null && AreAlike(other, panel)));
                if (place < 0)
                {
                    place = next;
                    if (next == rows.Count || !IsOfOtherKinds(rows[next]))
                    {
                        rows.Insert(next, new PlotPanel?[figures.Count]);
                    }
                }

                rows[place][column] = panel;
                next = place + 1;
            }
        }

        return rows;
    }

    public static bool AreAlike(PlotPanel one, PlotPanel other) =>
        one.GetType() == other.GetType() && PanelNames.Of(one) == PanelNames.Of(other);
}
