using System.Text.RegularExpressions;
using TaskSwarm.Scenarios.Import;
using static System.FormattableString;

namespace TaskSwarm.Traffic.Import;

/// <summary>Makes names of a scenario from the ids of another program. An id that is a valid name stays.</summary>
/// <param name="ids">All ids.</param>
/// <param name="prefix">What a name begins with if its id cannot begin one, as SUMO's <c>-17#2</c>.</param>
/// <param name="notes">Receives the ids that were changed.</param>
internal sealed partial class ScenarioNames(IEnumerable<string> ids, string prefix, ImportNotes notes)
{
    private const int Longest = 64;

    /// <summary>Of a longer id, so much is kept: the rest is for the prefix and a number.</summary>
    private const int Kept = 50;

    private readonly HashSet<string> _taken = [.. ids];

    /// <summary>The name for an id as YAML. Call it once for each id.</summary>
    public string Of(string id)
    {
        string name = Forbidden().Replace(id, "_");
        name = name.Length > 0 && char.IsLetterOrDigit(name[0]) ? name : prefix + name;
        if (name != id || name.Length > Longest)
        {
            string stem = name = name.Length > Kept ? name[..Kept].TrimEnd() : name;
            for (int number = 2; !_taken.Add(name); number++)
            {
                name = Invariant($"{stem}-{number}");
            }

            notes.Add("renamed ids that cannot be names", $"\"{id}\" to \"{name}\"");
        }

        return Plain().IsMatch(name) ? name : ImportText.Quoted(name);
    }

    [GeneratedRegex(@"[\p{C}\p{Zl}\p{Zp}""'`*?<>|\\{}\[\]]|\s\z")]
    private static partial Regex Forbidden();

    /// <summary>What YAML reads as a text without quotes.</summary>
    [GeneratedRegex(
        @"\A(?!(true|false|null|yes|no|on|off)\z)[a-z][a-z0-9_.-]*\z",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant)]
    private static partial Regex Plain();
}
