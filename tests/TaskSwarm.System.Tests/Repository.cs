using TaskSwarm.Tests;

namespace TaskSwarm.System.Tests;

/// <summary>Paths in the working copy from which the tests were built.</summary>
internal static class Repository
{
    /// <summary>The folder of the solution.</summary>
    public static string Root => WorkingCopy.Root;

    /// <summary>The program that was built with the same configuration as these tests.</summary>
    public static string Program { get; } = Path.Combine(
        Root, "src", "TaskSwarm.Cli", "bin", Configuration, "net11.0", "TaskSwarm.Cli.dll");

    /// <summary>The build configuration of these tests: Release or Debug.</summary>
    public static string Configuration =>
        new DirectoryInfo(AppContext.BaseDirectory).Parent?.Name
        ?? throw new InvalidOperationException("The tests are not in a folder of their configuration.");
}
