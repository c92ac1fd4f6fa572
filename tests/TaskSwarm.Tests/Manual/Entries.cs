namespace TaskSwarm.Tests.Manual;

/// <summary>An option, a field or a column.</summary>
/// <param name="Name">Its name, as Markdown.</param>
/// <param name="Line">Its list item, without the dash.</param>
internal sealed record Entry(string Name, string Line)
{
    /// <summary>Equal for entries that need only one description.</summary>
    public string Key { get; init; } = Line;

    /// <summary>Makes the nested items, if the entry is described in full.</summary>
    public Func<IEnumerable<string>> Children { get; init; } = () => [];
}

/// <summary>The lists of a page. An entry that several have is described in the first, and the others refer to
/// it.</summary>
internal sealed class Entries
{
    private const int ShortLine = 50;

    private readonly Dictionary<string, string> _firstOwners = [];
    private readonly Dictionary<string, string[]> _keysByOwner = [];

    public static string Code(IEnumerable<string> names) => string.Join(", ", names.Select(name => $"`{name}`"));

    public static string Code(string name, bool isRequired) => isRequired ? $"**`{name}`**" : $"`{name}`";

    public static IEnumerable<string> Nested(IEnumerable<string> lines) => lines.Select(line => "  " + line);

    /// <summary>The lines of a list.</summary>
    /// <param name="owner">How later lists refer to this one.</param>
    /// <param name="entries">Its entries.</param>
    public List<string> List(string owner, IReadOnlyList<Entry> entries)
    {
        string[] keys = [.. entries.Select(entry => entry.Key)];
        (string? included, string[]? itsKeys) = _keysByOwner
            .Where(other => other.Value.Length > 2 && other.Value.Distinct().Count(keys.Contains) == other.Value.Length)
            .OrderByDescending(other => other.Value.Length).FirstOrDefault();
        _keysByOwner.TryAdd(owner, keys);
        Entry[] rest = [.. entries.Where(entry => itsKeys?.Contains(entry.Key) != true)];

        // One short entry is quicker to read again than to look up.
        var known = rest.Where(entry => _firstOwners.ContainsKey(entry.Key)).GroupBy(entry => _firstOwners[entry.Key])
            .Where(same => same.Count() > 1 || same.First().Line.Length > ShortLine).ToList();
        List<string> lines = included is null ? [] : [$"- Everything in {included}"];
        foreach (Entry entry in rest.Except(known.SelectMany(same => same)))
        {
            _firstOwners.TryAdd(entry.Key, owner);
            lines.AddRange(["- " + entry.Line, .. Nested(entry.Children())]);
        }

        lines.AddRange(known.Select(same => $"- {string.Join(", ", same.Select(e => e.Name))}: see {same.Key}"));
        return lines;
    }
}
