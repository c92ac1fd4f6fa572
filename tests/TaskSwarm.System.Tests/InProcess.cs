using TaskSwarm.App;
using TaskSwarm.App.Output;

namespace TaskSwarm.System.Tests;

/// <summary>Runs the command line in this process, for tests that need only results: a separate process would have to
/// start and compile everything again. Both use the same store.</summary>
internal static class InProcess
{
    static InProcess()
    {
        MoveTo(Repository.Root, TaskSwarmProcess.Data);
    }

    /// <summary>Runs a command to its end.</summary>
    public static TaskSwarmProcess.Ended Run(params string[] args)
    {
        using var output = new StringWriter();
        using var error = new StringWriter();
        var terminal = new Terminal { Out = output, Error = new StatusWriter(error, watched: false) };
        int code = CommandLine.Run(args, terminal, Shipped.Catalog);
        return new TaskSwarmProcess.Ended(code, output.ToString(), error.ToString());
    }

    /// <summary>Sets the working directory and the folder of the default store, for the whole process. Tests that need
    /// their own use a <see cref="CommandHost"/>.</summary>
    public static void MoveTo(string folder, string data)
    {
        Environment.SetEnvironmentVariable("XDG_DATA_HOME", data);
        Directory.SetCurrentDirectory(folder);
    }
}
