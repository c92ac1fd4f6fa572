using System.Diagnostics;

namespace TaskSwarm.Chaos;

/// <summary>Runs the machine's tools, such as <c>ip</c>.</summary>
internal static class SystemTool
{
    /// <summary>Runs a command to its end.</summary>
    /// <param name="command">The tool and its arguments.</param>
    /// <param name="input">Its standard input.</param>
    /// <exception cref="InvalidOperationException">The command has failed.</exception>
    public static void Run(string[] command, string? input = null)
    {
        using Process tool = Process.Start(new ProcessStartInfo(command[0], command[1..])
        {
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        })!;
        if (input is not null)
        {
            tool.StandardInput.WriteLine(input);
        }

        tool.StandardInput.Close();
        tool.BeginOutputReadLine();
        string error = tool.StandardError.ReadToEnd();
        tool.WaitForExit();
        if (tool.ExitCode != 0)
        {
            throw new InvalidOperationException($"{string.Join(' ', command)}: {error.Trim()}");
        }
    }
}
