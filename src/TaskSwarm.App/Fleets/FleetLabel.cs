using System.Text.RegularExpressions;
using TaskSwarm.Hosting;
using static System.FormattableString;

namespace TaskSwarm.App.Fleets;

/// <summary>Names a fleet by its vehicles, such as <c>2 × van + 0 × drone</c>.</summary>
internal static partial class FleetLabel
{
    /// <summary>Of more groups, only those are named whose count is set.</summary>
    private const int MaxGroups = 3;

    /// <summary>The column's own name, unless that consists of counts alone.</summary>
    public static string Of(string column, IReadOnlyList<(string Name, int Count)> groups)
    {
        if (Counts().Match(column) is not { Success: true } counts)
        {
            return column;
        }

        HashSet<string> set = [.. counts.Groups["index"].Captures.Select(index => index.Value)];
        (string Name, int Count)[] named =
            [.. groups.Where((_, index) => groups.Count <= MaxGroups || set.Contains(Invariant($"{index}")))];
        int others = groups.Sum(group => group.Count) - named.Sum(group => group.Count);
        string label = string.Join(" + ", named.Select(group => Invariant($"{group.Count} × {group.Name}")));
        return others == 0 ? label : $"{label} + {Readable.Of(others, "other")}";
    }

    [GeneratedRegex(@"\A(vehicles\[(?<index>[0-9]+)\]\.count=[0-9]+ ?)+\z")]
    private static partial Regex Counts();
}
