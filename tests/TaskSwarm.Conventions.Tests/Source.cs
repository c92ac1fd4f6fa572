using System.Collections.Concurrent;
using System.Reflection;

namespace TaskSwarm.Conventions.Tests;

/// <summary>The repository's source files and assemblies.</summary>
internal static class Source
{
    // Must stay first: the initialisers below use it.
    public static string Root { get; } = FindRoot();

    public static readonly Assembly Kernel = typeof(TaskSwarm.Kernel.Runs.RunCore).Assembly;
    public static readonly Assembly Routing = Assembly.Load("TaskSwarm.Routing");
    public static readonly Assembly Futures = Assembly.Load("TaskSwarm.Futures");
    public static readonly Assembly Streets = Assembly.Load("TaskSwarm.Streets");
    public static readonly Assembly Allocation = typeof(TaskSwarm.Allocation.ShippedStrategies).Assembly;
    public static readonly Assembly Learning = typeof(TaskSwarm.Learning.Models.Perceptron).Assembly;
    public static readonly Assembly Scenarios = typeof(TaskSwarm.Scenarios.IScenarioKind).Assembly;
    public static readonly Assembly Policies = typeof(TaskSwarm.Policies.LearningPlan).Assembly;
    public static readonly Assembly Crews = typeof(TaskSwarm.Crews.CrewPlan).Assembly;
    public static readonly Assembly Actors = typeof(TaskSwarm.Actors.ActorHost).Assembly;
    public static readonly Assembly Store = typeof(TaskSwarm.Store.RunStore).Assembly;

    /// <summary>The projects under <c>src/kinds</c>.</summary>
    public static readonly IReadOnlyList<Assembly> Kinds =
    [
        .. Directory.GetDirectories(At("src", "kinds")).Order(StringComparer.Ordinal)
            .Select(folder => Assembly.Load(Path.GetFileName(folder))),
    ];

    /// <summary>The assemblies that determine the events of a run.</summary>
    public static readonly IReadOnlyList<Assembly> Deciding =
        [Kernel, Routing, Futures, Allocation, Learning, Scenarios, Policies, Crews, Streets, .. Kinds];

    /// <summary>The assemblies of all packages. The tool's own has no types but its entry point.</summary>
    public static readonly IReadOnlyList<Assembly> Packaged =
    [
        .. Directory.EnumerateFiles(At("src"), "*.csproj", SearchOption.AllDirectories)
            .Select(file => Path.GetFileNameWithoutExtension(file)!).Where(name => name != "TaskSwarm.Cli")
            .Order(StringComparer.Ordinal).Select(Assembly.Load),
    ];

    private static readonly ConcurrentDictionary<string, IReadOnlyList<SourceFile>> Read = new();

    public static string At(params string[] parts) => Path.Combine([Root, .. parts]);

    /// <summary>Hand-written C# files, sorted by their paths from the root. Each is read once.</summary>
    public static IReadOnlyList<SourceFile> Files(string folder) => Read.GetOrAdd(folder, Find);

    private static IReadOnlyList<SourceFile> Find(string folder) =>
    [
        .. Directory.EnumerateFiles(At(folder), "*.cs", SearchOption.AllDirectories)
            .Select(path => new SourceFile(Path.GetRelativePath(Root, path).Replace('\\', '/'), path))
            .Where(f => !f.Name.Contains("/bin/", StringComparison.Ordinal)
                && !f.Name.Contains("/obj/", StringComparison.Ordinal))
            .OrderBy(f => f.Name, StringComparer.Ordinal),
    ];

    /// <summary>Concrete types that implement or extend a type, nested and internal ones included.</summary>
    public static IEnumerable<Type> Implementations(Type of, params Assembly[] assemblies) => assemblies
        .SelectMany(a => a.GetTypes())
        .Where(t => !t.IsAbstract && !t.IsInterface && of.IsAssignableFrom(t))
        .OrderBy(t => t.FullName, StringComparer.Ordinal);

    private static string FindRoot()
    {
        for (DirectoryInfo? folder = new(AppContext.BaseDirectory); folder is not null; folder = folder.Parent)
        {
            if (File.Exists(Path.Combine(folder.FullName, "TaskSwarm.sln")))
            {
                return folder.FullName;
            }
        }

        throw new InvalidOperationException($"No TaskSwarm.sln above {AppContext.BaseDirectory}.");
    }
}

/// <summary>A file of source text.</summary>
internal sealed class SourceFile(string name, string path)
{
    private readonly Lazy<string[]> _lines = new(() => File.ReadAllLines(path));

    public string Name => name;

    public string[] Lines => _lines.Value;
}
