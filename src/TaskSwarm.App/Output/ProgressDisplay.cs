using System.Diagnostics;
using System.Runtime.InteropServices;
using TaskSwarm.Experiments.Comparison;
using TaskSwarm.Experiments.Storms;
using TaskSwarm.Hosting;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.App.Output;

/// <summary>Shows a progress line on an interactive terminal. It has its own timer, so the work never waits for the
/// screen.</summary>
internal sealed class ProgressDisplay : IDisposable
{
    private static readonly TimeSpan Every = TimeSpan.FromMilliseconds(200);

    private readonly Stopwatch _clock = Stopwatch.StartNew();
    private readonly Lock _lock = new();
    private readonly Terminal _terminal;
    private readonly Func<TimeSpan, int, string> _line;
    private readonly Timer? _timer;

    /// <summary>Starts to show a line, made from the real time since the start and the width of the screen.</summary>
    public ProgressDisplay(Terminal terminal, Func<TimeSpan, int, string> line)
    {
        _terminal = terminal;
        _line = line;
        _timer = terminal.Error.IsWatched ? new Timer(_ => Show(), null, Every, Every) : null;
    }

    /// <summary>Executes a run with a progress display, and stops it on Ctrl-C.</summary>
    /// <param name="terminal">The terminal.</param>
    /// <param name="simulation">The simulation.</param>
    /// <param name="make">Executes the run, given a token that stops it and a callback for its start.</param>
    /// <param name="line">Returns the line, given the real time and the width of the screen; null for the usual one.
    /// </param>
    public static T During<T>(
        Terminal terminal, Simulation simulation, Func<CancellationToken, Action<RunProgress>, T> make,
        Func<TimeSpan, int, string>? line = null)
    {
        using var signals = TerminationSignals.Announced(terminal, "Stopping");
        ProgressDisplay? display = null;
        try
        {
            return make(signals.Token, progress =>
            {
                var meter = new RunProgressLine(simulation.Name, simulation.End, simulation.Vocabulary.TaskNoun);

                // A run of another version may be started a second time.
                display?.Dispose();
                display = new ProgressDisplay(
                    terminal, line ?? ((elapsed, width) => meter.Of(progress, elapsed, width)));
            });
        }
        finally
        {
            display?.Dispose();
        }
    }

    public void Dispose()
    {
        if (_timer is not null)
        {
            // Wait for a timer callback in progress: a line drawn after the last message would stay on the screen.
            using var ended = new ManualResetEvent(false);
            _timer.Dispose(ended);
            ended.WaitOne();
            _terminal.Error.Clear();
        }
    }

    private void Show()
    {
        lock (_lock)
        {
            try
            {
                _terminal.Error.Show(_line(_clock.Elapsed, _terminal.StatusWidth));
            }
            catch (IOException)
            {
                // The terminal was closed; the work continues without a display.
            }
        }
    }
}

/// <summary>A run's progress as one line of text. Speeds are averages over the last seconds, so that a slowdown is
/// visible.</summary>
internal sealed class RunProgressLine(string name, SimTime end, string task = "task")
{
    private const int BarWidth = 10;

    private static readonly TimeSpan Span = TimeSpan.FromSeconds(2);

    private readonly Queue<Sample> _samples = new();

    /// <summary>The line after some real time; shorter than <paramref name="width"/>.</summary>
    public string Of(RunProgress progress, TimeSpan elapsed, int width)
    {
        if (progress.Computation is PlanningProgress plan)
        {
            return StatusLine.Fit(
                width, "  ", $"{name} {Bar(plan.Share)} planning {(int)(100 * plan.Share)}%",
                plan.Unplaced == 0 ? "" : $"{Readable.Of(plan.Unplaced, "order")} left out",
                $"cost {Readable.Digits(plan.Cost)}", "Ctrl-C keeps this plan");
        }

        var now = new Sample(elapsed, progress.Now, progress.Events);
        while (_samples.Count > 1 && elapsed - _samples.Peek().Elapsed > Span)
        {
            _samples.Dequeue();
        }

        Sample then = _samples.Count > 0 ? _samples.Peek() : new Sample(TimeSpan.Zero, SimTime.Zero, 0);
        _samples.Enqueue(now);
        double seconds = Math.Max((now.Elapsed - then.Elapsed).TotalSeconds, 1e-3);
        double speed = (now.Simulated - then.Simulated).Seconds / seconds;
        double rate = (now.Events - then.Events) / seconds;
        string time = $"{Readable.Time(Math.Floor(now.Simulated.Seconds))} of {Readable.Time(end.Seconds)}";
        string[] state =
        [
            $"{Round(speed)}x", $"{Round(rate)} events/s",
            $"{Readable.Count(progress.TasksDone)}/{Readable.Of(progress.Tasks, task)}",
            progress.Failures == 0 ? "" : Readable.Of(progress.Failures, "failure"),
        ];
        double share = end.Micros == 0 ? 1 : now.Simulated.Micros / (double)end.Micros;
        string whole = StatusLine.Fit(int.MaxValue, "  ", [$"{name} {Bar(share)} {time}", .. state]);
        return whole.Length < width ? whole : StatusLine.Fit(width, "  ", [$"{name} {time}", .. state]);
    }

