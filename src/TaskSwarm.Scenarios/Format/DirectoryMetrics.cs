using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Metrics;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Runs;

namespace TaskSwarm.Scenarios.Format;

/// <summary>Reports that calls for proposals used a directory, since a kind may enable one by default.</summary>
internal sealed class DirectoryMetrics(DirectoryOptions directory) : IRunReader
{
    private bool _hasCalled;

    public void OnEvent(in EventRecord record) => _hasCalled |= record.Event is RoundDecided;

    public void Report(MetricSet metrics)
    {
        if (_hasCalled)
        {
            metrics.Set(CommonMetrics.NegotiationDirectoryFirst, directory.First);
        }
    }
}
