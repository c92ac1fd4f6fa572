using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Kernel.Negotiation;

/// <summary>Delays the call for a task until its predecessors are done and its release time and window have come, so
/// that bids reflect which agents are free then. A task waits for one predecessor at a time, which keeps the cost
/// linear in the number of predecessors.</summary>
/// <remarks>A predecessor counts only if this initiator knows it by the end of the handler that announces the task.
/// Tasks of other initiators are ignored.</remarks>
internal sealed class Prerequisites(ContractNetOptions options, TaskBook tasks)
{
    private static readonly SimDuration NextReaction = new(1);

    private readonly SortedDictionary<int, SortedSet<int>> _successors = [];

    /// <summary>Blocks a task that is not ready for its call; a <see cref="ReadyTag"/> timer later triggers the next
    /// check.</summary>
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
                return WaitsForItself(open) ? new TaskReason.Cycle() : (Reason?)null;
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

    /// <summary>Schedules a new check of the tasks that wait for a closed or retracted predecessor, the most urgent
    /// first.</summary>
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

    /// <summary>The earliest time to call for a task: when its window opens, or earlier if the window is too short for
    /// two rounds of bidding, but never before its release.</summary>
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
