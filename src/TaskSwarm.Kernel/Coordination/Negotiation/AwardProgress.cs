using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Kernel.Negotiation;

/// <summary>A holder's progress on an awarded task.</summary>
/// <param name="Task">The task.</param>
/// <param name="Start">When the work began, or is expected to begin.</param>
/// <param name="End">When the work is expected to end; <see cref="SimTime.Never"/> if that depends on subcontracted
/// parts.</param>
/// <param name="HasBegun">Whether the work is under way.</param>
internal readonly record struct AwardProgress(TaskId Task, SimTime Start, SimTime End, bool HasBegun)
{
    public const int SizeBytes = 24;
}

/// <summary>A participant that can report its progress on its tasks, and so can keep them through an outage of its
/// link.</summary>
internal interface IProgressParticipant
{
    /// <summary>The progress of each held task that the participant can finish without its initiator.</summary>
    IEnumerable<AwardProgress> ProgressOf(AgentContext context);
}

/// <summary>An initiator's host that plans the task queues of its participants, also during outages. It can therefore
/// forecast their bids, and knows when to offer a task again.</summary>
internal interface IQueuePlanner : IBidForecast
{
    /// <summary>Called before a task is awarded again to an earlier holder that kept the task after its lease had
    /// expired.</summary>
    void OnResuming(AgentContext context, AgentId holder, AwardProgress progress);

    /// <summary>Whether an award stays valid although its holder is silent. The host is then responsible for ending the
    /// award.</summary>
    bool KeepsAward(AgentContext context, TaskId task, AgentId holder);

    /// <summary>Adds the place and the rates that the host expects to what an agent has registered.</summary>
    AgentDescription Complete(SimTime now, AgentId agent, AgentDescription registered);
}

/// <summary>An agent's report that it still holds an award that the initiator has ended.</summary>
internal sealed record LapsedAward(
    AgentId Holder, ConversationId Conversation, int Attempt, AwardProgress Progress);

/// <summary>Asks a task's current holder, whose award is numbered <c>Attempt</c>, when it will finish. Sent when an
/// earlier holder reports that it still has the same task.</summary>
internal sealed record ProgressQuery(int Attempt, LapsedAward Earlier) : IUnrecordedMessage;

/// <summary>The answer to a <see cref="ProgressQuery"/>; <c>Progress</c> is null if the holder cannot estimate it.
/// </summary>
internal sealed record ProgressAnswer(ProgressQuery Query, AwardProgress? Progress) : IUnrecordedMessage;
