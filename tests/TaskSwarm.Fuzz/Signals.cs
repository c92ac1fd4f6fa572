using System.Diagnostics;
using System.Globalization;

namespace TaskSwarm.Fuzz;

/// <summary>Sends signals to processes.</summary>
internal static class Signals
{
    /// <summary>Sends a signal such as <c>INT</c> or <c>KILL</c>; ignores processes that have exited.</summary>
    public static void Send(string name, int process)
    {
        using Process kill = Process.Start(new ProcessStartInfo(
            "kill", ["-" + name, process.ToString(CultureInfo.InvariantCulture)])
        { RedirectStandardError = true })!;
        kill.WaitForExit();
    }
}
