using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.FormationFlight.Metrics;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Tasks;

namespace TaskSwarm.FormationFlight.Visits;

/// <summary>A drone's stay at a point, from its arrival until it was done, s.</summary>
internal readonly record struct Stay(TaskId Point, int Drone, double From, double Until);

/// <summary>Reads who has visited which point and when, and who has fallen behind.</summary>
internal sealed class VisitLog(FlightPlan plan)
{
    private readonly List<Stay> _stays = [];
    private readonly Dictionary<(int Drone, TaskId Point), double> _arrivals = [];

    /// <summary>How many points each delayed drone has given back.</summary>
    private readonly SortedDictionary<int, int> _givenBack = [];

    /// <summary>The stays in the order of their ends.</summary>
    public IEnumerable<Stay> Stays => _stays.OrderBy(static stay => stay.Until);

    /// <summary>A clause on the drones that have given points back, if any have.</summary>
    public IEnumerable<string> Delays => _givenBack.Count == 0 ? [] :
    [
        $"{MissionVerdict.NameOrCount(plan, [.. _givenBack.Keys.Select(static drone => new AgentId(drone))])} fell "
            + $"behind and gave back {MissionVerdict.Some(_givenBack.Values.Sum(), "point")}",
    ];

    public void OnEvent(in EventRecord record)
    {
        switch (record.Event)
        {
            case TaskStarted started when plan.PointOf(started.Task) is not null:
                _arrivals[(record.Agent.Index, started.Task)] = record.Time.Seconds;
                break;
            case TaskCompleted done when plan.PointOf(done.Task) is not null:
                double until = done.CompletedAt.Seconds;
                _stays.Add(new Stay(
                    done.Task, done.By.Index, _arrivals.GetValueOrDefault((done.By.Index, done.Task), until), until));
                break;
            case PointsGivenBack given:
                _givenBack[record.Agent.Index] = _givenBack.GetValueOrDefault(record.Agent.Index) + given.Points;
                break;
        }
    }
}
