using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Routing;

namespace TaskSwarm.Kernel.Allocation;

/// <summary>An allocation strategy: its description for users and the factories of its parts.</summary>
/// <param name="Name">The name in scenario files.</param>
/// <param name="Family">Its decision mechanism.</param>
/// <param name="Description">A short description.</param>
public sealed record Strategy(string Name, StrategyFamily Family, string Description)
{
    /// <summary>Variants that a scenario selects as <c>rule</c>; the first is the default. Empty if there are
    /// none.</summary>
    public IReadOnlyList<string> Rules { get; init; } = [];

    /// <summary>Whether a change triggers replanning of awarded tasks that have not started; if not, only unassigned
    /// tasks are planned.</summary>
    public bool Replans { get; init; }

    /// <summary>The optional fields of a scenario's <c>allocation</c> that the strategy reads from its
    /// <see cref="StrategyOptions"/>; null if not declared, in which case it may read any field.</summary>
    internal IReadOnlyList<string>? Fields { get; init; }

    /// <summary>Whether it searches for the best plan, so that a summary says if that is not proven to be found.
    /// </summary>
    internal bool Searches { get; init; }

    /// <summary>Whether an idle agent triggers planning.</summary>
    public bool WatchesIdle { get; init; }

    /// <summary>Whether a task that is more urgent than awarded ones triggers their replanning, although
    /// <see cref="Replans"/> is false.</summary>
    internal bool ReplansForUrgent { get; init; }

    /// <summary>Whether a crew must sort a problem into its <see cref="CanonicalProblemOrder"/> first, since the plan
    /// would otherwise depend on the order of the scenario file.</summary>
    internal Predicate<AllocationProblem> NeedsNeutralOrder { get; init; } = static _ => false;

    /// <summary>Whether a crew sorts its agents by cost and then by number of skills for this strategy, so that the
    /// file's order only breaks ties.</summary>
    internal bool PrefersCheaperAgents { get; init; }

    /// <summary>Creates the strategy's centralised allocator. Every strategy has one, except that of a
    /// <see cref="ControlMethod"/>.</summary>
    public required Func<StrategyOptions, IAllocator> Allocator { get; init; }

    /// <summary>Makes the award rule, in the family <see cref="StrategyFamily.ContractNet"/>.</summary>
    public Func<StrategyOptions, IAwardRule>? AwardRule { get; init; }

    /// <summary>Makes the auction's rule, in the family <see cref="StrategyFamily.Auction"/>.</summary>
    public Func<StrategyOptions, IAuctionRule>? AuctionRule { get; init; }

    /// <summary>Makes one agent's consensus state with a maximum bundle size, in the family
    /// <see cref="StrategyFamily.Consensus"/>.</summary>
    public Func<AgentId, int, IBundleConsensus>? Consensus { get; init; }

    /// <summary>Makes the router, where a central strategy plans the routes of vehicles.</summary>
    public Func<StrategyOptions, IRouter>? Router { get; init; }

    /// <summary>Makes one peer's protocol; see <c>PeerStrategies</c>, which is a layer above.</summary>
    internal Func<IStrategyPart>? Protocol { get; init; }

    /// <summary>A user's class that computes bids. If set, the strategy is each kind's default strategy with the bids
    /// of this class.</summary>
    internal Type? BidRule { get; init; }
}

/// <summary>The decision mechanism of a strategy during a run.</summary>
public enum StrategyFamily
{
    /// <summary>A dispatcher computes a plan, which takes simulated time, and sends it to the agents.</summary>
    Central,

    /// <summary>A dispatcher calls for proposals, one conversation per task
    /// (<see cref="Negotiation.IAwardRule"/>).</summary>
    ContractNet,

    /// <summary>A dispatcher offers many tasks at once, in rounds (<see cref="IAuctionRule"/>).</summary>
    Auction,

    /// <summary>The agents reach consensus without a dispatcher (<see cref="IBundleConsensus"/>).</summary>
    Consensus,

    /// <summary>A strategy only for peers: each peer runs its own instance of a protocol.</summary>
    Peers,
}

/// <summary>Strategy options of a scenario. Each strategy reads those that apply to it.</summary>
public sealed record StrategyOptions
{
    /// <summary>The contract-net rule without re-auction: awards are final.</summary>
    public const string PlainRule = "plain";

    /// <summary>The contract-net rule by which agents auction their tasks again after the awards.</summary>
    public const string ReauctionRule = "reauction";

    /// <summary>The contract-net rule by which agents disclose their routes or costs after the awards, and a search
    /// improves the plan.</summary>
    public const string CentralRule = "central";

    /// <summary>The selected variant, such as <c>round-robin</c>; null for the default.</summary>
    public string? Rule { get; init; }

    /// <summary>The fixed assignment of <c>static</c>: agent names by task names, in any order.</summary>
    public IReadOnlyDictionary<string, string> Table { get; init; } = new SortedDictionary<string, string>();

