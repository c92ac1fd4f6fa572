using System.Text.Json;
using TaskSwarm.Scenarios.Import;

namespace TaskSwarm.App.Scenarios;

/// <summary>Passes <c>--column</c> on to the sheet of a plan, which shares the option with other tables.</summary>
internal static class PlanColumns
{
    private const string Prefix = "plan.";

    public static readonly string[] Meanings =
    [
        "vehicle", "order", "stop", "tour", "what", "pinned", "arrival", "departure", "actual_arrival",
        "actual_departure", "done",
    ];

    /// <summary>Whether a meaning is one of a plan, or is said to be.</summary>
    public static bool Knows(string key) => IsAddressed(key) || Meanings.Contains(key);

    public static bool IsAddressed(string key) => key.StartsWith(Prefix, StringComparison.Ordinal);

    /// <summary>The override that gives a choice to the plan.</summary>
    public static string SetOf((string Key, string Value) choice) =>
        $"fromPlan.columns.{choice.Key[(IsAddressed(choice.Key) ? Prefix.Length : 0)..]}="
        + JsonSerializer.Serialize(choice.Value);

    /// <summary>After the tables are read: the choices that they have left, and those whose title the sheet has too.
    /// </summary>
    public static IEnumerable<(string Key, string Value)> For(string sheet, TableChoices choices)
    {
        bool IsTitle(string title) =>
            TableFile.Open(sheet, [], [])?.Names.Contains(title, StringComparer.OrdinalIgnoreCase) == true;
        return choices.ForOtherFiles.Where(choice => Knows(choice.Key))
            .Where(choice => choices.Columns.Contains(choice) || IsTitle(choice.Value))
            .OrderBy(choice => IsAddressed(choice.Key));
    }
}
