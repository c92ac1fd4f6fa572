using System.Globalization;
using System.Text.RegularExpressions;
using TaskSwarm.Kernel.Forks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Scenarios.Fleets;
using static System.FormattableString;

namespace TaskSwarm.Scenarios.Format;

/// <summary>Changes to a scenario from the command line, as typed: they pass the same checks as the file.</summary>
public sealed record ScenarioOverrides
{
    /// <summary>No changes.</summary>
    public static readonly ScenarioOverrides None = new();

    /// <summary>No changes, and the plans that the run has started with.</summary>
    internal static readonly ScenarioOverrides Stored = new() { IsStored = true };

    /// <summary>Assignments <c>path=value</c>, such as <c>faults[0].at=20s</c>, applied in order. A path that ends in
    /// <c>[]</c> appends the value to a list, which is created if the scenario has none. The value
    /// <c>null</c> removes a field.</summary>
    public IReadOnlyList<string> Set { get; init; } = [];

    /// <summary>Assignments that are applied before the tables are read, and so can name one.</summary>
    internal IReadOnlyList<string> Tables { get; init; } = [];

    /// <inheritdoc cref="Problems.Rows"/>
    internal IReadOnlyDictionary<string, SourcePlace>? Rows { get; init; }

    /// <summary>Whether the run has started already, so that its tasks must keep their numbers.</summary>
    public bool IsFork { get; init; }

    /// <summary>When a fork begins: faults that it adds or changes must not be over by then. Null for no such check.
    /// </summary>
    public SimTime? ForkedAt { get; init; }

    /// <summary>Whether it continues a stored run, which may be older than plans are.</summary>
    internal bool IsStored { get; init; }

    /// <summary>Whether only the first date counts of orders that have several; all may be too many for one run.
    /// </summary>
    internal bool TakesFirstDate { get; init; }

    /// <summary>The shifts that divide dated orders into working days; null for the scenario's own.</summary>
    internal FleetShifts? Shifts { get; init; }

    /// <summary>Whether all times are read as <see cref="UndeclaredTimes"/> are.</summary>
    internal bool IgnoresTimeDeclarations { get; init; }

    /// <summary>For a fork, the lists whose items keep their places; see <see cref="ForkEdits"/>.</summary>
    internal ForkLists? Lists { get; init; }

    /// <summary>Whether the changes come from someone who may not read this machine's files, such as a page. They can
    /// then name only files that the scenario has without them.</summary>
    internal bool NamesNoNewFiles { get; init; }

    /// <summary>Whether such a person has changed the scenario before. If not, it may also open the files that it names
    /// for another strategy, such as a policy.</summary>
    internal bool FollowsOtherChanges { get; init; }

    /// <summary>The changes under which the scenario's own files are found: at most that of the strategy.</summary>
    internal ScenarioOverrides Trusted => FollowsOtherChanges ? None : new ScenarioOverrides
    {
        Set = [.. Set.Where(static set => set.StartsWith("allocation.strategy=", StringComparison.Ordinal))],
    };

    /// <summary>Replaces the seed of the file.</summary>
    public string? Seed { get; init; }

    /// <summary>Replaces the duration of the file.</summary>
    public string? Duration { get; init; }

    /// <summary>Replaces the strategy of the file.</summary>
    public string? Strategy { get; init; }
}

/// <summary>Applies overrides to a node tree. Copies the nodes on the path, since aliases share them.</summary>
internal static partial class OverrideApplier
{
    private const string Example =
        "path=value, such as network.loss=1% or faults[0].at=20s, or path[]=value to add to a list";

    private const string Append = "[]";

    private const string StartedWith = "startedWith";

