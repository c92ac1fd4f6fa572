using System.Collections.Immutable;
using System.ComponentModel;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Tasks;

namespace TaskSwarm.Kernel.Negotiation;

/// <summary>Callbacks of a contract net to the initiating agent.</summary>
public interface IInitiatorHost
{
    /// <summary>Null if only the agents know their queues.</summary>
    internal IQueuePlanner? Planner => null;

    /// <summary>Whether <see cref="AwardAccounts"/> tells it of awards, and of those that are lost.</summary>
    internal bool KeepsAccounts => false;

    /// <summary>Whether its tasks have typed bids.</summary>
    internal bool ScoresBids => false;

    /// <summary>The cost of a typed bid for an open task.</summary>
    internal double Score(AgentContext context, TaskId task, Payload offer, AgentId bidder) => double.PositiveInfinity;

    /// <summary>Called only if it <see cref="KeepsAccounts"/>.</summary>
    internal void OnAwardLost(AgentContext context, TaskSpec task, Bid winner, Reason reason)
    {
    }

    /// <summary>Called before <see cref="OnClosed"/>, with the reason if the task is not done.</summary>
    internal void OnEnded(AgentContext context, TaskSpec task, Reason? failure)
    {
    }

    /// <summary>The agents to call for a task; evaluated at each announcement.</summary>
    IReadOnlyList<AgentId> ParticipantsFor(AgentContext context, TaskSpec task);

    /// <summary>Whether an agent that a directory names, which has the skills and the capacity, may be called for a
    /// task. By default, whether it is one of <see cref="ParticipantsFor"/>; hosts of many agents should have a quicker
    /// answer.</summary>
    bool MayCall(AgentContext context, TaskSpec task, AgentId agent) => ParticipantsFor(context, task).Contains(agent);

    /// <summary>What the host knows about a task beyond its specification, for the search in a directory.</summary>
    DirectoryQuery QueryFor(AgentContext context, TaskSpec task) => new();

    /// <summary>With a directory, the agents to call next, for hosts whose bids do not depend on when an agent is free.
    /// If they are too few, others of <see cref="ParticipantsFor"/> are added.</summary>
    /// <param name="context">The initiator's context.</param>
    /// <param name="task">The task.</param>
    /// <param name="count">Most agents to name.</param>
    /// <param name="isWanted">Whether an agent may be called, and has not been yet.</param>
    /// <returns>Null for those that could be at the task first.</returns>
    IEnumerable<AgentId>? Recommend(AgentContext context, TaskSpec task, int count, Predicate<AgentId> isWanted) =>
        null;

    /// <summary>
    /// Whether to call for proposals whenever a task is announced and ready. If not, the task waits until the host
    /// calls (<see cref="ContractNetInitiator.CallFor"/>) or awards it directly
    /// (<see cref="ContractNetInitiator.Award"/>), as FIPA's request protocol does, whatever its predecessors.
    /// </summary>
    bool CallsAtOnce(AgentContext context, TaskSpec task) => true;

    /// <summary>Kind-specific data of an award, or of a call if the winner is <see cref="AgentId.None"/>; null for
    /// none.</summary>
    IMessage? TermsOf(AgentContext context, TaskSpec task, AgentId winner) => null;

    /// <summary>Decides a round from its valid bids instead of the award rule, for tasks that need a team.</summary>
    /// <returns>Null to apply the award rule.</returns>
    AwardDecision? Decide(AgentContext context, TaskSpec task, IReadOnlyList<Bid> bids) => null;

    /// <summary>Called when a task was awarded.</summary>
    void OnAwarded(AgentContext context, TaskSpec task, Bid winner)
    {
    }

    /// <summary>Called before a task is announced again; the host may change it, for instance its location. The last
    /// holder is <see cref="AgentId.None"/> if there was none.</summary>
    TaskSpec Revise(AgentContext context, TaskSpec task, AgentId lastHolder, Reason reason) => task;

    /// <summary>
    /// Whether a task that has been announced <see cref="ContractNetOptions.MaxReannouncements"/> times may still be
    /// done: its window has not passed, and an agent that could do it is in repair or busy. By default the host
    /// knows no more than the answers to its calls tell. Asked only with
    /// <see cref="ContractNetOptions.KeepsPossibleTasks"/>.
    /// </summary>
    bool MayStillBeDone(AgentContext context, TaskSpec task) => false;

    /// <summary>Called when no agent takes a task now; it is announced again later.</summary>
    void OnPutOff(AgentContext context, TaskSpec task, Reason reason)
    {
    }

    /// <summary>Called when the holder of a task has returned it, as <see cref="ContractNetInitiator.AskBack"/> asked.
    /// The host awards or announces it again.</summary>
    /// <param name="context">The initiator's context.</param>
    /// <param name="task">The task.</param>
    /// <param name="wasHeld">False if the holder did not know of the award.</param>
    /// <param name="next">The decision that was made when the task was asked back.</param>
    void OnReturned(AgentContext context, TaskSpec task, bool wasHeld, Decision next)
    {
    }

    /// <summary>Called when an agent keeps a task that it was told to return, whether or not it holds the
    /// award.</summary>
    void OnKept(AgentContext context, AgentId by, CancelAnswer answer)
    {
    }

    /// <summary>Called when a result was accepted, before <see cref="OnClosed"/>. It is not always by the current
    /// holder.</summary>
    void OnDone(AgentContext context, TaskSpec task, AgentId by, InformDone report)
    {
    }

    /// <summary>Called when a task that is closed already is reported done.</summary>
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

    /// <summary>Called when an agent that was considered failed is heard again.</summary>
    void OnBack(AgentContext context, AgentId agent)
    {
    }
}

/// <summary>A host that does not take every bid at its word.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public interface IBidJudge
{
    /// <summary>The cost with which a proposal competes.</summary>
    double Weigh(AgentId bidder, Propose proposal);
}

/// <summary>A host that also calls the agents of other initiators.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public interface IDelegatingHost
{
    /// <summary>Hands a task to the initiator of its winner; false if it is to be awarded here.</summary>
    bool PassesOn(AgentContext context, TaskSpec task, Bid winner);
}
