using System.ComponentModel;
using static System.FormattableString;

namespace TaskSwarm.Scenarios.Format;

/// <summary>An error in an input, with the information that is needed to correct it.</summary>
/// <param name="Place">Its source location.</param>
/// <param name="Path">The field, such as <c>drones.count</c> or <c>faults[2].at</c>; empty for the file itself.</param>
/// <param name="Found">What was found, as a noun phrase.</param>
/// <param name="Expected">The valid value, as a noun phrase.</param>
/// <param name="Hint">Further advice, such as "did you mean ...?".</param>
public sealed record Problem(SourcePlace Place, string Path, string Found, string Expected, string? Hint = null)
{
    /// <summary>The missing data set, if it is one that can be downloaded; otherwise null.</summary>
    public string? MissingDataSet { get; init; }

    /// <summary>The message for users: <c>file:line:column: path: found ...; expected ...; hint</c>. A guess at
    /// what was meant comes before what is expected, which may be a long list.</summary>
    public override string ToString() => $"{Place}: {Message()}";

    /// <summary>The same without the place.</summary>
    internal string Message()
    {
        string path = Path.Length == 0 ? "" : Path + ": ";
        if (Hint is [.., '?'] && Hint.StartsWith(Suggestion.Question, StringComparison.Ordinal))
        {
            return $"{path}found {Found} ({Hint}); expected {Expected}";
        }

        string hint = Hint is null ? "" : "; " + Hint;
        return $"{path}found {Found}; expected {Expected}{hint}";
    }
}

/// <summary>Collects all errors of an input, so that users see them at once.</summary>
/// <remarks>Keeps the first <see cref="Limit"/> problems and only counts the rest, so that a file with a million errors
/// does not create a million messages.</remarks>
public sealed class Problems
{
    /// <summary>Maximum number of problems that are kept.</summary>
    public const int Limit = 100;

    private const int MaxDoubts = 5;

    /// <summary>Maximum number of warnings of one check.</summary>
    private const int MaxWarnings = 10;

    private readonly List<string> _warnings = [];
    private readonly List<Problem> _kept = [];
    private readonly List<(SourcePlace Place, string Sentence, SourcePlace Part)> _doubts = [];

    /// <summary>Number of reported problems, kept or not.</summary>
    public int Count { get; private set; }

    /// <summary>The places read so far, which are judged together.</summary>
    internal PlacesInMetres Places => field ??= new PlacesInMetres();

    /// <summary>Whether further problems are only counted, so that costly suggestions can be skipped.</summary>
    internal bool IsFull => _kept.Count >= Limit;

    /// <summary>The kept problems in file order: by line, then column, then order of reports.</summary>
    public IReadOnlyList<Problem> InOrder() =>
        [.. _kept.OrderBy(p => p.Place.Line).ThenBy(p => p.Place.Column).Select(WithDoubt)];

    /// <summary>The durations that are written like clock times, and may be the cause of a problem.</summary>
    internal ClockDurations Durations => field ??= new ClockDurations();

    /// <summary>The doubts and warnings, as notes with their places.</summary>
    internal IEnumerable<string> Doubts => _doubts.Select(d => $"{d.Place}: {d.Sentence}").Concat(_warnings);

    /// <summary>The rows of tables that items such as <c>requests[3]</c> were made of.</summary>
    internal IReadOnlyDictionary<string, SourcePlace>? Rows { get; init; }

    /// <summary>Warns of the items whose sentence is not null, each at its row if it has one.</summary>
    internal void Warn(IEnumerable<Located<string?>> items)
    {
        IEnumerable<Located<string?>> first = items.Where(item => item.Value is not null).Take(MaxWarnings + 1);
        foreach ((int i, Located<string?> item) in first.Index())
        {
            string path = item.Path.Split(']') is [var list, _, ..] ? list + "]" : item.Path;
            _warnings.Add($"{Rows?.GetValueOrDefault(path, item.Place) ?? item.Place}: {path}: warning: {item.Value}"
                + (i < MaxWarnings ? "" : " (further rows are not listed)"));
        }
    }

    /// <summary>Warns of text that is valid but probably a typo. The warning becomes the hint of any problem at the
    /// same value, or at a part of it.</summary>
    internal void Doubt(SourcePlace place, string sentence, SourcePlace part)
    {
        if (_doubts.Count < MaxDoubts)
        {
            _doubts.Add((place, sentence, part));
        }
    }

    private Problem WithDoubt(Problem problem) => problem with
    {
        Hint = _doubts.Find(doubt => doubt.Place == problem.Place || doubt.Part == problem.Place).Sentence
            ?? problem.Hint,
    };

