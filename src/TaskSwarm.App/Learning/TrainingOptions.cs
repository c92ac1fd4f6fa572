using System.CommandLine;
using System.Globalization;
using TaskSwarm.App.Runs;
using TaskSwarm.Policies;
using TaskSwarm.Scenarios.Format;

namespace TaskSwarm.App.Learning;

/// <summary>The options of <c>train</c>, and of <c>run</c> for trained policies. They change the scenario like
/// <c>--set</c>.</summary>
internal sealed class TrainingOptions
{
    /// <summary>The policy with which agents decide, or go on learning.</summary>
    public Option<string?> Policy { get; } = Options.Text(
        "--policy", "FILE.onnx", "Use a trained policy; {agent} is replaced by each agent's name");

    public Option<int?> Episodes { get; } = Options.WholeNumber(
        "--episodes", 100_000_000, "Number of training episodes (default: the scenario's)");

    public Option<string> Out { get; } = Options.Required(
        "--out", "FILE.onnx", "Policy file to write; use {agent} in the name for one policy per agent");

    /// <summary>Lets agents decide by the given policy, if there is one.</summary>
    public ScenarioOverrides WithPolicy(ParseResult parsed, ScenarioOverrides overrides)
    {
        if (parsed.GetValue(Policy) is not { } policy)
        {
            return overrides;
        }

        // A path in a scenario is relative to the scenario, one on the command line to the working directory.
        string path = Path.GetFullPath(policy).Replace("'", "''", StringComparison.Ordinal);
        return overrides with
        {
            Set = [$"learning.policy='{path}'", "learning.train=false", .. overrides.Set],
            Strategy = overrides.Strategy ?? LearningPlan.Strategy,
        };
    }

    /// <summary>Lets the agents learn.</summary>
    public RunOptions Change(ParseResult parsed, RunOptions options) => options with
    {
        Overrides = options.Overrides with
        {
            Set =
            [
                // Without --policy a training begins anew, also where the scenario names what was learnt before.
                .. parsed.GetValue(Policy) is null ? (string[])["learning.policy=null"] : [],
                .. options.Overrides.Set, "learning.train=true",
                .. parsed.GetValue(Episodes) is int episodes
                    ? (string[])[string.Create(CultureInfo.InvariantCulture, $"learning.episodes={episodes}")]
                    : [],
            ],
            Strategy = options.Overrides.Strategy ?? LearningPlan.Strategy,
        },
        TrainedPolicy = parsed.GetRequiredValue(Out),
    };
}