    /// <summary>The tree with all overrides applied. Reports overrides that do not fit the tree.</summary>
    public static SourceNode Apply(SourceNode root, ScenarioOverrides overrides, Problems problems)
    {
        SourceNode before = root;
        foreach (string assignment in overrides.Set)
        {
            root = ApplySet(overrides.IsFork ? CountItems(root, assignment) : root, assignment, problems);
        }
        if (overrides.Lists is { } lists && (before, root) is (MapNode old, MapNode changed))
        {
            root = ForkEdits.KeepNumbers(old, changed, lists);
        }

        root = ApplyOption(root, "--seed", "seed", overrides.Seed, problems);
        root = ApplyOption(root, "--duration", "duration", overrides.Duration, problems);
        return ApplyOption(root, "--strategy", "allocation.strategy", overrides.Strategy, problems);
    }

    /// <summary>Removes faults after the end of the run if a duration from the command line has shortened it. If the
    /// duration is from the file, such a fault is an error.</summary>
    /// <param name="root">The tree with all overrides applied.</param>
    /// <param name="notes">One sentence for each removed fault.</param>
    public static SourceNode DropFaultsAfterEnd(SourceNode root, out IReadOnlyList<string> notes)
    {
        notes = [];
        if (root is not MapNode map || map.Find("duration")?.Value is not ScalarNode duration
            || !IsOverride(duration) || duration.AsTime() is not { } end
            || map.Find("faults")?.Value is not ListNode faults)
        {
            return root;
        }

        int[] late = Enumerable.Range(0, faults.Items.Count)
            .Where(i => AtOf(faults.Items[i]) is { } at && !IsOverride(at) && at.AsTime() > end).ToArray();
        notes = [.. late.Select(i => Invariant(
            $"{duration.Place}: left out faults[{i}] at {AtOf(faults.Items[i])!.Text}, after the end of the run"))];
        return map.With("faults", new ListNode(faults.Place, [.. faults.Items.Where((_, i) => !late.Contains(i))]));
    }

    /// <summary>The key of a list in <c>startedWith</c>: the steps of its path, with hyphens between them.</summary>
    public static string KeyOfList(string path) =>
        string.Join('-', StepPattern().Matches(path).Select(step => step.Value.Trim('[', ']')));

    private static ScalarNode? AtOf(SourceNode fault) => (fault as MapNode)?.Find("at")?.Value as ScalarNode;

    private static bool IsOverride(ScalarNode node) => node.Place.Line == 0;

    private static SourceNode ApplySet(SourceNode root, string assignment, Problems problems)
    {
        string origin = "--set " + ScalarNode.Shorten(assignment);
        int equals = assignment.IndexOf('=', StringComparison.Ordinal);
        if (equals < 0 || !PathPattern().IsMatch(assignment[..equals]))
        {
            problems.Add(
                new SourcePlace(origin, 0, 0), "", $"\"{ScalarNode.Shorten(assignment)}\"", Example);
            return root;
        }
        return Apply(root, origin, assignment[..equals], assignment[(equals + 1)..], problems);
    }

    /// <summary>Notes how many items a list has, if an assignment adds the first one since the start of the
    /// run.</summary>
    private static SourceNode CountItems(SourceNode root, string assignment)
    {
        string path = AppendPattern().Match(assignment).Groups["path"].Value;
        if (path.Length == 0 || root is not MapNode map)
        {
            return root;
        }
        string name = KeyOfList(path);
        SourceNode? list = StepPattern().Matches(path).Select(match => match.Value).Aggregate((SourceNode?)root, Step);
        var place = new SourcePlace("fork", 0, 0);
        string count = Invariant($"{(list as ListNode)?.Items.Count ?? 0}");
        MapNode known = map.Find(StartedWith)?.Value as MapNode ?? new MapNode(place, []);
        return known.Find(name) is not null ? root : map.Without(key => key == StartedWith).With(
            StartedWith, new MapNode(place, known.Entries).With(name, new ScalarNode(place, count, isQuoted: false)));
    }

    private static SourceNode? Step(SourceNode? node, string step) => step is ['[', .. var index, ']']
        ? (node as ListNode)?.Items.ElementAtOrDefault(int.Parse(index, CultureInfo.InvariantCulture))
        : (node as MapNode)?.Find(step)?.Value;

