using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Kernel.Forks;

/// <summary>The parent run at the moment of a fork, and the time of the fork.</summary>
public sealed class ForkPoint
{
    internal ForkPoint(RunCore parent, SimTime at)
    {
        Parent = parent;
        At = at;
    }

    /// <summary>The run. It must not be changed.</summary>
    public RunCore Parent { get; }

    /// <summary>The requested time of the fork.</summary>
    public SimTime At { get; }

    /// <summary>
    /// The first instant that can be changed. Later than <see cref="At"/> if the time window that contains it has
    /// already been simulated.
    /// </summary>
    public SimTime Now => SimTime.Max(At, Parent.Now);

    /// <summary>The policy of the run's scenario.</summary>
    public ForkPolicy ParentPolicy => Parent.Simulation.Forks!;

    /// <summary>The run's readers.</summary>
    public IReadOnlyList<IRunReader> ParentReaders => Parent.Readers.All;

    /// <summary>The tasks that have ended without being done.</summary>
    internal IEnumerable<TaskId> Undone =>
        Ledger.Tasks.Where(static task => task.IsFinal && task.State != TaskState.Done).Select(static task => task.Id);

    private TaskLedger Ledger => (TaskLedger)Parent.Readers.All[0];

    /// <summary>The agents of one type in a run, in order. For a peer, this is the worker that it wraps.</summary>
    public static T[] AgentsOf<T>(RunCore run)
        where T : Agent =>
        [.. run.Cells.Select(static cell => cell.Agent.Embodied).OfType<T>()];

    /// <summary>The exception that refuses a fork because it changes the past.</summary>
    /// <param name="change">Completes the sentence "it ...", such as "moves the end of the planning".</param>
    public static InvalidOperationException ChangeOfPast(string change) =>
        new($"it {change}; a fork cannot change the past, so fork earlier");

    /// <summary>
    /// The exception that refuses a fork because it changes or removes a task that has begun or ended.
    /// </summary>
    public static InvalidOperationException ChangeOfPast(TaskRecord task, bool isRemoved)
    {
        string state = task.State switch
        {
            TaskState.Done => "is done",
            TaskState.Failed or TaskState.Expired => "has been given up",
            TaskState.Cancelled => "is cancelled",
            _ => "is under way",
        };
        return ChangeOfPast($"{(isRemoved ? "removes" : "changes")} {task.Name}, which {state}");
    }

    /// <summary>The record of a task, by its number; null unless it is announced.</summary>
    public TaskRecord? Find(int task) => Ledger.Find(new TaskId(task));
}

/// <summary>What a fork changes for agents that are at work.</summary>
/// <param name="Tasks">The announced tasks whose in-flight awards and expiry timers are no longer valid.</param>
/// <param name="Mark">Notes the changes in the agents of the fork, which makes them
/// <see cref="Agent.IsOutdated"/>.</param>
public sealed record Revision(IReadOnlySet<int> Tasks, Action<RunCore> Mark)
{
    /// <summary>Why an agent gives back a task that a fork has changed.</summary>
    public static Reason Changed => new TaskReason.ScenarioChanged();
}