    private static string Round(double value) => Readable.Short(value switch
    {
        >= 10_000 => Math.Round(value / 100) * 100,
        >= 10 => Math.Round(value),
        _ => Math.Round(value, 1),
    });

    private static string Bar(double share)
    {
        int filled = (int)Math.Clamp(share * BarWidth, 0, BarWidth);
        return new string('█', filled) + new string('░', BarWidth - filled);
    }

    private readonly record struct Sample(TimeSpan Elapsed, SimTime Simulated, long Events);
}

/// <summary>Fits a status line to the width of the screen.</summary>
internal static class StatusLine
{
    /// <summary>The first parts that fit, with the last column left free. Parts are never truncated, since half a
    /// number looks like another number; only the first one is, if necessary.</summary>
    public static string Fit(int width, string separator, params IReadOnlyList<string> parts)
    {
        string line = parts[0];
        foreach (string part in parts.Skip(1).Where(p => p.Length > 0))
        {
            if (line.Length + separator.Length + part.Length >= width)
            {
                break;
            }

            line += separator + part;
        }

        return line.Length < width ? line : line[..Math.Max(0, width - 1)];
    }

    public static string Of(string name, StormTrials trials, TimeSpan elapsed, int width)
    {
        int judged = trials.Judged;
        int failed = trials.Groups.Where(static group => group.Example.Finding.IsBreach).Sum(group => group.Count);
        double left = elapsed.TotalSeconds / Math.Max(1, judged) * (trials.Storms - judged);
        string outlook = judged == trials.Storms ? "shrinking" : Left(left);
        return Fit(
            width, ", ", $"{name}: {judged}/{trials.Storms} storms",
            failed == 0 ? "" : $"{Readable.Count(failed)} failed", judged == 0 ? "" : outlook);
    }

    public static string Of(string name, ComparisonProgress progress, TimeSpan elapsed, int width) => Fit(
        width, ", ", $"{name}: {progress.Ended}/{progress.Total} runs", $"{progress.UnderWay} running",
        progress.Failed == 0 ? "" : $"{Readable.Count(progress.Failed)} failed",
        progress.Made == 0 ? "" : Left(elapsed.TotalSeconds / progress.Made * (progress.Total - progress.Ended)));

    /// <summary>Nothing instead of "0 s", which would stay on the screen while the last run takes its time.</summary>
    private static string Left(double seconds) =>
        Math.Round(seconds) == 0 ? "" : $"about {Readable.Time(Math.Round(seconds))} left";
}

/// <summary>Turns the first Ctrl-C (or SIGTERM) into a request to stop. The system handles the second one and ends
/// the process.</summary>
internal sealed class TerminationSignals : IDisposable
{
    private readonly CancellationTokenSource _source = new();
    private readonly PosixSignalRegistration[] _registrations;
    private readonly Action _announce;
    private int _asked;

    /// <summary>Calls <paramref name="announce"/> once, on any thread, at the first signal.</summary>
    public TerminationSignals(Action announce)
    {
        _announce = announce;
        _registrations =
        [
            PosixSignalRegistration.Create(PosixSignal.SIGINT, Handle),
            PosixSignalRegistration.Create(PosixSignal.SIGTERM, Handle),
        ];
    }

    /// <summary>Cancelled at the first signal.</summary>
    public CancellationToken Token => _source.Token;

    public static TerminationSignals Announced(Terminal terminal, string stopping) =>
        new(() => terminal.Error.WriteLine($"{stopping}; press Ctrl-C again to quit immediately."));

    public void Dispose()
    {
        foreach (PosixSignalRegistration registration in _registrations)
        {
            registration.Dispose();
        }

        _source.Dispose();
    }

    /// <summary>Handles a signal, on any thread.</summary>
    internal void Handle(PosixSignalContext context)
    {
        if (Interlocked.Exchange(ref _asked, 1) == 0)
        {
            context.Cancel = true;
            _announce();
            try
            {
                _source.Cancel();
            }
            catch (ObjectDisposedException)
            {
                // The run has just ended: disposal does not wait for a handler in progress.
            }
        }
    }
}
