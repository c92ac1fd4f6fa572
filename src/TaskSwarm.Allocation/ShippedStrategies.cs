using System.ComponentModel;
using TaskSwarm.Allocation.Auctions;
using TaskSwarm.Allocation.ConsensusBundle;
using TaskSwarm.Allocation.ContractNet;
using TaskSwarm.Allocation.LinearProgramming;
using TaskSwarm.Allocation.Metaheuristics;
using TaskSwarm.Allocation.Routing;
using TaskSwarm.Allocation.Scheduling;
using TaskSwarm.Kernel.Allocation;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Peers;

namespace TaskSwarm.Allocation;

/// <summary>The allocation strategies of this project. A test checks that none is missing.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public static class ShippedStrategies
{
    /// <summary>All strategies, in the order of user-facing lists.</summary>
    public static IReadOnlyList<Strategy> All { get; } =
    [
        Central("static", "fixed in advance: round robin, by skill or by a table", o => new StaticAllocator(o)) with
        {
            Rules = StaticAllocator.Rules,
            Fields = ["table"],
            Replans = false,
        },
        Rule("priority", "most urgent first, to the first agent that can hold it", _ => new PriorityAllocator()) with
        {
            Replans = false,
            ReplansForUrgent = true,
        },
        Rule("load-balancing", "least loaded, two choices or work stealing", o => new LoadBalancer(o)) with
        {
            WatchesIdle = true,
            Rules = LoadBalancer.Rules,
        },
        Rule("spt", "list scheduling, shortest task first", _ => ListScheduler.ShortestFirst()),
        Rule("edd", "list scheduling, earliest due date first", _ => ListScheduler.EarliestDueFirst()),
        Rule("atc", "list scheduling, most urgent by value and slack first", _ =>
            ListScheduler.ApparentTardinessCost()),
        Central("fifo", "list scheduling, in the order in which inputs are done", _ => ListScheduler.FirstInFirstOut())
            with { PrefersCheaperAgents = true },
        Rule("longest-path", "list scheduling, longest path first", _ => ListScheduler.LongestPathFirst()),
        Rule("heft", "earliest finish by upward rank, in gaps (HEFT)", _ => new Heft()),
        Search("genetic", "evolution of plans with local improvement", o => new GeneticAllocator(o)) with
        {
            Fields = ["effort", "population", "generations"],
        },
        Search("annealing", "simulated annealing of plans", o => new AnnealingAllocator(o)) with
        {
            Fields = ["effort"],
        },
        Search("quantum-annealing", "path-integral annealing of a QUBO", o => new QuantumAnnealer(o)) with
        {
            Fields = ["effort", "generations"],
        },
        Rule("adaptive", "learns which strategy works best (bandit)", o => new AdaptiveAllocator(o)) with
        {
            // It passes all fields on to its arms.
            Fields = null,
        },
        new("contract-net", StrategyFamily.ContractNet, "each task to the lowest bid (FIPA contract net)")
        {
            Rules = ContractNetAllocator.Rules,
            Fields = ["effort", "maxRounds"],
            AwardRule = _ => new LowestCost(),
            Allocator = o => new ContractNetAllocator("contract-net", o, goesOn: false),
        },
        new("iterated-contract-net", StrategyFamily.ContractNet, "repeats the call while bids improve")
        {
            Rules = ContractNetAllocator.Rules,
            Fields = ["effort", "maxRounds"],
            AwardRule = o => new IteratedLowestCost(o.MaxRounds),
            Allocator = o => new ContractNetAllocator("iterated-contract-net", o, goesOn: true),
        },
        new("sequential-auction", StrategyFamily.Auction, "rounds; the lowest of all bids wins its task")
        {
            Fields = [],
            AuctionRule = _ => new SequentialAuction(),
            Protocol = () => new PeerAuction(),
            Allocator = _ => new AuctionAllocator(new SequentialAuction()),
        },
        new("combinatorial-auction", StrategyFamily.Auction, "rounds; the best set of bids on bundles wins")
        {
            Fields = [],
            AuctionRule = _ => new CombinatorialAuction(),
            Allocator = _ => new AuctionAllocator(new CombinatorialAuction()),
        },
        new("cbba", StrategyFamily.Consensus, "agents build bundles and agree (Choi, Brunet, How 2009)")
        {
            Fields = [],
            Consensus = (self, maxTasks) => new BundleConsensus(self, maxTasks),
            Allocator = _ => new ConsensusBundleAllocator(),
        },
        PeerStrategies.Of<SingleTaskConsensus>("cbaa", "idle peers agree on one task each (Choi, Brunet, How 2009)"),
        PeerStrategies.Of<PerformanceImpact>("pi", "peers trade by performance impact (Zhao, Meng, Chung 2016)"),
        Central(
            "large-neighbourhood-search", "vehicle routes by ruin and recreate, with annealing",
            _ => new RoutesOnly("large-neighbourhood-search")) with
        {
            Fields = ["effort"],
            Router = o => new LargeNeighbourhoodSearch(o.Effort),
        },
        Rule("lp", "linear relaxation, rounded; matching by levels", _ => new LpAllocator()),
        Search("mip", "the exact model, by CP-SAT in deterministic time", o => new MipAllocator(o.Effort)) with
        {
            Fields = ["effort"],
        },
    ];

    private static Strategy Central(string name, string description, Func<StrategyOptions, IAllocator> allocator) =>
        new(name, StrategyFamily.Central, description) { Replans = true, Fields = [], Allocator = allocator };

    /// <summary>A central strategy that does not search, so that the way in which it breaks ties shapes its plan.
    /// </summary>
    private static Strategy Rule(string name, string description, Func<StrategyOptions, IAllocator> allocator) =>
        Central(name, description, allocator) with { NeedsNeutralOrder = static _ => true };

    /// <summary>A central strategy that searches from the plans of rules. Where agents travel, those follow the file
    /// from place to place, which a short search does not undo.</summary>
    private static Strategy Search(string name, string description, Func<StrategyOptions, IAllocator> allocator) =>
        Central(name, description, allocator) with
        {
            Searches = true,
            NeedsNeutralOrder = static problem => problem.HasTravel,
        };
}
