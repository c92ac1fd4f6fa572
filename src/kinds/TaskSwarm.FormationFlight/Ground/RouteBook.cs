using TaskSwarm.FormationFlight.Surveys;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.FormationFlight.Ground;

/// <summary>The station's routes in a search, by the numbers of their strips; -1 stands for none. A drone's route is
/// the waiting strips that follow the one that it has won last, so awarding a strip in its middle divides it.</summary>
internal sealed class RouteBook
{
    private readonly SortedDictionary<int, int> _following = [];
    private readonly SortedDictionary<AgentId, int> _next = [];
    private readonly SortedDictionary<AgentId, int> _last = [];
    private readonly SortedDictionary<AgentId, int> _kept = [];
    private readonly SortedDictionary<int, Vec3> _directions = [];

    public void Begin(Survey survey)
    {
        foreach (IGrouping<int, int> route in survey.Drones.Index().GroupBy(strip => strip.Item, strip => strip.Index))
        {
            Set(new AgentId(route.Key), [.. route]);
        }
    }

    public int After(int strip) => _following.GetValueOrDefault(strip, -1);

    public int NextOf(AgentId drone) => _next.GetValueOrDefault(drone, -1);

    public int LastOf(AgentId drone) => _last.GetValueOrDefault(drone, -1);

    public void Direct(int strip, Vec3 direction) => _directions[strip] = direction;

    /// <summary>What is left of a strip, in the direction that a new plan has given it, if any.</summary>
    public Strip Directed(int strip, Strip line) =>
        _directions.GetValueOrDefault(strip).Dot(line.To - line.From) < 0 ? line.Reversed() : line;

    /// <summary>The strip that a drone flies before its route if it hands that back.</summary>
    public int KeptFor(AgentId drone) => _kept.GetValueOrDefault(drone, -1);

    public void Release(AgentId drone) => _kept.Remove(drone);

    /// <summary>Takes a strip out of the routes of all but its winner, who may leave it for a battery and come back.
    /// If it was kept for a drone that is away, the route of that one goes with it.</summary>
    public void Detach(int strip, AgentId winner, Predicate<AgentId> isAway)
    {
        foreach (int before in _following.Where(link => link.Value == strip).Select(link => link.Key).ToArray())
        {
            _following.Remove(before);
        }

        foreach (AgentId other in _next.Keys.Where(drone => drone != winner).ToArray())
        {
            if (KeptFor(other) == strip)
            {
                Release(other);
                _following[strip] = isAway(other) ? NextOf(other) : -1;
                _next[other] = isAway(other) ? -1 : NextOf(other);
            }
            else if (NextOf(other) == strip)
            {
                _next[other] = -1;
            }
        }
    }

    /// <summary>A drone that wins a strip back, for its gap, keeps its route.</summary>
    public void OnAwarded(int strip, AgentId drone)
    {
        if (strip != KeptFor(drone) || strip == NextOf(drone))
        {
            _next[drone] = After(strip);
        }

        _last[drone] = strip;
        _kept[drone] = strip;
    }

    public void Set(AgentId drone, int[] route)
    {
        _next[drone] = route.FirstOrDefault(-1);
        foreach ((int strip, int next) in route.Zip(route.Skip(1).Append(-1)))
        {
            _following[strip] = next;
        }
    }
}
