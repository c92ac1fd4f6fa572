using System.Diagnostics;
using System.Diagnostics.Metrics;
using TaskSwarm.Hosting.Runs;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Store;

namespace TaskSwarm.Hosting.Telemetry;

/// <summary>The sources of metrics and spans.</summary>
internal static class TelemetrySources
{
    /// <summary>The name of the meter and the activity source, for listeners.</summary>
    public const string Name = "TaskSwarm";

    public static readonly ActivitySource Source = new(Name);

    /// <summary>The meter of all processes that execute runs.</summary>
    internal static readonly Meter Meter = new(Name);
}

/// <summary>Records metrics of a run, or of a node's part of one, and its windows and negotiations as spans.</summary>
/// <param name="parent">The parent span; default for none.</param>
/// <param name="negotiations">The run's negotiation spans, including those still open from before the run was
/// redistributed among nodes.</param>
/// <param name="waited">Real time that the run has waited for other nodes so far; null for a single process.</param>
internal sealed class RunTelemetry(
    ActivityContext parent, NegotiationSpans negotiations, Func<TimeSpan>? waited) : IRunObserver
{
    private long _opened = Stopwatch.GetTimestamp();
    private TimeSpan? _waitedBefore = waited?.Invoke();

    /// <summary>Whether any metric or span has a listener.</summary>
    public static bool IsWanted => RunInstruments.AreRead || TelemetrySources.Source.HasListeners();

    public void OnOpen(in Window window) => _opened = Stopwatch.GetTimestamp();

    public void OnCommit(RunCore run, in WindowTally tally)
    {
        TimeSpan took = Stopwatch.GetElapsedTime(_opened);
        TimeSpan? wait = waited?.Invoke() - _waitedBefore;
        _waitedBefore += wait;
        RunInstruments.Record(run, tally, took, wait);
        if (!TelemetrySources.Source.HasListeners())
        {
            return;
        }

        if (WindowSpans.IsRecorded(tally.Window.Number, took))
        {
            WindowSpans.Record(tally, took, wait, parent);
        }

        if (run.CommitsEvents)
        {
            negotiations.Read(run, tally.Events, parent);
        }
    }
}

/// <summary>
/// The metrics of runs. Recorded once per window, whatever its number of messages; almost free without listeners.
/// </summary>
internal static class RunInstruments
{
    // The histogram buckets, in seconds, range from a window with a few events to a window delayed by a lost node.
    private static readonly InstrumentAdvice<double> Seconds = new()
    {
        HistogramBucketBoundaries =
            [1e-5, 3e-5, 1e-4, 3e-4, 1e-3, 3e-3, 1e-2, 3e-2, 0.1, 0.3, 1, 3, 10],
    };

    private static readonly Counter<long> Windows = TelemetrySources.Meter.CreateCounter<long>(
        "taskswarm.windows", "{window}", "Windows committed.");

    private static readonly Counter<long> Events = TelemetrySources.Meter.CreateCounter<long>(
        "taskswarm.events", "{event}", "Events that agents here handled: messages, timers, commands.");

    private static readonly Counter<long> Messages = TelemetrySources.Meter.CreateCounter<long>(
        "taskswarm.messages.delivered", "{message}",
        "Messages of agents here that the virtual network delivered or will deliver.");

    private static readonly Histogram<double> Duration = TelemetrySources.Meter.CreateHistogram(
        "taskswarm.window.duration", "s", "Real time from a window's opening to its commit.", null, Seconds);

    private static readonly Histogram<double> Barrier = TelemetrySources.Meter.CreateHistogram(
        "taskswarm.barrier.wait", "s", "Real time that a window waited for the reports of other nodes.", null, Seconds);

    private static readonly Counter<long> Divisions = TelemetrySources.Meter.CreateCounter<long>(
        "taskswarm.divisions", "{division}", "Times that this node has taken a part of a run.");

    private static readonly Gauge<double> SimulatedTime = TelemetrySources.Meter.CreateGauge<double>(
        "taskswarm.run.simulated_time", "s", "Simulated time up to which the last run is committed.");

    private static readonly Gauge<long> Tasks = TelemetrySources.Meter.CreateGauge<long>(
        "taskswarm.run.tasks", "{task}", "Known tasks of the last run; reported where it is committed.");

