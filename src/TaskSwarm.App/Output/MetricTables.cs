using Spectre.Console;
using TaskSwarm.Hosting;

namespace TaskSwarm.App.Output;

/// <summary>Lays out metrics for the width of the screen.</summary>
internal static class MetricTables
{
    private const int MaxAgents = 20;
    private const int FigureWidth = 11;

    private static readonly string[] FigureNames = ["mean", "median", "95 %", "max"];

    /// <summary>Metrics with a single value: one or two lines per group.</summary>
    public static void WriteFigures(IAnsiConsole console, IReadOnlyList<MetricRow> rows)
    {
        IGrouping<string, MetricRow>[] groups =
            [.. rows.Where(r => r.Figures.Count == 1).GroupBy(r => r.Format.Group)];
        int indent = groups.Max(g => g.Key.Length) + 4;
        foreach (IGrouping<string, MetricRow> group in groups)
        {
            WritePairs(console, group.Key, indent, group.Select(row => (
                row.Format.Label == row.Format.Group ? "" : row.Format.Label + " ",
                row.Format.Write(row.Figures[0]))));
        }
    }

    /// <summary>Labels and values after a heading. Wrapped here, because a label and its value, which differ in colour,
    /// must stay on one line.</summary>
    public static void WritePairs(
        IAnsiConsole console, string name, int indent, IEnumerable<(string Label, string Value)> pairs)
    {
        string head = $"  [grey]{Markup.Escape(name.PadRight(indent - 2))}[/]";
        string line = "";
        int used = indent;
        foreach ((string label, string value) in pairs)
        {
            int width = label.Length + value.Length + 2;
            if (used + width > console.Profile.Width && line.Length > 0)
            {
                console.MarkupLine($"{head}{line},");
                head = new string(' ', indent);
                line = "";
                used = indent;
            }

            line += $"{(line.Length == 0 ? "" : ", ")}[grey]{Markup.Escape(label)}[/]{Markup.Escape(value)}";
            used += width;
        }

        if (line.Length > 0)
        {
            console.MarkupLine(head + line);
        }
    }

    /// <summary>Distributions, after an empty line: mean, median, 95th percentile and maximum.</summary>
    public static void WriteDistributions(IAnsiConsole console, IReadOnlyList<MetricRow> rows) =>
        WriteTable(console, FigureNames, [.. rows.Where(r => r.Figures.Count > 1).Select(row => new TableLine(
            row.Format.Group, row.Format.Label == row.Format.Group ? "" : row.Format.Label,
            [.. row.Figures.Select(row.Format.Write)]))]);

    /// <summary>Metrics of single agents, after an empty line.</summary>
    public static void WriteAgents(IAnsiConsole console, ILookup<string, AgentMetric> byAgent)
    {
        // Agents that have a place, as the models of a team do, are listed by it.
        const string Place = "place";
        string[] labels =
            [.. byAgent.SelectMany(a => a.Select(m => m.Format.Label)).Distinct().OrderBy(label => label != Place)];
        IEnumerable<IGrouping<string, AgentMetric>> agents =
            byAgent.OrderBy(agent => agent.FirstOrDefault(m => m.Format.Label == Place)?.Value);
        WriteTable(console, labels, [.. agents.Take(MaxAgents).Select(agent => new TableLine(
            agent.Key, "", [.. labels.Select(label => Cell(agent, label))]))]);
        WriteRest(console, byAgent.Count - MaxAgents);

        static string Cell(IEnumerable<AgentMetric> agent, string label) =>
            agent.FirstOrDefault(m => m.Format.Label == label) is { } metric ? metric.Format.Write(metric.Value) : "";
    }

    /// <summary>Counts what a list has left out, if anything.</summary>
    public static void WriteRest(IAnsiConsole console, int count, string what = "more")
    {
        if (count > 0)
        {
            console.MarkupLine($"  [grey]and {Readable.Count(count)} {what}[/]");
        }
    }

    /// <summary>One line each, or one paragraph each on a narrow screen.</summary>
    private static void WriteTable(
        IAnsiConsole console, IReadOnlyList<string> headers, IReadOnlyList<TableLine> lines)
    {
        const int Padding = 2;
        if (lines.Count == 0)
        {
            return;
        }

        console.WriteLine();
        int nameWidth = lines.Max(l => l.Name.Length + l.Label.Length + 1) + 2;
        int[] widths = [.. headers.Select(h => Math.Max(FigureWidth, h.Length))];
        if (nameWidth + Padding + widths.Sum(w => w + Padding) > console.Profile.Width)
        {
            foreach (TableLine line in lines)
            {
                console.MarkupLine($"  [grey]{Markup.Escape($"{line.Name} {line.Label}".TrimEnd())}[/]");
                WritePairs(console, "", 4, headers.Zip(line.Cells, (header, cell) => (header + " ", cell)));
            }

            return;
        }

        Table table = new Table().Border(TableBorder.None);
        table.AddColumn(new TableColumn("").Width(nameWidth));
        foreach ((string header, int width) in headers.Zip(widths))
        {
            table.AddColumn(new TableColumn($"[grey]{Markup.Escape(header)}[/]").RightAligned().Width(width).NoWrap());
        }

        console.Write(table.AddRows(lines.Select(line => line.Cells.Select(Markup.Escape)
            .Prepend($"  {Markup.Escape(line.Name)} [grey]{Markup.Escape(line.Label)}[/]"))));
    }

    /// <summary>A line of a table: a name with a label in grey, and a cell for each column.</summary>
    private sealed record TableLine(string Name, string Label, IReadOnlyList<string> Cells);
}
