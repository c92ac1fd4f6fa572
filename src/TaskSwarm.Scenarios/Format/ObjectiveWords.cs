using System.ComponentModel;
using TaskSwarm.Kernel.Allocation;
using static System.FormattableString;

namespace TaskSwarm.Scenarios.Format;

/// <summary>Words an objective for <see cref="ScenarioReading.ObjectiveText"/>.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public static class ObjectiveWords
{
    /// <summary>A term with less than this share of the greatest weight only breaks ties.</summary>
    public const double LeastShare = 1e-5;

    /// <summary>Such as <c>tardiness + 0.01 x makespan</c>.</summary>
    /// <param name="weights">The objective.</param>
    /// <param name="hasDue">Whether any task has a due time.</param>
    /// <param name="isWeighted">Whether any task has a weight of its own.</param>
    public static string Of(AllocationObjective weights, bool hasDue, bool isWeighted)
    {
        ArgumentNullException.ThrowIfNull(weights);
        (string Name, double Weight)[] terms =
        [
            (isWeighted ? "weighted tardiness" : "tardiness", weights.Tardiness), ("cost", weights.Cost),
            ("makespan", weights.Makespan), ("response time", weights.Response), ("imbalance", weights.Imbalance),
            ("lost worth", weights.Worth), ("distance", weights.Distance),
        ];
        terms = [.. terms.Skip(hasDue || terms.Count(term => term.Weight > 0) == 1 ? 0 : 1)];
        double least = LeastShare * terms.Max(term => term.Weight);
        return string.Join(" + ", terms.Where(term => term.Weight > least).OrderByDescending(t => t.Weight)
            .Select(term => term.Weight == 1 ? term.Name : Invariant($"{term.Weight} x {term.Name}")));
    }
}
