using TaskSwarm.Allocation.Scheduling;
using TaskSwarm.Kernel.Allocation;
using TaskSwarm.Kernel.Random;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Allocation;

/// <summary>Base class of user-defined central strategies, which schedule all tasks on all agents.</summary>
/// <remarks><see cref="GreedyStrategy"/> is simpler: it only selects the winning bid.</remarks>
public abstract class CentralStrategy : IAllocator
{
    /// <inheritdoc/>
    public abstract string Name { get; }

    /// <summary>Short description for lists of strategies.</summary>
    public abstract string Description { get; }

    /// <inheritdoc/>
    public virtual string? Objection(AllocationProblem problem) => null;

    /// <inheritdoc/>
    public abstract Assignment Allocate(AllocationProblem problem, RandomStream random);

    string? IAllocator.Objection(AllocationProblem problem) => Call(nameof(Objection), () => Objection(problem));

    Assignment IAllocator.Allocate(AllocationProblem problem, RandomStream random) =>
        Require(nameof(Allocate), () => Allocate(problem, random));

    /// <summary>Calls a method of the user's class that must return something.</summary>
    private protected T Require<T>(string method, Func<T?> call)
        where T : class => Call(method, call) ?? throw new UserCodeException(GetType(), method, "returned null");

    private T Call<T>(string method, Func<T> call)
    {
        try
        {
            return call();
        }
        catch (Exception e) when (e is not (OutOfMemoryException or UserCodeException))
        {
            throw new UserCodeException(GetType(), method, e);
        }
    }
}

/// <summary>An agent's bid for a task, given its earlier awards.</summary>
public sealed class TaskBid
{
    internal TaskBid(AllocationProblem problem, int task, int agent, long start, long load)
    {
        TaskIndex = task;
        AgentIndex = agent;
        Task = problem.Tasks[task];
        Agent = problem.Agents[agent];
        Start = new SimTime(start);
        End = new SimTime(start + (long)problem.Duration[agent, task]);
        Cost = PlacementBid.Of(problem, task, agent, start, load);
    }

    /// <summary>The bidder.</summary>
    public AllocationAgent Agent { get; }

    /// <summary>The task.</summary>
    public AllocationTask Task { get; }

    /// <summary>The earliest start on this agent.</summary>
    public SimTime Start { get; }

    /// <summary>The end of the task.</summary>
    public SimTime End { get; }

    /// <summary>The marginal cost: the increase of the scenario's objective; lower is better.</summary>
    public double Cost { get; }

    internal int TaskIndex { get; }

    internal int AgentIndex { get; }
}

/// <summary>
/// Awards one task after another, each to the bid that <see cref="Choose"/> selects. Bids are feasible: they respect
/// skills, capacity, travel, time windows and precedence.
/// </summary>
/// <remarks>Coalition tasks and their successors get no bids; they are placed last, where they end first.</remarks>
public abstract class GreedyStrategy : CentralStrategy
{
    /// <summary>Selects the next award.</summary>
    /// <param name="bids">The bids of all agents for all open tasks whose predecessors have been awarded, by task, then
    /// by agent; at least one.</param>
    /// <returns>One of the bids.</returns>
    protected abstract TaskBid Choose(IReadOnlyList<TaskBid> bids);

    /// <inheritdoc/>
    public sealed override Assignment Allocate(AllocationProblem problem, RandomStream random)
    {
        var builder = new ScheduleBuilder(problem);
        var graph = new PrecedenceGraph(problem);
        List<TaskBid> bids = [.. Enumerable.Range(0, problem.Tasks.Count).SelectMany(BidsFor)];
        while (bids.Count > 0)
        {
            TaskBid award = Require(nameof(Choose), () => Choose(bids));
            builder.Timetable.Place(award.TaskIndex, award.AgentIndex, award.Start.Micros);

            // Only the winner's other bids have changed, and successors of the task may be open now.
            bids =
            [
                .. bids.Where(b => b.TaskIndex != award.TaskIndex)
                    .Select(b => b.AgentIndex == award.AgentIndex ? BidOf(b.TaskIndex, b.AgentIndex) : b)
                    .OfType<TaskBid>(),
            ];
            if (graph.SuccessorsOf(award.TaskIndex) is { Count: > 0 } next)
            {
                bids = [.. bids.Concat(next.SelectMany(c => BidsFor(c.Task))).OrderBy(b => b.TaskIndex)];
            }
        }

        return builder.Finish();

        IEnumerable<TaskBid> BidsFor(int task) => builder.Agents.Select(agent => BidOf(task, agent)).OfType<TaskBid>();

        TaskBid? BidOf(int task, int agent) =>
            !problem.Tasks[task].IsCoalition && builder.StartOn(task, agent) is var start and not Timetable.Impossible
                ? new TaskBid(problem, task, agent, start, builder.Timetable.LoadOf(agent))
                : null;
    }
}
