namespace TaskSwarm.Scenarios.Format;

/// <summary>Finds the files of a scenario from Windows, where a backslash separates and case does not matter.</summary>
internal static class WindowsPath
{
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

        string found = folder;
        foreach (string name in path.Split('/', '\\'))
        {
            if (EntryOf(found, name) is not string entry)
            {
                return written;
            }

            found = entry;
        }

        return found;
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
}
