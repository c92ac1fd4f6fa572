using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.FormationFlight.Piloting;

/// <summary>
/// Leader election as seen by one drone. When the leader's beacons stop, the drone with the lowest slot claims the next
/// term. Terms only increase, and of two claims to one term the lower drone's wins, so a partitioned swarm ends with
/// one leader after it merges.
/// </summary>
/// <remarks>Slot awards are independent of leadership: the ground station keeps them, so the loss of a leader loses no
/// task.</remarks>
internal sealed class Leadership
{
    private SimTime _heard;

    /// <summary>Leadership term; 0 before the first.</summary>
    public int Term { get; private set; }

    /// <summary>The leader; none before the first term.</summary>
    public AgentId Leader { get; private set; } = AgentId.None;

    /// <summary>The latest beacon of the leader; null if there is none, or this drone leads.</summary>
    public LeaderState? Beacon { get; private set; }

    /// <summary>Applies the leader's beacon, unless it is out of date.</summary>
    public void Hear(AgentId sender, LeaderState state, SimTime now)
    {
        if (state.Term > Term || (state.Term == Term && (sender <= Leader || Leader == AgentId.None)))
        {
            Term = state.Term;
            Leader = sender;
            Beacon = state;
            _heard = now;
        }
    }

    /// <summary>
    /// Whether a drone in <paramref name="slot"/> should claim leadership: there is no leader and it has the first
    /// slot, or the leader has been silent for the timeout plus one beacon period for each lower slot, so that the
    /// lowest slot claims first and the others receive its beacon in time.
    /// </summary>
    public bool ShouldClaim(int slot, SimTime now, SimDuration timeout, SimDuration step) =>
        Term == 0 ? slot == 0 : now - _heard > timeout + (step * slot);

    public void Claim(AgentId self, SimTime now)
    {
        Term++;
        Leader = self;
        Beacon = null;
        _heard = now;
    }

    /// <summary>Called between formation legs. Otherwise all drones of the next formation would claim leadership at
    /// once.</summary>
    public void RestartTimeout(SimTime now) => _heard = now;

    /// <summary>Gives up leadership and restarts the timeout: a restarted drone has missed beacons.</summary>
    public void StandDown(AgentId self, SimTime now)
    {
        if (Leader == self)
        {
            Leader = AgentId.None;
        }

        _heard = now;
    }
}
