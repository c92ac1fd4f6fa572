using TaskSwarm.App.Clusters;
using TaskSwarm.App.Output;
using TaskSwarm.Scenarios;
using TaskSwarm.Scenarios.Format;
using TaskSwarm.Store;

namespace TaskSwarm.App.Runs;

/// <summary>Command lines for messages, quoted for a shell. A store of null is the user's default one.</summary>
internal static class ShellCommand
{
    /// <summary>The command that repeats a run on the sequential host. The seed of the overrides is ignored.</summary>
    public static string Run(string file, ScenarioOverrides overrides, ulong seed) =>
        Of([.. RunWords(file, overrides with { Seed = $"{seed}" }), "--host", "sequential"]);

    public static string[] RunWords(string file, ScenarioOverrides overrides) =>
    [
        "run", IsPipe(file) ? "FILE" : file,
        .. Changes(overrides),
        .. overrides.Strategy is string strategy ? (string[])["--strategy", strategy] : [],
        .. overrides.Seed is string seed ? (string[])["--seed", seed] : [],
    ];

    /// <summary>The command that verifies a stored run. It has no password, since stores and reports keep it.</summary>
    public static string Verify(string run, string? store) =>
        Of(["replay", run, "--verify", .. StoreWithoutPassword(store)]);

    /// <summary>How to resume a stored run, in lines. They have no password, since terminals are logged and shared.
    /// Nodes of null stand for this process.</summary>
    public static IReadOnlyList<string> ResumeHint(
        Terminal terminal, string run, string? store, ClusterRunSettings? nodes)
    {
        string[] where = StoreWithoutPassword(store);
        return
        [
            where.LastOrDefault() == store ? "Resume it with:" : "Resume it, with the password in PGPASSWORD:",
            "  " + AsStarted(terminal, Of(["resume", run, .. where, .. nodes?.ToResume() ?? []])),
        ];
    }

    /// <summary>A command of this program as the user would type it here. Stored commands and those in JSON begin with
    /// the program's name instead, since they outlive the way in which it was started.</summary>
    public static string AsStarted(Terminal terminal, string command) =>
        command.StartsWith(CommandLine.Program + " ", StringComparison.Ordinal)
            ? ShellWords.Call(terminal.Program(), ShellWords.Current) + command[CommandLine.Program.Length..]
            : command;

    public static string Of(IEnumerable<string> words) =>
        string.Join(' ', words.Select(Quote).Prepend(CommandLine.Program));

    /// <summary>The options that change a scenario, except for its strategy and seed.</summary>
    public static string[] Changes(ScenarioOverrides overrides) =>
    [
        .. overrides.Set.SelectMany(s => (string[])["--set", s]),
        .. overrides.Duration is string duration ? (string[])["--duration", duration] : [],
    ];

    /// <summary>The option for a store, without a password that its address may contain.</summary>
    public static string[] StoreWithoutPassword(string? store) =>
        store is null ? [] : ["--store", StoreAddress.WithoutPassword(store)];

    /// <summary>Whether a file can be read only once, so that the user has to replace it in a command.</summary>
    public static bool IsPipe(string file) => file.StartsWith("/dev/", StringComparison.Ordinal)
        || file.StartsWith("/proc/self/fd/", StringComparison.Ordinal);

    public static string Quote(string word) => ShellWords.Quote(word, ShellWords.Current);
}
