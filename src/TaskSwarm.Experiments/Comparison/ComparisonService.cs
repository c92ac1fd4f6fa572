using System.Globalization;
using Serilog;
using TaskSwarm.Experiments.Sweeps;
using TaskSwarm.Hosting.Runs;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Metrics;
using TaskSwarm.Scenarios.Format;
using TaskSwarm.Store;

namespace TaskSwarm.Experiments.Comparison;

/// <summary>
/// Executes the runs of a comparison, several at a time. Each is sequential, with its own thread and its own scenario
/// instance, so that its result does not depend on the others. Runs with the same seed are paired (common random
/// numbers): arrivals, faults and every agent's random streams depend only on the seed, not on the strategy.
/// </summary>
/// <param name="loader">Loads the scenario for each run.</param>
/// <param name="log">Receives an entry at the start and the end of each run.</param>
internal sealed class ComparisonService(ScenarioLoader loader, ILogger log)
{
    /// <summary>Stack size of threads that make runs.</summary>
    public const int StackBytes = 16 * 1024 * 1024;

    /// <summary>Makes the runs elsewhere; null to make them in this process.</summary>
    public RemoteMaker? Elsewhere { get; init; }

    /// <summary>Executes all runs.</summary>
    /// <param name="plan">What is compared.</param>
    /// <param name="workers">Number of concurrent runs, at least 1.</param>
    /// <param name="progress">Receives the progress.</param>
    /// <param name="results">Receives each run as it ends; the runs that it holds already are not made again; null for
    /// none.</param>
    /// <param name="cancellation">Stops the current runs between two windows, and starts no others.</param>
    public ComparisonResult Run(
        ComparisonPlan plan, int workers, ComparisonProgress progress, ResultsFile? results,
        CancellationToken cancellation)
    {
        ComparedRun[][] runs = [.. plan.Columns.Select((_, c) => plan.Seeds.Select((_, s) => new ComparedRun(c, s))
            .ToArray())];
        foreach (ComparedRun run in results?.Runs ?? [])
        {
            runs[run.Column][run.Seed] = run;
        }

        // Seed by seed, so that an interrupted comparison still has complete pairs.
        ComparedRun[] open =
        [
            .. Enumerable.Range(0, plan.Seeds.Count).SelectMany(s => runs.Select(column => column[s]))
                .Where(run => run.Digest is null),
        ];
        ComparedRun MakeHere(int column, int seed)
        {
            progress.Begin();
            return Make(plan, column, seed, cancellation);
        }

        void MakeOne(int i)
        {
            ComparedRun run = Elsewhere is null
                ? MakeHere(open[i].Column, open[i].Seed)
                : Elsewhere(plan, open[i], progress.Begin, cancellation);
            runs[run.Column][run.Seed] = run;
            results?.Add(run);
            progress.End(run.IsComplete);
        }

        RunThreads.ForEach(open.Length, workers, MakeOne, cancellation);
        return ComparisonResult.Of(plan, runs);
    }

    /// <summary>Executes one run. Any failure is part of the result.</summary>
    public ComparedRun Make(ComparisonPlan plan, int column, int seed, CancellationToken cancellation)
    {
        var run = new ComparedRun(column, seed);
        try
        {
            ScenarioOverrides overrides = plan.Columns[column].Overrides with
            {
                Seed = plan.Seeds[seed].ToString(CultureInfo.InvariantCulture),
            };
            ScenarioResult loaded = loader.LoadText(plan.File, plan.Text, overrides, plan.Companions);
            return loaded.Simulation is Simulation simulation
                ? Make(plan, run, simulation, cancellation)
                : run with { Outcome = "failed", Reason = loaded.Problems[0].ToString() };
        }
        catch (Exception e)
        {
            // A bug in one run must not discard the results of the others.
            return run with { Outcome = "failed", Reason = $"{e.GetType().Name}: {e.Message.ReplaceLineEndings(" ")}" };
        }
    }

    private ComparedRun Make(
        ComparisonPlan plan, ComparedRun run, Simulation simulation, CancellationToken cancellation)
    {
        AwardLog? awards = run.Seed == 0 && plan.HasDivergences ? new AwardLog() : null;
        Func<IReadOnlyList<IRunReader>> own = simulation.CreateReaders;
        RunResult result = new RunService(log).Run(
            awards is null ? simulation : simulation with { CreateReaders = () => [.. own(), awards] },
            new HostSettings(HostKind.Sequential, 1, 1), _ => { }, cancellation);
        return run.Ended(result, awards is null ? null : () => awards.Awards(result));
    }
}

/// <summary>Makes a run in another process.</summary>
/// <param name="plan">The comparison.</param>
/// <param name="run">The run, without a result.</param>
/// <param name="begun">Called when the run begins; until then it waits for a free process.</param>
/// <param name="cancellation">Stops waiting; the run then has no result.</param>
internal delegate ComparedRun RemoteMaker(
    ComparisonPlan plan, ComparedRun run, Action begun, CancellationToken cancellation);

