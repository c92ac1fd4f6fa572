using System.Reflection;

namespace TaskSwarm.App.Output;

/// <summary>Finds the words that start this program again, so that commands in hints can be pasted.</summary>
internal static class Invocation
{
    /// <summary>The words before the arguments of this process.</summary>
    public static IReadOnlyList<string> OfProcess() =>
        Launcher(ParentWords(), Environment.GetCommandLineArgs()[1..])
        ?? (Environment.ProcessPath is string file ? [Shortest(file), .. Assemblies(file)] : [CommandLine.Program]);

    /// <summary>The words of a parent process such as <c>dotnet run --project X --</c>; null for others.</summary>
    public static string[]? Launcher(string[] parent, string[] args)
    {
        if (parent.Length <= args.Length + 1 || !IsDotnet(parent[0]) || !parent.AsSpan().EndsWith(args))
        {
            return null;
        }

        // Without the separator, dotnet run would take options such as --help for its own.
        string[] words = ["dotnet", .. parent[1..^args.Length]];
        return words[1] == "run" && !words.Contains("--") ? [.. words, "--"] : words;
    }

    /// <summary>The assembly that an executable needs as its first argument: none, unless it is <c>dotnet</c>.
    /// </summary>
    private static string[] Assemblies(string executable) =>
        IsDotnet(executable) ? [Near(Assembly.GetEntryAssembly()!.Location)] : [];

    /// <summary>Whether an executable is the .NET host, which takes the program as its first argument.</summary>
    public static bool IsDotnet(string file) => Path.GetFileNameWithoutExtension(file) == "dotnet";

    /// <summary>The first file of a name in the folders of PATH; null if there is none.</summary>
    public static string? OnPath(string name) => (Environment.GetEnvironmentVariable("PATH") ?? "")
        .Split(Path.PathSeparator).Select(folder => Path.Combine(folder, name)).FirstOrDefault(File.Exists);

    /// <summary>The name of an executable if the shell finds it by that, else its path.</summary>
    private static string Shortest(string executable)
    {
        string name = Path.GetFileName(executable);
        if (OnPath(name) is string found && (IsDotnet(executable) || Target(found) == executable))
        {
            return OperatingSystem.IsWindows() ? Path.GetFileNameWithoutExtension(name) : name;
        }

        string path = Near(executable);
        return path == name ? Path.Combine(".", name) : path;
    }

    private static string Target(string file) =>
        File.ResolveLinkTarget(file, returnFinalTarget: true)?.FullName ?? Path.GetFullPath(file);

    /// <summary>The relative path of a file below the working directory, else its full path.</summary>
    private static string Near(string file) =>
        Path.GetRelativePath(".", file) is string near && !near.StartsWith("..", StringComparison.Ordinal)
            ? near
            : file;

    /// <summary>The command line of the parent process; empty where the system does not tell it.</summary>
    private static string[] ParentWords()
    {
        const string Parent = "PPid:";
        try
        {
            string[] status = OperatingSystem.IsLinux() ? File.ReadAllLines("/proc/self/status") : [];
            return Array.Find(status, l => l.StartsWith(Parent, StringComparison.Ordinal)) is string line
                ? File.ReadAllText($"/proc/{line[Parent.Length..].Trim()}/cmdline").Split('\0')[..^1]
                : [];
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            return [];
        }
    }
}
