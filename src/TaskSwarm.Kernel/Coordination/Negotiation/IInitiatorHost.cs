using System.Collections.Immutable;
using System.ComponentModel;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Tasks;

namespace TaskSwarm.Kernel.Negotiation;

/// <summary>Callbacks of a contract net to the initiating agent.</summary>
public interface IInitiatorHost
{
    /// <summary>The host's planner of its participants' queues; null if only the participants know their queues.
    /// </summary>
    internal IQueuePlanner? Planner => null;

    /// <summary>Whether the host is notified of confirmed and lost awards through <see cref="AwardAccounts"/>.
    /// </summary>
    internal bool KeepsAccounts => false;

    /// <summary>Whether the host's tasks get typed bids, which <see cref="Score"/> turns into costs.</summary>
    internal bool ScoresBids => false;

    /// <summary>The cost of a typed bid for an open task.</summary>
    internal double Score(AgentContext context, TaskId task, Payload offer, AgentId bidder) => double.PositiveInfinity;

    /// <summary>Called when a confirmed award ends without a result; only if <see cref="KeepsAccounts"/> is true.
    /// </summary>
    internal void OnAwardLost(AgentContext context, TaskSpec task, Bid winner, Reason reason)
    {
    }

    /// <summary>Called before <see cref="OnClosed"/>, with the reason if the task is not done.</summary>
    internal void OnEnded(AgentContext context, TaskSpec task, Reason? failure)
    {
    }

    /// <summary>The result with which a task counts as done if it would otherwise be given up or expire, such as the
    /// leading answer of a vote; null if there is none.</summary>
    [EditorBrowsable(EditorBrowsableState.Never)]
    FallbackResult? FallbackFor(TaskId task) => null;

    /// <summary>The agents to call for a task; evaluated at each announcement.</summary>
    IReadOnlyList<AgentId> ParticipantsFor(AgentContext context, TaskSpec task);

    /// <summary>Whether an agent that the directory has found by skills and capacity may be called for a task. The
    /// default searches <see cref="ParticipantsFor"/>; hosts with many agents should implement a faster check.
    /// </summary>
    bool MayCall(AgentContext context, TaskSpec task, AgentId agent) => ParticipantsFor(context, task).Contains(agent);

    /// <summary>Additional criteria, beyond the task's specification, for the directory's search for agents.</summary>
    DirectoryQuery QueryFor(AgentContext context, TaskSpec task) => new();

    /// <summary>Replaces the directory's choice of the agents to call next, for hosts whose bids do not depend on when
    /// an agent is free. If it returns too few agents, others from <see cref="ParticipantsFor"/> are added.</summary>
    /// <param name="context">The initiator's context.</param>
    /// <param name="task">The task.</param>
    /// <param name="count">The maximum number of agents to return.</param>
    /// <param name="isWanted">Whether an agent may be called and has not been called yet.</param>
    /// <returns>Null to let the directory choose the agents that could start the task first.</returns>
    IEnumerable<AgentId>? Recommend(AgentContext context, TaskSpec task, int count, Predicate<AgentId> isWanted) =>
        null;

    /// <summary>Whether to call for proposals whenever a task is announced and ready. If false, the task waits until
    /// the host calls for it (<see cref="ContractNetInitiator.CallFor"/>) or awards it directly
    /// (<see cref="ContractNetInitiator.Award"/>, FIPA's request protocol); its predecessors are then not checked.
    /// </summary>
    bool CallsAtOnce(AgentContext context, TaskSpec task) => true;

    /// <summary>Kind-specific data to send with an award, or with a call if <paramref name="winner"/> is
    /// <see cref="AgentId.None"/>; null for none.</summary>
    IMessage? TermsOf(AgentContext context, TaskSpec task, AgentId winner) => null;

    /// <summary>Decides a round from its valid bids instead of the award rule, for tasks that need a team.</summary>
    /// <returns>Null to apply the award rule.</returns>
    AwardDecision? Decide(AgentContext context, TaskSpec task, IReadOnlyList<Bid> bids) => null;

    /// <summary>Called when a task was awarded.</summary>
    void OnAwarded(AgentContext context, TaskSpec task, Bid winner)
    {
    }

    /// <summary>Lets the host change a task, for instance its location, before the task is announced again.
    /// <paramref name="lastHolder"/> is <see cref="AgentId.None"/> if the task had no holder.</summary>
    TaskSpec Revise(AgentContext context, TaskSpec task, AgentId lastHolder, Reason reason) => task;

    /// <summary>Whether a task that has reached <see cref="ContractNetOptions.MaxReannouncements"/> may still be done:
    /// its window has not passed, and an agent that could do it is in repair or busy. The default, false, leaves the
    /// decision to the bidders' answers. Called only with <see cref="ContractNetOptions.KeepsPossibleTasks"/>.
    /// </summary>
    bool MayStillBeDone(AgentContext context, TaskSpec task) => false;

    /// <summary>Called when a task is postponed because no agent can take it now; the task is announced again later.
    /// </summary>
    void OnPutOff(AgentContext context, TaskSpec task, Reason reason)
    {
    }

    /// <summary>Called when a holder has returned a task in answer to <see cref="ContractNetInitiator.AskBack"/>. The
    /// host must award or announce the task again.</summary>
    /// <param name="context">The initiator's context.</param>
    /// <param name="task">The task.</param>
    /// <param name="wasHeld">False if the holder did not know of the award.</param>
    /// <param name="next">The decision that was passed to <see cref="ContractNetInitiator.AskBack"/>.</param>
    void OnReturned(AgentContext context, TaskSpec task, bool wasHeld, Decision next)
    {
    }

    /// <summary>Called when an agent refuses to give up a cancelled task, whether or not the agent is the task's
    /// current holder.</summary>
    void OnKept(AgentContext context, AgentId by, CancelAnswer answer)
    {
    }

    /// <summary>Called when a result was accepted, before <see cref="OnClosed"/>. The sender is not always the task's
    /// current holder.</summary>
    void OnDone(AgentContext context, TaskSpec task, AgentId by, InformDone report)
    {
    }

    /// <summary>Called when a result arrives for a task that is already closed.</summary>
    void OnDoneAgain(AgentContext context, AgentId by, InformDone report)
    {
    }

    /// <summary>Called when a task reached a final state.</summary>
    void OnClosed(AgentContext context, TaskSpec task, TaskState final)
    {
    }

    /// <summary>Called when a watched agent is considered failed, before its tasks are announced again.</summary>
    void OnFailureDetected(AgentContext context, AgentId failed)
    {
    }

    /// <summary>Called when a message arrives from an agent that was considered failed.</summary>
    void OnBack(AgentContext context, AgentId agent)
    {
    }
}

/// <summary>An answer that an earlier holder gave when it returned a task.</summary>
/// <param name="By">The holder.</param>
/// <param name="Attempt">The number of its award.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public readonly record struct FallbackResult(AgentId By, int Attempt);

/// <summary>An initiator's host that adjusts the cost of each bid before the bids are compared.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public interface IBidJudge
{
    /// <summary>The adjusted cost of a proposal, which the award rule uses instead of the stated cost.</summary>
    double Weigh(AgentId bidder, Propose proposal);
}

/// <summary>A host that also calls the agents of other initiators.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public interface IDelegatingHost
{
    /// <summary>Hands a task over to the initiator that the winning agent belongs to; returns false if this initiator
    /// should award the task itself.</summary>
    bool PassesOn(AgentContext context, TaskSpec task, Bid winner);
}
