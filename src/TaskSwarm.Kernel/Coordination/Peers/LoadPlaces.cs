using System.ComponentModel;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.Kernel.Peers;

/// <summary>
/// The true positions of loads: at their origin, aboard one vehicle, or delivered. A load changes vehicles only where
/// its carrier has broken down. A vehicle can observe this state only at its own position.
/// </summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed class LoadPlaces(SwarmPlan plan)
{
    /// <summary>Positions at most this many metres apart count as the same.</summary>
    public const double ArmsLength = 1;

    private readonly SortedDictionary<TaskId, (AgentId Carrier, Vec3 Place)> _aboard = [];

    /// <summary>
    /// The vehicle that is about to take each load. If two vehicles arrive at the same instant, only the first gets it.
    /// </summary>
    private readonly SortedDictionary<TaskId, (AgentId Vehicle, SimTime Until)> _reachedFor = [];
    private readonly SortedSet<TaskId> _removed = [];

    /// <summary>The vehicle that has a load aboard; null if none has.</summary>
    internal AgentId? CarrierOf(TaskId load) =>
        _aboard.TryGetValue(load, out (AgentId Carrier, Vec3 Place) aboard) ? aboard.Carrier : null;

    /// <summary>Takes a load out of the world, when its task is closed.</summary>
    internal void Remove(TaskId load)
    {
        if (plan.AreLoads)
        {
            _aboard.Remove(load);
            _reachedFor.Remove(load);
            _removed.Add(load);
        }
    }

    internal LoadsSeen Reach(SimTime now, AgentId vehicle, PeerReport.Reaches reaches, Predicate<AgentId> isUp)
    {
        List<TaskId> gone = [];
        List<TaskId> contested = [];
        foreach (TaskId load in reaches.Loads)
        {
            if (!IsAtHand(load, vehicle, reaches.Place, isUp))
            {
                gone.Add(load);
            }
            else if (_reachedFor.TryGetValue(load, out (AgentId Vehicle, SimTime Until) first)
                && first.Vehicle != vehicle && now <= first.Until)
            {
                contested.Add(load);
            }
            else
            {
                _reachedFor[load] = (vehicle, now + plan.LookAhead);
            }
        }

        return new LoadsSeen(reaches.Place)
        {
            Gone = gone,
            Contested = contested,
            Stranded = StrandedNear(now, reaches.Place, isUp),
        };
    }

    internal LoadsSeen Carry(AgentId vehicle, PeerReport.Carries carries, Predicate<AgentId> isUp)
    {
        List<TaskId> gone = [];
        foreach (TaskId load in carries.Loads)
        {
            if (IsAtHand(load, vehicle, carries.Place, isUp))
            {
                _aboard[load] = (vehicle, carries.Place);
            }
            else
            {
                gone.Add(load);
            }
        }

        return new LoadsSeen(carries.Place) { Gone = gone };
    }

    /// <summary>The loads of broken-down vehicles that can be sensed from a place.</summary>
    internal LoadSighting[] StrandedNear(SimTime now, Vec3 place, Predicate<AgentId> isUp) =>
    [
        .. from load in _aboard
           where load.Value.Place.DistanceTo(place) <= plan.Settings.SenseWithin && !isUp(load.Value.Carrier)
           select new LoadSighting(load.Key, load.Value.Carrier, load.Value.Place, now),
    ];

    private bool IsAtHand(TaskId load, AgentId vehicle, Vec3 place, Predicate<AgentId> isUp)
    {
        if (!_aboard.TryGetValue(load, out (AgentId Carrier, Vec3 Place) aboard))
        {
            return !_removed.Contains(load);
        }

        return aboard.Carrier == vehicle || (!isUp(aboard.Carrier) && aboard.Place.DistanceTo(place) <= ArmsLength);
    }
}
