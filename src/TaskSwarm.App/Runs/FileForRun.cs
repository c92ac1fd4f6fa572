using TaskSwarm.App.Output;
using TaskSwarm.App.Scenarios;
using TaskSwarm.Store;

namespace TaskSwarm.App.Runs;

/// <summary>Helps a user who has given a file or a scenario's name where the id of a run belongs.</summary>
internal static class FileForRun
{
    /// <summary>Does a command on a stored run. If there is no such run but such a file, names what to do instead.
    /// </summary>
    /// <param name="terminal">The terminal.</param>
    /// <param name="run">What the user has given.</param>
    /// <param name="command">Returns the exit code.</param>
    /// <param name="options">The options with which <c>run</c> does what was meant; none if it cannot.</param>
    public static int Guard(Terminal terminal, string? run, Func<int> command, params string[] options)
    {
        try
        {
            return command();
        }
        catch (StoreException e) when (e is RunNotFoundException or StoreMissingException && run is not null
            && (File.Exists(run) || ShippedScenarios.Files().Any(file => ShippedScenarios.AsTyped(file) == run)))
        {
            if (Path.GetExtension(run) is ".db" or ".sqlite")
            {
                throw new UsageException(
                    $"{run} is a store, not a run. Its newest run is: last --store {ShellCommand.Quote(run)}");
            }

            throw new UsageException(
                $"{run} is a {(File.Exists(run) ? "file" : "scenario")}, not a stored run. "
                + (options is [] ? "Run it first, then give 'last' in its place:" : "Run it:"),
                "  " + ShellCommand.AsStarted(terminal, ShellCommand.Of(["run", run, .. options])));
        }
    }
}
