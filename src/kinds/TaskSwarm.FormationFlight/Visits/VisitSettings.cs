using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.Kernel.Allocation;
using TaskSwarm.Routing.Lots;
using TaskSwarm.Scenarios.Format;

namespace TaskSwarm.FormationFlight.Visits;

/// <summary>How the ground station allocates the points of a visit leg.</summary>
internal enum VisitAllocationMethod
{
    /// <summary>A call for each point, whose award is final.</summary>
    Calls,

    /// <summary>The same calls, and then auctions of lots of neighbouring points.</summary>
    Reauction,

    /// <summary>An auction or a consensus, by the strategy's <see cref="BundleProtocol"/>.</summary>
    Bundles,

    /// <summary>The drones disclose their states, and the strategy plans all routes.</summary>
    Strategy,

    /// <summary>The drones disclose their states, and the station's own search plans all routes.</summary>
    Search,
}

/// <summary>What the section <c>allocation</c> says of visits.</summary>
internal sealed record VisitSettings(
    VisitAllocationMethod Method, AllocationSettings Allocation, StrategyCatalog Strategies)
{
    /// <summary>Null unless the method is <see cref="VisitAllocationMethod.Bundles"/>.</summary>
    public BundleProtocol? Bundles { get; init; }

    public bool HasCalls => Method is VisitAllocationMethod.Calls or VisitAllocationMethod.Reauction;

    public bool IsCentral => Method is VisitAllocationMethod.Strategy or VisitAllocationMethod.Search;

    public double Effort => Allocation.Options.Effort;

    /// <summary>
    /// The settings of a flight with a visit leg. If the strategy cannot plan it, contract net is used, with a warning.
    /// </summary>
    public static VisitSettings Of(ScenarioReading scenario, FlightPlan plan)
    {
        AllocationSettings allocation = scenario.Allocation;
        var settings = new VisitSettings(MethodOf(scenario), allocation, scenario.Strategies);
        string strategy = allocation.Strategy.Name;
        if (!settings.HasCalls && plan.HasTeams)
        {
            string planner = scenario.IsByAwardRule ? "rule: central" : strategy;
            scenario.Note($"the points are allocated by contract-net instead of {planner}: some need a team");
            return settings with { Method = VisitAllocationMethod.Reauction };
        }

        if (scenario.HasPeers || scenario.IsByAwardRule)
        {
            return settings;
        }

        if (settings.HasCalls)
        {
            scenario.Note(
                $"with allocation.outside, {strategy} plans no routes, and only decides the call for each point");
            return settings;
        }

        IAllocator allocator = settings.NewAllocator();
        if (plan.Legs.OfType<VisitLeg>().Select(leg => allocator.Objection(VisitAssignmentProblem.Whole(plan, leg)))
            .FirstOrDefault(objection => objection is not null) is string reason)
        {
            scenario.Note($"the points are allocated by contract-net instead of {strategy}: {reason}");
            return settings with { Method = VisitAllocationMethod.Reauction };
        }

        string[] names = [.. plan.Drones.Select(drone => FlightPlan.NameOf(drone.Index, plan.Drones.Count))];
        return settings with
        {
            Bundles = BundleProtocol.Of(
                scenario.Strategies, allocation.Strategy, allocation.Options,
                () => allocation.Topology.LinksOf(scenario, names)),
        };
    }

    public IAllocator NewAllocator() => Strategies.CreateAllocator(Allocation.Strategy.Name, Allocation.Options);

    /// <summary>
    /// The method for a scenario. An external program is asked only in calls, since each of its answers is awaited and
    /// stored.
    /// </summary>
    private static VisitAllocationMethod MethodOf(ScenarioReading scenario) => scenario switch
    {
        { AreAwardsFinal: true } or { HasPeers: true } => VisitAllocationMethod.Calls,
        { Allocation.Strategy.Family: StrategyFamily.Central } => VisitAllocationMethod.Strategy,
        { IsByAwardRule: false } => VisitAllocationMethod.Bundles,
        { Allocation.Options.Rule: StrategyOptions.PlainRule } => VisitAllocationMethod.Calls,
        { Allocation.Options.Rule: StrategyOptions.CentralRule } => VisitAllocationMethod.Search,
        _ => VisitAllocationMethod.Reauction,
    };
}
