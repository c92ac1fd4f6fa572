using Spectre.Console;
using TaskSwarm.App.Output;
using TaskSwarm.Cluster;
using TaskSwarm.Hosting;
using TaskSwarm.Hosting.Runs;
using TaskSwarm.Kernel.Metrics;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Tasks;

namespace TaskSwarm.App.Runs;

/// <summary>The text summary of a run.</summary>
internal static class RunSummary
{
    private const int MostListed = 10;
    private const int MostNamed = 5;
    private const int MostAgents = 20;
    private const int FigureWidth = 11;

    private static readonly string[] FigureNames = ["mean", "median", "95 %", "max"];

    /// <summary>With fewer events per window, opening and closing a window costs more than its events.</summary>
    private const double NearlyEmpty = 4;

    private const int ManyWindows = 5000;

    private static readonly string[] SaidAbove =
    [
        "failures.total", "failures.detected", "failures.recovered", "network.messages", "kernel.events.per.window",
        "kernel.lookahead.seconds", "tasks.violations",
    ];

    /// <summary>Writes the summary.</summary>
    public static void Write(IAnsiConsole console, RunReport report)
    {
        RunResult result = report.Result;
        WriteHead(console, report);
        console.WriteLine();
        console.Write(Facts(report));
        WriteViolations(console, result);
        ILookup<string, AgentMetric> byAgent = AgentMetric.Of(result.Metrics.Values, result.AgentNames);
        IReadOnlyList<MetricRow> rows = MetricRow.Of(
            result.Metrics.Values, without: [.. SaidAbove, .. byAgent.SelectMany(a => a.Select(m => m.Name))]);
        console.WriteLine();
        WriteFigures(console, rows);
        if (byAgent.Count > 0)
        {
            console.WriteLine();
            WriteAgents(console, byAgent);
        }

        if (rows.Any(r => r.Figures.Count > 1))
        {
            console.WriteLine();
            WriteDistributions(console, [.. rows.Where(r => r.Figures.Count > 1)]);
        }

        WriteHint(console, result);
    }

    /// <summary>How the run ended. If something is undone, that comes first: few readers look further.</summary>
    private static void WriteHead(IAnsiConsole console, RunReport report)
    {
        Shortfall shortfall = report.Shortfall;
        bool hasFailed = Shortfall.IsFailure(report.Result);
        bool isShort = hasFailed || (report.Outcome == "completed" && !shortfall.IsNone);
        string colour = report.ExitCode switch
        {
            ExitCode.Done => isShort ? "yellow" : "green",
            ExitCode.Interrupted => "yellow",
            _ => "red",
        };
        string name = Markup.Escape(report.Result.Simulation.Name);
        string reason = report.Result.EndReason;
        console.MarkupLine(isShort
            ? $"[bold]{name}[/]{(hasFailed ? $" [bold {colour}]failed[/]" : "")}: "
                + $"[bold {colour}]{Markup.Escape(shortfall.Text)}[/]"
            : $"[bold]{name}[/] [bold {colour}]{report.Outcome}[/]"
                + (reason == report.Outcome ? "" : Markup.Escape($": {reason}")));
        foreach (UndoneTasks undone in shortfall.Undone.Take(MostListed))
        {
            console.Write(new Padder(new Markup(Line(undone)), new Padding(2, 0, 0, 0)));
        }

        if (shortfall.Undone.Count > MostListed)
        {
            console.MarkupLine($"  [grey]and {Readable.Count(shortfall.Undone.Count - MostListed)} other reasons[/]");
        }

        // Misses include the tasks that were given up, which stand above. Where tasks have stops, a pickup can be late
        // although its task is not.
        int givenUp = report.Result.Ledger.CountOf(TaskState.Failed) + report.Result.Ledger.CountOf(TaskState.Expired);
        MetricSet metrics = report.Result.Metrics;
        (long late, string what) = metrics.Find("stops.late") is double stops
            ? ((long)stops, "stop")
            : (Whole(metrics, "tasks.deadline.misses") - givenUp, "task");
        if (late > 0)
        {
            console.MarkupLine($"  [yellow]{Readable.Of(late, what)} late[/]");
        }

        if (isShort)
        {
            console.MarkupLine($"  [grey]The run ended: {Markup.Escape(reason)}[/]");
        }
    }

    private static string Line(UndoneTasks undone)
    {
        string reason = Markup.Escape(undone.Reason);
        int more = undone.Tasks.Count - MostNamed;
        string names = Markup.Escape(string.Join(", ", undone.Tasks.Take(MostNamed).Select(t => t.Name)));
        return undone.Tasks.Count == 1
            ? $"{names}: {reason}"
            : $"{Readable.Of(undone.Tasks.Count, "task")}: {reason} "
                + $"[grey]({names}{(more > 0 ? $" and {Readable.Count(more)} more" : "")})[/]";
    }

