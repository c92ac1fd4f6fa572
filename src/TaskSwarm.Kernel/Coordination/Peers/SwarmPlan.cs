using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Allocation;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Kernel.Peers;

/// <summary>Which peers learn of a task without a message from another.</summary>
public enum KnownTo
{
    /// <summary>The nearest peer that is up and could do it, when it appears.</summary>
    Nearest,

    /// <summary>All peers, when it appears.</summary>
    All,

    /// <summary>Only those that come near it.</summary>
    Sensed,
}

/// <summary>What a scenario's common sections say about its peers.</summary>
/// <param name="World">The <see cref="PeerWorld"/> agent, which takes the place of the leader.</param>
/// <param name="Agents">The peers, with consecutive ascending ids.</param>
/// <param name="ContractNet">Timeouts and the heartbeat.</param>
/// <param name="TalkTime">The longest delay of a message.</param>
public sealed record PeerSettings(
    AgentId World, IReadOnlyList<AgentId> Agents, ContractNetOptions ContractNet, SimDuration TalkTime)
{
    /// <summary>Whether radio range is limited, so that distance can disconnect two peers.</summary>
    public bool HasRange { get; init; }

    /// <summary>Which peers learn of a task directly; null for the kind's default.</summary>
    public KnownTo? KnownTo { get; init; }

    /// <summary>How far a peer senses tasks and stranded loads, in metres; null if it does not.</summary>
    public double? SenseWithin { get; init; }

    /// <summary>Creates a peer's side of CBBA; null in a contract net.</summary>
    public Func<AgentId, IBundleConsensus>? Consensus { get; init; }

    /// <summary>The pairs of peers that can communicate, listed in both directions; null for all pairs.</summary>
    public IReadOnlySet<(AgentId From, AgentId To)>? Links { get; init; }

    /// <summary>The strategy's own protocol; null for CBBA and the contract net.</summary>
    internal Func<PeerProtocol>? Protocol { get; init; }

    internal PeerProtocol CreateProtocol(AgentId self) =>
        Protocol?.Invoke() ?? (Consensus is null ? new PeerCalls() : new PeerConsensus(Consensus(self)));
}

/// <summary>A task that peers share out.</summary>
/// <param name="Spec">The task; its number is its index in the plan.</param>
/// <param name="KnownFrom">When it appears; <see cref="SimTime.Never"/> if a peer has to discover it.</param>
/// <param name="Rank">Tasks of a lower rank are called for first.</param>
public sealed record PeerTask(TaskSpec Spec, SimTime KnownFrom, int Rank);

/// <summary>The tasks and rules of a swarm without a centre, shared by all its agents.</summary>
[Immutable]
public abstract class SwarmPlan(PeerSettings settings, IReadOnlyList<PeerTask> tasks)
{
    /// <summary>The scenario's settings for peers.</summary>
    public PeerSettings Settings => settings;

    /// <summary>The timeouts and limits of the peers' negotiations.</summary>
    public ContractNetOptions Options => settings.ContractNet;

    internal IReadOnlyList<PeerTask> Tasks => tasks;

    internal ILookup<TaskId, TaskId> Successors { get; } = tasks
        .SelectMany(static task => task.Spec.After, static (task, input) => (Input: input, task.Spec.Id))
        .ToLookup(static edge => edge.Input, static edge => edge.Id);

    internal ILookup<SimTime, TaskId> Arrivals { get; } = tasks.Where(static task => task.KnownFrom < SimTime.Never)
        .ToLookup(static task => task.KnownFrom, static task => task.Spec.Id);

    /// <summary>The delay after which a message has either arrived or been lost.</summary>
    public SimDuration Arrival => settings.TalkTime + new SimDuration(1);

    /// <summary>
    /// How long before taking a load a vehicle must look for it, so that the world's answer arrives in time.
    /// </summary>
    public SimDuration LookAhead => Arrival * 2;

    internal bool HasDeadlines { get; } = tasks.Any(static task => task.Spec.Deadline < SimTime.Never);

    /// <summary>Whether each peer reaches all other peers directly, unless a fault disconnects them.</summary>
    internal bool IsOneHop => settings is { HasRange: false, Links: null };

    /// <summary>The tasks by name, built lazily by whichever peer asks first.</summary>
    internal ILookup<string, TaskId> TasksByName =>
        field ??= tasks.ToLookup(static task => task.Spec.Name, static task => task.Spec.Id, StringComparer.Ordinal);

    /// <summary>Whether the tasks are a mission: all peers know them unless the scenario says otherwise, and each
    /// calls at once for the task that suits it best.</summary>
    public virtual bool IsMission => false;

    /// <summary>Whether tasks and peers have places.</summary>
    public virtual bool HasPlaces => true;

    internal KnownTo KnownTo => settings.KnownTo ?? (IsMission ? KnownTo.All : KnownTo.Nearest);

    /// <summary>Whether a begun task is a physical load, which its holder carries.</summary>
    public virtual bool AreLoads => false;

    /// <summary>Whether the built-in protocols use <see cref="Rebalancing"/>.</summary>
    internal virtual bool Rebalances => false;

    /// <summary>How often a peer that does not answer is called for one task.</summary>
    public virtual int MaxRounds => 1;

    /// <summary>The tasks that the scenario no longer wants, ascending.</summary>
    public virtual IEnumerable<int> Cancelled => [];

    internal PeerTask this[TaskId task] => tasks[task.Number];

    internal int IndexOf(AgentId peer) => peer.Index - settings.Agents[0].Index;

    /// <summary>Whether all peers learn of a task when it appears.</summary>
    internal bool IsCommon(TaskId task) => KnownTo == KnownTo.All && this[task].KnownFrom < SimTime.Never;

    /// <summary>
    /// Whether peers learn of a task only by sensing it. A task without a location cannot be sensed, so it is given to
    /// a peer instead.
    /// </summary>
    internal bool MustBeSensed(TaskId task) =>
        KnownTo == KnownTo.Sensed && HasPlaces && this[task].Spec.Locations.Count > 0;

    /// <summary>
    /// The exponential back-off: how long a peer leaves a task alone after <paramref name="setbacks"/> earlier failures
    /// with it.
    /// </summary>
    public SimDuration PauseAfter(int setbacks) =>
        Options.RetryAfter * (1L << Math.Min(setbacks, Options.MaxBackoffDoublings));

    /// <summary>Whether an agent could take part in a task if it had nothing else to do.</summary>
    public abstract bool CanDo(AgentId peer, TaskId task);

    /// <summary>Whether some agents, each of which could take part in a task, suffice for it.</summary>
    public virtual bool AreEnough(IEnumerable<AgentId> able, TaskId task) => able.Any();

    /// <summary>Chooses the winner of a call. There is at least one bid.</summary>
    public virtual AwardDecision Decide(TaskId task, IReadOnlyList<Bid> bids) =>
        AwardDecision.Award(LowestCost.Best(bids)!.Value);
}
