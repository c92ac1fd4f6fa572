using System.Collections.Concurrent;
using Serilog.Core;
using TaskSwarm.Experiments.Robustness;
using TaskSwarm.Experiments.Storms;
using TaskSwarm.Experiments.Stress;
using TaskSwarm.Hosting;
using TaskSwarm.Hosting.Runs;
using TaskSwarm.Kernel.Answers;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Metrics;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Scenarios.Format;
using TaskSwarm.Store;

namespace TaskSwarm.Experiments.Comparison;

/// <summary>
/// Executes the runs of a comparison, several at a time. Each is sequential, with its own thread and its own scenario
/// instance, so that its result does not depend on the others. Runs with the same seed are paired (common random
/// numbers): arrivals, faults and every agent's random streams depend only on the seed, not on the strategy.
/// </summary>
internal sealed class ComparisonService(ScenarioLoader loader, IReadOnlyList<TrialScenario> scenarios)
{
    private const int StackBytes = 16 * 1024 * 1024;

    /// <summary>The first trial of a search for troubles, of which the others are forks.</summary>
    private CalmPast? _calm;

    private StormSearch? _storms;

    /// <summary>The gateway that all runs share; null if they may ask nobody.</summary>
    public Func<Simulation, AnswerGateway>? GatewayFor { get; init; }

    /// <summary>The real time after which a trial fails; null for no limit.</summary>
    public TimeSpan? TrialLimit { get; init; }

    /// <summary>Why a trial has failed that took too long.</summary>
    public static string Overdue(TimeSpan limit) => $"exceeded the time limit of {Readable.Time(limit.TotalSeconds)}";

    /// <summary>Starts a thread that can make runs.</summary>
    public static Thread Start(ThreadStart work)
    {
        var thread = new Thread(work, StackBytes) { IsBackground = true, Name = "taskswarm-trial" };
        thread.Start();
        return thread;
    }

    /// <summary>Makes the trials that have no result yet. Cancellation stops them between two windows.</summary>
    public void Run(ComparisonPlan plan, int workers, ComparisonProgress progress, CancellationToken cancellation)
    {
        while (!cancellation.IsCancellationRequested && plan.Next(progress.Results) is [_, ..] next)
        {
            var open = new ConcurrentQueue<PlannedTrial>(next);
            void Work()
            {
                while (!cancellation.IsCancellationRequested && open.TryDequeue(out PlannedTrial? trial))
                {
                    progress.Begin();
                    progress.End(trial.Number, MakeInTime(trial, cancellation));
                }
            }

            Thread[] threads = [.. next.Take(workers).Select(_ => Start(Work))];
            foreach (Thread thread in threads)
            {
                thread.Join();
            }
        }
    }

    /// <summary>Executes one run. Any failure is part of the result.</summary>
    public ResultsLine Make(PlannedTrial trial, CancellationToken cancellation)
    {
        try
        {
            TrialScenario scenario = scenarios[trial.Scenario];
            if (trial.Storms is StormRange storms)
            {
                return MakeStorms(trial, storms, cancellation);
            }

            ScenarioResult loaded = scenario.Load(loader, trial.Overrides);
            if (loaded.Simulation is not Simulation own)
            {
                return trial.Failure(loaded.Problems[0].ToString());
            }

            if (trial.Days is var (first, count))
            {
                DayOutcome[] days = [.. Enumerable.Range(first, count)
                    .TakeWhile(_ => !cancellation.IsCancellationRequested).Select(new DayDriver(own).Drive)];
                RunState outcome = days.Length < count ? RunState.Interrupted : RunState.Completed;
                return new ResultsLine(trial.Name, trial.Seed, outcome, "", null, [], null) { Days = days };
            }

            AwardLog? awards = trial.HasAwards ? new AwardLog() : null;
            Simulation all = awards is null ? own : own with { CreateReaders = () => [.. own.CreateReaders(), awards] };
            if (_calm is null && trial.HasFacts)
            {
                _calm = new CalmPast(trial.Calm is null ? own : scenario.Load(loader, trial.Calm).Simulation!);
            }

            RunCore core = _calm?.Fork(all, trial.SameUntil) ?? new RunCore(all, regions: 1);
            core.Gateway = GatewayFor?.Invoke(all) ?? core.Gateway;
            RunResult result = new RunService(Logger.None).Carry(
                core, new HostSettings(HostKind.Sequential, 1, 1), _ => { }, cancellation);
            ComparedRun run = new ComparedRun(0, 0).Ended(result, awards is null ? null : () => awards.Awards(result));
            var metrics = run.Metrics.Where(metric => Keeps(trial, own, metric.Key)).ToDictionary();
            return new ResultsLine(
                trial.Name, trial.Seed, run.Outcome!.Value, run.Reason, run.Digest,
                new(metrics, StringComparer.Ordinal), run.Awards?.Select(ResultsAward.Of).ToArray())
            {
                HasMissedPurpose = run.HasMissedPurpose,
                Findings = run.Findings,
                Warnings = run.Warnings is [] ? null : run.Warnings,
                Facts = trial.HasFacts ? StressFacts.Of(result) : null,
            };
        }
        catch (Exception e)
        {
            // A bug in one run must not discard the results of the others.
            return trial.Failure($"{e.GetType().Name}: {e.Message.ReplaceLineEndings(" ")}");
        }
    }

