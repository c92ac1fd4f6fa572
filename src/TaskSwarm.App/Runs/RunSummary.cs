using TaskSwarm.App.Output;
using TaskSwarm.Hosting;
using TaskSwarm.Hosting.Runs;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Reports;
using TaskSwarm.Store;

namespace TaskSwarm.App.Runs;

/// <summary>Tells how a run went: the verdict, the main figures, and which run it was.</summary>
internal static class RunSummary
{
    public const int MaxListed = 10;
    public const int MaxAssumptions = 3;

    private const int MaxNamed = 5;
    private const int Indent = ScreenText.Gap;

    /// <summary>Scripts find the digest and the run's id in this column.</summary>
    private const int NameWidth = 8;

    /// <summary>With fewer events per window, opening and closing a window costs more than its events.</summary>
    private const double NearlyEmpty = 4;

    private const int ManyWindows = 5000;

    /// <summary>Nobody needs advice on the speed of a run that takes less real time.</summary>
    private const double SlowSeconds = 30;

    /// <param name="terminal">Gets the summary.</param>
    /// <param name="report">The run.</param>
    /// <param name="all">Adds the settings, the cost of the simulation, and all metrics and assumptions.</param>
    /// <param name="store">The store, if the user has named one.</param>
    /// <param name="warned">How many of the first assumptions have been printed as warnings.</param>
    public static void Write(
        Terminal terminal, RunReport report, bool all = false, string? store = null, int warned = 0)
    {
        RunResult result = report.Result;
        var screen = new ScreenText(terminal);
        string[] listing = ["runs", "show", report.Run, "--all", .. ShellCommand.StoreWithoutPassword(store)];
        string others = report.IsStored ? ShellCommand.AsStarted(terminal, ShellCommand.Of(listing)) : "--all";
        WriteAssumptions(screen, result.Simulation.Assumptions, all ? int.MaxValue : MaxAssumptions, warned, others);
        WriteVerdict(screen, report);
        WriteViolations(screen, result);
        screen.Paragraph();
        screen.Facts(SummaryFacts.Results(result), NameWidth);
        screen.Paragraph();
        if (result.Simulation.Vocabulary.GroupFigures is { } figures)
        {
            new GroupTable(figures, result.Metrics).Write(screen);
        }

        AccountTable.Write(screen, result.Metrics);
        WriteAdvice(screen, report, all);
        screen.Paragraph();
        screen.Facts(SummaryFacts.Identity(report, all), NameWidth);
        if (all)
        {
            MetricTables.Write(screen, result);
        }

        terminal.Out.Write(screen.ToString());
    }

    /// <summary>They come before the verdict, which holds only if they do.</summary>
    private static void WriteAssumptions(
        ScreenText screen, IReadOnlyList<InputTableAssumption> assumptions, int most, int warned, string others)
    {
        if (assumptions is [])
        {
            return;
        }

        screen.Line(
            $"{Readable.Of(assumptions.Count, "assumption")} could change this result "
            + "(--mapping FILE confirms how tables are read)", Ink.Warning);
        if (warned > 0)
        {
            screen.Line("see the warnings", Ink.Warning, Indent);
        }

        foreach (InputTableAssumption assumption in assumptions.Take(most).Skip(warned))
        {
            screen.Line($"{assumption.File}: {assumption.Statement()}", Ink.Warning, Indent);
            foreach (string alternative in assumption.Alternatives)
            {
                screen.Line(alternative, Ink.Plain, 2 * Indent);
            }
        }

        screen.Rest(assumptions.Count - most, $"more; list them with {others}");
        screen.Paragraph();
    }

    /// <summary>How the run ended. What is undone or late is in the first line: few readers look further.</summary>
    private static void WriteVerdict(ScreenText screen, RunReport report)
    {
        Simulation simulation = report.Result.Simulation;
        Shortfall shortfall = report.Shortfall;
        bool isCompleted = report.State == RunState.Completed;
        string task = SummaryFacts.TaskWord(report.Result);
        TaskLedger ledger = report.Result.Ledger;
        string reason = simulation.Vocabulary.Describe(report.Result.Ending, ledger.IsAllDone);
        string late = SummaryFacts.Late(report.Result);
        var clock = SimTimeFormatter.Of(simulation);
        string lack = shortfall.IsNone ? "" : shortfall.TextWith(task);
        bool hasFailed = Shortfall.IsFailure(report.Result);
        bool isShort = hasFailed || (isCompleted && lack.Length > 0);
        string verdict = VerdictOf(report.State, hasFailed, lack, reason, late);
        screen.Line(simulation.Name + verdict, report.ExitCode switch
        {
            ExitCode.Done => isShort || late.Length > 0 ? Ink.Warning : Ink.Good,
            ExitCode.Interrupted => Ink.Warning,
            _ => Ink.Bad,
        });
        WriteWarnings(screen, shortfall.Findings, shortfall.FindingCount, "other findings");
        foreach (UndoneTasks undone in shortfall.Undone.Take(MaxListed))
        {
            screen.Line(LineOf(undone, task, clock), Ink.Plain, Indent);
        }

        screen.Rest(shortfall.Undone.Count - MaxListed, "other reasons");
        WriteLate(screen, report);
        string[] delays = report.Delays;
        WriteWarnings(screen, delays, delays.Length, "other delays");
        if (isShort || (late.Length > 0 && isCompleted))
        {
            bool isCutOff = shortfall.Undone.Any(undone => undone.Why.IsOutOfTime);
            string remedy = isCutOff ? " (run --duration TIME allows more)" : "";
            screen.Line($"The run ended: {reason}{remedy}", Ink.Faint, Indent);
        }
    }

