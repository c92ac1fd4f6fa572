using System.Text.RegularExpressions;

namespace TaskSwarm.System.Tests;

/// <summary>The output of a command as the manual shows it: three dots stand for what differs from one time to the
/// next, and the suggestions that end a summary may be missing.</summary>
internal static partial class ShownOutput
{
    private const string Dots = "...";

    public static bool Matches(string output, string shown) => Regex.IsMatch(
        WithNextStepsLike(shown, output), $@"^{string.Concat(shown.Split('\n')[..^1].Select(PatternOf))}\z");

    /// <summary>What a page should show of an output.</summary>
    /// <param name="output">The output.</param>
    /// <param name="ids">The ids of runs and jobs that it may name.</param>
    /// <param name="folder">The working directory.</param>
    /// <param name="like">What the page has shown so far.</param>
    public static string Of(string output, IEnumerable<string> ids, string folder, string like)
    {
        string shown = RealTime().Replace(WithNextStepsLike(like, output), Dots);
        foreach (string changing in ids.Append(folder + Path.DirectorySeparatorChar))
        {
            shown = shown.Replace(changing, Dots, StringComparison.Ordinal);
        }

        return shown;
    }

    private static string WithNextStepsLike(string shown, string output) =>
        shown.Contains("\nNext:\n", StringComparison.Ordinal) ? output : NextSteps().Replace(output, "");

    // A line of three dots matches any lines; three dots within a line match any text.
    private static string PatternOf(string line) => line.Trim() == Dots
        ? "(?:.*\n)*?"
        : string.Join(".*", line.Split(Dots).Select(Regex.Escape)) + "\n";

    [GeneratedRegex(@"(?m)^\nNext:\n(?:  .*\n)+")]
    private static partial Regex NextSteps();

    [GeneratedRegex("(?<= simulated in ).*")]
    private static partial Regex RealTime();
}
