using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Kernel.Negotiation;

/// <summary>
/// Holds a call back until its task's predecessors are done and its time has come, so that the bids are those of the
/// agents that can begin then. A task waits for one predecessor at a time, which keeps large joins linear.
/// </summary>
/// <remarks>A predecessor counts if this initiator has it by the end of the reaction that announces the task. It hears
/// nothing of other initiators' tasks.</remarks>
internal sealed class Prerequisites(ContractNetOptions options, TaskBook tasks)
{
    private const string Cycle = "its predecessors wait for it";

    private static readonly SimDuration NextReaction = new(1);

    private readonly SortedDictionary<int, SortedSet<int>> _successors = [];

    /// <summary>Blocks a task that is not ready; a <see cref="ReadyTag"/> then comes when it may be.</summary>
    /// <returns>Why the task can never be done; null if it can.</returns>
    public Reason? Check(AgentContext context, OpenTask open)
    {
        tasks.Move(open, InitiatorPhase.Blocked);
        for (; open.PredecessorsPassed < open.Task.After.Count; open.PredecessorsPassed++)
        {
            TaskId predecessor = open.Task.After[open.PredecessorsPassed];
            if (tasks.FindUndone(predecessor) is string undone)
            {
                return new Reason(ReasonCode.InputNotDone, undone);
            }

            if (tasks.Find(predecessor) is not null || tasks.Unreleased.ContainsKey(predecessor.Number))
            {
                _successors.GetOrAdd(predecessor.Number, static _ => []).Add(open.Task.Id.Number);
                return WaitsForItself(open) ? Cycle : (Reason?)null;
            }

            if (!tasks.Knows(predecessor) && open.AnnouncedAt == context.Now)
            {
                context.Schedule(NextReaction, new ReadyTag(open.Task.Id));
                return null;
            }
        }

        SimTime first = FirstCallFor(open.Task, options.ReplyWithinAt(context.LongestDelay));
        if (first > context.Now)
        {
            context.Schedule(first - context.Now, new ReadyTag(open.Task.Id));
        }
        else
        {
            tasks.Move(open, InitiatorPhase.Waiting);
        }

        return context.Now > open.Task.WindowEnd ? ReasonCode.TooLate : (Reason?)null;
    }

    /// <summary>Wakes the tasks that wait for one that is closed or retracted, the most urgent first.</summary>
    public void OnGone(AgentContext context, TaskId task)
    {
        if (!_successors.Remove(task.Number, out SortedSet<int>? waiting))
        {
            return;
        }

        IEnumerable<OpenTask> successors = waiting.Select(number => tasks.Find(new TaskId(number))).OfType<OpenTask>();
        foreach (OpenTask open in successors.OrderBy(static open => (Urgency.Of(open.Task), open.Position)))
        {
            context.Schedule(NextReaction, new ReadyTag(open.Task.Id));
        }
    }

    /// <summary>A window that is too short for a call and its renewal has its call before it opens.</summary>
    private static SimTime FirstCallFor(TaskSpec task, SimDuration replyWithin) =>
        SimTime.Max(task.Release, SimTime.Min(task.WindowStart, task.WindowEnd - (replyWithin * 2)));

    private bool WaitsForItself(OpenTask open)
    {
        OpenTask? next = _successors.ContainsKey(open.Task.Id.Number) ? AwaitedBy(open) : null;
        while (next is not null && next != open)
        {
            next = AwaitedBy(next);
        }

        return next is not null;
    }

    private OpenTask? AwaitedBy(OpenTask open)
    {
        if (open.Phase != InitiatorPhase.Blocked || open.PredecessorsPassed >= open.Task.After.Count)
        {
            return null;
        }

        TaskId predecessor = open.Task.After[open.PredecessorsPassed];
        bool waits = _successors.GetValueOrDefault(predecessor.Number)?.Contains(open.Task.Id.Number) == true;
        return waits ? tasks.Find(predecessor) : null;
    }

    internal sealed record ReadyTag(TaskId Task) : IUnrecordedMessage;
}
