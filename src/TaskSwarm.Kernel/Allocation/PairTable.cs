using TaskSwarm.Kernel.Codec;

namespace TaskSwarm.Kernel.Allocation;

/// <summary>
/// A value for each (agent, task) pair. Values that are equal for all agents, all tasks or all pairs are stored once,
/// which saves 80 MB for 1,000 agents and 10,000 tasks.
/// </summary>
[Immutable]
public sealed class PairTable
{
    /// <summary>Solvers read a value many times, and none of them takes more pairs.</summary>
    private const long MostStored = 2_000_000;

    private readonly double[] _values;
    private readonly Func<int, int, double>? _compute;
    private readonly int _agentStride;
    private readonly int _taskStride;

    private PairTable(double[] values, int agentStride, int taskStride, Func<int, int, double>? compute = null) =>
        (_values, _agentStride, _taskStride, _compute) = (values, agentStride, taskStride, compute);

    /// <summary>The value of a pair, by indices from 0.</summary>
    public double this[int agent, int task] => _compute is null
        ? _values[(agent * _agentStride) + (task * _taskStride)]
        : _compute(agent, task);

    /// <summary>One value for all pairs.</summary>
    public static PairTable Same(double value) => new([value], 0, 0);

    /// <summary>A value for each task, the same for all agents.</summary>
    public static PairTable PerTask(IReadOnlyList<double> values) => new([.. values], 0, 1);

    /// <summary>A value for each agent, the same for all tasks.</summary>
    public static PairTable PerAgent(IReadOnlyList<double> values) => new([.. values], 1, 0);

    /// <summary>A value for each pair, stored for up to two million pairs and otherwise computed when it is read.
    /// </summary>
    /// <param name="agents">Number of agents.</param>
    /// <param name="tasks">Number of tasks.</param>
    /// <param name="value">Gives the same value for a pair as long as the table is used, on any thread.</param>
    public static PairTable Computed(int agents, int tasks, Func<int, int, double> value) =>
        (long)agents * tasks <= MostStored ? Of(agents, tasks, value) : new PairTable([], 0, 0, value);

    /// <summary>A value for each pair.</summary>
    /// <param name="agents">Number of agents.</param>
    /// <param name="tasks">Number of tasks.</param>
    /// <param name="value">Called once for each (agent, task).</param>
    public static PairTable Of(int agents, int tasks, Func<int, int, double> value)
    {
        double[] values = new double[checked(agents * tasks)];
        for (int a = 0; a < agents; a++)
        {
            for (int t = 0; t < tasks; t++)
            {
                values[(a * tasks) + t] = value(a, t);
            }
        }

        return new PairTable(values, tasks, 1);
    }
}
