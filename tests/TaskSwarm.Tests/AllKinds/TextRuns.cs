using Shouldly;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Scenarios.Format;

namespace TaskSwarm.Tests.AllKinds;

/// <summary>Runs of scenarios that tests write, on the sequential host.</summary>
internal static class TextRuns
{
    /// <summary>Loads a scenario without problems.</summary>
    public static Simulation Load(string text)
    {
        ScenarioResult loaded = Shipped.Loader.LoadText("some.yaml", text, ScenarioOverrides.None);
        loaded.Problems.Select(p => p.ToString()).ShouldBeEmpty(text);
        return loaded.Simulation!;
    }

    /// <summary>Runs a scenario to its end without violations.</summary>
    public static RunResult Run(string text)
    {
        RunResult result = SequentialHost.Run(Load(text));
        result.Outcome.ShouldBe(RunOutcome.Completed, result.Failure?.ToString());
        result.Violations.ShouldBeEmpty();
        result.Audit!.Findings.ShouldBeEmpty();
        return result;
    }
}
