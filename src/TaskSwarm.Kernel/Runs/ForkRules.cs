using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Peers;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Kernel.Runs;

/// <summary>How a kind lets forks change, add and remove tasks and agents. Its agents keep journals.</summary>
internal interface IForkRules
{
    ForkLists Lists { get; }

    /// <summary>What this scenario changes for the agents of a run; null if nothing that they know.</summary>
    /// <exception cref="InvalidOperationException">It changes the past; the message says how.</exception>
    Revision? Compare(ForkPoint fork);

    /// <summary>Tells new readers of the earlier scenarios, by which they price what happened then.</summary>
    void Inform(IReadOnlyList<IRunReader> readers, IReadOnlyList<(SimTime Until, IForkRules Rules)> past);
}

/// <summary>The keys of a kind's lists of agents and of tasks in scenario files.</summary>
internal sealed record ForkLists(string Agents, string Tasks);

/// <summary>What a fork changes for agents that are at work.</summary>
/// <param name="Tasks">The announced tasks whose awards on their way and deadlines no longer hold.</param>
/// <param name="Mark">Notes the changes in the agents of the branch, which makes them
/// <see cref="Agent.IsOutdated"/>.</param>
internal sealed record Revision(IReadOnlySet<int> Tasks, Action<RunCore> Mark)
{
    public static Reason Changed => "the scenario has changed";

    public static Reason Cancelled => "removed from the scenario";

    /// <summary>The agent that does the work of a cell, with or without a centre.</summary>
    public static Agent WorkerOf(AgentCell cell) => cell.Agent is PeerAgent peer ? peer.Worker : cell.Agent;
}

/// <summary>A run as a fork finds it, and the time of the fork.</summary>
internal sealed record ForkPoint(RunCore Parent, SimTime At)
{
    /// <summary>The first instant that can be changed.</summary>
    public SimTime Now => SimTime.Max(At, Parent.Now);

    /// <summary>The tasks that have ended without being done.</summary>
    public IEnumerable<TaskId> Undone => ((TaskLedger)Parent.Readers[0]).Tasks
        .Where(static task => task.IsFinal && task.State != TaskState.Done).Select(static task => task.Id);

    /// <summary>The record of a task; null unless it is announced.</summary>
    public TaskRecord? Find(int task) => ((TaskLedger)Parent.Readers[0]).Find(new TaskId(task));

    public static void RefuseIf(bool isPast, string change)
    {
        if (isPast)
        {
            throw new InvalidOperationException($"it {change}; a fork cannot change the past, so fork earlier");
        }
    }

    /// <summary>Refuses to change or remove a task that has begun or ended.</summary>
    public static void Refuse(TaskRecord task, bool isRemoved) => RefuseIf(
        true, $"{(isRemoved ? "removes" : "changes")} {task.Name}, which " + task.State switch
        {
            TaskState.Done => "is done",
            TaskState.Failed or TaskState.Expired => "has been given up",
            TaskState.Cancelled => "is cancelled",
            _ => "is under way",
        });
}
