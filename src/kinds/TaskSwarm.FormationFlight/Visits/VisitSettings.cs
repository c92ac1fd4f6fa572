using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.Kernel.Allocation;
using TaskSwarm.Routing.Lots;
using TaskSwarm.Scenarios.Format;

namespace TaskSwarm.FormationFlight.Visits;

/// <summary>How the ground station allocates the points of a visit leg.</summary>
internal enum VisitMethod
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
internal sealed record VisitSettings(VisitMethod Method, AllocationSettings Allocation, StrategyCatalog Strategies)
{
    /// <summary>Null unless the method is <see cref="VisitMethod.Bundles"/>.</summary>
    public BundleProtocol? Bundles { get; init; }

    public bool HasCalls => Method is VisitMethod.Calls or VisitMethod.Reauction;

    public bool IsCentral => Method is VisitMethod.Strategy or VisitMethod.Search;

    public double Effort => Allocation.Options.Effort;

    /// <summary>
    /// The settings of a flight with a visit leg. If the strategy cannot plan it, contract net is used, with a warning.
    /// </summary>
    public static VisitSettings Of(ScenarioReading scenario, FlightPlan plan)
    {
        AllocationSettings allocation = scenario.Allocation;
        var settings = new VisitSettings(MethodOf(scenario), allocation, scenario.Strategies);
        string strategy = allocation.Strategy.Name;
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
        if (plan.Legs.OfType<VisitLeg>().Select(leg => allocator.Objection(VisitProblem.Whole(plan, leg)))
            .FirstOrDefault(objection => objection is not null) is string reason)
        {
            scenario.Note($"the points are allocated by contract-net instead of {strategy}: {reason}");
            return settings with { Method = VisitMethod.Reauction };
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
    private static VisitMethod MethodOf(ScenarioReading scenario) => scenario switch
    {
        { HasOutsideProgram: true } or { HasPeers: true } => VisitMethod.Calls,
        { Allocation.Strategy.Family: StrategyFamily.Central } => VisitMethod.Strategy,
        { IsByAwardRule: false } => VisitMethod.Bundles,
        { Allocation.Options.Rule: StrategyOptions.PlainRule } => VisitMethod.Calls,
        { Allocation.Options.Rule: StrategyOptions.CentralRule } => VisitMethod.Search,
        _ => VisitMethod.Reauction,
    };
}
