using System.Collections.Immutable;
using TaskSwarm.Kernel.Random;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Kernel.Allocation;

/// <summary>
/// A centralised allocation strategy: maps a whole problem to a plan. Deterministic: the same problem and random stream
/// state give the same plan on every machine. Stateless between calls, except for an <see cref="ILearningAllocator"/>.
/// </summary>
public interface IAllocator : IStrategyPart
{
    /// <summary>The strategy's name in scenario files.</summary>
    string Name { get; }

    /// <summary>
    /// Why the strategy does not support a problem, naming the missing feature or the size limit; null if it does.
    /// </summary>
    string? Objection(AllocationProblem problem);

    /// <summary>Computes a plan.</summary>
    /// <param name="problem">A problem that the strategy supports.</param>
    /// <param name="random">The strategy's own stream.</param>
    /// <returns>Always a feasible plan: capacity, skills, precedence and time windows hold; tasks that do not fit are
    /// unassigned.</returns>
    Assignment Allocate(AllocationProblem problem, RandomStream random);
}

/// <summary>A strategy that learns from the cost of its earlier plans.</summary>
internal interface ILearningAllocator : IAllocator
{
    /// <summary>What this adaptive allocator chose for its last plan.</summary>
    ChosenStrategy Choice { get; }

    /// <summary>Reports the cost of a plan. Called once for each plan.</summary>
    /// <param name="choice">The <see cref="Choice"/> for that plan.</param>
    /// <param name="cost">The cost; lower is better. Negative: nothing of the plan was carried out.</param>
    void Learn(ChosenStrategy choice, double cost);
}

/// <summary>The plan of an allocation strategy.</summary>
/// <param name="Placements">One for each task of the problem, in its order.</param>
/// <param name="Objective">Objective value; see <see cref="AllocationObjective"/>.</param>
public sealed record Assignment(IReadOnlyList<TaskPlacement> Placements, double Objective)
{
    /// <summary>Lower bound of the objective; negative infinity if unknown.</summary>
    public double Bound { get; init; } = double.NegativeInfinity;

    /// <summary>Whether the plan is proven optimal.</summary>
    public bool IsOptimal { get; init; }

    /// <summary>
    /// Computational effort in placements tried: equal on every machine, so that it may cost simulated time.
    /// </summary>
    public long Effort { get; init; }

    /// <summary>Number of assigned tasks.</summary>
    public int Placed => Placements.Count(p => p.IsPlaced);

    /// <summary>An agent's tasks in execution order.</summary>
    public IReadOnlyList<int> SequenceOf(int agent) =>
    [
        .. Enumerable.Range(0, Placements.Count)
            .Where(t => Placements[t].IsPlaced && Placements[t].Agents.Contains(agent))
            .OrderBy(t => Placements[t].Start).ThenBy(t => Placements[t].End).ThenBy(t => t),
    ];
}

/// <summary>The agents and times planned for a task.</summary>
/// <param name="Agents">Assigned agents, as indices into <see cref="AllocationProblem.Agents"/>, ascending; empty if
/// unassigned.</param>
/// <param name="Start">Planned start.</param>
/// <param name="End">Planned end.</param>
public readonly record struct TaskPlacement(IReadOnlyList<int> Agents, SimTime Start, SimTime End)
{
    /// <summary>An unassigned task.</summary>
    public static readonly TaskPlacement None = new([], SimTime.Never, SimTime.Never);

    /// <summary>Whether the task is assigned.</summary>
    public bool IsPlaced => Agents is { Count: > 0 };
}
