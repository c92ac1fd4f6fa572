using System.Text.RegularExpressions;
using TaskSwarm.Hosting.Runs;
using TaskSwarm.Kernel.Audits;
using TaskSwarm.Kernel.Monitors;
using TaskSwarm.Kernel.Runs;

namespace TaskSwarm.Experiments.Storms;

/// <summary>Finds what must not happen under any fault: an error, an accident, a violation of the ledger or a protocol,
/// or a finding of the audit.</summary>
internal static partial class SafetyCheck
{
    public static IEnumerable<StormFinding> Of(StormRun run)
    {
        RunResult result = run.Ended;
        if (result.Failure is { } failure)
        {
            yield return Breach(SortOf(failure.Message, result), $"{failure.Agent} stops the run: {failure.Message}");
        }

        foreach (Accident accident in run.Log.Referee.Accidents(result))
        {
            yield return accident.Excuse is { } excuse
                ? new(StormVerdict.Excused, excuse, accident.Text)
                : Breach(accident.Sort ?? SortOf(accident.Text, result), accident.Text);
        }

        foreach (Violation violation in result.Violations)
        {
            yield return Breach(violation.Law, violation.ToText(result.AgentNames));
        }

        foreach (AuditFinding finding in result.Audit?.Findings ?? [])
        {
            yield return Breach(
                finding.Rule, Shortfall.Sentences([finding], SimTimeFormatter.Of(run.Simulation).LabelOf)[0]);
        }
    }

    /// <summary>For a text that is all that is known, such as the message of an exception: its words without numbers,
    /// the names of agents, and what is in parentheses.</summary>
    private static string SortOf(string text, RunResult run) => string.Join(
        ' ',
        Word().Matches(text.Split('(')[0]).Select(static word => word.Value)
            .Where(word => !word.Any(char.IsDigit) && !run.AgentNames.Contains(word)));

    private static StormFinding Breach(string sort, string text) => new(StormVerdict.Safety, sort, text);

    [GeneratedRegex(@"[\w-]+")]
    private static partial Regex Word();
}
