using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Metrics;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Runs;

namespace TaskSwarm.Scenarios.Format;

/// <summary>Records that calls went to the agents that a directory named, which a scenario need not have asked for.
/// </summary>
internal sealed class DirectoryMetrics(DirectoryOptions directory) : IRunReader
{
    private bool _hasCalled;

    public void OnEvent(in EventRecord record) => _hasCalled |= record.Event is RoundDecided;

    public void Report(MetricSet metrics)
    {
        if (_hasCalled)
        {
            metrics.Set("negotiation.directory.first", directory.First);
        }
    }
}
