using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.FormationFlight.Ground;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Allocation;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Random;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Routing.Lots;

namespace TaskSwarm.FormationFlight.Visits;

/// <summary>The drones disclose their states, and the station plans whole routes for all, which takes no time.
/// </summary>
internal sealed class CentralVisits : VisitAgenda
{
    /// <summary>
    /// The rounds of the station's own search: when points are unassigned, and when a drone has merely become free.
    /// </summary>
    private const int Rounds = 100, RoundsForFreeDrone = 10;

    private readonly CentralMarket _market;

    /// <summary>The strategy's allocator; null if the station's own search plans.</summary>
    private readonly IAllocator? _allocator;
    private bool _isDue;
    private bool _isPlanned;

    public CentralVisits(FlightPlan plan, Fleet fleet, ContractNetInitiator contracts, PointBook book)
        : base(plan, fleet, contracts, book)
    {
        _market = new CentralMarket(Points);
        _allocator = plan.Visits!.Method == VisitAllocationMethod.Strategy ? plan.Visits.NewAllocator() : null;
    }

    protected override Market Market => _market;

    private bool Replans =>
        _allocator is null || CentralMarket.Replans(Settings.Allocation.Strategy, Book.Leg.HasPriorities);

    public override void OnDroneFree(AgentContext context, bool isBack) =>
        _isDue |= Replans && (isBack || _allocator is null || Settings.Allocation.Strategy.WatchesIdle);

    protected override (SimTime Until, bool OffersHeld)? Prepare(AgentContext context)
    {
        if (!Book.Waiting.Any() && !(_isDue && Book.Holders.Count > 0))
        {
            return null;
        }

        _isDue = false;
        _isPlanned = false;
        return (context.Now, Replans);
    }

    protected override bool TryBeginStep(AgentContext context)
    {
        if (_isPlanned)
        {
            return false;
        }

        _isPlanned = true;
        Allotment allotment = _market.Allotment;
        RouteTerms[] drones = [.. allotment.Agents.Select(TermsOf)];
        RandomStream random = context.Stream(StreamPurposes.Allocation);
        IReadOnlyList<int>[] routes = _allocator is null
            ? Search(drones, random)
            : new VisitAssignmentProblem(drones, [.. allotment.Tasks.Order()], context.Now).Solve(
                Settings, _allocator, point => allotment.Agents.IndexOf(allotment.HolderOf(point)), random);
        _market.Assign(routes, random);
        return true;
    }

    private IReadOnlyList<int>[] Search(RouteTerms[] drones, RandomStream random)
    {
        Allotment allotment = _market.Allotment;
        IReadOnlyList<int>[] held = [.. Members.Values.Select(static member => (IReadOnlyList<int>)member.Tasks)];
        int rounds = allotment.Open.Count > 0 ? Rounds : RoundsForFreeDrone;
        foreach ((RouteTerms terms, IReadOnlyList<int> route) in drones.Zip(held))
        {
            terms.IsStrict = terms.Forecast([.. route]).Failure is null;
        }

        return new CentralVisitRouteSearch(Plan, drones, random)
            .Plan(held, allotment.Open, (int)Math.Ceiling(rounds * Settings.Effort));
    }

    private RouteTerms TermsOf(int drone)
    {
        RouteTerms terms =
            new RouteTerms(Plan.For(drone), drone).Begin(Book.LegNumber, Members[drone].Start!.Value, Began);
        terms.Excluded.UnionWith(_market.Allotment.Tasks.Where(point => !Book.MayTake(new AgentId(drone), point)));
        return terms;
    }
}
