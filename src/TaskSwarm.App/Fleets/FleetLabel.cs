using TaskSwarm.Experiments.Comparison;
using TaskSwarm.Hosting;
using static System.FormattableString;

namespace TaskSwarm.App.Fleets;

/// <summary>Names a fleet by its vehicles, such as <c>2 × van + 0 × drone</c>.</summary>
internal static class FleetLabel
{
    /// <summary>Of more groups, only those are named whose count is set.</summary>
    private const int MaxGroups = 3;

    /// <summary>The column's own name, unless that consists of counts alone.</summary>
    public static string Of(ComparisonColumn column, IReadOnlyList<(string Name, int Count)> groups)
    {
        string[] counts = [.. groups.Select((_, index) => Invariant($"vehicles[{index}].count"))];
        if (column.NamedPaths is [] || column.NamedPaths.Except(counts).Any())
        {
            return column.Name;
        }

        (string Name, int Count)[] named =
            [.. groups.Where((_, index) => groups.Count <= MaxGroups || column.NamedPaths.Contains(counts[index]))];
        int others = groups.Sum(group => group.Count) - named.Sum(group => group.Count);
        string label = string.Join(" + ", named.Select(group => Invariant($"{group.Count} × {group.Name}")));
        return others == 0 ? label : $"{label} + {Readable.Of(others, "other")}";
    }
}
