using System.Globalization;
using Spectre.Console;
using TaskSwarm.App.Output;
using TaskSwarm.Experiments.Comparison;
using TaskSwarm.Hosting;

namespace TaskSwarm.App.Comparisons;

internal static class ComparisonText
{
    private const int Gap = 2;

    /// <summary>What is amiss, and one table of the main figures; with <paramref name="all"/>, the rest too.</summary>
    public static void Write(IAnsiConsole console, ComparisonResult result, bool all = false)
    {
        int complete = result.All.Count(r => r.IsComplete);
        string runs = complete == result.All.Count()
            ? Readable.Of(complete, "run")
            : $"{Readable.Count(complete)} of {Readable.Of(result.All.Count(), "run")} completed";
        console.MarkupLine($"[bold]{Markup.Escape(result.Plan.Scenario)}[/] ({result.Plan.Kind}): "
            + $"{Readable.Count(result.Columns.Count)} {Columns(result.Plan.ColumnWord, result.Columns.Count)} "
            + $"with {Readable.Of(result.Seeds.Count, "seed")} each, {runs}");
        foreach (string note in new[] { result.Note, ComparisonSummary.AllUnfinished(result) }.OfType<string>())
        {
            console.MarkupLine($"[yellow]{Markup.Escape(note)}[/]");
        }

        WriteList(console, ComparisonSummary.MissedPurposeTitle, ComparisonSummary.MissedPurpose(result));
        WriteList(console, ComparisonSummary.WithFindingsTitle, ComparisonSummary.WithFindings(result));
        WriteList(console, ComparisonSummary.LeftMoreUndoneTitle, ComparisonSummary.LeftMoreUndone(result));
        WriteList(console, ComparisonWarnings.Title, ComparisonWarnings.Lines(result));
        var figures = ComparisonFigures.Of(result);
        if (result.Effects.Count > 0)
        {
            WriteEffects(console, all ? figures.All : figures.Main);
        }
        else
        {
            WriteMeans(console, figures, all, isOneTable: !all && result.Plan.Metrics.Count == 0);
        }

        int missing = result.All.Count(r => !r.IsStarted);
        WriteList(console, "Excluded runs",
        [
            .. result.All.Where(r => !r.Counts && !r.IsOfOtherBuild && r.IsStarted).Select(
                r => $"{result.Columns[r.Column].Name}, seed {result.Seeds[r.Seed]}: {r.OutcomeWord}"
                    + (r.Reason.Length == 0 || r.Reason == r.OutcomeWord ? "" : $", {r.Reason}")),
            .. missing > 0 ? (string[])[$"{Readable.Of(missing, "run")} not started"] : [],
        ]);
    }

    private static void WriteMeans(IAnsiConsole console, ComparisonFigures figures, bool all, bool isOneTable)
    {
        ComparisonResult result = figures.All;
        if (ComparisonSummary.Headline(result) is string headline)
        {
            console.WriteLine();
            console.MarkupLine($"[bold]{Markup.Escape($"{headline} {ComparisonSummary.Spread(result)}".Trim())}[/]");
        }

        string[] labels = Labels(console, result);
        int room = console.Profile.Width - labels.Append(result.Plan.ColumnWord).Max(l => l.Length) - (2 * Gap);
        ComparisonResult shown = all ? result : figures.Main;
        IReadOnlyList<MetricComparison>[] pages = [.. Pages(shown.Metrics, result, room)];
        foreach (IReadOnlyList<MetricComparison> page in isOneTable ? pages.Take(1) : pages)
        {
            console.WriteLine();
            console.Write(TableOf(labels, result, page, room));
        }

        console.WriteLine();
        console.MarkupLine("[grey]Mean ± half of its 95 % confidence interval; * best, = not significantly worse"
            + $"{(all ? $" ({ComparisonSummary.Tests})" : "")}.{ComparisonSummary.FewerRuns(shown)}[/]");
        int fewest = ComparisonSummary.FewestPairs(result.Columns.Count);
        if (result.Seeds.Count < fewest && result.Columns.Count > 1 && result.Plan.ColumnWord != "run")
        {
            console.MarkupLine($"[yellow]Significance needs at least {fewest} seeds. Use --seeds 1..{fewest}.[/]");
        }

        if (all)
        {
            WriteDetails(console, figures);
            return;
        }

        WriteRest(console, isOneTable ? [.. pages.Skip(1).SelectMany(page => page)] : []);
        if (result.Divergences.FirstOrDefault(d => d.Task is not null) is { } divergence)
        {
            WriteList(console, $"First divergence, seed {result.Seeds[0]}",
                [ComparisonSummary.DivergenceLine(result, divergence)]);
        }
    }

    private static void WriteDetails(IAnsiConsole console, ComparisonFigures figures)
    {
        ComparisonResult result = figures.All;
        WriteList(console, "Differences", ComparisonSummary.Differences(result));
        WriteList(console, "Left out, as they have the same values",
            figures.Repeats.Select(repeat => $"{repeat.Metric.Label.Title}: as {repeat.Of.Label.Title}"));
        WriteList(console, $"First divergences, seed {result.Seeds[0]}",
            result.Divergences.Select(d => ComparisonSummary.DivergenceLine(result, d)));
    }