    /// <summary>Reports a problem.</summary>
    public void Add(Problem problem)
    {
        Count++;
        if (!IsFull)
        {
            _kept.Add(problem);
        }
    }

    /// <summary>Reports a problem from its parts.</summary>
    public void Add(SourcePlace place, string path, string found, string expected, string? hint = null) =>
        Add(new Problem(place, path, found, expected, hint));
}

/// <summary>A source location. Lines and columns count from 1; 0 means that the source has no lines, such as a value
/// given on the command line.</summary>
/// <param name="File">The file as the user named it, or the command-line option.</param>
/// <param name="Line">Line from 1, or 0.</param>
/// <param name="Column">Column from 1 in UTF-16 units, or 0.</param>
public readonly record struct SourcePlace(string File, int Line, int Column)
{
    private const string DefaultOf = "the default of ";

    /// <summary>Whether the value is a field's default and not in any source.</summary>
    public bool IsDefault => Line == 0 && File.StartsWith(DefaultOf, StringComparison.Ordinal);

    /// <summary>The pseudo file name for a field's default.</summary>
    public static string NameOfDefault(string field) => DefaultOf + field;

    /// <summary>The location in compiler format: <c>file:line:column</c>.</summary>
    public override string ToString() =>
        Line == 0 ? File : Invariant($"{File}:{Line}:{Column}");
}

/// <summary>A value with its source location, for later checks.</summary>
/// <typeparam name="T">The value's type.</typeparam>
/// <param name="Value">The value.</param>
/// <param name="Place">Its source location.</param>
/// <param name="Path">Its field path.</param>
public readonly record struct Located<T>(T Value, SourcePlace Place, string Path)
{
    /// <summary>A default is located at the section that omits it, where the user can add it.</summary>
    public Located<T> Or(SourcePlace section) => Place.IsDefault ? this with { Place = section } : this;

    /// <summary>Creates the problem that this value is not <paramref name="expected"/>.</summary>
    public Problem Problem(string found, string expected, string? hint = null) =>
        new(Place, Path, found, expected, hint);
}

/// <summary>Finds the intended name for a misspelt one.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public static class Suggestion
{
    internal const string Question = "did you mean";

    // Longer names are not compared: the cost is quadratic, and such long names are rarely typed.
    private const int LongestCompared = 64;

    /// <summary>"did you mean ...?" for the closest candidate, or null if none is close.</summary>
    public static string? DidYouMean(string name, IEnumerable<string> candidates) =>
        Closest(name, candidates) is { } closest ? Ask(closest) : null;

    internal static string Ask(string meant) => $"{Question} \"{meant}\"?";

    /// <summary>The candidate with the smallest edit distance; ties go to the first in ordinal order, null if none is
    /// close. Case, hyphens and underscores are ignored.</summary>
    public static string? Closest(string name, IEnumerable<string> candidates)
    {
        string folded = Fold(name);
        if (folded.Length is 0 or > LongestCompared)
        {
            return null;
        }
        int allowed = Math.Max(1, folded.Length / 3);
        return candidates
            .Where(candidate => Math.Abs(candidate.Length - name.Length) <= allowed + 3)
            .Select(candidate => (Candidate: candidate, Distance: Distance(folded, Fold(candidate))))
            .Where(pair => pair.Distance <= allowed)
            .OrderBy(pair => pair.Distance)
            .ThenBy(pair => pair.Candidate, StringComparer.Ordinal)
            .Select(pair => pair.Candidate)
            .FirstOrDefault();
    }

    private static string Fold(string name) =>
        name.ToLowerInvariant().Replace("-", "", StringComparison.Ordinal).Replace("_", "", StringComparison.Ordinal);

    // Optimal string alignment: insertion, deletion, substitution and transposition of neighbours, each at cost 1.
    internal static int Distance(string a, string b)
    {
        int[,] rows = new int[a.Length + 1, b.Length + 1];
        for (int i = 0; i <= a.Length; i++)
        {
            rows[i, 0] = i;
        }
        for (int j = 0; j <= b.Length; j++)
        {
            rows[0, j] = j;
        }
        for (int i = 1; i <= a.Length; i++)
        {
            for (int j = 1; j <= b.Length; j++)
            {
                int replace = rows[i - 1, j - 1] + (a[i - 1] == b[j - 1] ? 0 : 1);
                rows[i, j] = Math.Min(replace, Math.Min(rows[i - 1, j], rows[i, j - 1]) + 1);
                if (i > 1 && j > 1 && a[i - 1] == b[j - 2] && a[i - 2] == b[j - 1])
                {
                    rows[i, j] = Math.Min(rows[i, j], rows[i - 2, j - 2] + 1);
                }
            }
        }

        return rows[a.Length, b.Length];
    }
}
