using TaskSwarm.Crews.Recovery;
using TaskSwarm.Kernel.Allocation;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;
using TaskSwarm.Scenarios.Format;

namespace TaskSwarm.Crews;

/// <summary>
/// The agents, tasks and allocation settings of a scenario, in the form that a crew's agents use. Immutable and shared.
/// </summary>
internal sealed partial record CrewPlan
{
    /// <summary>
    /// All agents and tasks of the scenario, as one allocation problem. Agent i has id i + 1 in the run, since the
    /// dispatcher is agent 0; task i has id i unless it was <see cref="Added"/>. All times are absolute; Now
    /// is the opening.
    /// </summary>
    public required AllocationProblem Whole { get; init; }

    /// <summary>
    /// How many tasks at the end of the list were added by forks. They are numbered after all other tasks and parts, so
    /// that existing numbers do not change.
    /// </summary>
    public int Added { get; init; }

    /// <summary>
    /// A type number for each agent, -1 or more. Agents of one type have the same durations, costs and needs for all
    /// tasks, so a large crew can be examined by type. Empty if these values are specific to each agent and task; such
    /// a crew gets no directory unless the scenario asks for one.
    /// </summary>
    public IReadOnlyList<int> AgentTypes { get; init; } = [];

    /// <summary>The largest crew in which a contract net always calls all agents unless the scenario says otherwise.
    /// </summary>
    internal int MaxAsked { get; init; } = 100;

    /// <summary>Whether the crew is too large for a dispatcher to consider all of it for each task.</summary>
    internal bool IsLarge => Whole.Agents.Count > MaxAsked;

    /// <summary>The earliest start of work. The time before it is for planning.</summary>
    public SimTime Opening { get; init; }

    /// <summary>
    /// When the dispatcher learns of each task; <see cref="SimTime.Zero"/>, or an empty list, for the start of
    /// planning.
    /// </summary>
    public IReadOnlyList<SimTime> KnownFrom { get; init; } = [];

    /// <summary>Whether the transfers of an agent share its bandwidth; otherwise each has all of it.</summary>
    internal bool SharesLinks { get; init; }

    /// <summary>
    /// Whether the objective is the kind's default, to which heuristic terms may be added. An objective that the
    /// scenario states is followed exactly.
    /// </summary>
    internal bool HasDefaultObjective { get; init; }

    /// <summary>
    /// Whether awards may be inserted anywhere in a queue, and re-auctions search for better queues. True for the
    /// built-in contract nets, unless the rule is <c>plain</c>.
    /// </summary>
    internal bool ImprovesQueues => Strategy.Family == StrategyFamily.ContractNet
        && Strategy.Rules.Contains(StrategyOptions.PlainRule) && Options.Rule != StrategyOptions.PlainRule;

    /// <summary>Whether a contract net auctions held tasks again.</summary>
    internal bool HasReauctions => Options.Rule != StrategyOptions.PlainRule && ContractNet.Directory is null;

    /// <summary>Whether the kind's workers can price their queues in a <see cref="Lots.QueueMarket"/>.</summary>
    internal bool HasMarket { get; init; }

    /// <summary>Whether re-auctions are by bids, and not a central search.</summary>
    internal bool ReauctionsByBids => ImprovesQueues && Options.Rule != StrategyOptions.CentralRule;

    /// <summary>Whether a dispatcher allocates by bids alone, so that workers tell it times, and neither places nor
    /// speeds.</summary>
    internal bool PlansByBids => !HasPeers && Strategy.Family switch
    {
        StrategyFamily.Central => false,
        StrategyFamily.ContractNet =>
            Options.Rule != StrategyOptions.CentralRule && (ReauctionsByBids || !HasReauctions),
        _ => true,
    };

    /// <summary>Whether re-auctions by bids trade lots, or else are a <see cref="Passes.PassMarket"/>. A worker can
    /// price a queue only if no other worker's times depend on it. Nor does that price know of tasks that are yet to
    /// arrive, or that may be left out.</summary>
    internal bool TradesLots => HasMarket && !HasArrivals && !Whole.Objective.HasOptionalTasks()
        && !Whole.HasPrecedence && !Whole.Tasks.Any(static task => task.IsCoalition);

    /// <summary>Whether the crew has no dispatcher, so that workers order their own queues.</summary>
    internal bool HasPeers { get; init; }

    /// <summary>Where the dispatcher stands; null if it has no place, and so is in every agent's range.</summary>
    internal Vec3? DispatcherPlace { get; init; }

