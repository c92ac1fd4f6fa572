using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Tasks;

namespace TaskSwarm.Reports.Accounts;

/// <summary>How the jobs of a run have ended, and when they used their tools. Their tasks have lives of their own.
/// </summary>
/// <param name="jobs">Null if the kind has no jobs.</param>
internal sealed class JobLog(IJobs? jobs)
{
    private readonly Dictionary<int, JobFact> _ends = [];
    private readonly Dictionary<(int Job, int Step), JobFact.Tool> _tools = [];

    public IEnumerable<(int Job, string Name)> All => jobs?.Jobs ?? [];

    public void OnEvent(in EventRecord record)
    {
        switch (jobs?.FactIn(record))
        {
            case JobFact.Tool tool:
                _tools[(tool.Job, tool.Step)] = tool;
                break;
            case { } end:
                _ends.TryAdd(end.Job, end);
                break;
        }
    }

    /// <summary>The job that a user means by a name; null if there is none.</summary>
    public int? Find(string typed)
    {
        ILookup<string, int> named = All.ToLookup(job => job.Name, job => job.Job);
        return TypedNames.Resolve(typed, named.Contains) is string name ? named[name].First() : null;
    }

    public int? JobOf(TaskId task) => jobs?.JobOf(task);

    public JobGraph GraphOf(int job) => jobs!.GraphOf(job);

    /// <summary>That a job is done or has failed; null while it is open.</summary>
    public JobFact? EndOf(int job) => _ends.GetValueOrDefault(job);

    public JobFact.Tool? ToolOf(int job, int step) => _tools.GetValueOrDefault((job, step));
}
