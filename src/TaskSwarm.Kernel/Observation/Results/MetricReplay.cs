using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Metrics;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.Kernel.Runs;

/// <summary>Computes the metrics of a recorded run as they stood at any time, without running its agents. The run's own
/// readers receive the recorded windows. Network and kernel metrics are not computed.</summary>
internal sealed class MetricReplay(Simulation simulation)
{
    private readonly IRunReader[] _readers =
        RunResultBuilder.ReadersOf(
            simulation with { CreateMonitors = static () => [], CreateAudits = static () => [] });

    private readonly WorldView _world = new(simulation.World);
    private SimTime _now;

    /// <summary>Whether a reader needs the negotiation messages.</summary>
    public bool ReadsMessages => Array.Exists(_readers, static r => r is IMessageReader);

    internal bool HasActivities => Array.Exists(_readers, static r => r is IActivitySource);

    /// <summary>Reads the next event.</summary>
    public void OnEvent(in EventRecord record)
    {
        if (((TaskLedger)_readers[0]).Reconcile(record) is not EventRecord counted)
        {
            return;
        }

        foreach (IRunReader reader in _readers)
        {
            reader.OnEvent(counted);
        }
    }

    /// <summary>Reads the next negotiation message, after the events of its window.</summary>
    public void OnMessage(in MessageRecord record)
    {
        foreach (IRunReader reader in _readers)
        {
            (reader as IMessageReader)?.OnMessage(record);
        }
    }

    /// <summary>Sets the position of an agent; its velocity is not recorded.</summary>
    public void Place(AgentId agent, Vec3 at)
    {
        if (agent.Index >= _world.Count)
        {
            _world.Resize(agent.Index + 1);
        }

        _world.Publish(agent.Index, Body.At(at));
    }

    /// <summary>Ends a window, after its events, messages and positions.</summary>
    public void OnWindow(in Window window)
    {
        _now = SimTime.Min(window.End, simulation.End);
        foreach (IRunReader reader in _readers)
        {
            reader.OnWindow(window, _world);
        }
    }

    /// <summary>The agents' activities up to the last window; empty unless a reader is an
    /// <see cref="IActivitySource"/>.</summary>
    public IEnumerable<GanttBar> Activities() =>
        _readers.OfType<IActivitySource>().FirstOrDefault()?.Activities() ?? [];

    /// <summary>The metrics after the last window.</summary>
    public MetricSet Report() => Report(isInterim: false);

    /// <summary>The metrics after the last window; see <see cref="MetricSet.IsInterim"/>.</summary>
    internal MetricSet Report(bool isInterim)
    {
        var metrics = new MetricSet { At = _now, IsInterim = isInterim };
        foreach (IRunReader reader in _readers)
        {
            reader.Report(metrics);
        }

        return metrics;
    }
}
