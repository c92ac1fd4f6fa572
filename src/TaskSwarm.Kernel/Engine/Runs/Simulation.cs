using System.Collections.Immutable;
using System.Collections.ObjectModel;
using System.ComponentModel;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Answers;
using TaskSwarm.Kernel.Audits;
using TaskSwarm.Kernel.Faults;
using TaskSwarm.Kernel.Forks;
using TaskSwarm.Kernel.Metrics;
using TaskSwarm.Kernel.Monitors;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.Kernel.Runs;

/// <summary>The complete input of a run. Immutable: the same object can be run any number of times.</summary>
public sealed record Simulation
{
    /// <summary>The scenario's name.</summary>
    public required string Name { get; init; }

    /// <summary>What the scenario is about, in a sentence; empty if it does not say.</summary>
    public string Description { get; init; } = "";

    /// <summary>The scenario's kind, such as <c>logistics</c>.</summary>
    public required string Kind { get; init; }

    /// <summary>The allocation strategy's name.</summary>
    public required string Strategy { get; init; }

    /// <summary>The seed of every random stream.</summary>
    public required ulong Seed { get; init; }

    /// <summary>The last instant at which events take place.</summary>
    public required SimTime End { get; init; }

    /// <summary>The virtual network; its smallest latency is the lookahead.</summary>
    public required NetworkModel Network { get; init; }

    /// <summary>The initial agents; their numbers are their indices in this list.</summary>
    public required IReadOnlyList<AgentBlueprint> Agents { get; init; }

    /// <summary>The squads. An agent's squad must be among them.</summary>
    public IReadOnlyList<SquadSpec> Squads { get; init; } =
        [new SquadSpec(SquadSpec.DefaultName, SupervisionPolicy.Default)];

    /// <summary>Whether a squad has a <see cref="SupervisionPolicy.Decider"/>.</summary>
    internal bool HasDecider => Squads.Any(static squad => squad.Policy.HasDecider || squad.OnEscalation.HasDecider);

    /// <summary>The shape of space.</summary>
    public WorldSpec World { get; init; } = WorldSpec.Unbounded;

    /// <summary>
    /// The interval at which bodies move and must see each other's new positions; null if there is none.
    /// </summary>
    public SimDuration? BodyPeriod { get; init; }

    /// <summary>The lookahead, or the <see cref="BodyPeriod"/> if that is shorter, since bodies are published only
    /// between windows.</summary>
    internal SimDuration WindowLength =>
        BodyPeriod is SimDuration period && period < Network.Lookahead ? period : Network.Lookahead;

    /// <summary>Where on the Earth the run takes place; null for a scenario in metres. Agents never see it.</summary>
    public MapProjection? Map { get; init; }

    /// <summary>When the run takes place; null if the scenario has no date. Agents never see it.</summary>
    public RunCalendar? Calendar { get; init; }

    /// <summary>The instant of 00:00 if the scenario has clock times but no date; otherwise null.</summary>
    public SimTime? Midnight { get; init; }

    /// <summary>The failures injected by the scenario.</summary>
    public IReadOnlyList<Fault> Faults { get; init; } = [];

    /// <summary>How the run handles a bug in an agent.</summary>
    public ErrorPolicy OnError { get; init; } = ErrorPolicy.Escalate;

    /// <summary>Who answers the questions of agents, by name; see <see cref="AgentContext.Ask"/>. A responder gets the
    /// text of a question, on any thread and several at a time. If it throws, the run stops and can be resumed.
    /// </summary>
    public IReadOnlyDictionary<string, Func<string, CancellationToken, Task<string>>> Responders { get; init; } =
        ReadOnlyDictionary<string, Func<string, CancellationToken, Task<string>>>.Empty;

    /// <summary>The language models that agents ask.</summary>
    [EditorBrowsable(EditorBrowsableState.Never)]
    public IReadOnlyList<ChatEndpoint> ChatEndpoints { get; init; } = [];

    /// <summary>Whether a program outside the run makes the bids; see <see cref="OutsideRules"/>.</summary>
    internal bool HasOutsideBids { get; init; }

