using TaskSwarm.App.Runs;
using TaskSwarm.App.Scenarios;
using TaskSwarm.Experiments.Comparison;

namespace TaskSwarm.App.Comparisons;

/// <summary>The command that repeats one run of a comparison.</summary>
internal static class TrialCommand
{
    public static string Sequential(ComparisonPlan plan, ComparedRun run) =>
        ShellCommand.Of([.. Words(plan, run.Column, run.Seed), "--host", "sequential"]);

    /// <summary>Its arguments, by the indices of the column and the seed.</summary>
    public static string[] Words(ComparisonPlan plan, int column, int seed)
    {
        PlannedTrial trial = plan.TrialOf(column, seed);
        string file = ShippedScenarios.AsTyped(plan.Scenarios[trial.Scenario].File);
        string[] words = ShellCommand.RunWords(file, trial.Overrides);
        return [.. words[..2], .. plan.Columns[column].TableWords ?? [], .. words[2..]];
    }
}