    /// <summary>Names the main figures for which the table has no room.</summary>
    private static void WriteRest(IAnsiConsole console, MetricComparison[] rest)
    {
        string[] names = ComparisonSummary.First(rest.Select(metric => metric.Label.Title));
        string adds = string.Join(", ", [.. names, "other metrics and the tests"]);
        console.MarkupLine($"[grey]--all adds {Markup.Escape(adds)}.[/]");
    }

    private static void WriteEffects(IAnsiConsole console, ComparisonResult result)
    {
        Table table = new Table().Border(TableBorder.None);
        foreach ((int i, string head) in EffectSummary.Heads.Index())
        {
            var column = new TableColumn($"[grey]{head}[/]") { Padding = new Padding(0, 0, Gap, 0) };
            table.AddColumn(i < EffectSummary.TextColumns ? column : column.RightAligned().NoWrap());
        }

        console.WriteLine();
        console.Write(table.AddRows(EffectSummary.Rows(result).Select(row => row.Select(Markup.Escape))));
        console.WriteLine();
        console.MarkupLine($"[grey]{Markup.Escape(EffectSummary.Explanation(result))}[/]");
        if (EffectSummary.Unaffected(result) is { Length: > 0 } unaffected)
        {
            console.WriteLine();
            console.WriteLine($"No effect on: {string.Join(", ", unaffected)}");
        }
    }

    /// <summary>The column labels in the tables: the names, or numbers with a separate list if the names are too
    /// long.</summary>
    private static string[] Labels(IAnsiConsole console, ComparisonResult result)
    {
        string[] names = [.. result.Columns.Select(c => c.Name)];
        if (names.Max(n => n.Length) <= console.Profile.Width / 2)
        {
            return names;
        }

        string[] numbers = [.. names.Select((_, i) => string.Create(CultureInfo.InvariantCulture, $"({i + 1})"))];
        console.WriteLine();
        Grid grid = new Grid().AddColumn(new GridColumn().NoWrap().PadLeft(0).PadRight(Gap))
            .AddColumn(new GridColumn().PadLeft(0).PadRight(0));
        foreach ((string number, string name) in numbers.Zip(names))
        {
            grid.AddRow(new Text(number), new Text(name));
        }

        console.Write(grid);
        return numbers;
    }

    public static void WriteList(IAnsiConsole console, string title, IEnumerable<string> lines)
    {
        string[] all = [.. lines];
        if (all.Length == 0)
        {
            return;
        }

        console.WriteLine();
        console.MarkupLine($"[bold]{Markup.Escape(title)}[/]");
        Grid grid = new Grid().AddColumn(new GridColumn().PadLeft(2).PadRight(0));
        foreach (string line in all)
        {
            grid.AddRow(new Text(line));
        }

        console.Write(grid);
    }

    /// <summary>Splits the metrics into tables that fit the width.</summary>
    private static IEnumerable<IReadOnlyList<MetricComparison>> Pages(
        IReadOnlyList<MetricComparison> metrics, ComparisonResult result, int room)
    {
        var page = new List<MetricComparison>();
        int used = 0;
        foreach (MetricComparison metric in metrics)
        {
            int wide = WidthOf(result, metric) + Gap;
            if (page.Count > 0 && used + wide > room + Gap)
            {
                yield return page;
                page = [];
                used = 0;
            }

            page.Add(metric);
            used += wide;
        }

        if (page.Count > 0)
        {
            yield return page;
        }
    }

    private static int WidthOf(ComparisonResult result, MetricComparison metric)
    {
        int cells = Enumerable.Range(0, result.Columns.Count).Max(c => ComparisonSummary.Cell(metric, c).Length);
        return Math.Max(cells, HeadOf(metric).Split('\n').Max(line => line.Length));
    }

    /// <summary>A metric's label; a long one in two lines of about the same length.</summary>
    private static string HeadOf(MetricComparison metric)
    {
        const int LongestLine = 15;
        string label = metric.Label.Title;
        int blank = Enumerable.Range(0, label.Length).Where(i => label[i] == ' ')
            .OrderBy(i => Math.Abs((2 * i) - label.Length)).FirstOrDefault();
        return label.Length <= LongestLine || blank == 0 ? label : $"{label[..blank]}\n{label[(blank + 1)..]}";
    }

    private static Table TableOf(
        string[] labels, ComparisonResult result, IReadOnlyList<MetricComparison> page, int room)
    {
        Table table = new Table().Border(TableBorder.None);
        table.AddColumn(new TableColumn($"[grey]{result.Plan.ColumnWord}[/]").NoWrap().PadLeft(0).PadRight(Gap));
        foreach (MetricComparison metric in page)
        {
            string head = HeadOf(metric);
            table.AddColumn(new TableColumn($"[grey]{Markup.Escape(head)}[/]")
                .RightAligned().PadLeft(0).PadRight(Gap).Width(Math.Min(WidthOf(result, metric), room)));
        }

        static string Cell(MetricComparison metric, int c) => Markup.Escape(ComparisonSummary.Cell(metric, c));
        return table.AddRows(labels.Select((label, c) =>
            page.Select(m => m.Best == c ? $"[bold green]{Cell(m, c)}[/]" : Cell(m, c)).Prepend(Markup.Escape(label))));
    }

    private static string Columns(string word, int count) => word switch
    {
        _ when count == 1 => word,
        "strategy" => "strategies",
        "run" => "stored runs",
        _ => "settings",
    };
}
