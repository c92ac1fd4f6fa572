using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Elections;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Faults;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Kernel.Metrics;

/// <summary>Failures, their detection and recovery times, and the work lost.</summary>
internal sealed class FailureMetrics : IRunReader
{
    private readonly Dictionary<int, SimTime> _openCrash = [];
    private readonly Dictionary<int, SimTime> _lastCrash = [];
    private readonly Recoveries _recoveries = new();

    /// <summary>The leaders that are down only because their role is vacant, not because they crashed themselves.
    /// </summary>
    private readonly HashSet<int> _vacant = [];
    private readonly Distribution _detection = new();
    private readonly Distribution _down = new();
    private Outages? _outages;
    private long _crashes;
    private long _stopped;
    private long _detected;
    private long _falseAlarms;
    private long _successions;
    private long _elections;
    private long _interims;
    private SimDuration _lostWork;

    public AgentError? FirstError { get; private set; }

    /// <summary>The agents' outages, for the run's plot. A run restored from an older version's snapshot lacks the
    /// outages before the snapshot.</summary>
    public Outages Outages => _outages ??= new Outages();

    public void OnEvent(in EventRecord record)
    {
        FirstError ??= AgentError.Of(record);
        _recoveries.OnEvent(record);
        Outages.OnEvent(record);
        switch (record.Event)
        {
            case RoleVacated:
                _vacant.Add(record.Agent.Index);
                break;
            case AgentCrashed when _vacant.Contains(record.Agent.Index):
                break;
            case RoleTakenOver when _vacant.Contains(record.Agent.Index):
                _successions++;
                break;
            case AgentRestarted when _vacant.Remove(record.Agent.Index):
                break;
            case AgentCrashed:
                _crashes++;
                _openCrash[record.Agent.Index] = record.Time;
                _lastCrash[record.Agent.Index] = record.Time;
                _recoveries.Begin(record.Agent, record.Time);
                break;
            case AgentRestarted restarted:
                _lostWork += restarted.LostWork;
                if (_lastCrash.Remove(record.Agent.Index, out SimTime crashedAt))
                {
                    _down.Add((record.Time - crashedAt).Seconds);
                }

                break;
            case AgentStopped:
                _stopped++;
                break;
            case FailureDetected detected:
                Detect(record.Time, detected.Failed);
                break;
            case LeaderElected:
                _elections++;
                break;
            case InterimBegan:
                _interims++;
                break;
            case RoleTakenOver taken:
                _successions++;
                _openCrash[record.Agent.Index] = _lastCrash[record.Agent.Index] = taken.MissedSince;
                Detect(record.Time, record.Agent);
                break;
        }
    }

    public void Report(MetricSet metrics)
    {
        metrics.Set(CommonMetrics.FailuresTotal, _crashes);
        metrics.Set(CommonMetrics.FailuresAgentsStopped, _stopped);
        metrics.Set(CommonMetrics.FailuresDetected, _detected);
        metrics.Set(CommonMetrics.FailuresFalseAlarms, _falseAlarms);
        metrics.Set(CommonMetrics.FailuresLostWorkSeconds, _lostWork.Seconds);
        metrics.Set(CommonMetrics.FailuresSuccessions, _successions);
        metrics.Set(CommonMetrics.FailuresElections, _elections);
        metrics.Set(CommonMetrics.FailuresInterimLeaders, _interims);
        _detection.Report(metrics, CommonMetrics.FailuresDetectionSeconds);
        _recoveries.Report(metrics);
        _down.Report(metrics, CommonMetrics.FailuresDowntimeSeconds);
    }

    /// <summary>Counts the first detection of a crash, or a false alarm if the suspected agent is up.</summary>
    private void Detect(SimTime at, AgentId failed)
    {
        if (_openCrash.Remove(failed.Index, out SimTime crashedAt))
        {
            _detected++;
            _detection.Add((at - crashedAt).Seconds);
        }
        else if (!_lastCrash.ContainsKey(failed.Index))
        {
            _falseAlarms++;
        }
    }
}
