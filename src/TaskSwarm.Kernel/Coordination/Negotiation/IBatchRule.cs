using System.Globalization;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Allocation;
using TaskSwarm.Kernel.Random;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Kernel.Negotiation;

/// <summary>Decides all pending calls of an initiator together, from the matrix of their bids: each bidder wins at most
/// one task. Deterministic: the same bids, random stream and learned state give the same winners.</summary>
/// <remarks>A rule's learned state is saved as part of its initiator's state, so do not share one instance between
/// initiators. <c>heft</c> cannot be a batch rule, because it needs dependencies and end times, which bids do not
/// contain.</remarks>
public interface IBatchRule : IStrategyPart
{
    /// <summary>The strategy's name in scenario files.</summary>
    string Name { get; }

    /// <summary>Chooses the winners of a batch of calls.</summary>
    /// <param name="calls">The calls, ordered by task.</param>
    /// <param name="now">Time of the decision.</param>
    /// <param name="random">The strategy's own random stream.</param>
    /// <returns>One entry for each call: its winning bid, or null.</returns>
    IReadOnlyList<Bid?> Decide(IReadOnlyList<BatchCall> calls, SimTime now, RandomStream random);
}

/// <summary>One call for proposals in a batch, with the bids that it has received.</summary>
/// <param name="Task">The task.</param>
/// <param name="Bids">The valid proposals, at most one per bidder, ordered by bidder.</param>
public sealed record BatchCall(TaskSpec Task, IReadOnlyList<Bid> Bids);

/// <summary>Applies a centralised allocation strategy to a batch of calls, with at most one task per agent. Bids serve
/// as the costs, and as durations in seconds for strategies that use loads or times. After each batch, a learning
/// strategy is told by how much the winning bids exceed the lowest bids.</summary>
/// <param name="allocator">The strategy. A learning strategy must not be shared with other rules.</param>
internal sealed class AllocatorBatchRule(IAllocator allocator) : IBatchRule
{
    /// <summary>Cap on the result of <see cref="Excess"/>; bids may be so large that their sums are infinite.</summary>
    private const double MaxExcess = 1e9;

    private readonly IAllocator _allocator = allocator;

    /// <inheritdoc/>
    public string Name => _allocator.Name;

    /// <inheritdoc cref="Strategy.NeedsNeutralOrder"/>
    internal Predicate<AllocationProblem>? NeedsNeutralOrder { get; init; }

    /// <summary>Why a strategy does not support batches with the given numbers of bidders and tasks; null if it
    /// supports them.</summary>
    public static string? Objection(IAllocator allocator, int agents, int tasks)
    {
        Bid[] bids = [.. Enumerable.Range(0, agents).Select(a => new Bid(new AgentId(a), 1 + a))];
        return allocator.CallObjection(ProblemOf(
            [.. Enumerable.Range(0, tasks).Select(t => new BatchCall(
                new TaskSpec(new TaskId(t), string.Create(CultureInfo.InvariantCulture, $"task-{t}")), bids))],
            SimTime.Zero));
    }

    /// <inheritdoc/>
    public IReadOnlyList<Bid?> Decide(IReadOnlyList<BatchCall> calls, SimTime now, RandomStream random)
    {
        AllocationProblem problem = ProblemOf(calls, now);
        if (problem.Agents.Count == 0 || _allocator.CallObjection(problem) is not null)
        {
            return new Bid?[calls.Count];
        }

        Assignment answer = NeedsNeutralOrder?.Invoke(problem) == true
            ? new CanonicalProblemOrder(problem).Allocate(_allocator, random)
            : _allocator.CallAllocate(problem, random);
        Bid?[] winners =
        [
            .. calls.Select((call, t) => answer.Placements[t].IsPlaced
                ? call.Bids.First(b => b.Bidder == problem.Agents[answer.Placements[t].Agents[0]].Id)
                : (Bid?)null),
        ];
        if (_allocator is ILearningAllocator learner)
        {
            learner.CallLearn(learner.Choice, Excess(calls, winners));
        }

        return winners;
    }

    /// <summary>Relative excess of the winning bids over the lowest bids, comparable between batches of cheap and
    /// expensive tasks; a call without a winner counts with its highest bid.</summary>
    private static double Excess(IReadOnlyList<BatchCall> calls, Bid?[] winners)
    {
        double paid = 0;
        double least = 0;
        for (int t = 0; t < calls.Count; t++)
        {
            if (calls[t].Bids.Count > 0)
            {
                paid += winners[t]?.Cost ?? calls[t].Bids.Max(b => b.Cost);
                least += calls[t].Bids.Min(b => b.Cost);
            }
        }

        double excess = (paid - least) / Math.Max(1e-9, Math.Abs(least));
        return excess <= MaxExcess ? excess : MaxExcess;
    }

    private static AllocationProblem ProblemOf(IReadOnlyList<BatchCall> calls, SimTime now)
    {
        int[] bidders = [.. calls.SelectMany(c => c.Bids).Select(b => b.Bidder.Index).Distinct().Order()];
        double[] costs = new double[bidders.Length * calls.Count];
        Array.Fill(costs, double.PositiveInfinity);
        for (int t = 0; t < calls.Count; t++)
        {
            foreach (Bid bid in calls[t].Bids)
            {
                costs[(Array.BinarySearch(bidders, bid.Bidder.Index) * calls.Count) + t] = bid.Cost;
            }
        }

        double Cost(int agent, int task) => costs[(agent * calls.Count) + task];
        return new AllocationProblem
        {
            Now = now,
            Agents =
            [
                .. bidders.Select(b => new AllocationAgent(
                    new AgentId(b), string.Create(CultureInfo.InvariantCulture, $"bidder-{b}")) { MaxTasks = 1 }),
            ],
            Tasks =
            [
                .. calls.Select(c => new AllocationTask(c.Task.Id, c.Task.Name)
                {
                    Priority = c.Task.Priority,
                    Due = c.Task.Due,
                }),
            ],
            Cost = PairTable.Of(bidders.Length, calls.Count, (a, t) => double.IsFinite(Cost(a, t)) ? Cost(a, t) : 0),
            Duration = PairTable.Of(bidders.Length, calls.Count, (a, t) => Micros(Cost(a, t))),
            Objective = AllocationObjective.ForCost,
        };
    }

    // Bids have no upper limit: durations are capped so that their sums cannot overflow.
    private static double Micros(double cost) =>
        double.IsFinite(cost) ? Math.Round(Math.Clamp(cost, 0, 1e9) * 1e6) : double.PositiveInfinity;
}