    /// <summary>The shortest radio range, in metres; null if the network does not depend on distance.</summary>
    internal double? RadioReach { get; init; }

    /// <summary>Whether the bytes of inputs stand for parts that are carried from agent to agent.</summary>
    internal bool MovesParts { get; init; }

    /// <summary>The allocation strategy.</summary>
    public required Strategy Strategy { get; init; }

    /// <summary>Creates the parts of the strategy.</summary>
    public required StrategyCatalog Strategies { get; init; }

    /// <summary>The scenario's options for the strategy.</summary>
    public StrategyOptions Options { get; init; } = new();

    /// <summary>Timeouts and limits of awards, heartbeats and calls.</summary>
    public ContractNetOptions ContractNet { get; init; } = new();

    /// <summary>Simulated computing time of a central strategy for each placement tried.</summary>
    public SimDuration ThinkingStep { get; init; }

    /// <summary>
    /// The usual one-way latency between agents, without jitter. Reports of completion are sent this long before the
    /// end of the work, so that they arrive at the end, or later with jitter, but never earlier.
    /// </summary>
    public SimDuration Latency { get; init; }

    /// <summary>
    /// The greatest message delay between agents, jitter included: the length of a round in consensus strategies.
    /// Longer delays only postpone the agreement.
    /// </summary>
    public SimDuration TalkTime { get; init; }

    /// <summary>Null if every link has the usual <see cref="Latency"/>.</summary>
    internal LinkLatencies? Latencies { get; init; }

    /// <summary>The delay after which a message has either arrived or been lost; at least a microsecond.</summary>
    internal SimDuration Arrival => new(Math.Max(1, Math.Max(TalkTime.Micros, Latency.Micros)));

    /// <summary>The scenario's seed, for random draws that must be equal under all strategies.</summary>
    public ulong Seed { get; init; }

    /// <summary>Which tasks take longer than expected; null if none does.</summary>
    public StragglerModel? Stragglers { get; init; }

    /// <summary>The checkpoints and failures of each task; empty in kinds without them. The durations of
    /// <see cref="Whole"/> include the checkpoints.</summary>
    internal IReadOnlyList<TaskRecoveryModels> Recoveries { get; init; } = [];

    /// <summary>Each agent's price per slot and second; empty if costs do not depend on duration.</summary>
    internal IReadOnlyList<double> Prices { get; init; } = [];

    /// <summary>The divisible tasks.</summary>
    public IReadOnlyList<DivisibleTask> Divisible { get; init; } = [];

    /// <summary>
    /// The communication graph of consensus strategies, as pairs of agent indices; null for a complete graph.
    /// </summary>
    public IReadOnlyList<(int From, int To)>? Links { get; init; }

    /// <summary>Names of the skills by bit number; empty if skills have no names.</summary>
    public IReadOnlyList<string> SkillNames { get; init; } = [];

    /// <summary>The latency from one agent to another, by their indices; -1 is the dispatcher.</summary>
    internal SimDuration LatencyOf(int from, int to) =>
        Latencies?.Between(CrewAgents.AgentOf(from), CrewAgents.AgentOf(to)) ?? Latency;

    /// <summary>The least time from a message of the dispatcher to an agent's answer.</summary>
    internal SimDuration RoundTripTo(int agent) => LatencyOf(-1, agent) + LatencyOf(agent, -1);

    /// <summary>The names of the skills in a bit mask; their numbers if they have none.</summary>
    internal IReadOnlyList<string> SkillsOf(ulong bits) =>
    [
        .. Enumerable.Range(0, 64).Where(b => (bits >> b & 1) != 0)
            .Select(b => b < SkillNames.Count ? SkillNames[b] : FormattableString.Invariant($"number {b}")),
    ];

    /// <summary>Whether the dispatcher learns of tasks after the opening, other than those that forks have added.
    /// </summary>
    internal bool HasArrivals => KnownFrom.SkipLast(Added).Any(known => known > Opening);

    /// <summary>
    /// Whether a directory would cost little quality. A directory knows no costs or durations per agent and task, and
    /// rules out re-auctions, which gain most before the opening.
    /// </summary>
    private bool SuitsDirectory =>
        AgentTypes.Count > 0 && Whole.Objective is { IsTimed: true, Cost: 0 } && !IsReauctionedBeforeOpening;

    private bool IsReauctionedBeforeOpening => !HasArrivals && Options.Rule != StrategyOptions.PlainRule
        && (long)Whole.Agents.Count * (Whole.Tasks.Count - Added) <= Protocols.Reauction.Tries * Options.Effort;

