using System.Text.Json.Nodes;
using TaskSwarm.Kernel.Time;
using static System.FormattableString;

namespace TaskSwarm.Scenarios.Format;

/// <summary>Refuses faults and incidents that a fork adds or changes but that end before the fork: a fork does not
/// change the past, so they would have no effect.</summary>
internal static class PastFaults
{
    private static readonly string[] Sections = ["faults", "incidents"];

    /// <summary>Compares the tree without the overrides, <paramref name="before"/>, with the tree that has them.
    /// </summary>
    public static void Check(SourceNode before, SourceNode root, SimTime fork, Problems problems)
    {
        foreach (string section in Sections)
        {
            JsonNode?[] known = [.. before.ItemsOf(section).Select(fault => fault.ToJson())];
            foreach ((int i, SourceNode item) in root.ItemsOf(section).Index())
            {
                if (item is MapNode fault && TimeOf(fault, "at") is { } at && EndOf(fault, at) is { } end && end < fork
                    && !Array.Exists(known, old => JsonNode.DeepEquals(old, fault.ToJson())))
                {
                    problems.Add(
                        (ChangeIn(fault) ?? fault).Place, Invariant($"{section}[{i}]"),
                        fault.Find("crash") is null ? $"one that is over at {end}" : $"a crash that happened at {at}",
                        $"a time from the fork at {fork} on", $"or fork earlier: --at {at}");
                }
            }
        }
    }

    /// <summary>The first value of a tree that an override has set; null if there is none.</summary>
    private static SourceNode? ChangeIn(SourceNode node) => node.Place.Line == 0 ? node
        : node.Children(NodePath.Root).Select(child => ChangeIn(child.Node)).FirstOrDefault(c => c is not null);

    /// <summary>A crash is one instant, whatever its repair takes; others last until their end, if they have one.
    /// </summary>
    private static SimTime? EndOf(MapNode fault, SimTime at)
    {
        if (fault.Find("crash") is not null)
        {
            return at;
        }

        return TimeOf(fault, "for") is { } length ? at + (length - SimTime.Zero) : null;
    }

    private static SimTime? TimeOf(MapNode fault, string field) =>
        fault.Find(field)?.Value is ScalarNode value && value.AsTime() is { } time ? SimTime.Zero + time : null;
}
