using TaskSwarm.Scenarios.Format;
using TaskSwarm.Scenarios.Import;

namespace TaskSwarm.Scenarios.Data;

/// <summary>Reads lists of a scenario from a data set: <c>jobs: { dataSet: ft06 }</c> becomes the list <c>jobs</c> that
/// <c>import</c> makes of it, so that a stored run does not need the data set.</summary>
internal static class DataSetLists
{
    public const string Key = "dataSet";

    /// <summary>The same scenario with these lists; null if a problem was reported. Only the first is, as the other
    /// lists would repeat it.</summary>
    public static MapNode? Read(MapNode root, IReadOnlyList<IScenarioImporter> importers, Problems problems)
    {
        MapNode read = root;
        foreach (MapEntry entry in root.Entries)
        {
            if (NameIn(entry) is not { } name)
            {
                continue;
            }

            if (ListOf(entry.Key, name, importers, problems) is not { } list)
            {
                return null;
            }

            read = read.With(entry.Key, list);
        }

        return read;
    }

    private static ScalarNode? NameIn(MapEntry entry) =>
        entry.Value is MapNode { Entries: [{ Key: Key, Value: ScalarNode { Kind: ScalarKind.Text } name }] }
        && !ScenarioSchema.IsExtension(entry.Key)
            ? name
            : null;

    private static ListNode? ListOf(
        string list, ScalarNode name, IReadOnlyList<IScenarioImporter> importers, Problems problems)
    {
        PublicData[] fitting = [.. PublicDataSets.All.Where(set => importers.Any(i => i.Name == set.Format))];
        string field = $"{list}.{Key}";
        if (Array.Find(fitting, set => set.Name == name.Text) is not { } data)
        {
            problems.Add(name.Place, field, name.Describe(), fitting.Length == 0
                ? "a list: no data set has lists for this kind"
                : $"one of {string.Join(", ", fitting.Select(set => set.Name))}");
            return null;
        }

        if (data.Open() is not { } content)
        {
            problems.Add(data.Missing(name.Place, field));
            return null;
        }

        string imported = importers.First(i => i.Name == data.Format)
            .Import(TextBytes.Decode(content), data.FileNames[0]).Scenario!;
        var scenario = (MapNode)YamlReader.Read(new SourceText($"data set {data.Name}", imported), problems)!;
        if (scenario.Find(list)?.Value is ListNode found)
        {
            return found;
        }

        IEnumerable<string> lists = scenario.Entries.Where(entry => entry.Value is ListNode).Select(entry => entry.Key);
        problems.Add(name.Place, field, $"{data.Name}, which has only {string.Join(" and ", lists)}", "a list");
        return null;
    }
}