    /// <summary>Whether a program outside the run chooses the winners.</summary>
    internal bool HasOutsideAwards { get; init; }

    /// <summary>Whether a program outside the run holds a part of the agents' state, which snapshots do not contain;
    /// see <see cref="ExternalAgentDialogue"/>.</summary>
    internal bool HasOutsideState { get; init; }

    /// <summary>The class of this program that makes the bids; null if there is none.</summary>
    internal Type? BidRule { get; init; }

    internal bool HasUserBids => HasOutsideBids || BidRule is not null;

    /// <summary>The agents whose bids the user's code makes; null for all.</summary>
    internal IReadOnlySet<AgentId>? Bidders { get; init; }

    /// <summary>
    /// Distinguishes the dialogues of a fork from those of its parent run; 0 if the run is not a fork.
    /// </summary>
    internal ulong ForkKey { get; init; }

    /// <summary>Whether agents get answers from outside the run, as from a Python function.</summary>
    public bool AsksOutside =>
        HasOutsideBids || HasOutsideAwards || HasOutsideState || Responders.Count + ChatEndpoints.Count > 0;

    /// <summary>The failover settings of each leader that can be replaced.</summary>
    internal IReadOnlyDictionary<AgentId, Role> Roles { get; init; } = ReadOnlyDictionary<AgentId, Role>.Empty;

    /// <summary>The protocols of the roles that have one, by the leaders' numbers.</summary>
    internal IEnumerable<ILeaderFailoverProtocol> RoleProtocols =>
        Roles.OrderBy(static role => role.Key).Select(static role => role.Value.Protocol)
            .OfType<ILeaderFailoverProtocol>();

    /// <summary>The agent that models what other agents sense and act on directly; null if there is none. Its messages
    /// need no radio, so they do not count as traffic, and pass even if an agent is silent.</summary>
    internal AgentId? SensedWorld { get; init; }

    /// <summary>The agent that models the queues in which other agents wait; null if there is none. Its messages bypass
    /// the network.</summary>
    [EditorBrowsable(EditorBrowsableState.Never)]
    public AgentId? SensedQueues { get; init; }

    /// <summary>The <see cref="SharedChannel"/>; null if each agent has a link of its own.</summary>
    internal AgentId? Channel { get; init; }

    /// <summary>What the strategy minimises, in words for the summary; null if the kind does not say.</summary>
    internal string? Objective { get; init; }

    /// <summary>The longest time until missing heartbeats reveal a failure; null if the kind does not say.</summary>
    public SimDuration? FailureNoticedWithin { get; init; }

    /// <summary>
    /// Whether the failure detector adapts, so that <see cref="FailureNoticedWithin"/> grows where heartbeats get lost.
    /// </summary>
    internal bool HasAccrualDetector { get; init; }

    /// <summary>The heartbeat interval if it was derived from the workload; null if the scenario states it.</summary>
    internal SimDuration? DerivedHeartbeat { get; init; }

    /// <summary>The sweep to suggest, as <c>path=a,b,c</c>, if the scenario has no other strategy to compare with.
    /// Empty for no suggestion; null if there is another strategy.</summary>
    public string? Sweep { get; init; }

    /// <summary>Static facts about tasks and agents; null if there are none.</summary>
    [EditorBrowsable(EditorBrowsableState.Never)]
    public IScenarioFacts? Facts { get; init; }

    /// <summary>Makes what a user should read before the run; null if the kind has nothing to say.</summary>
    [EditorBrowsable(EditorBrowsableState.Never)]
    public Func<Briefing>? Briefing { get; init; }

    /// <summary>Whether a program's code defines the squads, so that they may differ from those of a stored run of the
    /// same scenario.</summary>
    internal bool HasSquadsInCode { get; init; }

    /// <summary>The unconfirmed guesses that were made in reading the scenario's tables.</summary>
    internal IReadOnlyList<InputTableAssumption> Assumptions { get; init; } = [];

    /// <summary>How many agents could do tasks, in a run that has neither facts nor a leader.</summary>
    internal int Workers { get; init; }

