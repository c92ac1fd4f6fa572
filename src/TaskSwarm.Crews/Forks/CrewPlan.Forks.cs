using TaskSwarm.Kernel.Allocation;
using TaskSwarm.Kernel.Forks;
using TaskSwarm.Scenarios.Format;

namespace TaskSwarm.Crews;

/// <content>What forks need to tell a change of the past from one of the future.</content>
public sealed partial record CrewPlan
{
    /// <summary>Null if the kind states none of this; its forks then keep their agents and awards.</summary>
    internal ForkLists? Lists { get; private init; }

    /// <summary>The indices of the tasks that are no longer wanted, ascending. Operations that had begun when a fork
    /// removed their job are among them, and are finished.</summary>
    internal IReadOnlySet<int> Cancelled { get; private init; } = new SortedSet<int>();

    /// <summary>The indices of the agents that only finish what they have begun.</summary>
    internal IReadOnlySet<int> Retired { get; private init; } = new SortedSet<int>();

    /// <summary>The values of an agent that durations and costs follow from, such as its speed.</summary>
    internal Func<int, object> RatesOf { get; init; } = static _ => 0;

    /// <summary>Whether a task comes from a template, whose changes are meant for the tasks still to come.</summary>
    internal Predicate<int> IsDrawn { get; init; } = static _ => false;

    /// <summary>Costs or profits as the scenario states them, if <see cref="Whole"/> has others.</summary>
    internal PairTable? WrittenCost { get; init; }

    /// <summary>Whether those are profits, which count as negative costs, and only once for a task.</summary>
    internal bool IsProfit { get; init; }

    /// <summary>The plan with the fields <c>cancelled</c> and <c>retired</c>, each with the key of its list.</summary>
    internal CrewPlan Without(
        ScenarioReading scenario, (string List, IReadOnlyList<Located<string>> Names) tasks,
        (string List, IReadOnlyList<Located<string>> Names) agents)
    {
        SortedSet<int> gone =
            ForkEdits.Find(scenario, tasks.Names, Whole.Tasks.Select(t => t.Name), $"one of the {tasks.List}");
        foreach (AllocationTask task in Whole.Tasks.Where((_, t) => gone.Count > 0 && !gone.Contains(t)))
        {
            foreach (TaskInput input in task.Inputs.Where(input => gone.Contains(input.Task)))
            {
                scenario.Problem(tasks.Names[^1].Problem(
                    $"\"{Whole.Tasks[input.Task].Name}\", which {task.Name} needs", "tasks that no other needs",
                    $"remove {task.Name} too, or change what it comes after"));
            }
        }

        return this with
        {
            Lists = new ForkLists(agents.List, tasks.List),
            Cancelled = gone,
            Retired = ForkEdits.Find(
                scenario, agents.Names, Whole.Agents.Select(a => a.Name), $"one of the {agents.List}"),
        };
    }
}
