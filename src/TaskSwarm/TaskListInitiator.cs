using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Allocation;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Tasks;

namespace TaskSwarm;

/// <summary>Announces a list of tasks, and ends the run when all are closed.</summary>
/// <remarks>Among equally urgent tasks, it first offers the one that begins the longest chain of work. Without
/// predecessors, that is the longest task. The whole list is then finished sooner, but short tasks wait longer. A
/// single worker gets the tasks in list order.</remarks>
internal sealed class TaskListInitiator(
    IReadOnlyList<TaskSpec> tasks, IReadOnlyList<AgentId> participants, ContractNetOptions? options, IAwardRule? rule)
    : Initiator(participants, options, rule)
{
    private readonly bool _hasOneWorker = participants.Count == 1;

    /// <summary>The participants whose heartbeat settings must match the options; empty if no options were given.
    /// </summary>
    public IReadOnlyList<AgentId> Bound { get; } = options is null ? [] : participants;

    /// <summary>Numbers the tasks that have no number, continuing after the highest given number.</summary>
    public static TaskSpec[] Number(TaskSpec[] tasks)
    {
        var aliases = new TaskAliases();
        int last = tasks.Select(static task => task.Id.Number).Append(0).Max();
        return Array.ConvertAll(tasks, task => aliases.Number(task, () => new TaskId(++last)));
    }

    public override void OnStart(AgentContext context)
    {
        // Tasks that are ready together are announced in this order. With a single worker, the order does not change
        // the total time.
        double[] paths = _hasOneWorker ? new double[tasks.Count] : LongestPaths();
        foreach ((_, TaskSpec task) in tasks.Index().OrderBy(each => (Urgency.Of(each.Item), -paths[each.Index])))
        {
            Announce(context, task);
        }
    }

    protected override void OnClosed(AgentContext context, TaskSpec task, TaskState final)
    {
        if (OpenTasks == 0)
        {
            context.FinishRun(new TaskListClosed());
        }
    }

    /// <summary>The upward rank of each task: the work on the longest path from its start through the tasks that depend
    /// on it (Topcuoglu, Hariri and Wu, IEEE TPDS 13(3), 2002). A scenario's dispatcher uses the same order.</summary>
    private double[] LongestPaths()
    {
        var indexes = tasks.Index().ToDictionary(static each => each.Item.Id, static each => each.Index);
        IEnumerable<int> Predecessors(int task) =>
            tasks[task].After.Where(indexes.ContainsKey).Select(id => indexes[id]);

        double[] paths = new double[tasks.Count];
        foreach (int task in TopologicalOrder.Of(tasks.Count, Predecessors))
        {
            paths[task] += tasks[task].Duration.Seconds + tasks[task].Work;
            foreach (int predecessor in Predecessors(task))
            {
                paths[predecessor] = Math.Max(paths[predecessor], paths[task]);
            }
        }

        return paths;
    }
}

[FormerSentence("all tasks are closed")]
internal sealed record TaskListClosed : Ending
{
    public override FormattableString Words => $"{Describe("task", isAllDone: false)}";

    public override string Describe(string task, bool isAllDone) =>
        $"all {task}s are {(isAllDone ? "done" : "closed")}";
}
