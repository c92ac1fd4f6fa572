using System.Collections.Immutable;
using TaskSwarm.Kernel.Allocation;
using TaskSwarm.Kernel.Random;

namespace TaskSwarm.Routing.Lots;

/// <summary>Tells an agent to make these tasks its draft, in this order. It answers with <see cref="BundleTaken"/>.
/// </summary>
internal sealed record TakePlan(RoundStep At, ImmutableArray<int> Tasks) : RoundCall(At)
{
    public override int SizeBytes => HeaderBytes + (NumberBytes * Tasks.Length);
}

/// <summary>A market without bids, for a central strategy. Agents disclose their states at the opening, and the owner
/// then hands out whole plans.</summary>
internal sealed class CentralMarket(ILotTasks tasks) : Market(tasks)
{
    /// <summary>Whether a strategy plans the tasks again that agents hold, once some others are new.</summary>
    public static bool Replans(Strategy strategy, bool hasPriorities) =>
        strategy.Replans || (strategy.ReplansForUrgent && hasPriorities);

    /// <summary>Runs a strategy as the dispatcher of a crew does. One that learns is told at once what its plan
    /// costs for each task.</summary>
    public static Assignment Allocate(
        Strategy strategy, IAllocator allocator, AllocationProblem problem, RandomStream random)
    {
        Assignment answer = strategy.NeedsNeutralOrder(problem)
            ? new CanonicalProblemOrder(problem).Allocate(allocator, random)
            : allocator.CallAllocate(problem, random);
        if (allocator is ILearningAllocator learner)
        {
            learner.CallLearn(learner.Choice, Math.Max(0, answer.Objective) / problem.Tasks.Count);
        }

        return answer;
    }

    /// <summary>Gives each agent its tasks. Those in no plan lose their holders.</summary>
    /// <param name="plans">One for each of the <see cref="Allotment.Agents"/>, in their order.</param>
    /// <param name="random">The initiator's stream.</param>
    public void Assign(IReadOnlyList<IReadOnlyList<int>> plans, RandomStream random)
    {
        Dictionary<int, int> planned = [];
        BeginStep();
        foreach ((int agent, IReadOnlyList<int> plan) in Allotment.Agents.Zip(plans))
        {
            Call(agent, new TakePlan(Current, [.. plan]));
            foreach (int task in plan)
            {
                planned[task] = agent;
            }
        }

        foreach (int task in Allotment.Tasks)
        {
            Allotment.Move(task, planned.GetValueOrDefault(task, Allotment.Nobody), default);
        }

        Allotment.MarkAsBest(Tasks);
        Advance(random);
    }

    protected override void OnOpened()
    {
    }

    protected override void Hear(int agent, RoundCall call, RoundReply reply) =>
        SetPrice(agent, ((BundleTaken)reply).Price);

    protected override void OnAnswered(RandomStream random)
    {
    }
}
