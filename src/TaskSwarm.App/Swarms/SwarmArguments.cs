namespace TaskSwarm.App.Swarms;

/// <summary>The command line of a program that has one swarm, and so needs to name neither <c>run</c> nor a scenario.
/// </summary>
internal static class SwarmArguments
{
    /// <summary>The arguments with what was left out.</summary>
    public static string[] Complete(string[] args, string scenario)
    {
        if (args is [] || (args[0].StartsWith('-') && args[0] is not ("--help" or "-h" or "-?" or "--version")))
        {
            args = ["run", .. args];
        }

        return args is ["run" or "sweep" or "stress" or "validate", .. var rest]
            && (rest is [] || rest[0].StartsWith('-')) && !rest.Any(word => word == scenario || IsScenarioFile(word))
            ? [args[0], scenario, .. rest]
            : args;
    }

    /// <summary>Whether an argument has a run executed by several processes.</summary>
    public static bool IsForNodes(string word) => word.Split('=', ':')[0] is "--nodes" or "--seed-nodes";

    private static bool IsScenarioFile(string word) => Path.GetExtension(word) is ".yaml" or ".yml";
}
