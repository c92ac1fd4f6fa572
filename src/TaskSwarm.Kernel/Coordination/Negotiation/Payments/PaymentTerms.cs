using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Tasks;

namespace TaskSwarm.Kernel.Negotiation;

/// <summary>What the winner of a call is paid when its task is done.</summary>
public enum PaymentRule
{
    /// <summary>Its own bid.</summary>
    FirstPrice,

    /// <summary>The highest bid with which it would still have won (Vickrey, Journal of Finance 16, 1961); its own bid
    /// if it had no rival.</summary>
    SecondPrice,
}

/// <summary>The price of an award, and the penalty if its winner gives it back or fails it.</summary>
internal sealed record AwardPriced(TaskId Task, AgentId Winner, double Price, double Penalty)
    : DomainEvent, IExplainedEvent
{
    public EventExplanation Explain() =>
        EventExplanation.Of(ExplanationKind.Plan, Task, $"will pay {Winner} {Price:0.###} for {Task}");
}

/// <summary>What a task that an agent has won truly costs it: its built-in bid, without any lie or rule.</summary>
internal sealed record AwardCosted(TaskId Task, double Cost) : DomainEvent;

/// <summary>The holder of a task has reported that it gives the task back, or has failed it.</summary>
internal sealed record AwardBroken(TaskId Task, AgentId Holder) : DomainEvent;

/// <summary>An award with its price and its penalty; without a penalty, the award is binding.</summary>
internal sealed record PricedAward(AcceptProposal Award, double Price, double? Penalty) : INegotiationWrapper
{
    public IMessage Content => Award;

    public int SizeBytes => Award.SizeBytes + (2 * sizeof(double));
}

/// <summary>Prices the award of a call.</summary>
internal static class Pricing
{
    /// <summary>Bids compete at the costs that the initiator expects, so the rival's is scaled back to what the winner
    /// could have stated.</summary>
    /// <returns>Null if the winner has not bid in a call.</returns>
    public static double? PriceOf(PaymentRule rule, OpenTask open, AgentId winner)
    {
        if (!open.HasCall || open.Call.Stated is not { } bids || !bids.TryGetValue(winner, out double stated)
            || !open.Call.Bids.TryGetValue(winner.Index, out double own))
        {
            return null;
        }

        double? rival = open.Call.Bids
            .Where(bid => bid.Key != winner.Index && bid.Value >= own)
            .Where(bid => open.Setbacks.GivenUpBy?.Contains(new AgentId(bid.Key)) != true)
            .Min(static bid => (double?)bid.Value);
        return rule == PaymentRule.FirstPrice || rival is not double next
            ? stated
            : Math.Max(stated, own == stated ? next : next * stated / own);
    }
}
