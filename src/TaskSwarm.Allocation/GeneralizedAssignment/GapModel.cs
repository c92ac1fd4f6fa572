using TaskSwarm.Allocation.Scheduling;
using TaskSwarm.Kernel.Allocation;
using TaskSwarm.Kernel.Random;

namespace TaskSwarm.Allocation.GeneralizedAssignment;

/// <summary>
/// The generalised assignment problem (GAP): assign tasks to agents at least cost, within budgets. An additional dummy
/// agent, <see cref="Nobody"/>, holds the unassigned tasks.
/// </summary>
internal sealed class GapModel
{
    /// <summary>The cost of an infeasible pair.</summary>
    public const double Forbidden = 1e18;

    public GapModel(AllocationProblem problem)
    {
        Problem = problem;
        Tasks = problem.Tasks.Count;
        Agents = problem.Agents.Count + 1;
        Cost = new double[Tasks * Agents];
        Need = new double[Tasks * Agents];
        AllocationObjective weights = problem.Objective;
        for (int t = 0; t < Tasks; t++)
        {
            for (int a = 0; a < Nobody; a++)
            {
                bool can = problem.CanDo(a, t);
                Cost[(t * Agents) + a] = can
                    ? (weights.Cost * problem.Cost[a, t]) - (weights.Worth * problem.Tasks[t].Value)
                    : Forbidden;
                Need[(t * Agents) + a] = can ? problem.Need[a, t] : 0;
            }

            Cost[(t * Agents) + Nobody] = weights.Unplaced;
        }

        double dearest = Cost.Where((c, i) => c < Forbidden && i % Agents < Nobody).Append(0).Max(Math.Abs);
        Gain = -1e-12 * Math.Max(1000, dearest);
        Budget = [.. problem.Agents.Select(a => a.Limit), double.PositiveInfinity];
        MaxTasks = [.. problem.Agents.Select(a => a.MaxTasks), int.MaxValue];
        Price = new double[Agents];
    }

    public AllocationProblem Problem { get; }

    public int Tasks { get; }

    /// <summary>Number of agents, including the dummy agent.</summary>
    public int Agents { get; }

    /// <summary>Index of the dummy agent that holds the unassigned tasks.</summary>
    public int Nobody => Agents - 1;

    /// <summary>Cost by task * agents + agent.</summary>
    public double[] Cost { get; }

    public double[] Need { get; }

    public double[] Budget { get; }

    public int[] MaxTasks { get; }

    /// <summary>Threshold of an improvement, negative: smaller cost changes are rounding errors.</summary>
    public double Gain { get; }

    /// <summary>Lagrangian multipliers: the price of one unit of each budget.</summary>
    public double[] Price { get; set; }

    public double Bound { get; set; } = double.NegativeInfinity;

    /// <summary>Whether the objective and constraints of a problem are costs and budgets alone.</summary>
    public static bool Fits(AllocationProblem problem) => problem.Objective is { IsTimed: false, Imbalance: 0 }
        && problem.Tasks.All(t => !t.IsCoalition && t.Inputs.Count == 0) && !problem.HasWindows();

    /// <summary>Converts a solution to an assignment; returns that of <c>static</c> if it is better.</summary>
    public Assignment Answer(GapSolution solution, long effort, RandomStream random)
    {
        var builder = new ScheduleBuilder(Problem) { LeavesLosses = true };
        for (int t = 0; t < Tasks; t++)
        {
            if (solution.Agent[t] != Nobody)
            {
                builder.TryPlace(t, solution.Agent[t]);
            }
        }

        return builder.Finish().OrStatic(Problem, random).BoundedBy(Bound) with { Effort = effort };
    }
}
