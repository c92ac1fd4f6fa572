namespace TaskSwarm.Conventions.Tests;

/// <summary>What a release promises: the lists in a folder of <c>tests/Released</c>, which never change.</summary>
/// <param name="folder">The folder, named by the release's version or commit.</param>
internal sealed class Release(string folder)
{
    /// <summary>Every release.</summary>
    public static IReadOnlyList<Release> All =>
    [
        .. Directory.GetDirectories(Source.At("tests", "Released")).Order(StringComparer.Ordinal)
            .Select(f => new Release(f)),
    ];

    /// <summary>The release whose lists are to be written; null in a usual test run.</summary>
    public static Release? New { get; } =
        Environment.GetEnvironmentVariable("TASKSWARM_RELEASE") is { Length: > 0 } name
            ? new Release(Source.At("tests", "Released", name))
            : null;

    public string Name => Path.GetFileName(folder);

    /// <summary>The names of the assemblies that it lists; none if its folder has only a store.</summary>
    public IEnumerable<string> Assemblies => Directory.GetDirectories(folder, "api")
        .SelectMany(api => Directory.GetFiles(api, "*.txt")).Select(f => Path.GetFileNameWithoutExtension(f)!);

    /// <summary>The public API of one of its assemblies, by type.</summary>
    public Dictionary<string, HashSet<string>> Api(string assembly)
    {
        var types = new Dictionary<string, HashSet<string>>(StringComparer.Ordinal);
        HashSet<string>? facts = null;
        foreach (string line in File.ReadLines(ApiFile(assembly)))
        {
            if (line.StartsWith(' '))
            {
                facts!.Add(line.Trim());
            }
            else
            {
                types.Add(line, facts = new HashSet<string>(StringComparer.Ordinal));
            }
        }

        return types;
    }

    /// <summary>Writes the public API of an assembly, unless the release has a list of it already.</summary>
    public void Write(string assembly, SortedDictionary<string, SortedSet<string>> api) => Write(
        ApiFile(assembly), api.SelectMany(type => type.Value.Select(fact => "  " + fact).Prepend(type.Key)));

    private static void Write(string file, IEnumerable<string> lines)
    {
        if (!File.Exists(file))
        {
            Directory.CreateDirectory(Path.GetDirectoryName(file)!);
            File.WriteAllText(file, string.Concat(lines.Select(line => line + "\n")));
        }
    }

    private string ApiFile(string assembly) => Path.Combine(folder, "api", assembly + ".txt");
}