/// <summary>A validated comparison: every column can run.</summary>
/// <param name="File">The scenario file.</param>
/// <param name="Scenario">The scenario's name.</param>
/// <param name="Kind">Its kind.</param>
/// <param name="ColumnWord">What a column is: <c>strategy</c>, <c>setting</c> or <c>run</c>.</param>
/// <param name="Columns">What is compared.</param>
/// <param name="Seeds">The seeds, at least one.</param>
/// <param name="Metrics">The metrics; empty for the default selection.</param>
internal sealed record ComparisonPlan(
    string File, string Scenario, string Kind, string ColumnWord, IReadOnlyList<ComparisonColumn> Columns,
    IReadOnlyList<ulong> Seeds, IReadOnlyList<string> Metrics)
{
    /// <summary>The scenario's text: a pipe can be read only once, and a file may change meanwhile.</summary>
    public string Text { get; init; } = "";

    /// <summary>The texts of referenced files; see <see cref="ScenarioResult.Companions"/>.</summary>
    public IReadOnlyDictionary<string, string> Companions { get; init; } = new Dictionary<string, string>();

    /// <summary>The hash of the resolved scenario of the first column and seed; see <see cref="ScenarioResult.Hash"/>.
    /// </summary>
    public string Hash { get; init; } = "";

    /// <summary>The directions of the kind's metrics.</summary>
    public IReadOnlyList<MetricGoal> Goals { get; init; } = [];

    /// <summary>The design of a sweep, whose points are the columns; null for other comparisons.</summary>
    public SweepDesign? Design { get; init; }

    /// <summary>Whether the first different awards are reported.</summary>
    public bool HasDivergences { get; init; } = true;

    public int Runs => Columns.Count * Seeds.Count;
}

/// <summary>One alternative of a comparison: a strategy, or a set of scenario values.</summary>
/// <param name="Name">Its name in reports.</param>
/// <param name="Overrides">Its scenario overrides, without the seed.</param>
internal sealed record ComparisonColumn(string Name, ScenarioOverrides Overrides);

/// <summary>The progress of a comparison. Thread-safe.</summary>
/// <param name="total">Total number of runs.</param>
/// <param name="kept">Number of runs that had ended before; their results are known.</param>
internal sealed class ComparisonProgress(int total, int kept = 0)
{
    private int _begun;
    private int _made;
    private int _failed;

    public int Total => total;

    public int Ended => kept + Made;

    /// <summary>Number of runs that have ended since the start of this process.</summary>
    public int Made => Volatile.Read(ref _made);

    public int UnderWay => Math.Max(0, Volatile.Read(ref _begun) - Made);

    /// <summary>Number of runs that did not complete.</summary>
    public int Failed => Volatile.Read(ref _failed);

    internal void Begin() => Interlocked.Increment(ref _begun);

    internal void End(bool isComplete)
    {
        if (!isComplete)
        {
            Interlocked.Increment(ref _failed);
        }

        Interlocked.Increment(ref _made);
    }
}

/// <summary>A comparison of persisted runs: each run is a column with its stored metrics.</summary>
internal static class StoredComparison
{
    /// <summary>Compares runs.</summary>
    /// <param name="archive">The archive of the runs.</param>
    /// <param name="runs">The runs, at least one.</param>
    /// <param name="metrics">The metrics; empty for the default selection.</param>
    /// <exception cref="RunArchiveException">A run has not ended, or cannot be read.</exception>
    public static ComparisonResult Of(
        RunArchive archive, IReadOnlyList<PersistedRun> runs, IReadOnlyList<string> metrics)
    {
        string Joined(Func<PersistedRun, string> part) => string.Join(", ", runs.Select(part).Distinct());
        return ComparisonResult.Of(
            new ComparisonPlan(
                "", Joined(r => r.Record.Scenario), Joined(r => r.Record.Kind), "run",
                [
                    .. runs.Select(r => new ComparisonColumn(
                        $"{r.Record.Id} ({r.Record.Strategy})", ScenarioOverrides.None)),
                ],
                [runs[0].Record.Seed], metrics),
            [.. runs.Select((run, column) => (ComparedRun[])[Read(archive, run, column)])]);
    }

    private static ComparedRun Read(RunArchive archive, PersistedRun run, int column)
    {
        if (!run.HasEnded || run.Ending is not StoredEnding { Result: RunResult result })
        {
            throw new RunArchiveException(
                $"Run {run.Record.Id} was interrupted; resume it before comparing.");
        }

        return new ComparedRun(column, 0).Ended(result, run.Record.Keep != RunKeep.Events ? null : () =>
        {
            var log = new AwardLog();
            foreach (EventRecord record in archive.WindowsAsync(run, SimTime.Zero, SimTime.Never)
                .ToBlockingEnumerable().SelectMany(window => window.Events))
            {
                log.OnEvent(record);
            }

            return log.Awards(result);
        });
    }
}
