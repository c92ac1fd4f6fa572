using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Tasks;

namespace TaskSwarm.Reports.Accounts;

/// <summary>How many tasks are in each state.</summary>
internal sealed class TaskCounts
{
    private readonly int[] _counts = new int[Enum.GetValues<ReportedState>().Length];

    public TaskCounts(IEnumerable<ReportedState> states)
    {
        foreach (ReportedState state in states)
        {
            _counts[(int)state]++;
        }
    }

    public int Total => _counts.Sum();

    /// <summary>How many tasks have not reached a final state.</summary>
    public int Open => this[ReportedState.Announced] + this[ReportedState.Awarded] + this[ReportedState.Started];

    public int this[ReportedState state] => _counts[(int)state];

    /// <summary>The counts at the end of a run, which need no events. Tasks that were never announced count as
    /// announced.</summary>
    public static TaskCounts Of(RunResult result)
    {
        var counts = new TaskCounts(result.Ledger.Tasks.Select(task => (ReportedState)task.State));
        foreach (TaskState state in Enum.GetValues<TaskState>())
        {
            int dropped = (int)result.Simulation.Vocabulary.Rules.Dropped(result.Metrics, state);
            counts._counts[(int)state] -= dropped;
            counts._counts[(int)ReportedState.Dropped] += dropped;
        }

        return counts;
    }
}