    /// <summary>Executes one run, and fails it at the <see cref="TrialLimit"/>.</summary>
    public ResultsLine MakeInTime(PlannedTrial trial, CancellationToken cancellation)
    {
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        stop.CancelAfter(TrialLimit ?? Timeout.InfiniteTimeSpan);
        ResultsLine result = Make(trial, stop.Token);
        bool isOverdue = result.Outcome == RunState.Interrupted && !cancellation.IsCancellationRequested;
        return isOverdue && TrialLimit is TimeSpan limit ? trial.Failure(Overdue(limit)) : result;
    }

    private static bool Keeps(PlannedTrial trial, Simulation simulation, string key) =>
        trial.Metrics is not { } kept || kept.Contains(key) || kept.Contains(UndeclaredMetric.Of(key).Label)
        || kept.Contains(MetricLabel.Of(simulation.Vocabulary, key).Title);

    private ResultsLine MakeStorms(PlannedTrial trial, StormRange storms, CancellationToken cancellation)
    {
        var line = new ResultsLine(trial.Name, trial.Seed, RunState.Completed, "", null, [], null);
        try
        {
            StormSearch search = _storms ??= new StormSearch(
                overrides => scenarios[trial.Scenario].Load(loader, overrides), trial.Overrides, cancellation,
                GatewayFor);
            if (storms.CostlyIn is string metric)
            {
                IReadOnlyList<Trouble> faults = search.Draw(storms.First, cancellation);
                return line with { Costliest = search.ShrinkCostly(storms.First, faults, metric, cancellation) };
            }

            if (storms.IsShrunk)
            {
                return line with { Storms = [new StormGroup(1, search.Shrink(storms.First, cancellation))] };
            }

            (StormGroup[] groups, StormPrice price) = search.Run(storms.First, storms.Count, cancellation);
            return line with { Storms = groups, Price = price };
        }
        catch (OperationCanceledException)
        {
            return line with { Outcome = RunState.Interrupted };
        }
    }
}

/// <summary>The progress of a comparison. Thread-safe. The file has earlier runs, and receives the others.</summary>
internal sealed class ComparisonProgress(int total, ResultsFile? file = null)
{
    private int _begun;

    /// <summary>The results by the numbers of their trials.</summary>
    public ConcurrentDictionary<int, ResultsLine> Results { get; } = new(file?.Runs ?? []);

    public int Total => total;

    public int Ended => Results.Count;

    /// <summary>Number of runs that had ended before this process watched.</summary>
    public int Earlier { get; set; } = file?.Runs.Count ?? 0;

    public int Made => Ended - Earlier;

    public int UnderWay { get => Math.Max(0, Volatile.Read(ref _begun) - Made); set => _begun = Made + value; }

    public int Failed => Results.Count(static result => !result.Value.IsComplete);

    public void Begin() => Interlocked.Increment(ref _begun);

    public void End(int trial, ResultsLine result)
    {
        if (Results.TryAdd(trial, result))
        {
            file?.Add(result);
        }
    }
}

/// <summary>A comparison of persisted runs: each run is a column with its stored metrics.</summary>
internal static class StoredComparison
{
    /// <summary>Compares at least one run; empty metrics mean the default selection.</summary>
    /// <exception cref="RunArchiveException">A run has not ended, or cannot be read.</exception>
    public static ComparisonResult Of(
        RunArchive archive, IReadOnlyList<PersistedRun> runs, IReadOnlyList<string> metrics)
    {
        string Joined(Func<PersistedRun, string> part) => string.Join(", ", runs.Select(part).Distinct());
        var result = ComparisonResult.Of(
            new ComparisonPlan(
                "", Joined(r => r.Record.Scenario), Joined(r => r.Record.Kind), "run",
                [
                    .. runs.Select(r => new ComparisonColumn(
                        $"{r.Record.Id} ({r.Record.Strategy})", ScenarioOverrides.None)),
                ],
                [runs[0].Record.Seed], metrics)
            {
                Vocabulary = runs[0].Simulation.Vocabulary,
            },
            [.. runs.Select((run, column) => (ComparedRun[])[Read(archive, run, column)])]);
        return result with { Simulation = runs[0].Simulation, ClockOf = c => SimTimeFormatter.Of(runs[c].Simulation) };
    }

    private static ComparedRun Read(RunArchive archive, PersistedRun run, int column)
    {
        if (!run.HasEnded || run.Ending is not StoredRunResult { Result: RunResult result })
        {
            throw new RunArchiveException(
                $"Run {run.Record.Id} was interrupted; resume it before comparing.");
        }

        var stored = new ComparedRun(column, 0) { Version = run.Record.Version };
        return stored.Ended(result, run.Record.Keep != RunKeep.Events ? null : () =>
        {
            var log = new AwardLog();
            IEnumerable<EventRecord> events = archive.WindowsAsync(run, SimTime.Zero, SimTime.Never)
                .ToBlockingEnumerable().SelectMany(window => window.Events);
            foreach (EventRecord record in new StoredEventReconciler(result.Simulation).Of(events))
            {
                log.OnEvent(record);
            }

            return log.Awards(result);
        });
    }
}
