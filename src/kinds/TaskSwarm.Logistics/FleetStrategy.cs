using TaskSwarm.Kernel.Allocation;
using TaskSwarm.Kernel.Faults;
using TaskSwarm.Kernel.Routing;
using TaskSwarm.Logistics.Agents;
using TaskSwarm.Logistics.Reauction;
using TaskSwarm.Routing;
using TaskSwarm.Routing.Lots;
using TaskSwarm.Scenarios.Format;

namespace TaskSwarm.Logistics;

/// <summary>Derives a fleet's planning options (re-auction, bundle protocol) from the scenario's strategy and rule, and
/// warns if the strategy does less for a fleet than its name suggests.</summary>
internal sealed class FleetStrategy(ScenarioReading<LogisticsSections> scenario)
{
    public const string Usual = "contract-net";
    public const string Router = "large-neighbourhood-search";

    /// <summary>Strategies whose names suggest a route search, but which only match the orders of a batch to vehicles.
    /// </summary>
    private static readonly string[] Solvers = ["mip", "lp", "genetic", "annealing", "quantum-annealing", "adaptive"];

    /// <summary>Whether vehicles bid in re-auctions only by default: the scenario sets neither a rule nor a number of
    /// rounds.</summary>
    public bool BidsByDefault =>
        scenario.IsByAwardRule && !scenario.HasPeers && !scenario.HasOutsideRules && Section.Enabled
        && Rule is null && Section.Rounds is null;

    /// <summary>Whether vehicles bid for bundles of orders, by an auction or consensus protocol.</summary>
    public bool HasBundles => IsAuctionOrConsensus && !scenario.HasPeers && ObstacleToBundles is null;

    /// <summary>The options for improving routes after the first awards. Sample days of a fleet comparison only need a
    /// good plan, so by default they are planned centrally.</summary>
    public ReauctionOptions Reauction => new()
    {
        IsEnabled = Section.Enabled && Rule != StrategyOptions.PlainRule && !HasBundles && !scenario.AreAwardsFinal
            && (scenario.IsByAwardRule || IsSearchAskedFor),
        IsCentral = Rule == StrategyOptions.CentralRule || (BidsByDefault && scenario.Sections.SampleDay > 0),
        Rounds = Section.Rounds,
        ClusterSize = Section.ClusterSize,
        Swaps = Section.Swaps,
        Effort = scenario.Allocation.Options.Effort,
    };

    private Strategy Strategy => scenario.Allocation.Strategy;

    private string? Rule => scenario.Allocation.Options.Rule;

    private ReauctionSection Section => scenario.Sections.Reauction;

    private bool IsSearchAskedFor =>
        Rule is StrategyOptions.ReauctionRule or StrategyOptions.CentralRule || Section.Rounds is not null;

    private bool IsAuctionOrConsensus => Strategy.Family is StrategyFamily.Auction or StrategyFamily.Consensus;

    private string? ObstacleToBundles => scenario switch
    {
        { Sections.Districts: > 1 } => "districts",
        { Sections.FromPlan: not null } => "fromPlan",
        { HasOutsideProgram: true } => "allocation.outside",
        _ => null,
    };

    /// <summary>The auction or consensus protocol for the fleet; null unless <see cref="HasBundles"/> is true.
    /// </summary>
    public BundleProtocol? BundlesOf(IReadOnlyList<VehicleSpec> fleet)
    {
        if (!HasBundles)
        {
            return null;
        }

        return BundleProtocol.Of(
            scenario.Strategies, Strategy, scenario.Allocation.Options,
            () => scenario.Allocation.Topology.LinksOf(scenario, [.. fleet.Select(vehicle => vehicle.Name)]));
    }

    public void Warn()
    {
        if (scenario.IsByAwardRule || scenario.HasPeers || Strategy.Router is not null
            || scenario.Sections.FromPlan is { AsIs: true })
        {
            return;
        }

        string name = Strategy.Name;
        if (HasBundles)
        {
            scenario.WarnIfGiven($"the awards of {name} are final", "allocation.rule", "reauction.*");
            return;
        }

        if (IsAuctionOrConsensus || Solvers.Contains(name))
        {
            string cause = IsAuctionOrConsensus ? $"with {ObstacleToBundles}, " : "";
            scenario.Note(
                $"warning: {cause}{name} only matches batches of orders to vehicles, one order to each; the strategy "
                + $"that plans whole routes is {Router}");
        }

        if (Reauction.IsEnabled)
        {
            string field = Rule is null ? "reauction.rounds" : "allocation.rule";
            scenario.Note($"a search follows the awards of {name}, since {field} asks for one");
        }
        else if (Section.Enabled && Rule != StrategyOptions.PlainRule)
        {
            scenario.WarnIfGiven(
                $"no search follows {name} unless allocation.rule is reauction or central", "reauction.*");
        }
    }

    /// <summary>Warns if the strategy cannot handle this run's order priorities, prices or false bids as a user would
    /// expect.</summary>
    public void WarnOfDay(FleetPlan plan, IReadOnlyList<Fault> faults)
    {
        if (!scenario.HasPeers && faults.OfType<Fault.Lie>().Any())
        {
            WarnOfFalseBids(plan);
        }

        bool mindsPrices = !scenario.HasPeers && (scenario.IsByAwardRule || plan.Router is ITermsRouter);
        if (!mindsPrices && plan.Requests.Any(request => request.CostIfUnserved is not null))
        {
            string who = scenario.HasPeers ? "peers serve" : $"{Strategy.Name} serves";
            scenario.Note($"warning: {who} an order with costIfUnserved even if leaving it out would cost less");
        }

        bool hasLaterCalls =
            faults.Count > 0 || plan.Requests.Any(request => request.ReleaseMicros > plan.PlanningEndMicros);
        if (HasBundles && hasLaterCalls && plan.Requests.DistinctBy(request => request.Priority).Count() > 1)
        {
            scenario.Note($"warning: the awards of {Strategy.Name} are final, so during the day no order displaces one "
                + "of a lower priority");
        }
    }

    /// <summary>Tells the user why a <c>lie</c> fault (false bids) may have little effect under this strategy.
    /// </summary>
    private void WarnOfFalseBids(FleetPlan plan)
    {
        if (plan.Router is not null || plan.Reauction.Trades)
        {
            scenario.Note(
                "a lie changes only bids; central plans use true costs and undo it (to keep it: strategy contract-net "
                + "with rule: reauction)");
        }
        else if (!scenario.IsByAwardRule && !HasBundles && !plan.Reauction.IsEnabled)
        {
            scenario.Note($"warning: {Strategy.Name} gives each vehicle an order of a batch, whatever it bids, so a "
                + "lie hardly counts");
        }
        else if (scenario.Sections.Districts > 1)
        {
            scenario.Note("warning: a vehicle that lies keeps the orders that no other in its district can take");
        }
    }
}
