using System.Diagnostics;
using TaskSwarm.Chaos.Networks;

namespace TaskSwarm.Chaos;

/// <summary>Starts processes of the program, each in its network namespace if it has one.</summary>
/// <param name="program">Path of the program's assembly.</param>
internal sealed class Launcher(string program)
{
    /// <summary>The setting without which a small run moves to one node.</summary>
    public const string AlwaysDivide = "taskswarm.always-divide = on";

    /// <summary>Starts a process.</summary>
    /// <param name="place">Its network address; null for this process's own.</param>
    /// <param name="args">Its command line.</param>
    public Process Start(Place? place, params IEnumerable<string> args)
    {
        string[] command = [.. place?.Prefix ?? [], "dotnet", program, .. args];
        return Process.Start(new ProcessStartInfo(command[0], command[1..])
        {
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        })!;
    }

    /// <summary>Runs the program to its end; returns standard output and, if it fails, standard error.</summary>
    public string Say(params IEnumerable<string> args)
    {
        using Process process = Start(null, args);
        Task<string> error = process.StandardError.ReadToEndAsync();
        string output = process.StandardOutput.ReadToEnd();
        process.WaitForExit();
        return output + (process.ExitCode == 0 ? "" : error.GetAwaiter().GetResult());
    }

    /// <summary>Options for a process that submits runs: its address, and that its runs stay divided.</summary>
    /// <param name="place">Its network address.</param>
    /// <param name="folder">Folder for its settings file.</param>
    public static IReadOnlyList<string> SettingsOf(Place place, string folder)
    {
        string file = Path.Combine(folder, FormattableString.Invariant($"starter-{place.Number}.conf"));
        File.WriteAllText(file, place.Namespace is null ? AlwaysDivide : $"""
            akka.remote.dot-netty.tcp.hostname = "{place.Host}"
            taskswarm.nodes-share-files = on
            {AlwaysDivide}
            """);
        return ["--config", file];
    }
}
