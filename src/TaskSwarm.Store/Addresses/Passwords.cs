using System.Text.RegularExpressions;

namespace TaskSwarm.Store.Addresses;

/// <summary>Finds passwords in text that is no valid address, or stands where none belongs. In doubt it takes too much.
/// </summary>
internal static partial class Passwords
{
    /// <summary>Whether a text seems to hold a password, also if it is percent-encoded.</summary>
    public static bool AreIn(string text) => Secret().IsMatch(text) || Secret().IsMatch(Uri.UnescapeDataString(text));

    /// <summary>A message without the passwords of the texts that it may quote.</summary>
    public static string Hide(string message, params IEnumerable<string> quoted)
    {
        foreach (Match found in quoted.SelectMany(static text => Secret().Matches(text)))
        {
            string hidden = $"{found.Groups["before"]}***{found.Groups["after"]}";
            message = message.Replace(found.Value, hidden, StringComparison.Ordinal);
        }

        return message;
    }

    /// <summary>A user's name up to a colon, which was escaped by mistake if a password follows it.</summary>
    public static string? ShownUser(string? user) => user?.Split(':', 2) is [string name, _] ? $"{name}:..." : user;

    // All that follows a keyword counts, since a malformed value has no certain end. The user's name is matched so
    // that the colon after a scheme or a drive is not taken for the one before a password.
    [GeneratedRegex("""
        (?<before> (?<![a-z._]) (?:(?:ssl|pg)?password|pwd|psw) \s* (?:=|%3D) ) .+
        | (?<before> (?:^|//|%2F%2F|postgres(?:ql)?\W+) (?!sqlite:|[a-z]:[/\\]) [^\s:/\\]*? (?::(?!//)|%3A) )
          .+ (?<after> @|%40 )
        """, RegexOptions.IgnoreCase | RegexOptions.CultureInvariant | RegexOptions.IgnorePatternWhitespace
        | RegexOptions.Singleline)]
    private static partial Regex Secret();
}
