using TaskSwarm.FormationFlight.Surveys;
using TaskSwarm.Kernel.Agents;

namespace TaskSwarm.FormationFlight.Ground;

/// <summary>The station's routes in a search, by the numbers of their strips; -1 stands for none. A drone's route is
/// the waiting strips that follow the one that it has won last, so awarding a strip in its middle divides it.</summary>
internal sealed class RouteBook
{
    private readonly SortedDictionary<int, int> _following = [];
    private readonly SortedDictionary<AgentId, int> _next = [];
    private readonly SortedDictionary<AgentId, int> _last = [];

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

    /// <summary>A drone that wins a strip back, for its gap, keeps its route.</summary>
    public void OnAwarded(int strip, AgentId drone)
    {
        if (strip != LastOf(drone) || strip == NextOf(drone))
        {
            _next[drone] = After(strip);
        }

        _last[drone] = strip;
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
