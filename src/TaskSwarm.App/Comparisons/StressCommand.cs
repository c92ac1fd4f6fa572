using TaskSwarm.App.Scenarios;
using TaskSwarm.Experiments.Stress;

namespace TaskSwarm.App.Comparisons;

/// <summary><c>stress</c>: finds the troubles that cost a scenario most.</summary>
internal sealed class StressCommand(Terminal terminal, ScenarioCatalog catalog)
{
    private const int UsualRuns = 60;
    private const int MaxRuns = 10_000;

    private readonly Argument<string> _file = Options.FileArgument("Scenario file");

    private readonly Option<int?> _runs = Options.WholeNumber(
        "--runs", MaxRuns, $"Maximum number of runs with a fault (default: {UsualRuns})");

    private readonly Option<string?> _seed = Options.Seed();
    private readonly Option<string?> _strategy = Options.Strategy();

    private readonly Option<string[]> _set = Options.Set(
        "Override a scenario value in all runs, such as supervision.succession=none (repeatable)");

    private readonly Option<int?> _workers = Options.ParallelRuns();

    private readonly Option<string?> _plot = Options.Text(
        "--plot", "FILE", "Plot the tasks done over the loss of messages, to a .png, .svg or .csv file");

    private readonly Option<string?> _format = Options.Format("a report");

    private readonly Option<bool> _strict = Options.Flag(
        "--strict", "Exit with 1 if a fault leaves more tasks undone or makes the run fail");

    public Command Build() => new DocumentedCommand(
        "stress", "Find the crashes and network troubles that cost a scenario most",
        "stress city-couriers", "stress scenario.yaml --runs 200 --plot loss.png",
        "stress scenario.yaml --set supervision.succession=none --strict")
    {
        _file, _runs, _seed, _strategy, _set, _workers, _plot, _format, _strict,
    }.Does(Stress);

    private int Stress(ParseResult parsed)
    {
        (string file, string? plot) = (parsed.GetRequiredValue(_file), parsed.GetValue(_plot));
        OutputFile.RequirePlot(plot);
        var overrides = new ScenarioOverrides
        {
            Set = parsed.GetValue(_set) ?? [],
            Seed = parsed.GetValue(_seed),
            Strategy = parsed.GetValue(_strategy),
        };
        Func<IReadOnlyList<string>, Simulation> load = Loader(file, overrides);
        using var signals = TerminationSignals.Announced(terminal, "Stopping the active runs");
        if (Search(parsed, load, signals.Token) is not var (calm, result))
        {
            return ExitCode.Interrupted;
        }

        // A shipped scenario keeps the name by which it was given.
        string typed = parsed.GetResult(_file)!.Tokens[0].Value;
        var report = new StressReport(calm, result, trouble => ShellCommand.Run(
            typed, overrides with { Set = [.. overrides.Set, .. trouble.Settings] }, calm.Simulation.Seed));
        terminal.Out.WriteLine(
            parsed.GetValue(_format) == "json" ? report.Json() : string.Join(Environment.NewLine, report.Lines()));
        int written = plot is null ? ExitCode.Done : OutputFile.SavePlot(terminal, plot, report.Plot());
        return signals.Token.IsCancellationRequested ? ExitCode.Interrupted
            : parsed.GetValue(_strict) && result.Worst.Any(trial => trial.Harm is { Fails: true } or { Undone: > 0 })
                ? ExitCode.Failed
                : written;
    }

    /// <returns>Null if the calm run was interrupted.</returns>
    private (RunResult Calm, StressResult Result)? Search(
        ParseResult parsed, Func<IReadOnlyList<string>, Simulation> load, CancellationToken cancellation)
    {
        int runs = parsed.GetValue(_runs) ?? UsualRuns;
        var progress = new ComparisonProgress(runs + 1);
        using var display = new ProgressDisplay(
            terminal, (elapsed, width) => StatusLine.Of("stress", progress, elapsed, width));
        RunResult Run(RunCore run)
        {
            progress.Begin();
            RunResult result = SequentialHost.Run(run, cancellation);
            progress.End(result.Outcome != RunOutcome.Failed);
            return result;
        }

        RunResult calm = Run(new RunCore(load([]), regions: 1));
        var past = new CalmPast(calm.Simulation);
        if (calm.Outcome == RunOutcome.Interrupted)
        {
            return null;
        }

        return calm.Failure is null && calm.Ledger.Done > 0
            ? (calm, new StressSearch(
                trouble => Run(past.Fork(load(trouble.Settings), trouble.SameUntil)), runs,
                parsed.GetValue(_workers) ?? Environment.ProcessorCount, cancellation).From(calm))
            : throw new UsageException(
                $"{parsed.GetRequiredValue(_file)}: " + (calm.Failure is { } failure
                    ? $"fails without any trouble: {failure.Message}"
                    : $"does no task, so there is no work to lose; '{CommandLine.Program} sweep' compares any metric"));
    }

    /// <summary>Reads the scenario once, and makes its simulation for further settings.</summary>
    private Func<IReadOnlyList<string>, Simulation> Loader(string file, ScenarioOverrides overrides)
    {
        var notes = new List<string>();
        string text = catalog.Loader.TextOf(file, notes, out IReadOnlyList<Problem> unreadable)
            ?? throw new UsageException(unreadable);
        ScenarioResult first = MissingData.Load(terminal, () => catalog.Loader.LoadText(file, text, overrides));
        terminal.Error.WriteLines([.. notes, .. first.Notes]);
        if (first.Simulation is null)
        {
            throw new UsageException(ScenarioCommands.Problems(first));
        }

        return settings => catalog.Loader.LoadText(
            file, first.WithTables ?? text, overrides with { Set = [.. overrides.Set, .. settings] }, first.Companions)
            is var loaded && loaded.Simulation is Simulation simulation
                ? simulation
                : throw new UsageException(loaded.Problems);
    }
}