    private static SourceNode ApplyOption(
        SourceNode root, string option, string path, string? value, Problems problems) =>
        value is null ? root : Apply(root, $"{option} {ScalarNode.Shorten(value)}", path, value, problems);

    private static SourceNode Apply(SourceNode root, string origin, string path, string text, Problems problems)
    {
        var source = new SourceText(origin, text, HasLines: false);
        SourceNode? value = text.Trim().Length == 0
            ? new ScalarNode(source.Start, "", isQuoted: false)
            : YamlReader.Read(source, problems);
        if (value is null)
        {
            return root;
        }
        string[] steps = StepPattern().Matches(path).Select(match => match.Value).ToArray();
        SourceNode changed = Replace(root, steps, NodePath.Root, value, problems) ?? root;
        bool isTooDeep = changed.Height > ScenarioLimits.Depth;
        if (isTooDeep)
        {
            problems.Add(YamlReader.TooDeep(source.Start).Problem with { Path = path });
        }

        return isTooDeep ? root : changed;
    }

    // Null if the path is invalid. The pattern limits the number of steps, and so the recursion depth.
    private static SourceNode? Replace(
        SourceNode? node, ReadOnlySpan<string> steps, NodePath path, SourceNode value, Problems problems) =>
        (steps.IsEmpty ? null : steps[0], node) switch
        {
            (null, _) => value,
            (Append, ListNode list) => new ListNode(list.Place, [.. list.Items, value]),
            (Append, null or ScalarNode { Kind: ScalarKind.Null }) => new ListNode(value.Place, [value]),
            (Append, _) => Refuse(node, path, value, "a list to add to", problems),
            (['[', ..], _) => ReplaceItem(node, steps, path, value, problems),
            (_, MapNode map) => ReplaceField(map, steps, path, value, problems),
            (_, null or ScalarNode { Kind: ScalarKind.Null }) =>
                ReplaceField(new MapNode(node?.Place ?? value.Place, []), steps, path, value, problems),
            _ => Refuse(node, path, value, $"a map with {steps[0]}", problems),
        };

    private static MapNode? ReplaceField(
        MapNode map, ReadOnlySpan<string> steps, NodePath path, SourceNode value, Problems problems)
    {
        string key = steps[0];
        return Replace(map.Find(key)?.Value, steps[1..], path.Field(key), value, problems) switch
        {
            null => null,
            ScalarNode { Kind: ScalarKind.Null, Text: "null" } => map.Without(other => other == key),
            var inner => map.With(key, inner),
        };
    }

    private static ListNode? ReplaceItem(
        SourceNode? node, ReadOnlySpan<string> steps, NodePath path, SourceNode value, Problems problems)
    {
        int index = int.Parse(steps[0].AsSpan(1, steps[0].Length - 2), CultureInfo.InvariantCulture);
        if (node is not ListNode list || index >= list.Items.Count)
        {
            return Refuse(node, path, value, Invariant($"a list with an item [{index}]; the first is [0]"), problems);
        }
        if (Replace(list.Items[index], steps[1..], path.Item(index), value, problems) is not { } inner)
        {
            return null;
        }
        SourceNode[] items = list.Items.ToArray();
        items[index] = inner;
        return new ListNode(list.Place, items);
    }

    private static ListNode? Refuse(
        SourceNode? found, NodePath path, SourceNode value, string expected, Problems problems)
    {
        problems.Add(
            value.Place, path.ToString(), found is null ? "nothing" : $"{found.Describe()} at {found.Place}", expected);
        return null;
    }

    [GeneratedRegex(@"\A\p{L}[\w-]{0,63}(\.[\w-]{1,64}|\[[0-9]{1,7}\]){0,31}(\[\])?\z")]
    private static partial Regex PathPattern();

    [GeneratedRegex(@"\A(?<path>[A-Za-z][A-Za-z0-9_-]*(\.[\w-]+|\[[0-9]{1,7}\])*)\[\]=")]
    private static partial Regex AppendPattern();

    [GeneratedRegex(@"[\w-]+|\[[0-9]*\]")]
    private static partial Regex StepPattern();
}