    /// <summary>What follows the scenario's name. <paramref name="lack"/> is empty if nothing is undone.</summary>
    private static string VerdictOf(RunState state, bool hasFailed, string lack, string reason, string late)
    {
        bool isCompleted = state == RunState.Completed;
        string andLate = late.Length > 0 ? "; " + late : "";
        if (hasFailed)
        {
            return $" failed: {lack}{andLate}";
        }

        if (isCompleted && lack.Length > 0)
        {
            return $": {lack}{andLate}";
        }

        if (isCompleted && late.Length > 0)
        {
            return $" completed, with {late}";
        }

        string outcome = state.Word();
        return reason == outcome ? $" {outcome}{andLate}" : $" {outcome}: {reason}{andLate}";
    }

    /// <summary>Says why the first tasks are late, and names the others if all of them are known.</summary>
    private static void WriteLate(ScreenText screen, RunReport report)
    {
        TaskRecord[] late = [.. LateTasks.Known(report.Result)];
        foreach (string line in late.Select(task => report.WhyLate.GetValueOrDefault(task.Id)).OfType<string>())
        {
            screen.Line(line, Ink.Plain, Indent);
        }

        string[] names = [.. late.Where(task => !report.WhyLate.ContainsKey(task.Id)).Select(task => task.Name)];
        if (names.Length > 0 && late.Length == LateTasks.CountOf(report.Result))
        {
            screen.Line((names.Length < late.Length ? "Also late: " : "Late: ") + Some(names), Ink.Plain, Indent);
        }
    }

    private static string Some(string[] names) => string.Join(", ", names.Take(MaxNamed))
        + (names.Length > MaxNamed ? $" and {Readable.Count(names.Length - MaxNamed)} more" : "");

    private static void WriteWarnings(ScreenText screen, IReadOnlyList<string> lines, int count, string rest)
    {
        foreach (string line in lines.Take(MaxListed))
        {
            screen.Line(line, Ink.Warning, Indent);
        }

        screen.Rest(count - MaxListed, rest);
    }

    private static string LineOf(UndoneTasks undone, string task, SimTimeFormatter clock)
    {
        string reason = clock.TextOf(undone.Why.Words);
        string names = Some([.. undone.Tasks.Select(t => t.Name)]);
        return undone.Tasks.Count == 1
            ? $"{names}: {reason}"
            : $"{Readable.Of(undone.Tasks.Count, task)}: {reason} ({names})";
    }

    private static void WriteViolations(ScreenText screen, RunResult result)
    {
        if (result.Violations.Count == 0)
        {
            return;
        }

        screen.Paragraph();
        screen.Line($"{Readable.Of(result.Violations.Count, "violation")} found", Ink.Bad);
        foreach (string violation in result.Violations.Take(MaxListed).Select(v => v.ToText(result.AgentNames)))
        {
            screen.Line(violation, Ink.Bad, Indent);
        }

        screen.Rest(result.Violations.Count - MaxListed);
    }

    /// <summary>What limited the result, or the speed of a slow run.</summary>
    private static void WriteAdvice(ScreenText screen, RunReport report, bool all)
    {
        RunResult result = report.Result;
        string[] advice = RunWarnings.Advice(result, all);
        foreach (string paragraph in advice)
        {
            screen.Line(paragraph);
        }

        // Where the result is limited already, a longer latency would limit it more.
        double each = SummaryFacts.EventsPerWindow(result);
        if (report.WallSeconds >= SlowSeconds && advice is [] && each < NearlyEmpty && result.Windows > ManyWindows)
        {
            screen.Line($"Windows are nearly empty: {Readable.Digits(each)} events each. A window spans "
                + $"{SummaryFacts.Lookahead(result)} of simulated time, the scenario's smallest link latency. A longer "
                + "latency would take less real time to simulate, but changes the results; more workers will not "
                + "help.");
        }

        if (all)
        {
            foreach (string detail in SummaryFacts.RulesOf(result).Details(result.Metrics))
            {
                screen.Line(detail);
            }
        }
    }
}
