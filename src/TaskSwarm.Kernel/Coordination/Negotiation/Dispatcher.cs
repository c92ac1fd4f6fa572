using System.Buffers;
using System.ComponentModel;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Allocation;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Tasks;

namespace TaskSwarm.Kernel.Negotiation;

/// <summary>An initiator whose tasks are allocated by an <see cref="IAllocationProtocol"/>. The protocol is notified of
/// changes and returns decisions; the dispatcher carries them out through its contract net, and repeats this until no
/// changes remain.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public abstract class Dispatcher : Initiator, IInitiatorHost
{
    private readonly Queue<Decision> _decisions = new();
    private AllocationChange _changes;

    /// <summary>Creates a dispatcher that decides each call by an award rule.</summary>
    /// <param name="participants">The agents to call and to watch for failures.</param>
    /// <param name="options">Timeouts and limits, the same as those of its participants.</param>
    /// <param name="rule">The award rule for calls.</param>
    protected Dispatcher(IReadOnlyList<AgentId> participants, ContractNetOptions options, IAwardRule rule)
        : base(participants, options, rule)
    {
    }

    /// <summary>Creates a dispatcher that decides all pending calls together, by a batch rule.</summary>
    /// <param name="participants">The agents to call and to watch for failures.</param>
    /// <param name="options">Timeouts and limits, the same as those of its participants.</param>
    /// <param name="rule">The award rule for a batch of calls.</param>
    protected Dispatcher(IReadOnlyList<AgentId> participants, ContractNetOptions options, IBatchRule rule)
        : base(participants, options, rule)
    {
    }

    /// <summary>Always false: the protocol must be notified of each award when it is sent, not when it is confirmed.
    /// </summary>
    internal sealed override bool KeepsAccounts => false;

    /// <summary>The allocation protocol that decides which agent gets which task.</summary>
    protected abstract IAllocationProtocol Protocol { get; }

    /// <summary>Whether there are changes that the protocol has not seen yet.</summary>
    protected bool HasChanges => _changes != AllocationChange.None;

    /// <summary>Records a change, of which the protocol is notified after the current message or timer is handled.
    /// </summary>
    protected void Note(AllocationChange change) => _changes |= change;

    /// <summary>Queues a decision. Decisions are carried out in order after the current message or timer is handled.
    /// </summary>
    protected void Enqueue(Decision decision) => _decisions.Enqueue(decision);

    /// <summary>The agents to call for a task; by default all participants that are not considered failed.</summary>
    protected override IReadOnlyList<AgentId> ParticipantsFor(AgentContext context, TaskSpec task) =>
        [.. base.ParticipantsFor(context, task).Where(participant => !ContractNet.IsFailed(participant))];

    /// <summary>Calls for proposals for all tasks that wait for a decision. Needed after a switch from a strategy that
    /// decides without bids to a strategy that uses bids.</summary>
    protected void CallForWaiting(AgentContext context)
    {
        foreach (TaskSpec task in ContractNet.WaitingTasks.ToArray())
        {
            ContractNet.CallFor(context, task.Id);
        }
    }

    /// <summary>Carries out one decision about an open task.</summary>
    protected virtual void CarryOut(AgentContext context, Decision decision)
    {
        switch (decision)
        {
            case Decision.Call call:
                ContractNet.CallFor(context, call.Task);
                break;
            case Decision.Award award:
                ContractNet.Award(context, award.Task, award.Winner);
                break;
            case Decision.Transfer transfer when ContractNet.HolderOf(transfer.Task) == transfer.Holder:
                ContractNet.Transfer(context, transfer.Task, transfer.Winner, transfer.Reason, transfer.IsReturned);
                break;
            case Decision.PutOff putOff:
                ContractNet.PutOff(context, putOff.Task, putOff.Reason);
                break;
            case Decision.Reannounce again:
                ContractNet.Reannounce(context, again.Task, again.Reason);
                break;
            case Decision.Abandon abandon:
                ContractNet.Abandon(context, abandon.Task, abandon.Reason);
                break;
        }
    }

    /// <summary>Called after each message or timer: carries out queued decisions and notifies the protocol of changes,
    /// until neither remain.</summary>
    protected virtual void Settle(AgentContext context)
    {
        while (true)
        {
            if (_decisions.TryDequeue(out Decision? decision))
            {
                if (ContractNet.Find(decision.Task) is not null)
                {
                    CarryOut(context, decision);
                }
            }
            else if (HasChanges && Protocol.IsReady(context))
            {
                AllocationChange changes = _changes;
                _changes = AllocationChange.None;
                Take(Protocol.OnChange(context, changes));
            }
            else
            {
                return;
            }
        }
    }

    /// <inheritdoc/>
    public override void OnStart(AgentContext context) => WatchParticipants(context);

    /// <inheritdoc/>
    public override void OnRestart(AgentContext context, bool restored)
    {
        base.OnRestart(context, restored);
        Protocol.OnRestart();
        Note(AllocationChange.Lost);
    }

    /// <inheritdoc/>
    protected override void OnOtherMessage(AgentContext context, AgentId sender, IMessage message) =>
        Take(Protocol.OnMessage(context, sender, message));

    /// <inheritdoc/>
    protected override void OnOtherTimer(AgentContext context, IMessage tag) => Take(Protocol.OnTimer(context, tag));

    /// <inheritdoc/>
    protected sealed override void OnReacted(AgentContext context) => Settle(context);

    /// <inheritdoc/>
    void IInitiatorHost.OnReturned(AgentContext context, TaskSpec task, bool wasHeld, Decision next) => Enqueue(next);

    /// <inheritdoc/>
    void IInitiatorHost.OnPutOff(AgentContext context, TaskSpec task, Reason reason) => Note(AllocationChange.PutOff);

    private void Take(IReadOnlyList<Decision> decisions)
    {
        foreach (Decision decision in decisions)
        {
            Enqueue(decision);
            Note(AllocationChange.Decided);
        }
    }
}