    /// <summary>What the agents were in this run: actors, or objects called by threads.</summary>
    private static string Agents(RunReport report)
    {
        HostSettings host = report.Settings;
        int agents = report.Result.Agents;
        return host.Host switch
        {
            HostKind.Actors => Readable.Of(agents, "Akka actor") + " below "
                + Readable.Of(Supervisors.Count(report.Result.Simulation, host.Regions), "supervisor"),
            HostKind.FormerActors => $"{Readable.Count(agents)} as actors in {Readable.Of(host.Regions, "region")} on "
                + Readable.Of(host.Workers, "worker"),
            HostKind.Threads => $"{Readable.Of(agents, "agent")} on {Readable.Of(host.Workers, "thread")}",
            _ => $"{Readable.Of(agents, "agent")} in one loop",
        };
    }

    private static Grid Facts(RunReport report)
    {
        RunResult result = report.Result;
        Simulation simulation = result.Simulation;
        double simulated = result.SimulatedTime.Seconds;
        double perSecond = result.Events / Math.Max(report.WallSeconds, 1e-6);
        Grid grid = Terminal.NamedValues();
        void Add(string name, string value) => grid.AddRow(
            new Markup($"[grey]{name}[/]"), new Markup(value));
        Add("kind", Markup.Escape($"{simulation.Kind}, strategy {simulation.Strategy}, seed {simulation.Seed}"));
        if (result.Agents > 0)
        {
            Add("agents", Agents(report));
        }

        Add("tasks", Tasks(result.Ledger));
        Add("failures", Failures(result.Metrics));
        Add("time", $"{Readable.Time(simulated)} simulated in {Readable.Time(report.WallSeconds)}, "
            + $"{Speed(simulated / Math.Max(report.WallSeconds, 1e-6))} times real time");
        if (RunClock.Of(simulation) is { } clock)
        {
            Add("ended", clock.TextOf(result.SimulatedTime));
        }

        Add("work", $"{Readable.Of(result.Events, "event")} ({Readable.Short(perSecond)}/s), "
            + Readable.Of(result.Messages, "message"));
        Add("windows", $"{Readable.Count(result.Windows)} of {Readable.Time(simulation.Network.Lookahead.Seconds)}, "
            + $"{Readable.Digits(EventsPerWindow(result))} events each on average");
        if (report.Cluster is ClusterCost cost)
        {
            Add("cluster", Cluster(cost, result.Messages));
        }

        Add("digest", $"[bold]{result.Digest}[/]");
        Add("run", Markup.Escape(report.Run));
        return grid;
    }

    private static string Cluster(ClusterCost cost, long messages) =>
        Readable.Of(cost.Nodes, "node") + (cost.Divisions > 1 ? $", divided {Readable.Of(cost.Divisions, "time")}" : "")
        + $"; reports of {Readable.Short(cost.BytesSent)} bytes, {Readable.Digits(cost.BytesPerMessage(messages))} "
        + $"a message; {Readable.Time(cost.WaitedMilliseconds / 1000)} of waiting a window";

    private static string Speed(double speed) => Readable.Short(speed >= 10 ? Math.Round(speed) : speed);

    private static string Tasks(TaskLedger ledger)
    {
        if (ledger.Count == 0)
        {
            return "none";
        }

        string text = $"{Readable.Count(ledger.Done)} of {Readable.Count(ledger.Count)} done";
        foreach (TaskState state in Enum.GetValues<TaskState>().Where(s => s != TaskState.Done))
        {
            int count = ledger.CountOf(state);
            text += count == 0 ? "" : $", {Readable.Count(count)} {Word(state)}";
        }

        return ledger.Done == ledger.Count ? $"[green]{text}[/]" : $"[yellow]{text}[/]";
    }

    private static string Word(TaskState state) => state switch
    {
        TaskState.Announced => "not placed",
        TaskState.Awarded => "placed but not begun",
        TaskState.Started => "under way",
        _ => state.ToString().ToLowerInvariant(),
    };

    private static string Failures(MetricSet metrics)
    {
        long total = Whole(metrics, "failures.total");
        if (total == 0)
        {
            return "none";
        }

        long detected = Whole(metrics, "failures.detected");
        long recovered = Whole(metrics, "failures.recovered");
        string text = $"{Readable.Count(total)}, {Readable.Count(detected)} detected"
            + After(metrics.Find("failures.detection.seconds.mean"))
            + $", {Readable.Count(recovered)} recovered" + After(metrics.Find("failures.recovery.seconds.mean"));
        return detected >= total && recovered >= total ? text : $"[yellow]{text}[/]";
    }

    private static string After(double? seconds) => seconds is double s ? $" (mean {Readable.Time(s)})" : "";

    private static long Whole(MetricSet metrics, string name) => (long)(metrics.Find(name) ?? 0);

