using System.Text.RegularExpressions;

namespace TaskSwarm.Scenarios.Format;

/// <summary>Finds files by paths from Windows, where a backslash separates and case does not matter.</summary>
internal static partial class WindowsPath
{
    /// <summary>Within double quotes, YAML reads a backslash and the letter at the same index as one of these.
    /// </summary>
    private const string Escaped = "\0\a\b\t\n\v\f\r\e\u0085\u00A0\u2028\u2029";
    private const string EscapeLetters = "0abtnvfreN_LP";

    private static readonly EnumerationOptions Readable = new() { IgnoreInaccessible = true, AttributesToSkip = 0 };

    /// <summary>A path from a folder as it is written, unless that is missing and Windows would find just one file.
    /// </summary>
    public static string Find(string folder, string path)
    {
        string written = Path.Combine(folder, path);
        if (Path.Exists(written) || Path.IsPathRooted(path))
        {
            return written;
        }

        return Existing(folder, path) ?? Existing(folder, WithoutEscapes(path)) ?? written;
    }

    /// <summary>What Windows would find by a path from a folder; null unless that is just one file or folder.</summary>
    public static string? Existing(string folder, string path)
    {
        string? found = folder;
        foreach (string name in path.Split('/', '\\'))
        {
            found = EntryOf(found, name);
            if (found is null)
            {
                return null;
            }
        }

        return found;
    }

    /// <summary>Advice on a path that names no file; null if nothing in it comes from Windows.</summary>
    public static string? HintOn(string path)
    {
        if (path.Any(char.IsControl))
        {
            return YamlMistakes.QuotePath;
        }

        return !OperatingSystem.IsWindows() && Drive().IsMatch(path)
            ? "this system has no drive letters: write the path from the scenario's folder"
            : null;
    }

    private static string WithoutEscapes(string path)
    {
        foreach ((char escaped, char letter) in Escaped.Zip(EscapeLetters))
        {
            path = path.Replace($"{escaped}", $@"\{letter}", StringComparison.Ordinal);
        }

        return path;
    }

    private static string? EntryOf(string folder, string name)
    {
        string exact = Path.Combine(folder, name);
        if (Path.Exists(exact))
        {
            return exact;
        }

        string[] entries = Directory.Exists(folder) ? Directory.GetFileSystemEntries(folder, "*", Readable) : [];
        return Array.FindAll(entries, entry => entry.Equals(exact, StringComparison.OrdinalIgnoreCase)) is [string only]
            ? only
            : null;
    }

    [GeneratedRegex(@"(?:\A|/)[A-Za-z]:[\\/]")]
    private static partial Regex Drive();
}
