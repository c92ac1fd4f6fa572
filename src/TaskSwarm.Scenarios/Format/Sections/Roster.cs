using System.ComponentModel;
using System.IO.Enumeration;
using TaskSwarm.Kernel;
using TaskSwarm.Kernel.Agents;

namespace TaskSwarm.Scenarios.Format.Sections;

/// <summary>The agents of a scenario, searchable by name or pattern.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed class Roster
{
    private const int NamesShown = 5;

    // Comparing a misspelt name with a million others would take too long.
    private const int NamesCompared = 10_000;

    private readonly IReadOnlyList<string?> _names;
    private readonly Dictionary<string, int> _indexes = new(StringComparer.Ordinal);
    private readonly Problems _problems;

    /// <summary>Creates a roster of agents, numbered by their position in the list.</summary>
    /// <param name="names">Their names; null for an agent that cannot be found.</param>
    /// <param name="problems">Collects names and patterns without a match.</param>
    /// <exception cref="ArgumentException">Two agents have the same name.</exception>
    public Roster(IReadOnlyList<string?> names, Problems problems)
    {
        _names = names;
        _problems = problems;
        for (int i = 0; i < names.Count; i++)
        {
            if (names[i] is { } name && !_indexes.TryAdd(name, i))
            {
                throw new ArgumentException($"Two agents are called [{name}].", nameof(names));
            }
        }
    }

    /// <summary>The matching agents, each once, in scenario order. Reports names and patterns without a match. Where
    /// no agent has a name exactly, zeros before its number do not count: <c>picker-3</c> finds <c>picker-03</c>.
    /// </summary>
    public IReadOnlyList<AgentId> Find(IReadOnlyList<Located<string>> patterns)
    {
        var found = new SortedSet<int>();
        foreach (Located<string> pattern in patterns)
        {
            int[] matches;
            if (pattern.Value.AsSpan().ContainsAny('*', '?'))
            {
                matches = [.. Enumerable.Range(0, _names.Count)
                    .Where(i => _names[i] is { } name && Matches(pattern.Value, name))];
            }
            else if (_indexes.TryGetValue(pattern.Value, out int index))
            {
                matches = [index];
            }
            else
            {
                matches = Renumbered(pattern.Value, _indexes.ContainsKey) is string meant ? [_indexes[meant]] : [];
            }

            found.UnionWith(matches);
            if (matches.Length == 0)
            {
                _problems.Add(pattern.Problem(
                    $"\"{pattern.Value}\", which no agent is called", "the name of an agent, or a pattern of names",
                    Advice(pattern.Value)));
            }
        }
        return [.. found.Select(index => new AgentId(index))];
    }

    /// <summary>The one known name that differs only in the zeros before its number, which depend on the size of its
    /// group (see <see cref="NumberedNames"/>); null if there is none, or several.</summary>
    internal static string? Renumbered(string name, Func<string, bool> isKnown)
    {
        const int MaxDigits = 10;
        int start = name.LastIndexOf('-') + 1;
        if (start == 0 || start == name.Length || !name.Skip(start).All(char.IsAsciiDigit))
        {
            return null;
        }

        string number = name[start..].TrimStart('0');
        string[] found = [.. Enumerable.Range(1, MaxDigits)
            .Select(digits => name[..start] + number.PadLeft(digits, '0')).Where(isKnown).Distinct()];
        return found is [string only] ? only : null;
    }

    private string? Advice(string name) => _problems.IsFull
        ? null
        : Suggestion.DidYouMean(name, Known.Take(NamesCompared)) ?? $"agents are {Listing.Some(Known, NamesShown)}";

    private IEnumerable<string> Known => _names.OfType<string>();

    /// <summary>Whether a name matches a pattern with the wildcards * (any characters) and ? (one character).</summary>
    public static bool Matches(string pattern, string name) =>
        FileSystemName.MatchesSimpleExpression(pattern, name, ignoreCase: false);
}
