using System.Diagnostics;
using System.Text.Json;

namespace TaskSwarm.System.Tests;

/// <summary>One process for many commands, each with its own working directory and default store. Both belong to a
/// whole process, so that of the tests could change them only while no other test runs.</summary>
public sealed class CommandHost : IDisposable
{
    internal const string Argument = "commands";

    private readonly Process _process = Process.Start(
        new ProcessStartInfo("dotnet", [typeof(CommandHost).Assembly.Location, Argument])
        {
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
        })!;

    public void Dispose()
    {
        _process.Kill(entireProcessTree: true);
        _process.Dispose();
    }

    /// <summary>Answers a line of JSON with another, until its input ends.</summary>
    internal static void Serve()
    {
        // What libraries print must not pass for an answer.
        TextWriter answers = Console.Out;
        Console.SetOut(Console.Error);
        while (Console.ReadLine() is { } line)
        {
            Request request = JsonSerializer.Deserialize<Request>(line)!;
            InProcess.MoveTo(request.Folder, data: request.Folder);
            (int code, string output, string error) = InProcess.Run(request.Arguments);

            // Windows cannot delete the working directory of a process.
            Directory.SetCurrentDirectory(Repository.Root);
            answers.WriteLine(JsonSerializer.Serialize(new { Code = code, Output = output, Error = error }));
        }
    }

    /// <summary>Runs a command in a folder that also holds its default store.</summary>
    internal TaskSwarmProcess.Ended Run(string folder, string[] args)
    {
        _process.StandardInput.WriteLine(JsonSerializer.Serialize(new Request(folder, args)));
        string answer = _process.StandardOutput.ReadLine()
            ?? throw new InvalidOperationException($"The process ended during '{string.Join(' ', args)}'.");
        return JsonSerializer.Deserialize<TaskSwarmProcess.Ended>(answer)!;
    }

    private sealed record Request(string Folder, string[] Arguments);
}
