using System.Globalization;
using TaskSwarm.Allocation.Scheduling;
using TaskSwarm.Kernel.Allocation;
using TaskSwarm.Kernel.Random;

namespace TaskSwarm.Allocation;

/// <summary>Helpers shared by the strategies.</summary>
internal static class AllocationExtensions
{
    /// <summary>The variant set in the scenario; the first if it sets none or one of another strategy.</summary>
    public static string RuleAmong(this StrategyOptions options, IReadOnlyList<string> rules) =>
        options.Rule is { } rule && rules.Contains(rule) ? rule : rules[0];

    /// <summary>Whether the problem has no tasks or no agents.</summary>
    public static bool IsEmpty(this AllocationProblem problem) => problem.Tasks.Count == 0 || problem.Agents.Count == 0;

    /// <summary>Whether the makespan is the only objective.</summary>
    public static bool IsMakespanAlone(this AllocationObjective objective) =>
        objective is { Makespan: > 0, Cost: 0, Tardiness: 0, Response: 0, Imbalance: 0, Worth: 0 };

    /// <summary>Why a problem is too large for a strategy; null if it is not.</summary>
    public static string? SizeObjection(this AllocationProblem problem, string strategy, long mostPairs)
    {
        long pairs = (long)problem.Agents.Count * problem.Tasks.Count;
        return pairs <= mostPairs ? null : string.Create(
            CultureInfo.InvariantCulture,
            $"{strategy} supports up to {mostPairs:N0} pairs of agent and task, the problem has {pairs:N0}");
    }

    /// <summary>Why a strategy that forms no coalitions cannot answer a problem; null if it can.</summary>
    public static string? CoalitionObjection(this AllocationProblem problem, string strategy) =>
        problem.Tasks.FirstOrDefault(t => t.IsCoalition) is { } task
            ? $"{strategy} gives every task to one agent; {task.Name} may need a coalition"
            : null;

    /// <summary>The greatest common divisor of all amounts that are not 0; 1 if there are none.</summary>
    public static long GreatestCommonDivisor(this IEnumerable<long> amounts)
    {
        long divisor = 0;
        foreach (long amount in amounts)
        {
            (long a, long b) = (Math.Abs(amount), divisor);
            while (b != 0)
            {
                (a, b) = (b, a % b);
            }

            divisor = a;
        }

        return Math.Max(1, divisor);
    }

    /// <summary>Returns the assignment, or that of <c>static</c> if it is better.</summary>
    public static Assignment OrStatic(this Assignment answer, AllocationProblem problem, RandomStream random)
    {
        Assignment baseline = new StaticAllocator(new StrategyOptions()).Allocate(problem, random);
        return baseline.Objective < answer.Objective ? baseline with { Effort = answer.Effort } : answer;
    }

    /// <summary>Adds a lower bound on the optimum, and whether the assignment reaches it.</summary>
    public static Assignment BoundedBy(this Assignment answer, double bound)
    {
        double least = Math.Min(answer.Objective, bound);
        return answer with
        {
            Bound = least,
            IsOptimal = answer.Objective - least <= 1e-9 * Math.Max(1, Math.Abs(answer.Objective)),
        };
    }
}
