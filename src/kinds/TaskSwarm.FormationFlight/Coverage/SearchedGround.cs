using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.FormationFlight.Missions;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.FormationFlight.Coverage;

/// <summary>What the drones with a sensor have seen of a search's area, from the start of the search on.</summary>
internal sealed class SearchedGround(FlightPlan plan) : GroundCoverageTracker(plan)
{
    [Transient]
    private readonly SearchLeg? _search = plan.Search;

    public override string Metric => DroneMetrics.SearchCoverage;

    public override string Name => "search area";

    public override bool IsAsked => _search is not null;

    public override double Height => _search!.Search.Height;

    public override IEnumerable<IReadOnlyList<Vec3>> Area => [_search!.Search.Area];

    protected override (Vec3 Along, double Swath)? PassesOf(int leg) => leg == _search?.Number
        ? (_search.Strips[0].Direction, _search.Search.Swath)
        : null;

    protected override double SwathOf(int drone, DroneSampled sample) =>
        _search!.Detection[drone] > 0 ? _search.SwathAt(Plan.Airspace.Terrain.HeightOf(sample.Position)) : 0;
}
