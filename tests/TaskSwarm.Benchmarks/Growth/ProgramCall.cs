using System.Diagnostics;

namespace TaskSwarm.Benchmarks.Growth;

/// <summary>Runs a command of the built program where its time and memory do not matter, so without GNU time.</summary>
internal static class ProgramCall
{
    /// <summary>Real time after which a command counts as hanging.</summary>
    private static readonly TimeSpan Limit = TimeSpan.FromMinutes(20);

    /// <summary>What the command prints on its standard output.</summary>
    /// <exception cref="InvalidOperationException">The command has failed, or exceeded the time limit.</exception>
    public static string Run(params string[] arguments)
    {
        using Process process = Process.Start(new ProcessStartInfo("dotnet", [MeasuredRun.BuiltProgram, .. arguments])
        {
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        })!;
        Task<string> errors = process.StandardError.ReadToEndAsync();
        Task<string> output = process.StandardOutput.ReadToEndAsync();
        string command = $"taskswarm {string.Join(' ', arguments)}";
        if (!process.WaitForExit(Limit))
        {
            process.Kill(entireProcessTree: true);
            throw new InvalidOperationException($"{command}: stopped after {Limit.Minutes} minutes");
        }

        return process.ExitCode == 0
            ? output.Result
            : throw new InvalidOperationException($"{command}: {errors.Result.Trim()}");
    }
}
