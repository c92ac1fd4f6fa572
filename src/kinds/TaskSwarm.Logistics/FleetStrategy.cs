using TaskSwarm.Kernel.Allocation;
using TaskSwarm.Kernel.Faults;
using TaskSwarm.Kernel.Routing;
using TaskSwarm.Logistics.Agents;
using TaskSwarm.Logistics.Reauction;
using TaskSwarm.Routing.Lots;
using TaskSwarm.Scenarios.Format;

namespace TaskSwarm.Logistics;

/// <summary>Works out what a strategy and its rule mean for a fleet, and warns where that is less than the name says.
/// </summary>
internal sealed class FleetStrategy(ScenarioReading<LogisticsSections> scenario)
{
    public const string Usual = "contract-net";
    public const string Router = "large-neighbourhood-search";

    /// <summary>Their names promise a search, which can only be one among the bids of a batch.</summary>
    private static readonly string[] Solvers = ["mip", "lp", "genetic", "annealing", "quantum-annealing", "adaptive"];

    /// <summary>Whether vehicles bid in re-auctions only because the scenario says nothing else.</summary>
    public bool BidsByDefault =>
        scenario.IsByAwardRule && !scenario.HasPeers && !scenario.HasOutsideRules && Section.Enabled
        && Rule is null && Section.Rounds is null;

    /// <summary>Whether the vehicles run an auction or a consensus by messages.</summary>
    public bool HasBundles => IsAuctionOrConsensus && !scenario.HasPeers && ObstacleToBundles is null;

    /// <summary>What follows the awards. The days of a comparison of fleets only need a plan.</summary>
    public ReauctionOptions Reauction => new()
    {
        IsEnabled = Section.Enabled && Rule != StrategyOptions.PlainRule && !HasBundles && !scenario.HasOutsideProgram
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

    /// <summary>Null unless it <see cref="HasBundles"/>.</summary>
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

    /// <summary>Warns of what the strategy cannot do for these orders and faults.</summary>
    public void WarnOfDay(FleetPlan plan, IReadOnlyList<Fault> faults)
    {
        if (!scenario.HasPeers && faults.OfType<Fault.Lie>().Any())
        {
            WarnOfLie(plan);
        }

        bool hasLaterCalls =
            faults.Count > 0 || plan.Requests.Any(request => request.ReleaseMicros > plan.PlanningEndMicros);
        if (HasBundles && hasLaterCalls && plan.Requests.DistinctBy(request => request.Priority).Count() > 1)
        {
            scenario.Note($"warning: the awards of {Strategy.Name} are final, so during the day no order displaces one "
                + "of a lower priority");
        }
    }

    /// <summary>Says why a vehicle that lies may keep its orders.</summary>
    private void WarnOfLie(FleetPlan plan)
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