    /// <summary>The maximum number of bidding rounds per call in iterated strategies, and of improvement rounds in
    /// auctions.</summary>
    public int MaxRounds { get; init; } = 3;

    /// <summary>
    /// Effort limit of solvers and searches in deterministic units: seconds of CP-SAT's deterministic time; searches
    /// scale their iterations by it. 1 is the default.
    /// </summary>
    public double Effort { get; init; } = 1;

    /// <summary>Approximate limit on the placements tried per plan, whatever the effort; 0: no limit. For plans
    /// computed while a run waits; applied by strategies that improve by re-auction.</summary>
    public long MaxTries { get; init; }

    /// <summary>Population size; 0: the strategy's default.</summary>
    public int Population { get; init; }

    /// <summary>Generations or sweeps; 0: the strategy's default.</summary>
    public int Generations { get; init; }

    /// <summary>The names of the strategies among which an adaptive strategy chooses; empty for its default set.
    /// </summary>
    public IReadOnlyList<string> Arms { get; init; } = [];

    /// <summary>All known strategies, in which an adaptive strategy looks up its <see cref="Arms"/>; set by the
    /// catalogue.</summary>
    public IReadOnlyList<Strategy> Strategies { get; init; } = [];

    /// <summary>Number of past plans that an adaptive strategy considers; 0: the strategy's default.</summary>
    public int Window { get; init; }
}

/// <summary>The allocation strategies that scenarios can name.</summary>
public sealed class StrategyCatalog
{
    /// <summary>A catalogue of some strategies.</summary>
    /// <param name="strategies">The strategies in the order in which they are listed to users.</param>
    /// <exception cref="ArgumentException">Two strategies have the same name, unless the first is a peer protocol. A
    /// peer protocol is replaced by the later strategy, so that programs can keep their own <c>cbaa</c> or <c>pi</c>.
    /// </exception>
    public StrategyCatalog(IReadOnlyList<Strategy> strategies)
    {
        strategies =
        [
            .. strategies.Where((s, at) =>
                s.Family != StrategyFamily.Peers || strategies.Skip(at + 1).All(later => later.Name != s.Name)),
        ];
        if (strategies.GroupBy(s => s.Name).FirstOrDefault(g => g.Count() > 1) is { } twice)
        {
            throw new ArgumentException($"There are two strategies named '{twice.Key}'.", nameof(strategies));
        }

        All = strategies;
    }

    /// <summary>The strategies in the order in which they are listed to users.</summary>
    public IReadOnlyList<Strategy> All { get; }

    /// <summary>The strategies that a program has added to the shipped ones.</summary>
    internal IReadOnlyList<Strategy> Added { get; init; } = [];

    /// <summary>Given a kind and an unknown strategy name, returns a hint on what else the name refers to; null if
    /// there is no hint.</summary>
    internal Func<string, string, string?>? HintFor { get; init; }

    /// <summary>Makes the centralised form of a strategy.</summary>
    /// <exception cref="ArgumentException">There is no such strategy.</exception>
    public IAllocator CreateAllocator(string name, StrategyOptions options) =>
        Find(name).Allocator(options with { Strategies = All });

    /// <summary>Makes the award rule of a strategy of the family <see cref="StrategyFamily.ContractNet"/>.</summary>
    /// <exception cref="ArgumentException">There is no such strategy in the family.</exception>
    public IAwardRule CreateAwardRule(string name, StrategyOptions options) =>
        Part(name, s => s.AwardRule, "award rule")(options);

    /// <summary>Makes the rule of a strategy of the family <see cref="StrategyFamily.Auction"/>.</summary>
    /// <exception cref="ArgumentException">There is no such strategy in the family.</exception>
    public IAuctionRule CreateAuctionRule(string name, StrategyOptions options) =>
        Part(name, s => s.AuctionRule, "auction rule")(options);

    /// <summary>Makes one agent's consensus state, in the family <see cref="StrategyFamily.Consensus"/>.</summary>
    /// <exception cref="ArgumentException">There is no such strategy in the family.</exception>
    public IBundleConsensus CreateConsensus(string name, AgentId self, int maxTasks) =>
        Part(name, s => s.Consensus, "consensus")(self, maxTasks);

    /// <summary>Makes the router of a central strategy that plans the routes of vehicles.</summary>
    /// <exception cref="ArgumentException">There is no such strategy, or it plans no routes.</exception>
    public IRouter CreateRouter(string name, StrategyOptions options) => Part(name, s => s.Router, "router")(options);

    private T Part<T>(string name, Func<Strategy, T?> part, string what)
        where T : class =>
        part(Find(name)) ?? throw new ArgumentException($"The strategy '{name}' has no {what}.", nameof(name));

    private Strategy Find(string name) => All.FirstOrDefault(s => s.Name == name) ?? throw new ArgumentException(
        $"There is no strategy '{name}'; there are {string.Join(", ", All.Select(s => s.Name))}.", nameof(name));
}
