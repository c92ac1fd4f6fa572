using System.Collections.Immutable;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Tasks;

namespace TaskSwarm.Kernel.Negotiation;

/// <summary>
/// An agent that announces tasks: it calls for proposals, awards each task to the best bid, and announces it again if
/// its holder fails (FIPA contract net, SC00029H). Derived classes provide the tasks.
/// </summary>
/// <remarks>
/// <para>An initiator does not know which participant can do what. After a burst of urgent tasks, others wait by a
/// round trip for each award in the burst, even if a participant is free for them.</para>
/// <para>Several initiators do not agree on an order for their tasks. On average that costs no time. But if there are
/// only a few tasks for each participant, a long one may begin last, and the work can take a third longer than with one
/// initiator. Priorities order the tasks of one initiator, and those in one participant's queue. Participants that
/// refuse while they are busy take the task of whichever initiator is first, so one initiator can keep the others
/// waiting until it has no more.</para>
/// <para>A participant can idle beside another's queue in two cases: after a cancellation or an expiry, and if its bid
/// was lost on the way. Participants that refuse while they are busy avoid this. After a long silence, it can take 32
/// heartbeats until the initiator notices that a participant is back.</para>
/// <para>A task is offered only when its window opens, so no participant keeps time free for it. Long work that has
/// begun can make it miss a short window. It then fails at its next call, which can be half a minute later. A task
/// expires if its result has not reached the initiator by the deadline, unless the initiator is down then.</para>
/// <para>A task that all participants refuse fails after about three minutes. After eleven failed attempts, only
/// participants that have never failed a task can still win it. A crash is no failed attempt.</para>
/// <para>While the initiator is down, participants give up their waiting tasks after three heartbeats, and it announces
/// these again when it is back. After an outage of over 60 heartbeats, it needs a few seconds to hear its participants
/// again. It may announce their tasks again meanwhile; the first result counts.</para>
/// <para>Numbers that tasks state must be unique among all initiators, and below a billion. In a swarm of N agents,
/// each can announce 500 million / N tasks that get their numbers automatically. For a spawned agent, the limit can be
/// as low as a thirty-second of that.</para>
/// </remarks>
public abstract class Initiator : Agent, IInitiatorHost
{
    private readonly IReadOnlyList<AgentId> _participants;

    /// <summary>An initiator without tasks.</summary>
    /// <param name="participants">The agents to call.</param>
    /// <param name="options">Timeouts and limits, the same as those of its participants; null for the defaults.</param>
    /// <param name="rule">The award rule; null for the lowest cost.</param>
    protected Initiator(
        IReadOnlyList<AgentId> participants, ContractNetOptions? options = null, IAwardRule? rule = null)
    {
        _participants = participants;
        Options = options ?? new ContractNetOptions();
        ContractNet = new ContractNetInitiator(Options, rule ?? new LowestCost(), this);
    }

    /// <summary>An initiator without tasks that decides all pending calls together.</summary>
    /// <param name="participants">The agents to call.</param>
    /// <param name="options">Timeouts and limits, the same as those of its participants.</param>
    /// <param name="rule">The award rule for a batch of calls.</param>
    protected Initiator(IReadOnlyList<AgentId> participants, ContractNetOptions options, IBatchRule rule)
    {
        _participants = participants;
        Options = options;
        ContractNet = new ContractNetInitiator(options, rule, this);
    }

    /// <summary>The state of all negotiations, for example to cancel a task or to find its holder.</summary>
    protected ContractNetInitiator ContractNet { get; }

    /// <summary>Number of tasks that are not closed, including unreleased ones.</summary>
    protected int OpenTasks => ContractNet.Unreleased.Count + ContractNet.OpenCount;

    internal IReadOnlyCollection<TaskSpec> Unreleased => ContractNet.Unreleased.Values;

    /// <inheritdoc cref="IInitiatorHost.KeepsAccounts"/>
    internal virtual bool KeepsAccounts => AgentClasses.KeepsAccounts(GetType());

    bool IInitiatorHost.KeepsAccounts => KeepsAccounts;

    /// <summary>Timeouts and limits.</summary>
    public ContractNetOptions Options { get; }

    /// <inheritdoc/>
    public sealed override bool KeepsJournal => true;

    /// <summary>Announces a task when it is released. A number that it states must be unique in the run.</summary>
    protected void Announce(AgentContext context, TaskSpec task)
    {
        ArgumentNullException.ThrowIfNull(context);
        ArgumentNullException.ThrowIfNull(task);
        task = ContractNet.Number(context, task);
        if (task.Release <= context.Now)
        {
            OnReleased(context, task);
            return;
        }

        ContractNet.Unreleased.Add(task.Id.Number, task);
        context.Schedule(task.Release - context.Now, new Released(task.Id));
    }

    /// <summary>Forgets a task that awaits its release; false if it does not.</summary>
    public bool Retract(TaskId task) => ContractNet.Retract(task) is not null;