    /// <summary>Adds a directory to the plan if the crew is large and would lose little quality by it.</summary>
    internal CrewPlan ForItsSize(ScenarioReading scenario)
    {
        DirectoryOptions? directory = ContractNet.Directory;
        if (directory is null && SuitsDirectory)
        {
            // A directory does not know set-up times: with 8 machines called, jobs spend 5% longer in a shop.
            int? first = Whole.Travel is null ? null : 16;
            directory = scenario.ForFleet(Whole.Agents.Count, MaxAsked, first).ContractNet.Directory;
        }

        return IsLarge && directory is not null
            ? this with { ContractNet = ContractNet with { Directory = directory with { ForgivesLateness = true } } }
            : this;
    }

    /// <summary>Creates the plan of a scenario from its common sections, and its agents and tasks.</summary>
    public static CrewPlan Of(ScenarioReading scenario, AllocationProblem whole)
    {
        ArgumentNullException.ThrowIfNull(scenario);
        ArgumentNullException.ThrowIfNull(whole);
        AllocationSettings allocation = WithHeartbeat(scenario, whole);
        scenario.ObjectiveText = ObjectiveWords.Of(
            whole.Objective, hasDue: whole.Tasks.Any(static task => task.Due < SimTime.Never),
            isWeighted: whole.Tasks.Any(static task => task.Weight != 1));
        LinkLatencies? latencies =
            scenario.LatenciesOf([CrewAgents.DispatcherName, .. whole.Agents.Select(a => a.Name)]);
        return new CrewPlan
        {
            HasDefaultObjective = allocation.Objective is null,
            HasPeers = scenario.HasPeers,

            // The solvers know no transfers to or from a team.
            Whole = latencies is null || whole.Tasks.Any(task => task.IsCoalition) ? whole : whole.With(latencies),
            Latencies = latencies,
            Opening = whole.Now,
            Strategy = allocation.Strategy,
            Strategies = scenario.Strategies,
            Options = allocation.Options,
            ContractNet = allocation.ContractNet with
            {
                // Inputs may take hours, and asking for them each second would fill the day with windows.
                RetryAfter = new SimDuration(
                    Math.Max(allocation.ContractNet.RetryAfter.Micros, allocation.ContractNet.Heartbeat.Micros / 4)),
            },
            ThinkingStep = allocation.Thinking,
            Latency = scenario.Link.Latency,
            RadioReach = scenario.ShortestReach,
            TalkTime = scenario.TalkTime,
            Links = allocation.Topology.LinksOf(scenario, [.. whole.Agents.Select(a => a.Name)]),
            Seed = scenario.Seed,
        };
    }

    private static AllocationSettings WithHeartbeat(ScenarioReading scenario, AllocationProblem whole)
    {
        // Only a sample of the tasks, since finding an agent for a task may take time linear in the crew's size.
        const int Sampled = 200;
        int count = Math.Min(Sampled, whole.Tasks.Count);
        IEnumerable<SimDuration> work = Enumerable.Range(0, count)
            .Select(i => (int)((long)i * whole.Tasks.Count / count))
            .SelectMany(task => Enumerable.Range(0, whole.Agents.Count).Select(agent => whole.Duration[agent, task])
                .Where(double.IsFinite).Take(1))
            .Select(micros => new SimDuration((long)micros));
        IEnumerable<SimDuration> windows = whole.Tasks
            .Select(task => (task.Release, End: SimTime.Min(task.Due, SimTime.Min(task.Deadline, task.LatestStart))))
            .Where(window => window.End < SimTime.Never).Select(window => window.End - window.Release).Order();
        SimTime last = whole.Tasks.Select(task => SimTime.Min(task.Release, scenario.End)).Append(whole.Now).Max();
        SimDuration? usualWindow = windows.ToArray() is [_, ..] all ? all[all.Length / 2] : null;
        return scenario.ForWork(work, last - whole.Now, usualWindow, whole.Agents.Count);
    }
}

/// <summary>A task that may be split into parts, which agents do independently.</summary>
/// <param name="Task">Its index in the plan.</param>
/// <param name="LeastParts">Minimum number of parts; 1 or more.</param>
/// <param name="GreatestParts">Maximum number of parts.</param>
/// <param name="Overhead">The time that each part takes beyond its share of the work.</param>
internal sealed record DivisibleTask(int Task, int LeastParts, int GreatestParts, SimDuration Overhead)
{
    /// <summary>Tasks of the same family share one learned granularity.</summary>
    public string Family { get; init; } = "";
}
