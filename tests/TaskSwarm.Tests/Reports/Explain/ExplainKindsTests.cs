using Shouldly;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Reports.Explain;
using TaskSwarm.Tests.Hosting;
using Xunit;

namespace TaskSwarm.Tests.Reports.Explain;

public sealed class ExplainKindsTests
{
    public static TheoryData<string> Kinds => [.. Shipped.Kinds.Select(k => k.Name)];

    [Theory]
    [Trait("Category", "Long")]
    [MemberData(nameof(Kinds))]
    public void Every_task_has_an_explanation_that_ends_as_the_ledger_says(string kind)
    {
        foreach (string strategy in Shipped.StrategiesOf(Shipped.Kind(kind)))
        {
            if (Shipped.LoadTemplate(kind, strategy).Simulation is not { } simulation)
            {
                continue;
            }

            var history = LiveHistory.Of(simulation);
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
}
