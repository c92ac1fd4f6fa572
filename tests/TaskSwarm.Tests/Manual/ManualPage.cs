using Shouldly;

namespace TaskSwarm.Tests.Manual;

/// <summary>Keeps the generated parts of the manual equal to what they are generated from.</summary>
internal static class ManualPage
{
    /// <summary>The command that rewrites all generated parts.</summary>
    public const string UpdateCommand =
        $"dotnet test tests/TaskSwarm.Tests -c Release -e {UpdateVariable}=1 --filter TaskSwarm.Tests.Manual";

    private const string UpdateVariable = "TASKSWARM_UPDATE_MANUAL";
    private const string End = "<!-- end -->";

    // Test classes run in parallel, and may share a page.
    private static readonly Lock Files = new();

    /// <summary>The text of a page, given by its path below <c>docs</c>.</summary>
    public static string Read(string page)
    {
        lock (Files)
        {
            return File.ReadAllText(WorkingCopy.PathOf("docs", page)).ReplaceLineEndings("\n");
        }
    }

    /// <summary>Fails unless a part of a page equals a text; <see cref="UpdateCommand"/> rewrites it instead.</summary>
    /// <param name="page">The path below <c>docs</c>.</param>
    /// <param name="part">The name in the comment that begins the part.</param>
    /// <param name="text">What the code generates.</param>
    public static void ShouldHave(string page, string part, string text)
    {
        lock (Files)
        {
            string found = Read(page);
            string current = With(found, part, text);
            if (Environment.GetEnvironmentVariable(UpdateVariable) == "1")
            {
                File.WriteAllText(WorkingCopy.PathOf("docs", page), current);
            }
            else
            {
                ShouldBeCurrent(page, found, current);
            }
        }
    }

    /// <summary>The content of a page with one part replaced.</summary>
    public static string With(string content, string part, string text)
    {
        string begin = $"<!-- generated: {part} -->";
        string[] around = content.Split(begin);
        around.Length.ShouldBe(2, $"The page needs one line {begin}");
        int end = around[1].IndexOf("<!--", StringComparison.Ordinal);
        string rest = end < 0 ? "" : around[1][end..];
        rest.StartsWith(End, StringComparison.Ordinal).ShouldBeTrue($"The page needs a line {End} after {begin}");
        return $"{around[0]}{begin}\n\n{text.ReplaceLineEndings("\n").Trim('\n')}\n\n{rest}";
    }

    /// <summary>Fails with the first line that differs.</summary>
    public static void ShouldBeCurrent(string page, string found, string current)
    {
        if (found != current)
        {
            int line = found.AsSpan(0, found.AsSpan().CommonPrefixLength(current)).Count('\n');
            throw new ShouldAssertException($"""
                docs/{page}:{line + 1} is stale.
                  page: {found.Split('\n')[line]}
                  code: {current.Split('\n')[line]}
                To rewrite it, run: {UpdateCommand}
                """);
        }
    }
}