    private static double EventsPerWindow(RunResult result) =>
        result.Windows == 0 ? 0 : (double)result.Events / result.Windows;

    private static void WriteViolations(IAnsiConsole console, RunResult result)
    {
        if (result.Violations.Count == 0)
        {
            return;
        }

        console.WriteLine();
        console.MarkupLine("[bold red]Laws were broken[/]");
        WriteFirst(console, result.Violations, v => v.ToText(result.AgentNames), "red");
    }

    private static void WriteFirst<T>(
        IAnsiConsole console, IReadOnlyCollection<T> items, Func<T, string> text, string colour = "default")
    {
        foreach (T item in items.Take(MostListed))
        {
            console.MarkupLine($"  [{colour}]{Markup.Escape(text(item))}[/]");
        }

        if (items.Count > MostListed)
        {
            console.MarkupLine($"  [grey]and {Readable.Count(items.Count - MostListed)} more[/]");
        }
    }

    /// <summary>Metrics with a single value: one or two lines per group.</summary>
    private static void WriteFigures(IAnsiConsole console, IReadOnlyList<MetricRow> rows)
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
    private static void WritePairs(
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
                (head, line, used) = (new string(' ', indent), "", indent);
            }

            line += $"{(line.Length == 0 ? "" : ", ")}[grey]{Markup.Escape(label)}[/]{Markup.Escape(value)}";
            used += width;
        }

        console.MarkupLine(head + line);
    }

    /// <summary>Distributions: mean, median, 95th percentile and maximum.</summary>
    private static void WriteDistributions(IAnsiConsole console, IReadOnlyList<MetricRow> rows) =>
        WriteTable(console, FigureNames, [.. rows.Select(row => new TableLine(
            row.Format.Group, row.Format.Label == row.Format.Group ? "" : row.Format.Label,
            [.. row.Figures.Select(row.Format.Write)]))]);

    /// <summary>Metrics of single agents.</summary>
    private static void WriteAgents(IAnsiConsole console, ILookup<string, AgentMetric> byAgent)
    {
        string[] labels = [.. byAgent.SelectMany(a => a.Select(m => m.Format.Label)).Distinct()];
        WriteTable(console, labels, [.. byAgent.Take(MostAgents).Select(agent => new TableLine(
            agent.Key, "", [.. labels.Select(label => Cell(agent, label))]))]);
        if (byAgent.Count > MostAgents)
        {
            console.MarkupLine($"  [grey]and {Readable.Count(byAgent.Count - MostAgents)} more[/]");
        }

        static string Cell(IEnumerable<AgentMetric> agent, string label) =>
            agent.FirstOrDefault(m => m.Format.Label == label) is { } metric ? metric.Format.Write(metric.Value) : "";
    }

    /// <summary>One line each, or one paragraph each on a narrow screen.</summary>
    private static void WriteTable(
        IAnsiConsole console, IReadOnlyList<string> headers, IReadOnlyList<TableLine> lines)
    {
        const int Padding = 2;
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

        var table = new Table().Border(TableBorder.None);
        table.AddColumn(new TableColumn("").Width(nameWidth));
        foreach ((string header, int width) in headers.Zip(widths))
        {
            table.AddColumn(new TableColumn($"[grey]{Markup.Escape(header)}[/]").RightAligned().Width(width).NoWrap());
        }

        foreach (TableLine line in lines)
        {
            table.AddRow([
                $"  {Markup.Escape(line.Name)} [grey]{Markup.Escape(line.Label)}[/]",
                .. line.Cells.Select(Markup.Escape)]);
        }

        console.Write(table);
    }

    private static void WriteHint(IAnsiConsole console, RunResult result)
    {
        string[] advice = [.. result.Readers.OfType<IAdviceSource>().SelectMany(r => r.Advice)];
        foreach (string paragraph in advice)
        {
            console.MarkupLine(Markup.Escape(paragraph));
        }

        double each = EventsPerWindow(result);

        // Where the result is limited already, a longer latency would limit it more.
        if (advice.Length == 0 && each < NearlyEmpty && result.Windows > ManyWindows)
        {
            console.MarkupLine(
                $"[yellow]Windows are nearly empty[/]: {Readable.Digits(each)} events each. The smallest link latency, "
                + $"{Readable.Time(result.Simulation.Network.Lookahead.Seconds)}, is how far all agents may go at "
                + "once; a longer one would run faster, and more workers will not.");
        }

        if (result.Metrics.Find("cbba.rising.gains") is double rising and > 0)
        {
            console.MarkupLine(
                $"[yellow]Gains rose {Readable.Of((long)rising, "time")}[/]: tasks were worth more behind others than "
                + "alone. Agents agree all the same, but the promise of half of the optimum does not hold.");
        }
    }

    /// <summary>A line of a table: a name with a label in grey, and a cell for each column.</summary>
    private sealed record TableLine(string Name, string Label, IReadOnlyList<string> Cells);
}
