using TaskSwarm.Scenarios.Format;

namespace TaskSwarm.App;

/// <summary>Lets commands that were written for Windows find their files on other systems.</summary>
internal static class PathArguments
{
    /// <summary>The arguments, with slashes in those whose backslashes lead to an existing folder. The file need not
    /// exist, so this also holds for outputs and stores.</summary>
    public static IReadOnlyList<string> WithSlashes(IReadOnlyList<string> args)
    {
        if (OperatingSystem.IsWindows())
        {
            return args;
        }

        List<string> words = [];
        foreach (string word in args)
        {
            int start = StartOfValue(word);
            words.Add(word[..start] + WithSlashes(word[start..]));
        }

        return words;
    }

    /// <summary>Names a file that differs from an argument only in case; null if there is none. It is not taken for the
    /// argument, which may be a new output.</summary>
    public static string? AdviceOn(IReadOnlyList<string> args)
    {
        foreach (string path in WithSlashes(args).Select(word => word[StartOfValue(word)..]))
        {
            if (Path.HasExtension(path) && !Path.Exists(path) && Existing(path) is string meant)
            {
                return $"There is no {path}, but {meant}: upper and lower case differ on this system.";
            }
        }

        return null;
    }

    private static int StartOfValue(string word) =>
        word.StartsWith("--", StringComparison.Ordinal) ? word.IndexOf('=', StringComparison.Ordinal) + 1 : 0;

    private static string WithSlashes(string path)
    {
        // A backslash at the start is an escape, as in \t.
        if (path.IndexOf('\\', StringComparison.Ordinal) <= 0 || Path.Exists(path))
        {
            return path;
        }

        int last = path.AsSpan().LastIndexOfAny('/', '\\');
        return Existing(path[..last]) is string folder && Directory.Exists(folder)
            ? Existing(path) ?? Path.Combine(folder, path[(last + 1)..])
            : path;
    }

    private static string? Existing(string path)
    {
        if (Path.IsPathRooted(path))
        {
            return WindowsPath.Existing("/", path);
        }

        return WindowsPath.Existing(".", path) is string found ? Path.GetRelativePath(".", found) : null;
    }
}
