using System.Text.RegularExpressions;

namespace TaskSwarm.Scenarios;

/// <summary>The shells whose rules for quotes differ.</summary>
internal enum Shell
{
    Posix,
    Cmd,
    PowerShell,
}

/// <summary>Quotes the words of suggested commands, so that users can paste them.</summary>
internal static partial class ShellWords
{
    /// <summary>The shell that has most likely started this process.</summary>
    public static Shell Current { get; } =
        OperatingSystem.IsWindows() ? OnWindows(Environment.GetEnvironmentVariable) : Shell.Posix;

    /// <summary>Git Bash sets MSYSTEM, and cmd sets PROMPT. A PowerShell below cmd inherits that, so
    /// <see cref="Quote"/> prefers what both take.</summary>
    public static Shell OnWindows(Func<string, string?> variable)
    {
        if (variable("MSYSTEM") is not null)
        {
            return Shell.Posix;
        }

        return variable("PROMPT") is null ? Shell.PowerShell : Shell.Cmd;
    }

    public static string Quote(string word, Shell shell)
    {
        // In PowerShell, a comma makes a list, and @ begins a variable.
        string harmless = shell == Shell.Posix ? "-_./=:,+@%" : @"-_./=:+%\";
        if (word.Length > 0 && word.All(c => char.IsAsciiLetterOrDigit(c) || harmless.AsSpan().Contains(c)))
        {
            return word;
        }

        return shell switch
        {
            Shell.Posix => $"'{word.Replace("'", @"'\''", StringComparison.Ordinal)}'",
            Shell.PowerShell when NeedsSingleQuotes().IsMatch(word) => $"'{Apostrophe().Replace(word, "$0$0")}'",
            _ => $"\"{LastBackslashes().Replace(word, "$0$0").Replace("\"", "\"\"", StringComparison.Ordinal)}\"",
        };
    }

    /// <summary>The first words of a command. PowerShell takes a quoted one for a text, unless it is called.</summary>
    public static string Call(IEnumerable<string> program, Shell shell)
    {
        string words = string.Join(' ', program.Select(word => Quote(word, shell)));
        return shell == Shell.PowerShell && words is ['"' or '\'', ..] ? "& " + words : words;
    }

    /// <summary>An example that is written with single quotes, as a shell takes it.</summary>
    public static string Requote(string example, Shell shell) =>
        shell == Shell.Posix ? example : Quoted().Replace(example, word => Quote(word.Value[1..^1], shell));

    /// <summary>What to type instead of arguments whose quotes a shell of Windows has left in; null if there are none.
    /// </summary>
    public static string? AdviceOn(IReadOnlyList<string> args, Shell shell) => shell switch
    {
        Shell.Cmd when args.Any(word => word.StartsWith('\'')) => "In cmd, write double quotes for single ones.",
        not Shell.Posix when args.Any(word => word.AsSpan().Count('"') == 1) =>
            "On Windows, a backslash before the closing quote hides it; leave that backslash out.",
        _ => null,
    };

    [GeneratedRegex(@"[$`""“”„]|\\\z")]
    private static partial Regex NeedsSingleQuotes();

    /// <summary>PowerShell also takes the typographic ones for quotes.</summary>
    [GeneratedRegex("['‘’‚‛]")]
    private static partial Regex Apostrophe();

    /// <summary>Only those before a quote are escapes when a program on Windows splits its command line.</summary>
    [GeneratedRegex(@"\\+(?=""|\z)")]
    private static partial Regex LastBackslashes();

    [GeneratedRegex("'[^']*'")]
    private static partial Regex Quoted();
}