    /// <summary>Called at the release of a task; by default calls for proposals.</summary>
    protected virtual void OnReleased(AgentContext context, TaskSpec task) => ContractNet.Announce(context, task);

    /// <summary>Monitors the heartbeats of all participants, whether or not they hold awards.</summary>
    protected void WatchParticipants(AgentContext context)
    {
        foreach (AgentId participant in _participants)
        {
            ContractNet.Watch(context, participant);
        }
    }

    /// <summary>The agents to call for a task; by default all participants.</summary>
    protected virtual IReadOnlyList<AgentId> ParticipantsFor(AgentContext context, TaskSpec task) => _participants;

    /// <summary>Whether an agent that the directory names may be called for a task; by default, whether it is one of
    /// <see cref="ParticipantsFor"/>. Override both for a large number of agents.</summary>
    protected virtual bool MayCall(AgentContext context, TaskSpec task, AgentId agent)
    {
        IReadOnlyList<AgentId> called = ParticipantsFor(context, task);
        return ReferenceEquals(called, _participants) || called.Contains(agent);
    }

    /// <summary>Called when a worker has a task. That award ends with its result, or with one
    /// <see cref="OnAwardLost"/>.</summary>
    /// <remarks>With other managers or a lossy network, this waits for the worker's receipt. A typed manager that
    /// overrides it then makes one award in each round trip, so that its scores know of all earlier awards. Otherwise
    /// it is called as the award is sent, and only a fault can keep that from arriving.</remarks>
    protected virtual void OnAwarded(AgentContext context, TaskSpec task, Bid winner)
    {
    }

    /// <summary>Called when an award of which <see cref="OnAwarded"/> has heard ends without a result. The task is
    /// then announced again, or closed.</summary>
    protected virtual void OnAwardLost(AgentContext context, TaskSpec task, Bid winner, Reason reason)
    {
    }

    /// <summary>Called when a task is done, has failed for good, has expired or was cancelled.</summary>
    protected virtual void OnClosed(AgentContext context, TaskSpec task, TaskState final)
    {
    }

    /// <summary>Called for each message that does not belong to the contract net.</summary>
    protected virtual void OnOtherMessage(AgentContext context, AgentId sender, IMessage message)
    {
    }

    /// <summary>Called for each timer of the derived class.</summary>
    protected virtual void OnOtherTimer(AgentContext context, IMessage tag)
    {
    }

    /// <summary>Called for every message before it is handled, since each is a sign of life.</summary>
    protected virtual void OnHeard(AgentContext context, AgentId sender)
    {
    }

    /// <summary>Called at the end of each reaction to a message or timer.</summary>
    protected virtual void OnReacted(AgentContext context)
    {
    }

    /// <inheritdoc/>
    public sealed override void OnMessage(AgentContext context, AgentId sender, IMessage message)
    {
        OnHeard(context, sender);
        if (!ContractNet.OnMessage(context, sender, message))
        {
            OnOtherMessage(context, sender, message);
        }

        OnReacted(context);
    }

    /// <inheritdoc/>
    public sealed override void OnTimer(AgentContext context, IMessage tag)
    {
        if (tag is Released released)
        {
            // A fork may have moved the release, or removed the task.
            if (!ContractNet.Unreleased.TryGetValue(released.Task.Number, out TaskSpec? task))
            {
                ContractNet.OnRetracted(context, released.Task);
            }
            else if (task.Release <= context.Now)
            {
                Retract(task.Id);
                OnReleased(context, task);
            }
        }
        else if (!ContractNet.OnTimer(context, tag))
        {
            OnOtherTimer(context, tag);
        }

        OnReacted(context);
    }

    /// <summary>Resumes all tasks after a crash, without <see cref="Agent.OnStart"/>. An override must call
    /// this.</summary>
    public override void OnRestart(AgentContext context, bool restored)
    {
        if (!restored)
        {
            OnStart(context);
            return;
        }

        ArgumentNullException.ThrowIfNull(context);
        ContractNet.OnRestart(context);
        TaskSpec[] unreleased = [.. ContractNet.Unreleased.Values];
        ContractNet.Unreleased.Clear();
        foreach (TaskSpec task in unreleased)
        {
            Announce(context, task);
        }
    }

    IReadOnlyList<AgentId> IInitiatorHost.ParticipantsFor(AgentContext context, TaskSpec task) =>
        ParticipantsFor(context, task);

    bool IInitiatorHost.MayCall(AgentContext context, TaskSpec task, AgentId agent) => MayCall(context, task, agent);

    void IInitiatorHost.OnAwarded(AgentContext context, TaskSpec task, Bid winner) => OnAwarded(context, task, winner);

    void IInitiatorHost.OnAwardLost(AgentContext context, TaskSpec task, Bid winner, Reason reason) =>
        OnAwardLost(context, task, winner, reason);

    void IInitiatorHost.OnClosed(AgentContext context, TaskSpec task, TaskState final) =>
        OnClosed(context, task, final);

    private sealed record Released(TaskId Task) : IMessage;
}
