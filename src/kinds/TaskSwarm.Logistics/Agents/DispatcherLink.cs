using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Logistics.Agents;

/// <summary>What a vehicle can tell of its dispatcher and the network, from the answers to its heartbeats.</summary>
internal sealed class DispatcherLink(FleetPlan plan)
{
    /// <summary>A link is bad if more than one of so many heartbeats gets no answer.</summary>
    private const int BeatsPerLoss = 10;

    private SimTime _heardAt;
    private int _beats;
    private int _unanswered;

    public bool IsBad => _unanswered * BeatsPerLoss > _beats;

    /// <summary>With a directory, silence says nothing: the heartbeats of idle vehicles are not answered.</summary>
    public bool IsSilent(SimTime now) => plan.ContractNet is { Heartbeat.Micros: > 0, Directory: null }
        && now - _heardAt > plan.ContractNet.HolderLease;

    public void Hear(SimTime now, AgentId sender)
    {
        if (sender == plan.Dispatcher)
        {
            _heardAt = now;
        }
    }

    public void CountHeartbeat(SimTime now)
    {
        _beats++;
        if (now - _heardAt > plan.ContractNet.Heartbeat)
        {
            _unanswered++;
        }
    }
}
