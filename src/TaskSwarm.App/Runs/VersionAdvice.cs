using TaskSwarm.App.Output;
using TaskSwarm.Hosting.Runs;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Reports.Differences;

namespace TaskSwarm.App.Runs;

/// <summary>A warning about the run of another version or build, with what to do about it.</summary>
/// <param name="Warning">The warning.</param>
/// <param name="Purpose">The sentence before the commands; null if there is nothing to do.</param>
/// <param name="Commands">Command lines, to be run in this order.</param>
internal sealed record VersionAdvice(VersionWarning Warning, string? Purpose, IReadOnlyList<string> Commands)
{
    /// <summary>The name of its field in JSON output.</summary>
    public const string Field = "versionWarning";

    private const string Migrated =
        "That build cannot open a store that a later one has migrated by writing to it; use an earlier copy then.";

    /// <summary>The sentences after the commands.</summary>
    private IReadOnlyList<string> Caveats { get; init; } = [];

    public object Json => new { message = Warning.Message, pastDiffers = Warning.PastDiffers, commands = Commands };

    /// <summary>How to repeat a run with this version, as a fork without changes, and compare that with another run.
    /// </summary>
    public static VersionAdvice ToCompare(
        VersionWarning warning, string run, SimTime at, (string First, string Second) compared, string? store)
    {
        string[] where = ShellCommand.StoreWithoutPassword(store);
        string Repeated(string id) => id == run ? "last" : id;
        return new(
            warning, $"For a fair comparison, repeat {run} with this build, and compare that:",
            [
                ShellCommand.Of(["fork", run, "--at", at.ToString(), .. where]),
                ShellCommand.Of(["diff", Repeated(compared.First), Repeated(compared.Second), .. where]),
            ]);
    }

    /// <summary>How to give a command to the build that made a run.</summary>
    public static VersionAdvice ToUseBuild(
        VersionWarning warning, PersistedRun run, string verb, string[] command, string? store)
    {
        string purpose = $"To {verb} {run.Record.Id} with the build that made it";
        if (run.Record.Version == RunReport.Version)
        {
            return new(warning, $"{purpose}, restore the program and its files as they were then.", []);
        }

        if (VersionWarning.CommitOf(run.Record.Version) is not string commit)
        {
            return new(warning, $"{purpose}, install version {run.Record.Version}.", []) { Caveats = [Migrated] };
        }

        // The commands run in another folder.
        string[] where = ShellCommand.StoreWithoutPassword(File.Exists(store) ? Path.GetFullPath(store) : store);
        string words = string.Join(' ', command.Concat(where).Select(ShellCommand.Quote));
        string folder = $"../taskswarm-{commit}";
        return new(
            warning, $"{purpose}, run this in a clone of TaskSwarm:",
            [
                $"git worktree add --detach {folder} {commit}",
                $"dotnet run -c Release --project {folder}/src/TaskSwarm.Cli -- {words}",
            ])
        {
            Caveats = [Migrated],
        };
    }

    public IEnumerable<string> Lines(Terminal terminal) => [$"warning: {Warning.Message}", .. Steps(terminal), ""];

    public IEnumerable<string> Steps(Terminal terminal) => Purpose is null
        ? []
        : [Purpose, .. Commands.Select(command => "  " + ShellCommand.AsStarted(terminal, command)), .. Caveats];
}