    private static readonly Gauge<long> TasksDone = TelemetrySources.Meter.CreateGauge<long>(
        "taskswarm.run.tasks.done", "{task}", "Tasks of the last run that are done; reported where it is committed.");

    private static readonly Gauge<long> Failures = TelemetrySources.Meter.CreateGauge<long>(
        "taskswarm.run.failures", "{failure}", "Crashes of agents in the last run; reported where it is committed.");

    /// <summary>Whether any metric has a listener.</summary>
    public static bool AreRead => Windows.Enabled || Duration.Enabled || SimulatedTime.Enabled;

    /// <summary>Increments the number of times that this node has been assigned a part of a run.</summary>
    public static void CountDivision() => Divisions.Add(1);

    /// <summary>Records the metrics of a committed window, including its real duration and any wait for other nodes.
    /// </summary>
    public static void Record(RunCore run, in WindowTally tally, TimeSpan took, TimeSpan? waited)
    {
        Windows.Add(1);
        Events.Add(tally.Handled);
        Messages.Add(tally.Delivered);
        Duration.Record(took.TotalSeconds);
        if (waited is TimeSpan wait)
        {
            Barrier.Record(wait.TotalSeconds);
        }

        SimulatedTime.Record(run.Progress.Now.Seconds);
        if (run.CommitsEvents)
        {
            Tasks.Record(run.Progress.Tasks);
            TasksDone.Record(run.Progress.TasksDone);
            Failures.Record(run.Progress.Failures);
        }
    }
}

/// <summary>The span of a run: parent of its windows and negotiations.</summary>
internal static class RunSpan
{
    /// <returns>The span, to be disposed at the run's end; null without listeners.</returns>
    public static Activity? Begin(Simulation simulation) => TelemetrySources.Source.StartActivity("run")
        ?.SetTag("taskswarm.run.scenario", simulation.Name)
        .SetTag("taskswarm.run.kind", simulation.Kind)
        .SetTag("taskswarm.run.strategy", simulation.Strategy)
        .SetTag("taskswarm.run.seed", simulation.Seed.ToString(System.Globalization.CultureInfo.InvariantCulture))
        .SetTag("taskswarm.run.agents", simulation.Agents.Count);

    public static void Finish(Activity? span, RunResult result)
    {
        if (span is null)
        {
            return;
        }

        var verdict = RunVerdict.Of(result);
        span.SetTag("taskswarm.run.outcome", verdict.State.Word());
        span.SetTag("taskswarm.run.digest", result.Digest);
        span.SetTag("taskswarm.run.events", result.Events);
        span.SetTag("taskswarm.run.simulated_time", result.SimulatedTime.Seconds);
        if (verdict.State == RunState.Failed)
        {
            span.SetStatus(ActivityStatusCode.Error, verdict.Reason);
        }
    }
}

/// <summary>Records windows as spans in real time, with their simulated time as attributes.</summary>
internal static class WindowSpans
{
    // The first 1000 windows are exported, then every 100th, so that all nodes export the same windows.
    private const int First = 1000;
    private const int Step = 100;

    private static readonly TimeSpan Slow = TimeSpan.FromMilliseconds(100);

    /// <summary>Samples windows, since a run may commit tens of thousands per second. Sampling by number selects the
    /// same windows on all nodes; slow windows are always recorded.</summary>
    public static bool IsRecorded(long number, TimeSpan took) => number <= First || number % Step == 0 || took >= Slow;

    /// <summary>Records a window that has just been committed.</summary>
    public static void Record(in WindowTally tally, TimeSpan took, TimeSpan? waited, ActivityContext parent)
    {
        DateTimeOffset now = DateTimeOffset.UtcNow;
        using Activity? span = TelemetrySources.Source.StartActivity(
            "window", ActivityKind.Internal, parent, startTime: now - took);
        if (span is not { IsAllDataRequested: true })
        {
            return;
        }

        span.SetTag("taskswarm.window.number", tally.Window.Number);
        span.SetTag("taskswarm.window.start", tally.Window.Start.Seconds);
        span.SetTag("taskswarm.window.end", tally.Window.End.Seconds);
        span.SetTag("taskswarm.window.events", tally.Handled);
        span.SetTag("taskswarm.window.messages", tally.Delivered);
        span.SetTag("taskswarm.window.barrier_wait", waited?.TotalSeconds);
        span.SetEndTime(now.UtcDateTime);
    }
}
