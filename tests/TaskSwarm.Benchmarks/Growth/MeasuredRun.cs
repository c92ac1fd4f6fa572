using System.Diagnostics;
using System.Globalization;
using System.Text.Json.Nodes;

namespace TaskSwarm.Benchmarks.Growth;

/// <summary>What one command cost, as a process of its own.</summary>
/// <param name="Seconds">Processor time, of user and system.</param>
/// <param name="Megabytes">Peak of the resident set.</param>
/// <param name="Report">What it printed as JSON; null if it was stopped or printed none.</param>
internal sealed record MeasuredRun(double Seconds, double Megabytes, JsonNode? Report)
{
    public const string BuiltProgram = "src/TaskSwarm.Cli/bin/Release/net11.0/TaskSwarm.Cli.dll";

    /// <summary>GNU time: .NET cannot tell the peak memory of a process that has ended.</summary>
    public const string Timer = "/usr/bin/time";

    /// <summary>Simulated messages for each task; not finite if the run has no tasks or no report.</summary>
    public double MessagesPerTask =>
        ((double?)Report?["messages"] ?? double.NaN) / ((double?)Report?["tasks"]?["total"] ?? 0);

    /// <summary>Runs a scenario on one worker, since a second one spins while it waits.</summary>
    /// <param name="program">The path of the program's assembly.</param>
    /// <param name="limit">Seconds of real time after which it is stopped.</param>
    /// <param name="arguments">The scenario file and further options.</param>
    public static MeasuredRun Of(string program, int limit, params string[] arguments) => OfCommand(
        limit, ["dotnet", program, "run", .. arguments, "--store", "none", "--workers", "1", "--format", "json"]);

    /// <summary>Runs any program with its arguments, for at most so many seconds of real time.</summary>
    public static MeasuredRun OfCommand(int limit, params string[] arguments)
    {
        string usage = Path.GetTempFileName();
        string[] command =
        [
            "-f", "%U %S %M", "-o", usage, "timeout", "--foreground", "-s", "KILL",
            limit.ToString(CultureInfo.InvariantCulture), .. arguments,
        ];
        using Process process = Process.Start(new ProcessStartInfo(Timer, command)
        {
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        })!;
        process.BeginErrorReadLine();
        string output = process.StandardOutput.ReadToEnd();
        process.WaitForExit();
        double[] used = [.. File.ReadLines(usage).Last().Split(' ').Select(Quality.Table.Number)];
        File.Delete(usage);
        return new MeasuredRun(
            used[0] + used[1], used[2] / 1024, output.TrimEnd().EndsWith('}') ? JsonNode.Parse(output) : null);
    }
}
