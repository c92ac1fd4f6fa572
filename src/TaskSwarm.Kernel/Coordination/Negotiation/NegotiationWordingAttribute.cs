using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Negotiation;

[assembly: NegotiationWording]

namespace TaskSwarm.Kernel.Negotiation;

/// <summary>Display texts for the events of contract nets.</summary>
[AttributeUsage(AttributeTargets.Assembly)]
internal sealed class NegotiationWordingAttribute : EventWordingAttribute
{
    public override FormattableString? Tell(DomainEvent domainEvent) => domainEvent switch
    {
        RoundDecided e => $"closes the bidding for {e.Task}: {e.Proposals} of {e.Called} bid, {e.Refusals} refused",
        BidCameLate e => $"gets the bid of {e.Bidder} for {e.Task} too late",
        WorkWasRedundant e => $"learns that {e.By} repeated {e.Task}, which was already done",
        _ => null,
    };
}
