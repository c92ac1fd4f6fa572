using System.Text.Json;
using TaskSwarm.App.Runs;
using TaskSwarm.Scenarios.Import;

namespace TaskSwarm.App.Scenarios;

/// <summary>Turns <c>--history</c> into a table of the scenario, with the choices of <c>--column</c> that are its own.
/// </summary>
internal static class HistoryOption
{
    private const string Prefix = "history.";

    public static bool IsAddressed(string key) => key.StartsWith(Prefix, StringComparison.Ordinal);

    /// <summary>The override for a file. It takes the choices that are addressed to it, and those whose title it has.
    /// </summary>
    public static string SetOf(string file, IReadOnlyList<(string Key, string Value)> columns)
    {
        if (!File.Exists(file))
        {
            throw new UsageException($"{FleetOptions.History} {ShellCommand.Quote(file)}: no such file");
        }

        IReadOnlyList<string> titles = columns is [] ? [] : TableFile.Open(file, [], [])?.Names ?? [];
        HashSet<string> addressed = [.. columns.Where(c => IsAddressed(c.Key)).Select(c => c.Key[Prefix.Length..])];

        // A title may be followed by a unit, as in Gross Wt:lb.
        bool IsShared((string Key, string Value) choice) =>
            !choice.Key.Contains('.', StringComparison.Ordinal) && !addressed.Contains(choice.Key)
            && titles.Any(title => choice.Value.Equals(title, StringComparison.OrdinalIgnoreCase)
                || choice.Value.StartsWith(title + ":", StringComparison.OrdinalIgnoreCase));
        var own = columns.Where(choice => IsAddressed(choice.Key) || IsShared(choice))
            .GroupBy(choice => IsAddressed(choice.Key) ? choice.Key[Prefix.Length..] : choice.Key, c => c.Value)
            .ToDictionary(meaning => meaning.Key, meaning => meaning.ToArray());
        return "history=" + JsonSerializer.Serialize(new { table = Path.GetFullPath(file), columns = own });
    }
}
