using System.Diagnostics;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Metrics;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.Benchmarks.Workloads;

/// <summary>
/// Measures the time from the end of the first window, in which every agent starts, to the end of the run: creating and
/// stopping the actor system is excluded.
/// </summary>
public sealed class SpeedReader : IRunReader
{
    /// <summary>Name of the reported metric.</summary>
    public const string Metric = "benchmark.run.seconds";

    [Transient]
    private readonly Stopwatch _watch = new();
    private readonly Action? _onStarted;

    /// <summary>Creates a reader.</summary>
    /// <param name="onStarted">Called when every agent has started.</param>
    public SpeedReader(Action? onStarted = null) => _onStarted = onStarted;

    /// <summary>Managed memory that the process allocated in that time, in bytes.</summary>
    public long Allocated { get; private set; }

    /// <summary>The measured time.</summary>
    public TimeSpan Elapsed => _watch.Elapsed;

    /// <inheritdoc/>
    public void OnEvent(in EventRecord record)
    {
    }

    /// <inheritdoc/>
    public void OnWindow(in Window window, WorldView world)
    {
        if (window.Number == 1)
        {
            _onStarted?.Invoke();

            // What creating the agents left behind is not collected in the measured time.
            GC.Collect();
            Allocated = -GC.GetTotalAllocatedBytes(precise: true);
            _watch.Start();
        }
    }

    /// <inheritdoc/>
    public void Report(MetricSet metrics)
    {
        ArgumentNullException.ThrowIfNull(metrics);
        _watch.Stop();
        Allocated += GC.GetTotalAllocatedBytes(precise: true);
        metrics.Set(Metric, Elapsed.TotalSeconds);
    }
}