/// <summary>The initiator's side of an allocation protocol: exchanges messages with the bidders, or computes a plan,
/// and returns decisions. A <see cref="Dispatcher"/> carries the decisions out before it reports further changes.
/// </summary>
public interface IAllocationProtocol : IStrategyPart
{
    /// <summary>Whether the protocol accepts changes now. If not, the dispatcher collects them, and checks again after
    /// each later message or timer.</summary>
    bool IsReady(AgentContext context) => true;

    /// <summary>Handles all changes since the last call.</summary>
    IReadOnlyList<Decision> OnChange(AgentContext context, AllocationChange changes);

    /// <summary>Handles a message that no other part of the dispatcher handles.</summary>
    IReadOnlyList<Decision> OnMessage(AgentContext context, AgentId sender, IMessage message) => [];

    /// <summary>Handles a timer that no other part of the dispatcher handles.</summary>
    IReadOnlyList<Decision> OnTimer(AgentContext context, IMessage tag) => [];

    /// <summary>Discards the work that was in progress when the dispatcher crashed, since the protocol's timers are
    /// lost.</summary>
    void OnRestart()
    {
    }
}

/// <summary>Changes since an allocation protocol was last notified.</summary>
[Flags]
public enum AllocationChange
{
    /// <summary>No change.</summary>
    None = 0,

    /// <summary>There are tasks that were never awarded.</summary>
    NewTasks = 1,

    /// <summary>Tasks have lost their holders, or agents have failed.</summary>
    Lost = 2,

    /// <summary>A failed agent has recovered.</summary>
    Back = 4,

    /// <summary>An agent has become idle.</summary>
    Idle = 8,

    /// <summary>The plan is outdated: a task takes much longer than planned, or an agent's speed changed.</summary>
    Outdated = 16,

    /// <summary>Postponed tasks are to be tried again.</summary>
    Again = 32,

    /// <summary>A task was awarded after a call for proposals.</summary>
    Awarded = 64,

    /// <summary>A task was postponed, because no agent can take it now.</summary>
    PutOff = 128,

    /// <summary>The protocol's last decisions were carried out.</summary>
    Decided = 256,
}

/// <summary>A decision about a task; see <see cref="Dispatcher"/>.</summary>
public abstract record Decision(TaskId Task) : IMessage
{
    /// <summary>Calls for proposals; the award rule selects the winner.</summary>
    public sealed record Call(TaskId Task) : Decision(Task);

    /// <summary>Awards an unassigned task directly to the given winner.</summary>
    public sealed record Award(TaskId Task, Bid Winner) : Decision(Task);

    /// <summary>Transfers a task from <c>Holder</c> to the winner, as both have agreed. Ignored if the task has changed
    /// holders in the meantime.</summary>
    public sealed record Transfer(TaskId Task, AgentId Holder, Bid Winner, Reason Reason) : Decision(Task)
    {
        /// <summary>Whether the holder has returned the task already, and needs no cancellation.</summary>
        public bool IsReturned { get; init; }
    }

    /// <summary>Postpones a task that no agent can take now.</summary>
    public sealed record PutOff(TaskId Task, Reason Reason) : Decision(Task);

    /// <summary>Withdraws a task from its holder and announces it again.</summary>
    public sealed record Reannounce(TaskId Task, Reason Reason) : Decision(Task);

    /// <summary>Closes a task as failed.</summary>
    public sealed record Abandon(TaskId Task, Reason Reason) : Decision(Task);
}