    /// <summary>The metrics that a user's program computes at the end. They may read any agent, so in a distributed run
    /// every process sends its agents' final states to the process that computes the result.</summary>
    internal IReadOnlyList<(string Name, bool? HigherIsBetter)> Measures { get; init; } = [];

    /// <summary>Stands in for <see cref="IScenarioFacts.Unannounced"/> in a kind without facts.</summary>
    public Func<Predicate<TaskId>, IEnumerable<TaskSpec>>? Unannounced { get; init; }

    /// <summary>The safety rule whose limits <c>stress</c> searches for; null if the kind has no such rule.</summary>
    [EditorBrowsable(EditorBrowsableState.Never)]
    public Safeguard? Safeguard { get; init; }

    /// <summary>What forks may change; null if the kind has no rules of its own for them.</summary>
    public ForkPolicy? Forks { get; init; }

    /// <summary>The randomly varying days on which the routes can be driven; null for a kind without routes.</summary>
    public IVaryingDays? Days { get; init; }

    /// <summary>For a fork, the scenarios before this one, oldest first. Only readers may depend on them: the nodes of
    /// a cluster know the last scenario only.</summary>
    internal IReadOnlyList<(SimTime Until, Simulation Scenario)> Past { get; init; } = [];

    /// <summary>Describes the fixed parts of the run's animation. Called only when somebody watches.</summary>
    public Func<Scene> Scene { get; init; } = static () => new Scene();

    /// <summary>How the kind describes its runs.</summary>
    public KindVocabulary Vocabulary { get; internal init; } = KindVocabulary.Default;

    /// <summary>The file formats in which the kind can export its runs.</summary>
    internal IReadOnlyList<RunExport> Exports { get; init; } = [];

    /// <summary>Desired directions of the kind's own metrics.</summary>
    public IReadOnlyList<MetricGoal> MetricGoals { get; init; } = [];

    /// <summary>The key figures that summarise the run.</summary>
    public IReadOnlyList<KeyFigure> KeyFigures { get; init; } = KeyFigure.Usual;

    /// <summary>Makes the readers of one run: metrics, monitors of the kind, plots, plans.</summary>
    public Func<IReadOnlyList<IRunReader>> CreateReaders { get; init; } = static () => [];

    /// <summary>Makes the monitors that runs of every kind have; scenarios get
    /// <see cref="StandardMonitors.Create"/>.</summary>
    public Func<IReadOnlyList<IRunReader>> CreateMonitors { get; init; } = static () => [];

    /// <summary>Makes the audits of the kind; <see cref="AuditReport"/> has the part that all kinds share.</summary>
    [EditorBrowsable(EditorBrowsableState.Never)]
    public Func<IReadOnlyList<RunAudit>> CreateAudits { get; init; } = static () => [];

    /// <summary>Makes the kind's part of the account of a stored run.</summary>
    [EditorBrowsable(EditorBrowsableState.Never)]
    public Func<KindAccount> CreateAccount { get; init; } = static () => new KindAccount();

    /// <summary>Makes the kind's referee for one run of <c>stress --storms</c>.</summary>
    public Func<StormReferee> CreateReferee { get; init; } = static () => new StormReferee();

    /// <summary>Events marked <see cref="Codec.OfNewScenariosAttribute"/> that this scenario can cause, although older
    /// versions could load it. Runs of this scenario by those versions cannot resume under their own id.</summary>
    [EditorBrowsable(EditorBrowsableState.Never)]
    public IReadOnlyList<Type> AddedEvents { get; init; } = [];

    internal ILeaderFailoverProtocol? ProtocolOf(AgentId leader) => Roles.GetValueOrDefault(leader)?.Protocol;
}

/// <summary>
/// A window of simulated time, from <see cref="Start"/> to before <see cref="End"/>, in which no agent can receive a
/// message sent in the same window (YAWNS: Nicol, "The cost of conservative synchronization in parallel discrete event
/// simulations", JACM 40(2), 1993).
/// </summary>
/// <param name="Number">From 1.</param>
/// <param name="Start">Time of the earliest pending event in any region.</param>
/// <param name="End">At most one lookahead later.</param>
public readonly record struct Window(long Number, SimTime Start, SimTime End);
