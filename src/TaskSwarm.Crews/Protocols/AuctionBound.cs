using TaskSwarm.Kernel.Allocation;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Scenarios.Format;

namespace TaskSwarm.Crews.Protocols;

/// <summary>The conditions under which a sequential auction travels at most twice as far as the best plan (Lagoudakis
/// et al., RSS 2005).</summary>
internal static class AuctionBound
{
    public static void NoteIfVoid(ScenarioReading scenario, CrewPlan plan, bool hasFaults)
    {
        AllocationProblem whole = plan.Whole;
        if (whole.Objective.Distance == 0
            || plan.Strategy.AuctionRule?.Invoke(plan.Options) is not { MaxBundle: 1 } rule)
        {
            return;
        }

        bool MayDoAll(int agent) => Enumerable.Range(0, whole.Tasks.Count).All(task => whole.CanDo(agent, task));
        string? broken = true switch
        {
            _ when whole.Objective with { Distance = 0 } != new AllocationObjective() => "other things count too",
            _ when hasFaults || scenario.Link.Loss > 0 => "there are faults, or messages get lost",
            _ when plan.HasArrivals => "tasks arrive during the run",
            _ when whole.HasPrecedence => "tasks wait for each other",
            _ when !PathInsertion.Serves(rule, whole) => "agents only append tasks",
            _ when whole.Tasks.Any(task => task.Deadline < SimTime.Never || task.LatestStart < SimTime.Never) =>
                "tasks have windows",
            _ when whole.Agents.Any(agent => double.IsFinite(agent.Budget) || agent.MaxTasks < int.MaxValue) =>
                "agents have budgets or limits",
            _ when !Enumerable.Range(0, whole.Agents.Count).All(MayDoAll) => "some agents cannot do some tasks",
            _ => null,
        };
        if (broken is not null)
        {
            scenario.Note($"the auction's bound of twice the least distance does not hold, since {broken}");
        }
    }
}
