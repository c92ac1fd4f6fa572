using System.Collections.Immutable;
using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.FormationFlight.Missions;
using TaskSwarm.FormationFlight.Physics;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.FormationFlight.Piloting;

/// <summary>Looks for the targets of a search wherever the drone flies, once the search has begun.</summary>
internal sealed class Lookout(FlightPlan plan, int number)
{
    private const string Stream = "sensors";

    [Transient]
    private readonly SearchLeg? _search = plan.Search;

    /// <summary>The targets of the current pass: they have been in sight, and are still within one swath width.
    /// </summary>
    private readonly List<int> _passing = [];

    [Transient]
    private readonly List<int> _inSight = [];

    /// <summary>The numbers of the targets that the drone has found.</summary>
    public ImmutableArray<int> Found { get; private set; } = [];

    /// <summary>Tries to detect the targets in sight. There is one random draw for each target and pass, so that the
    /// result does not depend on the control period.</summary>
    public void Look(AgentContext context, int leg, DroneBody body)
    {
        if (_search is not { Search.Targets.Count: > 0 } search || leg < search.Number || search.Detection[number] <= 0
            || !body.IsAirborne)
        {
            return;
        }

        Vec3 position = body.State.Position;
        Vec3 below = VectorMath.Horizontal(position);
        _passing.RemoveAll(target => search.Search.Targets[target].DistanceTo(below) > search.Search.Swath);
        search.Targets.Within(below, search.SwathAt(plan.Airspace.Terrain.HeightOf(position)) / 2, _inSight);
        foreach (int target in _inSight)
        {
            if (_passing.Contains(target) || Found.Contains(target))
            {
                continue;
            }

            _passing.Add(target);
            if (context.Stream(Stream).NextDouble() < search.Detection[number])
            {
                Found = Found.Add(target);
                context.Emit(new TargetFound(target));
            }
        }
    }
}
