using System.Globalization;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Scenarios.Format;
using TaskSwarm.Scenarios.Format.Sections;

namespace TaskSwarm.Scenarios.Fleets;

/// <summary>Fits faults, jams and retirements to groups of vehicles whose count is 0, or comes from the command line.
/// Such a count removes vehicles, and renames <c>van-1</c> to <c>van</c> or back. A misspelt name stays an error.
/// </summary>
internal sealed class AbsentVehicles
{
    private static readonly string[] KeysOfNames = ["crash", "slow", "silence", "lie", "agents", "vehicles"];

    private readonly (string Name, int Count, bool IsResized)[] _groups;
    private readonly List<string> _notes;

    private AbsentVehicles(MapNode root, List<string> notes)
    {
        _notes = notes;
        _groups =
        [
            .. from vehicles in root.ItemsOf("vehicles").OfType<MapNode>()
               let count = vehicles.Find("count")?.Value as ScalarNode
               let number = Math.Min(NumberOf(count?.Text) ?? 1, ScenarioLimits.Agents)
               let name = (vehicles.Find("name")?.Value as ScalarNode)?.Text ?? ""
               select (name, number, number == 0 || count?.Place.Line == 0),
        ];
    }

    public static MapNode LeaveOut(MapNode root, List<string> notes)
    {
        var fleet = new AbsentVehicles(root, notes);
        if (!fleet._groups.Any(group => group.IsResized))
        {
            return root;
        }

        return (MapNode)root.WithChildren((key, section) => (key, section) switch
        {
            ("faults" or "traffic", ListNode list) => Each(list, fleet.FitEntry),
            ("retired", ListNode list) => Each(list, fleet.FitName),
            _ => section,
        });
    }

    private static int? NumberOf(string? text) =>
        int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out int number) ? number : null;

    private static ListNode Each(ListNode list, Func<SourceNode, SourceNode?> fit) =>
        new(list.Place, [.. list.Items.Select(fit).OfType<SourceNode>()]);

    /// <summary>The number of the first vehicle that a name or pattern means in a group; null if it means none.
    /// </summary>
    private static int? NumberIn(string group, string name)
    {
        if (name == group || Roster.Matches(name, group + "-1"))
        {
            return 1;
        }

        return name.StartsWith(group + "-", StringComparison.Ordinal) ? NumberOf(name[(group.Length + 1)..]) : null;
    }

    /// <summary>A fault or a jam; null if all its vehicles are absent.</summary>
    private SourceNode? FitEntry(SourceNode entry)
    {
        if (entry is not MapNode map || map.Entries.FirstOrDefault(e => KeysOfNames.Contains(e.Key)) is not { } names
            || names.Value is ListNode { Items: [] })
        {
            return entry;
        }

        SourceNode? fitted = names.Value is ListNode list ? Each(list, FitName) : FitName(names.Value);
        return fitted is null or ListNode { Items: [] } ? null : map.With(names.Key, fitted);
    }

    /// <summary>What a vehicle is called now; null if it is absent.</summary>
    private SourceNode? FitName(SourceNode node)
    {
        IEnumerable<string> present = _groups.SelectMany(group => NumberedNames.Of(group.Name, group.Count));
        if (node is not ScalarNode { Text: var name } || present.Any(vehicle => Roster.Matches(name, vehicle)))
        {
            return node;
        }

        foreach ((string group, int count, bool isResized) in _groups)
        {
            if (!isResized || NumberIn(group, name) is not int number)
            {
                continue;
            }

            if (NumberedNames.Of(group, count).ElementAtOrDefault(number - 1) is string renamed)
            {
                return new ScalarNode(node.Place, renamed, isQuoted: true);
            }

            _notes.Add($"a fleet without {name} has none of its faults and jams");
            return null;
        }

        return node;
    }
}
