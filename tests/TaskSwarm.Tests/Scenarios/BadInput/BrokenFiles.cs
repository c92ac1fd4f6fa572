using Shouldly;

namespace TaskSwarm.Tests.Scenarios.BadInput;

/// <summary>The folder of invalid files and their expected messages. TASKSWARM_ACCEPT=1 in the environment writes the
/// current messages as the expected ones; review them before the commit.</summary>
internal static class BrokenFiles
{
    /// <summary>The root of the repository.</summary>
    public static string Repository { get; } = WorkingCopy.Root;

    private static readonly string Root = Path.Combine(Repository, "tests", "TaskSwarm.Tests", "Scenarios", "BadInput");

    /// <summary>Files that match a pattern, sorted, as relative paths with forward slashes.</summary>
    public static IEnumerable<string> Find(string pattern) =>
        Directory.EnumerateFiles(Root, pattern, SearchOption.AllDirectories)
            .Select(path => Path.GetRelativePath(Root, path).Replace('\\', '/'))
            .Order(StringComparer.Ordinal);

    /// <summary>The full path of a file.</summary>
    public static string PathOf(string file) => Path.Combine(Root, file);

    /// <summary>Compares messages with the expected file; both name files without their folder.</summary>
    public static void ShouldMatchExpected(string file, IEnumerable<string> messages)
    {
        string folder = Path.GetDirectoryName(PathOf(file)) + Path.DirectorySeparatorChar;
        var actual = messages.Select(message => message.Replace(folder, "", StringComparison.Ordinal)).ToList();
        string expected = PathOf(file) + ".expected";
        if (Environment.GetEnvironmentVariable("TASKSWARM_ACCEPT") == "1")
        {
            File.WriteAllLines(expected, actual);
        }
        actual.ShouldNotBeEmpty();
        actual.ShouldBe(File.ReadAllLines(expected));
    }
}
