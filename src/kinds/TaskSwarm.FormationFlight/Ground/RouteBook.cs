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

    /// <summary>The drones that have won a strip last.</summary>
    public IEnumerable<AgentId> WhoHad(int strip) => _last.Where(last => last.Value == strip).Select(last => last.Key);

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
