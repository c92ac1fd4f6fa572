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

    /// <summary>The public types that it added to an assembly or changed, with their facts.</summary>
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

    /// <summary>Lists the types of an assembly that no release lists alike, unless this one has a list.</summary>
    public void Write(string assembly, SortedDictionary<string, SortedSet<string>> api)
    {
        ILookup<string, HashSet<string>> listed = All.Where(release => release.Assemblies.Contains(assembly))
            .SelectMany(release => release.Api(assembly)).ToLookup(type => type.Key, type => type.Value);
        string[] lines =
        [
            .. api.Where(type => !listed[type.Key].Any(type.Value.SetEquals))
                .SelectMany(type => type.Value.Select(fact => "  " + fact).Prepend(type.Key)),
        ];
        string file = ApiFile(assembly);
        if (lines.Length > 0 && !File.Exists(file))
        {
            Directory.CreateDirectory(Path.GetDirectoryName(file)!);
            File.WriteAllText(file, string.Concat(lines.Select(line => line + "\n")));
        }
    }

    private string ApiFile(string assembly) => Path.Combine(folder, "api", assembly + ".txt");
}
