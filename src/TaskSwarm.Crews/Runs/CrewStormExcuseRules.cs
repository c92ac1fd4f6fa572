using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Allocation;
using TaskSwarm.Kernel.Audits;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Crews.Runs;

/// <summary>Tells the judge of a storm which undone tasks of a crew are excused, for example because the surviving
/// agents lack a skill or have limited budgets.</summary>
internal sealed class CrewStormExcuseRules(CrewTaskTable tasks) : StormReferee
{
    public override IReadOnlyList<ObjectiveTerm> Objective => CrewObjectiveTerms.Of(tasks);

    /// <summary>Of the kinds with crews, only <c>assignment</c> has deadlines.</summary>
    public override IReadOnlyList<string> SettingsWithoutDeadlines => tasks.HasWindows ? ["ignoreDeadlines=true"] : [];

    public override string? WhyImpossible(RunResult run, TaskId task, IReadOnlySet<AgentId> core)
    {
        if (run.Ledger.Find(task)?.Why?.Code == ReasonCode.Scrapped)
        {
            return "the part has failed its check";
        }

        if (run.Ledger.Find(task)?.Why?.Data is TaskReason.NoRetriesLeft)
        {
            return "every attempt at the task has failed at random";
        }

        // A task with an undone input is excused. Split inputs need this extra check, since the task's specification
        // does not list their parts.
        bool IsUndone(int part) => run.Ledger.Find(new TaskId(part)) is { State: not TaskState.Done };
        if (tasks[task.Number].Inputs.Select(input => tasks.DivisibleOf(input.Task)).OfType<DivisibleTask>()
            .Any(input => tasks.PartsOf(input.Task, input.GreatestParts).Any(IsUndone)))
        {
            return "a part of its input is not done";
        }

        AllocationAgent[] able = [.. AbleFor(task).Where(agent => core.Contains(agent.Id))];
        bool areEnough = able.Length > 0 && tasks[task.Number].Demand.Less(able).IsMet;
        return areEnough ? null : "no agent or team of the core is able to do the task";
    }

    public override string? LimitOn(TaskId task, SimTime until) =>
        AbleFor(task).Any(static agent => double.IsFinite(agent.Budget) || agent.MaxTasks < int.MaxValue)
            ? "a budget or a limit on tasks"
            : null;

    private IEnumerable<AllocationAgent> AbleFor(TaskId task) => tasks.Plan.Whole.Agents
        .Where((_, agent) => tasks.CanDo(agent, task.Number) && !tasks.Plan.Retired.Contains(agent));
}
