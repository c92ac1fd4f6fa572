using Shouldly;

namespace TaskSwarm.System.Tests;

/// <summary>A <c>diff</c> block of the manual: one run of lines that stay, go or come.</summary>
internal static class Patch
{
    public static string Apply(string diff, string text)
    {
        string Without(char mark) =>
            string.Join('\n', diff.TrimEnd('\n').Split('\n').Where(line => line[0] != mark).Select(line => line[1..]));

        text.ShouldContain(Without('+'), Case.Sensitive);
        return text.Replace(Without('+'), Without('-'), StringComparison.Ordinal);
    }
}
