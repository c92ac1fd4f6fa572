using System.Collections.Immutable;
using TaskSwarm.Crews.Agents;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Answers;
using TaskSwarm.Kernel.Negotiation;

namespace TaskSwarm.Crews.Protocols;

/// <summary>Asks a worker's <see cref="BidRule"/> about the tasks of a re-auction.</summary>
internal static class OwnBids
{
    /// <summary>A larger amount would leave no digits for the others in the price of a queue.</summary>
    private const double MaxMarkup = 1e9;

    public static bool AreMade(AgentContext context) => context.BidRule is not null && context.IsAmongBidders;

    /// <summary>What the rule adds to the bid for each task; infinity if it refuses one that the worker does not hold.
    /// Empty without a rule.</summary>
    public static ImmutableArray<double> MarkupsOf(
        WorkerAgent worker, AgentContext context, QueueForecast queue, IEnumerable<(int Task, int Parts)> tasks,
        Predicate<int> isHeld)
    {
        double MarkupOf((int Task, int Parts) one) => Of(worker, context, queue, one.Task, one.Parts) switch
        {
            null => 0,
            (double builtIn, double own) when double.IsFinite(own) || isHeld(one.Task) =>
                Math.Clamp(own - builtIn, -MaxMarkup, MaxMarkup),
            _ => double.PositiveInfinity,
        };

        return AreMade(context) ? [.. tasks.Select(MarkupOf)] : [];
    }

    /// <summary>The rule is given the bid that the worker would make if it did not hold the task or, if that is a
    /// refusal, with an empty queue.</summary>
    /// <returns>That bid, and the rule's, which is infinity for a refusal. Null if the worker refuses even with an
    /// empty queue.</returns>
    public static (double BuiltIn, double Own)? Of(
        WorkerAgent worker, AgentContext context, QueueForecast queue, int task, int parts)
    {
        CrewTaskTable tasks = worker.Member.Tasks;
        if (!tasks.CanDo(worker.Member.Index, task))
        {
            return null;
        }

        BidDecision builtIn = queue.Without(task).Bid(task, parts, context.Now);
        builtIn = builtIn.Refusal is null ? builtIn : queue.First(0).Bid(task, parts, context.Now);
        BidDecision own = OutsideRules.Reconsider(context, tasks.SpecOf(task), builtIn, worker);
        double cost = own.Refusal is null ? own.Cost : double.PositiveInfinity;
        return builtIn.Refusal is null ? (builtIn.Cost, cost) : null;
    }
}
