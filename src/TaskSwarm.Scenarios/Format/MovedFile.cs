namespace TaskSwarm.Scenarios.Format;

/// <summary>Finds a file of which a run has stored only the path, after a folder was renamed or moved.</summary>
internal static class MovedFile
{
    /// <summary>The most files to offer. The caller reads each, and a folder for every day may have one of that name.
    /// </summary>
    private const int MaxCandidates = 10;

    /// <summary>The files that may be the one which was at a full path, the likeliest first: that path; then its end
    /// below the store's folder, the working folder, or a parent of theirs; then the path with another name for its
    /// first missing folder.</summary>
    /// <param name="path">The full path.</param>
    /// <param name="storeFolder">The store's folder; null for a store on a server.</param>
    /// <param name="mayVisit">False to leave out the path itself and its renamed folders.</param>
    public static IEnumerable<string> CandidatesFor(string path, string? storeFolder, bool mayVisit = true)
    {
        // The run may come from another operating system.
        string[] names = path.Split(['/', '\\'], StringSplitOptions.RemoveEmptyEntries);
        string[] ends = [.. names.Select((_, first) => Path.Join(names[first..]))];
        IEnumerable<string> moved = WithParents(storeFolder).Concat(WithParents(Environment.CurrentDirectory))
            .SelectMany(folder => ends.Select(end => Path.Join(folder, end)));
        IEnumerable<string> all = mayVisit ? moved.Prepend(path).Concat(InRenamedFolder(path)) : moved;
        return all.Distinct().Where(File.Exists).Take(MaxCandidates);
    }

    private static IEnumerable<string> InRenamedFolder(string path)
    {
        string? missing = WithParents(Path.GetDirectoryName(path)).TakeWhile(static folder => !Directory.Exists(folder))
            .LastOrDefault();
        if (Path.GetDirectoryName(missing) is not { Length: > 0 } parent)
        {
            yield break;
        }

        string rest = Path.GetRelativePath(missing!, path);
        foreach (string folder in Directory.GetDirectories(parent, "*", new EnumerationOptions())
            .Order(StringComparer.Ordinal))
        {
            yield return Path.Join(folder, rest);
        }
    }

    private static IEnumerable<string> WithParents(string? folder)
    {
        for (; !string.IsNullOrEmpty(folder); folder = Path.GetDirectoryName(folder))
        {
            yield return folder;
        }
    }
}
