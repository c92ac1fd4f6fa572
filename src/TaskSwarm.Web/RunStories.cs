using TaskSwarm.Hosting.Runs;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Reports.Explain;

namespace TaskSwarm.Web;

/// <summary>
/// The explanations of the tasks and agents of a run. What went wrong comes first: crashed agents, and tasks that were
/// not done, late, or announced again.
/// </summary>
internal sealed class RunStories
{
    // Each of them costs memory for its bids.
    private const int MaxTasks = 5000;
    private const int MaxAgents = 300;

    private readonly RunFacts _facts;
    private readonly Explainer _explainer;
    private readonly AgentId[] _agents;
    private readonly TaskRecord[] _tasks;

    /// <summary>Reads a run.</summary>
    /// <param name="run">The run.</param>
    /// <param name="ledger">Its tasks, at its end or at its last snapshot.</param>
    public RunStories(IRunHistory run, TaskLedger ledger)
    {
        _facts = run.Facts;
        _tasks = [.. ledger.Tasks.OrderBy(Urgency).ThenBy(t => t.Id.Number).Take(MaxTasks)];
        _agents = [.. Enumerable.Range(0, Math.Min(_facts.AgentNames.Count, MaxAgents)).Select(i => new AgentId(i))];
        _explainer = new Explainer(run, _tasks.Select(t => t.Id), _agents);
    }

    /// <summary>The stories by <c>agent:NAME</c> and <c>task:NAME</c>, the most urgent first.</summary>
    public IEnumerable<KeyValuePair<string, Story>> All()
    {
        ILookup<bool, AgentId> agents = _agents.ToLookup(a => _explainer.Outages.Find(a).Count > 0);
        ILookup<bool, TaskRecord> tasks = _tasks.ToLookup(t => Urgency(t) < Trouble.None);
        return agents[true].Select(Of).Concat(tasks[true].Select(Of))
            .Concat(agents[false].Select(Of)).Concat(tasks[false].Select(Of));
    }

    private static Trouble Urgency(TaskRecord task) =>
        task.State is TaskState.Failed or TaskState.Expired || !task.IsFinal ? Trouble.NotDone
        : task.State == TaskState.Done && task.EndedAt > task.Due ? Trouble.Late
        : task.Reannouncements > 0 ? Trouble.AnnouncedAgain
        : Trouble.None;

    private KeyValuePair<string, Story> Of(AgentId agent) => new(
        $"agent:{_facts.NameOf(agent)}", Story.Of(_facts, _explainer.Explain(agent)));

    private KeyValuePair<string, Story> Of(TaskRecord task) => new(
        $"task:{task.Name}", Story.Of(_facts, _explainer.Explain(task.Id, task.Name)));

    private enum Trouble
    {
        NotDone,
        Late,
        AnnouncedAgain,
        None,
    }
}
