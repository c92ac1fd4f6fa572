using Shouldly;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Reports.Explain;
using TaskSwarm.Tests.AllKinds;
using TaskSwarm.Tests.Hosting;
using Xunit;

namespace TaskSwarm.Tests.Reports.Explain;

public sealed class ExplainKindsTests
{
    [Theory]
    [Trait("Category", "Long")]
    [MemberData(nameof(StrategyPairs.Rows), MemberType = typeof(StrategyPairs))]
    public void Every_task_has_an_explanation_that_ends_as_the_ledger_says(string kind, string strategy)
    {
        var history = LiveHistory.Of(StrategyPairs.Load(kind, strategy));
        foreach (TaskRecord task in history.Result.Ledger.Tasks.Take(40))
        {
            Explanation found = Explainer.Task(history, task.Name);
            bool isDone = found.Conclusion.Outcome is ExplanationOutcome.Done or ExplanationOutcome.Late;
            isDone.ShouldBe(task.State == TaskState.Done, $"{strategy} {found.ToText()}");
            found.Lines.Select(l => l.At).ShouldBeInOrder();
            found.Lines.Count(l => l.Kind == EntryKind.Award).ShouldBe(task.Attempts, found.ToText());
        }

        foreach (string agent in history.Facts.AgentNames.Take(10))
        {
            Explainer.Agent(history, agent).Conclusion.Outcome.ShouldBe(ExplanationOutcome.Agent);
        }
    }
}
