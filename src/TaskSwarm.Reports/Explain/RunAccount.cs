using TaskSwarm.Kernel;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Elections;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Tasks;

namespace TaskSwarm.Reports.Explain;

/// <summary>
/// The lives of a run's tasks and the outages of its agents, read once from its committed events: for explanations,
/// traces and the page.
/// </summary>
internal sealed class RunAccount(IScenarioFacts? facts = null)
{
    private readonly SortedDictionary<int, TaskLife> _lives = [];
    private readonly HashSet<AgentId> _interims = [];

    /// <summary>The lives by the tasks' numbers, ascending.</summary>
    public IReadOnlyDictionary<int, TaskLife> Lives => _lives;

    public Outages Outages { get; } = new();

    /// <summary>Reads the next event. The life of a task begins with its announcement.</summary>
    public void OnEvent(in EventRecord record)
    {
        Outages.OnEvent(record);
        if (record.Event is TaskEvent step)
        {
            (step is TaskAnnounced ? Of(step.Task) : Find(step.Task))?.OnStep(record, step);
            if (step is TaskAwarded && _interims.Contains(record.Agent) && Find(step.Task)?.Awards is [.., var award]
                && award.Initiator == record.Agent)
            {
                award.IsByInterim = true;
            }
        }
        else if (record.Event is InterimBegan)
        {
            _interims.Add(record.Agent);
        }
        else if (record.Event is IExplainedEvent explained && explained.Explain() is { Task: TaskId task } told
            && Find(task) is { } life)
        {
            life.OnNote(record.Time, told);
            if ((facts as IServiceLevels)?.MissedBy(record.Event, life.Release) is { } missed)
            {
                life.OnMiss(record.Agent, missed);
            }
        }
    }

    public TaskLife? Find(TaskId task) => _lives.GetValueOrDefault(task.Number);

    /// <summary>The life of a task, which may not have begun.</summary>
    public TaskLife Of(TaskId task) => _lives.GetOrAdd(task.Number, _ => new TaskLife(task, facts));

    public void Forget(TaskId task) => _lives.Remove(task.Number);
}
