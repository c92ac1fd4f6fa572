using System.Security.Cryptography;
using System.Text;
using System.Text.RegularExpressions;

namespace TaskSwarm.System.Tests;

/// <summary>What users of released versions wrote or received, in tests/Released: a folder for each release.</summary>
internal static partial class Released
{
    private static readonly string Root = Path.Combine(Repository.Root, "tests", "Released");

    private static readonly Lazy<string> Complete = new(Assemble);

    /// <summary>Released files that are not kept in their release's folder, because the working copy has the same.
    /// </summary>
    public static IEnumerable<UnchangedFile> Unchanged =>
        from list in Directory.GetFiles(Root, "unchanged.sha256", SearchOption.AllDirectories)
        from line in File.ReadLines(list)
        select new UnchangedFile(Path.GetFileName(Path.GetDirectoryName(list))!, line[66..], line[..64]);

    /// <summary>Where one of <see cref="Files"/> lies, beside all other files of its release.</summary>
    public static string PathOf(string file) => Path.Combine(Complete.Value, file);

    /// <summary>Files of all releases, as paths that begin with the release.</summary>
    /// <param name="folder">The folder within that of a release.</param>
    /// <param name="pattern">Which files of it, at any depth.</param>
    public static IEnumerable<string> Files(string folder, string pattern) => Directory.GetDirectories(Complete.Value)
        .Select(release => Path.Combine(release, folder)).Where(Directory.Exists)
        .SelectMany(files => Directory.EnumerateFiles(files, pattern, SearchOption.AllDirectories))
        .Select(file => Path.GetRelativePath(Complete.Value, file)).Order(StringComparer.Ordinal);

    /// <summary>The arguments of a command line, with quotes as in a shell. The program is a name, or <c>dotnet run ...
    /// --</c>.</summary>
    public static string[] Arguments(string command)
    {
        string[] words = [.. Word().Matches(command).Select(word => Quote().Replace(word.Value, ""))];
        return words[(words[0] == "dotnet" ? Array.IndexOf(words, "--") + 1 : 1)..];
    }

    /// <summary>Copies kept and unchanged files into one folder, since they name each other by relative paths.
    /// </summary>
    private static string Assemble()
    {
        string folder = Directory.CreateTempSubdirectory("taskswarm-releases-").FullName;
        AppDomain.CurrentDomain.ProcessExit += (_, _) => Directory.Delete(folder, recursive: true);
        IEnumerable<(string, string)> files = Directory.GetFiles(Root, "*", SearchOption.AllDirectories)
            .Select(file => (file, Path.GetRelativePath(Root, file)))
            .Concat(Unchanged.Where(file => file.IsIntact).Select(file => (file.FullPath, file.ReleasedName)));
        foreach ((string source, string name) in files)
        {
            string copy = Path.Combine(folder, name);
            Directory.CreateDirectory(Path.GetDirectoryName(copy)!);
            File.Copy(source, copy, overwrite: true);
        }

        return folder;
    }

    [GeneratedRegex("""(?:'[^']*'|"[^"]*"|[^\s'"])+""")]
    private static partial Regex Word();

    [GeneratedRegex("""['"]""")]
    private static partial Regex Quote();
}

/// <summary>A file of the working copy that stands in for a released one, as long as it has the same hash.</summary>
internal sealed record UnchangedFile(string Release, string Name, string Sha256)
{
    public string FullPath => Path.Combine(Repository.Root, Name);

    public string ReleasedName => $"{Release}/{Name.Replace("samples/", "programs/", StringComparison.Ordinal)}";

    /// <summary>Git may have checked out a text with other line endings.</summary>
    public bool IsIntact => File.Exists(FullPath) && (Matches(File.ReadAllBytes(FullPath))
        || Matches(Encoding.UTF8.GetBytes(File.ReadAllText(FullPath).ReplaceLineEndings("\n"))));

    private bool Matches(byte[] bytes) => Convert.ToHexStringLower(SHA256.HashData(bytes)) == Sha256;
}
