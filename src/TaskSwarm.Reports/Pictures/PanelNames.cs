using System.Text.RegularExpressions;
using TaskSwarm.Kernel.Runs;

namespace TaskSwarm.Reports.Pictures;

/// <summary>The titles of panels, and the names by which users choose them.</summary>
internal static partial class PanelNames
{
    public static string TitleOf(PlotPanel panel) => panel is SeriesPanel { Caption: [var first, .. var rest] }
        ? char.ToUpperInvariant(first) + rest
        : panel.Title;

    /// <summary>The same in all runs of a scenario, such as <c>position-error</c>.</summary>
    public static string Of(PlotPanel panel) => NameFrom(panel.Subject ?? TitleOf(panel));

    /// <summary>The panels of a name; else those with such words in their names, or of the type <c>map</c> or
    /// <c>gantt</c>.</summary>
    public static PlotPanel[] Find(IReadOnlyList<PlotPanel> panels, string typed)
    {
        string name = NameFrom(typed);
        PlotPanel[] named = [.. panels.Where(panel => Of(panel) == name)];
        return named.Length > 0 ? named : [.. panels.Where(panel => IsMeant(panel, name))];
    }

    private static bool IsMeant(PlotPanel panel, string name) =>
        (name, panel) is ("map", MapPanel) or ("gantt", GanttPanel { ShowsDurations: false })
        || $"-{Of(panel)}-".Contains($"-{name}-", StringComparison.Ordinal);

    private static string NameFrom(string words) => Gaps().Replace(words.ToLowerInvariant(), "-").Trim('-');

    [GeneratedRegex(@"[\W_]+")]
    private static partial Regex Gaps();
}
