using TaskSwarm.Hosting;
using TaskSwarm.Kernel.Metrics;
using TaskSwarm.Kernel.Runs;

namespace TaskSwarm.App.Output;

/// <summary>Lists all metrics of a run, each with the key that options and scripts know it by.</summary>
internal static class MetricTables
{
    private const int MaxAgents = 20;
    private const int Gap = ScreenText.Gap;

    /// <summary>The columns of labels and values fit most metrics; a longer one moves the rest of its line.</summary>
    private const int LabelWidth = 30;
    private const int ValueWidth = 11;

    public static void Write(ScreenText screen, RunResult result)
    {
        KindVocabulary vocabulary = result.Simulation.Vocabulary;
        string NameOf(string agent) => vocabulary.Rules.TitleOf(result.Simulation, agent);
        ILookup<string, AgentMetric> byAgent = AgentMetric.Of(result.Metrics.Values, vocabulary, result.AgentNames);
        if (byAgent.Count > 0)
        {
            WriteAgents(screen, byAgent, vocabulary, NameOf);
        }

        screen.Paragraph();
        WriteMetric(screen, "metric", "value", "key for --metric and JSON", Ink.Faint);
        IEnumerable<MetricDefinition> others = result.Metrics.Values.Keys
            .Except(byAgent.SelectMany(own => own).Select(m => m.Metric.Key)).Select(vocabulary.DefinitionOf);
        foreach (MetricDefinition metric in others.OrderBy(IsOfEveryRun))
        {
            MetricLabel label = MetricLabel.Of(metric) with { Part = NameOf(metric.Part) };
            WriteMetric(screen, label.Title, label.Write(result.Metrics.Values[metric.Key]), metric.Key, Ink.Plain);
        }
    }

    /// <summary>Such metrics are the least interesting.</summary>
    private static bool IsOfEveryRun(MetricDefinition metric) =>
        metric.Part.Length == 0 && CommonMetrics.OfAnyKind.Any(common => common.Quantity == metric.Quantity);

    private static void WriteMetric(ScreenText screen, string label, string value, string key, Ink ink)
    {
        string figure = $"{label}  {value.PadLeft(Math.Max(0, LabelWidth + ValueWidth - label.Length))}";
        if (Gap + figure.Length + Gap + key.Length <= screen.Width)
        {
            screen.Line($"{figure}  {key}", ink, Gap);
            return;
        }

        screen.Line(Gap + figure.Length <= screen.Width ? figure : $"{label}  {value}", ink, Gap);
        screen.Line(key, ink, Math.Clamp(screen.Width - key.Length, Gap, LabelWidth + ValueWidth + (3 * Gap)));
    }

    private static void WriteAgents(
        ScreenText screen, ILookup<string, AgentMetric> byAgent, KindVocabulary vocabulary, Func<string, string> name)
    {
        bool IsPlace(AgentMetric own) => own.Metric.Template == vocabulary.Rules.AgentOrder?.Key;
        AgentMetric[] columns =
            [.. byAgent.SelectMany(own => own).DistinctBy(m => m.Pattern).OrderBy(m => !IsPlace(m))];
        List<string[]> rows = [["", .. columns.Select(column => column.Metric.Label)]];
        foreach (IGrouping<string, AgentMetric> own in
            byAgent.OrderBy(own => own.FirstOrDefault(IsPlace)?.Value).Take(MaxAgents))
        {
            string Cell(AgentMetric column) => own.FirstOrDefault(m => m.Pattern == column.Pattern)?.Text ?? "";
            rows.Add([name(own.Key), .. columns.Select(Cell)]);
        }

        screen.Paragraph();
        WriteTable(screen, rows);
        screen.Rest(byAgent.Count - MaxAgents);
        screen.Line("keys: " + string.Join(", ", columns.Select(column => column.Pattern)), Ink.Faint, Gap);
    }

    /// <summary>Rows below a row of titles: one line each, or one paragraph each on a narrow screen.</summary>
    public static void WriteTable(ScreenText screen, List<string[]> rows)
    {
        string[] titles = rows[0];
        int[] widths = [.. titles.Select((_, column) => rows.Max(row => row[column].Length))];
        if (widths.Sum(width => Gap + width) > screen.Width)
        {
            foreach (string[] row in rows.Skip(1))
            {
                screen.Line(row[0], Ink.Bold, Gap);
                screen.Facts([.. titles.Zip(row, (title, cell) => new Fact("  " + title, cell)).Skip(1)]);
            }

            return;
        }

        foreach (string[] row in rows)
        {
            IEnumerable<string> cells = row.Select(
                (cell, column) => column == 0 ? cell.PadRight(widths[0]) : cell.PadLeft(widths[column]));
            screen.Line(string.Join("  ", cells), row == titles ? Ink.Faint : Ink.Plain, Gap);
        }
    }
}
