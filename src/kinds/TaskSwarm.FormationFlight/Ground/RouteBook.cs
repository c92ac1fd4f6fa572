using TaskSwarm.FormationFlight.Surveys;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.FormationFlight.Ground;

/// <summary>
/// The station's record of the search routes, as linked lists of strip numbers; -1 means none. A drone's route is the
/// waiting strips that follow the strip it won last, so awarding a strip in mid-route splits the route.
/// </summary>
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

    /// <summary>
    /// The strip that a drone resumes before the rest of its route, if it has handed that strip back.
    /// </summary>
    public int KeptFor(AgentId drone) => _kept.GetValueOrDefault(drone, -1);

    public void Release(AgentId drone) => _kept.Remove(drone);

    /// <summary>
    /// Removes a strip from every route but the winner's, since the winner may leave it for a battery and return. If
    /// the strip was kept for a drone that is away at a pad, the rest of that drone's route moves with it.
    /// </summary>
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

    /// <summary>
    /// Records an award. A drone that wins its own strip back, to cover a gap in it, keeps its route.
    /// </summary>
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
