using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;
using TaskSwarm.Scenarios.Format;

namespace TaskSwarm.FormationFlight.Visits;

/// <summary>An entry of a point's <c>team</c>.</summary>
[Section("a member")]
internal sealed record TeamMemberSection(
    [Name("skills that this drone needs, beside those of the point", MaxItems = 64, Default = "[]")]
    IReadOnlyList<string> Skills,
    [Place("its place from the point: east, north, up (default: on a ring round the point)")] Vec3? Offset);

/// <summary>The consecutive points of a leg at which different drones have to stay at the same time.</summary>
/// <param name="First">The index of the first.</param>
/// <param name="Size">How many they are.</param>
/// <param name="Turn">Every drone visits its teams by ascending turn and then index, so none waits in a circle.</param>
internal sealed record PointTeam(int First, int Size, SimTime Turn)
{
    public const int MaxSize = 16;

    public IEnumerable<int> Points => Enumerable.Range(First, Size);

    public bool IsAfter(PointTeam other) => (Turn, First).CompareTo((other.Turn, other.First)) > 0;

    /// <summary>A different drone for each point, by augmenting paths; null if there are not enough.</summary>
    public Dictionary<AgentId, int>? Staffing(IReadOnlyList<AgentId> drones, Func<AgentId, int, bool> mayTake)
    {
        Dictionary<AgentId, int> places = [];
        bool Fill(int point, HashSet<AgentId> tried)
        {
            foreach (AgentId drone in drones.Where(drone => mayTake(drone, point)))
            {
                if (tried.Add(drone) && (!places.TryGetValue(drone, out int other) || Fill(other, tried)))
                {
                    places[drone] = point;
                    return true;
                }
            }

            return false;
        }

        return Points.All(point => Fill(point, [])) ? places : null;
    }
}
