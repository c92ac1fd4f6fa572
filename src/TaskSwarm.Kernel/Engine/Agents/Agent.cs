using System.ComponentModel;
using System.Globalization;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Faults;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.Kernel.Agents;

/// <summary>
/// One simulated agent: a plain class that reacts to messages and timers. A reaction reads only the agent's own state,
/// the event and the world snapshot of the window's start. It is atomic: an exception discards all its effects.
/// </summary>
/// <remarks>
/// Snapshots, restarts and moves between nodes save the agent's fields: see <see cref="AgentState"/> for the rules,
/// <see cref="TransientAttribute"/> to exclude a field, and <see cref="IRestorable"/> for recomputed values. Unordered
/// sets and dictionaries allow look-ups but no enumeration.
/// </remarks>
public abstract class Agent
{
    /// <summary>
    /// Whether the agent writes its state to its own journal before each reaction ends, as a dispatcher with a database
    /// does: a restart then restores the last completed reaction, whatever the supervisor's policy.
    /// </summary>
    public virtual bool KeepsJournal => false;

    /// <summary>Called once, when the agent starts.</summary>
    public virtual void OnStart(AgentContext context)
    {
    }

    /// <summary>Called for each message, in the total order of events.</summary>
    public virtual void OnMessage(AgentContext context, AgentId sender, IMessage message)
    {
    }

    /// <summary>Called for each timer that the agent set and did not cancel.</summary>
    public virtual void OnTimer(AgentContext context, IMessage tag)
    {
    }

    /// <summary>
    /// Called on the new instance when the agent is up again after a simulated crash. Earlier timers are gone.
    /// </summary>
    /// <param name="context">The agent's context.</param>
    /// <param name="restored">Whether the state of the last checkpoint was restored.</param>
    public virtual void OnRestart(AgentContext context, bool restored) => OnStart(context);

    /// <summary>Called one lookahead after a child of this agent has crashed, or was stopped with its squad. The
    /// network cannot lose this notice, and a parent that is down gets it after its restart.</summary>
    /// <param name="context">The agent's context.</param>
    /// <param name="child">The spawned agent.</param>
    /// <param name="crash">The cause, and what the child's supervisor has decided.</param>
    public virtual void OnChildFailed(AgentContext context, AgentId child, AgentCrashed crash)
    {
    }

    /// <summary>Whether the agent overrides <see cref="OnChildFailed"/>. Agents that do not are sent no notice, so that
    /// their digests do not change.</summary>
    internal bool WatchesChildren =>
        new Action<AgentContext, AgentId, AgentCrashed>(OnChildFailed).Method.DeclaringType != typeof(Agent);

    /// <summary>Called when a fault changes the agent's speed; see <see cref="AgentContext.SpeedFactor"/>.</summary>
    public virtual void OnSpeedChanged(AgentContext context)
    {
    }

    /// <summary>
    /// Whether a fork has changed the scenario in a way that the agent's state does not reflect yet: it has more tasks,
    /// or another strategy. <see cref="OnScenarioChanged"/> is called until it does.
    /// </summary>
    public virtual bool IsOutdated => false;

    /// <summary>Calls <see cref="OnSpeedChanged"/>. A base class overrides this to see each change of speed, even if a
    /// subclass does not call the base method.</summary>
    internal virtual void ReactToSpeed(AgentContext context) => OnSpeedChanged(context);

    /// <summary>
    /// The agent that has the position and moves: this one, unless it only makes decisions for another.
    /// </summary>
    internal virtual Agent Embodied => this;

    /// <summary>Metres that the agent has travelled up to an instant; null if it does not travel, or reports its
    /// distance in events.</summary>
    internal virtual double? MetresUntil(SimTime at) => null;

    /// <summary>Called when the agent leaves the run for good, whatever the cause. It may be down, or an exception may
    /// have left its state half changed. Must not throw.</summary>
    internal virtual void OnLeave(AgentContext context)
    {
    }

    /// <summary>
    /// Called while the agent <see cref="IsOutdated"/>: at the instant of a fork, or when the agent restarts.
    /// </summary>
    public virtual void OnScenarioChanged(AgentContext context)
    {
    }
}

/// <summary>
/// An agent that moves between its reactions. It is told of its own crash, so that it can work out where it stops.
/// </summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public interface IStopsAtCrash
{
    /// <summary>Called at a simulated crash, before the agent goes down or is lost for good.</summary>
    void OnCrash(AgentContext context, bool isLost);
}

/// <summary>Describes how to create an agent: at the start of the run, for a restart, and for spawning.</summary>
/// <param name="Name">Unique in the run, such as <c>drone-07</c>. For spawned agents, the part after the parent's
/// name.</param>
/// <param name="Create">Creates an instance; called again for each restart, so instances must not share mutable
/// state.</param>
public sealed record AgentBlueprint(string Name, Func<Agent> Create)
{
    private readonly Start? _start;

    /// <summary>The supervising squad; default: <see cref="SquadSpec.DefaultName"/>.</summary>
    public string Squad { get; init; } = SquadSpec.DefaultName;

    /// <summary>Initial position and velocity; null for agents without a position.</summary>
    public Body? Body
    {
        get => _start?.Body;
        init => _start = value is Body body ? new Start(body) : null;
    }

    /// <summary>The network group, which determines the agent's links; see <see cref="NetworkModel"/>.</summary>
    public int NetworkGroup { get; init; }

    /// <summary>
    /// Whether the agent models the environment, such as a road or a board, instead of a participant. Its messages, in
    /// either direction, bypass the network and take one lookahead. Faults of a scenario file do not affect it.
    /// </summary>
    public bool IsEnvironment { get; init; }

    /// <summary>Whether other agents depend on this one, as on a dispatcher. In a scenario file, a leader that is lost
    /// or cut off fails over: it restarts from its journal or checkpoint on the machine of another agent.</summary>
    public bool IsLeader { get; init; }

    /// <summary>Boxes the body, to save memory: most agents of large runs have no position.</summary>
    private sealed record Start(Body Body);
}

/// <summary>Notifies a parent that its spawned agent exists.</summary>
/// <param name="Child">The new agent.</param>
/// <param name="Name">Its full name: the parent's, a slash, and the blueprint's.</param>
public sealed record AgentSpawned(AgentId Child, string Name) : IMessage;

/// <summary>Names of agents declared as a group.</summary>
public static class NumberedNames
{
    /// <summary>The group's name for a single agent, else that name with numbers of equal length from 1.</summary>
    /// <remarks>Generated lazily, so that the total number of agents can be checked before memory is
    /// allocated.</remarks>
    /// <param name="name">The group's name.</param>
    /// <param name="count">How many agents it has, above zero.</param>
    public static IEnumerable<string> Of(string name, long count)
    {
        if (count == 1)
        {
            yield return name;
            yield break;
        }

        int digits = count.ToString(CultureInfo.InvariantCulture).Length;
        for (long n = 1; n <= count; n++)
        {
            yield return $"{name}-{n.ToString(CultureInfo.InvariantCulture).PadLeft(digits, '0')}";
        }
    }
}
