using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Faults;

namespace TaskSwarm.Reports.Export.Trajectories;

/// <summary>The times at which the flights of one agent were divided or ended, in seconds of the run.</summary>
internal sealed class FlightMilestones
{
    private readonly List<double> _renewals = [];
    private readonly List<double> _landings = [];
    private readonly List<double> _faults = [];
    private double? _downSince;

    /// <summary>When its battery was swapped or charged.</summary>
    public IReadOnlyList<double> Renewals => _renewals;

    public IReadOnlyList<double> Landings => _landings;

    /// <summary>When something struck after which it did not fly on with its mission.</summary>
    public IEnumerable<double> Faults => _downSince is double since ? _faults.Append(since) : _faults;

    public void Read(double seconds, DomainEvent happened)
    {
        switch (happened)
        {
            case AgentCrashed or AgentStopped:
                _downSince ??= seconds;
                break;
            case AgentRestarted:
                _downSince = null;
                break;
            case IMilestoneEvent { Milestone: TrajectoryMilestone.Renewal }:
                _renewals.Add(seconds);
                break;
            case IMilestoneEvent { Milestone: TrajectoryMilestone.Fault }:
                _faults.Add(seconds);
                break;
            case IMilestoneEvent { Milestone: TrajectoryMilestone.Landing }:
                _landings.Add(seconds);
                break;
            case IMilestoneEvent { Milestone: TrajectoryMilestone.EmergencyLanding }:
                _landings.Add(seconds);
                _faults.Add(seconds);
                break;
        }
    }
}
