using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.FormationFlight.Control;
using TaskSwarm.Kernel;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Faults;

namespace TaskSwarm.FormationFlight.Metrics;

/// <summary>Finds the drones that fell back on the plan because they did not hear their leader or neighbours.</summary>
internal sealed class Fallbacks(FlightPlan plan)
{
    private const int MaxNamed = 5;

    private readonly SortedSet<AgentId> _drones = [];

    /// <summary>
    /// The running drones that have claimed leadership, with their term and the leg of their slot (-1 for none).
    /// </summary>
    private readonly SortedDictionary<AgentId, (int Term, int Leg)> _leaders = [];

    public int Count => _drones.Count;

    /// <summary>A clause for the summary that names these drones; null if there are none.</summary>
    public string? Trouble
    {
        get
        {
            if (_drones.Count == 0)
            {
                return null;
            }

            string names = Listing.Some(
                _drones.Select(drone => FlightPlan.NameOf(drone.Index, plan.Drones.Count)), MaxNamed);
            return plan.Control.Law == LawFamily.Consensus
                ? $"{names} heard no neighbour and flew by the plan instead"
                : $"{names} did not hear the leader and flew by the plan instead";
        }
    }

    public void OnEvent(in EventRecord record)
    {
        switch (record.Event)
        {
            case DroneSampled sample when _leaders.TryGetValue(record.Agent, out (int Term, int Leg) leader):
                _leaders[record.Agent] = (leader.Term, sample.Leg);
                break;
            case FellBackOnPlan:
                _drones.Add(record.Agent);
                break;
            case LeadershipTaken taken when plan.Control.Law == LawFamily.LeaderFollower:
                // Leaders fly by the plan, so a drone elected while its leader still works has in effect fallen back.
                AgentId drone = record.Agent;
                if (_leaders.Values.Any(
                    former => former.Term == taken.Term - 1 && plan.LegAt(former.Leg)?.IsFlownBy(drone) == true))
                {
                    _drones.Add(drone);
                }

                _leaders[drone] = (taken.Term, -1);
                break;
            case AgentCrashed or DroneFell:
                _leaders.Remove(record.Agent);
                break;
        }
    }
}
