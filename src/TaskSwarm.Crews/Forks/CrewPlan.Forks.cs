using TaskSwarm.Kernel.Allocation;
using TaskSwarm.Kernel.Forks;
using TaskSwarm.Scenarios.Format;

namespace TaskSwarm.Crews;

/// <content>The data that forks need to distinguish changes to the past from changes to the future.</content>
internal sealed partial record CrewPlan
{
    /// <summary>
    /// The keys of the scenario's agent and task lists. Null if the kind does not provide them; its forks then keep
    /// their agents and awards.
    /// </summary>
    internal ForkLists? Lists { get; private init; }

    /// <summary>
    /// The indices of the cancelled tasks, ascending. Includes operations that had already begun when a fork removed
    /// their job; those operations are still finished.
    /// </summary>
    internal IReadOnlySet<int> Cancelled { get; private init; } = new SortedSet<int>();

    /// <summary>The indices of the agents that only finish what they have begun.</summary>
    internal IReadOnlySet<int> Retired { get; private init; } = new SortedSet<int>();

    /// <summary>The properties of an agent, such as its speed, that determine its durations and costs.</summary>
    internal Func<int, object> RatesOf { get; init; } = static _ => 0;

    /// <summary>Whether a task comes from a template, whose changes are meant for the tasks still to come.</summary>
    internal Predicate<int> IsDrawn { get; init; } = static _ => false;

    /// <summary>
    /// Costs or profits as the scenario states them; null if they equal the costs of <see cref="Whole"/>.
    /// </summary>
    internal PairTable? WrittenCost { get; init; }

    /// <summary>Whether the stated values are profits, which count as negative costs, and only once per task.</summary>
    internal bool IsProfit { get; init; }

    /// <summary>
    /// Applies the scenario fields <c>cancelled</c> and <c>retired</c> to the plan. Each comes with the key of the list
    /// that its names refer to.
    /// </summary>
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
