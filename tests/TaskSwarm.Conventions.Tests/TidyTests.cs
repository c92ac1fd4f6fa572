using System.Text.RegularExpressions;
using Shouldly;
using Xunit;

namespace TaskSwarm.Conventions.Tests;

/// <summary>Checks the source tree against the house style.</summary>
public sealed partial class TidyTests
{
    private const int LongestLine = 120;

    /// <summary>The words are split, so that this file does not contain them.</summary>
    private static readonly (string Word, string Instead, string Folders)[] BannedWords =
    [
        ("TO" + "DO", "do it, or say in the docs that it is missing", "src tests"),
        ("FIX" + "ME", "mend it", "src tests"),
        ("HA" + "CK", "explain it or mend it", "src tests"),
        ("NotImplemented" + "Exception", "build it", "src tests"),
        ("Thread." + "Sleep", "wait for what is awaited", "src tests"),
        ("Task." + "Delay", "wait for what is awaited", "tests"),
        ("Array.For" + "Each(", "write a foreach loop", "src"),
        (").For" + "Each(", "write a foreach loop", "src"),
        ("global " + "using", "name in each file what it uses", "src"),
        ("async" + " void", "return a Task", "src tests"),
        ("." + "Result;", "await it",
            "src/TaskSwarm.Actors src/TaskSwarm.Experiments src/TaskSwarm.Hosting src/TaskSwarm.Reports"),
        (".Wa" + "it()", "await it", "src"),
        ("Http" + "Listener", "serve by Kestrel, which has limits: a long request line ends a process", "src"),
        ("#pragma warning " + "disable", "mend the cause", "src tests"),
        ("Ski" + "p = \"", "mend or delete the test", "tests"),
        ("/wo" + "rk/", "no path of one machine", "src tests"),
        ("/ho" + "me/", "no path of one machine", "src tests"),
        ("C:" + "\\", "no path of one machine", "src tests"),
    ];

    /// <summary>Rows of theory data may be longer, since each holds one exact message.</summary>
    [Fact]
    public void No_line_is_longer_than_120_columns() => Everything()
        .SelectMany(f => f.Lines.Select((line, i) => (f.Name, Number: i + 1, line)))
        .Where(l => l.line.Length > LongestLine && !DataRow().IsMatch(l.line))
        .Select(l => $"{l.Name}:{l.Number}: {l.line.Length} columns")
        .ShouldBeEmpty();

    [Fact]
    public void No_banned_word_is_used()
    {
        var found = new List<string>();
        foreach ((string word, string instead, string folders) in BannedWords)
        {
            foreach (SourceFile file in folders.Split(' ').SelectMany(Source.Files))
            {
                found.AddRange(file.Lines
                    .Select((line, i) => (line, Number: i + 1))
                    .Where(l => l.line.Contains(word, StringComparison.Ordinal))
                    // The result of a run's ending is not that of a task.
                    .Where(l => !l.line.Contains("ending" + word, StringComparison.OrdinalIgnoreCase))
                    .Select(l => $"{file.Name}:{l.Number}: '{word}' is banned: {instead}"));
            }
        }

        found.ShouldBeEmpty();
    }

    [Fact]
    public void No_file_ends_in_white_space_or_holds_tabs() => Everything()
        .SelectMany(f => f.Lines.Select((line, i) => (f.Name, Number: i + 1, line)))
        .Where(l => l.line.Contains('\t', StringComparison.Ordinal) || l.line != l.line.TrimEnd())
        .Select(l => $"{l.Name}:{l.Number}")
        .ShouldBeEmpty();

    /// <summary>The order that <c>dotnet format</c> makes, which compiles everything to check it.</summary>
    [Fact]
    public void Usings_are_in_order_with_System_first() => Everything()
        .Where(f => UsingsOf(f) is var usings && !usings.SequenceEqual(
            usings.OrderBy(u => u.Contains('=', StringComparison.Ordinal))
                .ThenBy(u => u.StartsWith("static ", StringComparison.Ordinal))
                .ThenBy(u => NameOf(u).Split('.')[0] != "System")
                .ThenBy(NameOf, StringComparer.OrdinalIgnoreCase)))
        .Select(f => f.Name)
        .ShouldBeEmpty();

    private static string[] UsingsOf(SourceFile file) =>
    [
        .. file.Lines.TakeWhile(l => !l.StartsWith("namespace ", StringComparison.Ordinal))
            .Where(l => l.StartsWith("using ", StringComparison.Ordinal) && l.EndsWith(';')).Select(l => l[6..^1]),
    ];

    private static string NameOf(string used) => used.Replace("static ", "", StringComparison.Ordinal);

    private static IEnumerable<SourceFile> Everything() =>
        [.. Source.Files("src"), .. Source.Files("tests"), .. Source.Files("samples")];

    [GeneratedRegex("""^ +\{ .*".*" \},?$""")]
    private static partial Regex DataRow();
}
